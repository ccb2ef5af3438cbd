<script lang="ts">
  import { matchText } from '../../i18n/agent/match.ts'

  /** Plays, pauses, steps and scrubs a replay. Turns count from 1. */
  let {
    turn,
    turns,
    isPlaying,
    ontoggle,
    onturn
  }: { turn: number; turns: number; isPlaying: boolean; ontoggle: () => void; onturn: (turn: number) => void } =
    $props()

  const ICONS = {
    play: 'M8 5v14l11-7Z',
    pause: 'M7 5h4v14H7Zm6 0h4v14h-4Z',
    back: 'M6 6h2v12H6Zm12 0v12l-9-6Z',
    forward: 'M16 6h2v12h-2ZM6 6v12l9-6Z'
  }
</script>

{#snippet control(name: keyof typeof ICONS, onclick: () => void)}
  <button class="button icon plain" type="button" aria-label={matchText[name]} data-stepper {onclick}>
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d={ICONS[name]} /></svg>
  </button>
{/snippet}

<div class="controls">
  {@render control('back', () => onturn(Math.max(1, turn - 1)))}
  {@render control(isPlaying ? 'pause' : 'play', ontoggle)}
  {@render control('forward', () => onturn(Math.min(turns, turn + 1)))}
  <input
    type="range"
    min="1"
    max={turns}
    value={turn}
    aria-label={matchText.slider}
    oninput={event => onturn(event.currentTarget.valueAsNumber)}
  />
  <span>{matchText.turn(turn, turns)}</span>
</div>

<style>
  .controls {
    display: flex;
    align-items: center;
  }
  button {
    flex: none;
  }
  svg {
    width: 1.5rem;
    fill: currentColor;
  }
  input {
    flex: 1;
    min-width: 0;
    margin-inline: var(--gap-1) var(--gap-2);
    padding: 0;
    border: 0;
    background: none;
    accent-color: var(--accent);
  }
  span {
    min-width: 6.2em;
    font-size: 0.875em;
    font-variant-numeric: tabular-nums;
    text-align: end;
    white-space: nowrap;
  }
</style>
