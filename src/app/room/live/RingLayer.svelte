<script lang="ts">
  import type { Snippet } from 'svelte'
  import { dialRadius } from './ringLayout.ts'

  /**
   * A drawing that lies over the ring, with its origin at the centre. Without a `label`, screen readers skip it.
   * `children` gets a value for `clip-path` that makes a line pass behind the clock.
   */
  let {
    size,
    radius,
    label,
    children
  }: { size: number; radius: number; label?: string; children: Snippet<[outsideDial: string]> } = $props()
  const id = $props.id()

  const rim = $derived(dialRadius(radius) + 2)
</script>

<svg
  viewBox="{-size / 2} {-size / 2} {size} {size}"
  role={label ? 'group' : undefined}
  aria-label={label}
  aria-hidden={label ? undefined : true}
>
  <clipPath {id}>
    <path
      clip-rule="evenodd"
      d="M{-size} {-size}H{size}V{size}H{-size}ZM{-rim} 0A{rim} {rim} 0 0 0 {rim} 0A{rim} {rim} 0 0 0 {-rim} 0"
    />
  </clipPath>
  {@render children(`url(#${id})`)}
</svg>

<style>
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
    color: var(--edge);
    fill: none;
    stroke-linecap: round;
    stroke-linejoin: round;
    pointer-events: none;
  }
</style>
