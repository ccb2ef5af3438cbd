<script lang="ts">
  import { tick } from 'svelte'
  import { GENESIS, confirmations, type ChainTrace } from '#shared/lab/longestChain'
  import { chainText } from '#app/i18n/lab/longestChain'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { chainMomentAt, displayedStatus, powerShares, type ChainMoment } from './chainStats.ts'
  import { treeRows } from './treeLayout.ts'

  /**
   * The block tree of a run at time `at`. Each node stands on its tip, and the blocks that confirm
   * the `selected` block are numbered. With `onselect`, the blocks are buttons.
   */
  let {
    trace,
    at,
    selected = null,
    onselect,
    moment,
    labels = {}
  }: {
    trace: ChainTrace
    at: number
    selected?: number | null
    onselect?: (block: number) => void
    /** Replaces the state at `at`, for runs in which a miner does not extend its tip. */
    moment?: ChainMoment
    /** Captions that replace the miner's name, by block id. */
    labels?: Record<number, string>
  } = $props()

  const { tree: text } = chainText
  /** The sizes of a block and of its cell, in px, on wide and on narrow screens. */
  const WIDE = { block: 70, height: 56, column: 94, row: 100, avatar: 28 }
  const NARROW = { block: 50, height: 50, column: 64, row: 88, avatar: 22 }
  /** Below this width in px, the tree uses the narrow sizes. */
  const NARROW_BELOW_PX = 560
  /** The space around the tree, in px. */
  const PADDING_PX = 14
  /** The number of rows that the tree reserves, so that an ordinary fork does not move the page. */
  const MIN_ROWS = 2
  /** The most nodes that are drawn on one tip. */
  const MAX_AVATARS = 5

  let width = $state(0)
  const size = $derived(width < NARROW_BELOW_PX ? NARROW : WIDE)
  const { blocks, names } = $derived(trace)
  const current = $derived(moment ?? chainMomentAt(trace, at))
  const { tips, isDown, best } = $derived(current)
  const status = $derived(moment?.status ?? displayedStatus(trace, current))
  const rows = $derived(treeRows(blocks, status))
  const topRow = $derived(Math.min(...rows))
  const rowCount = $derived(Math.max(MIN_ROWS, Math.max(...rows) - topRow + 1))
  const shown = $derived(blocks.slice(0, status.length))
  const topHeight = $derived(Math.max(...shown.map(({ height }) => height)))

  const x = (id: number) => PADDING_PX + blocks[id]!.height * size.column
  const y = (id: number) => PADDING_PX + size.avatar + (rows[id]! - topRow) * size.row
  function link(parent: number, child: number): string {
    const [fromX, toX] = [x(parent) + size.block, x(child)]
    const [fromY, toY] = [y(parent) + size.height / 2, y(child) + size.height / 2]
    const middle = (fromX + toX) / 2
    return `M${fromX} ${fromY}C${middle + 4} ${fromY} ${middle - 4} ${toY} ${toX} ${toY}`
  }

  const followers = (tip: number) => [...tips.keys()].filter(node => tips[node] === tip)
  /** The nodes to draw, spread along the top edge of their tips. Those beyond the limit are counted. */
  const standing = $derived(
    [...new Set(tips)]
      .flatMap(tip => {
        const group = followers(tip)
        const drawn = group.slice(0, MAX_AVATARS)
        const span = group.length === tips.length ? 1.3 * size.column : size.column - size.avatar
        const gap = Math.min(size.avatar, span / Math.max(1, drawn.length - 1))
        return drawn.map((node, i) => ({
          node,
          left: x(tip) + (size.block - size.avatar) / 2 + (i - (drawn.length - 1) / 2) * gap,
          top: y(tip) - size.avatar - 1,
          more: i === drawn.length - 1 ? group.length - drawn.length : 0
        }))
      })
      // A constant order keeps the elements in place, so that their moves are animated.
      .sort((a, b) => a.node - b.node)
  )

  /** The ends of the branches that are being extended, each with the hash power working on it. */
  const frontier = $derived.by(() => {
    const shares = powerShares(trace.script)
    return [...new Set(tips)]
      .filter(tip => !shown.some(({ parent }) => parent === tip))
      .map(tip => ({ tip, share: followers(tip).reduce((sum, node) => sum + (isDown[node] ? 0 : shares[node]!), 0) }))
      .filter(({ share }) => share > 0)
  })

  /** Numbers the selected block and those on top of it, along the longest chain that has it. */
  const depths = $derived.by(() => {
    const numbered: Record<number, number> = {}
    if (selected === null || selected >= status.length) return numbered
    const counts = tips.map(tip => confirmations(blocks, tip, selected))
    const most = Math.max(...counts)
    numbered[selected] = 0
    for (
      let [id, depth] = [tips[counts.indexOf(most)]!, most];
      depth > 0;
      [id, depth] = [blocks[id]!.parent, depth - 1]
    )
      numbered[id] = depth
    return numbered
  })
  /** The one block that Tab reaches. The block panel and the B key reach the others. */
  const tabStop = $derived(selected !== null && selected < status.length ? selected : best)

  const description = $derived(
    [
      text.summary(blocks[best]!.height, status.filter(each => each === 'stale').length),
      ...[...new Set(tips)].map(tip =>
        text.tip(
          followers(tip).map(node => names[node]!),
          blocks[tip]!.height,
          names[blocks[tip]!.miner]
        )
      )
    ].join(' ')
  )

  let scroller = $state<HTMLElement>()
  const contentWidth = $derived(2 * PADDING_PX + (topHeight + 1) * size.column + size.block)
  // Both effects wait for the plane to take its new width, which limits how far it can scroll.
  $effect(() => {
    const left = contentWidth - width
    void tick().then(() => scroller?.scrollTo({ left }))
  })
  const selectedHeight = $derived(selected === null ? undefined : blocks[selected]?.height)
  $effect(() => {
    if (selectedHeight === undefined) return
    const start = PADDING_PX + selectedHeight * size.column
    const [min, max] = [start + 1.5 * size.column - width, start - size.column / 2]
    void tick().then(() => scroller?.scrollTo({ left: Math.max(min, Math.min(max, scroller.scrollLeft)) }))
  })
</script>

<!-- A scrollable region must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class={['tree', size === NARROW && 'narrow']}
  role="group"
  aria-label={text.label}
  tabindex="0"
  bind:this={scroller}
  bind:clientWidth={width}
  style:--block="{size.block}px"
  style:--height="{size.height}px"
>
  <p class="visually-hidden">{description}</p>
  <div
    class="plane"
    aria-hidden={onselect === undefined}
    style:width="{contentWidth}px"
    style:height="{2 * PADDING_PX + (rowCount - 1) * size.row + size.avatar + size.height}px"
  >
    <svg aria-hidden="true">
      {#each shown.slice(1) as { id, parent } (id)}<path class={status[id]} d={link(parent, id)} />{/each}
      {#each frontier as { tip } (tip)}
        <path class="next" d="M{x(tip) + size.block} {y(tip) + size.height / 2}h{size.column - size.block}" />
      {/each}
    </svg>
    {#each frontier as { tip, share } (tip)}
      <div class="block next" aria-hidden="true" style:translate="{x(tip) + size.column}px {y(tip)}px">
        <b>{chainText.percent(share)}</b><small>{text.next}</small>
      </div>
    {/each}
    <div class="block main" aria-hidden="true" style:translate="{x(GENESIS)}px {y(GENESIS)}px">
      <b>#0</b><small>{text.genesis}</small>
    </div>
    {#each shown.slice(1) as { id, height, miner } (id)}
      {const look = $derived({ class: ['block', status[id], id === selected && 'selected'] })}
      {#snippet face()}
        <b><Avatar publicKey={String(miner)} size="1.1em" /><span>#{height}</span></b>
        <small>{labels[id] ?? (status[id] === 'stale' ? text.status.stale : names[miner])}</small>
        {#if id in depths}<span class={['depth', depths[id] === 0 && 'none']}>{depths[id]}</span>{/if}
      {/snippet}
      {#if onselect === undefined}
        <div {...look} style:translate="{x(id)}px {y(id)}px">{@render face()}</div>
      {:else}
        <button
          {...look}
          type="button"
          style:translate="{x(id)}px {y(id)}px"
          tabindex={id === tabStop ? 0 : -1}
          aria-pressed={id === selected}
          onclick={() => onselect(id)}
        >
          {@render face()}<span class="visually-hidden">
            {text.block(names[miner]!, text.status[status[id]!])}
          </span>
        </button>
      {/if}
    {/each}
    {#each standing as { node, left, top, more } (node)}
      <span class={['node', isDown[node] && 'down']} aria-hidden="true" style:translate="{left}px {top}px">
        <Avatar
          publicKey={String(node)}
          size="{size.avatar}px"
          eyes={isDown[node] ? 'crossed' : 'open'}
          gaze={[1, 0.3]}
        />
        {#if more > 0}<b class="small">+{more}</b>{/if}
      </span>
    {/each}
  </div>
</div>

<style>
  .tree {
    position: relative;
    display: grid;
    align-content: center;
    overflow-x: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--card);
    scrollbar-width: thin;
  }
  .plane {
    position: relative;
  }
  .plane > * {
    position: absolute;
    top: 0;
    left: 0;
  }
  .plane > svg {
    width: 100%;
    height: 100%;
  }
  path {
    fill: none;
    stroke: var(--text);
    stroke-width: 3;
    transition: d 350ms;
  }
  path.rival {
    stroke: var(--warn);
  }
  path:is(.stale, .next, .private) {
    stroke: var(--edge);
    stroke-width: 2;
    stroke-dasharray: 3 4;
  }
  .block {
    display: grid;
    place-content: center;
    justify-items: center;
    width: var(--block);
    height: var(--height);
    padding: 0;
    border: 2px solid var(--text);
    border-radius: var(--radius-small);
    background: var(--card);
    font-size: 16px;
    line-height: 1.2;
    transition:
      translate 350ms,
      background 350ms,
      border-color 350ms;
  }
  .narrow .block {
    font-size: 12px;
  }
  b {
    display: flex;
    align-items: center;
    gap: 0.2em;
    font-variant-numeric: tabular-nums;
  }
  small {
    max-width: calc(var(--block) - 4px);
    overflow: hidden;
    color: var(--muted);
    font-size: max(10.5px, 0.75em);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .block.rival {
    border-color: var(--warn);
    background: var(--warn-soft);
  }
  .block.stale {
    border: 2px dotted var(--bad);
    background: var(--bad-soft);
    color: var(--bad);
  }
  .stale small {
    color: inherit;
  }
  .stale b span {
    text-decoration: line-through;
  }
  .block.private {
    border: 2px dashed var(--accent);
    background: var(--accent-soft);
  }
  .block.next {
    border: 2px dashed var(--edge);
    color: var(--muted);
  }
  .selected {
    outline: 3px solid var(--accent);
    outline-offset: 2px;
  }
  button.block:focus-visible {
    border-radius: var(--radius-small);
    outline-style: dashed;
  }
  .depth {
    position: absolute;
    bottom: -14px;
    left: calc(50% - 11px);
    min-width: 22px;
    padding: 0 4px;
    border-radius: 11px;
    background: var(--accent);
    color: var(--on-accent);
    font-size: 12px;
    font-weight: 700;
    line-height: 20px;
    text-align: center;
  }
  .depth.none {
    background: var(--bad);
  }
  .node {
    display: flex;
    pointer-events: none;
    transition: translate 350ms;
  }
  .down :global(svg) {
    opacity: 0.55;
  }
  @media (forced-colors: active) {
    path {
      stroke: CanvasText;
    }
    .block.rival {
      border: 4px double;
    }
    .depth {
      outline: 1px solid;
    }
  }
</style>
