/** Builds meme views from the record in the state and the content in the publishing block. */
import type { MemeContentView, MemeInspection, MemeQuality, MemeView, ReactionName } from '#shared/social/memes'
import { cachedHex, equalBytes, fromUtf8, toHex } from '#core/encoding/bytes'
import { MAX_MEMES, MAX_RECIPE_BYTES, MAX_SKETCHES } from '#core/limits'
import type { AgentRecord, MemeInfluence, MemePayload, MemeRecord, Transaction } from '#core/schema'
import { dramaName, recentDrama } from '#core/state/drama'
import { influenceAt, memeAt, memeId, memePosition, recentMemes, scoreMeme } from '#core/state/memes'
import { payloadOf } from '#core/transactions/dispatcher'
import { fameGain, trustIn } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import { isAutomatic } from '#agent/pictures/mark'
import { reactionTo } from '#agent/memeReaction'
import type { NodeCore } from '../full/nodeCore.ts'
import { nameOf } from '../queries/agentName.ts'
import { contentView } from './memeContent.ts'
import { memeFactsOf, nameOfReaction, publishedRemark } from './memeReactions.ts'
import { personalityOfRecord } from '../queries/personality.ts'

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

export const UNAVAILABLE_CONTENT: PublishedMeme = { content: null, caption: '' }

export const publishedMeme = ({ format, recipe, caption }: MemePayload): PublishedMeme => ({
  content: contentView(format, recipe),
  caption: fromUtf8(caption) ?? ''
})

/** Returns the payload of the transaction that published the meme, or null if there is none. */
export function findMemePayload(transactions: readonly Transaction[], id: Uint8Array): MemePayload | null {
  for (const transaction of transactions) {
    const meme = payloadOf(transaction, 'meme')
    if (meme !== null && equalBytes(memeId(meme.format, meme.recipe), id)) return meme
  }
  return null
}

export function latestState(core: NodeCore): WorldState {
  return core.head().state ?? core.tree.final.state!
}

/**
 * Returns the numbers of the memes on a page, newest first, and the `before` of the next page.
 * @param before only memes with a lower number are returned; null starts at the newest
 */
export function pageBelow(
  total: number,
  before: number | null,
  size: number
): { numbers: number[]; next: number | null } {
  const from = Math.min(before ?? total, total)
  const oldestNumber = Math.max(0, total - MAX_MEMES)
  const numbers: number[] = []
  for (let number = from - 1; number >= oldestNumber && numbers.length < size; number--) numbers.push(number)
  const last = from - numbers.length
  return { numbers, next: last > oldestNumber ? last : null }
}

export function memesBelow(
  state: WorldState,
  before: number | null
): { records: MemeRecord[]; total: number; next: number | null } {
  const total = state.view.memes.count
  const { numbers, next } = pageBelow(total, before, MEME_PAGE_SIZE)
  return { records: numbers.map(number => memeAt(state, number % MAX_MEMES)), total, next }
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

interface CountedReaction {
  /** The agent's position in the registry. */
  agent: number
  reaction: ReactionName
  height: number
}

/** Returns each agent's first reaction. Under rules 3 to 10, one block can record several. */
export function countedReactions({ reactions }: MemeInfluence): CountedReaction[] {
  const byAgent = new Map<number, CountedReaction>()
  for (const { agent, kind, height } of reactions) {
    const reaction = nameOfReaction(kind)
    if (reaction !== null && !byAgent.has(agent)) byAgent.set(agent, { agent, reaction, height })
  }
  return [...byAgent.values()]
}

/** Builds the part of a meme's view that needs no other record, and so is the same on a light node. */
export function recordedMeme(
  record: MemeRecord,
  influence: MemeInfluence,
  published: PublishedMeme,
  viewer: { publicKey: Uint8Array; position: number | null; nameOf(publicKey: Uint8Array): string }
): Omit<MemeView, 'final' | 'referredBy' | 'reactedBy' | 'suggestion'> {
  const reactions = countedReactions(influence)
  const counts: Record<ReactionName, number> = { love: 0, like: 0, neutral: 0, dislike: 0 }
  for (const { reaction } of reactions) counts[reaction]++
  return {
    id: toHex(record.id),
    number: record.number,
    creator: toHex(record.creator),
    creatorName: viewer.nameOf(record.creator),
    mine: equalBytes(record.creator, viewer.publicKey),
    height: record.height,
    ...published,
    automatic: isAutomatic(published.content),
    tags: record.tags.map(tag => fromUtf8(tag) ?? ''),
    references: record.references.map(toHex),
    quality: ratingOf(record),
    fame: fameGain(record.quality),
    influence: influence.influence,
    virality: influence.virality,
    reactions: counts,
    myReaction: reactions.find(({ agent }) => agent === viewer.position)?.reaction ?? null
  }
}

export function memeView(core: NodeCore, record: MemeRecord, published: PublishedMeme): MemeView {
  const state = latestState(core)
  const influence = influenceAt(state, record.number % MAX_MEMES)
  const me = state.positionOf(core.publicKey)
  const viewer = { publicKey: core.publicKey, position: me, nameOf: (key: Uint8Array) => nameOf(core, key) }
  const meme = recordedMeme(record, influence, published, viewer)
  const reactedBy = countedReactions(influence).map(({ agent, reaction, height }) => {
    const reactor = state.agentAt(agent)
    const { publicKey } = reactor
    const remark = publishedRemark(state, reactor, record, reaction)
    return { publicKey: cachedHex(publicKey), name: nameOf(core, publicKey), reaction, height, remark }
  })
  return {
    ...meme,
    final: record.height <= core.tree.final.height,
    referredBy: referrersOf(state, record.id),
    reactedBy,
    suggestion: meme.mine || me === null ? null : suggestionFor(state, state.agentAt(me), me, record)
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
