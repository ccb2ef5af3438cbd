<script lang="ts">
  import { onMount } from 'svelte'
  import { DEFAULT_TURNS } from '#agent/script/tasteMap'
  import { formatScore } from '#shared/match/matchRanking'
  import { handText as text } from '#app/i18n/agent/handPlay'
  import { matchText } from '#app/i18n/agent/match'
  import { SAVED_MATCH_HREF } from '#app/session/navigation/routes'
  import { TAB_HREFS } from '#app/session/navigation/sections'
  import { avatarsOf } from '../entryAvatars.ts'
  import MatchMap from '../map/MatchMap.svelte'
  import MatchLegend from '../MatchLegend.svelte'
  import MatchStandings from '../MatchStandings.svelte'
  import { saveMatch } from '../saveMatch.ts'
  import { rankOf, scoresAfter } from '../turnFacts.ts'
  import { adviceFor } from './adviceFor.ts'
  import { loadHandGame, newHandGame, type HandGame } from './handGame.ts'
  import { HandMatch, PLAYER } from './handMatch.svelte.ts'
  import SquarePicker from './SquarePicker.svelte'

  /** A match that the user plays by tapping the map. It teaches one rule in each of its first turns. */
  let play = $state.raw(new HandMatch(loadHandGame()))
  onMount(() => () => play.close())

  const names = $derived(play.entrants.map(matchText.nameOf))
  const avatars = $derived(avatarsOf(play.entrants))
  const turn = $derived(play.turns.at(-1))
  const ally = $derived(turn?.entries[PLAYER]!.ally ?? null)
  const scores = $derived(turn ? scoresAfter(turn) : names.map(() => 1))
  const score = $derived(formatScore(scores[PLAYER] ?? 1))
  const isWaiting = $derived(play.pending !== null && !play.isReady)

  /** A class's panel can push the map off a phone's screen. The router scrolls to the top first. */
  function bringIntoSight(map: HTMLElement) {
    const frame = requestAnimationFrame(() => map.scrollIntoView({ block: 'nearest' }))
    return () => cancelAnimationFrame(frame)
  }

  function open(game: HandGame) {
    play.close()
    play = new HandMatch(game)
    document.querySelector('h1')?.focus()
  }
  const restart = () => open(newHandGame())
</script>

<div class="hand">
  <div class="advice">
    {#if play.failure !== null}
      <p class="error" role="alert">{play.failure}</p>
      <button class="button" type="button" onclick={() => open(loadHandGame())}>{text.retry}</button>
    {:else if play.isResuming}
      <p role="status">{text.resuming}</p>
    {:else if play.results === null}
      <p role="status">{isWaiting ? text.loading : adviceFor(play.turns, names, PLAYER, play.ally)}</p>
    {:else}
      <p>{text.over}</p>
    {/if}
  </div>
  <div class="picture" {@attach bringIntoSight}>
    <MatchMap {names} {avatars} {turn} previous={play.turns.at(-2)} follow={PLAYER} durationMs={1100}>
      {#if play.results !== null}
        {const { results } = $derived(play)}
        <section class="card stack end" aria-label={text.result} tabindex="-1" {@attach card => card.focus()}>
          <h2>{text.finished(rankOf(scores, PLAYER), names.length, score)}</h2>
          <p class="small">{text.nextStep}</p>
          <a class="button primary" href={TAB_HREFS.agent}>{text.toScript}</a>
          <div class="flow">
            <button class="button" type="button" onclick={restart}>{text.again}</button>
            <button class="button plain" type="button" onclick={() => results && saveMatch(results)}>
              {matchText.save}
            </button>
          </div>
        </section>
      {:else if play.failure === null && !play.isResuming}
        <SquarePicker listeners={turn?.listeners ?? []} pending={play.pending} onpick={square => play.place(square)} />
        {#if turn === undefined && play.pending === null}<p class="invitation">{text.invitation}</p>{/if}
      {/if}
    </MatchMap>
  </div>
  <div class="side stack">
    <div class="state">
      <p>
        <span class="below muted small">
          {matchText.turn(Math.min(DEFAULT_TURNS, play.turns.length + 1), DEFAULT_TURNS)}
        </span>
        <strong>{text.score(score)}</strong>
        {#if turn}<span class="small">{text.place(rankOf(scores, PLAYER), names.length)}</span>{/if}
      </p>
      <select aria-label={text.ally} bind:value={play.ally} disabled={play.results !== null}>
        <option value={null}>{play.ally === null ? text.noAlly : text.leave}</option>
        {#each names as name, entry (entry)}
          {#if entry !== PLAYER}
            <option value={entry}>
              {ally === entry ? text.allied(name) : ally === null ? text.ask(name) : text.swap(name)}
            </option>
          {/if}
        {/each}
      </select>
    </div>
    <MatchStandings {names} {avatars} {scores} allies={turn?.entries.map(({ ally }) => ally) ?? []} follow={PLAYER} />
    <p class="muted small">{matchText.scoreUnit}</p>
    <MatchLegend />
    <p class="flow small">
      <a href={TAB_HREFS.agent}>{text.toAgent}</a>
      <a href={SAVED_MATCH_HREF}>{matchText.open}</a>
      {#if play.results === null && (turn !== undefined || play.failure !== null)}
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
    grid-template-columns: auto minmax(0, 10.5rem);
    justify-content: space-between;
    align-items: center;
    gap: var(--gap-3);
    font-variant-numeric: tabular-nums;
    line-height: 1.2;
  }
  .state strong {
    font-size: var(--step-1);
  }
  .invitation,
  .end {
    position: absolute;
    top: 50%;
    left: 50%;
    font-size: var(--step-0);
    translate: -50% -50%;
  }
  .invitation {
    padding: var(--gap-2) var(--gap-4);
    border-radius: 99px;
    outline: 3px solid var(--card);
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 650;
    white-space: nowrap;
    pointer-events: none;
  }
  .end {
    width: min(100%, 22rem);
    border-color: var(--accent);
    outline: none;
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
    .picture {
      grid-area: picture;
    }
    .side {
      grid-area: side;
    }
  }
</style>
