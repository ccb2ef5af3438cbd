<script lang="ts">
  import { CATALOGUE_GROUPS, type Catalogue } from '#shared/chain/catalogue'
  import { learnText } from '../../i18n/learn/learn.ts'
  import { MESSAGES_HREF, messageHref } from '../../session/navigation/learnLinks.ts'
  import catalogue from './catalogue.json'
  import CatalogueEntryDetail from './CatalogueEntryDetail.svelte'

  /** Shows the catalogue of all encoded types as a searchable list, or shows one of its entries. */
  let { entry }: { entry: string | null } = $props()
  const text = learnText.catalogue
  const { protocol, entries } = catalogue as Catalogue

  let query = $state('')
  const chosen = $derived(entries.find(({ name }) => name === entry) ?? null)
  const found = $derived.by(() => {
    const needle = query.trim().toLowerCase()
    const matches = (word: string) => word.toLowerCase().includes(needle)
    return entries.filter(
      ({ name, rules, fields }) => matches(name) || rules.some(matches) || fields.some(field => matches(field.name))
    )
  })
</script>

{#if entry !== null}
  <p><a href={MESSAGES_HREF}>‹ {text.all}</a></p>
  {#if chosen === null}
    <p role="alert">{text.unknown(entry)}</p>
  {:else}
    {#key chosen.name}<CatalogueEntryDetail entry={chosen} />{/key}
  {/if}
{:else}
  <p class="lead">{text.intro(entries.length, protocol)}</p>
  <label class="find">
    <span>{text.find}</span>
    <input type="search" placeholder={text.findHint} bind:value={query} />
  </label>
  {#if found.length === 0}<p role="status">{text.none}</p>{/if}
  {#each CATALOGUE_GROUPS as group (group)}
    {const members = $derived(found.filter(each => each.group === group))}
    {#if members.length > 0}
      <section class="card stack" aria-label={text.groups[group]}>
        <h2>{text.groups[group]}</h2>
        <ul>
          {#each members as { name, number, min, max, what } (name)}
            <li>
              <a href={messageHref(name)}><code>{name}</code></a>
              <span class="muted small">
                {[...(number === null ? [] : [text.number(number)]), text.bytes(min, max)].join(' · ')}
              </span>
              <span class="what">{what}</span>
            </li>
          {/each}
        </ul>
      </section>
    {/if}
  {/each}
{/if}

<style>
  .find {
    display: grid;
    grid-template-columns: max-content minmax(0, 20rem);
    justify-content: start;
    align-items: center;
    gap: var(--gap-3);
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0 var(--gap-4);
    align-items: baseline;
    padding-block: var(--gap-2);
    border-top: 1px solid var(--line);
  }
  li a {
    display: inline-flex;
    align-items: center;
    min-height: 28px;
    font-weight: 600;
  }
  @media (min-width: 800px) {
    li {
      grid-template-columns: 13rem 15rem minmax(0, 1fr);
    }
  }
</style>
