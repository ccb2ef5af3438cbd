<script lang="ts">
  import type { CatalogueEntry } from '#shared/chain/catalogue'
  import { learnText } from '../../i18n/learn/learn.ts'
  import { decodeSpans, type SpanValue } from './byteSpans.ts'
  import HorizontalScroll from '../../ui/HorizontalScroll.svelte'

  /**
   * Shows an encoded value field by field. The hex dump is a visual aid, and the table below it has
   * the same information.
   */
  let { example }: { example: NonNullable<CatalogueEntry['example']> } = $props()
  const text = learnText.catalogue
  const spans = $derived(decodeSpans(example.spans))
  let hoveredSpan = $state<number | null>(null)

  function onPointerOver(event: PointerEvent) {
    const at = (event.target as HTMLElement).closest<HTMLElement>('[data-span]')?.dataset.span
    hoveredSpan = at === undefined ? null : Number(at)
  }

  function valueText(reading: SpanValue): string {
    if (reading.kind === 'offset') return text.offset(reading.at)
    if (reading.kind === 'empty') return text.empty
    if (reading.kind === 'bytes') return ''
    return reading.kind === 'text' ? `“${reading.text}”` : reading.text
  }
</script>

<p class="muted small">{text.exampleSize(example.size)}</p>
<!-- Hovering is only a shortcut, because the table has the same information. -->
<!-- svelte-ignore a11y_no_static_element_interactions -->
<div class="stack wide" onpointerover={onPointerOver} onpointerleave={() => (hoveredSpan = null)}>
  <code class="block" aria-hidden="true">
    {#each spans as { bytes, size, path }, i (i)}
      {#if size > 0}
        <span class={{ odd: i % 2 === 1, on: hoveredSpan === i }} data-span={i} title={path}>
          {bytes.join(' ')}{size > bytes.length ? ' …' : ''}
        </span>
      {/if}
    {/each}{#if example.left > 0}…{/if}
  </code>
  <HorizontalScroll label={text.example}>
    <table>
      <thead>
        <tr>
          <th scope="col">{text.span.at}</th>
          <th scope="col">{text.span.field}</th>
          <th scope="col">
            {text.span.value}
          </th>
          <th scope="col">{text.span.bytes}</th>
        </tr>
      </thead>
      <tbody>
        {#each spans as { path, at, size, bytes, reading }, i (i)}
          <tr class={{ on: hoveredSpan === i }} data-span={i}>
            <td>{at}</td>
            <th scope="row"><code>{path}</code></th>
            <td class="says">{valueText(reading)}</td>
            <td class="bytes">
              <code>{bytes.join('')}</code>{#if size > bytes.length}
                <span class="muted small">
                  {text.longer(size - bytes.length)}
                </span>
              {/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  </HorizontalScroll>
  {#if example.left > 0}<p class="muted small">{text.more(example.left)}</p>{/if}
</div>

<style>
  .bytes span {
    margin-inline-start: var(--gap-2);
  }
  .block {
    max-height: 16rem;
    padding: var(--gap-3);
    overflow-y: auto;
    border-radius: var(--radius-small);
    background: var(--raised);
    font-size: 0.8rem;
    line-height: 1.9;
  }
  .block span {
    padding: 2px 3px;
    border-radius: 4px;
    background: var(--card);
  }
  .block span.odd {
    background: var(--accent-soft);
  }
  .block span.on {
    background: var(--accent);
    color: var(--on-accent);
  }
  tbody th {
    color: var(--text);
  }
  tr.on > * {
    background: var(--accent-soft);
  }
  .says {
    min-width: 10rem;
    max-width: 18rem;
    overflow-wrap: anywhere;
  }
  .bytes code {
    font-size: 0.8rem;
    white-space: normal;
  }
  .bytes {
    min-width: 15rem;
  }
  /* A phone is too narrow for four columns, so the cells are stacked. */
  @media (max-width: 719px) {
    thead {
      display: none;
    }
    tr {
      display: grid;
      grid-template-columns: 3rem minmax(0, 1fr);
      padding-block: var(--gap-2);
      border-bottom: 1px solid var(--line);
    }
    tbody tr > * {
      min-width: 0;
      padding: 0;
      border: 0;
      white-space: normal;
    }
    .says,
    .bytes {
      grid-column: 2;
      min-width: 0;
    }
  }
</style>
