<script lang="ts">
  import type { Snippet } from 'svelte'
  import { labText } from '../../i18n/lab'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'
  import type { Playback, StepBy } from './playback.svelte'

  /**
   * The play, pause and step buttons for a run, with a choice of step size. `children` adds further
   * buttons to the same row.
   */
  let {
    playback,
    stepBy = $bindable(),
    inert = false,
    children
  }: { playback: Playback; stepBy: StepBy; inert?: boolean; children: Snippet } = $props()
</script>

<div class="lab-deck" {inert}>
  <button class="button icon" type="button" onclick={() => playback.step(stepBy, false)} aria-label={labText.back}
    >‹</button
  >
  <button class="button primary play" type="button" onclick={() => (playback.isPlaying = !playback.isPlaying)}
    >{playback.isPlaying ? labText.pause : labText.play}</button
  >
  <button class="button icon" type="button" onclick={() => playback.step(stepBy, true)} aria-label={labText.on}
    >›</button
  >
  <div class="by">
    <SegmentedControl
      label={labText.stepBy}
      options={Object.entries(labText.steps) as [StepBy, string][]}
      bind:value={stepBy}
    />
  </div>
  {@render children()}
</div>
