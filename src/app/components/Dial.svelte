<script lang="ts">
  /** The clock face and its hand, which shows the elapsed fraction of the block interval. */
  let { radius, size, share }: { radius: number; size: number; share: number } = $props()

  /** The face has one tick per minute, and every fifth tick is an hour tick. */
  const MARKS = 60
  const MARKS_PER_HOUR = 5
  /** On a smaller dial, the ticks would overlap the text. */
  const MARKS_MIN_RADIUS = 170
  /** The hand is drawn as four arcs, so that each step repaints only a quarter of the face. */
  const QUARTERS = [0, 0.25, 0.5, 0.75]

  const at = (turn: number, far: number) => `${Math.sin(turn * 2 * Math.PI) * far} ${-Math.cos(turn * 2 * Math.PI) * far}`
  const inner = $derived(radius * (radius < MARKS_MIN_RADIUS ? 0.56 : 0.64))
  const rail = $derived(inner + 5)
  const minutes = $derived(marks(i => i % MARKS_PER_HOUR !== 0, inner - 7))
  const hours = $derived(marks(i => i % MARKS_PER_HOUR === 0, inner - 12))

  function marks(which: (i: number) => boolean, from: number): string {
    return Array.from({ length: MARKS }, (_, i) => i)
      .filter(which)
      .map(i => `M${at(i / MARKS, from)}L${at(i / MARKS, inner - 3)}`)
      .join('')
  }
</script>

<svg viewBox="{-size / 2} {-size / 2} {size} {size}" aria-hidden="true">
  <circle class="rail" r={rail} />
  {#if radius >= MARKS_MIN_RADIUS}
    <path class="minutes" d={minutes} />
    <path class="hours" d={hours} />
  {/if}
  {#each QUARTERS as from (from)}
    <path class="hand" d={share > from ? `M${at(from, rail)}A${rail} ${rail} 0 0 1 ${at(Math.min(share, from + 0.25), rail)}` : ''} />
  {/each}
</svg>

<style>
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    pointer-events: none;
    fill: none;
    stroke: var(--line);
    stroke-linecap: round;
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
