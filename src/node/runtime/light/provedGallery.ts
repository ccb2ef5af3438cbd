/**
 * A light node's gallery. Counts, scores and reactions are proved from the state, and a meme's content
 * from the block that published it. Only what a screen asks for is fetched, whatever the room's size or age.
 */
import type { ApiResult } from '#shared/apiResult'
import type { MemeDraft, MemeInspection, MemePage, MemeView } from '#shared/social/memes'
import { fromHex, toHex } from '#core/encoding/bytes'
import { GenerationMap } from '#core/generationMap'
import { MAX_MEMES } from '#core/limits'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import type { MemeInfluence, MemeRecord, Transaction } from '#core/schema'
import {
  countedReactions,
  findMemePayload,
  pageBelow,
  publishedMeme,
  recordedMeme,
  UNAVAILABLE_CONTENT
} from '../../social/memeView.ts'
import type { PublishedMeme } from '../../social/memeView.ts'
import type { LightSocial } from '../../views/lightSocial.ts'
import type { ProvedAgents } from './provedAgents.ts'
import type { ProvedSource } from './provedSource.ts'
import { SharedAnswers } from './sharedAnswers.ts'

/** The number of memes on a page. Each may need a block, so a page is half as long as a full node's. */
const PAGE_SIZE = 12
/** The number of blocks fetched at once, which leaves most of the node's requests for following the chain. */
const MAX_CONCURRENT_BLOCKS = 6
/** The number of contents, and of proved records and pages, in memory. They take a megabyte at most. */
const CACHE_SIZE = 256
/** A server's hint that a block has no memes is unproved, so no answer is reused for more blocks than this. */
const MAX_ANSWER_BLOCKS = 64

const UNKNOWN_MEME = {
  ok: false,
  code: 'unknown-meme',
  message: 'No peer has proved that meme. It may not be final yet, be on another chain, or be too old to be stored.'
} as const

interface ProvedMeme {
  record: MemeRecord
  influence: MemeInfluence
}

export class ProvedGallery {
  readonly source: ProvedSource
  readonly agents: ProvedAgents
  readonly social: LightSocial
  readonly #pages = new SharedAnswers<MemePage>(CACHE_SIZE)
  readonly #memes = new SharedAnswers<MemeView>(CACHE_SIZE)
  /** By id. Only `next` changes in a record. */
  readonly #records = new GenerationMap<string, MemeRecord>(CACHE_SIZE)
  /** By number. */
  readonly #contents = new GenerationMap<number, PublishedMeme>(CACHE_SIZE)

  constructor(source: ProvedSource, agents: ProvedAgents, social: LightSocial) {
    this.source = source
    this.agents = agents
    this.social = social
  }

  /** It asks no peer, so that a draft stays private and can be published without a connection. */
  inspect(draft: MemeDraft): ApiResult<MemeInspection> {
    return this.social.inspect(draft, id => this.#records.get(id) !== undefined)
  }

  async recent(): Promise<ApiResult<MemeView[]>> {
    return { ok: true, value: this.social.memes() }
  }

  async page(before: number | null): Promise<ApiResult<MemePage>> {
    const page = await this.#pages.get(`${this.#version}/${before}`, () => this.#loadPage(before))
    return page.ok ? page : this.source.explain(page)
  }

  async meme(id: string): Promise<ApiResult<MemeView>> {
    if (fromHex(id)?.length !== 32) return UNKNOWN_MEME
    const meme = await this.#memes.get(`${this.#version}/${id}`, () => this.#loadMeme(id))
    if (meme.ok) return meme
    return meme.code === UNKNOWN_MEME.code ? UNKNOWN_MEME : this.source.explain(meme)
  }

  async record(id: string): Promise<Result<MemeRecord>> {
    const known = this.#records.get(id)
    if (known !== undefined) return ok(known)
    const found = await this.source.currentValues([`meme/${id}`])
    if (!found.ok) return found
    const [record] = found.value as [MemeRecord]
    this.#records.set(id, record)
    return ok(record)
  }

  /** Changes whenever an earlier answer may be out of date. */
  get #version(): string {
    const { recent, tip } = this.source.core
    return recent.isWatched
      ? `${this.social.memeVersion}/${Math.floor(tip.height / MAX_ANSWER_BLOCKS)}`
      : `${tip.height}`
  }

  async #loadPage(before: number | null): Promise<Result<MemePage>> {
    const count = await this.source.currentValues(['state/memes/count'])
    if (!count.ok) return count
    const [total] = count.value as [number]
    const { numbers, next } = pageBelow(total, before, PAGE_SIZE)
    const proved = await this.#prove(numbers)
    const memes = proved.ok ? await this.#describe(proved.value) : proved
    return memes.ok ? ok({ memes: memes.value, total, next }) : memes
  }

  async #loadMeme(id: string): Promise<Result<MemeView>> {
    const record = await this.record(id)
    const proved = record.ok ? await this.#prove([record.value.number]) : record
    if (!proved.ok) return proved
    const [meme] = proved.value
    if (meme === undefined) return fail(UNKNOWN_MEME.code)
    const reactions = countedReactions(meme.influence)
    const [views, keys] = await Promise.all([
      this.#describe([meme]),
      this.agents.keysAt(reactions.map(({ agent }) => agent))
    ])
    if (!views.ok) return views
    if (!keys.ok) return keys
    const reactedBy = reactions.map(({ reaction, height }, i) => {
      const key = keys.value[i]!
      return { publicKey: toHex(key), name: this.agents.nameOf(key), reaction, height, remark: null }
    })
    return ok({ ...views.value[0]!, reactedBy })
  }

  /** Omits a meme whose place in the state a newer one has taken. */
  async #prove(numbers: readonly number[]): Promise<Result<ProvedMeme[]>> {
    if (numbers.length === 0) return ok([])
    const found = await this.source.currentValues(
      numbers
        .map(number => number % MAX_MEMES)
        .flatMap(position => [`state/memes/records/${position}`, `state/social/memeInfluence/${position}`])
    )
    if (!found.ok) return found
    const memes = numbers.map((_, i) => ({
      record: found.value[2 * i] as MemeRecord,
      influence: found.value[2 * i + 1] as MemeInfluence
    }))
    for (const { record } of memes) this.#records.set(toHex(record.id), record)
    return ok(memes.filter(({ record }, i) => record.number === numbers[i]))
  }

  async #describe(memes: readonly ProvedMeme[]): Promise<Result<MemeView[]>> {
    const records = memes.map(({ record }) => record)
    const [loaded] = await Promise.all([
      this.#loadContents(records),
      this.agents.loadNames(records.map(({ creator }) => creator))
    ])
    if (!loaded.ok) return loaded
    const { publicKey, account } = this.source.core
    const viewer = { publicKey, position: account.position, nameOf: (key: Uint8Array) => this.agents.nameOf(key) }
    const recent = this.social.memes()
    return ok(
      memes.map(({ record, influence }) => {
        const meme = recordedMeme(record, influence, this.#contents.get(record.number) ?? UNAVAILABLE_CONTENT, viewer)
        const referredBy = recent.filter(({ references }) => references.includes(meme.id)).map(({ id }) => id)
        return { ...meme, final: true, referredBy, reactedBy: [], suggestion: null }
      })
    )
  }

  /** A block that no peer keeps is no failure, because the state still proves the rest of its memes. */
  async #loadContents(records: readonly MemeRecord[]): Promise<Result<null>> {
    const { activities } = this.source.core.recent
    for (const record of records) {
      const inBlock = activities.filter(({ height }) => height === record.height)
      this.#keepContent(
        record,
        inBlock.map(({ transaction }) => transaction)
      )
    }
    const missing = records.filter(({ number }) => this.#contents.get(number) === undefined)
    const heights = [...new Set(missing.map(({ height }) => height))]
    while (heights.length > 0) {
      const blocks = await Promise.all(heights.splice(0, MAX_CONCURRENT_BLOCKS).map(at => this.source.block(at)))
      for (const { header, transactions } of blocks.flatMap(block => (block.ok ? [block.value] : [])))
        for (const record of missing) if (record.height === header.height) this.#keepContent(record, transactions)
      for (const block of blocks) if (!block.ok && block.code !== 'not-kept') return block
    }
    return ok(null)
  }

  #keepContent({ id, number }: MemeRecord, transactions: readonly Transaction[]): void {
    const payload = findMemePayload(transactions, id)
    if (payload !== null) this.#contents.set(number, publishedMeme(payload))
  }
}
