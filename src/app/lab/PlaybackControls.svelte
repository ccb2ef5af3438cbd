<script lang="ts" generics="By extends string">
  import type { Snippet } from 'svelte'
  import { labText } from '../i18n/lab/lab.ts'
  import SegmentedControl from '../ui/SegmentedControl.svelte'

  /**
   * The play, pause and step buttons for a run, with a choice of step size. `children` adds further
   * buttons to the same row, and `steps` names the step sizes if they differ from the lab's.
   */
  let {
    playback,
    stepBy = $bindable(),
    steps,
    inert = false,
    children
  }: {
    playback: { isPlaying: boolean; step(by: By, forward: boolean): void }
    stepBy: By
    steps?: Partial<Record<By, string>>
    inert?: boolean
    children?: Snippet
  } = $props()

  const PLAY_ICON = 'M7 5l12 7-12 7Z'
  const PAUSE_ICON = 'M7 5h2v14H7ZM15 5h2v14h-2Z'
</script>

<div class="lab-deck" {inert}>
  <button
    class="button icon"
    type="button"
    data-stepper
    onclick={() => playback.step(stepBy, false)}
    aria-label={labText.back}
  >
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M15 5l-7 7 7 7" /></svg>
  </button>
  <button class="button primary play" type="button" onclick={() => (playback.isPlaying = !playback.isPlaying)}>
    <svg class="solid" viewBox="0 0 24 24" aria-hidden="true">
      <path d={playback.isPlaying ? PAUSE_ICON : PLAY_ICON} />
    </svg>{playback.isPlaying ? labText.pause : labText.play}
  </button>
  <button
    class="button icon"
    type="button"
    data-stepper
    onclick={() => playback.step(stepBy, true)}
    aria-label={labText.on}
  >
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M9 5l7 7-7 7" /></svg>
  </button>
  <div class="by">
    <span class="muted small" aria-hidden="true">{labText.stepBy}</span>
    <SegmentedControl
      label={labText.stepBy}
      options={Object.entries(steps ?? labText.steps) as [By, string][]}
      bind:value={stepBy}
    />
  </div>
  {@render children?.()}
</div>
