<script lang="ts">
  import type { RingPosition } from './ringLayout'

  /**
   * Draws a jagged line across the ring of nodes to separate the two sides of a network partition.
   * The line starts where the chain of blocks meets the ring.
   */
  let {
    positions,
    radius,
    size,
    firstHalfCount,
    fromLeft
  }: { positions: readonly RingPosition[]; radius: number; size: number; firstHalfCount: number; fromLeft: boolean } =
    $props()

  /**
   * The number of zigzags in each of the line's two segments. `TOOTH_PX` is their depth. The values
   * make the line look like torn paper.
   */
  const TEETH = 7
  const TOOTH_PX = 7

  const path = $derived.by(() => {
    const [last, next] = [positions[firstHalfCount - 1]!, positions[firstHalfCount]!]
    const [x, y] = [last.x + next.x, last.y + next.y]
    const distance = Math.hypot(x, y) || 1
    // Start the line at the rim of the clock. The chain drawn outside the clock belongs to both
    // sides of the partition.
    const rim = -0.68 * radius
    const start = fromLeft ? ([rim, 0] as const) : ([0, rim] as const)
    return `M${start.join(' ')}${zigzag(start, [0, 0])}${zigzag([0, 0], [(x / distance) * (radius + 30), (y / distance) * (radius + 30)])}`
  })

  function zigzag([x0, y0]: readonly [number, number], [x1, y1]: readonly [number, number]): string {
    const distance = Math.hypot(x1 - x0, y1 - y0) || 1
    const [offsetX, offsetY] = [(-(y1 - y0) / distance) * TOOTH_PX, ((x1 - x0) / distance) * TOOTH_PX]
    return Array.from({ length: TEETH }, (_, i) => {
      const [at, side] = [(i + 0.5) / TEETH, i % 2 === 0 ? 1 : -1]
      return `L${(x0 + (x1 - x0) * at + offsetX * side).toFixed(1)} ${(y0 + (y1 - y0) * at + offsetY * side).toFixed(1)}`
    }).join('')
  }
</script>

<svg viewBox="{-size / 2} {-size / 2} {size} {size}" aria-hidden="true" class={{ fromLeft }}>
  <path class="edge" d={path} />
  <path d={path} />
</svg>

<style>
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    clip-path: inset(0);
    fill: none;
    stroke: var(--ground);
    stroke-width: 9;
    stroke-linejoin: round;
    pointer-events: none;
    animation: separate 0.6s ease-in;
  }
  .edge {
    stroke: var(--edge);
    stroke-width: 13;
  }
  @keyframes separate {
    from {
      clip-path: inset(0 0 100% 0);
    }
  }
  .fromLeft {
    animation-name: separate-right;
  }
  @keyframes separate-right {
    from {
      clip-path: inset(0 100% 0 0);
    }
  }
</style>
