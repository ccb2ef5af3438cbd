<script lang="ts">
  import { untrack } from 'svelte'
  import { prefersReducedMotion } from 'svelte/motion'
  import type { MatchReplay, MatchResults } from '#shared/match/match'
  import { meanSupportOf, supportOf } from '#shared/match/matchOutcome'
  import type { Avatar } from '#app/session/avatars/avatars'
  import { matchText } from '../../i18n/agent/match.ts'
  import { colouringOf, looksOf, MAX_COLOURED } from './entryLooks.ts'
  import MatchMap from './map/MatchMap.svelte'
  import MatchLegend from './MatchLegend.svelte'
  import MatchLog from './MatchLog.svelte'
  import MatchStandings from './MatchStandings.svelte'
  import PlaybackControls from './PlaybackControls.svelte'
  import { orderOf, scoresAfter, tableOfScores, type Table } from './turnFacts.ts'

  /**
   * Replays one seed of a match: the map, the standings, and the log of the entry that is followed.
   * Set `--map-size` to the largest side of the map that fits the screen.
   */
  let {
    match,
    shapes,
    replay,
    follow = null,
    autoplay = false,
    projector = false,
    ranking,
    onended,
    online
  }: {
    match: MatchResults
    /** Needed only if the entrants have been renamed since they played. */
    shapes?: Avatar[]
    replay: MatchReplay
    /** The entry that is followed until the user chooses another. */
    follow?: number | null
    /** A user who prefers reduced motion starts it by hand, except on a projector. */
    autoplay?: boolean
    /** Large text, and no log. */
    projector?: boolean
    /** The scores of the whole match, to show instead of this seed's. */
    ranking?: { table: Table; note: string }
    /** Called whenever playing reaches the end of the last turn. */
    onended?: () => void
    /** Receives the line of an error in the log of the entry `follow`. */
    online?: (line: number) => void
  } = $props()

  /** A turn moves for the first of these times, and rests until the second. */
  const MOTION_MS = 1400
  const TURN_MS = 2000

  // These stop a parent's update from restarting the replay unless the value has changed.
  const turns = $derived(replay.turns)
  const firstFollowed = $derived(follow)
  let followed = $derived(firstFollowed)
  let position = $derived(Math.min(1, turns.length))
  let isPlaying = $derived(turns.length > 0 && untrack(() => autoplay && (projector || !prefersReducedMotion.current)))

  const turn = $derived(turns[position - 1]!)
  const played = $derived(turns.slice(0, position))
  const level = $derived(match.settings.level ?? 1)
  const table = $derived(ranking?.table ?? tableOfScores(scoresAfter(turn)))
  const colouring = $derived(colouringOf(ranking ? [table.scores] : played.map(scoresAfter), follow, followed))
  const looks = $derived(looksOf(match.entrants, colouring, shapes))
  const names = $derived(looks.map(matchText.marked))
  const log = $derived(replay.logs[followed ?? -1] ?? [])
  const lead = $derived.by(() => {
    const leader = orderOf(table.scores)[0]!
    const love = meanSupportOf(played, leader, 'love')
    return matchText.leads(names[leader]!, love, turn.listeners.length / names.length)
  })
  const story = $derived.by(() => {
    if (followed === null) return lead
    const { meme, ally } = turn.entries[followed]!
    const earnings = { ...supportOf(turn, followed), hasMeme: meme !== null, ally: names[ally ?? -1] ?? null }
    return `${matchText.earned(names[followed]!, earnings)} ${meme?.caption ? matchText.caption(meme.caption) : ''}`
  })

  $effect(() => {
    if (!isPlaying) return
    const next = position + 1
    const timer = setTimeout(() => {
      if (next <= turns.length) return void (position = next)
      isPlaying = false
      onended?.()
    }, TURN_MS)
    return () => clearTimeout(timer)
  })

  function toggle() {
    if (!isPlaying && position === turns.length) position = 1
    isPlaying = !isPlaying
  }

  function goTo(chosen: number) {
    isPlaying = false
    position = chosen
  }
</script>

<section class={['viewer', { large: projector }]} aria-label={matchText.label}>
  <div class="layout">
    <div class="picture">
      <MatchMap {looks} {level} turns={played} follow={followed} durationMs={MOTION_MS} />
      <PlaybackControls turn={position} turns={turns.length} {isPlaying} ontoggle={toggle} onturn={goTo} />
    </div>
    <div class="side">
      <p class="story" aria-live={isPlaying ? 'off' : 'polite'}>{story}</p>
      <MatchStandings {looks} {table} {level} {turn} follow={followed} onfollow={entry => (followed = entry)} />
      <p class="unit muted">{followed === null || ranking ? '' : lead} {ranking?.note ?? matchText.scoreUnit}</p>
      {#if names.length > MAX_COLOURED && !projector}
        <select aria-label={matchText.follow} bind:value={followed}>
          <option value={null}>{matchText.followNobody}</option>
          {#each names as name, entry (entry)}<option value={entry}>{name}</option>{/each}
        </select>
      {/if}
    </div>
  </div>
  <MatchLegend {level} {looks} />
  {#if followed !== null && log.length > 0 && !projector}
    <MatchLog
      name={names[followed]!}
      {log}
      turn={position}
      onturn={goTo}
      online={followed === follow ? online : undefined}
    />
  {/if}
</section>

<style>
  .viewer {
    container-type: inline-size;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-2);
    width: 100%;
    --side: var(--map-size, max(20rem, 100dvh - 13rem));
  }
  .large {
    --side: var(--map-size, calc(92dvh - 9rem));
    font-size: clamp(1rem, 2.8dvh, 3rem);
  }
  .layout {
    display: grid;
    grid-template-columns: minmax(0, var(--side));
    justify-content: center;
    gap: var(--gap-1) 1em;
  }
  .side {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 0.4em;
  }
  /* The height is fixed, so that the standings keep their place as the sentence changes. */
  .story {
    height: 3lh;
    font-weight: 550;
    line-height: 1.25;
    overflow: hidden;
    overflow-wrap: anywhere;
  }
  .unit {
    font-size: 0.8125em;
    line-height: 1.3;
  }
  @container (min-width: 34rem) {
    .layout {
      grid-template-columns: minmax(0, var(--side)) clamp(13em, 32cqw, 24em);
    }
    .side {
      padding-top: 1.1em;
    }
  }
  @container (34rem <= width < 52rem) {
    .side {
      font-size: 0.875em;
    }
  }
</style>
