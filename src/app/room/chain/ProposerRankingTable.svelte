<script lang="ts">
  import type { Candidate } from '#shared/views/chain'
  import type { FamilyRules } from '#shared/views/room'
  import { commonText } from '../../i18n/index.ts'
  import { outcomeText } from '../../i18n/chain/candidateOutcomes.ts'
  import { familyText } from '../../ui/familyText.ts'
  import { isKnownInAdvance } from '../../session/proposerRanking.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import HorizontalScroll from '../../ui/HorizontalScroll.svelte'

  /** Lists the candidate proposers for one height, best rank first, with the outcome for each. */
  let {
    candidates,
    rules,
    winner,
    decided
  }: { candidates: readonly Candidate[]; rules: FamilyRules; winner: string | null; decided: boolean } = $props()

  /** A longer ranking is truncated, because only the top ranks decide the winner. */
  const MAX_ROWS = 100
  const ranking = $derived([...candidates].sort((a, b) => a.rank - b.rank).slice(0, MAX_ROWS))

  const text = $derived(familyText(rules, candidates))
  const showsTickets = $derived(isKnownInAdvance(candidates))

  const winningRank = $derived(candidates.find(({ proposer }) => proposer === winner)?.rank ?? Infinity)

  function outcome(candidate: Candidate): string {
    if (candidate.proposer === winner) return outcomeText.won
    if (candidate.disqualified) return outcomeText.disqualified
    if (candidate.hash !== null) return decided ? outcomeText.waiting : ''
    // A proposer that ranks below the winner often has no reason to send its block.
    if (candidate.rank > winningRank) return decided ? outcomeText.unneeded : ''
    return decided ? outcomeText.missing : ''
  }
</script>

<HorizontalScroll label={commonText.inLine}>
  <table>
    <thead>
      <tr>
        <th scope="col">{commonText.now.column.place}</th>
        <th scope="col">{commonText.now.column.node}</th>
        {#if showsTickets}
          <th scope="col">
            {text.ticket}
          </th>
        {/if}
        <th scope="col">{commonText.now.column.votes}</th>
        <th scope="col">
          <span class="visually-hidden">{commonText.now.column.state}</span>
        </th>
      </tr>
    </thead>
    <tbody>
      {#each ranking as candidate, index (candidate.proposer)}
        <tr class={{ won: candidate.proposer === winner }}>
          <td>{index + 1}</td>
          <td><AgentLabel publicKey={candidate.proposer} name={candidate.name} /></td>
          {#if showsTickets}
            <td><code>{candidate.ticket}</code></td>
          {/if}
          <td>{candidate.votes}</td>
          <td class="small">{outcome(candidate)}</td>
        </tr>
      {:else}
        <tr>
          <td class="muted" colspan="5">{text.emptyLine}</td>
        </tr>
      {/each}
    </tbody>
  </table>
</HorizontalScroll>

<style>
  .won {
    background: var(--accent-soft);
  }
  .won .small {
    font-weight: 650;
  }
</style>
