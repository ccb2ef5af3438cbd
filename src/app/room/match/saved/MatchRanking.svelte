<script lang="ts">
  import { describeProblem } from '#shared/contest/contestEntrants'
  import type { MatchResults } from '#shared/match/match'
  import { describeFailure, formatScore, rankMatch } from '#shared/match/matchRanking'
  import { matchText } from '#app/i18n/agent/match'
  import { savedMatchText as text } from '#app/i18n/agent/savedMatch'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { avatarsOf } from '../entryAvatars.ts'

  /** Every entry of a match, with its score or with the reason why it has none. */
  let {
    results,
    avatars = avatarsOf(results.entrants)
  }: { results: MatchResults; avatars?: ReturnType<typeof avatarsOf> } = $props()
</script>

<table aria-label={text.ranking}>
  <thead>
    <tr>
      {#each text.columns as column (column)}<th scope="col">{column}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each rankMatch(results) as standing (standing.index)}
      {const { mean, margin } = $derived(standing.score)}
      <tr>
        <td>{standing.rank}</td>
        <th scope="row">
          <Avatar known={avatars[standing.index]!} />
          <bdi>{matchText.nameOf(standing.entrant)}</bdi>
          {#if standing.problem}<span class="below small problem">{describeFailure(standing)}</span>{/if}
        </th>
        <td>
          <strong>{formatScore(mean)}</strong>
          {#if margin !== null}<span class="muted small">± {formatScore(margin)}</span>{/if}
          {#if standing.clearLead === false}<span class="below muted small">{text.close}</span>{/if}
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
  .problem {
    color: var(--bad);
    font-weight: 400;
  }
</style>
