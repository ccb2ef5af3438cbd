/** Works out why a transaction has just left the mempool without becoming final. */
import type { DroppedTransaction } from '#shared/chain/lookups'
import type { BlockEntry } from '#core/chain/blockTree'
import { nextContext, transactionRules } from '#core/chain/execute'
import { equalBytes } from '#core/encoding/bytes'
import type { Failure } from '#core/result'
import type { Transaction } from '#core/schema'
import { beginBlock } from '#core/state/blockStart'
import { TX_HEARTBEAT } from '#core/transactions/dispatcher'
import type { NodeCore } from '../../full/nodeCore.ts'
import { idOf } from '../../transactions/journal.ts'

export type Drop = Pick<DroppedTransaction, 'reason' | 'message' | 'replacedBy'>

const MESSAGES = {
  replaced: 'A transaction with the same nonce and a higher fee replaced it.',
  'nonce-used': 'A different transaction with the same nonce is final. Sign it again with a new nonce.',
  evicted: 'The mempool was full. Send it again later, or sign it again with a higher fee.',
  expired: 'The heartbeat names a block that is too old or was abandoned. Send a new one.',
  'insufficient-balance': 'The sender can no longer pay the amount and the fee.'
}

const drop = (reason: keyof typeof MESSAGES, by?: Transaction): Drop => ({
  reason,
  message: MESSAGES[reason],
  replacedBy: by === undefined ? null : idOf(by)
})

/** Whether a final transaction has used this nonce. */
export const isNonceUsed = (core: NodeCore, { sender, nonce }: Pick<Transaction, 'sender' | 'nonce'>): boolean =>
  (core.tree.final.state!.agent(sender)?.nonce ?? 0) > nonce

/** The end of the node's current branch: the head, unless it does not descend from the final block. */
export function tipOf(core: NodeCore): BlockEntry {
  const head = core.head()
  return head.state !== null && core.tree.isAncestor(core.tree.final, head) ? head : core.tree.final
}

/** @param finals the blocks that became final in the step that removed the transaction */
export function dropReason(core: NodeCore, transaction: Transaction, finals: readonly BlockEntry[]): Drop {
  const { mempool } = core
  const isRival = ({ nonce, sender }: Transaction): boolean =>
    nonce === transaction.nonce && equalBytes(sender, transaction.sender)
  if (isNonceUsed(core, transaction))
    return drop('nonce-used', finals.flatMap(block => block.transactions ?? []).find(isRival))
  const rival = mempool.of(transaction.sender).find(isRival)
  if (finals.length === 0 && rival !== undefined) return drop('replaced', rival)
  if (finals.length === 0 && mempool.size >= mempool.capacity) return drop('evicted')
  const failure = checkInTurn(core, transaction)
  if (failure?.code === 'insufficient-balance') return drop(failure.code)
  if (transaction.kind === TX_HEARTBEAT && (failure === null || failure.code.endsWith('-heartbeat')))
    return drop('expired')
  const missing = mempool.nextNonce(transaction.sender, tipOf(core).state!.agent(transaction.sender)?.nonce ?? 0)
  if (failure === null && finals.length > 0 && missing < transaction.nonce)
    return {
      ...drop('expired'),
      message: `No transaction with nonce ${missing} arrived. Send that one, then this one again.`
    }
  if (failure === null) return rival === undefined ? drop('evicted') : drop('replaced', rival)
  const detail = failure.detail === '' ? '' : `: ${failure.detail}`
  return { reason: 'invalid', message: `It is no longer valid (${failure.code})${detail}.`, replacedBy: null }
}

/** Checks a transaction at the tip, after the sender's pending transactions with lower nonces. */
function checkInTurn(core: NodeCore, transaction: Transaction): Failure | null {
  const { sender } = transaction
  const { check, apply } = transactionRules(core.rules)
  const tip = tipOf(core)
  const state = beginBlock(tip.state!, tip.hashBytes)
  const context = { ...nextContext(core.rules, tip.state!, tip.hashBytes), state }
  const checkAtOwnNonce = (next: Transaction): Failure | null => {
    if (state.agent(sender) !== null) state.update(sender, { nonce: next.nonce })
    return check(context, next)
  }
  const first = state.agent(sender)?.nonce ?? 0
  const earlier = core.mempool.of(sender).filter(({ nonce }) => nonce >= first && nonce < transaction.nonce)
  for (const other of earlier.sort((a, b) => a.nonce - b.nonce))
    if (checkAtOwnNonce(other) === null) apply(context, other)
  return checkAtOwnNonce(transaction)
}
