/** Builds meme views from the record in the state and the content in the publishing block. */
import type { MemeContentView, MemeInspection, MemeQuality, MemeView, ReactionName } from '#bridge/social/memes'
import { cachedHex, equalBytes, fromUtf8, toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { MAX_MEMES, MAX_RECIPE_BYTES, MAX_SKETCHES } from '#core/limits'
import { MemePayload } from '#core/schema'
import type { AgentRecord, MemeRecord, Transaction } from '#core/schema'
import { dramaName, recentDrama } from '#core/state/drama'
import { influenceAt, memeAt, memeId, memePosition, recentMemes, scoreMeme } from '#core/state/memes'
import { TX_MEME } from '#core/transactions/dispatcher'
import { fameGain, trustIn } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import { isAutomatic } from '#agent/social/memeGeneratorMark'
import { reactionTo } from '#agent/memeReaction'
import type { NodeCore } from '../full/nodeCore'
import { nameOf } from '../queries/agentName'
import { memeFactsOf, nameOfReaction, publishedRemark } from './memeReactions'
import { personalityOfRecord } from '../queries/personality'

/** The number of memes on one gallery page. */
const MEME_PAGE_SIZE = 24
/**
 * Limits on the search for memes that refer to a given meme: how many recent memes are scanned, and
 * how many matches are shown.
 */
const MAX_REFERRER_SCAN = 512
const MAX_REFERRERS_SHOWN = 16
/** The number of blocks for which a tag trends. Must match `RECENT_BLOCKS` in core/state/memes.ts. */
const TRENDING_BLOCKS = 32

/** The parts of a meme that are stored only in its block and not in the state. */
export interface PublishedMeme {
  content: MemeContentView | null
  caption: string
}

/** Returns the payload of the transaction that published the meme, or null if there is none. */
export function findMemePayload(transactions: readonly Transaction[], id: Uint8Array): MemePayload | null {
  for (const { kind, payload } of transactions) {
    const decoded = kind === TX_MEME ? decode(MemePayload, payload) : null
    if (decoded?.ok && equalBytes(memeId(decoded.value.format, decoded.value.recipe), id)) return decoded.value
  }
  return null
}

export function latestState(core: NodeCore): WorldState {
  return core.head().state ?? core.tree.final.state!
}

/** @param before only memes with a lower number are returned; null starts at the newest */
export function memesBelow(
  state: WorldState,
  before: number | null
): { records: MemeRecord[]; total: number; next: number | null } {
  const { count: total, records } = state.view.memes
  const from = Math.min(before ?? total, total)
  const oldestNumber = Math.max(0, total - records.length)
  const page: MemeRecord[] = []
  for (let number = from - 1; number >= oldestNumber && page.length < MEME_PAGE_SIZE; number--)
    page.push(memeAt(state, number % MAX_MEMES))
  const last = from - page.length
  return { records: page, total, next: last > oldestNumber ? last : null }
}

/**
 * Returns the tags that would raise the relevance of a meme in the next block, with repetitions.
 * They are the tags of recent memes and the names of recent incidents between agents.
 */
export function recentTagsOf(state: WorldState): string[] {
  const isRecent = (height: number): boolean => height + TRENDING_BLOCKS > state.height
  const tags: string[] = []
  let scanned = 0
  for (const meme of recentMemes(state)) {
    if (!isRecent(meme.height) || scanned++ >= MAX_SKETCHES) break
    tags.push(...meme.tags.map(tag => fromUtf8(tag) ?? ''))
  }
  for (const { kind, height } of recentDrama(state)) {
    if (!isRecent(height)) break
    tags.push(dramaName(kind))
  }
  return tags
}

function referrersOf(state: WorldState, id: Uint8Array): string[] {
  const found: string[] = []
  let scanned = 0
  for (const record of recentMemes(state)) {
    if (scanned++ >= MAX_REFERRER_SCAN || found.length >= MAX_REFERRERS_SHOWN) break
    if (record.references.some(reference => equalBytes(reference, id))) found.push(toHex(record.id))
  }
  return found
}

export function memeView(core: NodeCore, record: MemeRecord, published: PublishedMeme): MemeView {
  const state = latestState(core)
  const { creativity, relevance, virality, quality } = record
  const { influence, virality: currentVirality, reactions } = influenceAt(state, record.number % MAX_MEMES)
  const me = state.positionOf(core.publicKey)
  const counts: Record<ReactionName, number> = { love: 0, like: 0, neutral: 0, dislike: 0 }
  let mine: ReactionName | null = null
  const reactedBy: MemeView['reactedBy'] = []
  // One block can record several reactions of an agent (see Known weaknesses in PROTOCOL.md).
  const reactors = new Set<number>()
  for (const { agent, kind, height } of reactions) {
    const reaction = nameOfReaction(kind)
    if (reaction === null || reactors.has(agent)) continue
    reactors.add(agent)
    counts[reaction]++
    if (agent === me) mine = reaction
    const reactor = state.agentAt(agent)
    const { publicKey } = reactor
    const remark = publishedRemark(state, reactor, record, reaction)
    reactedBy.push({ publicKey: cachedHex(publicKey), name: nameOf(core, publicKey), reaction, height, remark })
  }
  const own = equalBytes(record.creator, core.publicKey)
  return {
    id: toHex(record.id),
    number: record.number,
    creator: toHex(record.creator),
    creatorName: nameOf(core, record.creator),
    mine: own,
    height: record.height,
    final: record.height <= core.tree.final.height,
    ...published,
    automatic: isAutomatic(published.content),
    tags: record.tags.map(tag => fromUtf8(tag) ?? ''),
    references: record.references.map(toHex),
    referredBy: referrersOf(state, record.id),
    quality: { creativity, relevance, virality, quality },
    fame: fameGain(quality),
    influence,
    virality: currentVirality,
    reactions: counts,
    reactedBy,
    myReaction: mine,
    suggestion: own || me === null ? null : suggestionFor(state, state.agentAt(me), me, record)
  }
}

function suggestionFor(
  state: WorldState,
  viewer: AgentRecord,
  place: number,
  meme: MemeRecord
): MemeView['suggestion'] {
  const personality = personalityOfRecord(viewer)
  const creatorIndex = state.positionOf(meme.creator)
  const trust = creatorIndex === null ? 0 : trustIn(state, place, creatorIndex, state.height)
  const reaction = reactionTo(personality, { ...memeFactsOf(meme, viewer.publicKey), trust })
  return { personality: personality.type, reaction }
}

/**
 * Returns the scores from when the meme was published. Scoring it again would compare it with
 * itself and find it unoriginal.
 */
const ratingOf = ({ creativity, relevance, virality, quality }: MemeRecord): MemeQuality => ({
  creativity,
  relevance,
  virality,
  quality
})

/** Scores a payload against the latest state, using the same functions as block execution. */
export function inspectMeme(core: NodeCore, payload: MemePayload): MemeInspection {
  const state = latestState(core)
  const id = memeId(payload.format, payload.recipe)
  const place = memePosition(state, id)
  return {
    id: toHex(id),
    sizeBytes: payload.recipe.length,
    maxBytes: MAX_RECIPE_BYTES,
    quality: place === null ? scoreMeme(state, payload, state.height + 1) : ratingOf(memeAt(state, place)),
    published: place !== null
  }
}
