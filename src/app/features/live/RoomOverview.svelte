<script lang="ts">
  import type { Snippet } from 'svelte'
  import { useApp } from '../../shell/appContext'
  import { t } from '../../i18n'
  import type { RingGeometry, RingNode } from './ringLayout'
  import { LAZY_COMPONENTS } from '../../shell/lazyComponents'
  import BlockStrip from './BlockStrip.svelte'
  import Ring from './Ring.svelte'
  import WinnerCard from './WinnerCard.svelte'
  import NodeTable from './NodeTable.svelte'

  /**
   * Lays out a room with the heading and the chain on the left and the ring on the right, or
   * stacked on a phone. `actions` renders the buttons, which stay within thumb reach on a phone. In
   * a wide window they are above the chain, or under it if `below` is set. `children`
   * follow the picture. `picked` is the key of the node whose dialog is open. The remaining
   * properties are passed to the ring.
   */
  let {
    nodes,
    heading,
    actions,
    below = false,
    onjoin = null,
    showsMessages = false,
    firstHalfCount = null,
    lines,
    mark,
    children,
    picked = $bindable(null)
  }: {
    nodes: readonly RingNode[]
    heading: Snippet
    actions: Snippet
    below?: boolean
    onjoin?: (() => void) | null
    showsMessages?: boolean
    firstHalfCount?: number | null
    lines?: Snippet<[RingGeometry]>
    mark?: Snippet<[node: RingNode, isCrowd: boolean]>
    children?: Snippet
    picked?: string | null
  } = $props()
  const { session } = useApp()

  const view = $derived(session.view)
  const pickedNode = $derived(nodes.find(node => node.publicKey === picked) ?? null)
  let isTableOpen = $state(false)
</script>

<div class={['picture', below && 'live']}>
  <div class="summary">
    <header>{@render heading()}</header>
    {#if !below}<div class="act">{@render actions()}</div>{/if}
  </div>
  <div class="chain"><BlockStrip {view} outlineMine={session.live} /></div>
  <div class="foot">
    <div class="winner-card"><WinnerCard {view} /></div>
    {#if below}<div class="act">{@render actions()}</div>{/if}
  </div>
  <div class="clock">
    <Ring
      {view}
      {nodes}
      onpick={node => (picked = node.publicKey)}
      {onjoin}
      {showsMessages}
      {firstHalfCount}
      {lines}
      {mark}
    />
  </div>
</div>
{@render children?.()}
<details class="card" bind:open={isTableOpen}>
  <summary>{t.now.table(nodes.length)}</summary>
  {#if isTableOpen}
    <NodeTable {nodes} onpick={node => (picked = node.publicKey)} />
  {/if}
</details>

{#if pickedNode}
  {#await LAZY_COMPONENTS.nodeDialog() then { default: NodeDialog }}<NodeDialog
      node={pickedNode}
      onclose={() => (picked = null)}
    />{/await}
{/if}

<style>
  .picture {
    --ring: min(100%, 25rem, max(17rem, 100dvh - 30rem));
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-3);
  }
  header :global(h1) {
    font-size: clamp(1.375rem, 0.6rem + 3vw, 2.75rem);
    letter-spacing: -0.02em;
  }
  header > :global(* + *) {
    margin-top: var(--gap-1);
  }
  .summary,
  .foot {
    display: contents;
  }
  /* A smaller ring keeps the action buttons in view. */
  .live {
    --ring: min(100%, 25rem, max(16rem, 100dvh - 33.5rem));
  }
  .live header > :global(.muted) {
    display: none;
  }
  /*
   * The ring has no node at the top, where the chain enters, so text and buttons can overlap that
   * part of its box.
   */
  .clock {
    order: 1;
    margin-top: -1.75rem;
  }
  .chain {
    position: relative;
  }
  /* Fade out older blocks. A gradient overlay is cheaper to paint than a mask. */
  .chain::before {
    content: '';
    position: absolute;
    inset: 0 auto 0 0;
    z-index: 1;
    width: 2rem;
    background: linear-gradient(90deg, var(--ground), transparent);
    pointer-events: none;
  }
  /* Leave space for the speech bubbles of the top nodes. */
  .live .clock {
    margin-top: -1rem;
  }
  .winner-card {
    position: relative;
    z-index: 1;
  }
  .act {
    order: 2;
  }
  /* Keep the join button within thumb reach, unless it would cover most of a small window. */
  @media (min-width: 360px) and (min-height: 500px) {
    .act:has(:global(.join)) {
      position: sticky;
      bottom: 4.25rem;
      z-index: 2;
    }
  }
  /* A default font above 16 px widens the names around the ring, which then need a margin. */
  @media (max-width: 359px) {
    .clock {
      padding-inline: max(0px, 3 * (1rem - 16px));
    }
  }
  @media (max-width: 359px), (max-width: 959px) and (max-height: 499px) {
    .act:has(:global(.join)) {
      order: 0;
    }
  }
  summary {
    min-height: 24px;
    font-weight: 600;
    cursor: pointer;
  }
  /* The path of the next block, from the clock to the end of the chain. */
  .chain:has(:global(a))::after {
    content: '';
    position: absolute;
  }
  @media (min-width: 360px) and (max-width: 959px) {
    /*
     * Place the newest block above the clock, with a line that runs down from the block behind the
     * dial. The sentence that explains why the block won goes beside it.
     */
    .picture {
      grid-template-columns: calc(50% + 4.25rem) minmax(0, 1fr);
      align-items: start;
    }
    .live {
      --ring: min(100%, 25rem, max(16rem, 100dvh - 30.5rem));
    }
    header,
    .clock,
    .act {
      grid-column: 1 / -1;
    }
    /* A long sentence must not shift the layout. */
    .winner-card {
      height: 0;
    }
    .chain::after {
      inset: calc(100% - 6px) calc(4.25rem - 1.5px) -9rem auto;
      border-inline-end: 3px solid var(--edge);
    }
  }
  @media (min-width: 960px) {
    /* The chain is level with the centre of the clock and extends to the dial. */
    .picture {
      --ring: min(46vw, 36rem, max(24rem, 100dvh - 9.5rem));
      grid-template-columns: minmax(0, 1fr) var(--ring);
      grid-template-rows: 1fr auto 1fr;
      gap: 0 var(--gap-4);
    }
    .live header > :global(.muted) {
      display: block;
    }
    .picture > * {
      grid-column: 1;
      order: 0;
    }
    .act:has(:global(.join)) {
      position: static;
    }
    .summary {
      display: grid;
      gap: var(--gap-4);
      align-content: end;
      padding-bottom: var(--gap-4);
    }
    .chain {
      grid-row: 2;
      margin-inline-end: calc(-0.17 * var(--ring));
    }
    .chain::after {
      inset: calc(50% - 1.5px) -3rem auto calc(100% - 6px);
      border-top: 3px solid var(--edge);
    }
    .foot {
      display: grid;
      grid-row: 3;
      gap: var(--gap-4);
      align-content: start;
      padding-top: var(--gap-4);
    }
    .picture > .clock {
      margin-top: 0;
      grid-column: 2;
      grid-row: 1 / -1;
      align-self: center;
    }
  }
</style>
