<script lang="ts">
  import type { Component } from 'svelte'
  import { t } from '../i18n'
  import { blockHref } from '../routes'
  import { shownStatus, STATUS_ICON } from '../logic/blockStatus'
  import { familyText } from '../logic/families'
  import { countdown } from '../logic/format'
  import { newestBlocks } from '../logic/strip'
  import { RAPID_MS } from '../logic/dial'
  import { glide } from '../motion'
  import { PIECES } from '../pieces'
  import type { NodeState } from '../state/nodeState.svelte'
  import Mark from './Mark.svelte'

  /** The newest heights as cards. The past lies to the left, and the newest block ends at the clock. */
  let { view, outlineMine }: { view: NodeState; outlineMine: boolean } = $props()

  /** Cards in the strip of newest heights: as many as the widest page shows, since each costs in every painting; older ones are on the Chain screen. */
  const STRIP_BLOCKS = 8

  const decided = $derived(view.chain ? newestBlocks(view.chain, view.round?.height ?? Infinity, STRIP_BLOCKS) : [])
  /** Long enough to see where a block comes from, and over before anybody waits for it: in a quick room all is quicker. */
  const SLIDE_MS = 420
  const SLIDE_SHARE = 1 / 8
  /** From one card to the next, in sixteenths of a rem: cards that move by whole pixels are copied, others are resampled. */
  const STEP = 148
  let newest = 0
  /** A new block comes from the clock, and the others make room for it. */
  const slide = (height: number) => (list: Element) => {
    const isNext = height === newest + 1 && newest > 0
    newest = height
    const pace = view.status?.room.blockIntervalMs ?? 0
    if (isNext && pace > RAPID_MS)
      glide(list, left => ({ transform: `translateX(${Math.round(left * STEP) / 16}rem)` }), Math.min(SLIDE_MS, SLIDE_SHARE * pace))
  }
  const mineOf = (proposer: string) => outlineMine && view.me?.publicKey === proposer
  /** Loaded once for all cards: each that waited for it by itself would be painted twice. */
  let BlockPicture = $state<Component<{ height: number }>>()
  $effect(() => {
    if (outlineMine && !BlockPicture && decided.length > 0) void PIECES.blockPicture().then(piece => (BlockPicture = piece.default))
  })
</script>

<!-- A region that scrolls must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section class="strip" aria-label={t.now.strip} tabindex="0">
  <ol {@attach slide(decided[0]?.height ?? 0)}>
    {#each decided as block, i (block.height)}
      {@const status = shownStatus(block, view.lines.get(block.height)?.candidates)}
      <li class={{ gap: decided[i + 1] && decided[i + 1]!.height !== block.height - 1 }}>
        <a class="block block-frame" href={blockHref(block.hash)} data-status={status} data-mine={mineOf(block.proposer)}>
          <span class="picture">
            <Mark publicKey={block.proposer} size="34px" eyes="open" />
            {#if outlineMine && BlockPicture}<BlockPicture height={block.height} />{/if}
          </span>
          <span class="maker struck"
            ><Mark publicKey={block.proposer} size="20px" />
            <span class="name" translate={mineOf(block.proposer) ? 'yes' : 'no'}>{mineOf(block.proposer) ? t.you : block.proposerName}</span></span
          >
          <span class="foot">
            <span class="status" data-status={status}><span aria-hidden="true">{STATUS_ICON[status]}</span> {t.blockStatus[status]}</span>
            <span class="height">#{block.height}</span>
          </span>
        </a>
      </li>
    {:else}
      <li class="empty muted">{view.round ? familyText(view.round.rules).emptyIn(countdown(view.round.startAt - view.now())) : t.now.emptyStrip}</li>
    {/each}
  </ol>
</section>

<style>
  /* The newest is the first to read, and stands on the right: there scrolling begins, too. */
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
    /* A picture of its own: when the chain moves on, only the new block is painted. */
    will-change: transform;
  }
  /* The chain itself. */
  li:not(.empty)::before {
    content: '';
    position: absolute;
    inset: 50% 100% auto auto;
    width: var(--gap-5);
    border-top: 3px solid var(--edge);
  }
  /* A light node knows some of the heights only. */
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
  .maker,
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
  .maker {
    display: flex;
    align-items: center;
    gap: 0.2em;
    min-width: 0;
    padding-inline-end: 0;
    /* A server is called Lighthouse as a rule, and makes many blocks: its name fits. */
    font-size: 0.875rem;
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
</style>
