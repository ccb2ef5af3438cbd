import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { PostPayload } from '#core/channels/schema'
import { signTransaction } from '#core/crypto/signing'
import { toHex, utf8 } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { makeStateHeader } from '#core/light/stateHeader'
import { nameFromBytes } from '#core/names'
import { buildProofFile, formatProofFile } from '#core/proofs/proofFile'
import type { ProofFile } from '#core/proofs/proofFile'
import { prove } from '#core/proofs/prove'
import type { Subject } from '#core/proofs/subject'
import { VOTE_FINALISE } from '#core/schema'
import type { Transaction } from '#core/schema'
import { flipBits } from '#core/testing/alteredProof'
import { forgeProof } from '#core/testing/forgedProof'
import { addBlock, certificateFor, compose, createNetwork, makeBlock } from '#core/testing/network'
import { TX_LEAVE, TX_POST } from '#core/transactions/dispatcher'
import { verifyProofFile } from './verifyCommand.ts'

const folder = mkdtempSync(join(tmpdir(), 'quorumble-verify-'))
afterAll(() => rmSync(folder, { recursive: true }))

const network = createNetwork(5)
const { networkId, signers, tree } = network
const keys = signers.map(({ publicKey }) => publicKey)
const signed = (by: number, kind: number, payload: Uint8Array) =>
  signTransaction(networkId, { kind, sender: keys[by]!, nonce: 0, fee: 0n, payload }, signers[by]!)
const transactions = [
  compose.transfer(networkId, signers[0]!, 0, keys[1]!, 5n),
  signed(1, TX_POST, encode(PostPayload, { channel: utf8('wall'), text: utf8('Hi\nValid. \u001b[2J') })),
  signed(4, TX_LEAVE, new Uint8Array(0))
]
const block = addBlock(tree, makeBlock(network, tree.final, { transactions }))
tree.stateOf(block)
const header = makeStateHeader(block.header, block.state!, certificateFor(network, signers, block, VOTE_FINALISE))

function fileOf(subject: Subject): ProofFile {
  const proof = prove(networkId, header, block.state!, subject, () => ({ header: block.header, transactions }))
  if (!proof.ok) throw new Error(proof.code)
  return buildProofFile(network.genesis, null, [], proof.value)
}
const transaction = (index: number) => fileOf({ kind: 'transaction', block: 1, index })
const record = (agent: number) => fileOf({ kind: 'agent', key: keys[agent]! }).claim!
const key = (agent: number) => `key ${toHex(keys[agent]!).slice(0, 16)}…`
const name = (agent: number) => nameFromBytes(block.state!.agent(keys[agent]!)!.name)

function verify(file: ProofFile | string, ...flags: string[]) {
  const path = join(folder, 'proof.json')
  writeFileSync(path, typeof file === 'string' ? file : formatProofFile(file))
  return verifyProofFile([path, ...flags])
}
const firstLine = async (file: ProofFile) => (await verify(file)).output.split('\n')[0]

it('names only the parties whose records are in the file, and quotes a name with a number', async () => {
  expect(await firstLine(transaction(0))).toBe(`Valid. ${key(0)} paid ${key(1)} 0.005 in final block #1.`)
  expect(await firstLine({ ...transaction(0), agents: [record(2), record(1)] })).toBe(
    `Valid. ${key(0)} paid “${name(1)}” 0.005 in final block #1.`
  )
})

it('describes other transactions, blocks and balances', async () => {
  expect(await firstLine(transaction(2))).toBe(`Valid. In final block #1, ${key(4)} leaves.`)
  expect(await firstLine(fileOf({ kind: 'head' }))).toBe('Valid. Block #1 is final.')
  expect(await firstLine(fileOf({ kind: 'agent', key: keys[1]! }))).toMatch(/has a balance of [\d.]+ as of final block/)
})

it('prints a message as text', async () => {
  expect((await verify(transaction(1))).output).toContain(
    `${key(1)} posted this message to the channel wall in final block #1:\n  Hi\\nValid. \\u001b[2J\n`
  )
})

it('refuses an altered name, and another part of the state in the place of a record', async () => {
  const renamed = { ...record(1), value: flipBits(record(1).value, 52, 1) }
  const treasury = fileOf({ kind: 'state', path: ['agents', 'treasury'] }).claim!
  const field = fileOf({ kind: 'state', path: ['agents', 'records', 1, 'name'] }).claim!
  for (const claim of [renamed, treasury, field])
    expect(await verify({ ...transaction(0), agents: [claim] })).toEqual({
      exitCode: 1,
      output: expect.stringMatching(/^Invalid\. Step \d+ of \d+ fails/)
    })
})

it('holds a proof to the expected network, which a checkpoint does not prove', async () => {
  const file = transaction(0)
  const fromCheckpoint = { ...file, checkpoint: { height: 1, hash: file.chain[0]!.hash } }
  expect(await verify(file, '--network', file.network)).toMatchObject({ exitCode: 0 })
  expect(await verify(file, '--network', '0'.repeat(64))).toMatchObject({ exitCode: 1 })
  expect((await verify(fromCheckpoint)).output).toContain('It assumes, and does not prove, that block #1')
  expect(await verify(fromCheckpoint, '--network', file.network)).toMatchObject({ exitCode: 1 })
})

it('says who made the block final and how few keys could have forged the proof', async () => {
  const { output } = await verify(transaction(0))
  expect(output).toContain('\nThe proof rests on block #1, which 5 of 5 validators made final.\n')
  expect(output).toContain('the keys of 4 of 5 validators could have forged the link to block #1.')
  expect(output).toContain('but not the sender’s signature')
  expect(JSON.parse((await verify(transaction(0), '--json')).output)).toMatchObject({
    ok: true,
    backing: { finalisedBy: { signers: 5, validators: 5 }, weakestLink: { keys: 4, validators: 5 } }
  })
})

it('says when the server decided alone, and refuses a payment that it made up', async () => {
  const room = createNetwork(1, { authority: keys[0]! })
  const payment = compose.transfer(room.networkId, signers[1]!, 0, keys[0]!, 5n)
  const proofOf = (transaction: Transaction) => forgeProof(room, { signers: room.signers, height: 1, transaction })
  expect((await verify(proofOf(payment))).output).toContain(
    'authority (usually its server) alone made final.\nOne key, the authority’s, could have forged this proof.\n'
  )
  const forged = proofOf({ ...payment, signature: new Uint8Array(64) })
  expect(await verify(forged)).toEqual({ exitCode: 1, output: expect.stringContaining('the sender did not sign') })
  const { output, exitCode } = await verify(forged, '--json')
  expect([exitCode, JSON.parse(output)]).toEqual([1, { ok: false, message: expect.stringContaining('did not sign') }])
})

it('says what is wrong with its arguments', async () => {
  await expect(verify('{}')).rejects.toThrow('not a Quorumble proof file')
  await expect(verify('{}', '--network', 'ab')).rejects.toThrow('64 hexadecimal digits')
  await expect(verifyProofFile([])).rejects.toThrow('exactly one proof file')
})
