/** @module-tag slow */
/** Tests the size of a room's gossip on a compressed stream from the relay to one tab. */
import { randomBytes } from 'node:crypto'
import { expect, it } from 'vitest'
import { concat, toHex, utf8 } from '#core/encoding/bytes'
import { GossipCompressor } from '#platform/libp2p/gossipCodec'
import { topicName } from '#platform/libp2p/protocols'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

/** The relay writes what it has collected in this time as one batch. */
const BATCH_MS = 100
const BLOCKS = 5

const varint = value => (value < 128 ? [value] : [(value % 128) + 128, value >> 7])
const delimited = bytes => concat(Uint8Array.from(varint(bytes.length)), bytes)
const field = (number, bytes) => concat(Uint8Array.of(8 * number + 2), delimited(bytes))
/** Encodes a gossipsub RPC that holds one message. */
const rpcOf = (topic, data) => delimited(field(2, concat(field(2, data), field(4, utf8(topic)))))

it.each([
  [10, 40_000],
  [30, 300_000]
])('the gossip of %i validators takes less than %i bytes per empty block', (nodes, limit) => {
  const changes = { heartbeatTtl: 16, transfersPerMinute: 0, socialPerMinute: 0 }
  const scenario = createScenario('fault-free', { family: 'midnight', seed: 1, nodes, ...changes })
  const senders = Array.from({ length: nodes }, () => ({ nonce: randomBytes(4), published: 0 }))
  const batches = new Map()
  const sent = ({ from, to, message, sentAt }) => {
    if (to !== 1) return
    const sender = senders[from]
    const data = concat(sender.nonce, Uint8Array.of(0, 0, 0, ++sender.published), message.bytes)
    const batch = Math.floor((sentAt - SIM_EPOCH_MS) / BATCH_MS)
    batches.set(batch, [
      ...(batches.get(batch) ?? []),
      rpcOf(topicName(toHex(sim.rules.networkId), message.topic), data)
    ])
  }
  const crypto = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }
  const sim = new Simulation(scenario, crypto, { sent })
  const warmUpMs = 1.5 * scenario.blockIntervalMs
  sim.runUntil(SIM_EPOCH_MS + warmUpMs + BLOCKS * scenario.blockIntervalMs)
  expect(sim.checkers.height).toBe(BLOCKS + 1)

  const compressor = new GossipCompressor()
  const total = { plain: 0, compressed: 0 }
  for (const [batch, rpcs] of batches) {
    const plain = concat(...rpcs)
    const compressed = compressor.compress(plain)
    if (batch * BATCH_MS < warmUpMs) continue
    total.plain += (plain.length * nodes) / BLOCKS
    total.compressed += (compressed.length * nodes) / BLOCKS
  }
  expect(total.compressed).toBeLessThan(limit)
  expect(total.plain).toBeGreaterThan(2 * total.compressed)
})
