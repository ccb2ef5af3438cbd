<script lang="ts">
  import type { ClassBoard, MatchView } from '#shared/classroom/classroom'
  import { classMatchText } from '#app/i18n/class/classMatch'
  import MatchViewer from '#app/room/match/MatchViewer.svelte'
  import { LatestRound } from './latestRound.svelte.ts'
  import { MatchLine } from './matchLine.ts'
  import MatchPodium from './MatchPodium.svelte'

  /** Plays the first seed of the latest round on the projector, and ends on its podium. */
  let { board, match, projectorKey }: { board: ClassBoard; match: MatchView; projectorKey: string } = $props()
  const text = classMatchText.projector
  const latest = new LatestRound(new MatchLine('projector', () => projectorKey), () =>
    String([board.namesHidden, board.namesSerial])
  )
  const replay = $derived(latest.loaded?.match.seeds[0]?.replay)
  const phase = $derived(match.phase)
  /** The end of the replay also sets it, until the teacher's next step. */
  let showsPodium = $derived(phase === 'podium')
</script>

{#if latest.named === null}
  <h1 tabindex="-1">{classMatchText.round(match.round)}</h1>
  <p role="status">{latest.failure || classMatchText.loading}</p>
{:else if showsPodium || replay === undefined}
  <MatchPodium results={latest.named} shapes={latest.shapes} round={match.round} />
{:else}
  <header>
    <h1 tabindex="-1">{classMatchText.round(match.round)}</h1>
    <p>{text.covers(latest.named.seeds.length)}</p>
  </header>
  <MatchViewer
    match={latest.named}
    shapes={latest.shapes}
    {replay}
    autoplay
    projector
    onended={() => (showsPodium = true)}
  />
{/if}

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: center;
    column-gap: 1.5em;
  }
  h1 {
    font-size: 2em;
    line-height: 1.1;
  }
  p {
    max-width: none;
    font-size: 1.5em;
    line-height: 1.1;
  }
</style>
