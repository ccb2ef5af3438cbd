<script lang="ts">
  import type { CatalogueEntry } from '#shared/chain/catalogue'
  import { learnText } from '../../i18n/learn/learn.ts'
  import { messageHref } from '../../session/navigation/learnLinks.ts'
  import EncodedExample from './EncodedExample.svelte'
  import Table from '../../ui/Table.svelte'

  /**
   * Shows one type of message, transaction or record from the catalogue, with its purpose, its
   * fields and an encoded example.
   */
  let { entry }: { entry: CatalogueEntry } = $props()
  const text = learnText.catalogue
  const facts = $derived([
    ...(entry.number === null ? [] : [text.number(entry.number)]),
    ...(entry.topic === null ? [] : [text.topic(entry.topic)]),
    text.bytes(entry.min, entry.max),
    ...(entry.cap === null || entry.cap >= entry.max ? [] : [text.cap(entry.cap)])
  ])
  const sizeText = (min: number, max: number) =>
    min === max ? String(min) : `${min.toLocaleString('en-US')} … ${max.toLocaleString('en-US')}`
</script>

<section class="card stack wide">
  <h2><code>{entry.name}</code> <span class="muted small">{text.groups[entry.group]}</span></h2>
  <p class="copy">{entry.what}</p>
  <dl>
    <div>
      <dt class="muted small">{entry.number === null ? text.where : text.who}</dt>
      <dd>{entry.who}</dd>
    </div>
    <div>
      <dt class="muted small">{text.serves}</dt>
      <dd>{entry.rules.join(', ')}</dd>
    </div>
  </dl>
  <p class="muted small">{facts.join(' · ')}</p>
</section>

<section class="card stack wide">
  <h2>{text.fields}</h2>
  {#if entry.fields.length === 0}
    <p>{text.noBytes}</p>
  {:else}
    <Table label={text.fields} columns={[text.column.field, text.column.type, text.column.bytes]}>
      {#each entry.fields as { name, type, min, max, depth, entry: linkedEntry }, i (i)}
        <tr>
          <th scope="row" style:padding-inline-start="calc(var(--gap-3) + {depth} * 1.1rem)"><code>{name}</code></th>
          <td>
            {#if linkedEntry !== null && linkedEntry !== entry.name}
              <a href={messageHref(linkedEntry)}>
                <code>{type}</code>
              </a>
            {:else}
              <code>{type}</code>
            {/if}
          </td>
          <td>{sizeText(min, max)}</td>
        </tr>
      {/each}
    </Table>
    <p class="muted small">{text.note}</p>
  {/if}
</section>

{#if entry.example !== null}
  <section class="card stack wide">
    <h2>{text.example}</h2>
    <EncodedExample example={entry.example} />
  </section>
{/if}

<style>
  .copy {
    max-width: 42rem;
    font-size: var(--step-1);
  }
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-3) var(--gap-6);
  }
  th {
    color: var(--text);
  }
  @media (max-width: 719px) {
    code {
      white-space: normal;
    }
    th,
    td {
      padding-inline: var(--gap-1);
    }
  }
</style>
