/** Builds the transaction for an action of any custom kind. */
import type { ApiFailure } from '#shared/apiResult'
import { encode } from '#core/encoding/codec'
import { MAX_CUSTOM_ACTION_BYTES } from '#core/limits'
import { CustomPayload } from '#core/schema'
import type { PollAction } from '#core/schema'
import { fromJson } from '#core/state/customJson'
import type { CustomKind } from '#core/state/customKind'
import { CUSTOM_KINDS } from '#core/state/customRegistry'
import { namesAPoll, poll, POLL_ANSWER } from '#core/state/poll'
import { TX_CUSTOM } from '#core/transactions/dispatcher'
import type { Intent } from '../base/messages.ts'
import { composeIntent } from '../transactions/payloads.ts'
import { field, reject } from './intentFields.ts'

export const CUSTOM_KIND_FIELD = field(
  raw => CUSTOM_KINDS.find(({ name }) => name === raw),
  'unknown-custom-kind',
  `The name of a custom kind must be one of ${CUSTOM_KINDS.map(({ name }) => name).join(', ')}.`
)

export const POLL_NEEDED =
  'An answer must name its poll, or it could count for a later one. Give the poll as { question, options }, with the strings that it was asked with.'

const isUnnamedAnswer = (action: PollAction): boolean => action.step === POLL_ANSWER && !namesAPoll(action)

export function customIntent(kind: CustomKind, values: unknown): Intent | ApiFailure {
  const read = fromJson(kind.action, values, 'values')
  if (!read.ok) return reject('bad-intent', `The ${kind.name} action is invalid: ${read.detail}.`)
  if (kind.number === poll.number && isUnnamedAnswer(read.value as PollAction)) return reject('bad-intent', POLL_NEEDED)
  const action = encode(kind.action, read.value)
  return action.length > MAX_CUSTOM_ACTION_BYTES
    ? reject('too-large', `The action has ${action.length} bytes. Shorten it to ${MAX_CUSTOM_ACTION_BYTES}.`)
    : composeIntent(TX_CUSTOM, CustomPayload, { kind: kind.number, action })
}
