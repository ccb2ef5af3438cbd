<script lang="ts">
  import { FATES } from '#shared/lab/lab'
  import { commonText } from '../i18n/index.ts'
  import { labText } from '../i18n/lab/lab.ts'
  import Avatar from '../ui/avatars/Avatar.svelte'
  import { CROWDED_NODE_COUNT } from './diagram/layout.ts'
  import { applyFaultKey, slowdownAt } from './faults.ts'
  import type { Lab } from './labState.svelte.ts'
  import { FINAL_VOTE, messageNameOf, VOTE } from './moment.ts'

  /**
   * Shows what the selected node knows at the current time and what it is waiting for, and offers
   * the faults that can be applied to it.
   */
  let { lab, node }: { lab: Lab; node: number } = $props()

  const trace = $derived(lab.trace!)
  const moment = $derived(lab.moment!)
  const nodeState = $derived(moment.nodeStates[node]!)
  const { names, quorum } = $derived(trace.room)

  const statusText = $derived.by(() => {
    const { node: text } = labText
    if (nodeState.isDown) return text.out
    if (moment.timeline === null) return text.idle
    if (nodeState.isFinal) return text.final(moment.timeline.height)
    if (moment.leadingBlock === null) return text.noVotes
    return nodeState.isNotarised
      ? text.waitsFinal(nodeState.finalVotes.length, quorum)
      : text.waits(nodeState.votes.length, quorum)
  })

  interface VoteRow {
    from: number
    text: string
    tone: 'in' | 'flying' | 'none'
    index: number | null
  }
  /**
   * One row per voter for the node's current voting phase. The rows show first-phase votes until
   * the node has notarised the block, and commit votes afterwards.
   */
  const votes = $derived.by((): VoteRow[] => {
    const { messages: m } = trace
    const kind = nodeState.isNotarised ? FINAL_VOTE : VOTE
    const received = nodeState.isNotarised ? nodeState.finalVotes : nodeState.votes
    return names.map((_, from): VoteRow => {
      if (received.includes(from))
        return { from, text: from === node ? labText.node.own : labText.node.arrived, tone: 'in', index: null }
      const index =
        moment.inFlight.find(
          i => m.from[i] === from && m.to[i] === node && m.kind[i] === kind && m.block[i] === moment.leadingBlock
        ) ?? null
      if (index === null) return { from, text: labText.node.none, tone: 'none', index }
      const isLost = m.fate[index] !== FATES.indexOf('arrived')
      return {
        from,
        text: isLost ? labText.node.lost : labText.node.in(m.arriveAt[index]! - lab.at),
        tone: 'flying',
        index
      }
    })
  })

  const proposed = $derived(moment.timeline?.blocks.filter(block => trace.blocks[block]!.madeAt <= lab.at).length ?? 0)
  const missesBlocks = $derived(!nodeState.isDown && !nodeState.isNotarised && nodeState.blocks.length < proposed)

  const applyKey = (key: string) => lab.setFaults(applyFaultKey(lab.script, { node }, lab.at, key) ?? lab.script.acts)
</script>

{#snippet deed(key: string, label: string, width = '')}
  <button class={['button', width]} type="button" onclick={() => applyKey(key)}>
    {label} <kbd>{key.toUpperCase()}</kbd>
  </button>
{/snippet}

{#snippet vote(from: number, text: string, tone: VoteRow['tone'])}
  <Avatar publicKey={String(from)} size="18px" />
  <b class="truncate" dir="auto">{names[from]}</b>
  <span class={tone}>{text}</span>
{/snippet}

<section class="sheet inspector" aria-label={labText.node.title(names[node]!)}>
  <header>
    <h2>
      <Avatar publicKey={String(node)} size="30px" eyes={nodeState.isDown ? 'crossed' : 'open'} />
      {labText.node.title(names[node]!)}
    </h2>
    <button class="button plain icon" type="button" onclick={() => (lab.chosen = null)} aria-label={commonText.close}>
      ✕
    </button>
  </header>
  <p class="muted small">
    {statusText}{#if missesBlocks}{` ${labText.node.knows(nodeState.blocks.length, proposed)}`}{/if}
  </p>
  {#if moment.leadingBlock !== null && !nodeState.isDown && !nodeState.isFinal}
    <ul
      class={{ long: votes.length >= CROWDED_NODE_COUNT }}
      aria-label={labText.node.votes[nodeState.isNotarised ? 'final' : 'vote']}
    >
      {#each votes as { from, text, tone, index } (from)}
        <li>
          {#if index === null}
            <div>{@render vote(from, text, tone)}</div>
          {:else}
            <button type="button" onclick={() => (lab.chosen = { message: messageNameOf(trace, index) })}>
              {@render vote(from, text, tone)}
            </button>
          {/if}
        </li>
      {/each}
    </ul>
  {/if}
  {#if (trace.convicted.get(node) ?? Infinity) <= lab.at}<p class="bad small">{labText.node.convicted}</p>{/if}
  <div class="deeds">
    {#if nodeState.isDown}
      {@render deed('o', labText.node.back, 'wide')}
    {:else}
      {@render deed('o', labText.node.off)}
      {@render deed('s', slowdownAt(lab.script, node, lab.at) === null ? labText.node.slow : labText.node.fast)}
      {@render deed('f', labText.node.forget)}
      {@render deed('t', moment.partition === null ? labText.node.alone : labText.node.across)}
      <p class="muted small">{labText.node.byzantine}</p>
      {@render deed('x', labText.node.two, 'third')}
      {@render deed('v', labText.node.quiet, 'third')}
      {@render deed('h', labText.node.height, 'third')}
    {/if}
  </div>
</section>

<style>
  section {
    display: grid;
    align-content: start;
  }
  /* A long list of votes must not push the actions out of view. */
  .long {
    order: 1;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(3.5rem, 1fr));
    gap: 2px;
    margin-top: var(--gap-1);
  }
  li > * {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    justify-items: center;
    width: 100%;
    padding: 3px 0;
    border: 0;
    border-radius: var(--radius-small);
    font-size: 0.75rem;
    font-weight: 600;
    line-height: 1.3;
  }
  li button {
    background: var(--accent-soft);
  }
  li b {
    max-width: 100%;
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
