/** Tests a light node that has followed blocks which its server lost in a restore. */
import { describe, expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { signerAt } from '#core/testing/network'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { TestCluster } from '../testing/testCluster.ts'
import { TestLightNode } from '../testing/testLightNode.ts'
import { lightStatus } from '../views/lightViews.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const BACKUP_MS = 10_000
const LOST_MS = 40_000

/** Node 0 is the authority and the only validator, and node 1 another server. All such rooms have the same past. */
function roomAfter(ms: number): TestCluster {
  const parameters = { authority: signerAt(0).publicKey, minCommittee: 4, heartbeatTtl: 100_000 }
  const verify = verifier.verify.bind(verifier)
  const cluster = new TestCluster({ verify, founders: 1, guests: ['Harbour'], server: 0, parameters })
  cluster.run(ms)
  return cluster
}

const original = roomAfter(BACKUP_MS + LOST_MS)
const earlierRun = new TestLightNode(original, 50, [0], { name: null })
earlierRun.run(2000)
const lostHeight = earlierRun.core.head.height

/** Starts the light node again, with the headers that it has stored. */
const lightNodeIn = (cluster: TestCluster, peers: number[]): TestLightNode =>
  new TestLightNode(cluster, 50, peers, { name: null, steps: earlierRun.storedSteps })

function statusOf({ core, cluster, peers }: TestLightNode) {
  const links = peers.map(peer => ({ peerId: String(peer), transport: 'websocket' as const }))
  return lightStatus(core, { peerId: '', name: '', role: 'light', version: '', peers: links }, cluster.now)
}

/** Returns the room of a server that was restored after the lost blocks, and has gone on from its backup. */
function restartedRoom(): TestCluster {
  const cluster = roomAfter(BACKUP_MS)
  cluster.now = original.now + 10_000
  cluster.run(6000)
  return cluster
}

describe('a light node that is ahead of its only server', () => {
  it('is not current and reports no conflict, until the server has caught up', () => {
    const light = lightNodeIn(roomAfter(BACKUP_MS), [0])
    light.run(6000)
    expect(statusOf(light)).toMatchObject({ isCurrent: false, divergence: null, reasonCode: 'ahead-of-peers' })
    light.run(LOST_MS + 6000)
    expect(statusOf(light)).toMatchObject({ isCurrent: true, divergence: null, reasonCode: 'light' })
    expect(light.core.head.height).toBeGreaterThan(lostHeight)
    expect(light.penalised).toEqual([])
  })

  it.each([
    ['the authority', 0],
    ['another server', 1]
  ])('reports a lower block of another history from %s, and is never current', (_, peer) => {
    const cluster = restartedRoom()
    const light = lightNodeIn(cluster, [peer])
    light.run(1000)
    expect(cluster.cores[0]!.tree.final.height).toBeLessThan(lostHeight - 2)
    expect(statusOf(light)).toMatchObject({ isCurrent: false, divergence: 'chain' })
    expect(statusOf(light).reason).toContain('different blocks')
    expect(light.events).toContainEqual({ kind: 'conflict', isAuthority: true })
    light.run(LOST_MS + 6000)
    expect(cluster.cores[0]!.tree.final.height).toBeGreaterThan(lostHeight)
    expect(statusOf(light)).toMatchObject({ isCurrent: false, divergence: 'chain', finalHeight: lostHeight })
  })
})

it('a peer that shows a block of the lost history cannot stop a light node of the new one', () => {
  const cluster = restartedRoom()
  const light = new TestLightNode(cluster, 51, [1], { name: null })
  light.run(2 * LOST_MS)
  const lost = earlierRun.core.trust.headerChain.headHeader!
  light.core.trust.noteConflict('stale peer', lost)
  light.run(6000)
  expect(statusOf(light)).toMatchObject({ isCurrent: true, divergence: null })
})
