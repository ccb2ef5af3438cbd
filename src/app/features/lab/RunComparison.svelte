<script lang="ts">
  import type { LabScript } from '../../../bridge/lab'
  import { labText } from '../../i18n/lab'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import { dueAt, outcomeOf } from './runDifference'
  import { statsOf } from './runStats'
  import type { Trace } from './trace'

  /**
   * Shows several runs with the same seed, one per row. The rows share a linear time axis, because
   * a compressed axis would differ from run to run.
   */
  let {
    runs,
    at,
    onseek,
    onopen = null
  }: {
    runs: readonly { name: string; note: string; script: LabScript; trace: Trace | null }[]
    at: number
    onseek: (time: number) => void
    onopen?: ((script: LabScript) => void) | null
  } = $props()

  let width = $state(0)
  const until = $derived(Math.max(1, ...runs.map(({ trace }) => trace?.until ?? 0)))
  const x = (time: number) => (time / until) * width

  interface BlockMarker {
    height: number
    proposedAt: number
    finalAt: number | null
    proposer: number | null
  }
  const blocksOf = (trace: Trace): BlockMarker[] =>
    trace.timelines.map(timeline => {
      const { finalAt, proposer } = outcomeOf(trace, timeline)
      return { height: timeline.height, proposedAt: dueAt(trace, timeline), finalAt, proposer }
    })
  /** A block that is still not final this long after it was due is shown as waiting. */
  const WAIT_THRESHOLD_MS = 600
</script>

<div class="rows">
  {#each runs as { name, note, script, trace } (name)}
    {@const stats = trace === null ? null : statsOf(trace)}
    <article>
      <div>
        <h2>
          {#if onopen === null}{name}{:else}<button
              type="button"
              onclick={() => onopen(script)}
              title={labText.rows.open(name)}>{name} ›</button
            >{/if}
        </h2>
        <p class="muted small">{note}</p>
      </div>
      <div class="line" data-measured bind:clientWidth={width}>
        {#if trace !== null}
          {#each blocksOf(trace) as { height, proposedAt, finalAt, proposer } (height)}
            {@const waited = (finalAt ?? trace.until) - proposedAt > WAIT_THRESHOLD_MS}
            {#if waited}<span
                class="waits"
                style:left="{x(proposedAt)}px"
                style:width="{x((finalAt ?? trace.until) - proposedAt)}px"
                title={labText.rows.waits}
              ></span>{/if}
            <span class={['block', finalAt === null && 'open']} style:left="{x(finalAt ?? proposedAt)}px">
              {#if proposer !== null}<Avatar publicKey={String(proposer)} size="17px" />{/if}{height}
            </span>
          {/each}
          <i style:left="{x(at)}px"></i>
          <input
            type="range"
            min="0"
            max={until}
            value={at}
            aria-label="{labText.slider}: {name}"
            oninput={event => onseek(Number(event.currentTarget.value))}
          />
        {/if}
      </div>
      <dl>
        {#if stats === null}<dd class="muted">{trace === null ? '…' : labText.rows.noFinalBlock}</dd>
        {:else}
          <div>
            <dt>{labText.rows.timeToFinal}</dt>
            <dd>{(stats.finalityMs / 1000).toFixed(2)} s</dd>
          </div>
          <div>
            <dt>{labText.rows.perBlock}</dt>
            <dd>{Math.round(stats.messages)}</dd>
          </div>
          <div>
            <dt>{labText.rows.blocks}</dt>
            <dd>{stats.blocks}</dd>
          </div>
        {/if}
      </dl>
    </article>
  {/each}
</div>

<style>
  .rows {
    display: grid;
  }
  article {
    display: grid;
    grid-template-columns: 11rem minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--gap-2) var(--gap-4);
    padding: var(--gap-4) 0;
    border-bottom: 1px solid var(--line);
  }
  h2 button {
    min-height: var(--target);
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-weight: 700;
  }
  h2 {
    font-size: var(--step-1);
  }
  .line {
    position: relative;
    height: 56px;
    border-radius: var(--radius-small);
    background: var(--card);
    overflow: hidden;
  }
  .block {
    position: absolute;
    top: 10px;
    display: flex;
    align-items: center;
    gap: 2px;
    height: 34px;
    padding: 0 4px;
    border: 4px double var(--good);
    border-radius: 9px;
    background: var(--card);
    font-size: 0.75rem;
    font-weight: 700;
  }
  .block.open {
    border: 2px dashed var(--edge);
  }
  .waits {
    position: absolute;
    top: 24px;
    height: 6px;
    border-radius: 3px;
    background: var(--warn);
  }
  i {
    position: absolute;
    top: 0;
    bottom: 0;
    width: 3px;
    margin-left: -1.5px;
    background: var(--accent);
    pointer-events: none;
  }
  input {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    padding: 0;
    opacity: 0;
    cursor: ew-resize;
  }
  .line:has(:focus-visible) {
    outline: 3px solid var(--accent);
  }
  dl {
    display: flex;
    gap: var(--gap-4);
    min-width: min(17rem, 100vw - 4rem);
  }
  dt {
    color: var(--muted);
    font-size: var(--step-small);
  }
  dd {
    font-size: var(--step-1);
    font-weight: 700;
    font-variant-numeric: tabular-nums;
  }
  @media (max-width: 859px) {
    article {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
