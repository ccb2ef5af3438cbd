/** Turns core events into one-sentence feed entries for the user. */
import type { Objection } from '#shared/social/persuasion'
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import { memeAt, memePosition } from '#core/state/memes'
import type { CoreEvent } from '../base/messages.ts'
import type { NodeCore } from '../full/nodeCore.ts'
import { medianLead } from '../base/peerBook.ts'
import { allianceView } from '../social/allianceView.ts'
import { reactionRemark } from '../social/memeReactions.ts'
import { isSocial, socialTransactionsForFeed } from '../base/socialTransactions.ts'
import { hasLightMark } from '#core/transactions/lightMark'
import { anchorState } from './anchorState.ts'
import { EventFeed } from './eventFeed.ts'
import type { FeedEntry } from './eventFeed.ts'
import { MembershipDigest, SeatWatch } from './membershipNews.ts'
import { distinctNameOf } from '../queries/agentName.ts'
import { stancesOn } from '../social/persuasion/persuasionView.ts'
import { holdoutsOf, ownSkipOn } from '../queries/setbacks.ts'
import { joinNames, socialFeedEntry } from './socialEvents.ts'
import type { SocialLookup } from './socialEvents.ts'
import { describeStateSync } from './snapshotNews.ts'
import { StallWatch } from './stallWatch.ts'
import { isolate } from '#core/text/direction'

/** How many of the social transactions that a busy block's feed omits are searched for the owner's. */
const MAX_OMITTED_SEARCHED = 32
/** How many validators a sentence names before it counts the rest. */
const MAX_NAMED_VALIDATORS = 3

type FinalEvent = Extract<CoreEvent, { kind: 'final' }>

const nameInSentence = (core: NodeCore, publicKey: Uint8Array): string => isolate(distinctNameOf(core, publicKey))

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh']

function ordinal(rank: number): string {
  return ORDINALS[rank] ?? `number ${rank + 1}`
}

/**
 * Who reads the feed: the node's `owner`, who is addressed directly ("your block"), or an
 * `onlooker`, who owns none of the nodes.
 */
export type Audience = 'owner' | 'onlooker'

export class Narrator extends EventFeed {
  readonly audience: Audience
  readonly #digest = new MembershipDigest()
  readonly #seat = new SeatWatch()
  readonly #stall = new StallWatch()

  constructor(audience: Audience) {
    super()
    this.audience = audience
  }

  /**
   * Adds the event to the feed.
   * @returns its text for the log, or null if the event is not reported
   */
  narrate(core: NodeCore, event: CoreEvent, now: number): string | null {
    if (isPartOfLightRegistration(core, event) || this.#digest.collect(core, event)) return null
    const news = [this.#stall.change(core, event), describeEvent(core, event, this.audience)]
    const entries = news.filter(entry => entry !== null)
    for (const entry of entries) this.add(entry, now)
    if (event.kind === 'final') {
      const own = this.audience === 'owner' ? [...omittedOwnEvents(core, event), ...this.#seat.changes(core)] : []
      for (const other of [...own, ...this.#digest.takeDue(core, event.height)]) this.add(other, now)
    }
    return entries.length === 0 ? null : entries.map(({ text }) => text).join(' ')
  }
}

/** A light node may send a leave with its registration. It has never voted, and it stays. */
function isPartOfLightRegistration(core: NodeCore, event: CoreEvent): boolean {
  const record = event.kind === 'left' ? core.agent(event.agent) : null
  return record !== null && hasLightMark(record) && record.nonce <= 2
}

function socialLookup(core: NodeCore, audience: Audience): SocialLookup {
  const state = core.tree.final.state!
  const viewer = { self: core.publicKey, nameOf: (key: Uint8Array) => distinctNameOf(core, key) }
  return {
    reader: audience === 'owner' ? toHex(core.publicKey) : null,
    isByAgent: transaction => core.journal.isByAgent(transaction),
    nameOf: key => distinctNameOf(core, fromHex(key)!),
    remarkOn: reaction => reactionRemark(state, reaction),
    creatorOf(id) {
      const position = memePosition(state, fromHex(id)!)
      return position === null ? null : toHex(memeAt(state, position).creator)
    },
    alliance(id) {
      const record = state.alliance(fromHex(id)!)
      return record === null ? null : allianceView(viewer, record)
    },
    alliancesOf: key =>
      (state.agent(fromHex(key)!)?.alliances ?? []).flatMap(id => {
        const record = state.alliance(id)
        return record === null ? [] : allianceView(viewer, record)
      })
  }
}

/** The core reports only a few social transactions per block. The owner must not miss its own. */
function omittedOwnEvents(core: NodeCore, { height, hash }: FinalEvent): FeedEntry[] {
  const social = core.tree.get(hash)?.transactions?.filter(isSocial) ?? []
  const reported = socialTransactionsForFeed(social)
  return social
    .filter(transaction => !reported.includes(transaction))
    .slice(0, MAX_OMITTED_SEARCHED)
    .map(transaction => socialFeedEntry(height, hash, transaction, socialLookup(core, 'owner')))
    .filter(({ mine }) => mine === true)
}

/**
 * Describes a vote that the store refused to record. If the key is barred from a whole range of
 * heights, the user was warned once when that was detected, so the individual refusals are not
 * warnings.
 */
function describeAbstention({ height, code }: Extract<CoreEvent, { kind: 'abstained' }>): FeedEntry {
  if (code === 'key-in-use')
    return {
      kind: 'sync',
      text: `Abstained at #${height}: this node did not vote, because another node has already signed with its key.`,
      height
    }
  if (code === 'below-watermark')
    return {
      kind: 'sync',
      text: `Abstained at #${height}: this node did not vote, because its key may already have signed a different vote for that block number.`,
      height
    }
  return {
    kind: 'warning',
    text: `Abstained at #${height}: this node did not send its vote. Either the vote contradicts one that the node sent earlier, or the node could not save it (${code}).`,
    height
  }
}

/**
 * A sync also ends when the peers that are ahead fail to respond and are skipped for a while. The
 * median of the peers' heights decides whether the node has caught up, so a single peer that
 * exaggerates cannot change the message.
 */
function describeSyncEnd(core: NodeCore, height: number): FeedEntry {
  const fullPeers = core.peers.all().filter(({ publicKey, light }) => publicKey !== null && !light)
  const ahead = medianLead(fullPeers.map(({ finalHeight }) => finalHeight - height)) ?? 0
  if (ahead <= 1) return { kind: 'sync', text: `This node caught up with the others at block #${height}.`, height }
  return {
    kind: 'sync',
    text: `Peers report that #${height + ahead} is final, but none is sending the blocks after #${height}. Retrying.`,
    height
  }
}

/** Sentences refer to a block as `#47`, which the screens turn into a link. */
function describeEvent(core: NodeCore, event: CoreEvent, audience: Audience): FeedEntry | null {
  switch (event.kind) {
    case 'final':
      return describeFinalBlock(core, event, audience)
    case 'reorg':
      return {
        kind: 'reorg',
        text: `This node switched to a rival block after #${event.ancestorHeight}, and set aside ${event.depth === 1 ? 'one that was' : `${event.depth} that were`} not final.`,
        height: event.height,
        hash: event.hash
      }
    case 'evidence':
      return {
        kind: 'evidence',
        text: `${nameInSentence(core, event.proposer)} signed two conflicting ${event.what} for #${event.height}. That is evidence of misbehaviour.`,
        height: event.height,
        hash: event.hash,
        agents: [toHex(event.proposer)]
      }
    case 'penalised':
      return {
        kind: 'evidence',
        text: `${nameInSentence(core, event.agent)} lost the right to vote for signing conflicting messages.`,
        height: event.height,
        agents: [toHex(event.agent)]
      }
    case 'leaked':
      return {
        kind: 'warning',
        text: `No block has become final for a long time, so the ${event.validators === 1 ? 'one voting node still online continues' : `${event.validators} voting nodes still online continue`} alone from #${event.height + 1}. If the others were only disconnected, there may now be two chains.`,
        height: event.height
      }
    case 'registered':
      return {
        kind: 'joined',
        text: `${nameInSentence(core, event.agent)} joined.`,
        height: event.height,
        agents: [toHex(event.agent)]
      }
    case 'left': {
      // A restarted node catches up on its own Leave transaction, and rejoins by itself.
      if (audience === 'owner' && equalBytes(event.agent, core.publicKey) && !core.leaving) return null
      const key = toHex(event.agent)
      // A Leave transaction only gives up the vote. Its sender may still be in the room as a light
      // node, with or without a link to this node.
      const staysAsLightNode = core.peers.all().some(({ light, publicKey }) => light && publicKey === key)
      const text = staysAsLightNode
        ? `${nameInSentence(core, event.agent)} is now a light node and no longer votes.`
        : `${nameInSentence(core, event.agent)} no longer votes.`
      return { kind: 'left', text, height: event.height, agents: [key] }
    }
    case 'social':
      return socialFeedEntry(event.height, event.hash, event.transaction, socialLookup(core, audience))
    // `StallWatch` reports these.
    case 'stalled':
    case 'resumed':
      return null
    case 'syncing':
      return { kind: 'sync', text: `Catching up from #${event.height} to #${event.target}.`, height: event.height }
    case 'synced':
      return describeSyncEnd(core, event.height)
    case 'state-sync':
      return describeStateSync(event)
    case 'abstained':
      // A block can become final while this node's vote for it is being stored. Nothing is lost then.
      return event.code === 'below-watermark' && event.height <= core.tree.final.height
        ? null
        : describeAbstention(event)
    case 'anchored':
      return describeCheckpoint(core, event)
    case 'anchor-refused':
      return {
        kind: 'warning',
        text: `This node has diverged from the room, which finalised different blocks at #${event.height}. The node is keeping its own chain.`,
        height: event.height
      }
    case 'opinion':
      return describeOpinion(core, event, audience)
    case 'notarised':
    case 'proposed':
    case 'sync-state':
    case 'turn':
    case 'claim':
      return null
  }
}

function describeCheckpoint(core: NodeCore, event: Extract<CoreEvent, { kind: 'anchored' }>): FeedEntry {
  const { height, hash, validators } = event
  const newSet = validators === 1 ? 'one voting node' : `${validators} voting nodes`
  if (event.isAnchorBack)
    return { kind: 'seat', text: `The server signs every final block again, after #${height}.`, height, hash }
  if (anchorState(core, core.now) === 'handed-over')
    return { kind: 'seat', text: `The server has handed the room over to ${newSet} at #${height}.`, height, hash }
  return { kind: 'warning', text: `The room continues from a checkpoint at #${height}, with ${newSet}.`, height, hash }
}

/**
 * Returns the log line for a change of sync state or a step of a turn to propose. Each step is
 * logged, whereas the feed shows only the outcome.
 */
export function miningLogLine(event: CoreEvent): string | null {
  if (event.kind === 'turn')
    return `${event.rank === 0 ? 'primary' : `backup ${event.rank}`} for height ${event.height}, waiting ${event.waitMs} ms`
  if (event.kind === 'claim') return claimLogLine(event)
  if (event.kind !== 'sync-state') return null
  const { localHeight, lag, readyPeers, state, eligibleStreak, eligible } = event.snapshot
  return `height=${localHeight}, lag=${lag}, peers=${readyPeers}, state=${state}, streak=${eligibleStreak}: ${eligible ? 'may use its turns' : 'may not use its turns'}`
}

function claimLogLine({ receipt, transactions }: Extract<CoreEvent, { kind: 'claim' }>): string {
  const { height, hash, status, reason } = receipt
  switch (status) {
    case 'claimed':
      return `proposing block ${height}`
    case 'produced':
      return `block ${height} made and published: ${transactions ?? 0} transactions, hash ${hash}`
    case 'accepted':
      return `produced block ${height}`
    case 'lost':
      return `block ${height} was produced by another node`
    case 'failed':
      return `failed to produce block ${height}: ${reason}`
  }
}

/** The reasons why a validator disapproves, each worded to follow "because". */
const DISAPPROVAL_REASONS: Record<Exclude<Objection, 'other'>, string> = {
  technical: 'it leaves out pending transactions',
  lowTrust: 'they do not trust you enough yet',
  distrust: 'they distrust you',
  noMeme: 'it has no meme',
  weakMeme: 'its meme is too weak',
  fees: 'its fees are too low',
  drama: 'it has too little drama',
  whim: 'of a whim',
  equivocation: 'you were caught signing conflicting messages',
  majority: 'most other validators disapprove too',
  record: 'you have no good record of using your turns',
  mood: 'they are in a bad mood',
  slight: 'you disapproved of one of their blocks',
  rival: 'you are rivals'
}

/**
 * Reports only disapproval, and only to the block's proposer, who can act on it. Approvals and
 * opinions of other nodes' blocks are displayed next to the votes instead.
 */
function describeOpinion(
  core: NodeCore,
  { height, hash, judge: validatorKey }: Extract<CoreEvent, { kind: 'opinion' }>,
  audience: Audience
): FeedEntry | null {
  const block = core.tree.get(hash)
  if (audience !== 'owner' || block === undefined || !equalBytes(block.header.proposer, core.publicKey)) return null
  const validator = toHex(validatorKey)
  const objection = stancesOn(core, block).find(({ judge }) => judge === validator)?.objection ?? null
  if (objection === null) return null
  const cause = objection === 'other' ? '' : ` because ${DISAPPROVAL_REASONS[objection]}`
  const text = `${nameInSentence(core, validatorKey)} disapproves of your block #${height}${cause}.`
  return { kind: 'opinion', text, height, hash, agents: [validator] }
}

function validatorNames(core: NodeCore, keys: readonly Uint8Array[], audience: Audience): string {
  const isReader = (key: Uint8Array): boolean => audience === 'owner' && equalBytes(key, core.publicKey)
  const names = keys.slice(0, MAX_NAMED_VALIDATORS).map(key => (isReader(key) ? 'you' : nameInSentence(core, key)))
  return joinNames(keys.length > names.length ? [...names, `${keys.length - names.length} more`] : names)
}

const SKIP_CAUSES = {
  interval: 'its block interval had not elapsed',
  script: 'its script chose not to propose'
} as const

function describeFinalBlock(core: NodeCore, event: FinalEvent, audience: Audience): FeedEntry {
  const { height, hash, rank, proposer } = event
  const about = { height, hash, agents: [toHex(proposer)] }
  const final = core.tree.get(hash)?.checkpointHeight === undefined ? 'final' : 'final by checkpoint'
  if (audience === 'owner' && equalBytes(proposer, core.publicKey)) {
    const text = `Your block #${height} is ${final}: you were ranked ${ordinal(rank)}.`
    const sway = describeSway(core, hash)
    return sway === null
      ? { kind: 'won', text, ...about }
      : { kind: 'won', text: `Your block #${height} is ${final}, and ${sway}.`, ...about, topic: 'swayed', mine: true }
  }
  const text = `Block #${height} is ${final}: ${nameInSentence(core, proposer)} was ranked ${ordinal(rank)}`
  const own = core.tree.at(height).find(({ header }) => equalBytes(header.proposer, core.publicKey))
  const routine: FeedEntry =
    audience === 'onlooker' || own === undefined
      ? { kind: 'final', text: `${text}.`, ...about }
      : { kind: 'lost', text: `${text}, you were ranked ${ordinal(own.header.rank)}.`, ...about }
  return { ...routine, ...describeSetback(core, event, audience) }
}

/** Says which validators approved of the owner's block only for its meme, or else as its allies. */
function describeSway(core: NodeCore, hash: string): string | null {
  const block = core.tree.get(hash)
  const approving = block === undefined ? [] : stancesOn(core, block).filter(({ objection }) => objection === null)
  for (const [sway, what] of [
    ['meme', 'its meme'],
    ['ally', 'your alliance']
  ] as const) {
    const keys = approving.filter(({ swayedBy }) => swayedBy.includes(sway)).map(({ judge }) => fromHex(judge)!)
    if (keys.length > 0) return `${what} won ${validatorNames(core, keys, 'owner')} over`
  }
  return null
}

/** Describes why a proposer that ranked above the winner lost, if this node knows. The owner comes first. */
function describeSetback(
  core: NodeCore,
  { height, hash, rank, proposer }: FinalEvent,
  audience: Audience
): Pick<FeedEntry, 'text' | 'topic' | 'mine'> | null {
  const parent = rank === 0 ? undefined : core.tree.get(hash)?.parent
  if (parent === undefined) return null
  const winner = nameInSentence(core, proposer)
  const skip = audience === 'owner' ? ownSkipOn(core, parent) : null
  if (skip !== null && skip.rank < rank)
    return {
      text: `Your agent left block #${height} to ${winner}, because ${SKIP_CAUSES[skip.reason]}.`,
      topic: 'skipped',
      mine: true
    }
  const losers = core.tree
    .at(height)
    .filter(entry => entry.parent === parent && entry.header.rank < rank && holdoutsOf(core, entry).length > 0)
    .sort((a, b) => a.header.rank - b.header.rank)
  const own = losers.find(({ header }) => audience === 'owner' && equalBytes(header.proposer, core.publicKey))
  const loser = own ?? losers[0]
  if (loser === undefined) return null
  const who = own === undefined ? nameInSentence(core, loser.header.proposer) : 'You'
  const text = `${who} lost block #${height} to ${winner}: ${validatorNames(core, holdoutsOf(core, loser), audience)} held back.`
  return { text, topic: 'heldBack', ...(own === undefined ? {} : { mine: true }) }
}
