<script lang="ts">
  import { untrack } from 'svelte'
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { describeFailure, formatScore, rankMatch } from '#shared/match/matchRanking'
  import { classMatchText } from '#app/i18n/class/classMatch'
  import MatchOutcome from '#app/room/match/MatchOutcome.svelte'
  import MatchViewer from '#app/room/match/MatchViewer.svelte'
  import { saveMatch } from '#app/room/match/saveMatch'
  import { LatestRound } from './latestRound.svelte.ts'
  import type { MatchLine } from './matchLine.ts'

  /** A student's place in the latest round, and its first seed with the student's own log. */
  let { line, board }: { line: MatchLine; board: ClassBoard } = $props()
  const text = classMatchText.student
  const latest = new LatestRound(
    untrack(() => line),
    () => String(board.namesHidden)
  )
</script>

{#if latest.loaded && latest.named}
  {const { match, own } = $derived(latest.loaded)}
  {const standing = $derived(rankMatch(match).find(({ entrant }) => entrant.name === own))}
  {const replay = $derived(match.seeds[0]?.replay)}
  <p role="status">
    {#if standing}
      <strong>
        {text.place(standing.rank, match.entrants.length, formatScore(standing.score.mean), latest.loaded.round)}
      </strong>
      {#if standing.isShared}{text.shared}{/if}
    {:else}
      {text.absent}
    {/if}
  </p>
  <MatchOutcome results={latest.named} reader={standing?.index} />
  {#if standing?.problem}<p class="error">{describeFailure(standing)}</p>{/if}
  {#if replay}
    <p class="small muted">{classMatchText.projector.covers(match.seeds.length)}</p>
    <MatchViewer match={latest.named} shapes={latest.shapes} {replay} follow={standing?.index ?? null} autoplay />
  {/if}
  <p><button class="button" type="button" onclick={() => saveMatch(match)}>{text.save}</button></p>
{:else if latest.failure === ''}
  <p class="muted" role="status">{classMatchText.loading}</p>
{:else}
  <p class="error" role="alert">{latest.failure}</p>
{/if}

<style>
  p {
    overflow-wrap: anywhere;
  }
</style>
