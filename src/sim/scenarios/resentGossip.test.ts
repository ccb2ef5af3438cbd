/** Tests which copies of a vote a node acts on, from ingress to the core. */
import { expect, it } from 'vitest'
import { messageId, signVote } from '#core/crypto/signing'
import { toHex } from '#core/encoding/bytes'
import { messageBytes } from '#core/encoding/wire'
import { VOTE_NOTARISE } from '#core/schema'
import { isRejection } from '#node/network/ingress'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import { Simulation } from '../engine/simulation.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

/** Isolates node 0, and returns a function that gossips the same vote of node 1 to it. */
function isolatedNode() {
  const sim = new Simulation(createScenario('fault-free', { seed: 1, nodes: 4 }), platform)
  sim.partition([0])
  const { core, ingress } = sim.nodes[0]!
  const { signer } = sim.nodes[1]!
  const value = signVote(core.networkId, { kind: VOTE_NOTARISE, height: 1, hash: new Uint8Array(32).fill(1) }, signer)
  const bytes = messageBytes({ kind: 'vote', value })
  const deliver = (): void => {
    const opened = ingress.openGossip('2', 'vote', bytes, { id: messageId(bytes), generations: null }, sim.now)
    const message = isRejection(opened) ? opened : ingress.admit(opened, [true])
    if (!isRejection(message)) sim.give(0, { type: 'gossip', from: '2', message })
  }
  return { sim, core, deliver, voter: toHex(signer.publicKey), hash: toHex(value.hash) }
}

it('counts a resent vote again after a recovery checkpoint has voided it (R15)', () => {
  const { sim, core, deliver, voter, hash } = isolatedNode()
  const isCounted = (): boolean => core.rounds.record(1).notarise.get(hash)?.has(voter) === true
  deliver()
  expect(isCounted()).toBe(true)
  const validators = sim.nodes.map(({ signer }) => ({ publicKey: signer.publicKey, weight: 1 }))
  core.rounds.applyCheckpoint(core.tree.final, validators, () => false, sim.now)
  expect(isCounted()).toBe(false)
  deliver()
  expect(isCounted()).toBe(true)
})

it('does not take a replayed vote as a sign that its voter is present (R14)', () => {
  const { sim, core, deliver, voter } = isolatedNode()
  const isPresent = (): boolean => core.isPresent(voter, core.presentSince(core.now))
  deliver()
  expect(isPresent()).toBe(true)
  sim.runUntil(sim.now + 20_000)
  deliver()
  expect(isPresent()).toBe(false)
})
