<script lang="ts">
  import type { ClassAddress } from '#shared/classroom/classAddress'
  import type { ClassBoard, MatchView } from '#shared/classroom/classroom'
  import type { ClassInvitation } from '#shared/classroom/group'
  import { classMatchText } from '#app/i18n/class/classMatch'
  import MatchRules from '#app/room/match/MatchRules.svelte'
  import JoinInstructions from '../projector/JoinInstructions.svelte'
  import ProjectedRound from './ProjectedRound.svelte'

  interface Props {
    board: ClassBoard
    match: MatchView
    advertised: ClassAddress | null
    invitation: ClassInvitation | null
    projectorKey: string
    /** Set while the host does not respond. */
    notice: string | null
  }
  /** The projector view during a match: the call for entries, the progress, and then the round's results. */
  let { board, match, advertised, invitation, projectorKey, notice }: Props = $props()
  const text = classMatchText.projector
</script>

<main class="projected-match">
  {#if match.phase === 'open'}
    <header>
      <div>
        <h1 tabindex="-1">{text.invite}</h1>
        <p class="muted">{classMatchText.round(match.round, match.level)}. {text.how}</p>
      </div>
      <JoinInstructions {advertised} {invitation} isLost={notice !== null} size="roomy" />
    </header>
    <div class="middle">
      <div class="rules"><MatchRules level={match.level ?? 1} /></div>
      <p class="count" role="status">{classMatchText.handedIn(match.entries)}</p>
    </div>
  {:else if match.phase === 'playing'}
    <header>
      <div>
        <h1 tabindex="-1">{text.drawn}</h1>
        <p class="muted">{classMatchText.round(match.round)}. {classMatchText.playing}</p>
      </div>
    </header>
    <div class="middle">
      <progress aria-label={classMatchText.progress} max="100" value={match.percent}></progress>
      <p class="count">{match.percent} %</p>
    </div>
  {:else}
    {#key match.round}<ProjectedRound {board} {match} {projectorKey} />{/key}
  {/if}
  {#if notice}<p class="notice caution" role="status">{notice}</p>{/if}
</main>

<style>
  /* As in the projector's usual view, one em is an eightieth of the width of a 16:9 screen. */
  main {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.5em;
    min-height: 100dvh;
    padding: 1em 2.4em;
    font-size: max(10px, min(1.25vw, 100vh / 45.1));
  }
  header {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 2em;
  }
  header > div {
    flex: 1 1 20em;
  }
  h1 {
    font-size: 2.7em;
    line-height: 1.1;
  }
  header p {
    max-width: none;
    font-size: 1.5em;
  }
  .middle {
    display: grid;
    align-content: center;
    gap: 2em;
  }
  .rules {
    font-size: 1.9em;
    --gap-2: 0.4em;
  }
  .count {
    max-width: none;
    color: var(--accent);
    font-size: 3.6em;
    font-weight: 700;
    text-align: center;
  }
  progress {
    width: 100%;
    height: 2em;
    accent-color: var(--accent);
  }
  .notice {
    position: fixed;
    inset: auto 1em 0.5em;
    max-width: none;
    font-size: 1.3em;
  }
</style>
