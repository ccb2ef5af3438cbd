/**
 * Defines every intent (request for a transaction) that users, scripts and agents can submit. Each
 * definition has the intent's fields, the error message for each invalid field, and the transaction
 * that it produces. All such requests go through `parseIntent`. Messages for rejections by the
 * chain itself are in rejectionMessages.ts.
 */
import type { TransactionIntent } from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import { PostPayload } from '#core/channels/schema'
import { compareBytes, utf8 } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { isAcceptableKey } from '#core/crypto/ed25519'
import {
  MAX_ALLIANCE_MEMBERS,
  MAX_POLL_OPTION_BYTES,
  MAX_POLL_OPTIONS,
  MAX_POLL_QUESTION_BYTES,
  MAX_POST_BYTES
} from '#core/limits'
import { checkName, nameToBytes } from '#core/names'
import { fail } from '#core/result'
import {
  AGENT_ACTIVE,
  AGENT_INACTIVE,
  AGENT_MAINTENANCE,
  AlliancePayload,
  AllianceReferencePayload,
  ConflictOpinionPayload,
  CustomPayload,
  DepositPayload,
  InvitePayload,
  MemePayload,
  PollAction,
  ProfilePayload,
  ReactPayload,
  SocialPayload
} from '#core/schema'
import type { AgentRecord } from '#core/schema'
import { ALLIANCE_PURPOSES } from '#core/state/alliances'
import { CHOICES } from '#core/state/conflicts'
import { REACTIONS } from '#core/state/memes'
import { namesAPoll, poll, POLL_ANSWER, POLL_ASK } from '#core/state/poll'
import { CHANNEL_NAME_RULE, isChannelName } from '#core/transactions/post'
import { SOCIAL_KINDS } from '#core/transactions/social'
import {
  TX_ALLIANCE,
  TX_ALLIANCE_BREAK,
  TX_ALLIANCE_SIGN,
  TX_CONFLICT_OPINION,
  TX_CUSTOM,
  TX_DEPOSIT,
  TX_INVITE,
  TX_MEME,
  TX_POST,
  TX_PROFILE,
  TX_REACT,
  TX_SOCIAL,
  TX_WITHDRAW
} from '#core/transactions/dispatcher'
import type { WorldState } from '#core/state/worldState'
import { PERSONALITY_CUSTOM, PERSONALITY_TYPES } from '#core/opinions/personalities'
import { stateAt } from '../queries/findBlock.ts'
import type { Intent } from '../base/messages.ts'
import type { NodeCore } from '../full/nodeCore.ts'
import { payloadOfDraft } from '../social/memeContent.ts'
import { configureIntent } from './configureIntent.ts'
import { CUSTOM_KIND_FIELD, customIntent, POLL_NEEDED } from './customIntent.ts'
import { MEME_DRAFT_FIELD } from './memeDraftField.ts'
import { clashEvidence, divergenceEvidence, falseClaimEvidence } from './conflictEvidence.ts'
import {
  bytes,
  dictionary,
  field,
  flag,
  id,
  listOf,
  enumValue,
  optional,
  objectOf,
  reject,
  text,
  thousandths,
  utf8Text,
  unsignedInteger
} from './intentFields.ts'
import type { Field, ValuesOf } from './intentFields.ts'
import { composeIntent, transferOf } from '../transactions/payloads.ts'
import { apiFailure } from './rejectionMessages.ts'

/** The agent that is requesting a transaction. */
export interface Requester {
  readonly publicKey: Uint8Array
  /** The agent's record in the chain state, or null if the agent is not registered yet. */
  readonly record: AgentRecord | null
  /**
   * Returns the state after the block at a height, if it is in memory. The field is null on a light
   * node, which has no state.
   */
  readonly stateAt: ((height: number) => WorldState | null) | null
}

/** Describes a full node's own agent as a `Requester`. */
export const requesterOf = (core: NodeCore): Requester => ({
  publicKey: core.publicKey,
  record: core.agent(core.publicKey),
  stateAt: height => stateAt(core, height)
})

type IntentOrFailure = Intent | ApiFailure
type Kind = TransactionIntent['kind']
/** The field names of one kind of transaction request (intent). */
type FieldOf<K extends Kind, T = TransactionIntent> = T extends { kind: infer U }
  ? K extends U
    ? Exclude<keyof T, 'kind'>
    : never
  : never

interface IntentSpec {
  readonly fields: Readonly<Record<string, Field<unknown>>>
  make(values: never, requester: Requester): IntentOrFailure
  /** Whether a light node may submit it too, because it is useful to a node that neither proposes nor votes. */
  readonly light: boolean
}

const defineIntent = <F extends Record<string, Field<unknown>>>(
  fields: F,
  make: (values: ValuesOf<F>, requester: Requester) => IntentOrFailure,
  light = false
) => ({
  fields,
  make,
  light
})

const BAD_INTENT = 'bad-intent'
const amount = field(
  thousandths,
  'bad-amount',
  'The amount and fee must be whole numbers of thousandths, with at most 18 digits.'
)
const name = field(text, 'bad-name', 'The name must be a string of 1 to 32 bytes.')
const alliance = field(id, 'unknown-alliance', 'The alliance id must be 64 hex digits.')
const personality = enumValue(['unset', ...PERSONALITY_TYPES], 0)
const badPersonalityMessage = `The personality must be one of ${PERSONALITY_TYPES.join(', ')}, or unset.`
const statuses = new Map([
  ['active', AGENT_ACTIVE],
  ['inactive', AGENT_INACTIVE],
  ['maintenance', AGENT_MAINTENANCE]
])
const reactions = new Map(
  REACTIONS.filter(({ name }) => name !== 'reference').map(({ name, number }) => [name, number])
)

const pollQuestion = utf8Text(MAX_POLL_QUESTION_BYTES)
const pollOptions = listOf(utf8Text(MAX_POLL_OPTION_BYTES), MAX_POLL_OPTIONS)

const deposit = (transaction: number) =>
  defineIntent({ amount }, values => composeIntent(transaction, DepositPayload, values))
const allianceIntent = (transaction: number) =>
  defineIntent({ alliance }, values => composeIntent(transaction, AllianceReferencePayload, values), true)
const pollStep = (action: Partial<PollAction>) =>
  composeIntent(TX_CUSTOM, CustomPayload, {
    kind: poll.number,
    action: encode(PollAction, { step: POLL_ANSWER, question: new Uint8Array(0), options: [], option: 0, ...action })
  })

export const INTENT_SPECS = {
  transfer: defineIntent(
    {
      to: field(id, 'bad-recipient', 'The recipient must be a public key of 64 hex digits.'),
      amount,
      fee: { ...amount, read: optional(thousandths, 0n) }
    },
    ({ to, amount, fee }) => transferOf(to, amount, fee),
    true
  ),
  register: defineIntent(
    { name, personality: field(optional(personality, 0), BAD_INTENT, badPersonalityMessage) },
    values => ({ kind: 'register', ...values }),
    true
  ),
  leave: defineIntent({}, () => ({ kind: 'leave' }), true),
  heartbeat: defineIntent({}, () => ({ kind: 'heartbeat' })),
  produce: defineIntent(
    {
      on: field(
        optional(flag, false),
        BAD_INTENT,
        'The field “on” must be true to opt in to proposing blocks, or false to opt out.'
      )
    },
    ({ on }) => ({
      kind: 'produce',
      on
    })
  ),
  deposit: deposit(TX_DEPOSIT),
  withdraw: deposit(TX_WITHDRAW),

  invite: defineIntent(
    { publicKey: field(id, 'bad-recipient', 'The guest’s public key must be 64 hex digits.'), name },
    ({ publicKey, name }) => {
      if (!isAcceptableKey(publicKey))
        return reject(
          'bad-key',
          'This is not a valid public key. A digit may be wrong, so copy it again from the guest’s Node screen.'
        )
      const checkedName = checkName(name)
      return checkedName.ok
        ? composeIntent(TX_INVITE, InvitePayload, { publicKey, name: nameToBytes(checkedName.value) })
        : reject(checkedName.code, `The guest’s name is invalid: ${checkedName.detail}.`)
    }
  ),
  configure: defineIntent(
    {
      family: field(text, 'bad-config', 'The family must be given by name, such as midnight.'),
      mode: field(optional(text, null), 'bad-config', 'The mode must be given by name.'),
      blockIntervalMs: field(
        optional(unsignedInteger(4), null),
        'bad-config',
        'The block interval must be a whole number of milliseconds.'
      ),
      slotMs: field(
        optional(unsignedInteger(4), null),
        'bad-config',
        'The slot duration must be a whole number of milliseconds.'
      ),
      parameters: field(
        optional(dictionary, {}),
        'bad-config',
        'The parameters must be an object of named numbers, such as { backups: 3 }.'
      )
    },
    configureIntent
  ),
  reanchor: defineIntent({}, () => ({ kind: 'reanchor' })),

  profile: defineIntent(
    {
      status: field(
        optional(raw => statuses.get(raw as string), null),
        BAD_INTENT,
        `The status must be one of ${[...statuses.keys()].join(', ')}.`
      ),
      personality: field(optional(personality, null), BAD_INTENT, badPersonalityMessage),
      traitsHash: field(optional(id, null), BAD_INTENT, 'The hash of a custom personality must be 64 hex digits.')
    },
    ({ status, personality, traitsHash }, { record }) =>
      composeIntent(TX_PROFILE, ProfilePayload, {
        status: status ?? record?.status ?? AGENT_ACTIVE,
        personality: personality ?? (traitsHash === null ? (record?.personality ?? 0) : PERSONALITY_CUSTOM),
        traitsHash: traitsHash ?? (personality === null ? record?.traitsHash : null) ?? new Uint8Array(32)
      })
  ),
  interact: defineIntent(
    {
      to: field(id, BAD_INTENT, 'The other agent must be given as a public key of 64 hex digits.'),
      what: field(
        enumValue(SOCIAL_KINDS, 1),
        BAD_INTENT,
        `The field “what” must be one of ${SOCIAL_KINDS.join(', ')}.`
      ),
      amount: field(optional(thousandths, 0n), BAD_INTENT, 'The amount must be a whole number of thousandths.')
    },
    ({ to, what, amount }) => composeIntent(TX_SOCIAL, SocialPayload, { to, kind: what, amount }),
    true
  ),
  poll: defineIntent(
    {
      question: field(
        pollQuestion,
        BAD_INTENT,
        `The question must be a string of at most ${MAX_POLL_QUESTION_BYTES} bytes.`
      ),
      options: field(
        pollOptions,
        BAD_INTENT,
        `The options must be a list of at most ${MAX_POLL_OPTIONS} strings of at most ${MAX_POLL_OPTION_BYTES} bytes each.`
      )
    },
    values => pollStep({ step: POLL_ASK, ...values }),
    true
  ),
  answer: defineIntent(
    {
      option: field(unsignedInteger(1), BAD_INTENT, 'The option must be given by its index, starting at 0.'),
      poll: field(objectOf({ question: pollQuestion, options: pollOptions }), BAD_INTENT, POLL_NEEDED)
    },
    ({ option, poll: named }) => (namesAPoll(named) ? pollStep({ option, ...named }) : reject(BAD_INTENT, POLL_NEEDED)),
    true
  ),
  custom: defineIntent(
    {
      name: CUSTOM_KIND_FIELD,
      values: field(raw => raw, BAD_INTENT, 'The values must be an object with the fields of the action.')
    },
    ({ name, values }) => customIntent(name, values),
    true
  ),
  post: defineIntent(
    {
      channel: field(
        raw => (isChannelName(raw) ? utf8(raw) : undefined),
        'bad-channel',
        `The channel’s name must be ${CHANNEL_NAME_RULE}.`
      ),
      text: field(
        utf8Text(MAX_POST_BYTES),
        'bad-post',
        `A message must be text of at most ${MAX_POST_BYTES} bytes. Shorten it, or send it in several parts.`
      )
    },
    values => composeIntent(TX_POST, PostPayload, values),
    true
  ),

  dispute: defineIntent(
    {
      member: field(id, BAD_INTENT, 'The member must be given as a public key of 64 hex digits.'),
      first: { ...alliance, rejection: reject(BAD_INTENT, alliance.rejection.message) },
      second: { ...alliance, rejection: reject(BAD_INTENT, alliance.rejection.message) }
    },
    ({ member, first, second }) => clashEvidence(member, first, second)
  ),
  'dispute-divergent': defineIntent(
    {
      first: field(bytes, 'bad-conflict', 'The first transaction must be given as its hex encoding.'),
      second: field(bytes, 'bad-conflict', 'The second transaction must be given as its hex encoding.')
    },
    ({ first, second }) => divergenceEvidence(first, second)
  ),
  'dispute-claim': defineIntent(
    { claim: field(bytes, 'bad-conflict', 'The claim must be given as its hex encoding.') },
    ({ claim }, { stateAt }) => falseClaimEvidence(claim, stateAt ?? (() => null))
  ),
  judge: defineIntent(
    {
      conflict: field(id, BAD_INTENT, 'The conflict id must be 64 hex digits.'),
      choice: field(enumValue(CHOICES, 1), BAD_INTENT, `The choice must be one of ${CHOICES.join(', ')}.`)
    },
    values => composeIntent(TX_CONFLICT_OPINION, ConflictOpinionPayload, values)
  ),

  meme: defineIntent(
    {
      draft: MEME_DRAFT_FIELD,
      attach: field(
        optional(flag, false),
        'bad-meme',
        'The field “attach” must be true or false. Use true to hold the meme for your next block.'
      )
    },
    ({ draft, attach }) => {
      const payload = payloadOfDraft(draft)
      return payload.ok
        ? { ...composeIntent(TX_MEME, MemePayload, payload.value), attach }
        : reject(payload.code, `The meme is invalid: ${payload.detail}.`)
    },
    true
  ),
  react: defineIntent(
    {
      meme: field(id, 'bad-meme', 'The meme id must be 64 hex digits.'),
      reaction: field(
        raw => reactions.get(raw as never),
        'bad-meme',
        `The reaction must be one of ${[...reactions.keys()].join(', ')}.`
      )
    },
    values => composeIntent(TX_REACT, ReactPayload, values),
    true
  ),
  'propose-alliance': defineIntent(
    {
      members: field(
        listOf(id, MAX_ALLIANCE_MEMBERS - 1),
        'unknown-member',
        `The members must be a list of at most ${MAX_ALLIANCE_MEMBERS - 1} other agents, each given as a public key of 64 hex digits.`
      ),
      purpose: field(
        enumValue(ALLIANCE_PURPOSES, 1),
        'bad-alliance',
        `The purpose must be one of ${ALLIANCE_PURPOSES.join(', ')}.`
      ),
      label: field(optional(text, ''), 'bad-alliance', 'The label must be a string.'),
      terms: field(
        objectOf({
          durationBlocks: unsignedInteger(4),
          supportVote: flag,
          exclusive: flag,
          memeBoost: unsignedInteger(2),
          rewardShare: unsignedInteger(2),
          breakPenalty: unsignedInteger(2)
        }),
        'bad-alliance',
        'The terms must contain durationBlocks, memeBoost, rewardShare and breakPenalty as whole numbers, and supportVote and exclusive as true or false.'
      )
    },
    ({ members, purpose, label, terms }, { publicKey }) => {
      const checkedName = label === '' ? null : checkName(label)
      if (checkedName?.ok === false) return reject('bad-alliance', `The label is invalid: ${checkedName.detail}.`)
      return composeIntent(TX_ALLIANCE, AlliancePayload, {
        purpose,
        label: checkedName === null ? new Uint8Array(32) : nameToBytes(checkedName.value),
        members: [publicKey, ...members].sort(compareBytes),
        terms: { ...terms, supportVote: terms.supportVote ? 1 : 0, exclusive: terms.exclusive ? 1 : 0 }
      })
    },
    true
  ),
  'accept-alliance': allianceIntent(TX_ALLIANCE_SIGN),
  'decline-alliance': allianceIntent(TX_ALLIANCE_BREAK),
  'break-alliance': allianceIntent(TX_ALLIANCE_BREAK)
} satisfies { readonly [K in Kind]: IntentSpec & { fields: Readonly<Record<FieldOf<K>, Field<unknown>>> } }

/** Returns the fields that `parseIntent` reads for a kind of transaction, or null if there is no such kind. */
export function intentFieldNames(kind: unknown): string[] | null {
  return typeof kind === 'string' && Object.hasOwn(INTENT_SPECS, kind)
    ? Object.keys(INTENT_SPECS[kind as Kind].fields)
    : null
}

/**
 * Validates a request and converts it into an intent for the core.
 * @param raw expected to be a `TransactionIntent`, but may be any value, because it comes from the
 *   console or a page
 */
export function parseIntent(raw: unknown, requester: Requester): ApiResult<Intent> {
  const given = (raw ?? {}) as Readonly<Record<string, unknown>>
  const spec = new Map<unknown, IntentSpec>(Object.entries(INTENT_SPECS)).get(given.kind)
  if (spec === undefined)
    return reject(BAD_INTENT, `Unknown transaction kind. Use one of: ${Object.keys(INTENT_SPECS).join(', ')}.`)
  if (requester.stateAt === null && !spec.light) return apiFailure(fail('light'))
  const values: Record<string, unknown> = {}
  for (const [name, each] of Object.entries(spec.fields)) {
    values[name] = each.read(given[name])
    if (values[name] === undefined) return each.rejection
  }
  const result = spec.make(values as never, requester)
  return 'ok' in result ? result : { ok: true, value: result }
}
