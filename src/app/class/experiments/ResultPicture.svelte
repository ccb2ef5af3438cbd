<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { Outcome } from '#shared/classroom/classroom'
  import Drawing from '#app/ui/drawing/Drawing.svelte'
  import { wordsOf } from '#app/ui/drawing/marks'
  import { RESULT_HEIGHT, resultDrawing } from './resultDrawing.ts'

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
    /* A wider drawing is also taller, and would push the facts below it off a 720p projector. */
    max-width: 33em;
  }
</style>
