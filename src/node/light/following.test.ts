/**
 * Tests light nodes that follow a server's feed in a room whose committee rotates.
 * @module-tag slow
 */
import { describe, expect, it, vi } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { AGENT_LEFT } from '#core/schema'
import { Hall } from '#core/testing/hall'
import { compose, signerAt } from '#core/testing/network'
import { HallFollower, HallServer } from '../testing/hallServer.ts'
import { lightAgents, lightChain, lightStatus } from '../views/lightViews.ts'

const LIGHT = 5000

function openHall(members = 24, committeeSize = 8): HallServer {
  const server = new HallServer(new Hall({ committeeSize }).admit(members - 1))
  server.mine(24)
  return server
}

/** Returns a follower that has caught up and registered, with its traffic so far forgotten. */
function settle(server: HallServer): HallFollower {
  const follower = new HallFollower(server, LIGHT, { name: 'Phone' })
  server.mine(6)
  expect(follower.core.own?.record).toMatchObject({ status: AGENT_LEFT })
  follower.requests.length = follower.updateSizes.length = 0
  return follower
}

function pay(server: HallServer, amount: bigint): void {
  const { hall } = server
  hall.silent.add(1)
  const { nonce } = hall.state.agent(signerAt(1).publicKey)!
  server.pending.push(compose.transfer(hall.network.networkId, signerAt(1), nonce, signerAt(LIGHT).publicKey, amount))
}

const statusOf = ({ core, server }: HallFollower) =>
  lightStatus(
    core,
    { peerId: 'me', name: 'Phone', role: 'light', peers: [{ peerId: 'server', transport: 'websocket' }], version: '' },
    server.now
  )

describe('a light node that follows a feed', () => {
  it('registers in one transaction and never gets a seat', () => {
    const server = openHall()
    const follower = settle(server)
    server.mine(8)
    expect(follower.published).toHaveLength(1)
    expect(follower.core.own!.record).toMatchObject({ nonce: 1, status: AGENT_LEFT })
    expect(server.hall.state.sets.some(({ weights }) => weights.has(toHex(follower.core.publicKey)))).toBe(false)
  })

  it.each([1, 3])('verifies every block without a request, if each certificate finalises %i', together => {
    const server = openHall()
    const follower = settle(server)
    const before = server.hall.validators
    for (let i = 0; i < 12; i++) {
      server.mine(together, together)
      expect(statusOf(follower).finalHash).toBe(server.hall.tip.hash)
    }
    expect(server.hall.validators).not.toEqual(before)
    expect(follower.updateSizes).toHaveLength(12)
    if (together === 1) expect(follower.requests).toEqual([])
    else expect(follower.requests.filter(({ size }) => size > 100)).toEqual([])
    const { blocks } = lightChain(follower.core)
    expect(blocks.slice(-11).map(({ parent }) => parent)).toEqual(blocks.slice(-12, -1).map(({ hash }) => hash))
  })

  it('requests its record once when a block names it', () => {
    const server = openHall()
    const follower = settle(server)
    const { balance } = follower.core.own!.record!
    pay(server, 7n)
    server.mine(6)
    expect(follower.core.own!.record!.balance).toBe(balance + 7n)
    expect(follower.requests.map(({ kind }) => kind)).toEqual(['proofRequest'])
  })

  it('finds a payment that the hints conceal at its next periodic refresh', () => {
    const server = openHall(4, 2)
    const follower = settle(server)
    const { balance } = follower.core.own!.record!
    follower.tamper = update => ({ ...update, value: { ...update.value, touched: new Uint8Array(0) } })
    pay(server, 7n)
    server.mine(1)
    server.hall.silent.clear()
    server.mine(520)
    expect(follower.core.own!.record!.balance).toBe(balance + 7n)
    expect(follower.requests.length).toBeLessThanOrEqual(4)
  })

  it('catches up on blocks, sets and payments after losing updates, and then stops asking', () => {
    const server = openHall()
    const follower = settle(server)
    const { balance } = follower.core.own!.record!
    follower.tamper = () => null
    pay(server, 7n)
    server.mine(4)
    follower.tamper = update => update
    server.mine(4)
    expect(follower.core.own!.record!.balance).toBe(balance + 7n)
    follower.requests.length = 0
    server.mine(8)
    expect(statusOf(follower).finalHash).toBe(server.hall.tip.hash)
    expect(follower.requests).toEqual([])
  })

  it('joins the feed although each reply takes three blocks', () => {
    const server = openHall()
    const follower = new HallFollower(server, LIGHT)
    follower.latencyMs = 3 * follower.core.config.blockIntervalMs
    server.mine(16)
    follower.requests.length = 0
    server.mine(8)
    expect(statusOf(follower).finalHash).toBe(server.hall.tip.hash)
    expect(follower.requests).toEqual([])
  })

  it('keeps up by polling while the feed is silent', () => {
    const server = openHall()
    const follower = settle(server)
    follower.tamper = () => null
    for (let i = 0; i < 30; i++) {
      server.mine(1)
      expect(statusOf(follower).stalledSince).toBeNull()
    }
    expect(server.hall.tip.height - follower.core.tip.height).toBeLessThanOrEqual(4)
  })

  it('accepts no validator set that the state root does not contain', () => {
    const server = openHall()
    const follower = settle(server)
    const validators = [{ publicKey: signerAt(LIGHT).publicKey, weight: 1 }]
    follower.tamper = update => ({
      ...update,
      value: { ...update.value, newSets: [{ epoch: update.value.epoch + 2, validators }] }
    })
    server.mine(8)
    const trusted = follower.core.trust.headerChain.states.flatMap(({ sets }) => sets)
    expect(trusted.filter(({ weights }) => weights.has(toHex(signerAt(LIGHT).publicKey)))).toEqual([])
    expect(server.hall.tip.height - follower.core.tip.height).toBeLessThanOrEqual(2)
  })

  it('stops at a fork if the feed certifies another block at a trusted height', () => {
    const [server, other] = [openHall(), openHall()]
    const follower = new HallFollower(server, LIGHT)
    server.mine(3)
    other.hall.admit(1)
    other.mine(2)
    other.followers.push(follower)
    other.mine(1)
    expect(follower.core.trust.fork).toMatchObject({ other: { header: other.hall.tip.header } })
    const { hash } = server.hall.tip
    server.mine(4)
    expect(statusOf(follower)).toMatchObject({ reasonCode: 'fork', finalHash: hash })
  })

  it('asks less and less in a paused room, out of step with other nodes, and blames no validator', () => {
    const server = openHall()
    const followers = Array.from({ length: 8 }, (_, i) => new HallFollower(server, LIGHT + i))
    server.mine(4)
    for (const follower of followers) follower.requests.length = 0
    server.wait(100 * server.hall.network.genesis.config.blockIntervalMs)
    for (const { requests } of followers) expect(requests.length).toBeLessThanOrEqual(10)
    expect(new Set(followers.map(({ requests }) => requests[2]!.at)).size).toBeGreaterThan(4)
    const { paused, quorum } = statusOf(followers[0]!)
    expect(paused).toMatchObject({ missing: [] })
    expect(quorum.present).toBeGreaterThanOrEqual(quorum.needed)
    server.mine(1)
    expect(statusOf(followers[0]!)).toMatchObject({ paused: null, finalHash: server.hall.tip.hash })
  })
})

it('knows its own agent in the registry before it has the proof of its own record', () => {
  const server = new HallServer(new Hall())
  server.mine(12)
  const { core } = settle(server)
  vi.spyOn(core.agents, 'records', 'get').mockReturnValue([core.own!.record!])
  vi.spyOn(core, 'own', 'get').mockReturnValue(null)
  expect(lightAgents(core, new Set())).toMatchObject([{ mine: true }])
})

it('names the committee and the proposers among 1,300 agents, and fetches them only for a visible screen', () => {
  const server = new HallServer(new Hall())
  for (const count of [433, 433, 433]) {
    server.hall.admit(count)
    server.mine(1)
  }
  server.mine(12)
  const follower = settle(server)
  expect(lightAgents(follower.core, new Set())).toHaveLength(1)

  follower.give({ type: 'show', on: true })
  server.mine(2)
  expect(follower.requests.map(({ kind }) => kind)).toEqual(['proofRequest', 'agentsRequest'])
  expect(follower.requests.reduce((sum, { size }) => sum + size, 0)).toBeLessThan(64 * 1024)
  const before = server.hall.validators
  server.mine(12)
  expect(server.hall.validators).not.toEqual(before)
  expect(follower.requests).toHaveLength(2)
  const seated = lightAgents(follower.core, new Set()).filter(({ validator }) => validator)
  expect(seated.filter(({ online }) => online)).toHaveLength(32)
  expect(lightChain(follower.core).blocks.filter(({ proposerName }) => proposerName.startsWith('agent '))).toEqual([])
})
