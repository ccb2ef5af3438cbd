<script lang="ts">
  import type { MiningStatus } from '../../../bridge/views/production'
  import { miningText as m } from '../../i18n/mining'
  import { useApp } from '../../shell/appContext'
  import { familyText } from '../../ui/familyText'
  import Table from '../../ui/Table.svelte'
  import { diagnoseDelivery } from './miningStats'
  import { blockHref } from '../../shell/routes'

  /**
   * Lists this node's recent turns to propose, newest first, and suggests causes if its blocks do
   * not seem to reach other nodes.
   */
  let { mining }: { mining: MiningStatus } = $props()
  const { session } = useApp()
  const blockDeliveries = $derived(session.node.info?.deliveries.announce)
  const ranksDecide = $derived(familyText(session.node.rules).places)
  const causes = $derived(diagnoseDelivery(mining, session.node.peers, session.node.info?.relays ?? [], ranksDecide))
</script>

<section class="card" aria-label={m.claims.heading}>
  <h2>{m.claims.heading}</h2>
  {#if mining.claims_total > 0}<p class="muted">{m.claims.totals(mining.claims_total, mining.blocks_produced)}</p>{/if}
  {#if blockDeliveries && blockDeliveries.messages > 0}<p class="muted">{m.claims.handed(blockDeliveries)}</p>{/if}
  {#each causes as cause (cause)}<p role="status">{m.claims.undelivered[cause]}</p>{/each}
  {#if mining.recent_claims.length === 0}
    <p class="muted">{m.claims.none}</p>
  {:else}
    <Table label={m.claims.heading} columns={Object.values(m.claims.columns)}>
      {#each mining.recent_claims as [height, claim] (`${height}/${claim.tip_hash}`)}
        <tr>
          <td><a href={blockHref(height)}>#{height}</a></td>
          <td>{m.backup(claim.slot_idx)}</td>
          <td
            >{m.claims.outcomes[claim.status]}{#if claim.reason !== null}<span class="muted small"
                >{` (${claim.reason})`}</span
              >{/if}</td
          >
        </tr>
      {/each}
    </Table>
    {#if ranksDecide}<p class="muted small">{m.claims.lostAsBackup}</p>{/if}
  {/if}
</section>

<style>
  a {
    display: inline-block;
    padding-block: var(--gap-1);
  }
</style>
