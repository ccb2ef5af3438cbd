<script module lang="ts">
  /** The width of one column (lane) of the block tree: a 44 px touch target plus a gap. */
  export const LANE_PX = 50
</script>

<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { blockText, chainText } from '../../i18n/chain/chain.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import { clockTime } from '../../i18n/format.ts'
  import type { ProposerRanking } from '../../session/proposerRanking.ts'
  import { displayStatus, STATUS_ICON, hasVoteCounts } from './blockStatus.ts'
  import { statusText } from './blockStatusText.ts'
  import type { TreeCell, TreeRow } from './treeLayout.ts'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import { isolate } from '#core/text/direction'

  /**
   * Draws the block tree with each child above its parent, newest first. Lane 0 holds the head's
   * chain, and forks are to its right.
   */
  let {
    rows,
    lanes,
    lines,
    me
  }: { rows: readonly TreeRow[]; lanes: number; lines: ReadonlyMap<number, ProposerRanking>; me: string | null } =
    $props()

  const ROW_PX = 64

  /** Returns the SVG path from the centre of a block down to its parent in the next row. */
  function edgePath(cell: TreeCell): string {
    const x = cell.lane * LANE_PX + LANE_PX / 2
    const parent = (cell.parentLane ?? cell.lane) * LANE_PX + LANE_PX / 2
    return `M${x} ${ROW_PX / 2}C${x} ${ROW_PX} ${parent} ${ROW_PX} ${parent} ${ROW_PX * 1.5}`
  }
</script>

<ol class="tree">
  {#each rows as row (row.height)}
    {const main = $derived(row.cells.find(cell => cell.main))}
    <li style:height="{ROW_PX}px">
      <span class="height">#{row.height}</span>
      <div class="lanes" style:width="{lanes * LANE_PX}px">
        <svg width={lanes * LANE_PX} height={ROW_PX} aria-hidden="true">
          {#each row.cells as cell (cell.block.hash)}
            {#if cell.parentLane !== null}
              <path class={{ main: cell.main, stale: cell.block.status === 'stale' }} d={edgePath(cell)} />
            {/if}
          {/each}
        </svg>
        {#each row.cells as cell (cell.block.hash)}
          {const status = $derived(displayStatus(cell.block, lines.get(row.height)?.candidates))}
          <a
            class="block-frame"
            href={blockHref(cell.block.hash)}
            data-status={status}
            data-mine={me === cell.block.proposer}
            style:left="{cell.lane * LANE_PX + (LANE_PX - 44) / 2}px"
            aria-label="{commonText.block(row.height)}, {isolate(cell.block.proposerName)}, {statusText(
              cell.block,
              status
            )}"
            title="{isolate(cell.block.proposerName)}, {statusText(cell.block, status)}"
          >
            <Avatar publicKey={cell.block.proposer} size="18px" /><span
              class="sign"
              data-status={status}
              aria-hidden="true"
            >
              {STATUS_ICON[status]}
            </span>
          </a>
        {/each}
      </div>
      <p class="about">
        {#if main}
          <strong translate="no" dir="auto">{main.block.proposerName}</strong>
          <span class="muted">
            {statusText(main.block, main.block.status)}{#if row.hidden > 0}
              ,
              <span aria-hidden="true">
                {chainText.hidden(row.hidden)}
              </span><span class="visually-hidden">{chainText.hiddenLabel(row.hidden, row.height)}</span>
            {/if}
          </span>
          <span class="more muted">
            {hasVoteCounts(main.block) ? blockText.weight(main.block.notarisedWeight, main.block.totalWeight) : ''}
          </span>
          <span class="more muted">
            {main.block.transactions === null ? '' : chainText.transactions(main.block.transactions)}
          </span>
          <span class="more muted time">{clockTime(main.block.timestamp)}</span>
        {/if}
      </p>
    </li>
  {/each}
</ol>

<style>
  .tree {
    overflow-x: clip;
  }
  li {
    display: grid;
    grid-template-columns: minmax(2.75rem, max-content) max-content minmax(0, 1fr);
    align-items: center;
    gap: var(--gap-2);
  }
  .height {
    color: var(--muted);
    font-variant-numeric: tabular-nums;
    font-weight: 600;
  }
  .lanes {
    position: relative;
    height: 100%;
  }
  svg {
    position: absolute;
    inset: 0;
    overflow: visible;
  }
  path {
    fill: none;
    stroke: var(--edge);
    stroke-width: 2;
  }
  path.main {
    stroke: var(--accent);
    stroke-width: 3;
  }
  path.stale {
    stroke-dasharray: 3 4;
  }
  li:last-child path {
    display: none;
  }
  a {
    position: absolute;
    top: 10px;
    display: grid;
    place-items: center;
    width: 44px;
    height: 44px;
  }
  a.block-frame {
    position: absolute;
    background: var(--card);
  }
  a:hover {
    background: var(--accent-soft);
  }
  .sign {
    position: absolute;
    inset: auto 2px 0 auto;
    color: var(--muted);
    font-size: 0.7rem;
    font-weight: 800;
    line-height: 1.1;
  }
  .sign[data-status='final'] {
    color: var(--good);
  }
  .sign[data-status='fault'] {
    color: var(--bad);
  }
  .about {
    display: grid;
    grid-template-columns: minmax(7rem, 1.4fr) 1.2fr 1fr 1fr auto;
    gap: var(--gap-3);
    font-variant-numeric: tabular-nums;
  }
  .about > * {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  @media (max-width: 719px) {
    .more {
      display: none;
    }
    .about {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
      line-height: 1.3;
      font-size: var(--step-small);
    }
  }
</style>
