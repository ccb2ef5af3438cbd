<script lang="ts">
  import { describeProblem } from '#shared/contest/contestEntrants'
  import type { MatchResults } from '#shared/match/match'
  import { describeFailure, formatScore, rankMatch } from '#shared/match/matchRanking'
  import { savedMatchText as text } from '#app/i18n/agent/savedMatch'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { colouringOf, looksOf, MAX_COLOURED, ownEntryOf, type shapesOf } from '../entryLooks.ts'
  import EntryName from '../EntryName.svelte'
  import { scoreIn, tableOfStandings } from '../turnFacts.ts'

  /** Every entry of a match, with its score or with the reason why it has none. */
  let { results, shapes }: { results: MatchResults; shapes?: ReturnType<typeof shapesOf> } = $props()
  const { entrants } = $derived(results)
  const standings = $derived(rankMatch(results))
  const table = $derived(tableOfStandings(standings))
  // The colours of a large field change from turn to turn, so any here would contradict the replay.
  const colouring = $derived(entrants.length > MAX_COLOURED ? [] : colouringOf([table.scores], ownEntryOf(entrants)))
  const looks = $derived(looksOf(entrants, colouring, shapes))
</script>

<table aria-label={text.ranking}>
  <thead>
    <tr>
      {#each text.columns as column (column)}<th scope="col">{column}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each standings as standing (standing.index)}
      {const { margin } = $derived(standing.score)}
      <tr>
        <td>{standing.rank}</td>
        <th scope="row">
          <Avatar known={looks[standing.index]!} />
          <EntryName look={looks[standing.index]!} />
          {#if standing.problem}<span class="below small problem">{describeFailure(standing)}</span>{/if}
        </th>
        <td>
          <strong>{scoreIn(table, standing.index)}</strong>
          {#if margin !== null}<span class="muted small">± {formatScore(margin)}</span>{/if}
          {#if standing.isShared}
            <span class="below muted small">{text.shared}</span>
          {:else if standing.clearLead === false}
            <span class="below muted small">{text.close}</span>
          {/if}
        </td>
      </tr>
    {/each}
    {#each results.refused as entrant (entrant)}
      <tr>
        <td>–</td>
        <th scope="row">
          <bdi>{entrant.name}</bdi>
          <span class="below small problem">{describeProblem(entrant, entrant.problem!)}</span>
        </th>
        <td class="muted small">{text.notRanked}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  td:first-child {
    width: 3rem;
  }
  td:last-child {
    white-space: nowrap;
  }
  tbody th {
    color: var(--text);
    font-size: inherit;
    overflow-wrap: anywhere;
    white-space: normal;
  }
  tbody th :global(.truncate) {
    white-space: normal;
  }
  .problem {
    color: var(--bad);
    font-weight: 400;
  }
</style>
