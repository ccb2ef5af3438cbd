/** @module-tag slow */
/** Tests that the transactions which a node queues while it is cut off become final (L2). */
import { expect, it } from 'vitest'
import { signTransaction } from '#core/crypto/signing'
import { encode } from '#core/encoding/codec'
import type { MessageOf } from '#core/encoding/wire'
import { MAX_MEMPOOL_PER_SENDER, MAX_SUBMIT_TRANSACTIONS } from '#core/limits'
import { HeartbeatPayload } from '#core/schema'
import { TX_HEARTBEAT } from '#core/transactions/dispatcher'
import type { Verified } from '#node/base/messages'
import { transferOf } from '#node/transactions/payloads'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { INCLUSION_HEIGHTS } from '../checkers/liveness.ts'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { NO_AUTHORITY, createScenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import { defaultRoom } from '../testing/defaultRoom.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }
const SENDER = 1
const HEARTBEAT_TTL = 16

/** Starts a room in which the sender never proposes, so that only its peers can include its transactions. */
function startRoom(family: string, blockIntervalMs = 2000) {
  const scenario = createScenario('fault-free', {
    family,
    blockIntervalMs,
    seed: 1,
    nodes: 5,
    heartbeatTtl: HEARTBEAT_TTL,
    transfersPerMinute: 0,
    socialPerMinute: 0,
    ...NO_AUTHORITY
  })
  const sim = new Simulation(scenario, platform)
  const { core } = sim.nodes[SENDER]!
  core.production.earliestStart = () => Infinity
  const finalise = (heights: number): void => {
    const target = sim.checkers.height + heights
    for (let step = 0; step < 100 * heights && sim.checkers.height < target; step++) sim.runUntil(sim.now + 200)
    expect(sim.checkers.height).toBeGreaterThanOrEqual(target)
  }
  const pay = (): void => sim.submit(SENDER, transferOf(sim.nodes[0]!.core.publicKey, 1n))
  const pendingNonces = (): number[] => core.mempool.of(core.publicKey).map(({ nonce }) => nonce)
  finalise(3)
  return { sim, finalise, pay, pendingNonces, finalNonce: () => sim.checkers.nonceOf(core.publicKey) }
}

it('L2: a backlog becomes final although its lowest nonce was signed last (spacetime seed 20001)', () => {
  const { sim, finalise, pay, pendingNonces, finalNonce } = startRoom('spacetime')
  // The sender follows the chain, but nothing that it sends arrives.
  sim.partition([SENDER], true)
  sim.submit(SENDER, { kind: 'heartbeat' })
  for (let i = 0; i < 2 * MAX_SUBMIT_TRANSACTIONS; i++) pay()
  const [lowest, last] = [finalNonce(), Math.max(...pendingNonces())]
  // The heartbeat expires, and the one that fills its gap joins the end of the queue.
  for (let i = 0; i < 2 * HEARTBEAT_TTL && pendingNonces()[0] === lowest; i++) finalise(1)
  expect(pendingNonces().indexOf(lowest)).toBeGreaterThan(MAX_SUBMIT_TRANSACTIONS)
  sim.heal('all')
  finalise(INCLUSION_HEIGHTS)
  expect(finalNonce()).toBeGreaterThan(last)
})

it('L2: an expired heartbeat behind a nonce gap does not keep out its replacement (spacetime seed 20001)', () => {
  const { sim, finalise, finalNonce } = startRoom('midnight')
  const { signer } = sim.nodes[SENDER]!
  const peer = sim.nodes[0]!.core
  const expired = peer.tree.final
  finalise(HEARTBEAT_TTL + 2)
  const nonce = finalNonce() + 5
  const heartbeats = [expired, peer.tree.final].map(({ height, hashBytes }) => {
    const payload = encode(HeartbeatPayload, { height, hash: hashBytes })
    const unsigned = { kind: TX_HEARTBEAT, sender: signer.publicKey, nonce, fee: 0n, payload }
    return signTransaction(peer.networkId, unsigned, signer)
  })
  for (const value of heartbeats) {
    const message = { kind: 'transaction', value } as Verified<MessageOf<'transaction'>>
    sim.give(0, { type: 'gossip', from: String(SENDER), message })
  }
  expect(peer.mempool.of(signer.publicKey).find(pending => pending.nonce === nonce)).toBe(heartbeats[1])
})

it('L2: a full backlog becomes final when every gossiped copy was lost', () => {
  const { sim, finalise, pay, pendingNonces, finalNonce } = startRoom('midnight')
  sim.partition([SENDER], true)
  while (pendingNonces().length < MAX_MEMPOOL_PER_SENDER) pay()
  const last = Math.max(...pendingNonces())
  sim.heal('all')
  // The sender resends after two block intervals, and one block can include the whole backlog.
  finalise(5)
  expect(finalNonce()).toBeGreaterThan(last)
})

it.each(['midnight', 'spacetime'])(
  'L2: a sender that pays every 5 s resends a lost payment when %s blocks take 10 s',
  family => {
    const { sim, pay, pendingNonces, finalNonce } = startRoom(family, 10_000)
    sim.partition([SENDER], true)
    pay()
    const lost = Math.max(...pendingNonces())
    sim.runUntil(sim.now + 1000)
    sim.heal('all')
    const { publicKey } = sim.nodes[SENDER]!.core
    expect(sim.nodes.filter(({ core }) => core.mempool.of(publicKey).some(({ nonce }) => nonce === lost))).toHaveLength(
      1
    )
    for (let payments = 0; payments < 12; payments++) {
      pay()
      sim.runUntil(sim.now + 5000)
    }
    expect(finalNonce()).toBeGreaterThan(lost)
  }
)

it('L2 does not wait for a payment that a node with an emptied database signs with a used nonce', () => {
  const healAtMs = 12_000
  // Faults that a test injects by hand would switch the inclusion check off.
  const { sim, core, pass, growth } = defaultRoom(4, { visitors: false, healAtMs }, [
    { kind: 'wipe', node: SENDER, backup: false, at: 10_000, until: healAtMs }
  ])
  const pay = (amount: bigint): void => sim.submit(SENDER, transferOf(core(0).publicKey, amount))
  pass(1)
  pay(1n)
  sim.runUntil(SIM_EPOCH_MS + healAtMs)
  pay(2n)
  const { mempool, publicKey } = core(SENDER)
  expect(mempool.of(publicKey)[0]!.nonce).toBeLessThan(sim.checkers.nonceOf(publicKey))
  expect(growth(0, 30)).toBeGreaterThan(INCLUSION_HEIGHTS + 1)
  const { included } = sim.inclusion
  pay(3n)
  pass(10)
  expect(sim.inclusion.included).toBe(included + 1)
})
