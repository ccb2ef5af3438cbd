/**
 * The transaction rule for public interactions between two agents. Supporting or opposing an agent
 * changes the sender's trust in that agent. Paying an agent raises that agent's trust in the
 * sender.
 */
import { equalBytes } from '../encoding/bytes.ts'
import { assert } from '../result.ts'
import { SocialPayload } from '../schema.ts'
import { recordDrama } from '../state/drama.ts'
import { reject } from './rule.ts'
import type { PayloadOf, Rule } from './rule.ts'
import { adjustTrust, TRUST_DELTA } from '../state/trust.ts'

/**
 * The codes of the social actions that this rule treats specially. Each is a position in
 * `SOCIAL_KINDS`, counted from 1.
 */
export const SOCIAL_SUPPORT = 1
export const SOCIAL_OFFER = 3
export const SOCIAL_KINDS = ['support', 'oppose', 'offer'] as const

/**
 * The payment that raises the recipient's trust in the payer by one point, in thousandths of a
 * unit. The maximum of 200 points costs ten units, a tenth of a new agent's starting balance.
 */
const PRICE_PER_TRUST_POINT = 50n

export const social: Rule<PayloadOf<typeof SocialPayload>> = {
  payload: SocialPayload,
  shape({ kind, amount }) {
    if (kind < SOCIAL_SUPPORT || kind > SOCIAL_OFFER)
      return reject('bad-interaction', `unknown interaction kind ${kind}`)
    return (kind === SOCIAL_OFFER) === amount > 0n
      ? null
      : reject('bad-interaction', 'an offer needs an amount, and other interactions must not have one')
  },
  check({ state }, transaction, { to, amount }, sender) {
    assert(sender !== null, 'the sender must be registered')
    if (equalBytes(to, transaction.sender)) return reject('bad-interaction', 'an agent cannot interact with itself')
    if (state.agent(to) === null) return reject('bad-recipient', 'the recipient is not registered')
    return sender.balance < amount + transaction.fee ? reject('insufficient-balance') : null
  },
  apply({ state, height }, transaction, { to, kind, amount }) {
    const from = state.positionOf(transaction.sender)
    const other = state.positionOf(to)
    const sender = state.agent(transaction.sender)
    const recipient = state.agent(to)
    assert(
      from !== null && other !== null && sender !== null && recipient !== null,
      'the transaction must have passed its check'
    )
    if (kind !== SOCIAL_OFFER) {
      adjustTrust(state, from, other, kind === SOCIAL_SUPPORT ? TRUST_DELTA.support : TRUST_DELTA.oppose, height)
      return
    }
    state.update(transaction.sender, { balance: sender.balance - amount })
    state.update(to, { balance: recipient.balance + amount })
    const bought = amount / PRICE_PER_TRUST_POINT
    adjustTrust(
      state,
      other,
      from,
      bought > BigInt(TRUST_DELTA.offerPaid) ? TRUST_DELTA.offerPaid : Number(bought),
      height
    )
    recordDrama(state, 'bribe', height, [transaction.sender, to])
  }
}
