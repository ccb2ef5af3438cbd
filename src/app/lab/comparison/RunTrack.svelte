<script lang="ts">
  import type { LabAction } from '#shared/lab/lab'
  import { comparisonText as text } from '#app/i18n/lab/comparison'
  import { labText } from '#app/i18n/lab/lab'
  import { useAvatars } from '#app/session/appContext'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { forkOf } from '../runStats.ts'
  import type { Trace } from '../trace.ts'
  import { faultPeriods } from './faultPeriods.ts'
  import MessageStrip from './MessageStrip.svelte'
  import { FULL_CHIP_PX, layOutRow } from './rowLayout.ts'
  import type { SharedAxis } from './sharedAxis.ts'

  /** Draws one run along a time axis: its faults, its final blocks and waits, and its messages. */
  let {
    trace,
    acts,
    axis,
    width,
    chipPx,
    namesFaults
  }: {
    trace: Trace
    acts: readonly LabAction[]
    axis: SharedAxis
    width: number
    chipPx: number
    /** False if the row above has already named the same faults. */
    namesFaults: boolean
  } = $props()
  const avatarOf = useAvatars()

  /** A chip needs this width for an avatar. A narrower one is filled with the proposer's colour. */
  const AVATAR_CHIP_PX = 16
  /** The widths that a wait needs for a short label and for a label with its duration. */
  const SHORT_LABEL_PX = 44
  const LONG_LABEL_PX = 190
  /** Faults that start closer together than this share one flag. */
  const FLAG_PX = 130

  const x = (time: number) => axis.position(time) * width
  const percent = (px: number) => `${(100 * px) / width}%`
  const row = $derived(layOutRow(trace, x, chipPx))
  const faults = $derived(faultPeriods(acts, trace))
  const fork = $derived(forkOf(trace))
  const flags = $derived.by(() => {
    const groups: { left: number; labels: string[] }[] = []
    for (const { act, from } of namesFaults ? faults : []) {
      if (x(from) - (groups.at(-1)?.left ?? -Infinity) >= FLAG_PX) groups.push({ left: x(from), labels: [] })
      groups.at(-1)!.labels.push(labText.act(act, node => trace.room.names[node]!))
    }
    return groups
  })
</script>

{#snippet flag(label: string, left: number, right: number, isBad: boolean)}
  {const isReversed = $derived(width - left < FLAG_PX)}
  <span
    class={['flag', isBad && 'bad', isReversed && 'reversed']}
    style:left={percent(isReversed ? Math.max(0, left - 2 * FLAG_PX) : left)}
    style:right={percent(width - (isReversed ? left : right))}
  >
    <b>{label}</b>
  </span>
{/snippet}

{#each faults as { from, to }, i (i)}
  <span
    class={['band', to < trace.until && 'ends']}
    style:left={percent(x(from))}
    style:width={percent(x(to) - x(from))}
  ></span>
{/each}
{#if flags.length > 0}
  <div class="flags">
    {#each flags as { left, labels }, i (left)}
      {@render flag(labels.join(' · '), left, flags[i + 1]?.left ?? width, false)}
    {/each}
  </div>
{/if}
{#if fork !== null}
  <span class="fork" style:left={percent(x(fork.at))}></span>
  <div class="flags">{@render flag(text.forkAt(fork.height), x(fork.at), width, true)}</div>
{/if}
<div class="blocks" aria-hidden="true">
  {#each row.waits as wait (wait.left)}
    <span class={['wait', wait.isHalt && 'halt']} style:left={percent(wait.left)} style:width={percent(wait.width)}>
      {#if wait.width >= LONG_LABEL_PX}
        {(wait.isHalt ? text.haltedFor : text.waitsFor)(wait.ms)}
      {:else if wait.width >= SHORT_LABEL_PX}
        {wait.isHalt ? text.halted : text.waits}
      {/if}
    </span>
  {/each}
  {#each row.chips as chip (chip.firstHeight)}
    {const count = $derived(chip.lastHeight - chip.firstHeight + 1)}
    {const isThin = $derived(chipPx < AVATAR_CHIP_PX || chip.width < AVATAR_CHIP_PX / 2)}
    <span
      class={[
        'chip',
        chip.isForked && 'forked',
        isThin && 'thin',
        Math.min(chipPx, chip.width) < FULL_CHIP_PX / 2 && 'narrow'
      ]}
      style:left={percent(chip.left)}
      style:width={percent(chip.width)}
      style:--fill={count === 1 ? avatarOf(String(chip.proposer)).fill : 'var(--card)'}
    >
      {#if count > 1 && chip.width >= AVATAR_CHIP_PX}
        {chip.width >= FULL_CHIP_PX ? `${chip.firstHeight}–${chip.lastHeight}` : `×${count}`}
      {:else if count === 1 && !isThin}
        <Avatar publicKey={String(chip.proposer)} size="{Math.min(18, chip.width - 4)}px" />
        {#if chip.width >= FULL_CHIP_PX - 6 && chipPx >= FULL_CHIP_PX - 6}{chip.firstHeight}{/if}
      {/if}
    </span>
  {/each}
</div>
<MessageStrip {trace} {acts} {width} {x} />

<style>
  .band,
  .fork {
    position: absolute;
    inset-block: 0 -1px;
    border-left: 2px solid var(--warn);
  }
  .band {
    background: color-mix(in srgb, var(--warn-soft) 75%, transparent);
  }
  .band.ends {
    border-right: 2px solid var(--warn);
  }
  .fork {
    z-index: 1;
    border-color: var(--bad);
  }
  .flags {
    position: relative;
    z-index: 2;
    height: 1.5rem;
  }
  .flag {
    position: absolute;
    overflow: hidden;
    padding-inline: 7px;
    color: var(--warn);
    font-size: var(--step-small);
    font-weight: 700;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .flag b {
    background: var(--warn-soft);
  }
  .flag.bad b {
    background: var(--bad-soft);
    color: var(--bad);
  }
  .reversed {
    text-align: right;
  }
  .blocks {
    position: relative;
    height: 36px;
  }
  .blocks > span {
    position: absolute;
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 3px;
    height: 31px;
    overflow: hidden;
    border-radius: 8px;
    font-size: 0.75rem;
    font-weight: 700;
    white-space: nowrap;
    forced-color-adjust: none;
  }
  .chip {
    border: 4px double var(--good);
    background: var(--card);
    color: var(--text);
  }
  .chip.narrow {
    border: 1.5px solid var(--good);
    border-radius: 5px;
  }
  .chip.thin {
    border: 1px solid var(--good);
    border-radius: 3px;
    background: var(--fill);
  }
  .chip.forked {
    border-color: var(--bad);
    background: var(--bad-soft);
  }
  .chip.thin.forked {
    background: var(--bad);
    color: var(--card);
  }
  .wait {
    border: 1.5px dashed var(--warn);
    background: var(--warn-soft);
    color: var(--warn);
  }
  .wait.halt {
    border-color: var(--bad);
    background: var(--bad-soft);
    color: var(--bad);
  }
</style>
