import { beforeEach, expect, it } from 'vitest'
import { makeCertificate } from '#core/consensus/certificates'
import { blockHash, voteBytes } from '#core/crypto/signing'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { Certificate, Header, VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import { signerAt } from '#core/testing/network'
import { FinalBlockLog } from './finalBlockLog.ts'
import { PartitionLog } from './partitionLog.ts'

const NETWORK = new Uint8Array(32).fill(7)
const SETTLED_AT = 1000
const key = n => toHex(signerAt(n).publicKey)
/** Node 0 is the server. There are ten votes, so the left half is exactly a quorum. */
const LEFT = [1, 2, 3, 4, 5, 6, 7]
const RIGHT = [8, 9]
const NO_VOTE = 10

let log: PartitionLog
beforeEach(() => {
  const weights = new Map([0, ...LEFT, ...RIGHT].map(n => [key(n), 1]))
  const room = { networkId: toHex(NETWORK), roomAheadMs: 0, weights, decidedSets: [] }
  const halves = { left: LEFT.map(key), right: [...RIGHT, NO_VOTE].map(key) }
  log = new PartitionLog(halves, room, new FinalBlockLog(), SETTLED_AT)
})

function proofBy(voters, { height = 1, timestamp = SETTLED_AT + 1, kind = VOTE_FINALISE, signerOf = n => n } = {}) {
  const header = { ...Header.defaultValue(), height, timestamp, proposer: signerAt(1).publicKey }
  const hash = blockHash(NETWORK, header)
  const votes = voters.map(n => [
    key(n),
    { voter: signerAt(n).publicKey, signature: signerAt(signerOf(n)).sign(voteBytes(NETWORK, { kind, height, hash })) }
  ])
  const certificate = makeCertificate(kind, height, hash, new Map(votes))
  return { header: toHex(encode(Header, header)), certificate: toHex(encode(Certificate, certificate)) }
}
const send = (student, proof, blocks = []) => log.recordReport(key(student), { finalHeight: 0, blocks, proof })
const finals = () => ['left', 'right'].map(side => log.view(side, false).finals)

it('credits a certificate to the half of its signers, whichever student sends it', () => {
  send(8, proofBy(LEFT))
  send(9, proofBy([...LEFT, 9], { height: 3 }))
  expect(finals()).toEqual([3, 0])
  expect(log.hasConflict).toBe(false)
})

it.each([
  ['too few signers', () => proofBy(LEFT.slice(1))],
  ['a signer without a vote in place of a validator', () => proofBy([...LEFT.slice(1), NO_VOTE])],
  ['one forged signature', () => proofBy(LEFT, { signerOf: n => (n === 4 ? 8 : n) })],
  ['notarisation votes', () => proofBy(LEFT, { kind: VOTE_NOTARISE })],
  ['the header of another block', () => ({ ...proofBy(LEFT), header: proofBy(LEFT, { timestamp: 5000 }).header })],
  ['bytes that do not decode', () => ({ header: 'zz', certificate: '00' })]
])('ignores a proof with %s', (_, proof) => {
  send(1, proof())
  expect([finals(), log.bridgedAt]).toEqual([[0, 0], null])
})

it('calls a half’s early block shared only if the other half has it, and never takes it as evidence', () => {
  const sharedHeight = () => log.view('right', false).sharedHeight
  send(1, proofBy(LEFT, { timestamp: SETTLED_AT }))
  log.recordReport(key(2), { finalHeight: 1, blocks: [] })
  expect([finals(), sharedHeight(), log.finalsOf('left')]).toEqual([[1, 0], 0, []])
  log.recordReport(key(8), { finalHeight: 5000, blocks: [] })
  expect([finals(), sharedHeight(), log.bridgedAt]).toEqual([[0, 0], 1, null])
})

it('stops verifying the proofs of a student who has forged one', () => {
  send(1, proofBy(LEFT, { signerOf: () => 1 }))
  send(1, proofBy(LEFT))
  expect(finals()).toEqual([0, 0])
  send(2, proofBy(LEFT))
  expect(finals()).toEqual([1, 0])
})

it('takes a certificate from both halves as proof that the partition did not hold until then', () => {
  send(1, proofBy(LEFT))
  send(1, proofBy([...LEFT.slice(1), 8], { height: 2, timestamp: 5000 }))
  expect([finals(), log.bridgedAt]).toEqual([[0, 0], 5000])
  expect(log.view('right', false).sharedHeight).toBe(2)
})

it('shows a tentative block only if most reporting voters of the half agree on it', () => {
  const block = (height, hash, proposer = 1) => ({ height, hash: hash.repeat(32), maker: key(proposer), final: true })
  const agreed = [block(1, 'aa'), block(2, 'bb', 8), block(5000, 'cc')]
  for (const student of [1, 2]) send(student, undefined, agreed)
  send(3, undefined, [block(3, 'dd'), block(3, 'dd'), block(3, 'dd')])
  send(NO_VOTE, undefined, [block(1, 'ee', 8)])
  expect(log.view('left', false).blocks).toEqual([{ ...agreed[0], final: false }])
  expect(log.view('right', false).blocks).toEqual([])
})

it('admits a student without a vote to the half with fewer votes if both have as many students', () => {
  log = new PartitionLog({ left: [1, 2].map(key), right: [3, 11].map(key) }, log.room, new FinalBlockLog(), SETTLED_AT)
  log.admit(key(NO_VOTE))
  expect(log.sideOf(key(NO_VOTE))).toBe('right')
})

it('admits a late voter to the half with fewer votes, and anyone else to the half with fewer students', () => {
  const halves = { left: [1, 2].map(key), right: [3, 11, 12, 13].map(key) }
  log = new PartitionLog(halves, log.room, new FinalBlockLog(), SETTLED_AT)
  const late = [NO_VOTE, 4].map(key)
  for (const publicKey of late) log.admit(publicKey)
  expect(late.map(publicKey => log.sideOf(publicKey))).toEqual(['left', 'right'])
})
