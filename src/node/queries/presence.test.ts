/**
 * Tests that the screens, the suggestions and the agent agree on who is in the room.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { AGENT_LEFT } from '#core/schema'
import { signerAt } from '#core/testing/network'
import type { NodeCore } from '../full/nodeCore.ts'
import { socialMomentOf } from '../social/socialAgent.ts'
import { SocialViewCache } from '../social/socialView.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { TestLightNode } from '../testing/testLightNode.ts'
import { agentsView } from '../views/agentViews.ts'
import { lightAgents } from '../views/lightViews.ts'
import { onlineAgents } from '../views/onlineAgents.ts'
import { LIGHT_LIST_LIFETIME_BLOCKS, LIGHT_PRESENCE_BLOCKS, presentLightNodes } from '../base/lightPresence.ts'

const [PHONE, FRIEND] = [50, 51]
const keyOf = (number: number): string => toHex(signerAt(number).publicKey)

function createRoom() {
  const cluster = new TestCluster({
    verify: () => true,
    founders: 4,
    parameters: { minCommittee: 1, heartbeatTtl: 100_000 }
  })
  cluster.run(4000)
  return { cluster, laptop: cluster.cores[0]! }
}

/** Whether the list of agents, the suggestions and the agent each take someone to be present. */
function answersOf(core: NodeCore, publicKey: string): boolean[] {
  const head = core.head()
  const moment = socialMomentOf(core, head, head.state!, core.agent(core.publicKey)!)
  const listed = agentsView(core, onlineAgents(core, [], core.now, false)).filter(({ online }) => online)
  const lists = [listed, new SocialViewCache(core).view().suggestions, moment.agents.filter(({ online }) => online)]
  return lists.map(list => list.some(agent => agent.publicKey === publicKey))
}
const [PRESENT, ABSENT] = [
  [true, true, true],
  [false, false, false]
]

describe('who is here', () => {
  it('includes a light node until its server no longer lists it, on a laptop and on a phone', () => {
    const { cluster, laptop } = createRoom()
    new TestLightNode(cluster, FRIEND, [1]).run(14_000)
    const phone = new TestLightNode(cluster, PHONE, [1])
    phone.run(14_000)
    const isOnPhone = () => lightAgents(phone.core, new Set()).find(each => each.publicKey === keyOf(FRIEND))!.online
    expect([answersOf(laptop, keyOf(FRIEND)), isOnPhone()]).toEqual([PRESENT, true])

    const { height } = laptop.tree.final
    laptop.peers.lightList = phone.core.peers.lightList = { keys: [keyOf(PHONE)], height }
    expect([answersOf(laptop, keyOf(FRIEND)), isOnPhone()]).toEqual([ABSENT, false])
    expect(answersOf(laptop, keyOf(PHONE))).toEqual(PRESENT)
  })

  it('keeps a quiet light node for as long as a current list has it', () => {
    const { cluster, laptop } = createRoom()
    new TestLightNode(cluster, FRIEND, [1]).run(14_000)
    const record = laptop.agent(signerAt(FRIEND).publicKey)!
    const isPresentAt = (height: number) => presentLightNodes(laptop.peers, height, [record]).has(keyOf(FRIEND))
    const quietAt = record.lastActivity + LIGHT_PRESENCE_BLOCKS + 1
    expect([quietAt - 1, quietAt].map(isPresentAt)).toEqual([true, false])
    laptop.peers.lightList = { keys: [keyOf(FRIEND)], height: quietAt }
    expect([quietAt, quietAt + LIGHT_LIST_LIFETIME_BLOCKS].map(isPresentAt)).toEqual([true, false])
  })

  it('leaves out a member that has fallen silent, and includes it again as a light node', () => {
    const { cluster, laptop } = createRoom()
    expect(answersOf(laptop, keyOf(3))).toEqual(PRESENT)
    cluster.kill(3)
    cluster.run(30_000)
    expect(answersOf(laptop, keyOf(3))).toEqual(ABSENT)

    new TestLightNode(cluster, 3, [1]).run(20_000)
    expect(laptop.agent(signerAt(3).publicKey)!.status).toBe(AGENT_LEFT)
    expect(answersOf(laptop, keyOf(3))).toEqual(PRESENT)
    expect(agentsView(laptop, new Set())[3]!.lightNodeSeenAt).toBeGreaterThan(0)
  })
})
