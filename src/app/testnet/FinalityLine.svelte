<script lang="ts">
  import { untrack } from 'svelte'
  import { useApp } from '../session/appContext.ts'
  import { finalHeightOf, summariseFinality } from './finalitySummary.ts'
  import type { NodeRow } from './testnetRows.ts'

  /** The summary above the table. It claims finality only after seeing the final height rise. */
  let { rows }: { rows: readonly NodeRow[] } = $props()
  const { clock } = useApp()

  /** Longer than a round takes when several proposers in a row are stopped or cut off. */
  const RECENT_MS = 15_000
  let seenHeight = 0
  let advancedAt = $state(0)
  const finalHeight = $derived(finalHeightOf(rows))
  const summary = $derived(summariseFinality(rows, clock.seconds < advancedAt + RECENT_MS))
  const lacksVotes = $derived(summary.state === 'halted' || summary.state === 'starting')

  $effect(() => {
    if (lacksVotes) advancedAt = 0
    else if (finalHeight > seenHeight && seenHeight > 0) advancedAt = untrack(() => clock.seconds)
    seenHeight = finalHeight
  })
</script>

<p class={summary.state} role="status" data-finality={summary.state}>
  <strong>{summary.headline}</strong>
  {summary.detail}
</p>

<style>
  p {
    --tone: var(--accent);
    align-content: center;
    min-height: 3.5rem;
    padding: var(--gap-3) var(--gap-4);
    border: 1px solid var(--line);
    border-inline-start: 6px solid var(--tone);
    border-radius: var(--radius-small);
    background: var(--card);
    font-size: var(--step-1);
  }
  strong {
    color: var(--tone);
  }
  .final {
    --tone: var(--good);
  }
  .halted {
    --tone: var(--warn);
    background: var(--warn-soft);
  }
  .conflict {
    --tone: var(--bad);
    background: var(--bad-soft);
  }
  /* Reserve three lines, so that the buttons below stay in place when the text changes. */
  @media (max-width: 719px) {
    p {
      min-height: calc(3lh + 2 * var(--gap-3) + 2px);
      font-size: var(--step-0);
    }
    strong {
      display: block;
    }
  }
</style>
