<script lang="ts">
  import { tick } from 'svelte'
  import { Tween, prefersReducedMotion } from 'svelte/motion'
  import { sceneText as text } from '#app/i18n/course/screen'
  import { nonBreaking } from '#app/i18n/nonBreaking'
  import { heightOf } from './paintScene.ts'
  import ScenePicture from './ScenePicture.svelte'
  import { timeAt, type Position, type Scene, type Story } from './story.ts'

  interface Props {
    story: Story
    index?: number
    /** Follows the last step. */
    activity?: Scene['activity']
    /** Replaces starting again at the end. */
    onend?: (() => void) | undefined
  }
  /** Plays a story one step at a time, with its sentence and buttons next to the picture. A printout has all steps. */
  let { story, index = $bindable(0), activity, onend }: Props = $props()

  /** How long the messages of one step take to play. */
  const STEP_MS = 1800

  let player: HTMLElement
  let nextButton: HTMLElement
  /** Set while the learner is playing the activity. */
  let position = $state.raw<Position | null>(null)
  const last = $derived(story.steps.length - 1)
  const step = $derived(story.steps[index]!)
  const height = $derived(Math.max(...story.steps.map(each => heightOf(each.frameAt(each.to)))))
  /** Each step gets a playback of its own, which starts at its beginning. */
  const progress = $derived(
    new Tween(step.from < step.to && !prefersReducedMotion.current ? 0 : 1, { duration: STEP_MS })
  )
  const time = $derived(timeAt(step, progress.current))
  $effect(() => {
    const playing = progress
    position = null
    void playing.set(1)
    return () => void playing.set(1, { duration: 0 })
  })

  const next = $derived.by(() => {
    if (index < last) return { label: text.next, go: advance }
    if (activity !== undefined && position === null) return { label: text.yourTurn, go: startActivity }
    return onend === undefined ? { label: text.again, go: () => (index = 0) } : { label: text.verdict, go: onend }
  })

  export function focus() {
    nextButton.focus({ preventScroll: true })
    player.scrollIntoView({ block: 'nearest' })
  }

  /** The last step marks the answers above the player, which makes them taller. The buttons must stay where they are. */
  async function advance() {
    const before = nextButton.getBoundingClientRect().top
    index++
    await tick()
    scrollBy({ top: nextButton.getBoundingClientRect().top - before, behavior: 'instant' })
  }

  async function startActivity() {
    position = activity?.() ?? null
    await tick()
    const control = player.querySelector<HTMLElement>('.slider input') ?? player.querySelector<HTMLElement>('.move')
    control?.focus({ preventScroll: true })
    // A slider makes the player taller.
    player.scrollIntoView({ block: 'nearest' })
  }

  function back() {
    if (position === null) index = Math.max(0, index - 1)
    position = null
  }

  function onkeydown(event: KeyboardEvent) {
    if (!['ArrowLeft', 'ArrowRight'].includes(event.key) || event.altKey || event.metaKey) return
    event.preventDefault()
    if (event.key === 'ArrowLeft') back()
    else if (index < last) void advance()
  }
</script>

<div class="player" bind:this={player}>
  <div class={['picture', { sliding: position?.slider !== undefined }]}>
    <ScenePicture
      picture={position ?? step.frameAt(time)}
      flights={step.flights}
      {time}
      {height}
      moves={position?.moves ?? []}
      onmove={move => (position = move.play())}
    />
    {#if position?.slider}
      {const { label, valueText, min, max, value, slide } = $derived(position.slider)}
      <label class="slider">
        <input
          type="range"
          {min}
          {max}
          {value}
          aria-valuetext={valueText}
          oninput={event => (position = slide(event.currentTarget.valueAsNumber))}
        />
        <span class="small">{label} <strong aria-hidden="true">{valueText}</strong></span>
      </label>
    {/if}
  </div>
  <div class="caption">
    <p aria-live="polite">
      {#if step.runName && position === null}<b class="small">{step.runName}</b>{/if}
      {nonBreaking((position ?? step).sentence)}
    </p>
    <!-- The longest sentence sets the height, so that the buttons stay where they are. -->
    {#each story.steps as { runName, sentence }, i (i)}
      <p class="sizer" aria-hidden="true">
        {#if runName}<b class="small">{runName}</b>{/if}
        {nonBreaking(sentence)}
      </p>
    {/each}
  </div>
  <div class="steps">
    <button class="button" type="button" aria-disabled={index === 0} {onkeydown} data-stepper onclick={back}>
      {text.back}
    </button>
    <span class="muted small">{position === null ? text.place(index, last) : text.yourTurn}</span>
    <button
      class="button primary"
      type="button"
      bind:this={nextButton}
      {onkeydown}
      data-stepper={index < last || undefined}
      onclick={next.go}
    >
      {next.label}
    </button>
  </div>
</div>
<div class="printed">
  {#each story.steps as each, i (i)}
    <figure>
      <ScenePicture picture={each.frameAt(each.to)} flights={each.flights} time={each.to} />
      <figcaption>{each.sentence}</figcaption>
    </figure>
  {/each}
</div>

<style>
  .player {
    /* In a low window or frame, the picture shrinks so that its sentence and buttons stay in view. */
    --room: max(13rem, 100dvh - 16.5rem);
    --picture-height: var(--room);
    display: grid;
    gap: var(--gap-2) var(--gap-3);
    width: 100%;
    max-width: 27rem;
    margin-inline: auto;
    scroll-margin-block: var(--gap-2) calc(var(--bottom-bar) + var(--gap-2));
  }
  /* The picture gives up the room that its slider needs. */
  .sliding > :global(.frame) {
    --picture-height: max(12rem, var(--room) - 4rem);
  }
  .slider {
    display: grid;
    padding-inline: 4%;
    text-align: center;
  }
  .slider input {
    width: 100%;
    height: 2.75rem;
    min-height: 0;
    margin: 0;
    padding: 0;
    accent-color: var(--accent);
    outline-offset: -4px;
    cursor: pointer;
    touch-action: pan-y;
  }
  .caption {
    display: grid;
    font-size: 1.0625rem;
    font-weight: 550;
    line-height: 1.35;
  }
  .caption p {
    grid-area: 1 / 1;
  }
  b {
    display: block;
    color: var(--accent);
  }
  .sizer {
    visibility: hidden;
  }
  .steps {
    display: grid;
    grid-template-columns: auto 1fr minmax(7.5rem, auto);
    align-items: center;
    gap: var(--gap-2);
    text-align: center;
  }
  .printed {
    display: none;
  }
  /* A zoomed laptop or a phone on its side has room only beside the picture. */
  @media (max-height: 520px) and (min-width: 560px) {
    .player {
      --room: calc(100dvh - var(--bottom-bar) - 1.25rem);
      grid-template: 1fr auto / minmax(0, 1fr) minmax(16rem, 0.8fr);
      max-width: none;
    }
    .picture {
      grid-row: 1 / -1;
    }
  }
  @media print {
    .player {
      display: none;
    }
    .printed {
      display: block;
    }
    figure {
      display: inline-block;
      width: 33%;
      padding: var(--gap-1);
      font-size: var(--step-small);
      vertical-align: top;
    }
  }
</style>
