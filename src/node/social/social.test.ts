/**
 * Tests memes and alliances on a cluster of real nodes, from the user's request to every node's
 * views.
 * @module-tag slow
 */
import { beforeEach, describe, expect, it } from 'vitest'
import type { TransactionIntent } from '#shared/api'
import type { MemeDraft } from '#shared/social/memes'
import { toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { decodeMessage } from '#core/encoding/wire'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { Block } from '#core/schema'
import { blockHash } from '#core/crypto/signing'
import { TX_MEME } from '#core/transactions/dispatcher'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { Narrator } from '../views/narrator.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { Gallery } from '../runtime/social/gallery.ts'
import { requesterOf, parseIntent } from '../intents/intents.ts'
import { SocialViewCache } from './socialView.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const NODES = 4

let cluster: TestCluster
beforeEach(() => {
  cluster = new TestCluster({
    verify: check => verifier.verify(check),
    founders: NODES,
    parameters: { minCommittee: 1, heartbeatTtl: 100_000 }
  })
  cluster.run(3000)
})

const keyOf = (node: number) => cluster.cores[node]!.publicKey
const hexOf = (node: number) => toHex(keyOf(node))
const storedBlocks = async (node: number, from: number, count: number) =>
  [...cluster.stores[node]!.blocks.values()].filter(({ height }) => height >= from && height < from + count)
const galleryOf = (node: number) =>
  new Gallery(cluster.cores[node]!, { range: (from, count) => storedBlocks(node, from, count) }, async () => null)
const socialOf = (node: number) => new SocialViewCache(cluster.cores[node]!).view()
const draftOf = (text: string, change: Partial<MemeDraft> = {}): MemeDraft => ({
  content: { format: 'text', text },
  caption: 'so true',
  tags: ['fork'],
  references: [],
  targets: [],
  ...change
})

/**
 * Submits a transaction request (intent) the way the runtime does.
 * @returns the rejection code, or null on success
 */
function submit(node: number, intent: TransactionIntent): string | null {
  const parsed = parseIntent(intent, requesterOf(cluster.cores[node]!))
  if (!parsed.ok) return parsed.code
  cluster.submit(node, parsed.value)
  const { result } = cluster.submitted.at(-1)!
  return result.ok ? null : result.code
}

/** Returns the node's feed entries about memes and alliances, oldest first. */
function feedOf(node: number) {
  const narrator = new Narrator('owner')
  for (const event of cluster.events[node]!)
    if (event.kind === 'social') narrator.narrate(cluster.cores[node]!, event, 0)
  return narrator.since(0)
}

async function onlyMeme(node: number) {
  const page = await galleryOf(node).page(null)
  if (!page.ok || page.value.memes.length !== 1) throw new Error('expected exactly one meme on the chain')
  return page.value.memes[0]!
}

describe('memes', () => {
  it('shows a published meme on every node, with the id and scores from its preview', async () => {
    const draft = draftOf('Roses are red,\nblocks are final')
    const inspection = galleryOf(0).inspect(draft)
    if (!inspection.ok) throw new Error(inspection.code)
    expect(inspection.value).toMatchObject({
      sizeBytes: 31,
      published: false,
      quality: { creativity: 1000, relevance: 0, virality: 300, quality: 390 }
    })
    expect(submit(0, { kind: 'meme', draft, attach: false })).toBeNull()
    cluster.run(8000)
    for (let node = 0; node < NODES; node++) {
      const meme = await onlyMeme(node)
      expect(meme).toMatchObject({
        id: inspection.value.id,
        content: draft.content,
        caption: 'so true',
        tags: ['fork'],
        creator: hexOf(0),
        mine: node === 0,
        final: true,
        quality: inspection.value.quality
      })
      expect(meme.suggestion === null).toBe(node === 0)
    }
    expect(galleryOf(1).inspect(draft)).toMatchObject({ ok: true, value: { published: true } })
    expect(submit(1, { kind: 'meme', draft, attach: false })).toBe('already-published')
  })

  it('asks a peer only once for the block of a meme that is older than the node’s snapshot', async () => {
    const draft = draftOf('older than you')
    expect(submit(0, { kind: 'meme', draft, attach: false })).toBeNull()
    cluster.run(200_000)
    const core = cluster.cores[1]!
    const asked: number[] = []
    const gallery = (has: boolean) =>
      new Gallery(core, { range: async () => [] }, async height => {
        asked.push(height)
        const [stored] = await storedBlocks(0, height, 1)
        const block = decode(Block, stored!.bytes)
        return has && block.ok ? { block: block.value, parent: null, notarisation: null, finalisation: null } : null
      })
    const [served, unserved] = [gallery(true), gallery(false)]
    for (const each of [served, served])
      expect(await each.page(null)).toMatchObject({
        value: { memes: [{ content: draft.content, caption: 'so true' }] }
      })
    expect(asked).toHaveLength(1)
    for (const each of [unserved, unserved])
      expect(await each.page(null)).toMatchObject({ value: { memes: [{ content: null }] } })
    expect(asked).toHaveLength(2)
  })

  it("does not gossip a meme reserved for its creator's own block until that block is proposed", async () => {
    expect(submit(2, { kind: 'meme', draft: draftOf('patience'), attach: true })).toBeNull()
    const gossipedMemes = () =>
      cluster.published.filter(({ bytes }) => {
        const message = decodeMessage(bytes, ['transaction'])
        return message.ok && message.value.value.kind === TX_MEME
      })
    cluster.run(30_000)
    const { tree, networkId } = cluster.cores[2]!
    const shown = cluster.published.findIndex(({ bytes }) => {
      const message = decodeMessage(bytes, ['announce'])
      if (!message.ok) return false
      const body = tree.get(toHex(blockHash(networkId, message.value.value.header)))?.transactions
      return body?.some(({ kind }) => kind === TX_MEME) === true
    })
    expect(cluster.published[shown]?.node).toBe(2)
    // The meme may be gossiped if the creator's block does not become final, but never before that
    // block is announced.
    for (const message of gossipedMemes()) expect(cluster.published.indexOf(message)).toBeGreaterThan(shown)
    expect((await onlyMeme(0)).final).toBe(true)
  })

  it('lets each agent except the creator react to a meme once, and counts a remix as a reaction', async () => {
    submit(0, { kind: 'meme', draft: draftOf('original'), attach: false })
    cluster.run(8000)
    const { id } = await onlyMeme(0)
    expect(submit(1, { kind: 'react', meme: id, reaction: 'love' })).toBeNull()
    expect(submit(2, { kind: 'react', meme: id, reaction: 'neutral' })).toBeNull()
    expect(submit(0, { kind: 'react', meme: id, reaction: 'love' })).toBe('own-meme')
    expect(submit(3, { kind: 'meme', draft: draftOf('answer', { references: [id] }), attach: false })).toBeNull()
    cluster.run(8000)
    expect(submit(1, { kind: 'react', meme: id, reaction: 'like' })).toBe('already-reacted')
    const seen = await galleryOf(1).meme(id)
    if (!seen.ok) throw new Error(seen.code)
    expect(seen.value).toMatchObject({ reactions: { love: 1, like: 0, neutral: 1, dislike: 0 }, myReaction: 'love' })
    expect(seen.value.referredBy).toHaveLength(1)
    expect(seen.value.virality).toBe(300 + 3 * 200)
    expect(seen.value.influence).toBeGreaterThan(0)
    // A love reaction adds 60 trust points and a neutral one adds none. Referencing a meme counts
    // as liking it.
    const trust = new Map(
      socialOf(0)
        .trust.filter(({ to }) => to === hexOf(0))
        .map(({ from, trust: value }) => [from, value])
    )
    expect(trust).toEqual(
      new Map([
        [hexOf(1), 60],
        [hexOf(3), 30]
      ])
    )
  })

  it('lists a meme and its block number in every node’s activity feed, which shows at most four memes per block', () => {
    submit(0, { kind: 'meme', draft: draftOf('hello', { caption: 'see #1' }), attach: false })
    cluster.run(8000)
    for (let node = 0; node < NODES; node++) {
      const [entry, ...more] = feedOf(node)
      expect(more).toEqual([])
      expect(entry).toMatchObject({ kind: 'social', agents: [hexOf(0)] })
      expect(entry!.text).toMatch(new RegExp(`^#${entry!.height}: .+ published a meme: “see #1”\\.$`))
    }
    for (let i = 0; i < 20; i++)
      expect(submit(1, { kind: 'meme', draft: draftOf(`meme ${i}`), attach: false })).toBeNull()
    cluster.run(8000)
    const perBlock = new Map<number, number>()
    for (const { height } of feedOf(2)) perBlock.set(height!, (perBlock.get(height!) ?? 0) + 1)
    expect(Math.max(...perBlock.values())).toBe(4)
  })

  it('pages through all memes from newest to oldest without repeats', async () => {
    const count = 30
    for (let i = 0; i < count; i++)
      expect(submit(i % NODES, { kind: 'meme', draft: draftOf(`meme ${i}`), attach: false })).toBeNull()
    cluster.run(20_000)
    const numbers: number[] = []
    for (let before: number | null = null; ;) {
      const page = await galleryOf(3).page(before)
      if (!page.ok) throw new Error(page.code)
      expect(page.value.total).toBe(count)
      numbers.push(...page.value.memes.map(({ number }) => number))
      before = page.value.next
      if (before === null) break
    }
    expect(numbers).toEqual(Array.from({ length: count }, (_, i) => count - 1 - i))
  })

  it.each<[string, TransactionIntent, string]>([
    ['an unknown reaction name', { kind: 'react', meme: 'ab'.repeat(32), reaction: 'adore' as never }, 'bad-meme'],
    ['a reference as a reaction', { kind: 'react', meme: 'ab'.repeat(32), reaction: 'reference' as never }, 'bad-meme'],
    ['a malformed meme id', { kind: 'react', meme: 'zz', reaction: 'love' }, 'bad-meme'],
    ['an unknown meme', { kind: 'react', meme: 'ab'.repeat(32), reaction: 'love' }, 'unknown-meme'],
    ['an unknown alliance', { kind: 'accept-alliance', alliance: 'ab'.repeat(32) }, 'unknown-alliance'],
    ['an empty draft', { kind: 'meme', draft: draftOf(''), attach: false }, 'empty-text']
  ])('returns an error code for an invalid request: %s', (_, intent, code) => expect(submit(1, intent)).toBe(code))
})

describe('alliances', () => {
  /**
   * Makes node 0 propose an alliance to the partner that is suggested first, on the suggested
   * terms.
   */
  function propose() {
    const [best] = socialOf(0).suggestions
    if (best === undefined) throw new Error('expected at least one suggested ally')
    expect(
      submit(0, {
        kind: 'propose-alliance',
        members: [best.publicKey],
        purpose: 'blockProduction',
        label: '',
        terms: best.terms
      })
    ).toBeNull()
    cluster.run(6000)
    return { best, target: [0, 1, 2, 3].find(node => hexOf(node) === best.publicKey)! }
  }

  it('forms a one-hour alliance on every node once the invited agent signs the suggested terms', () => {
    const { best, target } = propose()
    expect(best.terms.durationBlocks).toBe(Math.ceil(3_600_000 / cluster.network.genesis.config.blockIntervalMs))
    const [offer] = socialOf(target).alliances
    expect(offer).toMatchObject({
      status: 'offered',
      purpose: 'blockProduction',
      mine: true,
      signedByMe: false,
      terms: best.terms
    })
    // An agent that already has an offer is not suggested again.
    expect(socialOf(0).suggestions.some(({ publicKey }) => publicKey === best.publicKey)).toBe(false)
    expect(submit(target, { kind: 'accept-alliance', alliance: offer!.id })).toBeNull()
    cluster.run(6000)
    for (let node = 0; node < NODES; node++) {
      const { alliances, drama } = socialOf(node)
      expect(alliances[0]).toMatchObject({ id: offer!.id, status: 'active', mine: node === 0 || node === target })
      expect(drama[0]).toMatchObject({ kind: 'alliance-formed', refs: [offer!.id] })
      expect(feedOf(node).map(({ text }) => text)).toEqual([
        expect.stringMatching(/ offered .+ an alliance\.$/),
        expect.stringContaining(' formed an alliance with ')
      ])
    }
  })

  it("records a broken alliance and lowers both the offender's reputation and others' trust in the offender", () => {
    const { target } = propose()
    const [offer] = socialOf(target).alliances
    submit(target, { kind: 'accept-alliance', alliance: offer!.id })
    cluster.run(6000)
    const before = cluster.cores[0]!.agent(keyOf(target))!.reputation
    expect(submit(target, { kind: 'break-alliance', alliance: offer!.id })).toBeNull()
    cluster.run(6000)
    expect(cluster.cores[0]!.agent(keyOf(target))!.reputation).toBe(before - offer!.terms.breakPenalty)
    const { alliances, drama, trust } = socialOf(0)
    expect(alliances[0]).toMatchObject({ status: 'broken', brokenBy: hexOf(target) })
    expect(drama[0]).toMatchObject({ kind: 'alliance-broken', participants: [hexOf(target), hexOf(0)] })
    expect(trust.find(({ from, to }) => from === hexOf(0) && to === hexOf(target))!.trust).toBe(200 - 400)
  })

  it('lets a declined alliance offer expire without changing the trust between the agents', () => {
    const { target } = propose()
    const [offer] = socialOf(target).alliances
    expect(submit(target, { kind: 'decline-alliance', alliance: offer!.id })).toBeNull()
    cluster.run(6000)
    expect(socialOf(0).alliances[0]).toMatchObject({ status: 'lapsed', brokenBy: null })
    expect(socialOf(0).trust).toEqual([])
    expect(submit(target, { kind: 'accept-alliance', alliance: offer!.id })).toBe('not-open')
  })
})
