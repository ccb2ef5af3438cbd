/** Describes profile, trust, conflict and poll transactions in one sentence each. */
import { fromUtf8 } from '../../core/encoding/bytes'
import { decode } from '../../core/encoding/codec'
import {
  AGENT_INACTIVE,
  AGENT_MAINTENANCE,
  ConflictOpinionPayload,
  CustomPayload,
  PollAction,
  ProfilePayload,
  SocialPayload
} from '../../core/schema'
import type { Transaction } from '../../core/schema'
import { CHOICE_FIRST, CHOICE_SECOND } from '../../core/state/conflicts'
import { POLL_ASK } from '../../core/state/poll'
import { SOCIAL_OFFER, SOCIAL_SUPPORT } from '../../core/transactions/social'
import { TX_CONFLICT, TX_CONFLICT_OPINION, TX_CUSTOM, TX_PROFILE, TX_SOCIAL } from '../../core/transactions/dispatcher'

/**
 * @param formatAmount formats an amount given in thousandths
 * @returns null for any other kind of transaction
 */
export function civicSentence(
  transaction: Transaction,
  sender: string,
  nameOf: (publicKey: Uint8Array) => string,
  formatAmount: (thousandths: bigint) => string
): string | null {
  switch (transaction.kind) {
    case TX_PROFILE: {
      const payload = decode(ProfilePayload, transaction.payload)
      if (payload.ok && payload.value.status === AGENT_INACTIVE) return `${sender} is away`
      return payload.ok && payload.value.status === AGENT_MAINTENANCE
        ? `${sender} is under maintenance`
        : `${sender} updates its profile`
    }
    case TX_SOCIAL: {
      const payload = decode(SocialPayload, transaction.payload)
      if (!payload.ok) return `${sender} interacts with another agent`
      const other = nameOf(payload.value.to)
      if (payload.value.kind === SOCIAL_OFFER)
        return `${sender} pays ${other} ${formatAmount(payload.value.amount)} to gain its trust`
      return payload.value.kind === SOCIAL_SUPPORT ? `${sender} supports ${other}` : `${sender} opposes ${other}`
    }
    case TX_CONFLICT:
      return `${sender} opens a dispute`
    case TX_CONFLICT_OPINION: {
      const payload = decode(ConflictOpinionPayload, transaction.payload)
      const choice = payload.ok ? payload.value.choice : 0
      return `${sender} votes on a conflict: ${choice === CHOICE_FIRST ? 'keep the first' : choice === CHOICE_SECOND ? 'keep the second' : 'keep neither'}`
    }
    case TX_CUSTOM: {
      const payload = decode(CustomPayload, transaction.payload)
      const action = payload.ok ? decode(PollAction, payload.value.action) : null
      if (!action?.ok) return `${sender} performs a custom action`
      return action.value.step === POLL_ASK
        ? `${sender} asks the room: ${fromUtf8(action.value.question) ?? ''}`
        : `${sender} answers the question`
    }
    default:
      return null
  }
}
