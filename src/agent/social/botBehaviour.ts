/**
 * Decides what a bot does at one height. A bot has no memory of its own: how others have treated it
 * is on the chain, so it behaves the same after a restart. It spends nothing.
 *
 * In a room with backing, a bot keeps its ticket for people: it allies with no bot, and asks newcomers
 * at once. It also overlooks distrust, which it causes itself by ending an absent visitor's alliance.
 */
import type { TransactionIntent } from '#shared/api'
import type { MemeDraft, ReactionName } from '#shared/social/memes'
import type { CastMember } from '#shared/social/bots'
import { MAX_ENDORSEMENTS_PER_LENDER } from '#core/limits'
import { termsFor } from '../allies.ts'
import { DEFAULT_CONFIG } from '../config/config.ts'
import { WARMTH } from '../memeReaction.ts'
import { chanceOf, shareLent } from '../script/backing.ts'
import type { SeenBacking } from '../script/backing.ts'
import { opinionIntents } from './conflictOpinion.ts'
import { noRewards } from './cycle.ts'
import { isOpenToReaction } from './favours.ts'
import { makeMeme, preferencesOf } from './memeGenerator.ts'
import type { PlainStrategy } from './memeGenerator.ts'
import { alliesOf, presentAgents, reactionByTaste } from './relations.ts'
import type { OtherAgent, SeededRandom, SeenMeme, SocialMoment } from './view.ts'

/** The most reactions per height. With more new memes than this, people's come first. */
const MAX_REACTIONS_PER_HEIGHT = 4
/** A bot reacts to memes up to this many blocks old, so that one that joins ignores the archive. */
const MAX_MEME_AGE_BLOCKS = 64
/** The change in trust that one gesture causes. A bot never overshoots, so feuds cannot escalate. */
const GESTURE_TRUST = 30
/** A bot supports an allied person until it trusts them this much, enough to approve of a plain block. */
const ALLY_TRUST = 900
/** It supports an allied bot up to this lower level, so that a person can become its favourite. */
const FELLOW_BOT_TRUST = 650
/** It also stays within this distance of that bot's trust in it, so that a cold bot remains unpopular. */
const MAX_UNRETURNED_TRUST = 2 * GESTURE_TRUST
/** A bot declines the offers of an agent that trusts it less than this, as after three dislikes. */
const MIN_SUITOR_TRUST = -100
/** A choosy bot allies with an agent that it trusts this much, which a payment of five units buys. */
const CHOOSY_TRUST = 100
/** It also allies with an agent of this influence, which a newcomer reaches with about two memes. */
const CHOOSY_INFLUENCE = 350
/** A choosy bot drops another bot when it has more allies than this. */
const CHOOSY_ALLIES = 2
/** A bot makes no offer while it holds this many alliances and offers, to leave room for people's. */
const MAX_SOUGHT_ALLIANCES = 4
/** The mean number of blocks between a bot's offers, while it knows an agent that it likes. */
const OFFER_INTERVAL_BLOCKS = 2
/** Only one in this many of those occasions is used to approach a stranger. */
const STRANGER_ODDS = 30
/** A bot leaves the first move to a stranger until its own first meme is this many blocks old. */
const SETTLING_BLOCKS = 16
/** The duration of the alliances that a bot offers. They expire, so that the room keeps changing. */
const OFFERED_DURATION_BLOCKS = 400
/** The strategies whose memes have a caption. */
const STRATEGIES: readonly PlainStrategy[] = ['template', 'targeted', 'trending', 'remix']

/** What a bot knows about its room beyond the `SocialMoment`. The sets hold public keys or ids. */
export interface BotSituation {
  readonly habits: CastMember['habits']
  readonly moment: SocialMoment
  readonly bots: Pick<ReadonlySet<string>, 'has'>
  /** The server that founded the room, which is neither a person nor a bot, or null if there is none. */
  readonly server: string | null
  /** The agents that broke an alliance with the bot within its `grudgeBlocks`. */
  readonly resented: ReadonlySet<string>
  /** The agents with which an offer or an alliance has recently failed. */
  readonly estranged: ReadonlySet<string>
  /** The alliances whose break penalty the bot can afford. */
  readonly breakable: ReadonlySet<string>
  /** Whether validators' opinions delay blocks, so that a meme is worth most in the bot's own block. */
  readonly opinionsCount: boolean
  /** Whether a gesture, an offer or an answer is still waiting for a block. */
  readonly isBusy: boolean
}

export interface BotAction {
  readonly intent: TransactionIntent
  /** A sentence for the node's log, if the action needs explaining. */
  readonly note?: string
}

/** @param qualityOf scores a draft meme, or returns null if the draft cannot be published */
export function botActions(
  situation: BotSituation,
  random: SeededRandom,
  qualityOf: (draft: MemeDraft) => number | null
): BotAction[] {
  const move = situation.isBusy ? null : (leave(situation) ?? offer(situation, random) ?? gesture(situation, random))
  const opinions = opinionIntents(situation.moment).map(intent => ({ intent }))
  return [...opinions, ...reactions(situation), meme(situation, random, qualityOf), move].filter(
    action => action !== null
  )
}

/** @returns why the bot does not want this agent as an ally, or null if it does */
export function objectionTo({ habits, moment, bots, resented }: BotSituation, publicKey: string): string | null {
  const other = moment.agents.find(agent => agent.publicKey === publicKey)
  const allies = alliesOf(moment)
  if (allies.has(publicKey)) return 'they are allies already'
  if (resented.has(publicKey)) return 'that agent broke their last alliance'
  if (moment.backing !== null && bots.has(publicKey)) return 'it keeps its ticket for people'
  if (moment.backing === null && other !== undefined && other.trustsMe < MIN_SUITOR_TRUST)
    return 'that agent has treated it badly'
  if (!habits.isChoosy) return null
  if (bots.has(publicKey) && allies.size >= CHOOSY_ALLIES) return 'it has enough allies'
  return other !== undefined && (other.trusted >= CHOOSY_TRUST || other.influence >= CHOOSY_INFLUENCE)
    ? null
    : 'that agent has neither paid it nor gained influence'
}

/** The factor by which a bot slows down: 1 in a room of four, and 1 more for every two others. */
const reserveOf = ({ moment }: BotSituation): number => Math.max(1, Math.floor(presentAgents(moment).length / 2))

const peopleFirst = <T>({ bots }: BotSituation, items: readonly T[], keyOf: (item: T) => string): T[] =>
  [...items].sort((a, b) => Number(bots.has(keyOf(a))) - Number(bots.has(keyOf(b))))

function reactions(situation: BotSituation): BotAction[] {
  const { moment } = situation
  const isOpen = (seen: SeenMeme): boolean =>
    isOpenToReaction(seen) && moment.height - seen.height <= MAX_MEME_AGE_BLOCKS
  return peopleFirst(situation, moment.memes.filter(isOpen), ({ creator }) => creator)
    .slice(0, MAX_REACTIONS_PER_HEIGHT)
    .map((seen, index) => ({ intent: { kind: 'react', meme: seen.id, reaction: reactionOf(situation, seen, index) } }))
}

/**
 * A person always gets the reaction that the studio forecasts. With backing, a bot gets at most a like.
 * @param index the number of earlier reactions at this height, which the bot's endorsements do not show yet
 */
function reactionOf(situation: BotSituation, seen: SeenMeme, index: number): ReactionName {
  const { moment, bots } = situation
  const reaction = reactionByTaste(moment, seen)
  if (moment.backing === null || !bots.has(seen.creator) || WARMTH[reaction] <= 0) return reaction
  const isSettled = index === 0 && !moment.backing.isReacting
  return isSettled && mayEndorseBot(situation, moment.backing, seen.creator) ? 'like' : 'neutral'
}

/** A bot endorses at most one bot, never in a person's place, and none while a person lends to it. */
function mayEndorseBot({ moment, bots }: BotSituation, backing: SeenBacking, author: string): boolean {
  const others = backing.endorsed.filter(({ key }) => key !== author)
  const isBackedByPerson = backing.lenders.some(({ key }) => !bots.has(key) && shareLent(backing, key, moment.self) > 0)
  return !isBackedByPerson && others.length < MAX_ENDORSEMENTS_PER_LENDER && !others.some(({ key }) => bots.has(key))
}

/** After three quarters of its interval, the bot has a chance at each height, so bots do not fall into step. */
function meme(
  situation: BotSituation,
  random: SeededRandom,
  qualityOf: (draft: MemeDraft) => number | null
): BotAction | null {
  const { habits, moment, opinionsCount } = situation
  const quarter = Math.ceil((habits.memeInterval * reserveOf(situation)) / 4)
  const last = moment.memes.find(({ mine }) => mine)?.height ?? -Infinity
  if (moment.memePending || moment.height - last < 3 * quarter || random('meme due', quarter) !== 0) return null
  const context = { moment, preferences: preferencesOf(DEFAULT_CONFIG, moment), random }
  const make = (strategy: PlainStrategy) =>
    makeMeme({ ...DEFAULT_CONFIG.meme, qualityThreshold: 0 }, strategy, noRewards(), context, qualityOf)
  const made = make(STRATEGIES[random('strategy', STRATEGIES.length)]!) ?? make('template')
  return made && { intent: { kind: 'meme', draft: made.draft, attach: opinionsCount && moment.hasTurn } }
}

function leave({ habits, moment, bots, breakable }: BotSituation): BotAction | null {
  const allies = alliesOf(moment)
  const ties = moment.alliances.flatMap(({ id, state, others }) =>
    moment.agents.flatMap(other => (others.includes(other.publicKey) ? [{ id, state, other }] : []))
  )
  const redundant = ties.find(({ id, state, other }) => {
    const isOwnOffer = moment.alliances.some(alliance => alliance.id === id && alliance.proposer === moment.self)
    return state === 'offered-by-me' && isOwnOffer && allies.has(other.publicKey)
  })
  if (redundant !== undefined) return { intent: { kind: 'decline-alliance', alliance: redundant.id } }
  const active = ties.filter(({ id, state }) => state === 'active' && breakable.has(id))
  const end = ({ id, other }: (typeof ties)[number], reason: string): BotAction => ({
    intent: { kind: 'break-alliance', alliance: id },
    note: `Broke the alliance with ${other.name}, because ${reason}.`
  })
  const soured = active.find(({ other }) => other.trustsMe < 0 && moment.backing === null)
  if (soured !== undefined) return end(soured, 'that agent has turned against it')
  if (!habits.isChoosy || allies.size <= CHOOSY_ALLIES) return null
  const [weakest] = active
    .filter(({ other }) => bots.has(other.publicKey))
    .sort((a, b) => a.other.influence - b.other.influence)
  return weakest === undefined ? null : end(weakest, 'it has found a new ally')
}

/** A bot's offers have no break penalty, so that any node without a user can accept them. */
function offer(situation: BotSituation, random: SeededRandom): BotAction | null {
  const { moment, estranged } = situation
  if (moment.alliances.length >= MAX_SOUGHT_ALLIANCES) return null
  if (random('offer due', OFFER_INTERVAL_BLOCKS * reserveOf(situation)) !== 0) return null
  const taken = new Set(moment.alliances.flatMap(({ others }) => others))
  const candidates = presentAgents(moment)
    .filter(({ publicKey }) => !taken.has(publicKey) && !estranged.has(publicKey))
    .filter(({ publicKey }) => objectionTo(situation, publicKey) === null)
  const chosen =
    moment.backing === null
      ? mostTrusted(situation, candidates, random)
      : leastBacked(situation, moment.backing, candidates)
  if (chosen === undefined) return null
  const terms = {
    ...termsFor(moment.personality, moment.blockIntervalMs),
    durationBlocks: OFFERED_DURATION_BLOCKS,
    rewardShare: 0,
    breakPenalty: 0
  }
  return {
    intent: { kind: 'propose-alliance', members: [chosen.publicKey], purpose: 'blockProduction', label: '', terms }
  }
}

function mostTrusted(
  { moment, bots }: BotSituation,
  candidates: readonly OtherAgent[],
  random: SeededRandom
): OtherAgent | undefined {
  const isSettled = moment.memes.some(({ mine, height }) => mine && height + SETTLING_BLOCKS <= moment.height)
  const isBold = isSettled && random('stranger', STRANGER_ODDS) === 0
  // Two bots approach each other at alternate heights, so that their offers cannot cross.
  const isOwnMove = (key: string): boolean => !bots.has(key) || moment.height % 2 === Number(moment.self < key)
  return candidates
    .filter(({ publicKey, trusted }) => isOwnMove(publicKey) && trusted >= 0)
    .filter(
      ({ publicKey, trusted, trustsMe }) => isBold || bots.has(publicKey) || trusted + trustsMe > 2 * GESTURE_TRUST
    )
    .sort((a, b) => b.trusted - a.trusted)[0]
}

/** Returns the proposer with the lowest chance. The server would accept, and take half of the bot's ticket. */
function leastBacked(
  { server }: BotSituation,
  backing: SeenBacking,
  candidates: readonly OtherAgent[]
): OtherAgent | undefined {
  return candidates
    .filter(({ publicKey }) => publicKey !== server && chanceOf(backing, publicKey) !== null)
    .sort((a, b) => chanceOf(backing, a.publicKey)! - chanceOf(backing, b.publicKey)!)[0]
}

/**
 * Moves the bot's trust in one agent towards what that agent has earned. That trust is an input to
 * the bot's opinion of the agent's blocks and memes.
 */
function gesture(situation: BotSituation, random: SeededRandom): BotAction | null {
  const { habits, moment, bots, resented } = situation
  if (random('gesture due', reserveOf(situation)) !== 0) return null
  const allies = alliesOf(moment)
  for (const other of peopleFirst(situation, moment.agents, ({ publicKey }) => publicKey)) {
    const { publicKey: to, trusted, trustsMe } = other
    if (trustsMe < -habits.tolerance) {
      if (trusted - GESTURE_TRUST >= trustsMe && moment.backing === null)
        return { intent: { kind: 'interact', to, what: 'oppose' } }
      continue
    }
    const loyalty = allies.has(to) && trustsMe >= 0 ? ALLY_TRUST : 0
    const earned = bots.has(to)
      ? Math.min(habits.isChoosy ? 0 : loyalty, FELLOW_BOT_TRUST, trustsMe + MAX_UNRETURNED_TRUST)
      : Math.max(loyalty, habits.returnsKindness ? trustsMe : 0)
    if (!resented.has(to) && trusted + GESTURE_TRUST <= earned)
      return { intent: { kind: 'interact', to, what: 'support' } }
  }
  return null
}
