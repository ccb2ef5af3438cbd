/** Transaction rules for transfers, deposits and withdrawals. */
import { equalBytes } from '../../bytes'
import { lastVoteHeight } from '../../consensus/validatorSet'
import { EVIDENCE_WINDOW } from '../../limits'
import { assert } from '../../result'
import { AGENT_LEFT, DepositPayload, TransferPayload } from '../../schema'
import { refuse } from '../rule'
import type { PayloadOf, Rule } from '../rule'

export const transfer: Rule<PayloadOf<typeof TransferPayload>> = {
  payload: TransferPayload,
  check({ state }, transaction, payload, sender) {
    assert(sender !== null, 'checked by the caller')
    if (payload.amount === 0n) return refuse('bad-amount', 'nothing to send')
    if (equalBytes(payload.to, transaction.sender)) return refuse('bad-recipient', 'sender and recipient are the same')
    if (state.agent(payload.to) === null) return refuse('bad-recipient', 'the recipient is not registered')
    if (sender.balance < payload.amount + transaction.fee) return refuse('insufficient-balance')
    return null
  },
  apply({ state }, transaction, payload) {
    const sender = state.agent(transaction.sender)
    const recipient = state.agent(payload.to)
    assert(sender !== null && recipient !== null, 'checked')
    state.update(transaction.sender, { balance: sender.balance - payload.amount })
    state.update(payload.to, { balance: recipient.balance + payload.amount })
  }
}

/**
 * Moves funds into the deposit, which is forfeited on misbehaviour. Adding to a deposit resets its
 * age.
 */
export const deposit: Rule<PayloadOf<typeof DepositPayload>> = {
  payload: DepositPayload,
  check(_context, transaction, { amount }, sender) {
    assert(sender !== null, 'checked by the caller')
    if (amount === 0n) return refuse('bad-amount', 'nothing to deposit')
    return sender.balance < amount + transaction.fee ? refuse('insufficient-balance') : null
  },
  apply({ state, height }, transaction, { amount }) {
    const sender = state.agent(transaction.sender)
    assert(sender !== null, 'checked')
    state.update(transaction.sender, { balance: sender.balance - amount, deposit: sender.deposit + amount, depositedAt: height })
  }
}

/**
 * Returns a deposit once its owner has left and the evidence window for its last possible vote has
 * passed.
 */
export const withdraw: Rule<PayloadOf<typeof DepositPayload>> = {
  payload: DepositPayload,
  check({ state, height, genesis }, _transaction, { amount }, sender) {
    assert(sender !== null, 'checked by the caller')
    if (amount === 0n || amount > sender.deposit) return refuse('bad-amount', 'the deposit is smaller')
    if (sender.status !== AGENT_LEFT) return refuse('still-active', 'leave first')
    const heldTo = lastVoteHeight(sender.lastHeartbeat, genesis) + EVIDENCE_WINDOW
    if (height <= heldTo) return refuse('too-early', `the deposit is held up to height ${heldTo}`)
    // The owner may still be a validator: a set stays active until another replaces it, and a
    // recovery checkpoint can name any agent.
    const votes = state.decidedSets().sets.some(set => set.some(({ publicKey }) => equalBytes(publicKey, sender.publicKey)))
    return votes ? refuse('too-early', 'its owner is still in a validator set') : null
  },
  apply({ state }, transaction, { amount }) {
    const sender = state.agent(transaction.sender)
    assert(sender !== null, 'checked')
    state.update(transaction.sender, { balance: sender.balance + amount, deposit: sender.deposit - amount })
  }
}
