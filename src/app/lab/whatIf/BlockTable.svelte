<script lang="ts">
  import { whatIfText } from '#app/i18n/lab/whatIf'
  import Table from '#app/ui/Table.svelte'
  import { SIDES } from './divergence.ts'
  import type { Effect } from './effect.ts'

  /** Lists every block's proposer and time of finality in both runs. */
  let { effect }: { effect: Effect } = $props()
  const { table: text, sides } = whatIfText
</script>

<details open>
  <summary>{text.label}</summary>
  <Table label={text.label} columns={[text.block, sides.before, sides.now, text.difference]}>
    {#each effect.heights as row (row.height)}
      <tr>
        <th scope="row">#{row.height}</th>
        {#each SIDES as side (side)}
          {const { finalAt, proposer } = $derived(row[side])}
          <td>{finalAt === null ? text.open : text.final(effect.runs.now.trace.room.names[proposer!]!, finalAt)}</td>
        {/each}
        <td>{text.shift(row.before.finalAt, row.now.finalAt)}</td>
      </tr>
    {/each}
  </Table>
</details>
