<script lang="ts">
  import type { LabAction } from '#shared/lab/lab'
  import { faultPeriods } from './comparison/faultPeriods.ts'
  import Legend from './comparison/Legend.svelte'
  import { haltOf } from './runStats.ts'
  import TimeTrack from './TimeTrack.svelte'
  import type { Trace } from './trace.ts'

  /**
   * A slider over a whole run on a linear time axis. Each block has a bar that grows with its time
   * to finality, and faults and a halt are shaded.
   */
  let {
    trace,
    version,
    acts,
    at,
    label,
    valueText,
    formatTime,
    onseek
  }: {
    trace: Trace
    /** Changes whenever the trace grows, because the trace itself is not reactive. */
    version: number
    acts: readonly LabAction[]
    at: number
    label: string
    valueText: string
    formatTime: (time: number) => string
    onseek: (time: number) => void
  } = $props()

  /**
   * The height of the slider's track. It is small because the track is a navigation aid rather than
   * a chart.
   */
  const HEIGHT_PX = 30
  /** The time to finality, in block intervals, at which a block's bar reaches its full height. */
  const FULL_BAR_INTERVALS = 2
  /** The minimum bar height, which keeps fast blocks visible. */
  const MIN_BAR_PX = 4

  const until = $derived((void version, Math.max(1, trace.until)))
  const bars = $derived.by(() => {
    void version
    const { intervalMs } = trace.room
    return trace.timelines
      .filter(({ height }) => height > 0)
      .map(({ height, proposedAt, final }) => {
        const finals = [...final.values()]
        const finalAt = finals.length === 0 ? null : Math.min(...finals.map(each => each.at))
        const took = (finalAt ?? until) - proposedAt
        const isForked = finals.some(({ block }) => block !== finals[0]!.block)
        // The square root keeps the differences between fast blocks visible.
        const size = Math.max(MIN_BAR_PX, HEIGHT_PX * Math.min(1, Math.sqrt(took / (FULL_BAR_INTERVALS * intervalMs))))
        return {
          height,
          proposedAt,
          size,
          kind: isForked ? 'forkedBar' : finalAt === null ? 'openBar' : took > intervalMs ? 'slowBar' : 'bar'
        } as const
      })
  })
  const faults = $derived((void version, faultPeriods(acts, trace)))
  const halt = $derived((void version, haltOf(trace)))
  const legend = $derived([
    ...new Set(['bar' as const, ...bars.map(({ kind }) => kind)]),
    ...(faults.length > 0 ? ['silent' as const] : []),
    ...(halt === null ? [] : ['stalled' as const])
  ])
</script>

<TimeTrack {until} {at} {label} {formatTime} {valueText} {onseek}>
  {#snippet children(x)}
    <div style:height="{HEIGHT_PX}px">
      {#each faults as { from, to }, i (i)}
        <span class="fault" style:left="{x(from)}px" style:width="{x(to) - x(from)}px"></span>
      {/each}
      {#if halt !== null}<span class="halt" style:left="{x(halt.dueAt)}px" style:right="0"></span>{/if}
      {#each bars as { height, proposedAt, size, kind } (height)}
        <span class={['bar', kind]} style:left="{x(proposedAt)}px" style:height="{size}px"></span>
      {/each}
    </div>
  {/snippet}
</TimeTrack>
<Legend keys={legend} />

<style>
  span {
    position: absolute;
    bottom: 0;
    z-index: -2;
  }
  .bar {
    width: 4px;
    background: var(--good);
  }
  .slowBar {
    background: var(--warn);
  }
  .forkedBar {
    background: repeating-linear-gradient(var(--warn) 0 3px, var(--text) 3px 6px);
  }
  .openBar {
    border: 1px solid var(--edge);
    border-bottom: 0;
    background: none;
  }
  .fault {
    top: 0;
    border-left: 2px solid var(--warn);
    background: var(--warn-soft);
  }
  .halt {
    top: 0;
    border: 1.5px dashed var(--warn);
    background: var(--warn-soft);
  }
</style>
