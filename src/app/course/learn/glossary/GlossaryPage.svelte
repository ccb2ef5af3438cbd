<script lang="ts">
  import { glossaryText as text } from '#app/i18n/learn/glossaryPage'
  import { useApp } from '#app/session/appContext'
  import { GLOSSARY_HREF } from '#app/session/navigation/learnLinks'
  import TermLinks from '#app/ui/TermLinks.svelte'
  import { searchTerms } from './searchTerms.ts'
  import { GLOSSARY_ENTRIES, GLOSSARY_SECTIONS } from './sections.ts'
  import TermEntry from './TermEntry.svelte'

  /** Shows all terms as a searchable list, or only the term `entry`. */
  let { entry }: { entry: string | null } = $props()
  /** Longer than any term, so that a pasted page of text is not searched. */
  const MAX_QUERY_LENGTH = 64
  const { screenState } = useApp().router

  let query = $state((screenState.glossaryQuery as string | undefined) ?? '')
  $effect(() => {
    screenState.glossaryQuery = query
  })
  const chosen = $derived(GLOSSARY_ENTRIES.find(({ id }) => id === entry))
  const siblings = $derived(
    GLOSSARY_SECTIONS.find(({ entries }) => entries.some(({ id }) => id === entry))?.entries ?? []
  )
  const found = $derived(query.trim() === '' ? null : searchTerms(query))
  const groups = $derived(
    found === null
      ? GLOSSARY_SECTIONS
      : [{ title: text.results, entries: found }].filter(({ entries }) => entries.length > 0)
  )
</script>

{#if chosen}
  <p><a href={GLOSSARY_HREF}>‹ {text.all}</a></p>
  <div class="card"><TermEntry entry={chosen} isAlone /></div>
  <section class="stack wide">
    <h2>{text.related}</h2>
    <TermLinks terms={siblings.filter(({ id }) => id !== entry)} />
  </section>
{:else}
  {#if entry === null}
    <p class="lead">{text.intro}</p>
  {:else}
    <p class="caution" role="alert">
      {text.unknown(entry.slice(0, MAX_QUERY_LENGTH))}
    </p>
  {/if}
  <div class="stack find">
    <label class="stack">
      <strong>{text.find}</strong>
      <input type="search" placeholder={text.findHint} maxlength={MAX_QUERY_LENGTH} bind:value={query} />
    </label>
    <p class="small muted" role="status">
      {found === null ? '' : found.length === 0 ? text.none : text.found(found.length)}
    </p>
  </div>
  {#each groups as { title, entries } (title)}
    <section class="card group" aria-label={title}>
      <h2>{title}</h2>
      {#each entries as term (term.id)}<TermEntry entry={term} />{/each}
    </section>
  {/each}
{/if}

<style>
  .find {
    max-width: 28rem;
  }
  .group {
    padding-bottom: 0;
  }
  .group h2 {
    margin-bottom: var(--gap-3);
    color: var(--muted);
    font-size: var(--step-small);
    letter-spacing: 0.06em;
    text-transform: uppercase;
  }
  @media print {
    .find,
    .lead {
      display: none;
    }
    .group {
      padding: 0;
      border: 0;
      display: grid;
      grid-template-columns: repeat(2, minmax(0, 1fr));
      column-gap: var(--gap-5);
    }
    .group h2 {
      margin-bottom: var(--gap-1);
      grid-column: 1 / -1;
    }
  }
</style>
