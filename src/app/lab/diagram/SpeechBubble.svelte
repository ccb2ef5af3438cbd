<script lang="ts">
  import { CROWDED_NODE_COUNT, type Layout } from './layout.ts'

  /** What a node says. The bubble stays inside the ring's band, which no panel covers. */
  let { layout, node, text }: { layout: Layout; node: number; text: string } = $props()

  /** The width that the longest text needs. */
  const WIDTH_PX = 104
  const PHONE_WIDTH_PX = 84
  /** On a phone, a ring with more nodes than this has no room for a bubble. */
  const MAX_PHONE_NODES = 5

  const { isTall, centre, nodes } = $derived(layout)
  const { x, y } = $derived(nodes[node]!)
  const offset = $derived(layout.avatarSize / 2 + 16)
  const side = $derived.by(() => {
    const isRight = x > centre.x
    const room = (isTall ? centre.x : centre.x - layout.from) - Math.abs(x - centre.x) - offset
    if (room >= (isTall ? PHONE_WIDTH_PX : WIDTH_PX)) return isRight ? 'right' : 'left'
    // The node's name takes the opposite side.
    return !isTall && y < centre.y - 4 ? 'below' : 'above'
  })
</script>

{#if nodes.length < CROWDED_NODE_COUNT && (!isTall || nodes.length <= MAX_PHONE_NODES)}
  <span
    class={[side, isTall && 'tight']}
    style:left="{x}px"
    style:top="{y}px"
    style:--offset="{offset}px"
    aria-hidden="true"
  >
    {text}
  </span>
{/if}

<style>
  span {
    position: absolute;
    padding: 3px 12px;
    border-radius: 14px;
    outline: 1px solid transparent;
    background: var(--text);
    color: var(--ground);
    font-size: var(--step-small);
    font-weight: 700;
    white-space: nowrap;
    pointer-events: none;
  }
  .tight {
    padding: 1px 8px;
    font-size: 0.75rem;
  }
  .left {
    translate: calc(-100% - var(--offset)) -50%;
  }
  .right {
    translate: var(--offset) -50%;
  }
  .above {
    translate: -50% calc(-100% - var(--offset));
  }
  .below {
    translate: -50% var(--offset);
  }
</style>
