<script lang="ts">
  import { formatScore } from '#shared/match/matchRanking'
  import { agentMatchText as text } from '#app/i18n/agent/agentMatch'
  import { matchText } from '#app/i18n/agent/match'
  import type { Verdict } from './verdictOf.ts'

  /** The draft's one score, its change since the last run, and the next house agent to beat. */
  let { verdict }: { verdict: Verdict } = $props()
  const { own, change, next } = $derived(verdict)
  const size = $derived(formatScore(Math.abs(change?.mean ?? 0)))
  const isNoise = $derived(change?.margin != null && Math.abs(change.mean) <= change.margin)
</script>

<div role="group" aria-label={text.score}>
  <strong>{formatScore(own.score.mean)}</strong>
  <p class="next">{next ? text.next(matchText.nameOf(next.entrant), formatScore(next.score.mean)) : text.leads}</p>
  {#if change === null}
    <p class="muted">{text.firstRun}</p>
  {:else if Number(size) === 0}
    <p class="muted">{text.unchanged}</p>
  {:else}
    <p class={isNoise ? 'muted' : change.mean > 0 ? 'better' : 'error'}>
      {text.change(`${change.mean > 0 ? '+' : '−'}${size}`, isNoise)}
    </p>
  {/if}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: 0 var(--gap-3);
    font-size: 0.875rem;
    font-variant-numeric: tabular-nums;
    line-height: 1.3;
  }
  strong {
    grid-row: span 2;
    color: var(--accent);
    font-size: 2.5rem;
    letter-spacing: -0.02em;
    line-height: 1.1;
  }
  .next {
    font-size: var(--step-0);
    font-weight: 650;
  }
  .better {
    color: var(--good);
    font-weight: 600;
  }
</style>
