<script lang="ts">
  import type { Snippet } from 'svelte'
  import { prefersReducedMotion } from 'svelte/motion'
  import type { MatchLevel } from '#agent/script/tasteMap'
  import type { MatchTurn } from '#shared/match/match'
  import { matchText } from '#app/i18n/agent/match'
  import type { EntryLook } from '../entryLooks.ts'
  import { isDarkTheme } from './darkTheme.ts'
  import { paintScene } from './paintScene.ts'
  import { SceneBuilder } from './scene.ts'
  import TasteSamples from './TasteSamples.svelte'

  /** The map of tastes after one turn. It animates the step from one turn to the next, and jumps otherwise. */
  let {
    looks,
    level,
    turns,
    follow = null,
    durationMs = 1400,
    children
  }: {
    looks: readonly EntryLook[]
    level: MatchLevel
    /** Up to the one that is shown. Before the first, the map shows what each region's memes look like. */
    turns: readonly MatchTurn[]
    follow?: number | null
    durationMs?: number
    /** Lies over the map, and has its size. */
    children?: Snippet
  } = $props()

  let side = $state(0)
  const turn = $derived(turns.at(-1))
  const builder = $derived(side > 0 ? new SceneBuilder(side) : null)
  const scene = $derived(turn && builder?.sceneOf({ turns, looks, level, follow }))
  let painted: { turn: MatchTurn | undefined; since: number } = { turn: undefined, since: -Infinity }

  function paint(canvas: HTMLCanvasElement) {
    canvas.width = canvas.height = Math.round(side * devicePixelRatio)
    if (!scene) return
    if (painted.turn !== turn) {
      const isStep = painted.turn === turns.at(-2) && !prefersReducedMotion.current
      painted = { turn, since: isStep ? performance.now() : -Infinity }
    }
    const context = canvas.getContext('2d')!
    context.scale(canvas.width / side, canvas.width / side)
    const [shown, isDark] = [scene, isDarkTheme()]
    let frame = 0
    function paintFrame() {
      const time = Math.min(1, (performance.now() - painted.since) / durationMs)
      paintScene(context, shown, time, isDark)
      if (time < 1) frame = requestAnimationFrame(paintFrame)
    }
    paintFrame()
    return () => cancelAnimationFrame(frame)
  }
</script>

<div class="map">
  {#each Object.entries(matchText.tastes) as [edge, taste] (edge)}<span class={edge}>{taste}</span>{/each}
  <div class="ground" bind:clientWidth={side}>
    <div role="img" aria-label={matchText.map(looks.length, turn?.listeners.length ?? 0)}>
      <canvas {@attach paint}></canvas>
    </div>
    {#if turn === undefined}<TasteSamples />{/if}
    {@render children?.()}
  </div>
</div>

<style>
  .map {
    display: grid;
    grid-template: '. top .' 1.4em 'left ground right' auto '. bottom .' 1.4em / 1.4em minmax(0, 1fr) 1.4em;
    place-items: center;
    font-size: 0.8125em;
  }
  span {
    font-weight: 700;
    letter-spacing: 0.08em;
    line-height: 1;
    text-transform: uppercase;
  }
  .top {
    grid-area: top;
    color: light-dark(#2c55a8, #9dbcff);
  }
  .bottom {
    grid-area: bottom;
    color: var(--warn);
  }
  .left {
    grid-area: left;
    color: var(--good);
    writing-mode: vertical-rl;
    rotate: 180deg;
  }
  .right {
    grid-area: right;
    color: var(--bad);
    writing-mode: vertical-rl;
  }
  /* Each taste tints its own edge. A dot marks every second square. */
  .ground {
    grid-area: ground;
    position: relative;
    width: 100%;
    aspect-ratio: 1;
    border-radius: var(--radius);
    outline: 1px solid var(--line);
    background:
      radial-gradient(circle, light-dark(#16181f26, #eceef626) 1px, transparent 1.5px) 0 0 / calc(100% / 17)
        calc(100% / 17),
      linear-gradient(to right, light-dark(#4fd19a47, #2fbf8533), transparent 48%),
      linear-gradient(to left, light-dark(#ff7a7047, #ff5a6a30), transparent 48%),
      linear-gradient(to bottom, light-dark(#6f9dff4d, #4f7dff38), transparent 48%),
      linear-gradient(to top, light-dark(#ffd23f59, #ffc23f2b), transparent 48%),
      light-dark(#fffefb, #141724);
    forced-color-adjust: none;
  }
  /* Without a size of its own, a screen reader's touch would not find it. */
  [role='img'] {
    position: absolute;
    inset: 0;
  }
  canvas {
    display: block;
    width: 100%;
    height: 100%;
    will-change: transform;
  }
</style>
