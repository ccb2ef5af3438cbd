<script lang="ts">
  import type { MiningStatus } from '#shared/views/production'
  import { miningText } from '../../i18n/chain/mining.ts'
  import { proofLinkText } from '../../i18n/chain/proofLink.ts'
  import { useApp } from '../../session/appContext.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import { percent } from '../../i18n/format.ts'
  import { formatBalance } from '../../i18n/formatAmount.ts'
  import Table from '../../ui/Table.svelte'
  import { hasBacking } from '../backing/hasBacking.ts'
  import ProofLink from '../proofs/ProofLink.svelte'
  import { oddsOf, winShares, winnersOf } from './miningStats.ts'

  /** Lists each proposer's share of the recent blocks and its balance, and gives this node's odds. */
  let { mining }: { mining: MiningStatus } = $props()
  const { session } = useApp()
  const text = miningText.history
  const { chain, agents, status } = $derived(session.node)
  const wins = $derived(chain === null ? [] : winnersOf(chain))
  /** Where members take turns on a committee, most have won nothing and are left out. */
  const shares = $derived(
    winShares(wins, agents).filter(({ blocks, mine }) => blocks > 0 || mine || !status?.committee)
  )
  /** The odds assume equal chances. */
  const odds = $derived(hasBacking(status) ? null : oddsOf(mining, wins, status?.room.blockIntervalMs ?? 0))
  const winsSinceStart = $derived(mining.winning_slots.reduce((sum, count) => sum + count, 0))
</script>

{#if wins.length > 0}
  <h3>{text.heading(wins.length)}</h3>
  <Table label={text.heading(wins.length)} columns={Object.values(text.columns)}>
    {#each shares as { publicKey, name, mine, ...share } (publicKey)}
      <tr>
        <td><AgentLabel {publicKey} {name} {mine} /></td>
        <td>{share.blocks} <span class="muted small">({percent(share.percent * 10)})</span></td>
        <td>{share.blocksFinal}</td>
        <td>
          {formatBalance(share.balance)}<ProofLink subject="agent/{publicKey}" what={proofLinkText.balanceOf(name)} />
        </td>
      </tr>
    {/each}
  </Table>
  <p class="muted small">
    {#if odds !== null}
      {text.odds(odds.pool, odds.everyMs)} {text.dry(odds.blocksSinceWin, odds.waitProbabilityPercent)}
    {/if}
    {#if winsSinceStart > 0}{text.ranks(mining.winning_slots[0] ?? 0, winsSinceStart)}{/if}
  </p>
{/if}

<style>
  td {
    white-space: nowrap;
  }
</style>
