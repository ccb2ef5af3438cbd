<script lang="ts">
  import { labText } from '../i18n/lab/lab.ts'
  import Avatar from '../ui/avatars/Avatar.svelte'
  import type { Playback } from './playback.svelte.ts'
  import { faultTime } from './runEvents.ts'

  /**
   * The labels of the time slider: a chip for each block from its proposal to its finality, the
   * faults above the chips, and the time of each proposal below the track. `x` converts a time to
   * pixels.
   */
  let {
    playback,
    x,
    width,
    formatTick
  }: { playback: Playback; x: (time: number) => number; width: number; formatTick: (time: number) => string } = $props()

  /** The least space between two chips. */
  const CHIP_GAP_PX = 6
  /** A chip is at least this wide if the next one leaves room. */
  const MIN_CHIP_PX = 62
  /** The width that a chip needs to show its proposer's name, and also its time to finality. */
  const NAMED_CHIP_PX = 102
  const TIMED_CHIP_PX = 230
  /** The width of a label on the axis or on a fault. Labels that would overlap are left out. */
  const LABEL_PX = 64

  const trace = $derived(playback.trace!)
  const chips = $derived.by(() => {
    void playback.version
    const { timelines } = trace
    return timelines.flatMap(({ height, proposedAt, final }, i) => {
      const left = x(proposedAt)
      const next = x(timelines[i + 1]?.proposedAt ?? trace.until)
      if (left > width || next < 0) return []
      const [first] = final.values()
      const natural = Math.max(MIN_CHIP_PX, x(first?.at ?? trace.until) - left)
      const room = i + 1 < timelines.length ? next - left - CHIP_GAP_PX : Infinity
      const proposer = first === undefined ? null : trace.blocks[first.block]!.proposer
      const size = Math.min(natural, room)
      return [{ height, proposedAt, finalAt: first?.at ?? null, proposer, left, size, next: room + CHIP_GAP_PX }]
    })
  })
  const flags = $derived.by(() => {
    void playback.version
    return playback.visibleScript.acts
      .flatMap(act => {
        const at = faultTime(trace, act)
        if (at === null) return []
        const until = 'message' in act ? at : 'until' in act ? (act.until ?? trace.until) : trace.until
        const [left, right] = [Math.max(0, x(at)), Math.min(width, x(until))]
        return right < left ? [] : [{ left, right, label: labText.faultFlags[act.do] }]
      })
      .sort((a, b) => a.left - b.left)
  })
  /** The current time is written above the cursor, in the row of the faults' labels. */
  const isClearOfCursor = (left: number) => Math.abs(left + LABEL_PX / 3 - x(playback.at)) > LABEL_PX * 0.8
</script>

<div aria-hidden="true">
  {#each flags as { left, right, label }, i (i)}
    <span class="flag" style:left="{left}px" style:width="{right - left}px">
      {#if isClearOfCursor(left) && (i === 0 || left - flags[i - 1]!.left > LABEL_PX)}<b>{label}</b>{/if}
    </span>
  {/each}
  {#each chips as { height, proposedAt, finalAt, proposer, left, size, next } (height)}
    {const isFinal = $derived(finalAt !== null && finalAt <= playback.at)}
    {const shown = $derived(size + Math.min(0, left))}
    {#if next < Infinity}<span class="link" style:left="{left}px" style:width="{next}px"></span>{/if}
    {#if shown > 2 * CHIP_GAP_PX}
      <span class={['chip', isFinal && 'final']} style:left="{Math.max(0, left)}px" style:width="{shown}px">
        {#if proposer !== null && shown >= MIN_CHIP_PX - CHIP_GAP_PX}
          <Avatar publicKey={String(proposer)} size="17px" />
        {/if}
        {#if shown >= MIN_CHIP_PX / 2}#{height}{/if}
        {#if shown >= NAMED_CHIP_PX}
          <span dir="auto">{proposer === null ? labText.block.notFinal : trace.room.names[proposer]}</span>
        {/if}
        {#if shown >= TIMED_CHIP_PX && finalAt !== null}
          <small>
            {labText.block.finalAfter(finalAt - proposedAt)}
          </small>
        {/if}
      </span>
    {/if}
    {#if left >= 0 && next >= LABEL_PX * 0.7}
      <span class="tick" style:left="{left}px">
        {formatTick(proposedAt)}
      </span>
    {/if}
  {/each}
</div>

<style>
  div > span {
    position: absolute;
    font-size: var(--step-small);
    font-weight: 700;
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .chip {
    top: var(--chain-top);
    display: flex;
    align-items: center;
    gap: 4px;
    height: 30px;
    padding: 0 5px;
    overflow: hidden;
    border: 2px dashed var(--edge);
    border-radius: 9px;
    background: var(--card);
    color: var(--muted);
  }
  .chip > :global(svg) {
    flex: none;
  }
  .chip span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .chip small {
    font-size: inherit;
    font-weight: 400;
  }
  .chip.final {
    padding: 0 3px;
    border: 4px double var(--good);
    color: var(--text);
  }
  .link {
    top: calc(var(--chain-top) + 14px);
    height: 2px;
    background: var(--edge);
  }
  .tick {
    bottom: 0;
    padding-inline-start: 3px;
    border-inline-start: 1px solid var(--edge);
    color: var(--muted);
    font-size: 0.75rem;
    font-weight: 600;
    line-height: 16px;
  }
  .flag {
    top: calc(var(--chain-top) - 7px);
    height: 7px;
    border: 0 solid var(--warn);
    border-width: 2px 0 0 2px;
  }
  .flag b {
    position: absolute;
    top: -8px;
    left: 4px;
    padding: 0 3px;
    background: var(--ground);
    color: var(--warn);
    font-size: 0.6875rem;
    line-height: 13px;
  }
</style>
