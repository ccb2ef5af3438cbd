<script lang="ts">
  import { colourOf, type Shape } from '../art/shapes.ts'

  /** Renders a template or a sticker as a small SVG. */
  let { shapes, units, tint = 0 }: { shapes: readonly Shape[]; units: number; tint?: number } = $props()
  const ink = (paint: Shape['fill']) => (paint === undefined ? 'none' : colourOf(paint === 'tint' ? tint : paint))
</script>

<svg viewBox="0 0 {units} {units}" aria-hidden="true" stroke-linecap="round" stroke-linejoin="round">
  {#each shapes as shape, i (i)}
    <path
      d={shape.d}
      fill={ink(shape.fill)}
      stroke={ink(shape.stroke)}
      stroke-width={shape.width ?? 0}
      opacity={shape.opacity ?? 1}
    />
  {/each}
</svg>

<style>
  svg {
    display: block;
    width: 100%;
    aspect-ratio: 1;
  }
</style>
