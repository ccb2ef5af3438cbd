<script lang="ts">
  import type { PartName } from '../../session/progress/outline.ts'

  /** A small drawing of the main idea of one part of the course. */
  let { part }: { part: PartName | 'exercises' } = $props()

  const square = (x: number, y: number, size = 9) => `M${x} ${y}h${size}v${size}h-${size}z`
  const circle = (x: number, y: number, r: number) =>
    `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`
  const ledger = (y: number) => `${square(9, y, 7)}m7 3.5h5${square(21, y, 7)}m7 3.5h5`

  /** Each drawing has outlines, and one filled shape that marks its subject. */
  const DRAWINGS: Record<typeof part, { outline: string; filled: string }> = {
    agreement: {
      outline: [9, 20.5, 32].map(ledger).join(''),
      filled: [9, 20.5, 32].map(y => square(33, y, 7)).join('')
    },
    safety: {
      outline: circle(18, 24, 12) + circle(30, 24, 12),
      filled: 'M24 13.6a12 12 0 0 1 0 20.8a12 12 0 0 1 0-20.8'
    },
    liveness: { outline: circle(24, 24, 15), filled: 'M24 24V9a15 15 0 0 1 13 22.5z' },
    proposers: {
      outline: square(10, 10, 28),
      filled: [17, 24, 31].map(position => circle(position, position, 2)).join('')
    },
    longestChain: {
      outline: `${square(6, 13, 8)}m8 4h6${square(20, 13, 8)}m8 4h6M10 21v11h10${square(20, 28, 8)}`,
      filled: square(34, 13, 8)
    },
    realSystems: {
      outline: `M24 15L15 23M24 15l9 8M15 28l-5 6M15 28l5 6M33 28l-5 6M33 28l5 6${circle(15, 25.5, 2.5)}${circle(33, 25.5, 2.5)}`,
      filled: square(20, 7, 8) + [10, 20, 28, 38].map(x => circle(x, 36.5, 2)).join('')
    },
    exercises: { outline: 'M16 14L7 24l9 10M32 14l9 10l-9 10', filled: square(20, 20, 8) }
  }
</script>

<svg viewBox="0 0 48 48" aria-hidden="true">
  <path d={DRAWINGS[part].outline} fill="none" />
  <path d={DRAWINGS[part].filled} fill="currentColor" />
</svg>

<style>
  svg {
    flex: none;
    width: 3.25rem;
    height: 3.25rem;
    border-radius: var(--radius);
    background: var(--accent-soft);
    color: var(--accent);
    stroke: currentColor;
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
