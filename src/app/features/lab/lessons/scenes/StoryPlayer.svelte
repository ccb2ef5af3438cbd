<script lang="ts">
  import { Tween, prefersReducedMotion } from 'svelte/motion'
  import { sceneText as text } from '../../../../i18n/course/screen'
  import ScenePicture from './ScenePicture.svelte'
  import { timeAt, type Story } from './story'

  /**
   * Plays a story one step at a time, with the sentence directly below the picture. A printout has all
   * steps. `isLocked` shows only the situation, and `onend` replaces starting again after the last step.
   */
  let {
    story,
    index = $bindable(0),
    isLocked = false,
    onend
  }: { story: Story; index?: number; isLocked?: boolean; onend?: (() => void) | undefined } = $props()

  /** How long the messages of one step take to play. */
  const STEP_MS = 1800

  let next = $state<HTMLElement>()
  const last = $derived(story.steps.length - 1)
  const step = $derived(story.steps[index]!)
  /** Each step gets a playback of its own, which starts at its beginning. */
  const progress = $derived(
    new Tween(step.from < step.to && !prefersReducedMotion.current ? 0 : 1, { duration: STEP_MS })
  )
  $effect(() => {
    const playing = progress
    void playing.set(1)
    return () => void playing.set(1, { duration: 0 })
  })

  export const focus = () => next?.focus({ preventScroll: true })

  function onkeydown(event: KeyboardEvent) {
    const change = { ArrowLeft: -1, ArrowRight: 1 }[event.key]
    if (change === undefined || event.altKey || event.metaKey) return
    event.preventDefault()
    index = Math.min(last, Math.max(0, index + change))
  }
</script>

<figure class="stack screen">
  <ScenePicture {story} {step} time={timeAt(step, progress.current)} />
  <figcaption>
    <p aria-live="polite">{step.sentence}</p>
    <!-- The longest sentence sets the height, so that the buttons stay where they are. -->
    {#if !isLocked}{#each story.steps as { sentence }, i (i)}<p class="sizer" aria-hidden="true">
          {sentence}
        </p>{/each}{/if}
  </figcaption>
</figure>
{#if !isLocked}
  <div class="steps screen">
    <button
      class="button"
      type="button"
      aria-disabled={index === 0}
      {onkeydown}
      onclick={() => (index = Math.max(0, index - 1))}>{text.back}</button
    >
    <span class="muted small">{text.place(index, last)}</span>
    <button
      class="button primary"
      type="button"
      bind:this={next}
      {onkeydown}
      onclick={() => (index < last ? index++ : onend === undefined ? (index = 0) : onend())}
      >{index < last ? text.next : onend === undefined ? text.again : text.verdict}</button
    >
  </div>
{/if}
<div class="printed">
  {#each isLocked ? story.steps.slice(0, 1) : story.steps as each, i (i)}
    <figure>
      <ScenePicture {story} step={each} />
      <figcaption>{each.sentence}</figcaption>
    </figure>
  {/each}
</div>

<style>
  figcaption {
    display: grid;
    font-size: 1.0625rem;
    font-weight: 550;
    line-height: 1.35;
  }
  figcaption p {
    grid-area: 1 / 1;
  }
  .sizer {
    visibility: hidden;
  }
  .steps {
    display: grid;
    grid-template-columns: auto 1fr minmax(9.5rem, auto);
    align-items: center;
    gap: var(--gap-2);
    text-align: center;
  }
  .printed {
    display: none;
  }
  @media print {
    .screen {
      display: none;
    }
    .printed {
      display: block;
    }
    .printed figure {
      display: inline-block;
      width: 33%;
      padding: var(--gap-1);
      vertical-align: top;
    }
    figcaption {
      font-size: var(--step-small);
    }
  }
</style>
