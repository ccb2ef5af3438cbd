/** Tests that the keys of a stored room's handover have no power over a light node that trusts a later block (R23). */
import { beforeAll, describe, expect, it } from 'vitest'
import { epochOf } from '#core/consensus/validatorSet'
import { toHex } from '#core/encoding/bytes'
import { encodeMessage } from '#core/encoding/wire'
import { genesisTrust, inspectStateHeader, linkStateHeader, makeStateHeader } from '#core/light/stateHeader'
import { proveValue, recentRecordPath } from '#core/proofs/prove'
import { State } from '#core/schema'
import { finalisedBy, headerOver, withSets } from '#core/testing/lightChain'
import { signerAt } from '#core/testing/network'
import { handoverGossip } from '../testing/storedHandover.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { TestLightNode } from '../testing/testLightNode.ts'

const LIAR = 1
const parameters = { authority: signerAt(0).publicKey, anchored: 1, minCommittee: 4, heartbeatTtl: 100_000 }
const cluster = new TestCluster({ verify: () => true, founders: 5, server: 0, parameters })
const [server] = cluster.cores
let handover
let returnedAt

function runUntil(isDone) {
  for (let step = 0; step < 6000 && !isDone(); step++) cluster.run(10)
  expect(isDone()).toBe(true)
}

beforeAll(() => {
  runUntil(() => cluster.cores.every(({ tree }) => tree.final.height === 4))
  const gossip = handoverGossip(server, signerAt(0))
  handover = gossip.message.value
  for (const node of cluster.cores.keys()) cluster.give(node, gossip)
  runUntil(() => server.rounds.isAnchorSeated)
  returnedAt = server.tree.final.height
  runUntil(() => server.tree.final.height >= returnedAt + 8)
})

/** Two of the handover's four keys invent a block, which links to the genesis. */
function forge(height) {
  const { genesis, networkId } = cluster.network
  const keys = [signerAt(1), signerAt(2)]
  const members = keys.map(({ publicKey }) => ({ publicKey, weight: 1 }))
  const sets = { epoch: epochOf(height, genesis.epochLength), sets: [members] }
  const state = withSets(server.tree.final.state, sets, height)
  const block = headerOver(state, height)
  const certificate = finalisedBy(networkId, block, members, new Map(keys.map(key => [toHex(key.publicKey), key])))
  return { state, header: makeStateHeader(block, state, certificate, [], handover) }
}

describe('a light node that trusts a block after the anchor’s return', () => {
  it('refuses an invented block at every height, and does not take it for a fork', () => {
    const light = new TestLightNode(cluster, 50, [0], { name: null })
    light.run(6000)
    const { head, network, trust } = light.core
    expect(head.height).toBeGreaterThan(returnedAt)
    for (let height = 5; height <= head.height + 2; height++) {
      const { header } = forge(height)
      const inspected = inspectStateHeader(network, header).value
      expect(linkStateHeader(genesisTrust(cluster.network.genesis), inspected).ok).toBe(true)
      expect(trust.accept(header), `block ${height}`).toMatchObject({ ok: false })
    }
    expect([trust.fork, light.core.head]).toEqual([null, head])
  })

  it('keeps following while a peer answers with such a block', () => {
    let isLying = false
    let lies = 0
    const light = new TestLightNode(cluster, 51, [0, LIAR], { name: null }, (peer, name, bytes) => {
      if (!isLying || peer !== LIAR || name !== 'proofRequest') return bytes
      const { head, states } = light.core.trust.headerChain
      const { state, header } = forge(states.find(({ height }) => height > 0).height)
      const claim = proveValue(State, state.view.node, recentRecordPath(head.height))
      if (!claim.ok) return bytes
      lies++
      return encodeMessage('proofReply', {
        proof: [{ header, claim: [claim.value], block: [] }],
        code: new Uint8Array()
      })
    })
    light.run(6000)
    isLying = true
    light.run(20_000)
    expect(lies).toBeGreaterThan(0)
    expect(light.core.trust.fork).toBeNull()
    expect(server.tree.final.height - light.core.tip.height).toBeLessThanOrEqual(2)
  })

  it('does not believe that its trusted checkpoint is on another chain', () => {
    const { height, hashBytes: hash } = server.tree.final
    const lie = encodeMessage('stateHeaderReply', { headers: [forge(height).header] })
    const light = new TestLightNode(
      cluster,
      52,
      [LIAR],
      { name: null, checkpoint: { height, hash } },
      (_, name, bytes) => (name === 'stateHeaderRequest' ? lie : bytes)
    )
    light.run(3000)
    expect(light.core.trust.checkpointError).toBe('checkpoint-unproved')
  })
})
