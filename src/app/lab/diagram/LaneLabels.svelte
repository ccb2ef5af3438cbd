<script lang="ts">
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { CROWDED_NODE_COUNT, type Layout } from './layout.ts'

  /**
   * Labels the start of each lane with its node's avatar and name. If time runs downwards, there is
   * room for only one of the two, and the name is preferred.
   */
  let { layout, names }: { layout: Layout; names: readonly string[] } = $props()

  /** The largest size of a label's avatar. */
  const MAX_AVATAR_PX = 22

  /** Lanes that are at least this far apart have room for a short name above each. */
  const NAMED_GAP_PX = 26
  /** Evenly spaced lanes need more, because a name cannot use a wider gap on its other side. */
  const EVEN_NAMED_GAP_PX = 44

  /** A name may use the space up to the middle between its lane and each neighbouring lane. */
  function spanOf(i: number): { left: number; width: number; before: number } {
    const [previous, own, next] = [i - 1, i, i + 1].map(place => layout.lanes[layout.order[place] ?? -1])
    const left = previous === undefined ? 0 : (previous + own!) / 2
    const right = next === undefined ? layout.width : (own! + next) / 2
    return { left, width: right - left, before: own! - left }
  }

  const space = $derived(layout.laneGap * layout.labelColumns)
  const size = $derived(Math.min(layout.isTall ? layout.start - 1 : MAX_AVATAR_PX, space - 1))
  const columnWidth = $derived(layout.start / layout.labelColumns)
</script>

{#if size > 0}
  <div class="lanes" aria-hidden="true" style:--size="{size}px">
    {#each layout.order as node, i (node)}
      {#if layout.isTall && layout.laneGap >= (names.length < CROWDED_NODE_COUNT ? NAMED_GAP_PX : EVEN_NAMED_GAP_PX)}
        {const { left, width, before } = $derived(spanOf(i))}
        <span class="name" style:left="{left}px" style:width="{width}px">
          <i style:flex="0 {width / before} {before}px"></i><b class="truncate" dir="auto">{names[node]}</b><i
            style:flex="0 {width / (width - before)}
            {width - before}px"
          ></i>
        </span>
      {:else if layout.isTall}
        <span class="head" style:left="{layout.lanes[node]}px">
          <Avatar publicKey={String(node)} size="{size}px" />
        </span>
      {:else}
        <span
          style:top="{layout.lanes[node]}px"
          style:left="{(i % layout.labelColumns) * columnWidth}px"
          style:width="{columnWidth - 4}px"
        >
          <Avatar publicKey={String(node)} size="{size}px" /><b class="truncate" dir="auto">{names[node]}</b>
        </span>
      {/if}
    {/each}
  </div>
{/if}

<style>
  span {
    position: absolute;
    display: flex;
    align-items: center;
    gap: 6px;
    font-size: clamp(10px, var(--size) * 0.8, 14px);
    line-height: 1.2;
    translate: 0 -50%;
    pointer-events: none;
  }
  span > :global(svg) {
    flex: none;
  }
  .head {
    top: 0;
    translate: -50% 0;
  }
  /* Both spacers shrink by the same amount, which centres the name on its lane while it fits. */
  .name {
    top: 0;
    gap: 0;
    font-size: 0.75rem;
    translate: none;
  }
  .name b {
    flex: none;
    max-width: 100%;
  }
</style>
