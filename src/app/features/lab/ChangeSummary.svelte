<script lang="ts">
  import { labText } from '../../i18n/lab'
  import { differenceOf } from './runDifference'
  import type { Lab } from './labState.svelte'

  /** Summarises the effect of the user's last change by comparing the runs before and after it. */
  let { lab, oncompare }: { lab: Lab; oncompare: () => void } = $props()

  const { whatIf: text } = labText
  const difference = $derived.by(() => {
    void lab.version
    return lab.previous === null || lab.trace === null ? null : differenceOf(lab.previous.trace, lab.trace)
  })
  const name = (proposer: number) => lab.trace!.room.names[proposer]!
  const lines = $derived.by(() => {
    if (difference === null) return [text.nothing]
    const { height, before, now } = difference
    if (height === null) return []
    const finalityChange =
      now.finalAt === null ? text.never(height) : before.finalAt === null ? text.nowFinal(height) : null
    const byTime =
      finalityChange ??
      (now.finalAt === before.finalAt ? text.sameTime(height) : text.later(height, now.finalAt! - before.finalAt!))
    const winner =
      before.proposer === null || now.proposer === null ? [] : [text.winner(name(before.proposer), name(now.proposer))]
    return [byTime, text.messages(before.messages, now.messages), ...winner]
  })
</script>

<section aria-label={text.heading}>
  <p role="status"><b>{lines[0] ?? ''}</b> {lines.slice(1).join(' ')}</p>
  {#if difference !== null}
    <button
      class="button"
      type="button"
      onclick={() => lab.goTo(difference.firstAt)}
      title={text.firstAt(difference.firstAt)}>{text.go}</button
    >
    <button class="button" type="button" onclick={oncompare}>{text.both}</button>
  {/if}
</section>

<style>
  section {
    display: flex;
    flex: 1 1 24rem;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2);
  }
  p {
    flex: 1 1 14rem;
    font-size: var(--step-small);
  }
  b {
    font-size: var(--step-0);
  }
</style>
