<script lang="ts">
  import type { RunTrace } from '#shared/workbench/workbench'
  import { callOf } from '#shared/workbench/workbenchText'
  import { capitalise } from '#app/i18n/format'
  import { viewerText as text } from '#app/i18n/lab/workbenchViewer'
  import { isDiagramKey } from '../../lab/keyboard.ts'
  import { startPlaybackLoop } from '../../lab/playhead.svelte.ts'
  import PlaybackControls from '../../lab/PlaybackControls.svelte'
  import TimeTrack from '../../lab/TimeTrack.svelte'
  import '../../lab/workspace.css'
  import FaultPanel from './FaultPanel.svelte'
  import MessagePanel from './MessagePanel.svelte'
  import { describeStep } from './narration.ts'
  import { RunModel } from './runModel.ts'
  import { RunPlayback } from './runPlayback.svelte.ts'
  import SpaceTimeDiagram from './SpaceTimeDiagram.svelte'
  import StateTable from './StateTable.svelte'
  import StepPanel from './StepPanel.svelte'

  /** Shows one run of a protocol: what went wrong, the diagram, the faults and the current step. */
  let { trace }: { trace: RunTrace } = $props()

  const run = $derived(new RunModel(trace))
  const playback = $derived(new RunPlayback(run))
  const { violation, error, steps, messages } = $derived(trace)
  const { cause: _cause, ...stepsWithoutCause } = text.steps
  const description = $derived(describeStep(run, playback.at))
  const timeOfStep = (step: number) => (step in steps ? text.time(steps[step]!.at) : text.afterRecording)
  let viewer: HTMLElement
  let details = $state<HTMLElement>()
  $effect(() => startPlaybackLoop(playback))

  /** The pressed button disappears with its panel, so the focus moves to the panel's place. */
  function show(step: number, message?: number) {
    playback.goTo(step, message === undefined ? {} : { message })
    details?.focus({ preventScroll: true })
  }

  /** The arrow keys work anywhere outside the editor, and the other keys only inside the viewer. */
  function handleKey(event: KeyboardEvent) {
    const target = event.target as Element
    if (steps.length === 0 || !isDiagramKey(event, true) || target.closest('.scroll-x, [role=tablist]')) return
    if (!event.key.startsWith('Arrow') && !viewer.contains(target)) return
    const handler = new Map<string, () => unknown>([
      ['ArrowLeft', () => playback.step(playback.stepBy, false)],
      ['ArrowRight', () => playback.step(playback.stepBy, true)],
      [' ', () => (playback.isPlaying = !playback.isPlaying)],
      ['Home', () => playback.goTo(0)],
      ['End', () => playback.goTo(steps.length - 1)],
      ['+', () => playback.zoom(2)],
      ['-', () => playback.zoom(0.5)],
      ['Escape', () => show(playback.at)]
    ]).get(event.key)
    if (handler === undefined) return
    event.preventDefault()
    handler()
  }
</script>

<svelte:window onkeydown={handleKey} />

<section class="viewer stack" aria-label={text.label} tabindex="-1" bind:this={viewer}>
  <header>
    {#if violation || error}
      <p class="flow small">
        <b class="error">{text.verdicts[violation?.kind ?? 'error']}</b>
        {#each run.wrongOperations.length > 0 ? [] : run.keySteps as step (step)}
          <button class="link" type="button" onclick={() => playback.goTo(step)}>
            {text.goTo(capitalise(run.nameOf(steps[step]!.instance)), text.time(steps[step]!.at))}
          </button>
        {/each}
      </p>
    {/if}
    <h2>
      {violation?.summary ??
        (error ? text.error(error.message, error.line) : text.clean(steps.length, messages.length))}
    </h2>
    {#if run.wrongOperations.length > 0}
      <ul class="flow small" aria-label={text.operations}>
        {#each run.wrongOperations as operation (operation)}
          {const { client, startStep, endStep } = $derived(operation)}
          {const end = $derived(endStep === null ? null : timeOfStep(endStep))}
          <li>
            <button
              class="link"
              type="button"
              onclick={() => playback.goTo(Math.min(endStep ?? startStep, steps.length - 1))}
            >
              {text.operation(capitalise(run.nameOf(client)), callOf(operation), timeOfStep(startStep), end)}
            </button>
          </li>
        {/each}
      </ul>
    {/if}
  </header>
  {#if trace.isTruncated}<p class="caution small">{text.truncated(steps.length)}</p>{/if}
  {#if steps.length > 0}
    <SpaceTimeDiagram {playback} />
    <div class="tools small">
      <TimeTrack
        until={run.axis.time(run.axis.length)}
        scale={run.axis}
        at={steps[playback.at]!.at}
        formatTime={text.time}
        valueText={description}
        onseek={time => playback.seek(time)}
      >
        {#snippet children(x)}
          {const [from, to] = $derived(
            [playback.left, playback.left + playback.span].map(end => x(run.axis.time(end))) as [number, number]
          )}
          <svg aria-hidden="true" width="100%" height="26">
            <rect class="window" x={from} y="2" width={to - from} height="22" rx="5" />
            {#each trace.scenario.faults as { at, until }, i (i)}<path d="M{x(at)} 7H{x(until ?? Infinity)}" />{/each}
            {#each run.decisions as { step }, i (i)}<circle cx={x(steps[step]!.at)} cy="16" r="2.5" />{/each}
            {#each run.keySteps as step (step)}<circle class="wrong" cx={x(steps[step]!.at)} cy="16" r="5" />{/each}
          </svg>
        {/snippet}
      </TimeTrack>
      <button
        class="button icon"
        type="button"
        aria-label={text.zoomOut}
        data-stepper
        onclick={() => playback.zoom(0.5)}
      >
        −
      </button>
      <button class="button icon" type="button" aria-label={text.zoomIn} data-stepper onclick={() => playback.zoom(2)}>
        +
      </button>
    </div>
    <PlaybackControls {playback} steps={run.hasCauses ? text.steps : stepsWithoutCause} bind:stepBy={playback.stepBy} />
    <p class="visually-hidden" role="status">{playback.isPlaying ? '' : description}</p>
    <div class="panels">
      <div tabindex="-1" bind:this={details}>
        {#if playback.chosen.message === undefined}
          <StepPanel {playback} onmessage={message => show(playback.at, message)} />
        {:else}
          <MessagePanel {playback} index={playback.chosen.message} onleave={show} />
        {/if}
      </div>
      <FaultPanel {playback} />
      <div class="all"><StateTable {playback} /></div>
    </div>
  {/if}
</section>

<style>
  .viewer {
    container-type: inline-size;
    align-content: start;
    overflow-wrap: anywhere;
  }
  [tabindex='-1'] {
    outline: none;
  }
  header h2 {
    text-wrap: pretty;
  }
  header ul {
    gap: 0 var(--gap-3);
  }
  header li button {
    text-align: start;
  }
  .tools {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto auto;
    align-items: start;
    gap: var(--gap-1);
  }
  .tools > button {
    font-size: var(--step-1);
  }
  svg {
    display: block;
  }
  .window {
    fill: var(--accent);
    opacity: 0.14;
  }
  path {
    stroke: var(--warn);
    stroke-width: 3;
    stroke-linecap: round;
  }
  circle {
    fill: var(--good);
  }
  .wrong {
    fill: var(--bad);
  }
  /* The lab hides the step sizes on a phone, where it has no room for them. */
  .viewer :global(.lab-deck > .by) {
    display: flex;
  }
  .viewer :global(.lab-deck > .play) {
    min-width: 7.5rem;
  }
  .panels {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 19rem), 1fr));
    align-items: start;
    gap: var(--gap-2);
    font-size: 0.875rem;
  }
  .panels :global(h2) {
    font-size: var(--step-0);
  }
  .all {
    grid-column: 1 / -1;
  }
</style>
