<script lang="ts">
  import type { LabScript } from '#shared/lab/lab'
  import { labText } from '#app/i18n/lab/lab'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { partitionAt } from '../moment.ts'
  import { votersAt } from '../voters.ts'
  import { CROWDED_NODE_COUNT, dividerOf, type Layout } from './layout.ts'

  /** Shows the voters on each side of a partition, with an empty seat for every missing vote. */
  let { layout, script, at, quorum }: { layout: Layout; script: LabScript; at: number; quorum: number } = $props()

  /** On a phone, the sides stand on the future lanes, which must be at least this long. */
  const MIN_FUTURE_PX = 50

  const hasRoom = $derived(!layout.isTall || layout.height - layout.to >= MIN_FUTURE_PX)
  const partition = $derived(hasRoom ? partitionAt(script, at) : null)
  const divider = $derived(partition === null ? null : dividerOf(layout, partition.left))
  /** The upper or left side comes first. */
  const sides = $derived.by(() => {
    const { sides: both } = votersAt(script, at)
    return partition?.left.includes(layout.order[0]!) ? both : both.toReversed()
  })
</script>

{#if divider !== null}
  {#each sides as voters, i (i)}
    <p
      class={{ first: i === 0, tall: layout.isTall, enough: voters.length >= quorum }}
      style:top="{layout.isTall ? layout.to : divider.lanes}px"
    >
      {#if layout.nodes.length < CROWDED_NODE_COUNT}
        {#each voters as node (node)}<Avatar publicKey={String(node)} size={layout.isTall ? '14px' : '24px'} />{/each}
        {#each { length: Math.max(0, quorum - voters.length) }, seat (seat)}<span></span>{/each}
      {/if}
      <b>{labText.side(voters.length, quorum)}</b>
    </p>
  {/each}
{/if}

<style>
  p {
    position: absolute;
    right: 0;
    display: flex;
    align-items: center;
    gap: 4px;
    padding: 4px 12px 4px 8px;
    border: 1px solid var(--edge);
    border-radius: 99px;
    background: var(--card);
    color: var(--warn);
    font-size: var(--step-small);
    translate: 0 10px;
    pointer-events: none;
  }
  .first {
    translate: 0 calc(-100% - 10px);
  }
  .enough {
    color: var(--good);
  }
  span {
    width: 24px;
    height: 24px;
    border: 1.5px dashed var(--edge);
    border-radius: 50%;
  }
  b {
    margin-inline-start: 4px;
  }
  .tall {
    flex-wrap: wrap;
    gap: 0 3px;
    width: min-content;
    padding: 2px 6px 1px;
    border-radius: 8px;
    font-size: 0.6875rem;
    line-height: 1.2;
    translate: 0 4px;
  }
  .tall.first {
    right: auto;
    left: 0;
  }
  .tall span {
    width: 14px;
    height: 14px;
  }
  .tall b {
    margin: 0;
    white-space: nowrap;
  }
</style>
