/** Tries out transactions for a light node, which has no state to check them against. The mempool does not change. */
import { utf8 } from '#core/encoding/bytes'
import type { Transaction } from '#core/schema'
import { TX_REGISTER } from '#core/transactions/dispatcher'
import type { RehearsalReply } from '#core/transactions/rehearsalSchema'
import type { NodeContext } from '../base/nodeContext.ts'
import { agentsNamedIn } from '../storage/blockSubjects.ts'
import { byNonce } from '../transactions/pendingTransactions.ts'
import { Rehearsal } from '../transactions/rehearsal.ts'

type Chain = Pick<NodeContext, 'mempool' | 'rules' | 'tip' | 'tree'>

/** @param transactions one sender's, in nonce order */
export function rehearsalReply(chain: Chain, transactions: readonly Transaction[]): RehearsalReply {
  const earlier = [...pendingRegistrations(chain, transactions), ...pendingBefore(chain, transactions[0])]
  const rehearsal = new Rehearsal(chain, earlier)
  const codes = transactions.map(transaction => utf8(rehearsal.try(transaction)?.code ?? ''))
  return { finalHeight: chain.tree.final.height, codes }
}

/** A payment to a newcomer is valid if the newcomer's registration is on its way. */
function pendingRegistrations({ mempool }: Chain, transactions: readonly Transaction[]): Transaction[] {
  const pending = transactions.flatMap(agentsNamedIn).flatMap(key => mempool.of(key))
  return pending.filter(({ kind }) => kind === TX_REGISTER)
}

/** A long backlog needs several requests, and a later part may depend on an earlier one. */
function pendingBefore({ mempool }: Chain, first: Transaction | undefined): Transaction[] {
  if (first === undefined) return []
  const earlier = mempool.of(first.sender).filter(({ nonce }) => nonce < first.nonce)
  return earlier.sort(byNonce)
}
