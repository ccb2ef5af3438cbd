<script lang="ts">
  import { MAP_SIZE, nearestSquare, stepTowards, type Square } from '#agent/script/tasteMap'
  import type { ListenerTurn } from '#shared/match/match'
  import { handText as text } from '#app/i18n/agent/handPlay'
  import { pointOf, squareAt } from '../map/geometry.ts'
  import { stepForPress } from './reach.ts'
  import ReachMarks from './ReachMarks.svelte'

  /** Lies over the map, and lets the user choose a square by pointer or by keyboard. */
  let {
    listeners,
    from,
    pending,
    onpick
  }: {
    listeners: readonly ListenerTurn[]
    /** The square of a slow meme, or null if every square is within reach. */
    from: Square | null
    pending: Square | null
    onpick: (square: Square) => void
  } = $props()

  const STEPS: Partial<Record<string, Square>> = {
    ArrowLeft: [-1, 0],
    ArrowRight: [1, 0],
    ArrowUp: [0, -1],
    ArrowDown: [0, 1]
  }
  /** With Shift, the cursor moves as far as a crowd does in a turn. */
  const LONG_STEP = 5

  const keysId = $props.id()
  // A slow meme's cursor returns to it after each move.
  const start = $derived(from)
  let cursor = $derived<Square>(start ?? [MAP_SIZE / 2, MAP_SIZE / 2])
  /** Whether the cursor shows what a press would do now, which it never does under a finger. */
  let isAiming = $state(false)
  let spoken = $state('')
  const [left, top] = $derived(pointOf(pending ?? cursor, 100))

  function moveCursor(event: KeyboardEvent) {
    const step = STEPS[event.key]
    if (step === undefined || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    const length = event.shiftKey ? LONG_STEP : 1
    cursor = stepTowards(from, nearestSquare(cursor[0] + length * step[0], cursor[1] + length * step[1]))
    isAiming = true
    const offsets = listeners.map(({ square: [x, y] }): Square => [x - cursor[0], y - cursor[1]])
    spoken = text.cursor(cursor, offsets.toSorted((a, b) => Math.hypot(...a) - Math.hypot(...b))[0])
  }

  function aimAt({ clientX, clientY, currentTarget }: MouseEvent & { currentTarget: HTMLElement }) {
    const box = currentTarget.getBoundingClientRect()
    const pressed = squareAt([clientX - box.left, clientY - box.top], box.width)
    cursor = from === null ? pressed : stepForPress(from, pressed)
  }

  function hover(event: PointerEvent & { currentTarget: HTMLElement }) {
    isAiming = event.pointerType === 'mouse'
    if (from !== null) aimAt(event)
  }

  function pick(event: MouseEvent & { currentTarget: HTMLElement }) {
    // A click from the keyboard has a count of 0.
    if (event.detail > 0) aimAt(event)
    isAiming = event.detail === 0
    onpick(cursor)
  }
</script>

<!-- The role makes a screen reader pass the arrow keys on. -->
<div role="application" aria-label={text.map}>
  <button
    type="button"
    aria-label={text.placeMeme}
    aria-describedby={keysId}
    data-stepper
    onclick={pick}
    onkeydown={moveCursor}
    onpointermove={hover}
    onpointerleave={() => (isAiming = false)}
  >
    {#if from === null}
      <span class={['cursor', { pending }]} style:left="{left}%" style:top="{top}%"></span>
    {:else}
      <ReachMarks {from} aimed={pending ?? (isAiming ? cursor : null)} />
    {/if}
  </button>
  <span id={keysId} class="keys small">{from === null ? text.keys : text.stepKeys}</span>
  <p class="visually-hidden" aria-live="polite">{spoken}</p>
</div>

<style>
  div,
  button {
    position: absolute;
    inset: 0;
  }
  button {
    width: 100%;
    padding: 0;
    border: 0;
    border-radius: var(--radius);
    background: none;
    cursor: crosshair;
    touch-action: manipulation;
    -webkit-tap-highlight-color: transparent;
  }
  span {
    display: none;
    position: absolute;
    pointer-events: none;
  }
  .pending,
  button:focus-visible span,
  button:focus-visible + span {
    display: block;
  }
  .cursor {
    width: 7%;
    aspect-ratio: 1;
    border: 3px solid var(--accent);
    border-radius: 50%;
    background: radial-gradient(circle, var(--accent) 2px, transparent 3px);
    outline: 2px solid var(--card);
    translate: -50% -50%;
  }
  .keys {
    inset: auto var(--gap-2) var(--gap-1);
    border-radius: var(--radius-small);
    background: var(--card);
    color: var(--text);
  }
</style>
