<script lang="ts">
  import type { ChainTrace } from '#shared/lab/longestChain'
  import { labText } from '#app/i18n/lab/lab'
  import { chainText } from '#app/i18n/lab/longestChain'
  import Table from '#app/ui/Table.svelte'
  import { displayedStatus, type ChainMoment } from './chainStats.ts'

  /** The text alternative to the block tree. It lists every block mined so far, newest first. */
  let { trace, moment }: { trace: ChainTrace; moment: ChainMoment } = $props()

  const { table: text } = chainText
  const status = $derived(displayedStatus(trace, moment))
  let isOpen = $state(false)
</script>

<details bind:open={isOpen}>
  <summary>{text.open}</summary>
  {#if isOpen}
    <Table label={text.open} columns={text.columns}>
      {#each trace.blocks.slice(1, moment.status.length).reverse() as { id, height, miner, minedAt, parent } (id)}
        <tr>
          <th scope="row">#{height}</th>
          <td>{trace.names[miner]}</td>
          <td>{labText.time(minedAt)}</td>
          <td>{text.parent(height - 1, trace.names[trace.blocks[parent]!.miner])}</td>
          <td>{chainText.tree.status[status[id]!]}</td>
        </tr>
      {/each}
    </Table>
  {/if}
</details>
