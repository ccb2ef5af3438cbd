<script lang="ts">
  import { labText } from '../i18n/lab'
  import { differenceOf } from './compare'
  import type { Lab } from './labState.svelte'

  /** Summarises the effect of the user's last change by comparing the runs before and after it. */
  let { lab, onboth }: { lab: Lab; onboth: () => void } = $props()

  const { whatIf: text } = labText
  const found = $derived.by(() => {
    void lab.told
    return lab.before === null || lab.trace === null ? null : differenceOf(lab.before.trace, lab.trace)
  })
  const name = (maker: number) => lab.trace!.room.names[maker]!
  const lines = $derived.by(() => {
    if (found === null) return [text.nothing]
    const { height, before, now } = found
    if (height === null) return []
    const sooner = now.finalAt === null ? text.never(height) : before.finalAt === null ? text.nowFinal(height) : null
    const byTime = sooner ?? (now.finalAt === before.finalAt ? text.sameTime(height) : text.later(height, now.finalAt! - before.finalAt!))
    const winner = before.maker === null || now.maker === null ? [] : [text.winner(name(before.maker), name(now.maker))]
    return [byTime, text.messages(before.messages, now.messages), ...winner]
  })
</script>

<section aria-label={text.heading}>
  <p role="status"><b>{lines[0] ?? ''}</b> {lines.slice(1).join(' ')}</p>
  {#if found !== null}
    <button class="button" type="button" onclick={() => lab.goTo(found.firstAt)} title={text.firstAt(found.firstAt)}>{text.go}</button>
    <button class="button" type="button" onclick={onboth}>{text.both}</button>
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
