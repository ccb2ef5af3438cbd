<script lang="ts">
  import type { HTMLInputAttributes } from 'svelte/elements'
  import { dragFromAnywhere } from '../ui/dragFromAnywhere.ts'

  /**
   * An invisible range input that covers its positioned parent, and so gives a drawn time axis its
   * touch and keyboard input. `margin` is the space in px between the parent's edge and the axis.
   */
  let {
    onseek,
    margin = 0,
    ...rest
  }: HTMLInputAttributes & { onseek: (value: number) => void; margin?: number } = $props()
</script>

<input
  class="seek"
  type="range"
  min="0"
  step="any"
  style:--inset="{margin - 8}px"
  oninput={event => onseek(event.currentTarget.valueAsNumber)}
  {@attach dragFromAnywhere}
  {...rest}
/>

<style>
  input {
    position: absolute;
    inset: 0 var(--inset);
    width: calc(100% - 2 * var(--inset));
    max-width: none;
    height: 100%;
    margin: 0;
    padding: 0;
    opacity: 0;
    cursor: ew-resize;
    touch-action: pan-y;
  }
  :global(div:has(> .seek:focus-visible)) {
    border-radius: 7px;
    outline: 3px solid var(--accent);
  }
</style>
