<script lang="ts">
  import { onMount } from 'svelte'
  import { DEFAULT_TURNS, type MatchLevel } from '#agent/script/tasteMap'
  import { formatScore, rankMatch } from '#shared/match/matchRanking'
  import { handText as text } from '#app/i18n/agent/handPlay'
  import { matchText } from '#app/i18n/agent/match'
  import { SAVED_MATCH_HREF } from '#app/session/navigation/routes'
  import { TAB_HREFS } from '#app/session/navigation/sections'
  import { colouringOf, looksOf } from '../entryLooks.ts'
  import LevelChoice from '../LevelChoice.svelte'
  import { levelProgress } from '../levelProgress.svelte.ts'
  import MatchMap from '../map/MatchMap.svelte'
  import MatchLegend from '../MatchLegend.svelte'
  import MatchRules from '../MatchRules.svelte'
  import MatchStandings from '../MatchStandings.svelte'
  import { scoresAfter, tableOfScores, tableOfStandings } from '../turnFacts.ts'
  import { adviceFor } from './adviceFor.ts'
  import AllyChoice from './AllyChoice.svelte'
  import { loadHandGame, newHandGame, type HandGame } from './handGame.ts'
  import { HandMatch, PLAYER } from './handMatch.svelte.ts'
  import HandResult from './HandResult.svelte'
  import SquarePicker from './SquarePicker.svelte'

  /** A match that the user plays by tapping the map. It teaches one rule in each of its first turns. */
  let play = $state.raw(new HandMatch(loadHandGame(levelProgress.level)))
  onMount(() => () => play.close())
  let isResultClosed = $state(false)

  const { level, turns, results } = $derived(play)
  const turn = $derived(turns.at(-1))
  const history = $derived([play.entrants.map(() => 1), ...turns.map(scoresAfter)])
  const table = $derived(results ? tableOfStandings(rankMatch(results)) : tableOfScores(history.at(-1)!))
  const looks = $derived(play.entrants.length === 0 ? [] : looksOf(play.entrants, colouringOf(history, PLAYER)))
  const names = $derived(looks.map(({ name }) => name))
  const isWaiting = $derived(play.pending !== null && !play.isReady)

  /** A class's panel can push the map off a phone's screen. The router scrolls to the top first. */
  function bringIntoSight(map: HTMLElement) {
    const frame = requestAnimationFrame(() => map.scrollIntoView({ block: 'nearest' }))
    return () => cancelAnimationFrame(frame)
  }

  function open(game: HandGame) {
    play.close()
    play = new HandMatch(game)
    isResultClosed = false
  }

  /** The pressed button is about to disappear. */
  function startOver(load: (level: MatchLevel) => HandGame) {
    open(load(levelProgress.level))
    document.querySelector('h1')?.focus()
  }
  const restart = () => startOver(newHandGame)

  function openLevelTwo() {
    levelProgress.choose(2)
    startOver(loadHandGame)
  }

  $effect(() => {
    if (levelProgress.level !== level) open(loadHandGame(levelProgress.level))
  })
</script>

<div class="hand">
  <div class={['advice', { covered: results !== null && !isResultClosed }]}>
    {#if play.failure !== null}
      <p class="error" role="alert">{play.failure}</p>
      <button class="button" type="button" onclick={() => startOver(loadHandGame)}>{text.retry}</button>
    {:else if play.isResuming}
      <p role="status">{text.resuming}</p>
    {:else if results === null}
      <p role="status">{isWaiting ? text.loading : adviceFor({ level, turns, wanted: play.ally }, names, PLAYER)}</p>
    {:else}
      <p>
        {text.over}
        {#if isResultClosed}
          <button class="link" type="button" onclick={() => (isResultClosed = false)} {@attach link => link.focus()}>
            {text.showResult}
          </button>
        {/if}
      </p>
    {/if}
  </div>
  <div class="picture" {@attach bringIntoSight}>
    <MatchMap {looks} {level} {turns} follow={PLAYER} durationMs={1100}>
      {#if results === null && play.failure === null && !play.isResuming}
        <SquarePicker
          listeners={turn?.listeners ?? []}
          from={level === 2 ? (turn?.entries[PLAYER]!.meme?.square ?? null) : null}
          pending={play.pending}
          onpick={square => play.place(square)}
        />
        {#if turn === undefined && play.pending === null}<p class="invitation">{text.invitation}</p>{/if}
      {/if}
    </MatchMap>
  </div>
  <div class="side stack">
    {#if results !== null && !isResultClosed}
      <HandResult
        {results}
        {table}
        onrestart={restart}
        onnextlevel={openLevelTwo}
        onclose={() => (isResultClosed = true)}
      />
    {:else}
      <div class="state">
        <p>
          <span class="below muted small">
            {matchText.turn(Math.min(DEFAULT_TURNS, turns.length + 1), DEFAULT_TURNS)}
          </span>
          <strong>{text.score(formatScore(table.scores[PLAYER] ?? 1))}</strong>
          {#if turn}<span class="small">{text.place(table.ranks[PLAYER]!, names.length)}</span>{/if}
        </p>
        <AllyChoice candidates={play.candidates} {names} {level} disabled={results !== null} bind:wanted={play.ally} />
      </div>
    {/if}
    <MatchStandings {looks} {table} {level} {turn} follow={PLAYER} />
    <p class="muted small">{matchText.scoreUnit}</p>
    <MatchLegend {level} {looks} />
    {#if levelProgress.hasChoice}
      <div><LevelChoice {level} onchoose={chosen => levelProgress.choose(chosen)} /></div>
    {/if}
    {#if level === 2}
      <div class="card small"><MatchRules {level} /></div>
    {/if}
    <p class="flow small">
      <a href={TAB_HREFS.agent}>{text.toAgent}</a>
      <a href={SAVED_MATCH_HREF}>{matchText.open}</a>
      {#if turn !== undefined || play.failure !== null}
        <button class="link" type="button" onclick={restart}>{text.restart}</button>
      {/if}
    </p>
  </div>
</div>

<style>
  .hand {
    display: grid;
    grid-template-columns: minmax(0, max(17rem, 100dvh - 16.5rem - var(--bottom-bar, 0px)));
    justify-content: center;
    gap: var(--gap-1) var(--gap-5);
    margin-top: calc(-1 * var(--gap-2));
  }
  /* The height is reserved, so that the map stays under the finger as the sentence changes. */
  .advice {
    align-content: center;
    min-height: 3lh;
    font-size: 0.9375rem;
    font-weight: 600;
    line-height: 1.2;
  }
  .side {
    align-content: start;
  }
  .state {
    display: grid;
    grid-template-columns: auto minmax(0, 11.5rem);
    justify-content: space-between;
    align-items: center;
    gap: var(--gap-3);
    font-variant-numeric: tabular-nums;
    line-height: 1.2;
  }
  .state strong {
    font-size: var(--step-1);
  }
  .invitation {
    position: absolute;
    top: 50%;
    left: 50%;
    translate: -50% -50%;
    font-size: var(--step-0);
    padding: var(--gap-2) var(--gap-4);
    border-radius: 99px;
    outline: 3px solid var(--card);
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 650;
    white-space: nowrap;
    pointer-events: none;
  }
  .flow a {
    padding-block: var(--gap-1);
    margin-inline-end: var(--gap-2);
  }
  @media (min-width: 720px) {
    .hand {
      grid-template:
        'picture advice' auto 'picture side' 1fr / minmax(0, max(17rem, 100dvh - 8rem - var(--bottom-bar, 0px)))
        minmax(17rem, 23rem);
    }
    .advice {
      grid-area: advice;
      min-height: 4lh;
      font-size: var(--step-1);
    }
    /* The result says the same, and the standings need the space. */
    .covered {
      display: none;
    }
    .picture {
      grid-area: picture;
    }
    .side {
      grid-area: side;
    }
  }
</style>
