<script lang="ts">
  import { formatChange, formatScore } from '#shared/match/matchRanking'
  import { agentMatchText as text } from '#app/i18n/agent/agentMatch'
  import { matchText } from '#app/i18n/agent/match'
  import type { Verdict } from './verdictOf.ts'

  /** The draft's one score, its change since its previous version, and the next rival to beat. */
  let { verdict }: { verdict: Verdict } = $props()
  const { own, comparison, next } = $derived(verdict)
  const TONES = { better: 'better', worse: 'error', unclear: 'muted', same: 'muted' }
</script>

<div role="group" aria-label={text.score}>
  <strong>{formatScore(own.score.mean)}</strong>
  <p class="next">
    {next ? text.next(matchText.inSentence(next.entrant, false), formatScore(next.score.mean)) : text.leads}
  </p>
  {#if comparison === null}
    <p class="muted">{text.firstRun}</p>
  {:else}
    <p class={TONES[comparison.verdict]}>
      {#if comparison.verdict !== 'same'}
        {text.change(formatChange(comparison.change), formatScore(comparison.before))}
      {/if}
      {text.verdicts[comparison.verdict]}
    </p>
  {/if}
</div>

<style>
  div {
    display: grid;
    flex: 1 1 18rem;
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
