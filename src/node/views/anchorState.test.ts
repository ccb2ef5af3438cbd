/** @module-tag slow */
import { afterEach, describe, expect, it, vi } from 'vitest'
import type { Status } from '#shared/views/status'
import { toHex } from '#core/encoding/bytes'
import { RULES_VERSION } from '#core/state/version'
import { signerAt } from '#core/testing/network'
import { findInTree } from '../queries/findBlock.ts'
import { handoverGossip } from '../testing/storedHandover.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { TestLightNode } from '../testing/testLightNode.ts'
import { checkFinalisation } from './blockVotes.ts'
import { lightStatus } from './lightViews.ts'
import { Narrator } from './narrator.ts'
import { statusView } from './nodeViews.ts'

const ENVIRONMENT = { peerId: '', name: '', role: 'full', peers: [], version: '', storeSound: true } as const
const ANCHOR = toHex(signerAt(0).publicKey)
/** Longer than any wait of the views, and than the rounds can go on without a final block. */
const LONG_S = 90

/** Five validators, of which node 0 is the anchor, and a light node that is linked to `lightPeers`. */
function anchoredRoom(lightPeers = [1]) {
  const cluster = new TestCluster({
    verify: () => true,
    founders: 5,
    parameters: { schemaVersion: RULES_VERSION, authority: signerAt(0).publicKey, anchored: 1, heartbeatTtl: 100_000 }
  })
  const light = new TestLightNode(cluster, 50, lightPeers)
  const full = () => statusView(cluster.cores[1]!, { ...ENVIRONMENT, peers: [] }, cluster.now)
  const phone = () => lightStatus(light.core, { ...ENVIRONMENT, peers: [] }, cluster.now)
  /** Runs the room, and returns the states that a node reports, without repetitions. */
  function watch(read: () => Status, seconds = LONG_S): Status['anchor'][] {
    const states = [read().anchor]
    for (let i = 0; i < seconds; i++) {
      light.run(1000)
      if (read().anchor !== states.at(-1)) states.push(read().anchor)
    }
    return states
  }
  expect(watch(full, 15)).toEqual(['seated'])
  return { cluster, full, phone, watch }
}

function handOver(cluster) {
  const gossip = handoverGossip(cluster.cores[0], signerAt(0))
  cluster.give(0, { type: 'holdRecovery', isOn: true })
  for (const node of cluster.cores.keys()) cluster.give(node, gossip)
}

const WAITS_FOR_ANCHOR = {
  stalledSince: expect.any(Number),
  paused: { cause: 'anchor', missing: [{ publicKey: ANCHOR }] }
}

afterEach(() => void vi.restoreAllMocks())

describe('the state of the anchor (R23)', () => {
  it('is awaited on a validator without a break, although the others go on notarising at first', () => {
    const { cluster, full, watch } = anchoredRoom()
    cluster.kill(0)
    expect(watch(full)).toEqual(['seated', 'awaited'])
    expect(full()).toMatchObject({
      ...WAITS_FOR_ANCHOR,
      validator: true,
      quorum: { weight: 5, needed: 4 },
      reason: expect.stringMatching(/^Finality waits for the server/)
    })
  })

  it('is awaited on a follower of another server', () => {
    const { cluster, full, watch } = anchoredRoom()
    vi.spyOn(cluster.cores[1]!, 'isFollowing', 'get').mockReturnValue(true)
    vi.spyOn(cluster.cores[1]!.peers, 'linkTo').mockReturnValue(null)
    expect(watch(full, 30)).toEqual(['seated'])
    cluster.kill(0)
    expect(watch(full)).toEqual(['seated', 'awaited'])
    expect(full()).toMatchObject(WAITS_FOR_ANCHOR)
  })

  it.each([
    ['has no link to it', [1]],
    ['still has a link to it', [0, 1]]
  ])('is awaited on a light node that %s', (_, links) => {
    const { cluster, phone, watch } = anchoredRoom(links)
    expect(watch(phone, 30)).toEqual(['seated'])
    cluster.kill(0)
    expect(watch(phone)).toEqual(['seated', 'awaited'])
    expect(phone()).toMatchObject(WAITS_FOR_ANCHOR)
  })

  it('stays seated while it replaces the validators that have vanished', () => {
    const { cluster, full, watch } = anchoredRoom()
    for (const node of [2, 3, 4]) cluster.kill(node)
    expect(watch(full)).toEqual(['seated'])
    expect(full()).toMatchObject({ stalledSince: null, paused: null })
  })

  it('is handed over on every node and in the feed, and a certificate then needs no vote of its', () => {
    const { cluster, full, phone, watch } = anchoredRoom()
    const core = cluster.cores[1]!
    const checkNewest = () => checkFinalisation(core, findInTree(core, core.tree.final.height)!)
    expect(checkNewest()).toMatchObject({ value: { hasAnchorVote: true } })

    handOver(cluster)
    expect(watch(full, 30)).toEqual(['handed-over'])
    cluster.kill(0)
    expect(watch(phone, 30)).toEqual(['handed-over'])
    expect(full().paused).toBeNull()
    expect(checkNewest()).toEqual({
      ok: true,
      value: expect.not.objectContaining({ hasAnchorVote: expect.anything() })
    })
    const event = cluster.events[1]!.find(({ kind }) => kind === 'anchored')!
    expect(new Narrator('owner').narrate(core, event, 0)).toMatch(
      /^The server has handed the room over to 4 voting nodes/
    )
  })

  it('is seated again when the server takes its seat back, which the feed says', () => {
    const { cluster, full, watch } = anchoredRoom()
    handOver(cluster)
    watch(full, 20)
    cluster.give(0, { type: 'holdRecovery', isOn: false })
    expect(watch(full, 20)).toEqual(['handed-over', 'seated'])
    const event = cluster.events[1]!.findLast(({ kind }) => kind === 'anchored')!
    expect(new Narrator('owner').narrate(cluster.cores[1]!, event, 0)).toMatch(/^The server signs every final block/)
  })
})
