/**
 * Tests which headers are retained and served while a committee grows, rotates and is refilled.
 * @module-tag slow
 */
import { beforeAll, describe, expect, it } from 'vitest'
import { decodeTrusted } from '#core/encoding/codec'
import { HeaderSync } from '#core/light/headerSync'
import { MAX_HEIGHT, StateHeader } from '#core/light/schema'
import { genesisTrust, inspectStateHeader, lightNetwork } from '#core/light/stateHeader'
import type { InspectedHeader, TrustedState } from '#core/light/stateHeader'
import { assert } from '#core/result'
import { Hall } from '#core/testing/hall'
import { MemoryStore } from '#platform/memoryStore'
import { HeaderChain } from '../light/headerChain.ts'
import { EMPTY_BATCH } from '../ports.ts'
import type { StoredStateHeader } from '../ports.ts'
import { HeaderWriter } from '../runtime/light/headerWriter.ts'
import { HallFollower, HallServer } from '../testing/hallServer.ts'
import { HeaderLadder } from './headerLadder.ts'
import type { LightService } from './lightService.ts'
import { replyBytes } from './replyBytes.ts'

async function stored(writes: readonly StoredStateHeader[][]): Promise<Uint8Array[]> {
  const store = new MemoryStore()
  for (const stateHeaders of writes) await store.commit({ ...EMPTY_BATCH, stateHeaders })
  return (await store.loadChain('newest')).stateHeaders
}

describe.each([
  ['never', () => false],
  ['at most heights', (height: number) => height % 7 > 1]
])('in a room whose founder signs %s', (when, founderSigns) => {
  const server = new HallServer(new Hall())
  const { genesis } = server.hall.network
  const network = lightNetwork(genesis)
  /** Every header that a light node can have trusted. */
  const seen: InspectedHeader[] = []
  const lightWrites: StoredStateHeader[][] = []
  const writer = new HeaderWriter(headers => lightWrites.push(headers), { now: () => server.now })
  const follower = new HallFollower(server, 5000)
  let changes = 0

  function mine(blocks: number, together = 1): void {
    for (let i = 0; i < blocks; i += together) {
      server.mine(together, together)
      const inspected = inspectStateHeader(network, server.light.provableState()!.header)
      assert(inspected.ok, 'a served header must be consistent')
      if (inspected.value.state.height !== seen.at(-1)?.state.height) seen.push(inspected.value)
    }
  }

  function sync(light: LightService, from: TrustedState) {
    const session = new HeaderSync(network, from)
    let requests = 0
    for (let query = session.nextQuery; query !== null; query = session.nextQuery, requests++)
      expect(session.handlePath(light.stateHeader(query)), `from ${from.height}`).toMatchObject({ ok: true })
    return { requests, ...session.outcome }
  }

  beforeAll(() => {
    server.founderSigns = founderSigns
    follower.onKeep = ({ steps }) => writer.keep(steps)
    mine(8)
    server.hall.admit(119)
    mine(140)
    // A quarter of the committee falls silent, and its seats are refilled together.
    for (const number of server.hall.validators.filter(each => each !== 0).slice(-8)) server.hall.silent.add(number)
    mine(60)
    mine(60, 3)
    mine(5)
    changes = server.writes.filter(headers => headers.length > 0).length
  }, 120_000)

  it('a full node retains and stores a header for about one change of the sets in ten', async () => {
    expect(changes).toBeGreaterThan(55)
    expect(server.light.headers.size).toBeLessThanOrEqual(changes / 10 + 3)
    expect(await stored(server.writes)).toHaveLength(server.light.headers.size)
  })

  it('a light node links the newest header from the genesis and from every later state in one request', () => {
    for (const from of [genesisTrust(genesis), ...seen.map(({ state }) => state)]) {
      const { requests, trusted } = sync(server.light, from)
      expect(trusted.hash).toEqual(seen.at(-1)!.state.hash)
      expect(requests).toBeLessThanOrEqual(from.height < 40 && when === 'never' ? 2 : 1)
    }
    if (when !== 'never') expect(sync(server.light, genesisTrust(genesis)).steps.length).toBeLessThanOrEqual(3)
  })

  it('a light node starts from a checkpoint', () => {
    const { height, hash } = seen.find(({ state }) => state.height === 33)!.state
    const guest = new HallFollower(server, 5001, { checkpoint: { height, hash } })
    server.wait(4 * genesis.config.blockIntervalMs)
    expect(guest.core.head.hash).toEqual(seen.at(-1)!.state.hash)
    expect(guest.core.trust.headerChain.steps[0]!.header.height).toBe(33)
    expect(guest.penalised).toEqual([])
  })

  it('a full node that syncs one header at a time links the newest from the genesis', () => {
    const session = new HeaderSync(network, genesisTrust(genesis))
    for (let query = session.nextQuery; query !== null; query = session.nextQuery)
      expect(session.handleAnswer(server.light.headers.find(query))).toMatchObject({ ok: true })
    expect(session.outcome.trusted.hash).toEqual(seen.at(-1)!.state.hash)
  })

  it('a restarted full node serves the same path', async () => {
    const restarted = server.reopen(await stored(server.writes))
    expect(sync(restarted, genesisTrust(genesis)).trusted.height).toBeGreaterThanOrEqual(seen.at(-1)!.state.height - 4)
  })

  it('a restarted full node that no longer reads its oldest headers serves the newer ones', async () => {
    const headers = await stored(server.writes)
    for (let forgotten = 1; forgotten < headers.length - 1; forgotten++) {
      const restarted = server.reopen(headers.slice(forgotten))
      expect(restarted.headers.size).toBe(headers.length - forgotten)
      const lastForgotten = decodeTrusted(StateHeader, headers[forgotten - 1]!).header.height
      const from = seen.find(({ state }) => state.height >= lastForgotten)!.state
      expect(sync(restarted, from).trusted.height).toBeGreaterThanOrEqual(seen.at(-1)!.state.height - 4)
    }
  })

  it('the server encodes one answer for all newcomers', () => {
    const [first, second] = [0, 1].map(() => {
      const headers = server.light.stateHeader({ above: 0, height: MAX_HEIGHT })
      return replyBytes({ kind: 'stateHeaderReply', value: { headers } })
    })
    expect(second).toBe(first)
  })

  it('a follower holds and stores few headers, and resumes from them', async () => {
    expect(follower.core.trust.headerChain.steps.length).toBeLessThanOrEqual(changes / 10 + 3)
    writer.flush()
    const headers = await stored(lightWrites)
    expect(headers.length).toBeLessThanOrEqual(changes / 10 + 3)
    const restored = new HeaderChain(network, genesisTrust(genesis))
    for (const bytes of headers) restored.restore(decodeTrusted(StateHeader, bytes))
    expect(restored.head.hash).toEqual(follower.core.head.hash)
  })

  it('a path that is too long for one reply arrives in parts', () => {
    const ladder = new HeaderLadder({ thinnedHeaders: true })
    for (const header of seen) ladder.add(header, true)
    const session = new HeaderSync(network, genesisTrust(genesis))
    let requests = 0
    for (let query = session.nextQuery; query !== null; query = session.nextQuery, requests++)
      expect(session.handlePath(ladder.path(query.above, null))).toMatchObject({ ok: true })
    expect(session.outcome.steps).toHaveLength(seen.length)
    expect([3, 4]).toContain(requests)
  })
})
