<script lang="ts">
  import Drawing from '#app/ui/drawing/Drawing.svelte'
  import { group, type Marks, type Size } from '#app/ui/drawing/marks'

  /** Fills its container with marks that are drawn around the origin. */
  let { marks, size }: { marks: Marks; size: Size } = $props()
  const [width, height] = $derived(size)
</script>

<!-- A changed drawing is replaced whole, so that no mark of the old one seems to move. -->
{#key JSON.stringify(marks)}<Drawing marks={group([width / 2, height / 2], marks)} {width} {height} />{/key}
