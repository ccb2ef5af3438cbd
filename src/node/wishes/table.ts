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
const amount = field(thousandths, 'bad-amount', 'Amount and fee are whole numbers of thousandths, at most 18 digits.')
const name = field(text, 'bad-name', 'A name is a text of 1 to 32 bytes.')
const alliance = field(id, 'unknown-alliance', 'An alliance is named by its 64 hex digits.')
const personality = numberOf(['unset', ...PERSONALITY_TYPES], 0)
const noPersonality = `A personality is one of ${PERSONALITY_TYPES.join(', ')}, or unset.`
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
      to: field(id, 'bad-recipient', 'The recipient is named by the 64 hex digits of its public key.'),
      amount,
      fee: { ...amount, read: optional(thousandths, 0n) }
    },
    ({ to, amount, fee }) => transferOf(to, amount, fee),
    true
  ),
  register: wish({ name, personality: field(optional(personality, 0), bad, noPersonality) }, values => ({ kind: 'register', ...values }), true),
  leave: wish({}, () => ({ kind: 'leave' }), true),
  heartbeat: wish({}, () => ({ kind: 'heartbeat' })),
  produce: wish({ on: field(optional(flag, false), bad, 'Say on: true to be ranked among the producers, on: false to give it up.') }, ({ on }) => ({
    kind: 'produce',
    on
  })),
  deposit: deposit(TX_DEPOSIT),
  withdraw: deposit(TX_WITHDRAW),

  invite: wish({ publicKey: field(id, 'bad-recipient', 'The guest is named by the 64 hex digits of its public key.'), name }, ({ publicKey, name }) => {
    if (!isAcceptableKey(publicKey)) return refuse('bad-key', 'No agent can have this key: a digit may be wrong. Copy it from the Node screen of the guest.')
    const called = checkName(name)
    return called.ok
      ? composed(TX_INVITE, InvitePayload, { publicKey, name: nameToBytes(called.value) })
      : refuse(called.code, `Not possible: ${called.detail}.`)
  }),
  configure: wish(
    {
      family: field(text, 'bad-config', 'A family is given by its name, such as midnight.'),
      mode: field(optional(text, null), 'bad-config', 'A mode is given by its name.'),
      blockIntervalMs: field(optional(whole(4), null), 'bad-config', 'The block interval is a whole number of milliseconds.'),
      slotMs: field(optional(whole(4), null), 'bad-config', 'The slot is a whole number of milliseconds.'),
      parameters: field(optional(dictionary, {}), 'bad-config', 'Parameters are given by their names, such as { backups: 3 }.')
    },
    configuration
  ),
  reanchor: wish({}, () => ({ kind: 'reanchor' })),

  profile: wish(
    {
      status: field(
        optional(raw => statuses.get(raw as string), null),
        bad,
        `A status is one of ${[...statuses.keys()].join(', ')}.`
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
      to: field(id, bad, 'The other agent is named by the 64 hex digits of its public key.'),
      what: field(numberOf(SOCIAL_KINDS, 1), bad, `It is one of ${SOCIAL_KINDS.join(', ')}.`),
      amount: field(optional(thousandths, 0n), bad, 'An amount is a whole number of thousandths.')
    },
    ({ to, what, amount }) => composed(TX_SOCIAL, SocialPayload, { to, kind: what, amount }),
    true
  ),
  poll: wish(
    {
      question: field(utf8Text(MAX_POLL_QUESTION_BYTES), bad, `A question is a text of at most ${MAX_POLL_QUESTION_BYTES} bytes.`),
      options: field(
        listOf(utf8Text(MAX_POLL_OPTION_BYTES), MAX_POLL_OPTIONS),
        bad,
        `The options are a list of at most ${MAX_POLL_OPTIONS} texts of at most ${MAX_POLL_OPTION_BYTES} bytes each.`
      )
    },
    values => pollStep({ step: POLL_ASK, ...values }),
    true
  ),
  answer: wish({ option: field(whole(1), bad, 'The option is its number; the first one is 0.') }, pollStep, true),

  dispute: wish(
    {
      member: field(id, bad, 'The member is named by the 64 hex digits of its public key.'),
      first: { ...alliance, refusal: refuse(bad, alliance.refusal.message) },
      second: { ...alliance, refusal: refuse(bad, alliance.refusal.message) }
    },
    ({ member, first, second }) => clash(member, first, second)
  ),
  'dispute-divergent': wish(
    {
      first: field(bytes, 'bad-conflict', 'A transaction is given as the hex digits of its bytes.'),
      second: field(bytes, 'bad-conflict', 'A transaction is given as the hex digits of its bytes.')
    },
    ({ first, second }) => divergence(first, second)
  ),
  'dispute-claim': wish({ claim: field(bytes, 'bad-conflict', 'A claim is given as the hex digits of its bytes.') }, ({ claim }, { stateAt }) =>
    falseClaim(claim, stateAt ?? (() => null))
  ),
  judge: wish(
    {
      conflict: field(id, bad, 'A conflict is named by the 64 hex digits of its id.'),
      choice: field(numberOf(CHOICES, 1), bad, `A choice is one of ${CHOICES.join(', ')}.`)
    },
    values => composed(TX_CONFLICT_OPINION, ConflictOpinionPayload, values)
  ),

  meme: wish(
    { draft: DRAFT, attach: field(optional(flag, false), 'bad-meme', 'Say attach: true to keep it for your next block.') },
    ({ draft, attach }) => {
      const payload = payloadOfDraft(draft)
      return payload.ok ? { ...composed(TX_MEME, MemePayload, payload.value), attach } : refuse(payload.code, `Not possible: ${payload.detail}.`)
    },
    true
  ),
  react: wish(
    {
      meme: field(id, 'bad-meme', 'A meme is named by its 64 hex digits.'),
      reaction: field(raw => reactions.get(raw as never), 'bad-meme', `A reaction is one of ${[...reactions.keys()].join(', ')}.`)
    },
    values => composed(TX_REACT, ReactPayload, values),
    true
  ),
  'propose-alliance': wish(
    {
      members: field(
        listOf(id, MAX_ALLIANCE_MEMBERS - 1),
        'unknown-member',
        `Members are a list of at most ${MAX_ALLIANCE_MEMBERS - 1} others, named by the 64 hex digits of their public keys.`
      ),
      purpose: field(numberOf(ALLIANCE_PURPOSES, 1), 'bad-alliance', `A purpose is one of ${ALLIANCE_PURPOSES.join(', ')}.`),
      label: field(optional(text, ''), 'bad-alliance', 'A label is a text.'),
      terms: field(
        partsOf({ durationBlocks: whole(4), supportVote: flag, exclusive: flag, memeBoost: whole(2), rewardShare: whole(2), breakPenalty: whole(2) }),
        'bad-alliance',
        'Terms are durationBlocks, supportVote, exclusive, memeBoost, rewardShare and breakPenalty: whole numbers, and true or false.'
      )
    },
    ({ members, purpose, label, terms }, { publicKey }) => {
      const called = label === '' ? null : checkName(label)
      if (called?.ok === false) return refuse('bad-alliance', `Not possible: ${called.detail}.`)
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
  if (wanted === undefined) return refuse(bad, `There is no such kind. Known: ${Object.keys(WISHES).join(', ')}.`)
  if (asker.stateAt === null && !wanted.light) return apiFailure(fail('light'))
  const values: Record<string, unknown> = {}
  for (const [name, each] of Object.entries(wanted.fields)) {
    values[name] = each.read(given[name])
    if (values[name] === undefined) return each.refusal
  }
  const made = wanted.make(values as never, asker)
  return 'ok' in made ? made : { ok: true, value: made }
}
