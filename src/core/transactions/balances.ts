/** Transaction rules for transfers, deposits and withdrawals. */
import { equalBytes } from '../encoding/bytes.ts'
import { lastVoteHeight } from '../consensus/validatorSet.ts'
import { EVIDENCE_WINDOW } from '../limits.ts'
import { assert } from '../result.ts'
import { AGENT_LEFT, DepositPayload, TransferPayload } from '../schema.ts'
import type { Transaction } from '../schema.ts'
import { reject } from './rule.ts'
import type { PayloadOf, Rejection, Rule, TransactionContext } from './rule.ts'

/**
 * Checks a transfer, or a deposit, which has no recipient.
 * @param state a light node has none, so it cannot tell whether the recipient is registered
 */
export function spendingRejection(
  { sender, fee }: Transaction,
  { amount, to }: { amount: bigint; to?: Uint8Array },
  balance: bigint,
  state?: TransactionContext['state']
): Rejection | null {
  if (amount === 0n) return reject('bad-amount', 'the amount must be greater than zero')
  if (to && equalBytes(to, sender)) return reject('bad-recipient', 'sender and recipient are the same')
  if (to && state?.agent(to) === null) return reject('bad-recipient', 'the recipient is not registered')
  return balance < amount + fee ? reject('insufficient-balance') : null
}

export const transfer: Rule<PayloadOf<typeof TransferPayload>> = {
  payload: TransferPayload,
  check({ state }, transaction, payload, sender) {
    assert(sender !== null, 'the sender must be registered')
    return spendingRejection(transaction, payload, sender.balance, state)
  },
  apply({ state }, transaction, payload) {
    const sender = state.agent(transaction.sender)
    const recipient = state.agent(payload.to)
    assert(sender !== null && recipient !== null, 'the transaction must have passed its check')
    state.update(transaction.sender, { balance: sender.balance - payload.amount })
    state.update(payload.to, { balance: recipient.balance + payload.amount })
  }
}

/**
 * Moves funds from the sender's balance into its deposit. A deposit is forfeited on misbehaviour.
 * Adding funds resets the deposit's age.
 */
export const deposit: Rule<PayloadOf<typeof DepositPayload>> = {
  payload: DepositPayload,
  check(_context, transaction, payload, sender) {
    assert(sender !== null, 'the sender must be registered')
    return spendingRejection(transaction, payload, sender.balance)
  },
  apply({ state, height }, transaction, { amount }) {
    const sender = state.agent(transaction.sender)
    assert(sender !== null, 'the transaction must have passed its check')
    state.update(transaction.sender, {
      balance: sender.balance - amount,
      deposit: sender.deposit + amount,
      depositedAt: height
    })
  }
}

/**
 * Pays a deposit back to its owner. The owner must have left the room. Any vote that the owner
 * could have cast must also be too old to serve as evidence of misbehaviour.
 */
export const withdraw: Rule<PayloadOf<typeof DepositPayload>> = {
  payload: DepositPayload,
  check({ state, height, genesis }, _transaction, { amount }, sender) {
    assert(sender !== null, 'the sender must be registered')
    if (amount === 0n || amount > sender.deposit)
      return reject('bad-amount', 'the amount must be greater than zero and must not exceed the deposit')
    if (sender.status !== AGENT_LEFT)
      return reject('still-active', 'the agent must leave before it withdraws its deposit')
    const lockedUntil = lastVoteHeight(sender.lastHeartbeat, genesis) + EVIDENCE_WINDOW
    if (height <= lockedUntil)
      return reject('too-early', `the deposit is locked until height ${lockedUntil} has passed`)
    // An owner that has left may still be a validator. A validator set stays active until another
    // replaces it, and a recovery checkpoint can name any agent.
    const isValidator = state
      .decidedSets()
      .sets.some(set => set.some(({ publicKey }) => equalBytes(publicKey, sender.publicKey)))
    return isValidator ? reject('too-early', 'the owner of the deposit is still in a validator set') : null
  },
  apply({ state }, transaction, { amount }) {
    const sender = state.agent(transaction.sender)
    assert(sender !== null, 'the transaction must have passed its check')
    state.update(transaction.sender, { balance: sender.balance + amount, deposit: sender.deposit - amount })
  }
}
