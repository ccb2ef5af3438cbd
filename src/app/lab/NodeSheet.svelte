<script lang="ts">
  import { FATES } from '../../bridge/lab'
  import type { Act } from '../../bridge/lab'
  import { t } from '../i18n'
  import { labText } from '../i18n/lab'
  import Mark from '../components/Mark.svelte'
  import { ended, onNode, slowedBy, torn } from './deeds'
  import type { Lab } from './labState.svelte'
  import { FINAL_VOTE, nameOf, outBy, VOTE } from './moment'

  /**
   * Shows what the selected node knows at the current time and what it is waiting for, and offers
   * the faults that can be applied to it.
   */
  let { lab, node }: { lab: Lab; node: number } = $props()

  const trace = $derived(lab.trace!)
  const moment = $derived(lab.moment!)
  const seat = $derived(moment.seats[node]!)
  const { names, quorum } = $derived(trace.room)
  const out = $derived(outBy(lab.script, node, lab.at))
  const slow = $derived(slowedBy(lab.script, node, lab.at))

  const waiting = $derived.by(() => {
    const { node: text } = labText
    if (seat.isOut) return text.out
    if (moment.story === null) return text.idle
    if (seat.isFinal) return text.final(moment.story.height)
    return seat.isProved ? text.waitsFinal(quorum - seat.finals.length) : text.waits(quorum - seat.votes.length)
  })

  interface VoteRow {
    from: number
    text: string
    tone: 'in' | 'flying' | 'none'
    index: number | null
  }
  /**
   * One row per voter for the node's current phase: votes until it has notarised the block, and
   * commit votes afterwards.
   */
  const votes = $derived.by((): VoteRow[] => {
    const { messages: m } = trace
    const kind = seat.isProved ? FINAL_VOTE : VOTE
    const has = seat.isProved ? seat.finals : seat.votes
    return names.map((_, from): VoteRow => {
      if (has.includes(from)) return { from, text: from === node ? labText.node.own : labText.node.arrived, tone: 'in', index: null }
      const index = moment.flying.find(i => m.from[i] === from && m.to[i] === node && m.kind[i] === kind && m.block[i] === moment.leader) ?? null
      if (index === null) return { from, text: labText.node.none, tone: 'none', index }
      const isLost = m.fate[index] !== FATES.indexOf('arrived')
      return { from, text: isLost ? labText.node.lost : labText.node.in(m.arriveAt[index]! - lab.at), tone: 'flying', index }
    })
  })

  const { acts } = $derived(lab.script)
  const deeds = $derived(onNode(node, lab.at))
  const add = (act: Act) => lab.act([...acts, act])
  const stop = (act: Act) => lab.act(ended(acts, act, lab.at))
</script>

<section class="sheet" aria-label={labText.node.title(names[node]!)}>
  <header>
    <h2><Mark publicKey={String(node)} size="30px" eyes={seat.isOut ? 'crossed' : 'open'} /> {labText.node.title(names[node]!)}</h2>
    <button class="button plain icon" type="button" onclick={() => (lab.chosen = null)} aria-label={t.close}>✕</button>
  </header>
  <p class="muted">{waiting}</p>
  {#if moment.leader !== null && !seat.isOut && !seat.isFinal}
    <ul>
      {#each votes as { from, text, tone, index } (from)}
        <li>
          <Mark publicKey={String(from)} />
          {names[from]}
          {#if index !== null}
            <button type="button" class={tone} onclick={() => (lab.chosen = { message: nameOf(trace, index) })}>{text}</button>
          {:else}<span class={tone}>{text}</span>{/if}
        </li>
      {/each}
    </ul>
  {/if}
  {#if moment.story !== null && !seat.isOut && seat.blocks.length < moment.story.blocks.length}<p class="muted small">
      {labText.node.knows(seat.blocks.length, moment.story.blocks.length)}
    </p>{/if}
  {#if (trace.convicted.get(node) ?? Infinity) <= lab.at}<p class="bad">{labText.node.convicted}</p>{/if}
  <div class="deeds">
    {#if out !== null}<button class="button wide" type="button" onclick={() => stop(out)}>{labText.node.back} <kbd>O</kbd></button>
    {:else}
      <button class="button" type="button" onclick={() => add(deeds.o)}>{labText.node.off} <kbd>O</kbd></button>
      {#if slow}<button class="button" type="button" onclick={() => stop(slow)}>{labText.node.fast} <kbd>S</kbd></button>
      {:else}<button class="button" type="button" onclick={() => add(deeds.s)}>{labText.node.slow} <kbd>S</kbd></button>{/if}
      <button class="button" type="button" onclick={() => add(deeds.f)}>{labText.node.forget} <kbd>F</kbd></button>
      <button class="button" type="button" onclick={() => lab.act(torn(lab.script, node, lab.at))}
        >{moment.split === null ? labText.node.alone : labText.node.across} <kbd>T</kbd></button
      >
      <p class="muted small">{labText.node.cheat}</p>
      <button class="button third" type="button" onclick={() => add(deeds.x)}>{labText.node.two} <kbd>X</kbd></button>
      <button class="button third" type="button" onclick={() => add(deeds.v)}>{labText.node.quiet} <kbd>V</kbd></button>
      <button class="button third" type="button" onclick={() => add(deeds.h)}>{labText.node.height} <kbd>H</kbd></button>
    {/if}
  </div>
</section>

<style>
  ul {
    display: grid;
  }
  li {
    display: grid;
    grid-template-columns: auto 1fr auto;
    align-items: center;
    gap: var(--gap-2);
    min-height: 28px;
    font-size: var(--step-small);
    font-weight: 600;
  }
  li button {
    min-height: 26px;
    padding: 0 var(--gap-2);
    border: 0;
    border-radius: 99px;
    background: var(--accent-soft);
    font-weight: 600;
  }
  .in {
    color: var(--good);
  }
  .flying {
    color: var(--accent);
  }
  .none {
    color: var(--muted);
    font-weight: 400;
  }
  .bad {
    color: var(--bad);
  }
</style>
