/** Tests how a light node reports the outcome of its own transactions. */
import { describe, expect, it } from 'vitest'
import { VerificationCache } from '../../core/crypto/verificationCache'
import { createSyncVerifier } from '../../core/crypto/verifier'
import type { Block } from '../../core/schema'
import { signerAt } from '../../core/testing/network'
import { decodeMessage, encodeMessage } from '../../core/encoding/wire'
import { createNodeFastVerifier } from '../../platform/crypto/nodeFast'
import type { LightEvent } from './messages'
import { TestLightNode } from '../testing/testLightNode'
import type { Tamper } from '../testing/testLightNode'
import { TestCluster } from '../testing/testCluster'
import { transferOf } from '../transactions/payloads'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const LIGHT = 50
const to = signerAt(2).publicKey

/**
 * Returns a light node that has registered and then opted out of validating. Both transactions are
 * final and their outcomes have been reported.
 */
function registeredLightNode(tamper?: Tamper): { cluster: TestCluster; light: TestLightNode } {
  const cluster = new TestCluster({
    verify: check => verifier.verify(check),
    founders: 4,
    parameters: { minCommittee: 1, heartbeatTtl: 100_000 }
  })
  cluster.run(4000)
  const light = new TestLightNode(cluster, LIGHT, [0, 1, 2], {}, tamper)
  light.run(14_000)
  expect(light.core.own?.record?.nonce).toBe(2)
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

const outcomesOf = (light: TestLightNode, id: string): LightEvent['kind'][] =>
  light.events.flatMap(event => ('id' in event && event.id === id ? [event.kind] : []))

describe("a light node's transaction whose nonce has been used", () => {
  it('is reported as included if a block contains it, and as replaced if a block contains another transaction with its nonce', () => {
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
    expect(light.core.own!.record!.nonce).toBe(3)
    expect([outcomesOf(light, first), outcomesOf(other, second)].sort()).toEqual([['included'], ['replaced']])
    const balance = cluster.cores[0]!.tree.final.state!.agent(signerAt(LIGHT).publicKey)!.balance
    expect(balance).toBe(100_000n - (outcomesOf(light, first)[0] === 'included' ? 5n : 7n))
  })

  it('is reported as "unclear" if no peer serves the blocks that show which transaction used the nonce', () => {
    const emptyReply = encodeMessage('rangeReply', { blocks: [], certificate: [] })
    const { light } = registeredLightNode((_peer, name, bytes) => (name === 'rangeRequest' ? emptyReply : bytes))
    const id = send(light, 5n)
    light.run(30_000)
    expect(light.core.own!.record!.nonce).toBe(3)
    expect(outcomesOf(light, id)).toEqual(['unclear'])
    expect(light.penalised).toEqual([])
  })

  it.each<[string, (blocks: Block[]) => Block[]]>([
    ['strips the transactions from the blocks', blocks => blocks.map(block => ({ ...block, transactions: [] }))],
    ['omits the newest block', blocks => blocks.slice(0, -1)]
  ])('is still reported as included when one peer %s', (_name, change) => {
    const { cluster, light } = registeredLightNode((peer, name, bytes) => {
      const message = peer === 1 && name === 'rangeRequest' ? decodeMessage(bytes, ['rangeReply']) : null
      if (message?.ok !== true) return bytes
      return encodeMessage('rangeReply', { ...message.value.value, blocks: change(message.value.value.blocks) })
    })
    for (let i = 0; i < 4; i++) {
      const id = send(light, 1n)
      light.run(12_000)
      expect(outcomesOf(light, id)).toEqual(['included'])
    }
    expect(cluster.cores[0]!.agent(signerAt(LIGHT).publicKey)!.nonce).toBe(6)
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
    expect(light.core.own!.record).toMatchObject({ balance: 0n, nonce: 4 })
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
