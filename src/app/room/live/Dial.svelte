<script lang="ts">
  import RingLayer from './RingLayer.svelte'
  import { dialRadius, MIN_RADIUS_FOR_TICKS } from './ringLayout.ts'

  /** The clock face and its hand, which shows the elapsed fraction of the block interval. */
  let { radius, size, share }: { radius: number; size: number; share: number } = $props()

  /**
   * The number of tick marks on the clock face. As on a real clock, every fifth one is an hour
   * mark.
   */
  const TICKS = 60
  const TICKS_PER_HOUR = 5
  /** The hand is drawn as four arcs, so that each step repaints only a quarter of the face. */
  const QUARTERS = [0, 0.25, 0.5, 0.75]

  const pointAt = (fraction: number, distance: number) =>
    `${Math.sin(fraction * 2 * Math.PI) * distance} ${-Math.cos(fraction * 2 * Math.PI) * distance}`
  const rail = $derived(dialRadius(radius))
  const inner = $derived(rail - 5)
  const minutes = $derived(tickPath(i => i % TICKS_PER_HOUR !== 0, inner - 7))
  const hours = $derived(tickPath(i => i % TICKS_PER_HOUR === 0, inner - 12))

  function tickPath(includes: (i: number) => boolean, from: number): string {
    return Array.from({ length: TICKS }, (_, i) => i)
      .filter(includes)
      .map(i => `M${pointAt(i / TICKS, from)}L${pointAt(i / TICKS, inner - 3)}`)
      .join('')
  }
</script>

<RingLayer {size} {radius}>
  <circle class="rail" r={rail} />
  {#if radius >= MIN_RADIUS_FOR_TICKS}
    <path class="minutes" d={minutes} />
    <path class="hours" d={hours} />
  {/if}
  {#each QUARTERS as from (from)}
    <path
      class="hand"
      d={
        share > from
          ? `M${pointAt(from, rail)}A${rail} ${rail} 0 0 1 ${pointAt(Math.min(share, from + 0.25), rail)}`
          : ''
      }
    />
  {/each}
</RingLayer>

<style>
  .rail,
  .minutes {
    stroke: var(--line);
  }
  .minutes {
    stroke-width: 1.25;
  }
  .hours {
    stroke: var(--edge);
    stroke-width: 2.5;
  }
  .rail,
  .hand {
    stroke-width: 5;
  }
  .rail {
    fill: var(--card);
  }
  .hand {
    stroke: var(--accent);
  }
</style>
