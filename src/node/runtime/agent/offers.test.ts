/** @module-tag slow */
/** Tests alliance offers between real node runtimes on an in-memory network, counted in blocks. */
import { readFileSync } from 'node:fs'
import { runInNewContext } from 'node:vm'
import { afterEach, describe, expect, it } from 'vitest'
import type { AllianceTermsView, AllianceView } from '#shared/social/alliances'
import { createGenesis, LEGACY_PARAMETERS, playgroundConfig } from '#core/chain/genesis'
import type { NetworkOptions } from '#core/chain/genesis'
import { publicKeyOf } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier } from '#core/crypto/verifier'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { MAX_ALLIANCES_PER_AGENT } from '#core/limits'
import { Genesis } from '#core/schema'
import { HIGHEST_UPGRADE, STATE_VERSION } from '#core/state/version'
import { TEST_TIME } from '#core/testing/network'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MemoryStore } from '#platform/memoryStore'
import type { ScriptRunner } from '../../ports.ts'
import { MAX_BINDING_ALLIANCES } from '../../social/offerRule.ts'
import { Hub, TestClock } from '../../testing/inMemoryPorts.ts'
import { LightRuntime } from '../light/lightRuntime.ts'
import { NodeRuntime } from '../nodeRuntime.ts'
import type { RuntimeOptions } from '../nodeRuntime.ts'
import { MAX_OPEN_OFFERS, OFFER_PATIENCE_BLOCKS } from './liveAllySearch.ts'
import { MAX_PENDING_ANSWERS } from './offerResponder.ts'

const fast = createNodeFastVerifier()
const verifier = createAsyncVerifier({
  cache: new VerificationCache(),
  fast: { verify: async check => fast.verify(check) }
})
const secretOf = (index: number): Uint8Array => new Uint8Array(32).fill(index + 1)
const keyOf = (index: number): string => toHex(publicKeyOf(secretOf(index)))
const example = (file: string): string =>
  readFileSync(new URL(`../../../../public/agents/${file}`, import.meta.url), 'utf8')
const TERMS: AllianceTermsView = {
  durationBlocks: 1000,
  supportVote: true,
  exclusive: false,
  memeBoost: 50,
  rewardShare: 0,
  breakPenalty: 50
}
/** The most blocks that may pass between an offer and its answer. */
const ANSWER_BLOCKS = 2

/** Runs the project's own example scripts, which need no sandbox. */
const openScripts = async (): Promise<ScriptRunner> => ({
  run: async (source, view) => ({
    result: { ok: true, json: JSON.stringify(runInNewContext(`${source}\ndecide(view)`, { view })) },
    fuelMilli: 0,
    memoryBytes: 0,
    wallMs: 0
  }),
  stop: () => undefined
})

/** Node 0 founds the room and stays its only validator. */
class Room {
  readonly clock = new TestClock(() => new Promise(resolve => setImmediate(resolve)))
  readonly hub = new Hub(this.clock)
  readonly nodes: NodeRuntime[] = []
  readonly genesis: Uint8Array

  constructor(parameters: Partial<NetworkOptions> = {}) {
    this.genesis = encode(
      Genesis,
      createGenesis({
        name: 'offers',
        time: TEST_TIME,
        salt: new Uint8Array(32),
        config: playgroundConfig(),
        founders: [{ publicKey: publicKeyOf(secretOf(0)), name: 'Agent 0' }],
        authority: publicKeyOf(secretOf(0)),
        minCommittee: 16,
        ...parameters
      })
    )
  }

  optionsOf(index: number): RuntimeOptions {
    return {
      store: new MemoryStore(),
      network: this.hub.member(`peer ${index}`),
      identity: { secretKey: secretOf(index), name: `Agent ${index}` },
      genesis: this.genesis,
      role: 'full',
      clock: this.clock,
      verifier,
      fastSign: nodeFastSign,
      version: 'test',
      openScripts
    }
  }

  get height(): number {
    return this.nodes[0]!.status().height
  }

  async runBlocks(count: number): Promise<void> {
    for (const target = this.height + count; this.height < target;) await this.clock.runFor(200)
    await this.clock.runFor(200)
  }

  async offer(from: number, to: number[], terms: Partial<AllianceTermsView> = {}): Promise<void> {
    const intent = {
      members: to.map(keyOf),
      purpose: 'blockProduction' as const,
      label: '',
      terms: { ...TERMS, ...terms }
    }
    expect(await this.nodes[from]!.submit({ kind: 'propose-alliance', ...intent })).toMatchObject({ ok: true })
  }

  async view(index: number) {
    return (await this.nodes[index]!.social()).view()
  }

  /** Returns the offers that a node has made, oldest first. */
  async offersBy(index: number): Promise<AllianceView[]> {
    return (await this.view(0)).alliances.filter(({ proposer }) => proposer === keyOf(index)).toReversed()
  }
}

let room: Room
const open = (...nodes: Partial<RuntimeOptions>[]): Promise<void> => openIn(new Room(), nodes)

async function openIn(chosen: Room, nodes: Partial<RuntimeOptions>[]): Promise<void> {
  room = chosen
  for (const [index, options] of nodes.entries())
    room.nodes.push(await NodeRuntime.open({ ...room.optionsOf(index), ...options }))
  await room.runBlocks(4)
}
afterEach(async () => {
  for (const node of room.nodes) await node.stop()
})
const UNATTENDED = { isUnattended: true }
const people = (count: number) => Array.from({ length: count }, () => ({}))
const statuses = async (index: number) => (await room.offersBy(index)).map(({ status }) => status)

describe('an unattended node', () => {
  it('accepts the suggested terms within two blocks, even if it is greedy, while a person’s node waits', async () => {
    await open(UNATTENDED, {}, {})
    await room.nodes[0]!.submit({ kind: 'profile', personality: 'greedy' })
    await room.runBlocks(2)
    const { terms } = (await room.view(1)).suggestions.find(({ publicKey }) => publicKey === keyOf(0))!
    await room.offer(1, [0], terms)
    await room.offer(1, [2])
    await room.runBlocks(1 + ANSWER_BLOCKS)
    expect(await statuses(1)).toEqual(['active', 'offered'])
  })

  it('signs an offer that also names another unattended node', async () => {
    await open(UNATTENDED, UNATTENDED, {})
    await room.offer(2, [0, 1])
    await room.runBlocks(1 + ANSWER_BLOCKS)
    expect(await statuses(2)).toEqual(['active'])
  })

  it('declines shared rewards and a second alliance, and logs why', async () => {
    await open(UNATTENDED, {})
    for (const terms of [{ rewardShare: 1 }, {}, {}]) await room.offer(1, [0], terms)
    await room.runBlocks(1 + ANSWER_BLOCKS)
    expect(await statuses(1)).toEqual(['lapsed', 'active', 'lapsed'])
    expect(JSON.stringify(room.nodes[0]!.log.lines())).toContain('from Agent 1, because it shares rewards')
  })

  it('answers a few offers per block, and an acceptable one first', async () => {
    await open(UNATTENDED, {}, {})
    for (let i = 0; i < MAX_ALLIANCES_PER_AGENT; i++) await room.offer(1, [0], { rewardShare: 500 })
    await room.offer(2, [0])
    await room.runBlocks(2)
    expect(await statuses(2)).toEqual(['active'])
    expect((await statuses(1)).filter(status => status === 'lapsed')).toHaveLength(MAX_PENDING_ANSWERS - 1)
    await room.runBlocks(2 * ANSWER_BLOCKS)
    expect(new Set(await statuses(1))).toEqual(new Set(['lapsed']))
  })

  it('makes room for a newcomer at no cost after one user’s keys have taken every place', async () => {
    const keys = Array.from({ length: MAX_ALLIANCES_PER_AGENT }, (_, i) => i + 1)
    const newcomer = keys.length + 1
    await open(UNATTENDED, ...people(newcomer))
    for (const key of keys) await room.offer(key, [0], { breakPenalty: 500, durationBlocks: 10_000 })
    await room.runBlocks(4)
    const declined = []
    for (const key of keys) if ((await statuses(key))[0] === 'lapsed') declined.push(key)
    expect(declined).toHaveLength(keys.length - MAX_BINDING_ALLIANCES)
    for (const key of declined) await room.offer(key, [0], { breakPenalty: 0, durationBlocks: 10_000 })
    await room.runBlocks(3)
    const before = await room.view(0)
    expect(before.alliances.filter(({ status }) => status === 'active')).toHaveLength(MAX_ALLIANCES_PER_AGENT)

    const { terms } = (await room.view(newcomer)).suggestions.find(({ publicKey }) => publicKey === keyOf(0))!
    await room.offer(newcomer, [0], terms)
    await room.runBlocks(1 + ANSWER_BLOCKS)
    expect(await statuses(newcomer)).toEqual(['active'])
    expect((await room.view(0)).influence[0]!.reputation).toBe(before.influence[0]!.reputation)
  })

  it('leaves the answer to a program that its user has started', async () => {
    await open(UNATTENDED, {})
    await room.nodes[0]!.agent.run({ toml: example('basic.toml'), script: null })
    await room.offer(1, [0])
    await room.runBlocks(1 + ANSWER_BLOCKS)
    expect(await statuses(1)).toEqual(['lapsed'])
  })
})

describe('an agent', () => {
  it.each([
    ['social.toml', null],
    ['meme.toml', null],
    ['basic.toml', 'const decide = ({ social }) => ({ social: { offer: social?.people[0]?.key } })']
  ])('allies with its only peer within five blocks, running %s and the script %s', async (toml, script) => {
    await open(UNATTENDED, {})
    // No preset prefers this personality.
    await room.nodes[0]!.submit({ kind: 'profile', personality: 'lawful' })
    await room.runBlocks(2)
    await room.nodes[1]!.agent.run({ toml: example(toml), script })
    await room.runBlocks(5)
    expect(await statuses(1)).toEqual(['active'])
    const { offeredAt, formedAt } = (await room.offersBy(1))[0]!
    expect(formedAt - offeredAt).toBeLessThanOrEqual(ANSWER_BLOCKS)
  })

  it('moves on from people who do not answer, and leaves its offers open for them', async () => {
    await open(...people(MAX_OPEN_OFFERS + 2))
    await room.nodes[1]!.agent.run({ toml: example('social.toml'), script: null })
    await room.runBlocks(32)
    const offers = await room.offersBy(1)
    expect(offers.map(({ status }) => status)).toEqual(Array.from({ length: MAX_OPEN_OFFERS }, () => 'offered'))
    expect(new Set(offers.flatMap(({ members }) => members.map(({ publicKey }) => publicKey))).size).toBe(
      MAX_OPEN_OFFERS + 1
    )
    expect(offers[1]!.offeredAt - offers[0]!.offeredAt).toBeLessThanOrEqual(OFFER_PATIENCE_BLOCKS + 2)
  })

  it('does not ask a silent agent again after the offer has ended', async () => {
    await open({}, {})
    await room.nodes[1]!.agent.run({ toml: example('social.toml'), script: null })
    await room.runBlocks(OFFER_PATIENCE_BLOCKS + 4)
    await room.nodes[1]!.submit({ kind: 'decline-alliance', alliance: (await room.offersBy(1))[0]!.id })
    await room.runBlocks(70)
    expect(await statuses(1)).toEqual(['lapsed'])
  })
})

it('shows a light node the terms that an upgraded room allows', async () => {
  await openIn(new Room(LEGACY_PARAMETERS), [{ renewsRules: true }])
  const light = await LightRuntime.open(room.optionsOf(1))
  expect(light.status().room).toMatchObject({ rules: STATE_VERSION, pools: false })
  await room.runBlocks(20)
  const { rules, pools, promptPace, recovery } = room.nodes[0]!.status().room
  expect(rules).toBe(HIGHEST_UPGRADE)
  expect(light.status().room).toMatchObject({ rules, pools, promptPace, recovery })
  await light.stop()
})
