<script lang="ts">
  import { labText } from '../i18n/lab/lab.ts'
  import { useAvatars } from '../session/appContext.ts'
  import type { Playback } from './playback.svelte.ts'
  import { FINAL_VOTE } from './moment.ts'
  import { isSampled } from './diagram/scene.ts'
  import { drawing } from './diagram/canvas.ts'
  import type { Palette } from './diagram/palette.ts'
  import SeekInput from './SeekInput.svelte'
  import SliderChain from './SliderChain.svelte'

  /**
   * A miniature space-time diagram of the blocks and messages around the current time. A funnel
   * joins its cursor to the diagram above.
   */
  let {
    playback,
    valueText,
    hidesFuture = false,
    formatTick = labText.tick,
    formatNow = labText.time
  }: {
    playback: Playback
    valueText: string
    hidesFuture?: boolean
    formatTick?: (time: number) => string
    formatNow?: (time: number) => string
  } = $props()

  const avatarOf = useAvatars()

  /**
   * The maximum number of blocks in the visible time window. The window shows fewer blocks if their
   * labels would not fit, down to the minimum below.
   */
  const MAX_BLOCKS_SHOWN = 6
  const MIN_BLOCKS_SHOWN = 3
  const BLOCK_PX = 80
  /** The minimum fractions of the window that stay visible before and after the current time. */
  const MARGIN_BEFORE = 0.12
  const MARGIN_AFTER = 0.3
  /** The height of the strip of messages, and the space above its first lane and below its last. */
  const STRIP_PX = 30
  const PADDING_PX = 6
  /**
   * The maximum number of messages drawn as lines. If there are more, only a sample is drawn,
   * because the lines would merge into a grey band.
   */
  const MAX_MESSAGE_LINES = 2500

  const trace = $derived(playback.trace!)
  let width = $state(0)
  /**
   * The start of the window as a position on the trace's time scale. The window scrolls only when
   * the current time nears one of its edges.
   */
  let windowStart = $state(0)
  const scale = $derived((void playback.version, trace.scale))
  const length = $derived.by(() => {
    void playback.version
    const proposalTimes = trace.timelines.map(({ proposedAt }) => proposedAt)
    const block =
      proposalTimes.length > 1
        ? (scale.position(proposalTimes.at(-1)!) - scale.position(proposalTimes[0]!)) / (proposalTimes.length - 1)
        : scale.length
    return Math.max(MIN_BLOCKS_SHOWN, Math.min(MAX_BLOCKS_SHOWN, Math.floor(width / BLOCK_PX))) * block
  })
  const position = $derived(scale.position(playback.at))
  const x = (time: number, from = windowStart) => ((scale.position(time) - from) / length) * width
  /**
   * The position at which the canvas starts. The canvas is two windows wide, so it can be shifted
   * without repainting while the window stays inside it.
   */
  const origin = $derived(Math.floor(windowStart / length) * length || 0)

  $effect(() => {
    const minStart = position - (1 - MARGIN_AFTER) * length
    const maxStart = position - MARGIN_BEFORE * length
    if (windowStart < minStart || windowStart > maxStart)
      windowStart = Math.max(0, Math.min(Math.max(windowStart, minStart), maxStart))
  })

  const cursor = $derived(x(playback.at) || 0)
  /** The current time is written inside the funnel, or beside the cursor if there is no funnel. */
  const labelLeft = $derived.by(() => {
    const { band } = playback
    return band === null ? cursor : (band.left + band.right + cursor) / 3
  })

  function draw(context: CanvasRenderingContext2D, palette: Palette) {
    void playback.version
    const lane = (node: number) => PADDING_PX + (node * (STRIP_PX - 2 * PADDING_PX)) / Math.max(1, trace.nodes - 1)
    const stroke = (fromX: number, fromY: number, toX: number, toY: number) => {
      context.beginPath()
      context.moveTo(fromX, fromY)
      context.lineTo(toX, toY)
      context.stroke()
    }
    context.strokeStyle = palette.line
    for (let node = 0; node < trace.nodes; node++) stroke(0, lane(node), 2 * width, lane(node))
    const { messages: m } = trace
    const [first, last] = [
      trace.sentBy(scale.time(origin) - trace.maxLatencyMs),
      trace.sentBy(scale.time(origin + 2 * length))
    ]
    context.lineWidth = 0.8
    context.globalAlpha = 0.55
    for (let i = first; i < last; i++) {
      if (m.kind[i]! > FINAL_VOTE || !isSampled(i, MAX_MESSAGE_LINES / (last - first))) continue
      const isLost = m.fate[i] !== 0
      context.strokeStyle = isLost ? palette.warn : palette.edge
      const share = isLost ? 0.5 : 1
      const [from, to] = [lane(m.from[i]!), lane(m.to[i]!)]
      stroke(
        x(m.sentAt[i]!, origin),
        from,
        x(m.sentAt[i]! + (m.arriveAt[i]! - m.sentAt[i]!) * share, origin),
        from + (to - from) * share
      )
    }
    context.globalAlpha = 1
    for (const { blocks } of trace.heights.values())
      for (const block of blocks) {
        const { proposer, madeAt } = trace.blocks[block]!
        const at = x(madeAt, origin)
        if (at < -4 || at > 2 * width + 4) continue
        context.fillStyle = avatarOf(String(proposer)).fill
        context.strokeStyle = palette.isDark ? palette.card : palette.ink
        context.lineWidth = 1
        context.fillRect(at - 2.5, lane(proposer) - 2.5, 5, 5)
        context.strokeRect(at - 2.5, lane(proposer) - 2.5, 5, 5)
      }
  }
</script>

<div class={['time', playback.band !== null && 'funnelled']} data-measured bind:clientWidth={width}>
  {#if playback.band !== null}
    <svg class="funnel" aria-hidden="true">
      <path d="M{playback.band.left} 0L{cursor} 28L{playback.band.right} 0" />
    </svg>
  {/if}
  <SliderChain {playback} {x} {width} {formatTick} />
  <div class="hairs">
    <canvas
      aria-hidden="true"
      style:translate="{Math.round(((origin - windowStart) / length) * width)}px"
      style:height="{STRIP_PX}px"
      {@attach drawing(2 * width, STRIP_PX, draw)}
    ></canvas>
  </div>
  <div class={['veil', hidesFuture && 'opaque']} style:left="{cursor}px"></div>
  <i style:left="{cursor}px"></i>
  <b class="now" aria-hidden="true" style:left="clamp(3rem, {labelLeft}px, 100% - 3rem)">{formatNow(playback.at)}</b>
  <SeekInput
    disabled={hidesFuture}
    max="1000"
    value={((position - windowStart) / length) * 1000}
    aria-label={labText.slider}
    aria-valuetext="{formatNow(playback.at)}: {valueText}"
    onseek={value => playback.seek(scale.time(windowStart + (value / 1000) * length))}
  />
</div>

<style>
  .time {
    --chain-top: 18px;
    position: relative;
    height: calc(var(--chain-top) + 80px);
    overflow: hidden;
  }
  /* The funnel starts at the diagram's edge, so it closes the gap between the two. */
  .funnelled {
    --chain-top: 32px;
    margin-top: calc(-1 * var(--gap-2));
  }
  .funnel {
    position: absolute;
    width: 100%;
    height: 30px;
    fill: var(--card);
    stroke: var(--accent);
    stroke-width: 2;
    stroke-linejoin: round;
  }
  .now {
    position: absolute;
    top: 0;
    padding: 0 var(--gap-1);
    border-radius: 6px;
    background: var(--ground);
    color: var(--accent);
    font-size: var(--step-small);
    font-variant-numeric: tabular-nums;
    line-height: 16px;
    white-space: nowrap;
    translate: -50%;
  }
  .funnelled .now {
    background: var(--card);
    font-size: 0.9375rem;
  }
  .hairs {
    position: absolute;
    inset: calc(var(--chain-top) + 33px) 0 auto;
    overflow: hidden;
    border-radius: 7px;
    background: var(--card);
  }
  canvas {
    display: block;
    width: 200%;
    max-width: none;
  }
  i {
    position: absolute;
    top: calc(var(--chain-top) - 4px);
    bottom: 16px;
    width: 4px;
    margin-left: -2px;
    border-radius: 2px;
    background: var(--accent);
    pointer-events: none;
  }
  i::after {
    content: '';
    position: absolute;
    bottom: -6px;
    left: -7px;
    width: 18px;
    height: 18px;
    border-radius: 50%;
    background: var(--accent);
  }
  /* Fades the messages after the current time, or covers everything that follows it. */
  .veil {
    position: absolute;
    inset: calc(var(--chain-top) + 33px) 0 17px;
    background: var(--ground);
    opacity: 0.45;
  }
  .veil.opaque {
    inset: calc(var(--chain-top) - 2px) 0 0;
    opacity: 1;
  }
</style>
