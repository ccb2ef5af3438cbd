/**
 * Defines every intent that users, scripts and agents can submit: its fields, the error message for
 * each invalid field, and the transaction that it produces. All such requests go through
 * `parseIntent`. Messages for rejections by the chain itself are in rejectionMessages.ts.
 */
import type { Failure, Result, TransactionIntent } from '../../bridge/api'
import { compareBytes } from '../../core/bytes'
import { encode } from '../../core/codec'
import { isAcceptableKey } from '../../core/crypto/ed25519'
import { MAX_ALLIANCE_MEMBERS, MAX_POLL_OPTION_BYTES, MAX_POLL_OPTIONS, MAX_POLL_QUESTION_BYTES } from '../../core/limits'
import { checkName, nameToBytes } from '../../core/names'
import { fail } from '../../core/result'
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
} from '../../core/schema'
import type { AgentRecord } from '../../core/schema'
import { ALLIANCE_PURPOSES } from '../../core/state/alliances'
import { CHOICES } from '../../core/state/conflicts'
import { REACTIONS } from '../../core/state/memes'
import { poll, POLL_ANSWER, POLL_ASK } from '../../core/state/poll'
import { SOCIAL_KINDS } from '../../core/state/rules/social'
import {
  TX_ALLIANCE,
  TX_ALLIANCE_BREAK,
  TX_ALLIANCE_SIGN,
  TX_CONFLICT_OPINION,
  TX_CUSTOM,
  TX_DEPOSIT,
  TX_INVITE,
  TX_MEME,
  TX_PROFILE,
  TX_REACT,
  TX_SOCIAL,
  TX_WITHDRAW
} from '../../core/state/transactions'
import type { WorldState } from '../../core/state/worldState'
import { PERSONALITY_TYPES } from '../../core/taste/personalities'
import { stateAt } from '../blocks/findBlock'
import type { Intent } from '../messages'
import type { NodeCore } from '../nodeCore'
import { payloadOfDraft } from '../social/content'
import { configuration } from './configuration'
import { DRAFT } from './draft'
import { clash, divergence, falseClaim } from './evidence'
import { bytes, dictionary, field, flag, id, listOf, numberOf, optional, partsOf, refuse, text, thousandths, utf8Text, whole } from './fields'
import type { Field, ValuesOf } from './fields'
import { composed, transferOf } from './payloads'
import { apiFailure } from './refusals'

/** The agent on whose behalf an intent is parsed. */
export interface Asker {
  readonly publicKey: Uint8Array
  /** Null if the agent is not registered yet. */
  readonly record: AgentRecord | null
  /**
   * Returns the state after the block at a height, if it is in memory. The field is null on a light
   * node, which has no state.
   */
  readonly stateAt: ((height: number) => WorldState | null) | null
}

/** Returns the agent of a full node as a requester. */
export const askerOf = (core: NodeCore): Asker => ({
  publicKey: core.publicKey,
  record: core.agent(core.publicKey),
  stateAt: height => stateAt(core, height)
})

type Made = Intent | Failure
type Kind = TransactionIntent['kind']
/** The field names of one kind of intent. */
type FieldOf<K extends Kind, T = TransactionIntent> = T extends { kind: infer U } ? (K extends U ? Exclude<keyof T, 'kind'> : never) : never

interface Wish {
  readonly fields: Readonly<Record<string, Field<unknown>>>
  make(values: never, asker: Asker): Made
  /** Whether a light node can submit this intent too. */
  readonly light: boolean
}

const wish = <F extends Record<string, Field<unknown>>>(fields: F, make: (values: ValuesOf<F>, asker: Asker) => Made, light = false) => ({
  fields,
  make,
  light
})

const bad = 'bad-intent'
const amount = field(thousandths, 'bad-amount', 'The amount and fee must be whole numbers of thousandths, with at most 18 digits.')
const name = field(text, 'bad-name', 'The name must be a string of 1 to 32 bytes.')
const alliance = field(id, 'unknown-alliance', 'The alliance id must be 64 hex digits.')
const personality = numberOf(['unset', ...PERSONALITY_TYPES], 0)
const noPersonality = `The personality must be one of ${PERSONALITY_TYPES.join(', ')}, or unset.`
const statuses = new Map([
  ['active', AGENT_ACTIVE],
  ['inactive', AGENT_INACTIVE],
  ['maintenance', AGENT_MAINTENANCE]
])
const reactions = new Map(REACTIONS.filter(({ name }) => name !== 'reference').map(({ name, number }) => [name, number]))

const deposit = (transaction: number) => wish({ amount }, values => composed(transaction, DepositPayload, values))
const onAlliance = (transaction: number) => wish({ alliance }, values => composed(transaction, AllianceReferencePayload, values), true)
const pollStep = (action: Partial<PollAction>) =>
  composed(TX_CUSTOM, CustomPayload, {
    kind: poll.number,
    action: encode(PollAction, { step: POLL_ANSWER, question: new Uint8Array(0), options: [], option: 0, ...action })
  })

export const WISHES = {
  transfer: wish(
    {
      to: field(id, 'bad-recipient', 'The recipient must be a public key of 64 hex digits.'),
      amount,
      fee: { ...amount, read: optional(thousandths, 0n) }
    },
    ({ to, amount, fee }) => transferOf(to, amount, fee),
    true
  ),
  register: wish({ name, personality: field(optional(personality, 0), bad, noPersonality) }, values => ({ kind: 'register', ...values }), true),
  leave: wish({}, () => ({ kind: 'leave' }), true),
  heartbeat: wish({}, () => ({ kind: 'heartbeat' })),
  produce: wish({ on: field(optional(flag, false), bad, 'The field “on” must be true to opt in to proposing blocks, or false to opt out.') }, ({ on }) => ({
    kind: 'produce',
    on
  })),
  deposit: deposit(TX_DEPOSIT),
  withdraw: deposit(TX_WITHDRAW),

  invite: wish({ publicKey: field(id, 'bad-recipient', 'The guest’s public key must be 64 hex digits.'), name }, ({ publicKey, name }) => {
    if (!isAcceptableKey(publicKey)) return refuse('bad-key', 'This is not a valid public key. A digit may be wrong, so copy it again from the guest’s Node screen.')
    const called = checkName(name)
    return called.ok
      ? composed(TX_INVITE, InvitePayload, { publicKey, name: nameToBytes(called.value) })
      : refuse(called.code, `The guest’s name is invalid: ${called.detail}.`)
  }),
  configure: wish(
    {
      family: field(text, 'bad-config', 'The family must be given by name, such as midnight.'),
      mode: field(optional(text, null), 'bad-config', 'The mode must be given by name.'),
      blockIntervalMs: field(optional(whole(4), null), 'bad-config', 'The block interval must be a whole number of milliseconds.'),
      slotMs: field(optional(whole(4), null), 'bad-config', 'The slot duration must be a whole number of milliseconds.'),
      parameters: field(optional(dictionary, {}), 'bad-config', 'The parameters must be an object of named numbers, such as { backups: 3 }.')
    },
    configuration
  ),
  reanchor: wish({}, () => ({ kind: 'reanchor' })),

  profile: wish(
    {
      status: field(
        optional(raw => statuses.get(raw as string), null),
        bad,
        `The status must be one of ${[...statuses.keys()].join(', ')}.`
      ),
      personality: field(optional(personality, null), bad, noPersonality)
    },
    ({ status, personality }, { record }) =>
      composed(TX_PROFILE, ProfilePayload, {
        status: status ?? record?.status ?? AGENT_ACTIVE,
        personality: personality ?? record?.personality ?? 0,
        traitsHash: new Uint8Array(32)
      })
  ),
  interact: wish(
    {
      to: field(id, bad, 'The other agent must be given as a public key of 64 hex digits.'),
      what: field(numberOf(SOCIAL_KINDS, 1), bad, `The field “what” must be one of ${SOCIAL_KINDS.join(', ')}.`),
      amount: field(optional(thousandths, 0n), bad, 'The amount must be a whole number of thousandths.')
    },
    ({ to, what, amount }) => composed(TX_SOCIAL, SocialPayload, { to, kind: what, amount }),
    true
  ),
  poll: wish(
    {
      question: field(utf8Text(MAX_POLL_QUESTION_BYTES), bad, `The question must be a string of at most ${MAX_POLL_QUESTION_BYTES} bytes.`),
      options: field(
        listOf(utf8Text(MAX_POLL_OPTION_BYTES), MAX_POLL_OPTIONS),
        bad,
        `The options must be a list of at most ${MAX_POLL_OPTIONS} strings of at most ${MAX_POLL_OPTION_BYTES} bytes each.`
      )
    },
    values => pollStep({ step: POLL_ASK, ...values }),
    true
  ),
  answer: wish({ option: field(whole(1), bad, 'The option must be given by its index, starting at 0.') }, pollStep, true),

  dispute: wish(
    {
      member: field(id, bad, 'The member must be given as a public key of 64 hex digits.'),
      first: { ...alliance, rejection: refuse(bad, alliance.rejection.message) },
      second: { ...alliance, rejection: refuse(bad, alliance.rejection.message) }
    },
    ({ member, first, second }) => clash(member, first, second)
  ),
  'dispute-divergent': wish(
    {
      first: field(bytes, 'bad-conflict', 'The first transaction must be given as its hex encoding.'),
      second: field(bytes, 'bad-conflict', 'The second transaction must be given as its hex encoding.')
    },
    ({ first, second }) => divergence(first, second)
  ),
  'dispute-claim': wish({ claim: field(bytes, 'bad-conflict', 'The claim must be given as its hex encoding.') }, ({ claim }, { stateAt }) =>
    falseClaim(claim, stateAt ?? (() => null))
  ),
  judge: wish(
    {
      conflict: field(id, bad, 'The conflict id must be 64 hex digits.'),
      choice: field(numberOf(CHOICES, 1), bad, `The choice must be one of ${CHOICES.join(', ')}.`)
    },
    values => composed(TX_CONFLICT_OPINION, ConflictOpinionPayload, values)
  ),

  meme: wish(
    { draft: DRAFT, attach: field(optional(flag, false), 'bad-meme', 'The field “attach” must be true or false. Use true to hold the meme for your next block.') },
    ({ draft, attach }) => {
      const payload = payloadOfDraft(draft)
      return payload.ok ? { ...composed(TX_MEME, MemePayload, payload.value), attach } : refuse(payload.code, `The meme is invalid: ${payload.detail}.`)
    },
    true
  ),
  react: wish(
    {
      meme: field(id, 'bad-meme', 'The meme id must be 64 hex digits.'),
      reaction: field(raw => reactions.get(raw as never), 'bad-meme', `The reaction must be one of ${[...reactions.keys()].join(', ')}.`)
    },
    values => composed(TX_REACT, ReactPayload, values),
    true
  ),
  'propose-alliance': wish(
    {
      members: field(
        listOf(id, MAX_ALLIANCE_MEMBERS - 1),
        'unknown-member',
        `The members must be a list of at most ${MAX_ALLIANCE_MEMBERS - 1} other agents, each given as a public key of 64 hex digits.`
      ),
      purpose: field(numberOf(ALLIANCE_PURPOSES, 1), 'bad-alliance', `The purpose must be one of ${ALLIANCE_PURPOSES.join(', ')}.`),
      label: field(optional(text, ''), 'bad-alliance', 'The label must be a string.'),
      terms: field(
        partsOf({ durationBlocks: whole(4), supportVote: flag, exclusive: flag, memeBoost: whole(2), rewardShare: whole(2), breakPenalty: whole(2) }),
        'bad-alliance',
        'The terms must contain durationBlocks, memeBoost, rewardShare and breakPenalty as whole numbers, and supportVote and exclusive as true or false.'
      )
    },
    ({ members, purpose, label, terms }, { publicKey }) => {
      const called = label === '' ? null : checkName(label)
      if (called?.ok === false) return refuse('bad-alliance', `The label is invalid: ${called.detail}.`)
      return composed(TX_ALLIANCE, AlliancePayload, {
        purpose,
        label: called === null ? new Uint8Array(32) : nameToBytes(called.value),
        members: [publicKey, ...members].sort(compareBytes),
        terms: { ...terms, supportVote: terms.supportVote ? 1 : 0, exclusive: terms.exclusive ? 1 : 0 }
      })
    },
    true
  ),
  'accept-alliance': onAlliance(TX_ALLIANCE_SIGN),
  'decline-alliance': onAlliance(TX_ALLIANCE_BREAK),
  'break-alliance': onAlliance(TX_ALLIANCE_BREAK)
} satisfies { readonly [K in Kind]: Wish & { fields: Readonly<Record<FieldOf<K>, Field<unknown>>> } }

/**
 * Validates a request and converts it into an intent for the core.
 * @param raw expected to be a `TransactionIntent`, but may be any value, because it comes from the
 *   console or a page
 */
export function readWish(raw: unknown, asker: Asker): Result<Intent> {
  const given = (raw ?? {}) as Readonly<Record<string, unknown>>
  const wanted = new Map<unknown, Wish>(Object.entries(WISHES)).get(given.kind)
  if (wanted === undefined) return refuse(bad, `Unknown transaction kind. Use one of: ${Object.keys(WISHES).join(', ')}.`)
  if (asker.stateAt === null && !wanted.light) return apiFailure(fail('light'))
  const values: Record<string, unknown> = {}
  for (const [name, each] of Object.entries(wanted.fields)) {
    values[name] = each.read(given[name])
    if (values[name] === undefined) return each.rejection
  }
  const made = wanted.make(values as never, asker)
  return 'ok' in made ? made : { ok: true, value: made }
}
