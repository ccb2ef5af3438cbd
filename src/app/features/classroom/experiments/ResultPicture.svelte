<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { Outcome } from '#bridge/classroom/classroom'
  import Drawing from '#app/ui/drawing/Drawing.svelte'
  import { wordsOf } from '#app/ui/drawing/marks'
  import { RESULT_HEIGHT, resultDrawing } from './resultDrawing'

  /** The drawing of an experiment's result, or `children` if it has none. */
  let { outcome, namesHidden, children }: { outcome: Outcome; namesHidden: boolean; children: Snippet } = $props()
  const marks = $derived(resultDrawing(outcome, namesHidden))
</script>

{#if marks === null}
  {@render children()}
{:else}
  <div role="img" aria-label={wordsOf(marks).join(', ')}><Drawing {marks} height={RESULT_HEIGHT} /></div>
{/if}

<style>
  div {
    max-width: 36em;
  }
</style>
