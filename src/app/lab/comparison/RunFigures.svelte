<script lang="ts">
  import { comparisonText as text } from '#app/i18n/lab/comparison'
  import { forkOf, haltOf, statsOf } from '../runStats.ts'
  import type { Trace } from '../trace.ts'

  /** A run's figures. A run that halted or forked says so instead of showing averages. */
  let { trace }: { trace: Trace } = $props()

  const stats = $derived(statsOf(trace))
  const halt = $derived(haltOf(trace))
  const fork = $derived(forkOf(trace))
</script>

{#snippet figure(label: string, value: string | number, isBad = false)}
  <div class={{ bad: isBad }}>
    <dt>{label}</dt>
    <dd>{value}</dd>
  </div>
{/snippet}

<dl>
  {#if fork !== null}
    {@render figure(text.forkSince(fork.at), text.unsafe, true)}
  {:else if halt !== null}
    {@render figure(text.haltSince(halt.since), text.hasHalted, true)}
  {:else if stats !== null}
    {@render figure(text.timeToFinality, text.seconds(stats.finalityMs))}
    {@render figure(text.perBlock, Math.round(stats.messages))}
  {/if}
  {@render figure(text.finalBlocks, stats?.blocks ?? 0)}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: 1fr 1fr 3rem;
    gap: var(--gap-3);
    text-align: right;
  }
  div {
    display: flex;
    flex-direction: column-reverse;
    justify-content: flex-end;
  }
  dt {
    color: var(--muted);
    font-size: 0.75rem;
    line-height: 1.2;
  }
  dd {
    font-size: var(--step-1);
    font-weight: 700;
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .bad {
    grid-column: span 2;
    color: var(--bad);
  }
  @container (max-width: 46rem) {
    dl {
      display: flex;
      flex-wrap: wrap;
      gap: 0 var(--gap-3);
      text-align: left;
    }
    div {
      flex-direction: row-reverse;
      align-items: baseline;
      gap: 0.25em;
    }
    dd {
      font-size: var(--step-small);
    }
  }
</style>
