<script lang="ts">
  import type { MatchResults } from '#shared/match/match'
  import { outcomeOf } from '#shared/match/matchOutcome'
  import { matchText } from '../../i18n/agent/match.ts'

  /** Names the winner, and compares it with the reader's entry or with the runner-up. */
  let { results, reader }: { results: MatchResults; reader?: number | null | undefined } = $props()
  const outcome = $derived(outcomeOf(results, matchText.inSentence, reader ?? undefined))
</script>

{#if outcome}
  <p><strong>{outcome.winner}</strong> {outcome.why}</p>
{/if}

<style>
  p {
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
</style>
