/** Tests a light node's gallery and blocks against real full nodes, in a room that is older than its recent blocks. */
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import type { TransactionIntent } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { MemePage, MemeView } from '#shared/social/memes'
import { createGenesis, playgroundConfig } from '#core/chain/genesis'
import { publicKeyOf } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier } from '#core/crypto/verifier'
import { utf8 } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { decodeMessage, messageBytes, MESSAGES } from '#core/encoding/wire'
import type { Message, MessageName } from '#core/encoding/wire'
import { OFFER_BLOCKS } from '#core/state/alliances'
import { Genesis } from '#core/schema'
import { TEST_TIME } from '#core/testing/network'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MemoryStore } from '#platform/memoryStore'
import { Hub, TestClock } from '../../testing/inMemoryPorts.ts'
import { NodeRuntime } from '../nodeRuntime.ts'
import { TabLightRuntime } from './tabLightRuntime.ts'

const MEMES = 15
/** The room's height when the phones join. The first meme is then more than 256 blocks old. */
const HEIGHT = 350
const NAMES = Object.keys(MESSAGES) as MessageName[]

const fast = createNodeFastVerifier()
const verifier = createAsyncVerifier({
  cache: new VerificationCache(),
  fast: { verify: async check => fast.verify(check) }
})
const secretOf = (index: number): Uint8Array => new Uint8Array(32).fill(index + 1)
const clock = new TestClock(() => new Promise(resolve => setImmediate(resolve)))
const hub = new Hub(clock)
const genesis = createGenesis({
  name: 'old room',
  time: TEST_TIME,
  salt: new Uint8Array(32),
  config: playgroundConfig(),
  founders: [{ publicKey: publicKeyOf(secretOf(0)), name: 'Agent 0' }],
  authority: publicKeyOf(secretOf(0)),
  minCommittee: 16
})
const optionsOf = (index: number) => ({
  store: new MemoryStore(),
  network: hub.member(`peer ${index}`),
  identity: { secretKey: secretOf(index), name: `Agent ${index}` },
  genesis: encode(Genesis, genesis),
  clock,
  verifier,
  fastSign: nodeFastSign,
  version: 'test'
})
const meme = (text: string): TransactionIntent => ({
  kind: 'meme',
  attach: false,
  draft: { content: { format: 'text', text }, caption: `About ${text}`, tags: [], references: [], targets: [] }
})

let server: NodeRuntime
let oldest: MemeView
const phones: TabLightRuntime[] = []

async function runBlocks(count: number): Promise<void> {
  for (const target = server.status().height + count; server.status().height < target;) await clock.runFor(500)
}

async function settled<T>(call: Promise<T>): Promise<T> {
  const pending = Symbol('pending')
  while ((await Promise.race([call, Promise.resolve(pending)])) === pending) await clock.runFor(50)
  return call
}

async function valueOf<T>(call: Promise<ApiResult<T>>): Promise<T> {
  const result = await settled(call)
  if (!result.ok) throw new Error(result.message)
  return result.value
}

async function allMemes(gallery: { page(before: number | null): Promise<ApiResult<MemePage>> }): Promise<MemeView[]> {
  let page = await valueOf(gallery.page(null))
  const memes = [...page.memes]
  while (page.next !== null) {
    page = await valueOf(gallery.page(page.next))
    memes.push(...page.memes)
  }
  return memes
}

/** Starts a light node with an empty store. `link.change` stands for a peer that alters its replies. */
async function openPhone(index = 1) {
  const options = optionsOf(index)
  const link = { asked: [] as Message[], penalties: 0, change: (reply: Message): Message => reply }
  const decoded = (bytes: Uint8Array): Message => {
    const message = decodeMessage(bytes, NAMES)
    if (!message.ok) throw new Error(message.code)
    return message.value
  }
  const network: typeof options.network = {
    ...options.network,
    penalise: () => {
      link.penalties++
    },
    request: async (peer, bytes, ...rest) => {
      link.asked.push(decoded(bytes))
      return messageBytes(link.change(decoded(await options.network.request(peer, bytes, ...rest))))
    }
  }
  const phone = await TabLightRuntime.open({ ...options, network })
  phones.push(phone)
  await runBlocks(4)
  return { phone, link, gallery: (await phone.social()).gallery }
}

async function closePhones(): Promise<void> {
  await settled(Promise.all(phones.splice(0).map(phone => phone.stop())))
}

const noRanges = (reply: Message): Message =>
  reply.kind === 'rangeReply' ? { kind: 'rangeReply', value: { blocks: [], certificate: [] } } : reply

describe('a light node in an old room', { tags: 'slow' }, () => {
  beforeAll(async () => {
    server = await NodeRuntime.open({ ...optionsOf(0), role: 'archive' })
    await runBlocks(2)
    await valueOf(server.submit(meme('the first')))
    const { phone } = await openPhone()
    oldest = (await allMemes((await server.social()).gallery)).at(-1)!
    await valueOf(phone.submit({ kind: 'react', meme: oldest.id, reaction: 'love' }))
    await runBlocks(4)
    await closePhones()
    for (let i = 1; i < MEMES; i++) {
      await valueOf(server.submit(meme(`number ${i}`)))
      await runBlocks(2)
    }
    await runBlocks(HEIGHT - server.status().height)
  }, 120_000)
  afterEach(closePhones)
  afterAll(() => settled(server.stop()))

  it('lists every meme as a full node does, with the true count and its own old reaction', async () => {
    const { gallery } = await openPhone()
    const expected = await allMemes((await server.social()).gallery)
    expect(expected).toHaveLength(MEMES)
    expect((await valueOf(gallery.page(null))).total).toBe(MEMES)
    const own = (id: string) => ({ mine: false, myReaction: id === oldest.id ? 'love' : null })
    expect(await allMemes(gallery)).toEqual(expected.map(each => ({ ...each, ...own(each.id), reactedBy: [] })))
  })

  it('opens an old meme by its id, and names those who reacted', async () => {
    const { gallery } = await openPhone(2)
    expect(await valueOf(gallery.meme(oldest.id))).toMatchObject({
      content: { text: 'the first' },
      caption: 'About the first',
      creatorName: 'Agent 0',
      reactedBy: [{ name: 'Agent 1', reaction: 'love' }],
      myReaction: null
    })
    for (const id of ['ab'.repeat(32), 'no id'])
      expect(await settled(gallery.meme(id))).toMatchObject({ ok: false, code: 'unknown-meme' })
  })

  it('fetches nothing for the gallery until it is opened, and then only one page, once', async () => {
    const { phone, gallery, link } = await openPhone()
    await phone.watchSocial(true)
    await runBlocks(12)
    expect(await valueOf(gallery.recent())).toEqual([])
    expect(link.asked.map(({ kind }) => kind)).not.toContain('valuesRequest')

    link.asked.length = 0
    const { memes } = await valueOf(gallery.page(null))
    const old = link.asked.flatMap(({ kind, value }) => (kind === 'rangeRequest' && value.from < HEIGHT ? [value] : []))
    expect(memes.length).toBeLessThan(MEMES)
    expect(old).toHaveLength(memes.length)
    expect(old).toEqual(expect.arrayContaining(memes.map(({ height }) => ({ from: height, count: 1 }))))

    link.asked.length = 0
    await valueOf(gallery.page(null))
    expect(link.asked).toEqual([])
  })

  it('shows a new reaction to an old meme, in the gallery and as an event', async () => {
    const { phone, gallery } = await openPhone(3)
    const events: string[] = []
    phone.subscribe(update => void events.push(...update.events.map(({ text }) => text)))
    await phone.watchSocial(true)
    await runBlocks(12)
    const [{ id }] = (await valueOf(gallery.page(null))).memes as [MemeView]
    await valueOf(phone.submit({ kind: 'react', meme: id, reaction: 'like' }))
    await runBlocks(6)
    expect((await valueOf(gallery.page(null))).memes[0]).toMatchObject({ myReaction: 'like', reactions: { like: 1 } })
    expect(events.filter(text => /liked.*Agent 0/.test(text))).toHaveLength(1)
  })

  it.each([1, 5, HEIGHT])('finds block %i as a full node does', async height => {
    const { phone } = await openPhone()
    const block = await valueOf(phone.block(height))
    const { hash, parent, proposerName, stateRoot, transactionList } = await valueOf(server.block(height))
    expect(block).toMatchObject({ height, status: 'final', hash, parent, proposerName, stateRoot, transactionList })
    expect(await valueOf(phone.block(hash))).toEqual(block)
    expect(await valueOf(phone.block(parent))).toMatchObject({ height: height - 1, hash: parent })
  })

  it('names the agents in an old block’s transactions', async () => {
    const { phone, gallery } = await openPhone(2)
    const { height } = (await valueOf(gallery.meme(oldest.id))).reactedBy[0]!
    const { transactionList } = await valueOf(phone.block(height))
    expect(transactionList).toContainEqual(expect.objectContaining({ kind: 'react', senderName: 'Agent 1' }))
  })

  it('says why it cannot find a block', async () => {
    const { phone, link } = await openPhone()
    const failureFor = async (id: number | string) => ({ code: null, ...(await settled(phone.block(id))) }).code
    expect(await failureFor(100_000)).toBe('unknown-block')
    expect(await failureFor('not a block')).toBe('bad-block-id')
    expect(await settled(phone.block('ab'.repeat(32)))).toMatchObject({
      message: expect.stringContaining('its height')
    })
    link.change = noRanges
    expect(await failureFor(5)).toBe('not-kept')
    link.change = reply =>
      reply.kind === 'proofReply' ? { ...reply, value: { proof: [], code: utf8('too-old') } } : reply
    expect(await failureFor(5)).toBe('not-kept')
    expect(link.penalties).toBe(0)
    link.change = reply => reply
    expect(await failureFor(5)).toBeNull()
  })

  it('still lists and counts the memes whose blocks no peer keeps', async () => {
    const { gallery, link } = await openPhone()
    link.change = noRanges
    const memes = await allMemes(gallery)
    expect(memes.map(({ content }) => content)).toEqual(Array.from({ length: MEMES }, () => null))
    expect(memes.at(-1)).toMatchObject({ id: oldest.id, reactions: { love: 1 } })
  })

  it.each<[string, (claims: Extract<Message, { kind: 'valuesReply' }>['value']['claims']) => typeof claims]>([
    ['alters a value', claims => claims.map(claim => ({ ...claim, value: claim.value.map(byte => byte ^ 1) }))],
    ['leaves a meme out', claims => (claims.length > 1 ? claims.slice(2) : claims)],
    ['proves other memes', claims => [...claims.slice(2), ...claims.slice(0, 2)]]
  ])('shows no page from a peer that %s', async (_, change) => {
    const { gallery, link } = await openPhone()
    link.change = reply =>
      reply.kind === 'valuesReply' ? { ...reply, value: { ...reply.value, claims: change(reply.value.claims) } } : reply
    expect(await settled(gallery.page(null))).toMatchObject({ ok: false })
    expect(link.penalties).toBeGreaterThan(0)
  })

  it('shows no block from a peer that strips its transactions', async () => {
    const { phone, link } = await openPhone()
    link.change = reply => {
      if (reply.kind !== 'rangeReply') return reply
      const blocks = reply.value.blocks.map(block => ({ ...block, transactions: [] }))
      return { ...reply, value: { ...reply.value, blocks } }
    }
    expect(await settled(phone.block(oldest.height))).toMatchObject({ ok: false })
  })

  it('reports a lost connection instead of an empty room, and recovers', async () => {
    const { phone, gallery } = await openPhone()
    const { onLinks } = hub.members.get('peer 1')!
    onLinks([])
    const failures = await settled(Promise.all([gallery.page(null), phone.block(5)]))
    expect(failures).toMatchObject([{ code: 'no-peer' }, { code: 'no-peer' }])
    onLinks([{ peerId: 'peer 0', transport: 'tab', since: clock.now() }])
    expect((await valueOf(gallery.page(null))).total).toBe(MEMES)
  })

  it('shows the recent blocks without gaps soon after its start, and can open each by its hash', async () => {
    const { phone } = await openPhone()
    await phone.watchSocial(true)
    await runBlocks(4)
    const { blocks, headHeight } = phone.slices().chain
    expect(blocks.map(({ height }) => headHeight - height)).toEqual([...Array(32).keys()].reverse())
    const { hash, height, proposer } = await valueOf(server.block(blocks[0]!.height))
    expect(blocks[0]).toMatchObject({ hash, proposer })
    expect(await valueOf(phone.block(hash))).toMatchObject({ height })
  })

  it('refuses a payment to a key that nobody has at once, so that the next payment does not wait', async () => {
    const { phone } = await openPhone(6)
    const pay = (to: string) => settled(phone.submit({ kind: 'transfer', to, amount: '1' }))
    expect(await pay('ab'.repeat(32))).toMatchObject({ ok: false, code: 'bad-recipient' })
    expect(phone.transactions()).toEqual([])
    expect(await pay(server.status().publicKey)).toMatchObject({ ok: true })
    await runBlocks(4)
    expect(phone.transactions()).toMatchObject([{ status: 'final' }])
  })

  it('refuses a meme that is pending or was published long ago at once', async () => {
    const { phone } = await openPhone(7)
    const publish = (text: string) => settled(phone.submit(meme(text)))
    expect(await publish('the first')).toMatchObject({ ok: false, code: 'already-published' })
    const twice = await settled(Promise.all([phone.submit(meme('a new one')), phone.submit(meme('a new one'))]))
    expect(twice.filter(({ ok }) => ok)).toHaveLength(1)
    expect(await publish('a new one')).toMatchObject({ ok: false, code: 'already-published' })
    expect(phone.transactions()).toHaveLength(1)
  })

  it('still accepts a payment while it has no peer to ask about the recipient', async () => {
    const { phone } = await openPhone(8)
    hub.members.get('peer 8')!.onLinks([])
    await valueOf(phone.submit({ kind: 'transfer', to: 'ab'.repeat(32), amount: '1' }))
  })

  it('still lists its alliance after a restart, long after the offer, until that is broken', async () => {
    const terms = {
      durationBlocks: 1000,
      supportVote: false,
      exclusive: false,
      memeBoost: 0,
      rewardShare: 0,
      breakPenalty: 0
    }
    const members = [server.status().publicKey]
    const { phone: first } = await openPhone(5)
    await first.watchSocial(true)
    await valueOf(first.submit({ kind: 'propose-alliance', members, purpose: 'blockProduction', label: '', terms }))
    await runBlocks(4)
    const alliance = first.slices().social!.alliances[0]!.id
    await valueOf(server.submit({ kind: 'accept-alliance', alliance }))
    await closePhones()
    await runBlocks(OFFER_BLOCKS + 40)

    const { phone } = await openPhone(5)
    await phone.watchSocial(true)
    await runBlocks(4)
    expect(phone.slices().social!.alliances).toMatchObject([{ id: alliance, status: 'active', mine: true }])
    await valueOf(server.submit({ kind: 'break-alliance', alliance }))
    await runBlocks(4)
    expect(phone.slices().social!.alliances.filter(({ status }) => status === 'active')).toEqual([])
  }, 120_000)
})
