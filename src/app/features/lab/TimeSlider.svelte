<script lang="ts">
  import { labText } from '../../i18n/lab'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import { useApp } from '../../shell/appContext'
  import type { Playback } from './playback.svelte'
  import { FINAL_VOTE } from './moment'
  import { isSampled } from './diagram/painter'
  import { readPalette, watchPalette, type Palette } from './diagram/palette'

  /**
   * A miniature space-time diagram of the blocks and messages around the current time. A native
   * range input covers it and handles touch and keyboard input.
   */
  let {
    playback,
    valueText,
    hidesFuture = false
  }: { playback: Playback; valueText: string; hidesFuture?: boolean } = $props()

  const { session } = useApp()

  /**
   * The maximum number of blocks in the visible time window. The window shows fewer blocks if their
   * labels would not fit, down to the minimum below.
   */
  const MAX_BLOCKS_SHOWN = 6
  const MIN_BLOCKS_SHOWN = 3
  const BLOCK_PX = 90
  /** The minimum fractions of the window that stay visible before and after the current time. */
  const MARGIN_BEFORE = 0.12
  const MARGIN_AFTER = 0.3
  const PADDING_PX = 6
  /**
   * The maximum number of messages drawn as lines. If there are more, only a sample is drawn,
   * because the lines would merge into a grey band.
   */
  const MAX_MESSAGE_LINES = 2500

  const trace = $derived(playback.trace!)
  let width = $state(0)
  let palette = $state.raw<Palette | null>(null)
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

  const shown = $derived.by(() => {
    void playback.version
    const [from, to] = [scale.time(windowStart), scale.time(windowStart + length)]
    return trace.timelines
      .filter(({ proposedAt }) => proposedAt >= from - 1500 && proposedAt <= to)
      .map(timeline => {
        const won = timeline.final.values().next().value ?? null
        const finalAt = timeline.final.size === 0 ? null : Math.min(...[...timeline.final.values()].map(({ at }) => at))
        return {
          height: timeline.height,
          proposedAt: timeline.proposedAt,
          finalAt,
          proposer: won === null ? null : trace.blocks[won.block]!.maker
        }
      })
  })

  function trackTheme(canvas: HTMLCanvasElement) {
    const read = () => (palette = readPalette(canvas.parentElement!))
    read()
    return watchPalette(read)
  }
  function draw(canvas: HTMLCanvasElement) {
    $effect(() => {
      void playback.version
      if (palette === null || width === 0) return
      const height = canvas.clientHeight
      const ratio = devicePixelRatio || 1
      ;[canvas.width, canvas.height] = [Math.round(2 * width * ratio), Math.round(height * ratio)]
      const context = canvas.getContext('2d')
      if (context === null) return
      context.setTransform(ratio, 0, 0, ratio, 0, 0)
      const lane = (node: number) => PADDING_PX + (node * (height - 2 * PADDING_PX)) / Math.max(1, trace.nodes - 1)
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
        context.strokeStyle = isLost ? palette.bad : palette.edge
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
          const { maker: proposer, madeAt } = trace.blocks[block]!
          const at = x(madeAt, origin)
          if (at < -4 || at > 2 * width + 4) continue
          context.fillStyle = session.view.avatarOf(String(proposer)).fill
          context.strokeStyle = palette.isDark ? palette.card : palette.ink
          context.lineWidth = 1
          context.fillRect(at - 2.5, lane(proposer) - 2.5, 5, 5)
          context.strokeRect(at - 2.5, lane(proposer) - 2.5, 5, 5)
        }
    })
  }
</script>

<div class="time" data-measured bind:clientWidth={width}>
  <div class="chain" aria-hidden="true">
    {#each shown as { height, proposedAt, finalAt, proposer } (height)}
      <span
        class={{ final: finalAt !== null && finalAt <= playback.at, later: finalAt === null || finalAt > playback.at }}
        style:left="{x(proposedAt)}px"
        style:min-width="{Math.max(0, x(finalAt ?? proposedAt) - x(proposedAt))}px"
      >
        {#if proposer !== null}<Avatar publicKey={String(proposer)} size="18px" />{/if}#{height}
      </span>
    {/each}
  </div>
  <div class="hairs">
    <canvas
      aria-hidden="true"
      style:translate="{Math.round(((origin - windowStart) / length) * width)}px"
      {@attach trackTheme}
      {@attach draw}
    ></canvas>
  </div>
  <i style:left="{x(playback.at)}px"></i>
  {#if hidesFuture}<div class="veil" style:left="{x(playback.at) + 2}px"></div>{/if}
  <input
    type="range"
    disabled={hidesFuture}
    min="0"
    max="1000"
    step="any"
    value={((position - windowStart) / length) * 1000}
    aria-label={labText.slider}
    aria-valuetext="{labText.time(playback.at)}: {valueText}"
    oninput={event => {
      playback.isPlaying = false
      playback.goTo(scale.time(windowStart + (Number(event.currentTarget.value) / 1000) * length))
    }}
  />
</div>

<style>
  .time {
    position: relative;
    height: 78px;
    overflow: hidden;
  }
  .chain {
    position: absolute;
    inset: 0 0 auto;
    height: 32px;
  }
  .chain span {
    position: absolute;
    display: flex;
    align-items: center;
    gap: 4px;
    height: 30px;
    padding: 0 7px;
    border: 4px double var(--good);
    border-radius: 9px;
    background: var(--card);
    font-size: var(--step-small);
    font-weight: 700;
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .chain .later {
    border: 2px dashed var(--edge);
    color: var(--muted);
  }
  .hairs {
    position: absolute;
    inset: 36px 0 auto;
    overflow: hidden;
    border-radius: 7px;
    background: var(--card);
  }
  canvas {
    display: block;
    width: 200%;
    max-width: none;
    height: 34px;
  }
  i {
    position: absolute;
    top: 2px;
    bottom: 9px;
    width: 4px;
    margin-left: -2px;
    border-radius: 2px;
    background: var(--accent);
    pointer-events: none;
  }
  i::after {
    content: '';
    position: absolute;
    bottom: -7px;
    left: -7px;
    width: 18px;
    height: 18px;
    border-radius: 50%;
    background: var(--accent);
  }
  /* Covers the events after the current time. */
  .veil {
    position: absolute;
    inset: 0;
    background: var(--ground);
  }
  input {
    position: absolute;
    inset: 0 -8px;
    width: calc(100% + 16px);
    height: 100%;
    padding: 0;
    opacity: 0;
    cursor: ew-resize;
  }
  .time:has(:focus-visible) {
    outline: 3px solid var(--accent);
    border-radius: 7px;
  }
</style>
