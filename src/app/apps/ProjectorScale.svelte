<script lang="ts">
  import type { Snippet } from 'svelte'

  /** Lays out its content for a small screen and enlarges it to fill this box, so that the back row can read it. */
  let { children }: { children: Snippet } = $props()
  /** The content's height in its own pixels. Ordinary text then takes a thirtieth of the screen's height. */
  const CONTENT_HEIGHT = 480
  let height = $state(CONTENT_HEIGHT)
  const scale = $derived(height > 0 ? height / CONTENT_HEIGHT : 1)
</script>

<div class="box" bind:clientHeight={height}>
  <div class="content" style:width="{100 / scale}%" style:height="{CONTENT_HEIGHT}px" style:scale>
    {@render children()}
  </div>
</div>

<style>
  .box {
    position: relative;
    overflow: hidden;
    height: 100%;
  }
  .content {
    position: absolute;
    top: 0;
    left: 0;
    transform-origin: 0 0;
  }
</style>
