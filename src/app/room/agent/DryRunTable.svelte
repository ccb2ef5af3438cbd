<script lang="ts">
  import { SCRIPT_MEMORY_BYTES } from '#agent/script/view'
  import type { DryRunRow } from '#shared/views/agents'
  import { agentText } from '../../i18n/agent/agent.ts'
  import { percent } from '../../i18n/format.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import './stackedTable.css'

  /** Shows what the agent's script would have decided at past heights. */
  let { rows, ongoto }: { rows: readonly DryRunRow[]; ongoto: (line: number) => void } = $props()
  const column = agentText.dryRunColumn
</script>

<!-- A region that scrolls must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll-x stacked-table" role="group" aria-label={agentText.dryRun} tabindex="0">
  <table>
    <thead>
      <tr>
        {#each Object.values(column) as title (title)}<th scope="col">{title}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as row (row.height)}
        <tr>
          <td><a href={blockHref(row.hash)}>#{row.height}</a></td>
          <td class="small muted" data-label={column.saw}>{agentText.saw(row.waiting, row.proposer, row.mine)}</td>
          <td class={{ none: row.decision === null }} data-label={column.decision}>
            {row.decision === null ? agentText.noDecision : agentText.decided(row.decision)}
          </td>
          <td class="small why">
            {#if row.problem !== null}
              <span class="problem">{row.problem}</span>
              {#if row.line !== null}
                {const line = $derived(row.line)}
                <button class="link" type="button" onclick={() => ongoto(line)}>
                  {agentText.line(line)}
                </button>
              {/if}
            {:else}
              {row.decision?.note}
            {/if}
          </td>
          <td data-label={column.fuel}>{percent(row.fuelMilli)}</td>
          <td data-label={column.memory}>{percent(Math.round((1000 * row.memoryBytes) / SCRIPT_MEMORY_BYTES))}</td>
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .scroll-x {
    max-height: 24rem;
    overflow-y: auto;
  }
  thead th {
    position: sticky;
    top: 0;
    background: var(--card);
  }
  a {
    display: inline-block;
    min-height: 24px;
    min-width: 24px;
  }
  .none {
    color: var(--bad);
    font-weight: 600;
  }
  td:nth-last-child(-n + 2) {
    white-space: nowrap;
  }
  .why {
    min-width: 12rem;
    overflow-wrap: anywhere;
  }
  .problem {
    color: var(--bad);
  }
  .link {
    padding: 0 var(--gap-1);
  }
</style>
