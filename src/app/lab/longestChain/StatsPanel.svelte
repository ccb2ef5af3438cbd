<script lang="ts">
  import { ancestorAt } from '#shared/lab/longestChain'
  import { chainText } from '#app/i18n/lab/longestChain'
  import type { ChainLab } from './chainLab.svelte.ts'
  import { chainStats, reorganisations } from './chainStats.ts'
  import Panel from '../Panel.svelte'

  /** The run's totals up to the current time, and a shortcut to its next reorganisation. */
  let { lab }: { lab: ChainLab } = $props()

  const { stats: text } = chainText
  const stats = $derived(chainStats(lab.trace!, lab.at))
  const next = $derived(reorganisations(lab.trace!).find(({ at }) => at > lab.at))

  /** Also chooses the first block that the reorganisation drops, to show its confirmations fall. */
  function showNext() {
    const { at, previous, depth } = next!
    const { blocks } = lab.trace!
    lab.seek(at)
    lab.chosen = { block: ancestorAt(blocks, previous, blocks[previous]!.height - depth + 1) }
  }
</script>

<Panel title={text.heading}>
  <dl>
    {#each ['mined', 'height', 'stale', 'reorganisations', 'deepest'] as const as name (name)}
      <dt>{text[name]}</dt>
      <dd>{name === 'height' || name === 'deepest' ? text.blocks(stats[name]) : stats[name]}</dd>
    {/each}
  </dl>
  <p class="muted small">{chainText.hint}</p>
  {#if next !== undefined}
    <div class="deeds">
      <button class="button" type="button" data-stepper onclick={showNext}>{text.nextReorganisation}</button>
    </div>
  {/if}
</Panel>

<style>
  dl {
    display: grid;
    grid-template-columns: 1fr auto;
    font-variant-numeric: tabular-nums;
  }
  dd {
    font-weight: 700;
    text-align: end;
  }
</style>
