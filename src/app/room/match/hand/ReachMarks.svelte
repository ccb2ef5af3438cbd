<script lang="ts">
  import type { Square } from '#agent/script/tasteMap'
  import { pointOf, squareWidth } from '../map/geometry.ts'
  import { reachableFrom } from './reach.ts'

  /** Points from a slow meme to each square that it can reach, and highlights the one that is aimed at. */
  let { from, aimed }: { from: Square; aimed: Square | null } = $props()
  const [x, y] = $derived(pointOf(from, 100))
</script>

<svg viewBox="0 0 100 100" aria-hidden="true">
  <g transform="translate({x} {y}) scale({squareWidth(100)})">
    {#each reachableFrom(from) as square (String(square))}
      {const [dx, dy] = $derived([square[0] - from[0], square[1] - from[1]])}
      {const isAimed = $derived(String(square) === String(aimed))}
      {#if dx !== 0 || dy !== 0}
        <path
          class={{ aimed: isAimed }}
          d="M1.85 -0.5 2.7 0 1.85 0.5Z"
          transform="rotate({(180 * Math.atan2(dy, dx)) / Math.PI})"
        />
      {:else if isAimed}
        <circle r="1.5" />
      {/if}
    {/each}
  </g>
</svg>

<style>
  svg {
    position: absolute;
    inset: 0;
    overflow: visible;
    stroke: var(--accent);
    stroke-linejoin: round;
    pointer-events: none;
  }
  path {
    fill: var(--card);
    stroke-width: 0.14;
  }
  .aimed {
    fill: var(--accent);
    stroke-width: 0.45;
  }
  circle {
    fill: none;
    stroke-width: 0.35;
  }
</style>
