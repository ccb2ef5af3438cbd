<script lang="ts">
  import type { AgentProgram } from '#agent/config/config'
  import { differenceOf, MIN_SEEDS_FOR_MARGIN, type Standing } from '#shared/contest/contestRanking'
  import { contestText as text } from '#app/i18n/agent/contest'
  import { agentResults } from '../agentResults.svelte.ts'
  import { isSameProgram } from '../isSameProgram.ts'

  /** Says in words how the user's agent compares with their earlier one, with the best other preset and with doing nothing. */
  let { standings, earlier }: { standings: readonly Standing[]; earlier: AgentProgram | undefined } = $props()
  const ofKind = (kind: string) => standings.find(({ entrant }) => entrant.kind === kind)
  const own = $derived(ofKind('own'))
  const before = $derived(
    standings.find(each => each !== own && earlier && isSameProgram(each.entrant.program, earlier))
  )
  const role = $derived(earlier === agentResults.current?.program ? 'current' : 'previous')
  const rivals = $derived([...new Set([before, ofKind('preset'), ofKind('idle')])].filter(rival => rival !== undefined))
</script>

{#if own !== undefined && own.scores.length >= MIN_SEEDS_FOR_MARGIN}
  <div class="verdict stack">
    <h3>{text.place(own.rank, standings.length)}</h3>
    {#each rivals as rival (rival)}
      <p class="small">
        {text.versus(
          rival === before ? role : rival.entrant,
          differenceOf(own, rival, 'blocksWon'),
          differenceOf(own, rival, 'influence')
        )}
      </p>
    {/each}
  </div>
{/if}

<style>
  .verdict {
    gap: var(--gap-1);
    padding: var(--gap-3);
    border-radius: var(--radius-small);
    background: var(--accent-soft);
  }
</style>
