/** Checks the fields that the API shows for the catalogue's example of every kind of transaction. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { transactionId } from '#core/crypto/signing'
import { toHex, utf8 } from '#core/encoding/bytes'
import { PollAction } from '#core/schema'
import { conflictAt } from '#core/state/conflicts'
import { memeId } from '#core/state/memes'
import { poll, POLL_ANSWER } from '#core/state/poll'
import { HIGHEST_UPGRADE } from '#core/state/version'
import { Room } from '#core/testing/room'
import { TRANSACTION_KINDS } from '#core/transactions/dispatcher'
import type { TransactionName } from '#core/transactions/dispatcher'
import { transactionContent } from '#node/views/transactionContent'
import type { OpenApi } from '../openApi.ts'
import { schemaViolations } from '../schemaViolations.ts'
import { agentTransactions, divergentEvidence, governanceTransactions, newestAlliance } from './transactions.ts'

const { schemas } = (
  JSON.parse(readFileSync(new URL('../../../docs/openapi.json', import.meta.url), 'utf8')) as OpenApi
).components

const room = new Room(6)
const governance = governanceTransactions()
const examples = { ...agentTransactions(room), ...governance.transactions }
const { networkId } = room.network

const key = (index: number): string => toHex(room.key(index))
const hash = expect.stringMatching(/^[0-9a-f]{64}$/)
const meme = toHex(memeId(1, utf8('the old man and the chain')))
const alliance = toHex(newestAlliance(room))
const conflict = toHex(conflictAt(room.state, 0).id)
const divergent = divergentEvidence(room)
const offence = { offender: hash, height: room.next, blockHashes: [hash, hash] }

const EXPECTED: Record<TransactionName, object> = {
  register: { name: 'Newcomer', personality: 'unset', traitsHash: null },
  transfer: { to: key(1), amount: '5000' },
  heartbeat: { height: 2, blockHash: hash },
  leave: {},
  evidence: { signed: 'blocks', ...offence },
  voteEvidence: { signed: 'votes', ...offence },
  deposit: { amount: '16000' },
  withdraw: { amount: '16000' },
  producer: { on: false },
  plot: { seed: '03'.repeat(32), leaves: 1024, leafFunction: 2, root: '04'.repeat(32) },
  invite: { publicKey: toHex(examples.register.sender), name: 'Guest' },
  configure: expect.objectContaining({ epoch: 9, blockIntervalMs: 3000, approvers: [] }),
  reanchor: { height: 2, blockHash: hash, validators: [0, 1].map(index => ({ publicKey: key(index), weight: 1 })) },
  profile: { status: 'active', personality: 'memetic', traitsHash: null },
  meme: {
    meme,
    content: { format: 'text', text: 'the old man and the chain' },
    caption: 'after Hemingway',
    tags: ['sea'],
    references: [],
    targets: [key(2)]
  },
  react: { meme, reaction: 'love' },
  alliance: expect.objectContaining({
    alliance,
    members: [key(2), key(3)].sort(),
    purpose: 'custom',
    label: 'Night watch'
  }),
  allianceSign: { alliance },
  allianceBreak: { alliance },
  social: { to: key(3), what: 'offer', amount: '9000' },
  conflict: {
    conflict,
    contradiction: 'divergent',
    subject: key(5),
    first: toHex(transactionId(divergent.first)),
    second: toHex(transactionId(divergent.second))
  },
  conflictOpinion: { conflict, choice: 'keepFirst' },
  custom: { action: 'poll', question: 'Go on?', options: ['yes', 'no'] },
  upgrade: { version: HIGHEST_UPGRADE },
  shares: {
    height: 6,
    seed: expect.stringMatching(/^[0-9a-f]{16}$/),
    shares: [3, 14].map(page => ({ plot: 0, page }))
  },
  post: { channel: 'auction-1', text: '{"price":5}' }
}

const violations = (content: object): string[] => {
  const summary = { id: 'ab', meme: null, sender: 'ab', senderName: '', nonce: 0, fee: '0', text: '', signature: 'ab' }
  return schemaViolations(JSON.parse(JSON.stringify({ ...summary, ...content })), schemas['TransactionView']!, schemas)
}

it.each(Object.keys(TRANSACTION_KINDS) as TransactionName[])('shows the fields of %s as openapi.json says', name => {
  const content = transactionContent(examples[name], networkId)
  expect(content).toEqual({ kind: TRANSACTION_KINDS[name].label, fields: EXPECTED[name] })
  expect(violations(content)).toEqual([])
})

it('shows the answer to a poll', () => {
  const answer = { step: POLL_ANSWER, question: utf8(''), options: [], option: 1 }
  const { fields } = transactionContent(room.custom(1, poll.number, PollAction, answer), networkId)
  expect(fields).toEqual({ action: 'answer', option: 1 })
})

it('shows no fields for a malformed transaction', () => {
  const { transfer, react } = examples
  const unknownReaction = { ...react, payload: react.payload.with(-1, 99) }
  for (const malformed of [{ ...transfer, payload: utf8('x') }, { ...transfer, kind: 255 }, unknownReaction])
    expect(transactionContent(malformed, networkId).fields).toEqual({})
})

it('does not accept the fields of one kind for another', () => {
  expect(violations({ kind: 'transfer', fields: { amount: '1' } })).not.toEqual([])
})
