<script lang="ts">
  import { comparisonText as text } from '#app/i18n/lab/comparison'
  import { haltOf } from '../runStats.ts'
  import type { Trace } from '../trace.ts'
  import { LATE_MS, waitsOf } from './rowLayout.ts'
  import { waitColumns } from './waitColumns.ts'

  /** Names the runs that wait for a late block, below the time at which they start to wait. */
  let {
    runs,
    x,
    width
  }: { runs: readonly { name: string; trace: Trace }[]; x: (time: number) => number; width: number } = $props()

  /** The width that a run's name and its wait need. */
  const COLUMN_PX = 112

  const columns = $derived(
    waitColumns(
      runs.map(({ name, trace }) => ({ name, waits: waitsOf(trace) })),
      x,
      { width, columnPx: COLUMN_PX }
    )
  )
  /** A run that has halted is still waiting when it ends, so its last wait is a lower bound. */
  const isOpen = (name: string, column: number) =>
    runs.some(run => run.name === name && haltOf(run.trace) !== null) &&
    columns.findLastIndex(({ waits }) => waits.some(wait => wait.name === name)) === column
</script>

<h2>{text.whoWaits}</h2>
<div>
  {#each columns as { left, waits }, column (left)}
    <ul style:margin-left="{left}px" style:width="{COLUMN_PX}px">
      {#each waits as { name, ms } (name)}
        <li><b>{name}</b> {text.waited(ms, isOpen(name, column))}</li>
      {/each}
    </ul>
  {:else}
    <p class="muted">{text.noWaits(LATE_MS)}</p>
  {/each}
</div>

<style>
  h2 {
    grid-area: name;
    font-size: var(--step-0);
  }
  div {
    display: grid;
    grid-area: track;
    grid-template-columns: minmax(0, 1fr);
    font-size: var(--step-small);
    line-height: 1.3;
  }
  ul {
    grid-area: 1 / 1;
    align-self: start;
    padding-left: 6px;
    border-left: 2px solid;
    color: var(--warn);
  }
</style>
