/**
 * Drives the social behaviour of the user's agent. It reads the agent's observations from the
 * latest state and returns transaction intents, which are submitted like the user's own.
 */
import { SocialCycle } from '#agent/social/cycle'
import type { AllySearch } from '#agent/social/cycle'
import type { SocialStatus } from '#agent/social/status'
import { EFFECTIVENESS_WINDOW_BLOCKS } from '#agent/social/effectiveness'
import type { SeededRandom, OtherAgent, SeenAlliance, SeenMeme, SocialMoment } from '#agent/social/view'
import type { TransactionIntent } from '#shared/api'
import type { MemeDraft } from '#shared/social/memes'
import { equalBytes, cachedHex, toHex, utf8 } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { taggedHash } from '#core/crypto/hash'
import { MAX_MEMES } from '#core/limits'
import { nameFromBytes } from '#core/names'
import { AGENT_ACTIVE, ALLIANCE_ACTIVE, ALLIANCE_OFFERED, VERDICT_APPROVE } from '#core/schema'
import type { AgentRecord, AllianceRecord } from '#core/schema'
import { influenceAt, REACTIONS, recentMemes } from '#core/state/memes'
import { incomingTrust, influenceOf, trustIn } from '#core/state/trust'
import { payloadOf, TX_MEME } from '#core/transactions/dispatcher'
import type { WorldState } from '#core/state/worldState'
import type { NodeCore } from '../full/nodeCore.ts'
import { payloadOfDraft } from './memeContent.ts'
import { roomNews } from './memeNews.ts'
import { memeFactsOf } from './memeReactions.ts'
import { inspectMeme, recentTagsOf } from './memeView.ts'
import { openConflicts } from './openConflicts.ts'
import { expectsOwnBlock } from '../queries/ownSeat.ts'
import { personalityOfRecord } from '../queries/personality.ts'
import { otherMembers } from '../queries/presence.ts'
import { seenBacking } from './seenBacking.ts'
import { alliancesNaming } from './socialView.ts'

/** An agent observes this many other agents, enough for two classes. */
const MAX_OBSERVED_AGENTS = 64
/** An agent observes this many of the most recent memes. */
const MAX_OBSERVED_MEMES = 48
/**
 * How long an agent keeps away from those whose alliance its user has ended. A renewal any sooner
 * would undo the user's decision. It is ten minutes at one block every two seconds.
 */
const USER_REFUSAL_BLOCKS = 300

export class SocialAgent {
  readonly core: NodeCore
  readonly cycle: SocialCycle
  #height = -1

  constructor(core: NodeCore, allySearch?: AllySearch) {
    this.core = core
    this.cycle = new SocialCycle(allySearch)
  }

  /**
   * Runs the agent's automatic social behaviour (`SocialCycle`) at most once per height, and only
   * after the node has caught up. Call it after every input.
   * @param silent observe and update metrics only, leaving the decisions to the caller
   */
  step(silent = false): TransactionIntent[] {
    const { core } = this
    const head = core.head()
    if (head.height === this.#height || head.state === null || core.syncTarget > head.height + 1) return []
    this.#height = head.height
    const own = head.state.agent(core.publicKey)
    if (own?.status !== AGENT_ACTIVE) return []
    const moment = socialMomentOf(core, head, head.state, own)
    const random = seededRandom(core, head)
    return this.cycle.step(core.production.config, moment, random, draft => draftQuality(core, draft), silent)
  }

  life(): SocialStatus {
    return this.cycle.status(this.core.production.config)
  }
}

export function seededRandom({ publicKey }: NodeCore, head: BlockEntry): SeededRandom {
  return (label, below) => {
    const digest = taggedHash('agent', publicKey, head.hashBytes, utf8(label))
    return new DataView(digest.buffer, digest.byteOffset).getUint32(0, true) % below
  }
}

/**
 * Scores a draft with the same rule that every node applies.
 * @returns null if the draft is invalid or already on the chain
 */
export function draftQuality(core: NodeCore, draft: MemeDraft): number | null {
  const payload = payloadOfDraft(draft)
  if (!payload.ok) return null
  const { quality, published } = inspectMeme(core, payload.value)
  return published ? null : (quality?.quality ?? null)
}

/** Collects everything that the agent can observe at the given head. */
export function socialMomentOf(core: NodeCore, head: BlockEntry, state: WorldState, own: AgentRecord): SocialMoment {
  const { height } = state
  const me = state.positionOf(core.publicKey)!
  const incoming = new Map(incomingTrust(state, me, height).map(({ from, trust }) => [from, trust]))
  const trusts = [...incoming.values()]
  return {
    height,
    blockIntervalMs: state.config.blockIntervalMs,
    self: toHex(core.publicKey),
    personality: core.production.personality ?? personalityOfRecord(own),
    influence: influenceOf(state, me, height),
    meanTrust: trusts.length === 0 ? 0 : Math.trunc(trusts.reduce((sum, trust) => sum + trust, 0) / trusts.length),
    hasTurn: expectsOwnBlock(core),
    memePending: core.memeAttached || core.mempool.of(core.publicKey).some(({ kind }) => kind === TX_MEME),
    agents: otherAgentsOf(core, head, state, me, incoming),
    alliances: alliancesOf(core, state),
    refusedByUser: refusedByUser(core, state),
    memes: memesOf(core, state, me),
    backing: seenBacking(core, state),
    conflicts: openConflicts(core, state),
    recentTags: recentTagsOf(state),
    news: () => roomNews(core, head, state)
  }
}

function otherAgentsOf(
  core: NodeCore,
  head: BlockEntry,
  state: WorldState,
  me: number,
  incoming: ReadonlyMap<number, number>
): OtherAgent[] {
  const opinions = opinionsOnOwnBlocks(core, head)
  const weights = core.rounds.setAt(core.rounds.round)?.weights
  return otherMembers(core, state, MAX_OBSERVED_AGENTS)
    .map(({ record, position: place, online }): OtherAgent => {
      const publicKey = toHex(record.publicKey)
      return {
        publicKey,
        name: nameFromBytes(record.name) ?? '',
        personality: personalityOfRecord(record),
        influence: influenceOf(state, place, state.height),
        trustsMe: incoming.get(place) ?? 0,
        trusted: trustIn(state, me, place, state.height),
        online,
        validator: weights?.has(publicKey) ?? false,
        ...(opinions.get(publicKey) ?? { approvals: 0, rejections: 0 })
      }
    })
    .sort((a, b) => (a.publicKey < b.publicKey ? -1 : 1))
}

/**
 * Counts each validator's opinions of this agent's blocks among the last
 * EFFECTIVENESS_WINDOW_BLOCKS blocks.
 */
function opinionsOnOwnBlocks(core: NodeCore, head: BlockEntry): Map<string, { approvals: number; rejections: number }> {
  const found = new Map<string, { approvals: number; rejections: number }>()
  let scanned = 0
  for (
    let entry: BlockEntry | undefined = head;
    entry !== undefined && scanned < EFFECTIVENESS_WINDOW_BLOCKS;
    entry = core.tree.get(entry.parent)
  ) {
    scanned++
    if (!equalBytes(entry.header.proposer, core.publicKey)) continue
    for (const { agent, verdict } of core.opinions.forBlock(entry.height, entry.hash)) {
      const key = cachedHex(agent)
      const known = found.get(key) ?? { approvals: 0, rejections: 0 }
      found.set(
        key,
        verdict === VERDICT_APPROVE
          ? { ...known, approvals: known.approvals + 1 }
          : { ...known, rejections: known.rejections + 1 }
      )
    }
  }
  return found
}

function alliancesOf(core: NodeCore, state: WorldState): SeenAlliance[] {
  const mine = (record: AllianceRecord): SeenAlliance['state'] | null => {
    if (record.status === ALLIANCE_ACTIVE) return 'active'
    if (record.status !== ALLIANCE_OFFERED) return null
    const me = record.offer.members.findIndex(member => equalBytes(member, core.publicKey))
    return (record.signed & (1 << me)) === 0 ? 'offered-to-me' : 'offered-by-me'
  }
  return alliancesNaming(core.publicKey, state).flatMap(record => {
    const how = mine(record)
    const { members, proposer } = record.offer
    const others = members.filter(member => !equalBytes(member, core.publicKey)).map(toHex)
    return how === null ? [] : [{ id: toHex(record.id), others, proposer: toHex(proposer), state: how }]
  })
}

/** The journal tells the user's transactions from the agent's, also after a restart. */
function refusedByUser({ journal, publicKey }: NodeCore, state: WorldState): string[] {
  return journal.entries.flatMap(({ byAgent, transaction, outcome }) => {
    const reference = payloadOf(transaction, 'allianceBreak')
    if (byAgent || reference === null || outcome?.status === 'failed') return []
    if (outcome !== null && outcome.height + USER_REFUSAL_BLOCKS <= state.height) return []
    const members = state.alliance(reference.alliance)?.offer.members ?? []
    return members.filter(member => !equalBytes(member, publicKey)).map(toHex)
  })
}

/** Returns the ids of the memes to which this node has sent a reaction that is not final yet. */
function pendingReactions({ mempool, publicKey }: NodeCore): string[] {
  return mempool.of(publicKey).flatMap(transaction => {
    const reaction = payloadOf(transaction, 'react')
    return reaction === null ? [] : [toHex(reaction.meme)]
  })
}

function memesOf(core: NodeCore, state: WorldState, me: number): SeenMeme[] {
  const pending = pendingReactions(core)
  const seen: SeenMeme[] = []
  for (const record of recentMemes(state)) {
    if (seen.length >= MAX_OBSERVED_MEMES) break
    const { reactions } = influenceAt(state, record.number % MAX_MEMES)
    const count = (name: string): number =>
      reactions.filter(({ kind }) => REACTIONS.find(({ number }) => number === kind)?.name === name).length
    seen.push({
      id: toHex(record.id),
      creator: toHex(record.creator),
      mine: equalBytes(record.creator, core.publicKey),
      height: record.height,
      ...memeFactsOf(record, core.publicKey),
      reactions: { love: count('love'), like: count('like'), neutral: count('neutral'), dislike: count('dislike') },
      answered: reactions.some(({ agent }) => agent === me) || pending.includes(toHex(record.id))
    })
  }
  return seen
}
