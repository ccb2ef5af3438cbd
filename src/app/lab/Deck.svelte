<script lang="ts">
  import type { Snippet } from 'svelte'
  import { labText } from '../i18n/lab'
  import Segments from '../components/Segments.svelte'
  import type { Reel, StepBy } from './reel.svelte'

  /**
   * The play, pause and step buttons for a run, with a choice of step size. `children` adds further
   * buttons to the same row.
   */
  let { reel, stepBy = $bindable(), inert = false, children }: { reel: Reel; stepBy: StepBy; inert?: boolean; children: Snippet } = $props()
</script>

<div class="lab-deck" {inert}>
  <button class="button icon" type="button" onclick={() => reel.step(stepBy, false)} aria-label={labText.back}>‹</button>
  <button class="button primary play" type="button" onclick={() => (reel.isPlaying = !reel.isPlaying)}>{reel.isPlaying ? labText.pause : labText.play}</button>
  <button class="button icon" type="button" onclick={() => reel.step(stepBy, true)} aria-label={labText.on}>›</button>
  <div class="by">
    <Segments label={labText.stepBy} options={Object.entries(labText.steps) as [StepBy, string][]} bind:value={stepBy} />
  </div>
  {@render children()}
</div>
