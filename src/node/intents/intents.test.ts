import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { decode, encode } from '#core/encoding/codec'
import { ClashEvidence, ConflictPayload, RecordClaim, Transaction as TransactionSchema } from '#core/schema'
import type { Transaction } from '#core/schema'
import { customMemory } from '#core/state/customRegistry'
import { poll } from '#core/state/poll'
import { TX_CONFLICT, TX_PROFILE } from '#core/transactions/dispatcher'
import { signerAt } from '#core/testing/network'
import { Room } from '#core/testing/room'
import { signTransaction } from '#core/crypto/signing'
import type { TransactionIntent } from '#shared/api'
import type { MemeDraft } from '#shared/social/memes'
import { describeTransaction } from '../views/transactionSentences.ts'
import { parseIntent } from './intents.ts'
import type { Requester, INTENT_SPECS } from './intents.ts'

const room = new Room(4)
const key = (founder: number) => toHex(room.key(founder))

const founderAt = (founder: number): Requester => ({
  publicKey: room.key(founder),
  record: room.state.agent(room.key(founder)),
  stateAt: () => room.state
})

/** Returns the transaction that a user's request (intent) produces, signed by the given founder. */
function transactionOf(intent: TransactionIntent, founder = 0): Transaction {
  const parsed = parseIntent(intent, founderAt(founder))
  if (!parsed.ok || parsed.value.kind !== 'compose')
    throw new Error(parsed.ok ? 'the intent did not produce a composed transaction' : parsed.message)
  const { transaction: kind, payload } = parsed.value
  const unsigned = {
    kind,
    sender: room.key(founder),
    nonce: room.state.agent(room.key(founder))!.nonce,
    fee: 0n,
    payload
  }
  return signTransaction(room.network.networkId, unsigned, room.signers[founder]!)
}
const sentenceOf = (transaction: Transaction) =>
  describeTransaction(transaction, each => (toHex(each) === toHex(transaction.sender) ? 'Ada' : 'Bob'), 4)

describe('transaction requests (intents) for profiles, interactions, polls and disputes', () => {
  it('changes only the profile fields that the request specifies', () => {
    const away = transactionOf({ kind: 'profile', status: 'inactive', personality: 'chaotic' })
    room.submit(away).mine()
    expect(room.state.agent(room.key(0))).toMatchObject({ status: 4, personality: 3, lastActivity: 1 })
    room.submit(transactionOf({ kind: 'profile', status: 'active' })).mine()
    expect(room.state.agent(room.key(0))).toMatchObject({ status: 1, personality: 3 })
    expect(room.rejectionCode(transactionOf({ kind: 'profile' }))).toBe('no-change')
    expect(sentenceOf(away)).toBe('Ada is away')
  })

  it('turns "interact", "poll" and "answer" requests into transactions that the chain executes', () => {
    const offer = transactionOf({ kind: 'interact', to: key(1), what: 'offer', amount: '5000' })
    room.submit(offer, transactionOf({ kind: 'poll', question: 'Tea?', options: ['yes', 'no'] }, 2)).mine()
    room
      .submit(
        transactionOf({ kind: 'answer', option: 1, poll: { question: 'Tea?', options: ['yes', 'no'] } }, 3),
        transactionOf({ kind: 'interact', to: key(3), what: 'oppose' }, 1)
      )
      .mine()
    expect(customMemory(room.state, poll)).toMatchObject({
      askedBy: room.agentIndex(2),
      answers: [{ agent: room.agentIndex(3), option: 1 }]
    })
    expect(sentenceOf(offer)).toBe('Ada pays Bob 5 to gain its trust')
    expect(sentenceOf(transactionOf({ kind: 'poll', question: 'Tea?', options: ['a', 'b'] }))).toBe(
      'Ada asks the room: Tea?'
    )
  })

  it.each([
    { kind: 'answer', option: 1 },
    { kind: 'answer', option: 1, poll: null },
    { kind: 'answer', option: 1, poll: { question: '', options: [] } },
    { kind: 'custom', name: 'poll', values: { step: 2, question: '', options: [], option: 1 } }
  ])('refuses %j, which could count for a later poll', intent => {
    expect(parseIntent(intent, founderAt(0))).toMatchObject({
      code: 'bad-intent',
      message: expect.stringContaining('must name its poll')
    })
  })

  it('builds and describes an action of any custom kind, without mistaking it for a poll', () => {
    const values = { step: 2, question: 'Tea?', options: ['yes', 'no'], option: 1 }
    expect(transactionOf({ kind: 'custom', name: 'poll', values })).toEqual(
      transactionOf({ kind: 'answer', option: 1, poll: { question: 'Tea?', options: ['yes', 'no'] } })
    )
    expect(sentenceOf(transactionOf({ kind: 'custom', name: 'lease', values: { name: 'door', blocks: 1 } }))).toBe(
      'Ada performs a custom action: lease'
    )
  })

  it("sorts the two alliance ids in a dispute's evidence, whichever order they were given in", () => {
    const [first, second] = ['aa', 'bb'].map(byte => byte.repeat(32)) as [string, string]
    for (const pair of [
      { first, second },
      { first: second, second: first }
    ]) {
      const transaction = transactionOf({ kind: 'dispute', member: key(1), ...pair })
      const payload = decode(ConflictPayload, transaction.payload)
      const evidence = payload.ok ? decode(ClashEvidence, payload.value.evidence) : payload
      expect(transaction.kind).toBe(TX_CONFLICT)
      expect(evidence.ok && [toHex(evidence.value.first), toHex(evidence.value.second)]).toEqual([first, second])
    }
  })
})

const KEY = toHex(signerAt(1).publicKey)
const ID = 'ab'.repeat(32)
const DRAFT: MemeDraft = {
  content: { format: 'text', text: 'so true' },
  caption: '',
  tags: [],
  references: [],
  targets: []
}
const TERMS = {
  durationBlocks: 100,
  supportVote: true,
  exclusive: false,
  memeBoost: 0,
  rewardShare: 0,
  breakPenalty: 50
}
const SIGNED = toHex(encode(TransactionSchema, transactionOf({ kind: 'interact', to: key(1), what: 'support' })))

/** One example of each kind, as a user would write it in the console. */
const EXAMPLES: { [K in keyof typeof INTENT_SPECS]: Extract<TransactionIntent, { kind: K }> | TransactionIntent } = {
  transfer: { kind: 'transfer', to: KEY, amount: '5000' },
  register: { kind: 'register', name: 'Ada' },
  leave: { kind: 'leave' },
  heartbeat: { kind: 'heartbeat' },
  produce: { kind: 'produce', on: true },
  deposit: { kind: 'deposit', amount: '1' },
  withdraw: { kind: 'withdraw', amount: '1' },
  invite: { kind: 'invite', publicKey: KEY, name: 'Ada' },
  configure: { kind: 'configure', family: 'vision', blockIntervalMs: 1000 },
  reanchor: { kind: 'reanchor' },
  profile: { kind: 'profile', personality: 'lawful' },
  interact: { kind: 'interact', to: KEY, what: 'support' },
  poll: { kind: 'poll', question: 'Tea?', options: ['yes', 'no'] },
  answer: { kind: 'answer', option: 1, poll: { question: 'Tea?', options: ['yes', 'no'] } },
  custom: { kind: 'custom', name: 'lease', values: { name: 'printer', blocks: 100 } },
  dispute: { kind: 'dispute', member: KEY, first: ID, second: KEY },
  'dispute-divergent': { kind: 'dispute-divergent', first: SIGNED, second: SIGNED },
  'dispute-claim': {
    kind: 'dispute-claim',
    claim: toHex(
      encode(RecordClaim, { agent: room.key(0), height: 0, record: room.key(0), signature: new Uint8Array(64) })
    )
  },
  judge: { kind: 'judge', conflict: ID, choice: 'void' },
  meme: { kind: 'meme', draft: DRAFT, attach: false },
  react: { kind: 'react', meme: ID, reaction: 'love' },
  'propose-alliance': { kind: 'propose-alliance', members: [KEY], purpose: 'defence', label: '', terms: TERMS },
  'accept-alliance': { kind: 'accept-alliance', alliance: ID },
  'decline-alliance': { kind: 'decline-alliance', alliance: ID },
  'break-alliance': { kind: 'break-alliance', alliance: ID }
}

const UNREGISTERED: Requester = { publicKey: room.key(0), record: null, stateAt: () => room.state }
const outcomeOf = (request: unknown) => {
  const read = parseIntent(request, UNREGISTERED)
  if (!read.ok) expect(read.message, JSON.stringify(request)).toMatch(/^[A-Z].{10,}[.!]$/)
  return read.ok ? 'taken' : read.code
}

describe('parseIntent', () => {
  it.each(Object.entries(EXAMPLES))('accepts the documented form of a transaction request of kind %s', (_, request) => {
    expect(outcomeOf(request)).toBe('taken')
  })

  it('lists the known kinds in its error message when a request has an unknown kind', () => {
    for (const request of [
      undefined,
      null,
      7,
      'transfer',
      {},
      { kind: 'tranfser' },
      { kind: 'toString' },
      { kind: ['leave'] }
    ]) {
      const read = parseIntent(request, UNREGISTERED)
      expect(read).toMatchObject({ ok: false, code: 'bad-intent' })
      if (!read.ok) for (const kind of Object.keys(EXAMPLES)) expect(read.message).toContain(kind)
    }
  })

  it('accepts or rejects a missing or mistyped field without throwing', () => {
    const others = [
      undefined,
      null,
      '',
      'zz',
      -1,
      1.5,
      Number.NaN,
      2 ** 60,
      true,
      [],
      [null],
      {},
      { kind: 'text' },
      ID,
      'x'.repeat(3000)
    ]
    for (const request of Object.values(EXAMPLES))
      for (const field of Object.keys(request).filter(name => name !== 'kind'))
        for (const other of others) expect(outcomeOf({ ...request, [field]: other })).toMatch(/^[a-z-]+$/)
  })

  it('rejects a meme draft with malformed layers', () => {
    const layer = { kind: 'text', x: 500, y: 500, size: 100, turn: 0, colour: 1, text: 'hm', style: 'bold' }
    const pictureOf = (layers: unknown) => ({
      kind: 'meme',
      draft: { content: { format: 'picture', picture: { template: 1, ground: 0, layers } } }
    })
    expect(outcomeOf(pictureOf([layer]))).toBe('taken')
    expect(outcomeOf({ kind: 'meme', draft: { content: { format: 'text', text: 'short' } } })).toBe('taken')
    for (const layers of [
      undefined,
      'none',
      [null],
      [{ ...layer, kind: 'film' }],
      [{ ...layer, text: 7 }],
      [{ kind: 'stroke', steps: 'abc' }]
    ])
      expect(outcomeOf(pictureOf(layers))).toBe('bad-meme')
  })

  it('stops the agent from proposing blocks if a "produce" request omits its "on" field', () => {
    expect(parseIntent({ kind: 'produce' }, UNREGISTERED)).toEqual(
      parseIntent({ kind: 'produce', on: false }, UNREGISTERED)
    )
  })

  it('accepts a pasted key with whitespace, quotes or a 0x prefix', () => {
    const to = (key: string) => parseIntent({ kind: 'transfer', to: key, amount: 5 }, UNREGISTERED)
    for (const key of [` ${KEY}\n`, `0x${KEY.toUpperCase()}`, `"${KEY}".`, `${KEY.slice(0, 30)}\n> ${KEY.slice(30)}`])
      expect(to(key), key).toEqual(to(KEY))
    expect(to(KEY)).toMatchObject({ ok: true })
    expect(to(KEY.slice(1))).toMatchObject({ ok: false, code: 'bad-recipient' })
  })

  it('accepts an amount given as a number', () => {
    expect(parseIntent({ kind: 'deposit', amount: 5000 }, UNREGISTERED)).toEqual(
      parseIntent({ kind: 'deposit', amount: '5000' }, UNREGISTERED)
    )
  })

  it.each<[string, unknown, string]>([
    ['an unknown status', { kind: 'profile', status: 'asleep' }, 'bad-intent'],
    ['an unknown personality', { kind: 'profile', personality: 'kind' }, 'bad-intent'],
    ['a malformed public key', { kind: 'interact', to: 'xy', what: 'support' }, 'bad-intent'],
    ['an unknown interaction', { kind: 'interact', to: KEY, what: 'hug' }, 'bad-intent'],
    ['a fractional offer', { kind: 'interact', to: KEY, what: 'offer', amount: '1.5' }, 'bad-intent'],
    ['a fractional transfer amount', { kind: 'transfer', to: KEY, amount: '1.5' }, 'bad-amount'],
    ['a recipient given by name', { kind: 'transfer', to: 'Ada', amount: '1' }, 'bad-recipient'],
    ['an empty conflict id', { kind: 'judge', conflict: '', choice: 'void' }, 'bad-intent'],
    ['an unknown choice', { kind: 'judge', conflict: ID, choice: 'both' }, 'bad-intent'],
    ['a question that is too long', { kind: 'poll', question: 'x'.repeat(3000), options: ['a', 'b'] }, 'bad-intent'],
    [
      'too many poll options',
      { kind: 'poll', question: 'x', options: Array.from({ length: 9 }, () => 'a') },
      'bad-intent'
    ],
    ['a guest key that is not a curve point', { kind: 'invite', publicKey: ID, name: 'Ada' }, 'bad-key'],
    ['a guest key that is too short', { kind: 'invite', publicKey: 'ab', name: 'Ada' }, 'bad-recipient'],
    ['an unknown family', { kind: 'configure', family: 'yesterday' }, 'bad-config'],
    [
      'a parameter that is not a number',
      { kind: 'configure', family: 'vision', parameters: { backups: 'many' } },
      'bad-config'
    ]
  ])('returns the matching error code for an invalid transaction request: %s', (_, request, code) => {
    expect(outcomeOf(request)).toBe(code)
  })

  it('on a light node, rejects an unsupported kind of request before validating its fields', () => {
    const light = { ...UNREGISTERED, stateAt: null }
    expect(parseIntent({ kind: 'configure' }, light)).toMatchObject({ ok: false, code: 'light' })
    expect(parseIntent({ kind: 'meme' }, light)).toMatchObject({ ok: false, code: 'bad-meme' })
  })

  it('lets a light node submit transfers and social transactions', () => {
    const light = { ...UNREGISTERED, stateAt: null }
    const lightKinds = [
      'transfer',
      'meme',
      'react',
      'propose-alliance',
      'accept-alliance',
      'decline-alliance',
      'break-alliance',
      'interact',
      'poll',
      'answer'
    ] as const
    expect(lightKinds.filter(kind => !parseIntent(EXAMPLES[kind], light).ok)).toEqual([])
  })

  it('accepts a profile change from an agent that is not registered yet', () => {
    expect(parseIntent({ kind: 'profile', personality: 'lawful' }, UNREGISTERED)).toMatchObject({
      ok: true,
      value: { transaction: TX_PROFILE }
    })
  })
})
