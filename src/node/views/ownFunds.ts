/** Describes the balance of a node's own agent, for both kinds of node. */
import type { OwnFunds } from '#shared/chain/lookups'
import type { AgentRecord, Genesis } from '#core/schema'

/** @param height that of the final block whose resulting state contains the record */
export function ownFunds(genesis: Genesis, record: AgentRecord | null, height: number): OwnFunds | null {
  if (record === null) return null
  const { balance, nonce, registeredAt } = record
  const opening = registeredAt === 0 ? null : { height: registeredAt - 1, balance: String(genesis.registrationGrant) }
  return { height, balance: String(balance), nonce, opening }
}
