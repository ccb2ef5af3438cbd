/**
 * State transitions of memes: scoring, publishing and reactions. Scores are computed from the
 * meme's bytes and the preceding state; the author supplies none of them.
 */
import { concat, equalBytes, utf8 } from '../encoding/bytes.ts'
import { taggedHash } from '../crypto/hash.ts'
import { MAX_MEMES, MAX_REACTIONS, MAX_SKETCHES } from '../limits.ts'
import { assert } from '../result.ts'
import { MemeInfluence, MemeRecord } from '../schema.ts'
import type { MemePayload } from '../schema.ts'
import { recentDrama, dramaName, recordDrama } from './drama.ts'
import { linkAt, findPosition, unlink } from './orderedList.ts'
import type { OrderedList } from './orderedList.ts'
import { overlap, sketchOf } from './similaritySketch.ts'
import { activeAlliances, adjustTrust, fameAfter, TRUST_DELTA } from './trust.ts'
import type { StateEdit, StateReader, StateView } from './worldState.ts'

/**
 * The formats of a meme. `points` is the format's base virality score, in permille. A remix names
 * the meme that it is based on as its first reference.
 */
export const MEME_FORMATS = [
  { number: 1, name: 'text', points: 300 },
  { number: 2, name: 'ascii', points: 400 },
  { number: 3, name: 'template', points: 500 },
  { number: 4, name: 'drawing', points: 600 },
  { number: 5, name: 'remix', points: 500 }
] as const
export const FORMAT_REMIX = 5

/**
 * The possible reactions to a meme. `sentiment` ranges from −1000 to 1000. `trust` is how much the
 * reacting agent's trust in the creator changes. Referring to a meme from another meme also counts
 * as a reaction.
 */
export const REACTIONS = [
  { number: 1, name: 'love', sentiment: 1000, trust: TRUST_DELTA.love },
  { number: 2, name: 'like', sentiment: 500, trust: TRUST_DELTA.like },
  { number: 3, name: 'dislike', sentiment: -700, trust: TRUST_DELTA.dislike },
  { number: 4, name: 'reference', sentiment: 300, trust: TRUST_DELTA.like },
  // A neutral reaction spreads the meme without changing any agent's trust.
  { number: 5, name: 'neutral', sentiment: 0, trust: 0 }
] as const
export const REACTION_LOVE = 1
export const REACTION_LIKE = 2
export const REACTION_DISLIKE = 3
export const REACTION_REFERENCE = 4

/** Number of blocks for which a tag, reference or reaction counts as recent. */
const RECENT_BLOCKS = 32
/** The points that each recent reaction or reference adds to a meme's virality score. */
const PER_REACTION = 200
/** The points that each trending tag adds to a meme's relevance score. */
const PER_TAG = 250
/**
 * A reaction's impact on trust grows with the meme's number of reactions, up to this number. The
 * impact is then a fifth of the meme's quality.
 */
const FULL_IMPACT_REACTIONS = 8
/**
 * Scales a reaction's impact on trust. The impact is the meme's quality times its number of
 * reactions (at most eight), divided by this number.
 */
const IMPACT_DIVISOR = 40
/**
 * The number of reactions that each side needs for a "meme war" event. One side is the dislikes of
 * a meme, and the other side is all its other reactions.
 */
const WAR_SIDE_REACTIONS = 3

/**
 * Returns a meme's id. The id depends only on the format and the content, not on the author or the
 * caption.
 */
export function memeId(format: number, recipe: Uint8Array): Uint8Array {
  return taggedHash('meme', concat(Uint8Array.of(format), recipe))
}

function memeOrder({ memes }: StateView): OrderedList {
  const { records } = memes
  return {
    get length() {
      return records.length
    },
    get first() {
      return memes.first
    },
    set first(pointer) {
      memes.first = pointer
    },
    keyAt: position => records.getReadonly(position).toValue().id,
    nextAt: position => records.getReadonly(position).next,
    setNext: (position, next) =>
      records.set(position, MemeRecord.toViewDU({ ...records.getReadonly(position).toValue(), next }))
  }
}

/**
 * Returns the position of a meme's record, or null if the meme was never published or its record
 * has been overwritten.
 */
export function memePosition(state: StateReader, id: Uint8Array): number | null {
  return findPosition(memeOrder(state.view), state.index.memes, id)
}

export function memeAt(state: StateReader, position: number): MemeRecord {
  return state.view.memes.records.getReadonly(position).toValue()
}

/** Within a block, the result lacks that block's reactions. Rules 3 to 10 rely on this. */
export function influenceAt(state: StateReader, position: number): MemeInfluence {
  return state.view.social.memeInfluence.getReadonly(position).toValue()
}

/** @param agent a position in the registry */
export function hasReacted(edit: StateEdit, position: number, agent: number | null): boolean {
  const reactions = edit.features.singleReactions ? reactionsAt(edit, position) : influenceAt(edit, position).reactions
  return reactions.some(reaction => reaction.agent === agent)
}

/** Whether a meme has the maximum number of reactions, including those of the current block. */
export const areReactionsClosed = (state: StateReader, position: number): boolean =>
  state.view.social.memeInfluence.getReadonly(position).reactions.length >= MAX_REACTIONS

/** Yields the memes that are still in the ring buffer, newest first. */
export function* recentMemes(state: StateReader): Iterable<MemeRecord> {
  const { count, records } = state.view.memes
  for (let number = count - 1; number >= 0 && count - number <= records.length; number--)
    yield records.getReadonly(number % MAX_MEMES).toValue()
}

/**
 * Returns the trending tags. These are the tags of recent memes and the names of recent incidents
 * between agents (drama events).
 */
function recentTags(state: StateReader, height: number): Uint8Array[] {
  const tags: Uint8Array[] = []
  let scanned = 0
  for (const meme of recentMemes(state)) {
    if (meme.height + RECENT_BLOCKS < height || scanned++ >= MAX_SKETCHES) break
    tags.push(...meme.tags)
  }
  for (const event of recentDrama(state)) {
    if (event.height + RECENT_BLOCKS < height) break
    tags.push(utf8(dramaName(event.kind)))
  }
  return tags
}

function viralityOf(format: number, reactions: number): number {
  const points = MEME_FORMATS.find(({ number }) => number === format)?.points ?? 0
  return Math.min(1000, PER_REACTION * reactions + points)
}

export type Score = Pick<MemeRecord, 'creativity' | 'relevance' | 'virality' | 'quality'>

/** Computes the deterministic scores of a meme, on which every node agrees. */
export function scoreMeme(
  state: StateReader,
  payload: Pick<MemePayload, 'format' | 'recipe' | 'tags'>,
  height: number
): Score {
  const sketch = sketchOf(payload.recipe)
  const { sketches } = state.view.memes
  let maxOverlap = 0
  for (let position = 0; position < sketches.length; position++)
    maxOverlap = Math.max(maxOverlap, overlap(sketch, sketches.getReadonly(position)))
  const trendingTags = recentTags(state, height)
  const relevance = Math.min(
    1000,
    PER_TAG * payload.tags.filter(tag => trendingTags.some(other => equalBytes(other, tag))).length
  )
  const creativity = 1000 - maxOverlap
  const virality = viralityOf(payload.format, 0)
  return {
    creativity,
    relevance,
    virality,
    quality: Math.floor((300 * creativity + 400 * relevance + 300 * virality) / 1000)
  }
}

/**
 * Stores a meme, adds to its creator's fame and records a reaction to each meme that it refers to.
 */
export function publishMeme(edit: StateEdit, creator: Uint8Array, payload: MemePayload, height: number): void {
  const { memes, social } = edit.view
  const { records, sketches } = memes
  const id = memeId(payload.format, payload.recipe)
  const score = scoreMeme(edit, payload, height)
  const number = memes.count++
  const position = number % MAX_MEMES
  const order = memeOrder(edit.view)
  if (position < records.length) {
    unlink(order, edit.index.memes, position)
    edit.index.memes.forget(memeAt(edit, position).id, position)
  }
  const next = linkAt(order, edit.index.memes, id, position)
  const { format, tags, references, targets } = payload
  const record = MemeRecord.toViewDU({
    id,
    number,
    creator,
    height,
    format,
    size: payload.recipe.length,
    tags,
    references,
    targets,
    ...score,
    next
  })
  const influence = MemeInfluence.toViewDU({
    meme: id,
    influence: 0,
    virality: score.virality,
    at: height,
    reactions: []
  })
  if (position < records.length) {
    records.set(position, record)
    social.memeInfluence.set(position, influence)
  } else {
    records.push(record)
    social.memeInfluence.push(influence)
  }
  const sketch = sketches.type.elementType.toViewDU(sketchOf(payload.recipe))
  if (number % MAX_SKETCHES < sketches.length) sketches.set(number % MAX_SKETCHES, sketch)
  else sketches.push(sketch)
  const agent = edit.agent(creator)
  assert(agent !== null, 'the author of a meme must be registered')
  const boost = activeAlliances(edit, agent).reduce((max, { offer }) => Math.max(max, offer.terms.memeBoost), 0)
  edit.update(creator, fameAfter(agent, score.quality, boost, height))
  for (const reference of references) recordReference(edit, creator, reference, height)
}

/**
 * Counts a new meme's reference to an older meme as a reaction to the older one. The reference is
 * not counted if both memes have the same creator, if the new meme's creator has already reacted,
 * or if the older meme has the maximum number of reactions.
 */
function recordReference(edit: StateEdit, creator: Uint8Array, reference: Uint8Array, height: number): void {
  const position = memePosition(edit, reference)
  const author = edit.positionOf(creator)
  assert(author !== null, 'the author of a meme must be registered')
  if (position === null || equalBytes(memeAt(edit, position).creator, creator)) return
  if (!areReactionsClosed(edit, position) && !hasReacted(edit, position, author))
    react(edit, creator, position, REACTION_REFERENCE, height)
}

/**
 * Records a reaction to a meme. The reaction changes how much the agents that the meme targets
 * trust its creator. That change grows with the meme's quality and its number of reactions.
 * @param position the position of the meme's record
 */
export function react(edit: StateEdit, reactor: Uint8Array, position: number, kind: number, height: number): void {
  const meme = memeAt(edit, position)
  const row = REACTIONS.find(({ number }) => number === kind)
  const from = edit.positionOf(reactor)
  const creator = edit.positionOf(meme.creator)
  assert(row !== undefined && from !== null && creator !== null, 'the transaction must have passed its check')
  const record = edit.view.social.memeInfluence.get(position)
  record.reactions.push(record.reactions.type.elementType.toViewDU({ agent: from, kind, height }))
  const all = reactionsAt(edit, position)
  const impact = impactOf(meme.quality, all.length)
  record.influence = Math.min(0xffff_ffff, record.influence + impact)
  record.virality = viralityOf(meme.format, all.filter(other => other.height + RECENT_BLOCKS >= height).length)
  record.at = height
  adjustTrust(edit, from, creator, row.trust, height)
  const targetTrustDelta = Math.trunc((impact * row.sentiment) / 1000)
  for (const target of meme.targets) {
    const affected = edit.positionOf(target)
    if (affected !== null && affected !== from) adjustTrust(edit, affected, creator, targetTrustDelta, height)
  }
  const dislikes = all.filter(other => other.kind === REACTION_DISLIKE).length
  const side = kind === REACTION_DISLIKE ? dislikes : all.length - dislikes
  if (side === WAR_SIDE_REACTIONS && Math.min(dislikes, all.length - dislikes) === WAR_SIDE_REACTIONS)
    recordDrama(edit, 'memeWar', height, [meme.creator, reactor], [meme.id])
}

/** Returns a meme's reactions, including those of the current block. */
export function reactionsAt(edit: StateEdit, position: number): MemeInfluence['reactions'] {
  return edit.view.social.memeInfluence
    .getReadonly(position)
    .reactions.getAllReadonly()
    .map(reaction => reaction.toValue())
}

/**
 * Returns how strongly the n-th reaction to a meme of this quality affects trust in the meme's
 * creator, from 0 to 200.
 */
export function impactOf(quality: number, reactions: number): number {
  return Math.floor((quality * Math.min(reactions, FULL_IMPACT_REACTIONS)) / IMPACT_DIVISOR)
}
