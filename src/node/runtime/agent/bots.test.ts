/** @module-tag slow */
/** Tests the bots and the presets in the rooms that a newcomer gets, with real node runtimes. */
import { readFileSync } from 'node:fs'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { PresetName } from '#agent/config/presets'
import { chanceOf, shareLent } from '#agent/script/backing'
import type { TransactionIntent } from '#shared/api'
import { CAST, CHAOS_ROOM } from '#shared/social/bots'
import { createGenesis, playgroundConfig } from '#core/chain/genesis'
import { publicKeyOf } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier } from '#core/crypto/verifier'
import { equalBytes, toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { MODE_BACKED } from '#core/families/midnight/rules'
import { familyModule } from '#core/families/registry'
import { Genesis } from '#core/schema'
import { influenceAt, recentMemes } from '#core/state/memes'
import { influenceOf, trustIn } from '#core/state/trust'
import { RULES_VERSION } from '#core/state/version'
import { TEST_TIME } from '#core/testing/network'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MemoryStore } from '#platform/memoryStore'
import { foundersPlot } from '../../production/foundersPlot.ts'
import { DEPARTURE_BLOCKS } from '../../social/departures.ts'
import { seenBacking } from '../../social/seenBacking.ts'
import { memeView } from '../../social/memeView.ts'
import { socialMomentOf } from '../../social/socialAgent.ts'
import { isBot, personalityOfRecord } from '../../queries/personality.ts'
import { agentsView } from '../../views/agentViews.ts'
import { Hub, TestClock } from '../../testing/inMemoryPorts.ts'
import { NodeRuntime } from '../nodeRuntime.ts'

const fast = createNodeFastVerifier()
const verifier = createAsyncVerifier({
  cache: new VerificationCache(),
  fast: { verify: async check => fast.verify(check) }
})
const [VISITOR, GIGGLE, DIVA, BARON] = [0, 1, 2, 3]
const IN_TAB = ['Visitor', ...CAST.map(({ name }) => name)]
const ON_SERVER = [...IN_TAB.slice(0, 3), 'Lighthouse']
/** The most blocks that may pass between an action and its answer. */
const ANSWER_BLOCKS = 3
const secretOf = (index: number): Uint8Array => new Uint8Array(32).fill(index + 1)
const keyOf = (index: number): Uint8Array => publicKeyOf(secretOf(index))
const hexOf = (index: number): string => toHex(keyOf(index))
const presetOf = (name: PresetName): string =>
  readFileSync(new URL(`../../../../public/agents/${name}.toml`, import.meta.url), 'utf8')

/** All nodes are founders, and only the visitor's has a user. */
class Room {
  readonly clock = new TestClock(() => new Promise(resolve => setImmediate(resolve)))
  readonly hub = new Hub(this.clock)
  readonly nodes: NodeRuntime[] = []

  static async open(names: readonly string[], family = 'midnight', mode = 0): Promise<Room> {
    const room = new Room()
    const config = playgroundConfig(familyModule(family)!.defaultConfig(mode))
    const genesis = createGenesis({
      name: 'bots',
      time: TEST_TIME,
      salt: new Uint8Array(32),
      config: family === 'chaos' ? { ...config, ...CHAOS_ROOM } : config,
      founders: names.map((name, index) => ({ publicKey: keyOf(index), name })),
      plots: family === 'spacetime' ? names.map((_, index) => foundersPlot(keyOf(index), RULES_VERSION)) : []
    })
    onTestFinished(async () => {
      await Promise.all(room.nodes.map(node => node.stop()))
    })
    for (const [index, name] of names.entries()) {
      const node = await NodeRuntime.open({
        store: new MemoryStore(),
        network: room.hub.member(`peer ${index}`),
        identity: { secretKey: secretOf(index), name },
        genesis: encode(Genesis, genesis),
        role: 'full',
        isUnattended: index !== VISITOR,
        keepsStandings: index === VISITOR,
        clock: room.clock,
        verifier,
        fastSign: nodeFastSign,
        version: 'test'
      })
      room.nodes.push(node)
    }
    await room.runBlocks(2)
    return room
  }

  get visitor(): NodeRuntime {
    return this.nodes[VISITOR]!
  }

  get state() {
    return this.visitor.agent.host.core.head().state!
  }

  /** Stops just after a block, so that the next one includes whatever the test submits. */
  async runBlocks(count: number): Promise<void> {
    for (const target = this.state.height + count; this.state.height < target;) await this.clock.runFor(250)
  }

  async act(intent: TransactionIntent): Promise<void> {
    expect(await this.visitor.submit(intent)).toMatchObject({ ok: true })
    await this.runBlocks(1 + ANSWER_BLOCKS)
  }

  /** Makes an offer with a break penalty, as the suggested terms have, and returns its fate. */
  async offerTo(index: number) {
    const terms = {
      durationBlocks: 1800,
      supportVote: true,
      exclusive: false,
      memeBoost: 100,
      rewardShare: 0,
      breakPenalty: 90
    }
    await this.act({ kind: 'propose-alliance', members: [hexOf(index)], purpose: 'blockProduction', label: '', terms })
    return (await this.alliances()).find(({ proposer }) => proposer === hexOf(VISITOR))!
  }

  /** Newest first. */
  async alliances() {
    return (await this.visitor.social()).view().alliances
  }

  memesBy(index: number) {
    return [...recentMemes(this.state)]
      .filter(({ creator }) => equalBytes(creator, keyOf(index)))
      .map(({ number }) => ({ reactors: influenceAt(this.state, number).reactions.map(({ agent }) => agent) }))
  }

  trustInVisitor(index: number): number {
    return trustIn(this.state, index, VISITOR, this.state.height)
  }
}

const textMeme = (text: string): TransactionIntent => ({
  kind: 'meme',
  attach: false,
  draft: { content: { format: 'text', text }, caption: '', tags: [], references: [], targets: [] }
})

describe('the bots', () => {
  it.each(['midnight', 'chaos', 'spacetime', 'vision'])(
    'answer a meme and an offer, and publish memes, in %s',
    async family => {
      const room = await Room.open(IN_TAB, family)
      await room.act(textMeme('Two thirds and one more'))
      expect(room.memesBy(VISITOR)[0]!.reactors.toSorted()).toEqual([GIGGLE, DIVA, BARON])
      expect((await room.offerTo(GIGGLE)).status).toBe('active')
      await room.runBlocks(8)
      expect(room.memesBy(GIGGLE).length).toBeGreaterThan(0)
      expect([GIGGLE, DIVA, BARON].map(index => personalityOfRecord(room.state.agentAt(index)))).toEqual(
        CAST.map(({ personality }) => personality)
      )
    }
  )

  it('react once while a reaction is pending, and a repeated one is listed once', async () => {
    const room = await Room.open(IN_TAB)
    await room.runBlocks(12)
    const { core } = room.visitor.agent.host
    const observe = () => socialMomentOf(core, core.head(), room.state, room.state.agentAt(VISITOR)).memes
    const { id, answered } = observe()[0]!
    expect(answered).toBe(false)
    for (const reaction of ['love', 'like'] as const) await room.visitor.submit({ kind: 'react', meme: id, reaction })
    expect(observe()[0]).toMatchObject({ id, answered: true })
    await room.runBlocks(3)
    const meme = [...recentMemes(room.state)].find(record => toHex(record.id) === id)!
    const { reactedBy } = memeView(core, meme, { content: null, caption: '' })
    expect(reactedBy.filter(({ publicKey }) => publicKey === hexOf(VISITOR))).toMatchObject([{ reaction: 'love' }])
  })

  it('answer in character, and remember a broken alliance', async () => {
    const room = await Room.open(IN_TAB)
    expect((await room.offerTo(BARON)).status).toBe('lapsed')
    await room.act({ kind: 'interact', to: hexOf(BARON), what: 'offer', amount: '6000' })
    expect((await room.offerTo(BARON)).status).toBe('active')
    const { id } = await room.offerTo(DIVA)
    await room.act({ kind: 'break-alliance', alliance: id })
    expect((await room.offerTo(DIVA)).status).toBe('lapsed')
    expect(room.trustInVisitor(DIVA)).toBeLessThan(0)
  })

  it('are ordinary nodes while they are told to be quiet, and any unattended node can be made sociable', async () => {
    const room = await Room.open(ON_SERVER)
    for (const [index, node] of room.nodes.entries()) node.agent.setSociable(index === 3)
    await room.act(textMeme('Is anyone there?'))
    expect(room.memesBy(VISITOR)[0]!.reactors).toEqual([3])
    expect(personalityOfRecord(room.state.agentAt(GIGGLE)).type).toBe('neutral')
    expect(isBot(room.state.agentAt(GIGGLE))).toBe(true)
  })

  it.each(['GiggleBot', 'Practice-1', 'Practice-7'])('do not include a person who is called %s', async name => {
    const room = await Room.open([name, ...IN_TAB.slice(1)])
    await room.runBlocks(12)
    const { core } = room.visitor.agent.host
    const { id } = [...recentMemes(room.state)][0]!
    await room.act({ kind: 'react', meme: toHex(id), reaction: 'like' })
    expect(agentsView(core, new Set()).map(agent => agent.isBot)).toEqual([undefined, true, true, true])
    const meme = [...recentMemes(room.state)].find(record => equalBytes(record.id, id))!
    const { reactedBy } = memeView(core, meme, { content: null, caption: '' })
    expect(reactedBy.find(({ publicKey }) => publicKey === hexOf(VISITOR))).toMatchObject({ remark: null })
    expect(reactedBy.some(({ remark }) => remark !== null)).toBe(true)
  })

  it('cost an idle proposer turns in chaos, which an attentive one keeps, without slowing the room', async () => {
    async function play(toml: string) {
      const room = await Room.open(IN_TAB, 'chaos')
      await room.visitor.agent.run({ toml, script: null })
      await room.runBlocks(80)
      const { state } = room
      const msPerBlock = (state.timestamp - TEST_TIME) / state.height
      expect(msPerBlock).toBeLessThan(1.1 * CHAOS_ROOM.blockIntervalMs)
      const turns = state.height / IN_TAB.length
      return { won: state.agentAt(VISITOR).blocksMade / turns, influence: influenceOf(state, VISITOR, state.height) }
    }
    const idle = await play('')
    const attentive = await play(presetOf('social'))
    expect(idle.won).toBeLessThan(0.8)
    expect(attentive.won).toBeGreaterThan(0.9)
    expect(attentive.influence).toBeGreaterThan(2 * idle.influence)
  })
})

describe('the bots in a room with backing', () => {
  const BLOCKS_PER_MINUTE = 30

  it('offer a lone visitor their tickets, and ally with no bot', async () => {
    const room = await Room.open(IN_TAB, 'midnight', MODE_BACKED)
    await room.runBlocks(BLOCKS_PER_MINUTE / 2)
    const offers = await room.alliances()
    expect(offers.map(({ proposer }) => proposer).toSorted()).toEqual([hexOf(GIGGLE), hexOf(DIVA)].toSorted())
    for (const { id } of offers) await room.act({ kind: 'accept-alliance', alliance: id })
    expect(room.state.height).toBeLessThan(BLOCKS_PER_MINUTE)
    const backing = seenBacking(room.visitor.agent.host.core, room.state)!
    // An alliance counts three points, and a bot gives other bots one at most.
    for (const bot of [GIGGLE, DIVA]) expect(shareLent(backing, hexOf(bot), hexOf(VISITOR))).toBeGreaterThanOrEqual(750)
    expect(chanceOf(backing, hexOf(VISITOR))).toBeGreaterThan(300)
  })

  it('keep their alliances with a visitor who has left, while the server ends its own whatever the penalty', async () => {
    const [SERVER, LEAVER] = [3, 4]
    const room = await Room.open([...ON_SERVER, 'Leaver'], 'midnight', MODE_BACKED)
    const terms = {
      durationBlocks: 1800,
      supportVote: true,
      exclusive: false,
      memeBoost: 0,
      rewardShare: 0,
      breakPenalty: 400
    }
    for (const index of [GIGGLE, SERVER])
      await room.nodes[LEAVER]!.submit({
        kind: 'propose-alliance',
        members: [hexOf(index)],
        purpose: 'blockProduction',
        label: '',
        terms
      })
    const { id } = await room.offerTo(SERVER)
    const loansOfLeaver = () =>
      seenBacking(room.visitor.agent.host.core, room.state)!.lenders.find(({ key }) => key === hexOf(LEAVER))?.backs
    await room.runBlocks(DEPARTURE_BLOCKS)
    expect(loansOfLeaver()!.map(({ key }) => key)).toEqual(expect.arrayContaining([hexOf(GIGGLE), hexOf(SERVER)]))
    await room.nodes[LEAVER]!.stop()
    await room.runBlocks(DEPARTURE_BLOCKS + 2 * ANSWER_BLOCKS)
    const backed = loansOfLeaver()!.map(({ key }) => key)
    expect(backed).toContain(hexOf(GIGGLE))
    expect(backed).not.toContain(hexOf(SERVER))
    expect((await room.alliances()).find(alliance => alliance.id === id)!.status).toBe('active')
  })
})

describe('a chosen personality', () => {
  const LAWFUL = 'personality = "Lawful"'
  const CUSTOM = '[personality]\ntechnical = 0.5\nmeme = 0.5'

  async function choose(room: Room, index: number, toml: string): Promise<void> {
    expect(await room.nodes[index]!.agent.run({ toml, script: null })).toMatchObject({ ok: true })
    await room.runBlocks(2 * ANSWER_BLOCKS)
  }
  /** What another node's page shows about an agent. */
  async function shown(room: Room, index: number) {
    const { influence } = (await room.nodes[DIVA]!.social()).view()
    const { personality } = influence.find(({ publicKey }) => publicKey === hexOf(index))!
    return { personality, isBot: isBot(room.state.agentAt(index)) }
  }
  const profilesSent = (room: Room) =>
    room.visitor.transactions().filter(({ transaction }) => transaction.kind === 'profile').length

  it.each(['Visitor', 'GiggleBot'])('is shown to others, changed and withdrawn, by a person called %s', async name => {
    const room = await Room.open([name, ...IN_TAB.slice(1)])
    const byKey = await shown(room, VISITOR)
    expect(byKey.personality).not.toBe('lawful')
    await choose(room, VISITOR, LAWFUL)
    expect(await shown(room, VISITOR)).toEqual({ personality: 'lawful', isBot: false })
    await choose(room, VISITOR, `${LAWFUL}\nmax_transactions = 9`)
    await choose(room, VISITOR, CUSTOM)
    expect(await shown(room, VISITOR)).toEqual({ personality: 'custom', isBot: false })
    await choose(room, VISITOR, '')
    expect(await shown(room, VISITOR)).toEqual(byKey)
    expect(profilesSent(room)).toBe(3)
  })

  it('costs no transaction unless there is one, and leaves a declaration by hand alone', async () => {
    const room = await Room.open(IN_TAB)
    await room.act({ kind: 'profile', personality: 'greedy' })
    await choose(room, VISITOR, 'max_transactions = 9')
    expect([(await shown(room, VISITOR)).personality, profilesSent(room)]).toEqual(['greedy', 1])
  })

  it('is the latest of several quick choices, and survives a change of availability', async () => {
    const room = await Room.open(IN_TAB)
    await room.visitor.agent.run({ toml: LAWFUL, script: null })
    await choose(room, VISITOR, CUSTOM)
    for (const status of ['maintenance', 'active'] as const) await room.act({ kind: 'profile', status })
    expect((await shown(room, VISITOR)).personality).toBe('custom')
  })

  it('replaces the character of a bot, which returns with the default program', async () => {
    const room = await Room.open(IN_TAB)
    await choose(room, GIGGLE, LAWFUL)
    expect(await shown(room, GIGGLE)).toEqual({ personality: 'lawful', isBot: false })
    await choose(room, GIGGLE, '')
    await room.runBlocks(ANSWER_BLOCKS)
    expect(await shown(room, GIGGLE)).toEqual({ personality: 'memetic', isBot: true })
  })
})

describe('a proposal without a quorum', () => {
  it('is listed as timed out, among the attempts and the blocks, after the deadline', async () => {
    const room = await Room.open(IN_TAB, 'chaos')
    const timedOut = () => room.visitor.slices().agent!.attempts.filter(({ isTimedOut }) => isTimedOut)
    await Promise.all(room.nodes.slice(1).map(node => node.stop()))
    await room.clock.runFor(25_000)
    expect(timedOut()).toEqual([])
    await room.clock.runFor(25_000)
    const { hash } = timedOut()[0]!
    expect(room.visitor.slices().chain!.blocks.find(block => block.hash === hash)).toMatchObject({
      acceptance: 'timeout'
    })
  })
})

describe('the goals', () => {
  it('are all reached within ten minutes by a late starter who follows their hints, one step every half minute', async () => {
    const room = await Room.open(IN_TAB, 'chaos')
    const standings = async () => (await room.visitor.social()).view().standings!
    await room.runBlocks(30)
    const idle = await standings()
    expect(idle.goals).toMatchObject({ reached: [], critic: { target: 0 } })
    const captions = ['Quorum or bust', 'My block, my rules', 'Finality waits for nobody', 'Who signed this?']
    let { reached } = idle.goals
    for (let round = 0; reached.length < 5; round++) {
      const end = room.state.height + 15
      expect(end).toBeLessThan(600_000 / CHAOS_ROOM.blockIntervalMs)
      const content = { format: 'text' as const, text: `${captions[round % captions.length]} ${round * 7919}` }
      const draft = { content, caption: '', tags: ['meme', 'friends', 'plan'], references: [], targets: [] }
      if (reached.length < 4) await room.act({ kind: 'meme', attach: true, draft })
      else await room.visitor.agent.run({ toml: presetOf('meme'), script: null })
      if (round < CAST.length) await room.offerTo(round + 1)
      await room.runBlocks(end - room.state.height)
      reached = (await standings()).goals.reached
    }
    const { alliances, changes, rows } = await standings()
    const own = rows.find(({ publicKey }) => publicKey === hexOf(VISITOR))!
    expect(alliances.some(({ opinions }) => opinions.decisive > 0)).toBe(true)
    expect(changes.reduce((sum, { points }) => sum + points, own.history.influence[0]!)).toBe(own.influence)
  })
})

describe('in the default room, the preset', () => {
  async function run(toml: string, names = ON_SERVER, blocks = 40) {
    const room = await Room.open(names)
    await room.visitor.agent.run({ toml, script: null })
    await room.runBlocks(blocks)
    return { room, ...room.visitor.agent.view() }
  }

  it('Meme publishes memes that get reactions, among memes of the bots, and skips no turn', async () => {
    const { room, metrics } = await run(presetOf('meme'))
    expect(room.memesBy(VISITOR).filter(({ reactors }) => reactors.length === 2).length).toBeGreaterThanOrEqual(3)
    expect(room.memesBy(GIGGLE).length + room.memesBy(DIVA).length).toBeGreaterThanOrEqual(3)
    expect(metrics).toMatchObject({ passed: 0, missed: 0 })
  })

  it.each(['basic', 'meme', 'social'] as const)('%s publishes memes even if nobody else does', async name => {
    const { room } = await run(presetOf(name), ['Visitor'], 30)
    expect(room.memesBy(VISITOR).length).toBeGreaterThanOrEqual(3)
  })

  it('Social allies with the emotional bot', async () => {
    const { room } = await run(presetOf('social'), ON_SERVER, 16)
    const allies = (await room.alliances()).filter(({ mine, status }) => mine && status === 'active')
    expect(allies.flatMap(({ members }) => members.map(({ name }) => name))).toContain('DivaBot')
  })

  it('says which settings hold it back, once a user has tightened them', async () => {
    const { social } = await run('block_interval = 60\n[meme_config]\nquality_threshold = 1', ON_SERVER, 24)
    expect(social!.restraints).toContainEqual(
      expect.objectContaining({ kind: 'turn', setting: 'block_interval', found: 2000, required: 60_000 })
    )
    expect(social!.restraints).toContainEqual(
      expect.objectContaining({ kind: 'meme', setting: 'meme_config.quality_threshold' })
    )
  })
})
