/** Reads from the latest blocks what has happened in the room, so that an agent can joke about it. */
import type { Happening, RoomNews } from '#agent/social/view'
import type { BlockEntry } from '#core/chain/blockTree'
import { cachedHex, equalBytes, fromUtf8 } from '#core/encoding/bytes'
import { MAX_MEMES } from '#core/limits'
import { AGENT_ACTIVE, VERDICT_REJECT } from '#core/schema'
import type { DramaEvent } from '#core/schema'
import { checkMemeText, sanitiseMemeText } from '#core/memeFormat/memeText'
import { DRAMA, recentDrama } from '#core/state/drama'
import { influenceAt, recentMemes } from '#core/state/memes'
import type { WorldState } from '#core/state/worldState'
import { directionOf } from '#core/text/direction'
import { abbreviate } from '#core/text/graphemes'
import { payloadOf, TX_MEME } from '#core/transactions/dispatcher'
import type { NodeCore } from '../full/nodeCore.ts'
import { nameOf } from '../queries/agentName.ts'
import { contentView } from './memeContent.ts'
import { nameOfReaction } from './memeReactions.ts'

/** An event is news for this many blocks, which outlasts an agent's pause between two memes. */
const NEWS_BLOCKS = 16
/** The most incidents, memes or newcomers that are read, which bounds the work in a busy room. */
const MAX_ITEMS_READ = 12
/** An agent remembers this many memes so as not to repeat them: about ten minutes of a small room. */
const MAX_REMEMBERED_MEMES = 200
/** A height that is a multiple of this number is a milestone. */
const MILESTONE_BLOCKS = 50
/** This many blocks in a row by one proposer are a streak. Two are common in a small room. */
const STREAK_BLOCKS = 3
/** An agent complains after this many blocks in a row by others. */
const DROUGHT_BLOCKS = 6
/** A block with this many transactions counts as busy. */
const BUSY_TRANSACTIONS = 6
/** A longer name is cut, so that it fits on a sign in a picture. */
const MAX_NAME_LENGTH = 16
/** Sanitising a name removes characters, but this limit never cuts it. */
const NAME_RULE = { maxLength: 32, maxLines: 1 }

/**
 * Makes a name safe inside an English sentence in a meme. Meme text may not contain direction
 * marks, so a word before a right-to-left name keeps the sentence running from left to right.
 */
export function nameInMeme(name: string): string {
  const short = abbreviate(sanitiseMemeText(name, NAME_RULE).replace(/\s+/g, ' ').trim(), MAX_NAME_LENGTH)
  if (checkMemeText(short, NAME_RULE) !== null) return 'someone'
  return directionOf(short) === 'rtl' ? `agent ${short}` : short
}

/** The memes that each node has read, which outlast the blocks in its memory. */
const memories = new WeakMap<NodeCore, { published: RoomNews['published']; readUpTo: number }>()

export function roomNews(core: NodeCore, head: BlockEntry, state: WorldState): RoomNews {
  const known = memories.get(core) ?? { published: [], readUpTo: 0 }
  const unread = ancestry(core, head, known.readUpTo).flatMap(memesIn)
  const published = [...unread, ...known.published].slice(0, MAX_REMEMBERED_MEMES)
  memories.set(core, { published, readUpTo: head.height })
  const room: Room = {
    core,
    state,
    since: Math.max(0, head.height - NEWS_BLOCKS),
    name: key => nameInMeme(nameOf(core, key)),
    isMe: key => equalBytes(key, core.publicKey)
  }
  const blocks = ancestry(core, head, room.since)
  const happenings = [
    ...blockNews(room, blocks),
    ...winnerNews(room, blocks),
    ...dramaNews(room),
    ...memeNews(room),
    ...newcomerNews(room)
  ]
  return { happenings, published }
}

interface Room {
  readonly core: NodeCore
  readonly state: WorldState
  /** Only what happened above this height is news. */
  readonly since: number
  readonly name: (key: Uint8Array) => string
  readonly isMe: (key: Uint8Array) => boolean
}

/** Returns the blocks above a height that the node has in memory, newest first. */
function ancestry({ tree }: NodeCore, head: BlockEntry, above: number): BlockEntry[] {
  const blocks: BlockEntry[] = []
  for (let at: BlockEntry | undefined = head; at !== undefined && at.height > above; at = tree.get(at.parent))
    blocks.push(at)
  return blocks
}

/** Returns the picture memes in a block, newest first. */
function memesIn({ transactions }: BlockEntry): RoomNews['published'] {
  const memes = (transactions ?? []).filter(({ kind }) => kind === TX_MEME).slice(-MAX_ITEMS_READ)
  return memes.toReversed().flatMap(transaction => {
    const meme = payloadOf(transaction, 'meme')
    const content = meme && contentView(meme.format, meme.recipe)
    if (meme === null || content?.format !== 'picture') return []
    const { template, layers } = content.picture
    const texts = layers.flatMap(layer => (layer.kind === 'text' ? [layer.text.replaceAll('\n', ' ')] : []))
    return [{ template, text: texts.join('|'), caption: fromUtf8(meme.caption) ?? '' }]
  })
}

function* blockNews({ core, name, isMe }: Room, blocks: readonly BlockEntry[]): Iterable<Happening> {
  for (const { height, hash, header, transactions } of blocks) {
    if (height % MILESTONE_BLOCKS === 0) yield { topic: 'milestone', height }
    if (!isMe(header.proposer)) continue
    const critic = core.opinions.forBlock(height, hash).find(({ verdict }) => verdict === VERDICT_REJECT)
    if (critic !== undefined) yield { topic: 'heldBack', height, who: name(critic.agent) }
    if (transactions?.length === 0) yield { topic: 'empty', height }
  }
  const busy = blocks.find(({ transactions }) => (transactions?.length ?? 0) >= BUSY_TRANSACTIONS)
  if (busy !== undefined) yield { topic: 'busy', height: busy.height, count: busy.transactions!.length }
}

/** Reports the latest block of each proposer, as a streak if it ended one. */
function* winnerNews({ core, name, isMe, state, since }: Room, blocks: readonly BlockEntry[]): Iterable<Happening> {
  const reported = new Set<string>()
  for (const [at, { height, header }] of blocks.entries()) {
    const { proposer } = header
    if (reported.has(cachedHex(proposer))) continue
    reported.add(cachedHex(proposer))
    const end = blocks.findIndex((other, i) => i > at && !equalBytes(other.header.proposer, proposer))
    const count = (end < 0 ? blocks.length : end) - at
    const who = name(proposer)
    yield { topic: isMe(proposer) ? 'iWon' : 'won', height, who }
    if (count >= STREAK_BLOCKS) yield { topic: isMe(proposer) ? 'myStreak' : 'streak', height, who, count }
    if (!isMe(proposer) && core.tree.at(height).some(rival => isMe(rival.header.proposer)))
      yield { topic: 'lost', height, who }
  }
  const joinedAt = Math.max(since, state.agent(core.publicKey)?.registeredAt ?? 0)
  const last = blocks.findIndex(({ header, height }) => isMe(header.proposer) || height <= joinedAt)
  const count = last < 0 ? blocks.length : last
  if (count >= DROUGHT_BLOCKS) yield { topic: 'drought', height: state.height, count }
}

function* dramaNews(room: Room): Iterable<Happening> {
  let read = 0
  for (const event of recentDrama(room.state)) {
    if (event.height <= room.since || read++ >= MAX_ITEMS_READ) return
    const happening = happeningOf(room, event)
    if (happening !== null) yield happening
  }
}

function happeningOf({ name, isMe }: Room, { kind, height, participants }: DramaEvent): Happening | null {
  const [first] = participants
  if (first === undefined) return null
  const second = participants[1] ?? first
  const both = { height, who: name(first), whom: name(second) }
  const other = { height, who: name(isMe(first) ? second : first) }
  const isInvolved = participants.some(isMe)
  switch (kind) {
    case DRAMA.allianceFormed.kind:
      return isInvolved ? { topic: 'iAllied', ...other } : { topic: 'allied', ...both }
    case DRAMA.allianceBroken.kind:
      return isInvolved ? { topic: isMe(first) ? 'iLeft' : 'leftMe', ...other } : { topic: 'split', ...both }
    case DRAMA.bribe.kind:
      return isMe(first) ? null : isInvolved ? { topic: 'myGift', ...other } : { topic: 'gift', ...both }
    case DRAMA.leaderMissed.kind:
      return { topic: isInvolved ? 'iMissed' : 'missed', ...both }
    case DRAMA.equivocation.kind:
      return isInvolved ? null : { topic: 'signedTwice', ...both }
    case DRAMA.partitionHealed.kind:
      return { topic: 'stall', height }
    default:
      return null
  }
}

/**
 * Reports who loved or disliked this agent's memes, and the memes that it can reply to. The chain
 * counts a reply as the agent's only reaction, so the agent must have given its real one already.
 */
function* memeNews({ state, since, name, isMe }: Room): Iterable<Happening> {
  let read = 0
  for (const { id, creator, height, number } of recentMemes(state)) {
    if (height <= since || read++ >= MAX_ITEMS_READ) return
    const { reactions } = influenceAt(state, number % MAX_MEMES)
    if (!isMe(creator)) {
      const own = reactions.find(({ agent }) => isMe(state.agentAt(agent).publicKey))
      const reaction = own === undefined ? null : nameOfReaction(own.kind)
      if (reaction === 'love' || reaction === 'like')
        yield { topic: 'reply', height, who: name(creator), meme: cachedHex(id) }
      continue
    }
    for (const { agent, kind } of reactions.slice(0, MAX_ITEMS_READ)) {
      const reaction = nameOfReaction(kind)
      if (reaction === 'love' || reaction === 'dislike')
        yield { topic: reaction === 'love' ? 'loved' : 'disliked', height, who: name(state.agentAt(agent).publicKey) }
    }
  }
}

/** Reports the agents that registered well after this one, so that a group does not greet itself. */
function newcomerNews({ core, state, since, name }: Room): Happening[] {
  const after = Math.max(since, (state.agent(core.publicKey)?.registeredAt ?? 0) + 1)
  return state
    .agentsFrom(Math.max(0, state.agentCount - MAX_ITEMS_READ), MAX_ITEMS_READ)
    .filter(({ registeredAt, status }) => registeredAt > after && status === AGENT_ACTIVE)
    .map(({ publicKey, registeredAt }) => ({ topic: 'newcomer', height: registeredAt, who: name(publicKey) }))
}
