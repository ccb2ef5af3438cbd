<script lang="ts">
  import type { Component } from 'svelte'
  import { commonText } from '../../i18n/index.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import { displayStatus, isTimedOut, STATUS_ICON } from '../chain/blockStatus.ts'
  import { familyText } from '../../ui/familyText.ts'
  import { countdown } from '../../i18n/format.ts'
  import { newestBlocks, proposerLabel } from './stripBlocks.ts'
  import { RAPID_INTERVAL_MS } from './dialReading.ts'
  import { glide } from '../../session/motion.ts'
  import { LAZY_PARTS } from './lazyParts.ts'
  import type { NodeState } from '../../session/nodeState.svelte.ts'
  import Avatar from '../../ui/avatars/Avatar.svelte'

  /**
   * Shows the latest blocks as a row of cards, with older blocks on the left and the newest next to
   * the clock.
   */
  let { view, outlineMine }: { view: NodeState; outlineMine: boolean } = $props()

  /**
   * The number of block cards, which is as many as the widest layout can show. More cards would
   * slow down every paint. Older blocks are on the Blocks screen.
   */
  const STRIP_BLOCKS = 8

  const decided = $derived(view.chain ? newestBlocks(view.chain, view.round?.height ?? Infinity, STRIP_BLOCKS) : [])
  /**
   * The duration of the animation that slides in a new block. It is long enough to show where the
   * block comes from. It is capped at a fraction of the block interval, so that it never lags
   * behind the chain.
   */
  const SLIDE_MS = 420
  const SLIDE_INTERVAL_FRACTION = 1 / 8
  /**
   * The distance between cards, in sixteenths of a rem. The slide moves by whole pixels, which lets
   * the browser copy the cards instead of resampling them.
   */
  const CARD_PITCH = 148
  let newestHeight = 0
  /** Slides the row so that a new block appears to come from the clock. */
  const slide = (height: number) => (list: Element) => {
    const isNext = height === newestHeight + 1 && newestHeight > 0
    newestHeight = height
    const intervalMs = view.status?.room.blockIntervalMs ?? 0
    if (isNext && intervalMs > RAPID_INTERVAL_MS)
      glide(
        list,
        remaining => ({ transform: `translateX(${Math.round(remaining * CARD_PITCH) / 16}rem)` }),
        Math.min(SLIDE_MS, SLIDE_INTERVAL_FRACTION * intervalMs)
      )
  }
  let strip = $state<HTMLElement>()
  // The strip takes the focus from a card that is about to leave it.
  $effect.pre(() => {
    const focused = strip?.querySelector<HTMLElement>('a:focus')?.dataset.height
    if (decided.every(({ height }) => String(height) !== focused) && focused) strip!.focus({ preventScroll: true })
  })
  const isMine = (proposer: string) => outlineMine && view.me?.publicKey === proposer
  /**
   * The component that shows a block's meme, loaded once for all cards. If each card awaited the
   * import itself, each would be painted twice.
   */
  let BlockPicture = $state<Component<{ height: number }>>()
  $effect(() => {
    if (outlineMine && !BlockPicture && decided.length > 0)
      void LAZY_PARTS.blockPicture().then(loaded => (BlockPicture = loaded.default))
  })
</script>

<!-- A scrollable region must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section class="strip" aria-label={commonText.now.strip} tabindex="0" bind:this={strip}>
  <ol {@attach slide(decided[0]?.height ?? 0)}>
    {#each decided as block, i (block.height)}
      {const status = $derived(displayStatus(block, view.rankings.get(block.height)?.candidates))}
      <li class={{ gap: decided[i + 1] && decided[i + 1]!.height !== block.height - 1 }}>
        <a
          class="block block-frame"
          href={blockHref(block.hash)}
          data-status={status}
          data-height={block.height}
          data-mine={isMine(block.proposer)}
        >
          <span class="picture">
            <Avatar publicKey={block.proposer} size="34px" eyes="open" />
            {#if outlineMine && BlockPicture}<BlockPicture height={block.height} />{/if}
          </span>
          <span class="proposer struck">
            <Avatar publicKey={block.proposer} size="20px" />
            <span class="name" dir="auto" translate={isMine(block.proposer) ? 'yes' : 'no'}>
              {isMine(block.proposer) ? commonText.you : proposerLabel(view, block)}
            </span>
          </span>
          <span class="foot">
            <span class="status" data-status={status}>
              <span aria-hidden="true">{STATUS_ICON[status]}</span>
              {commonText.blockStatus[isTimedOut(block, status) ? 'timedOut' : status]}
            </span>
            <span class="height">#{block.height}</span>
          </span>
        </a>
      </li>
    {:else}
      <li class="empty muted">
        {view.round
          ? familyText(view.round.rules).emptyIn(countdown(view.round.startAt - view.now()))
          : commonText.now.emptyStrip}
      </li>
    {/each}
  </ol>
</section>

<style>
  /*
   * The newest block is first in reading order but is shown on the right, where scrolling also
   * starts.
   */
  .strip,
  ol {
    display: flex;
    flex-direction: row-reverse;
  }
  .strip {
    position: relative;
    overflow-x: auto;
    scrollbar-width: none;
  }
  ol {
    flex: none;
    gap: var(--gap-5);
    padding: 6px;
    will-change: transform;
  }
  li {
    position: relative;
    flex: none;
    display: grid;
    /* With its own compositing layer, the row repaints only the new block when the chain grows. */
    will-change: transform;
  }
  /* The link between two blocks. */
  li:not(.empty)::before {
    content: '';
    position: absolute;
    inset: 50% 100% auto auto;
    width: var(--gap-5);
    border-top: 3px solid var(--edge);
  }
  /* A dotted link shows skipped heights, because a light node does not know every block. */
  li.gap:not(.empty)::before {
    border-top-style: dotted;
  }
  .block {
    display: grid;
    align-content: space-between;
    gap: 2px;
    width: 7.75rem;
    padding: 6px;
    text-decoration: none;
  }
  .block:hover {
    background: var(--accent-soft);
  }
  .picture {
    position: relative;
    display: grid;
    place-items: center;
    height: 4.25rem;
    overflow: hidden;
    border-radius: 5px;
    background: var(--accent-soft);
  }
  .foot {
    display: flex;
    justify-content: space-between;
    gap: var(--gap-1);
  }
  .proposer,
  .foot {
    padding-inline: 3px;
  }
  @media (max-width: 959px) {
    .picture {
      height: 2.75rem;
    }
  }
  .height {
    color: var(--muted);
    font-size: var(--step-small);
    font-variant-numeric: tabular-nums;
  }
  .proposer {
    display: flex;
    align-items: center;
    gap: 0.2em;
    min-width: 0;
    padding-inline-end: 0;
    /* This size fits "Lighthouse", the usual name of a server, even in a wide fallback font. */
    font-size: 0.8125rem;
    font-weight: 650;
  }
  .name,
  .status {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .status {
    color: var(--muted);
    font-size: var(--step-small);
  }
  .status[data-status='final'] {
    color: var(--good);
  }
  .status[data-status='notarised'] {
    color: var(--accent);
  }
  .status[data-status='fault'] {
    color: var(--bad);
  }
  .empty {
    align-content: center;
    min-height: 5.25rem;
  }
  /* A short phone needs the height for the ring, so a block's meme shrinks to a thumbnail after its proposer's name. */
  @media (max-width: 719px) and (max-height: 799px) {
    .block {
      gap: 0;
      padding-block: 3px;
    }
    .picture {
      position: absolute;
      inset-inline-end: 6px;
      width: 18px;
      height: 18px;
      margin-top: 1px;
      background: none;
    }
    .picture:has(> :global(span)) + .proposer {
      padding-inline: 0 18px;
    }
    .picture > :global(svg) {
      display: none;
    }
    .empty {
      min-height: 3.25rem;
    }
  }
  /* A phone has room for only one block beside the rule or the chance. */
  @media (max-width: 719px) {
    .empty {
      width: 7.75rem;
      font-size: 0.75rem;
      line-height: 1.2;
    }
  }
</style>
