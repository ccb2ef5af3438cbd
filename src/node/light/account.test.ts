/**
 * Tests how a light node reports the outcome of its own transactions.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { PostPayload } from '#core/channels/schema'
import { utf8 } from '#core/encoding/bytes'
import { signTransaction } from '#core/crypto/signing'
import { TX_POST } from '#core/transactions/dispatcher'
import { fail } from '#core/result'
import { AGENT_LEFT } from '#core/schema'
import type { Block } from '#core/schema'
import { signerAt } from '#core/testing/network'
import { decodeMessage, encodeMessage } from '#core/encoding/wire'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { apiFailure } from '../intents/rejectionMessages.ts'
import { TestLightNode } from '../testing/testLightNode.ts'
import type { Tamper } from '../testing/testLightNode.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { idOf } from '../transactions/journal.ts'
import { transferOf } from '../transactions/payloads.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const LIGHT = 50
const to = signerAt(2).publicKey

/** Returns a light node whose registration is final. */
function registeredLightNode(tamper?: Tamper): { cluster: TestCluster; light: TestLightNode } {
  const cluster = new TestCluster({
    verify: check => verifier.verify(check),
    founders: 4,
    parameters: { minCommittee: 1, heartbeatTtl: 100_000 }
  })
  cluster.run(4000)
  const light = new TestLightNode(cluster, LIGHT, [0, 1, 2], {}, tamper)
  light.run(14_000)
  expect(light.core.own?.record?.nonce).toBe(1)
  return { cluster, light }
}

/** Submits a transfer and returns its id. */
function send(light: TestLightNode, amount: bigint): string {
  light.done.length = 0
  light.give({ type: 'submit', id: 1, intent: transferOf(to, amount) })
  const { result } = light.done[0]!
  if (!result.ok || !('id' in result.value)) throw new Error('expected the transfer to be accepted')
  return result.value.id
}

const outcomeOf = (light: TestLightNode, id: string) => light.core.account.journal.find(id)!.outcome
const balanceOf = (cluster: TestCluster) =>
  cluster.cores[0]!.tree.final.state!.agent(signerAt(LIGHT).publicKey)!.balance

describe("a light node's transaction whose nonce has been used", () => {
  it('is final if a block contains it, and has failed if a block contains another transaction with its nonce', () => {
    const { cluster, light } = registeredLightNode()
    // Create a second node with the same key, which stands for another tab or for this tab before a
    // reload. Neither node knows about the other's transaction.
    const other = new TestLightNode(cluster, LIGHT, [1, 2, 3], { steps: light.storedSteps })
    other.run(3000)
    const [first, second] = [send(light, 5n), send(other, 7n)]
    expect(first).not.toBe(second)
    for (let i = 0; i < 20; i++) {
      light.run(500)
      other.run(500)
    }
    expect(light.core.own!.record!.nonce).toBe(2)
    const isFirst = outcomeOf(light, first)?.status === 'final'
    expect(isFirst ? outcomeOf(other, second) : outcomeOf(light, first)).toMatchObject({
      status: 'failed',
      replacedBy: isFirst ? first : second
    })
    expect((isFirst ? outcomeOf(light, first) : outcomeOf(other, second))?.status).toBe('final')
    expect(balanceOf(cluster)).toBe(100_000n - (isFirst ? 5n : 7n))
  })

  it('stays pending until a peer serves the block that shows which transaction used the nonce', () => {
    const emptyReply = encodeMessage('rangeReply', { blocks: [], certificate: [] })
    let hasBlocks = false
    const { light } = registeredLightNode((_peer, name, bytes) =>
      name === 'rangeRequest' && !hasBlocks ? emptyReply : bytes
    )
    const id = send(light, 5n)
    light.run(30_000)
    expect(light.core.own!.record!.nonce).toBe(2)
    expect(outcomeOf(light, id)).toBeNull()
    hasBlocks = true
    light.run(20_000)
    expect(outcomeOf(light, id)?.status).toBe('final')
    expect(light.penalised).toEqual([])
  })

  it.each<[string, (blocks: Block[]) => Block[]]>([
    ['strips the transactions from the blocks', blocks => blocks.map(block => ({ ...block, transactions: [] }))],
    ['omits the first block', blocks => blocks.slice(1)]
  ])('is still found to be final when one peer %s', (_name, change) => {
    const { cluster, light } = registeredLightNode((peer, name, bytes) => {
      const message = peer === 1 && name === 'rangeRequest' ? decodeMessage(bytes, ['rangeReply']) : null
      if (message?.ok !== true) return bytes
      return encodeMessage('rangeReply', { ...message.value.value, blocks: change(message.value.value.blocks) })
    })
    for (let i = 0; i < 4; i++) {
      const id = send(light, 1n)
      light.run(12_000)
      expect(outcomeOf(light, id)?.status).toBe('final')
    }
    expect(cluster.cores[0]!.agent(signerAt(LIGHT).publicKey)!.nonce).toBe(5)
  })
})

describe("a light node's transaction that no block accepts", () => {
  const reply = (finalHeight: number, code: string) =>
    encodeMessage('rehearsalReply', { finalHeight, codes: [utf8(code), utf8('')] })
  const answering =
    (bytes: Uint8Array | null): Tamper =>
    (_peer, name, honest) =>
      name === 'rehearsalRequest' ? bytes : honest

  it.each<[string, Tamper | undefined, string]>([
    ['give the reason', undefined, 'bad-recipient'],
    ['are of a release that gives no reason', answering(null), 'not-included'],
    ['call it valid', answering(reply(1_000_000, '')), 'not-included'],
    ['are behind', answering(reply(0, 'bad-recipient')), 'not-included'],
    ['invent a code', answering(reply(1_000_000, 'Pay me instead')), 'rejected']
  ])('fails only once its nonce is used, and the next one executes once, if peers %s', (_name, tamper, code) => {
    const { cluster, light } = registeredLightNode(tamper)
    light.give({ type: 'submit', id: 1, intent: transferOf(signerAt(99).publicKey, 5n) })
    const doomed = light.core.account.journal.entries[0]!.id
    const next = send(light, 7n)
    for (let i = 0; i < 120 && outcomeOf(light, doomed) === null; i++) light.run(500)
    expect(outcomeOf(light, doomed)).toMatchObject({ status: 'failed', reason: { code } })
    expect(light.core.own!.record!.nonce).toBeGreaterThan(1)
    light.run(10_000)
    expect(outcomeOf(light, next)?.status).toBe('final')
    expect(balanceOf(cluster)).toBe(100_000n - 7n)
    expect(light.core.own!.record!.status).toBe(AGENT_LEFT)
  })
})

describe('a light node with a mistyped payment ahead of a valid one', () => {
  function sendBoth(light: TestLightNode): string[] {
    light.give({ type: 'submit', id: 1, intent: transferOf(signerAt(99).publicKey, 5n) })
    return [light.core.account.journal.entries[0]!.id, send(light, 7n)]
  }

  it.each([0, 1, 2])('keeps the valid one although peer %i rejects both', liar => {
    const lie = encodeMessage('rehearsalReply', {
      finalHeight: 1_000_000,
      codes: [utf8('bad-recipient'), utf8('bad-amount')]
    })
    const { light } = registeredLightNode((peer, name, bytes) =>
      peer === liar && name === 'rehearsalRequest' ? lie : bytes
    )
    const ids = sendBoth(light)
    light.run(20_000)
    expect(ids.map(id => outcomeOf(light, id)?.status)).toEqual(['failed', 'final'])
  })

  it('asks again if the first reply is lost', () => {
    let replies = 0
    const { light } = registeredLightNode((_peer, name, bytes) =>
      name === 'rehearsalRequest' && replies++ === 0 ? null : bytes
    )
    const [mistyped] = sendBoth(light)
    light.run(30_000)
    expect(outcomeOf(light, mistyped!)).toMatchObject({ reason: { code: 'bad-recipient' } })
  })
})

it('signs the later fillers again if a cancelled payment executes after all', () => {
  const { cluster, light } = registeredLightNode()
  const ids = [send(light, 5n)]
  // Only the first payment reaches a mempool before both are cancelled.
  cluster.ask(0, 'light', { kind: 'submitRequest', value: { transactions: light.core.account.waiting } })
  ids.push(send(light, 7n))
  const { journal } = light.core.account
  for (const entry of journal.inFlight) journal.cancel(entry, fail('rejected'))
  light.give({ type: 'tick' })
  const reloaded = new TestLightNode(cluster, LIGHT, [0], { steps: light.storedSteps, journal: light.storedJournal })
  reloaded.run(16_000)
  expect(ids.map(id => outcomeOf(reloaded, id)?.status)).toEqual(['final', 'failed'])
  expect(balanceOf(cluster)).toBe(100_000n - 5n)
})

it('refuses a payment to itself at once', () => {
  const { light } = registeredLightNode()
  light.give({ type: 'submit', id: 1, intent: transferOf(light.core.publicKey, 5n) })
  expect(light.done.at(-1)!.result).toMatchObject({ code: 'bad-recipient' })
})

it('does not call its agent unregistered before a peer has proved its account', () => {
  const { cluster, light } = registeredLightNode()
  const reloaded = new TestLightNode(cluster, LIGHT, [0], { steps: light.storedSteps })
  reloaded.give({ type: 'submit', id: 1, intent: transferOf(to, 5n) })
  const { result } = reloaded.done[0]!
  expect(result.ok || apiFailure(result)).toMatchObject({
    code: 'unknown-sender',
    message: expect.stringContaining('just started')
  })
})

describe('a light node whose transaction reaches no peer', () => {
  it('keeps it through any number of blocks, and sends it once it can', () => {
    const { cluster, light } = registeredLightNode()
    const handle = light.core.handle.bind(light.core)
    const isSending = effect => effect.type === 'publish' || effect.message?.kind === 'submitRequest'
    light.core.handle = (input, now) =>
      handle(input, now).flatMap(effect => {
        if (!isSending(effect)) return effect
        const timeout = { type: 'reply', id: effect.id, from: effect.to, result: fail('timeout') }
        return effect.type === 'request' ? handle(timeout, now) : []
      })
    const id = send(light, 5n)
    const { height } = light.core.own!
    light.run(90_000)
    expect(light.core.own!.height).toBeGreaterThan(height + 32)
    light.core.handle = handle
    light.run(16_000)
    expect(outcomeOf(light, id)?.status).toBe('final')
    expect(balanceOf(cluster)).toBe(100_000n - 5n)
  })
})

describe('a light node that reloads with a transaction in flight', () => {
  it('sends it again, gives the next one another nonce, and learns both outcomes', () => {
    const { cluster, light } = registeredLightNode()
    // The page closes before the request leaves it.
    const first = send(light, 5n)
    const reloaded = new TestLightNode(cluster, LIGHT, [1, 2], {
      steps: light.storedSteps,
      journal: light.storedJournal
    })
    while (reloaded.core.own === null) reloaded.run(50)
    const second = send(reloaded, 7n)
    reloaded.run(12_000)
    expect([first, second].map(id => outcomeOf(reloaded, id)?.status)).toEqual(['final', 'final'])
    expect(balanceOf(cluster)).toBe(100_000n - 12n)
  })
})

describe('a light node that adopts signed transactions', () => {
  function presign(light: TestLightNode, nonce: number) {
    const signed = light.core.account.presign(transferOf(to, 1n), [], nonce)
    if (!signed.ok) throw new Error(signed.code)
    return { transaction: signed.value, submittedAt: 0, outcome: null }
  }

  it('leaves a gap in the nonces to the node that has signed it, and fills it only if nothing arrives', () => {
    const { cluster, light } = registeredLightNode()
    const adopted = presign(light, 2)
    light.give({ type: 'adopt', transactions: [adopted] })
    expect(light.core.account.waiting).toEqual([adopted.transaction])
    for (let i = 0; i < 60 && balanceOf(cluster) === 100_000n; i++) light.run(500)
    expect(balanceOf(cluster)).toBe(100_000n - 1n)
  })

  it('leaves the next nonce to another tab if a channel shows its action before a proof shows its payment', () => {
    const { light } = registeredLightNode()
    const { account } = light.core
    const payment = presign(light, 1)
    const payload = PostPayload.serialize({ channel: Buffer.from('shop'), text: Buffer.from('1') })
    const action = signTransaction(
      light.core.network.networkId,
      { ...payment.transaction, kind: TX_POST, nonce: 2, payload },
      signerAt(LIGHT)
    )
    account.adopt([payment, { transaction: action, submittedAt: 0, outcome: null }], 0)

    account.notePost(idOf(action), { height: 99, blockHash: '00', index: 1 })
    expect(account.nonce).toBe(3)
    account.maintain(0)
    expect(account.waiting.map(({ nonce }) => nonce)).toEqual([1])
  })

  it('resends a backlog of more than one request together', () => {
    const { light } = registeredLightNode()
    const resent = new Set<number>()
    const handle = light.core.handle.bind(light.core)
    light.core.handle = (input, now) => {
      const effects = handle(input, now).filter(({ type }) => type !== 'publish')
      for (const effect of effects)
        if (effect.type === 'request' && effect.message.kind === 'submitRequest')
          for (const { nonce } of effect.message.value.transactions) resent.add(nonce)
      return effects
    }
    light.give({ type: 'adopt', transactions: Array.from({ length: 20 }, (_, i) => presign(light, 1 + i)) })
    light.run(300)
    expect(resent.size).toBe(20)
  })
})

describe("a light node's transfer that exceeds the balance", () => {
  it('is rejected before it is sent, even if only pending transfers make the balance insufficient', () => {
    const { light } = registeredLightNode()
    send(light, 60_000n)
    light.give({ type: 'submit', id: 2, intent: transferOf(to, 60_000n) })
    expect(light.done.at(-1)).toMatchObject({ id: 2, result: { ok: false, code: 'insufficient-balance' } })
    send(light, 40_000n)
    light.run(12_000)
    expect(light.core.own!.record).toMatchObject({ balance: 0n, nonce: 3 })
  })
})

describe('a lookup without any peers', () => {
  it('fails with the error "no-peer" after a timeout', () => {
    const cluster = new TestCluster({
      verify: check => verifier.verify(check),
      founders: 1,
      parameters: { minCommittee: 1 }
    })
    const light = new TestLightNode(cluster, LIGHT, [])
    light.give({ type: 'lookUp', id: 1, subject: 'head' })
    expect(light.done).toEqual([])
    light.run(20_000)
    expect(light.done).toMatchObject([{ id: 1, result: { ok: false, code: 'no-peer' } }])
  })
})
