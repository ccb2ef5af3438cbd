/**
 * Loads memes for display. Records come from the state, and contents come from the blocks that
 * published them, which may be in memory, in storage or on a peer.
 */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { MemeDraft, MemeInspection, MemePage, MemeView } from '#shared/social/memes'
import { fromHex, toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { GenerationMap } from '#core/generationMap'
import { Block } from '#core/schema'
import type { MemeRecord, Transaction } from '#core/schema'
import { memeAt, memePosition } from '#core/state/memes'
import type { NodeCore } from '../../full/nodeCore.ts'
import type { NodeStore } from '../../ports.ts'
import { findInTree } from '../../queries/findBlock.ts'
import type { FoundBlock } from '../../queries/findBlock.ts'
import { payloadOfDraft } from '../../social/memeContent.ts'
import { forecastMeme } from '../../social/memeForecast.ts'
import {
  inspectMeme,
  memesBelow,
  memeView,
  findMemePayload,
  latestState,
  publishedMeme,
  UNAVAILABLE_CONTENT
} from '../../social/memeView.ts'
import type { PublishedMeme } from '../../social/memeView.ts'

/** The number of meme contents cached: about ten pages, or a few hundred kilobytes. */
const CONTENT_CACHE_SIZE = 256
/**
 * The number of blocks read concurrently. A peer serves sixteen of this node's requests at a time,
 * and the node needs some of those for other work.
 */
const MAX_CONCURRENT_READS = 8
/**
 * If no peer had a requested block, the node waits for this many new final blocks before it asks
 * again. An open gallery would otherwise repeat the request after every new meme.
 */
const RETRY_AFTER_BLOCKS = 30

const UNKNOWN_MEME: ApiFailure = {
  ok: false,
  code: 'unknown-meme',
  message: 'This node does not know that meme. It may be on another chain, or too old to still be stored.'
}

/**
 * Fetches a final block that this node does not store. Resolves to null if no peer has it either.
 */
export type FetchOldBlock = (height: number) => Promise<FoundBlock | null>

export class Gallery {
  readonly core: NodeCore
  readonly store: Pick<NodeStore, 'range'>
  readonly fetchOld: FetchOldBlock
  readonly #contents = new GenerationMap<string, PublishedMeme>(CONTENT_CACHE_SIZE)
  #retryAtHeight = 0

  constructor(core: NodeCore, store: Pick<NodeStore, 'range'>, fetchOld: FetchOldBlock) {
    this.core = core
    this.store = store
    this.fetchOld = fetchOld
  }

  inspect(draft: MemeDraft): ApiResult<MemeInspection> {
    const payload = payloadOfDraft(draft)
    if (!payload.ok) return { ok: false, code: payload.code, message: `Not possible: ${payload.detail}.` }
    const inspection = inspectMeme(this.core, payload.value)
    if (inspection.published) return { ok: true, value: inspection }
    return { ok: true, value: { ...inspection, forecast: forecastMeme(this.core, payload.value) } }
  }

  async page(before: number | null): Promise<ApiResult<MemePage>> {
    const { records, total, next } = memesBelow(latestState(this.core), before)
    const memes: MemeView[] = []
    for (let at = 0; at < records.length; at += MAX_CONCURRENT_READS) {
      const read = records
        .slice(at, at + MAX_CONCURRENT_READS)
        .map(async record => memeView(this.core, record, await this.#loadContent(record)))
      memes.push(...(await Promise.all(read)))
    }
    return { ok: true, value: { memes, total, next } }
  }

  async recent(): Promise<ApiResult<MemeView[]>> {
    const page = await this.page(null)
    return page.ok ? { ok: true, value: page.value.memes } : page
  }

  async meme(id: string): Promise<ApiResult<MemeView>> {
    const bytes = fromHex(id)
    const state = latestState(this.core)
    const place = bytes?.length === 32 ? memePosition(state, bytes) : null
    if (place === null) return UNKNOWN_MEME
    const record = memeAt(state, place)
    return { ok: true, value: memeView(this.core, record, await this.#loadContent(record)) }
  }

  /**
   * A meme's id is the hash of its content, so the content never changes. The caption comes from
   * the publishing block on the current branch.
   */
  async #loadContent(record: MemeRecord): Promise<PublishedMeme> {
    const key = `${toHex(record.id)}/${record.height}`
    const known = this.#contents.get(key)
    if (known !== undefined) return known
    const { height } = record
    const transactions =
      findInTree(this.core, height)?.block.transactions ??
      (await this.#readFromStore(height)) ??
      (await this.#fetchFromPeers(height))
    const payload = findMemePayload(transactions, record.id)
    if (payload === null) return UNAVAILABLE_CONTENT
    const published = publishedMeme(payload)
    if (record.height <= this.core.tree.final.height) this.#contents.set(key, published)
    return published
  }

  async #readFromStore(height: number): Promise<readonly Transaction[] | null> {
    const stored = (await this.store.range(height, 1)).find(block => block.height === height)
    const block = stored === undefined ? null : decode(Block, stored.bytes)
    return block?.ok ? block.value.transactions : null
  }

  /** A node that joined an old room started from a snapshot and has no blocks from before it. */
  async #fetchFromPeers(height: number): Promise<readonly Transaction[]> {
    const now = this.core.tree.final.height
    if (now < this.#retryAtHeight) return []
    const found = await this.fetchOld(height)
    if (found === null) this.#retryAtHeight = now + RETRY_AFTER_BLOCKS
    return found?.block.transactions ?? []
  }
}
