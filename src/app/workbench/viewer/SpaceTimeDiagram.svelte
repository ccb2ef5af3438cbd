<script lang="ts">
  import { labText } from '#app/i18n/lab/lab'
  import { viewerText as text } from '#app/i18n/lab/workbenchViewer'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { drawing } from '../../lab/diagram/canvas.ts'
  import { AXIS_PX, Geometry, INSET_PX } from './geometry.ts'
  import { MARKS, typeMark } from './marks.ts'
  import { paintRun } from './painter.ts'
  import type { RunPlayback } from './runPlayback.svelte.ts'

  /** The lanes of a run with their legend. A tap selects a step, message or fault, and a drag pans. */
  let { playback }: { playback: RunPlayback } = $props()

  /** A pointer that moves less than this counts as a tap. */
  const MIN_DRAG_PX = 6
  /** The most message types in the legend. A protocol may invent a type for every message. */
  const MAX_LEGEND_TYPES = 12

  const { run } = $derived(playback)
  const { instances, messages, steps, scenario, settings } = $derived(run.trace)
  let width = $state(0)
  $effect(() => void (playback.width = Math.max(1, width - 2 * INSET_PX)))
  const geometry = $derived(new Geometry(run, { left: playback.left, span: playback.span, width: playback.width }))
  const states = $derived(run.stateAfter(playback.at))
  const legend = $derived.by(() => {
    const isUsed: Record<keyof typeof MARKS, boolean> = {
      timeout: steps.some(({ event }) => event.kind === 'timeout'),
      decision: run.decisions.some(({ isWrong }) => !isWrong),
      held: messages.some(message => run.isHeld(message) && !run.isCopy(message)),
      lost: messages.some(message => ['lost', 'missed'].includes(run.fateOf(message))),
      altered: messages.some(({ original }) => original !== null),
      duplicate: messages.some(message => run.isCopy(message)),
      operation: run.trace.operations.length > 0,
      cutOff: scenario.faults.some(({ kind }) => kind === 'partition'),
      output: steps.some(({ output }) => output.length > 0)
    }
    const marks = (Object.keys(MARKS) as (keyof typeof MARKS)[]).filter(mark => isUsed[mark])
    return [
      ...run.types.slice(0, MAX_LEGEND_TYPES).map((name, type) => ({ name, mark: typeMark(type), isType: true })),
      ...marks.map(mark => ({ name: text.legend[mark], mark: MARKS[mark], isType: false }))
    ]
  })

  let drag: { x: number; hasMoved: boolean } | null = null
  function press(event: PointerEvent & { currentTarget: HTMLElement }) {
    if (event.button !== 0) return
    event.currentTarget.setPointerCapture(event.pointerId)
    drag = { x: event.clientX, hasMoved: false }
  }
  function move({ clientX }: PointerEvent) {
    if (drag === null || (!drag.hasMoved && Math.abs(clientX - drag.x) < MIN_DRAG_PX)) return
    playback.pan(drag.x - clientX)
    drag = { x: clientX, hasMoved: true }
  }
  function release({ offsetX: x, offsetY: y }: PointerEvent) {
    const target = drag?.hasMoved === false ? geometry.targetAt({ x, y }) : null
    drag = null
    if (target === null) return
    if ('step' in target) playback.goTo(target.step)
    else if ('fault' in target) playback.goTo(run.stepOfFault(target.fault), target)
    else [playback.isPlaying, playback.chosen] = [false, target]
  }
  function scroll(event: WheelEvent) {
    if (!event.ctrlKey && Math.abs(event.deltaX) <= Math.abs(event.deltaY)) return
    event.preventDefault()
    if (event.ctrlKey) playback.zoom(event.deltaY < 0 ? 1.15 : 1 / 1.15)
    else playback.pan(event.deltaX)
  }
</script>

<figure class="card">
  <div class="names" aria-hidden="true" style:padding-top="{geometry.top}px">
    {#each run.lanes as instance (instance)}
      {const { id, name, isByzantine, isClient } = $derived(instances[instance]!)}
      <div
        class={{ byzantine: isByzantine, twin: isByzantine && instance >= settings.nodes, muted: isClient }}
        style:height="{geometry.laneHeight}px"
      >
        {#if !isClient}
          <Avatar publicKey={String(id)} size="28px" eyes={states[instance]!.isDown ? 'crossed' : 'open'} />
        {/if}
        <b>
          {name}{#if isByzantine}<small>{instance < settings.nodes ? text.byzantine : text.twin}</small>{/if}
        </b>
      </div>
    {/each}
  </div>
  <div
    class="lanes"
    role="img"
    aria-label={text.diagram(instances.length)}
    bind:clientWidth={width}
    style:height="{geometry.bottom + AXIS_PX}px"
    onpointerdown={press}
    onpointermove={move}
    onpointerup={release}
    onpointercancel={() => (drag = null)}
    onwheel={scroll}
  >
    <canvas
      {@attach drawing(width, geometry.bottom + AXIS_PX, (context, palette) =>
        paintRun(context, geometry, palette, playback)
      )}
    ></canvas>
  </div>
  <figcaption>
    <ul aria-label={labText.legend.label}>
      {#each legend as { name, mark, isType }, i (i)}
        <li class={{ type: isType }}>
          <canvas
            aria-hidden="true"
            {@attach drawing(20, 20, (context, palette) => mark(context, { x: 10, y: 10 }, palette, 5.5))}
          ></canvas>
          {name}
        </li>
      {/each}
      {#if run.types.length > MAX_LEGEND_TYPES}<li>{text.moreTypes(run.types.length - MAX_LEGEND_TYPES)}</li>{/if}
      {#if run.hasCauses}<li>{text.legend.faint}</li>{/if}
      <li>{text.legend.scale}</li>
    </ul>
    {#if run.fields.length > 0}
      <label>
        {text.field}
        <select bind:value={playback.field}>
          <option value={null}>{text.noField}</option>
          {#each run.fields as field (field)}<option value={field}>{field}</option>{/each}
        </select>
      </label>
    {/if}
  </figcaption>
</figure>

<style>
  figure {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    padding: var(--gap-2);
  }
  .names > div {
    display: flex;
    align-items: center;
    gap: 0 6px;
    padding-inline: var(--gap-1);
    font-size: var(--step-small);
    line-height: 1.15;
  }
  .muted {
    justify-content: end;
  }
  .byzantine {
    border-radius: var(--radius-small) var(--radius-small) 0 0;
    background: var(--bad-soft);
  }
  .twin {
    border-radius: 0 0 var(--radius-small) var(--radius-small);
  }
  small {
    display: block;
    color: var(--bad);
    font-size: 0.85em;
  }
  .lanes {
    overflow: hidden;
    cursor: pointer;
    touch-action: pan-y pinch-zoom;
    user-select: none;
    -webkit-touch-callout: none;
  }
  .lanes canvas {
    width: 100%;
    height: 100%;
  }
  li canvas {
    flex: none;
    width: 20px;
  }
  figcaption {
    display: flex;
    flex-wrap: wrap;
    grid-column: 1 / -1;
    align-items: center;
    gap: var(--gap-1) var(--gap-2);
    color: var(--muted);
    font-size: 0.75rem;
    font-weight: 600;
  }
  ul {
    display: flex;
    flex: 1 1 18rem;
    flex-wrap: wrap;
    gap: 0 0.8em;
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--gap-1);
    font: inherit;
    white-space: nowrap;
  }
  select {
    max-width: 10rem;
  }
  @media (pointer: fine) {
    select {
      min-height: 2rem;
      padding-block: 0;
      font-size: max(1em, var(--min-field-font, 0px));
    }
  }
  li {
    display: flex;
    align-items: center;
    gap: 2px;
    overflow-wrap: anywhere;
  }
  .type {
    color: var(--text);
  }
  @container (max-width: 30rem) {
    .names > div {
      flex-direction: column;
      justify-content: center;
      padding-inline: 2px;
      font-size: 0.6875rem;
      text-align: center;
    }
  }
</style>
