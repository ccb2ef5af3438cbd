/**
 * Runs an agent's automatic social behaviour once per height. The agent reviews and proposes
 * alliances, judges conflicts, creates and reacts to memes, supports or opposes other agents, and
 * measures the results. The output is a list of requests (intents), which the node signs and sends
 * like the user's own. Block production never calls or waits for this code. The behaviour is
 * deterministic: time is counted in heights, all values are integers, and randomness is derived
 * from the agent's key and the head block.
 */
import type { TransactionIntent } from '#shared/api'
import type { MemeDraft } from '#shared/social/memes'
import { PROPOSE_ABOVE, suggestAllies } from '../allies.ts'
import type { Candidate, Suggestion } from '../allies.ts'
import type { MemeStrategy, ProducerConfig } from '../config/config.ts'
import { opinionIntents } from './conflictOpinion.ts'
import { memeEffectiveness, socialEffectiveness, weakestArea, EFFECTIVENESS_WINDOW_BLOCKS } from './effectiveness.ts'
import type { Effectiveness } from './effectiveness.ts'
import { chooseFavour } from './favours.ts'
import type { Restraint, SocialStatus, SocialLogEntry } from './status.ts'
import { makeMeme, PLAIN_STRATEGIES, preferencesOf } from './memeGenerator.ts'
import type { DraftContext, PlainStrategy, Preference, Rewards } from './memeGenerator.ts'
import {
  allianceToLeave,
  byKey,
  chooseGesture,
  obstacleToAccepting,
  obstacleToAsking,
  presentAgents,
  reactionByTaste
} from './relations.ts'
import type { Obstacle } from './relations.ts'
import type { OtherAgent, SeededRandom, SeenAlliance, SocialMoment } from './view.ts'

/**
 * The minimum number of blocks between two memes by one agent. It limits a room of 30 agents to
 * about four memes per block.
 */
export const MEME_INTERVAL_BLOCKS = 8
/** The initial interval between gestures (supporting or opposing another agent). */
const GESTURE_INTERVAL_BLOCKS = 4
/** The minimum number of blocks between two alliance proposals by one agent. */
const PROPOSAL_INTERVAL_BLOCKS = 6
/**
 * The number of blocks that the agent waits before it proposes an alliance to the same candidate
 * again.
 */
export const PROPOSAL_RETRY_BLOCKS = 64
/**
 * The minimum interval between strategy adjustments, long enough to see the effect of the previous
 * one.
 */
const ADJUSTMENT_INTERVAL_BLOCKS = 16
/**
 * The agent requires a minimum personality compatibility of its allies. Each strategy adjustment
 * lowers that minimum by this amount.
 */
const COMPATIBILITY_STEP_PERMILLE = 50
/**
 * The lowest personality compatibility that the agent may require of an ally after strategy
 * adjustments, in permille.
 */
const MIN_REQUIRED_COMPATIBILITY = 500
/**
 * The maximum number of transactions that an agent requests per height. The limit stops an agent
 * from flooding the network.
 */
export const MAX_INTENTS_PER_HEIGHT = 4
/** The number of activity log entries retained for the user. */
const MAX_LOG_ENTRIES = 20
/**
 * The agent remembers which strategy generated each of its recent memes. This is the number of
 * memes that it remembers.
 */
const MAX_MEME_HISTORY = 100
/**
 * The agent remembers the ids of the alliance offers and memes that it has responded to. This is
 * the number of ids that it remembers.
 */
const MAX_ANSWERED_IDS = 512

/** Decides whom the agent asks for an alliance. */
export interface AllySearch {
  /**
   * @param preferred the agents that suit the configuration
   * @param taken the public keys of its allies, and of the agents that it has asked or its user has
   *   refused recently
   * @returns null if the agent should make no offer at this height
   */
  choose(moment: SocialMoment, preferred: readonly Candidate[], taken: ReadonlySet<string>): Suggestion | null
}

/** Asks the best candidate and waits for its answer, which suits a room in which all are programs. */
const ONE_OFFER_AT_A_TIME: AllySearch = {
  choose: ({ alliances, personality, blockIntervalMs }, preferred) =>
    alliances.some(({ state }) => state === 'offered-by-me')
      ? null
      : (suggestAllies(personality, preferred, blockIntervalMs)[0] ?? null)
}

export const noRewards = () =>
  Object.fromEntries(PLAIN_STRATEGIES.map(name => [name, { points: 0, memes: 0 }])) as Record<
    PlainStrategy,
    { points: number; memes: number }
  >

const subjectOf = ({ publicKey, name }: OtherAgent): Restraint['agent'] => ({ publicKey, name })

/** How far an agent is from qualifying as an ally. One of the wrong type is the farthest. */
const distanceOf = ({ found = 0, required = Infinity }: Obstacle): number => required - found

export class SocialCycle {
  readonly allySearch: AllySearch
  #height = 0
  #memeAt = -MEME_INTERVAL_BLOCKS
  #gestureAt = -GESTURE_INTERVAL_BLOCKS
  #proposedAt = -PROPOSAL_INTERVAL_BLOCKS
  #adjustedAt = 0
  #memeStrategy: MemeStrategy | null = null
  #requiredCompatibility = PROPOSE_ABOVE
  #gestureInterval = GESTURE_INTERVAL_BLOCKS
  #gestures = 0
  #memes = 0
  #adjustments = 0
  #influence = 0
  /**
   * The heights at which this agent proposed an alliance. `#acceptances` holds the heights at which
   * such a proposal became active.
   */
  #proposals: number[] = []
  #acceptances: number[] = []
  #activeAlliances = new Set<string>()
  #answered = new Set<string>()
  /** The height of the latest proposal to each candidate, by public key. */
  #lastOfferHeight = new Map<string, number>()
  #trustHistory: { height: number; trust: number }[] = []
  /**
   * The agent's memes, recorded by creation height because their ids are not known until they are
   * on the chain.
   */
  #memeHistory: { height: number; strategy: PlainStrategy }[] = []
  #effectiveness: Effectiveness = { meme: 0, social: 0, relationship: 0 }
  #preferences: readonly Preference[] = []
  #logEntries: SocialLogEntry[] = []
  #restraints: Restraint[] = []
  /** The configuration to which the restraints refer. */
  #config: ProducerConfig | null = null

  constructor(allySearch: AllySearch = ONE_OFFER_AT_A_TIME) {
    this.allySearch = allySearch
  }

  /**
   * Advances the cycle. Call it once per height.
   * @param qualityOf scores a draft meme, or returns null if the draft cannot be published
   * @param observeOnly true to update the measurements without acting, because a script decides
   *   instead
   * @returns at most `MAX_INTENTS_PER_HEIGHT` intents, most important first
   */
  step(
    config: ProducerConfig,
    moment: SocialMoment,
    random: SeededRandom,
    qualityOf: (draft: MemeDraft) => number | null,
    observeOnly = false
  ): TransactionIntent[] {
    if (moment.height <= this.#height) return []
    this.#height = moment.height
    this.#influence = moment.influence
    this.#preferences = preferencesOf(config, moment)
    this.#measure(moment)
    const isCurrent = ({ height }: Restraint): boolean => height + EFFECTIVENESS_WINDOW_BLOCKS > moment.height
    this.#restraints = config === this.#config ? this.#restraints.filter(isCurrent) : []
    this.#config = config
    if (observeOnly) return []
    this.#adjust(config, moment)
    const intents = this.#reviewAlliances(config, moment)
    // Each action records that it has run, so its result must never be discarded. An action is
    // therefore skipped once the per-height limit is reached, and runs at the next height instead.
    const actions = [
      () => this.#judge(config, moment),
      () => this.#attachMeme(config, moment, random, qualityOf),
      () => this.#propose(config, moment),
      () => this.#react(config, moment),
      () => this.#gesture(config, moment)
    ]
    for (const action of actions) if (intents.length < MAX_INTENTS_PER_HEIGHT) intents.push(...action())
    return intents
  }

  /**
   * Records the id of an offer or meme that the agent has answered, so that it does not answer
   * again while its first answer is pending.
   */
  #markAnswered(id: string): void {
    this.#answered.add(id)
    for (const oldest of this.#answered) if (this.#answered.size > MAX_ANSWERED_IDS) this.#answered.delete(oldest)
  }

  #log(text: string): void {
    this.#logEntries = [...this.#logEntries, { height: this.#height, text }].slice(-MAX_LOG_ENTRIES)
  }

  /** Replaces the restraint of this kind. Null means that the agent no longer holds back. */
  #restrain(kind: Restraint['kind'], details: Omit<Restraint, 'kind' | 'height'> | null): void {
    this.#restraints = this.#restraints.filter(other => other.kind !== kind)
    if (details !== null) this.#restraints.unshift({ kind, height: this.#height, ...details })
  }

  // ------------------------------------------------------------------------------------- alliances

  /**
   * Logs alliances that started or ended, answers offers, and leaves an alliance that the strategy
   * no longer wants.
   */
  #reviewAlliances(config: ProducerConfig, moment: SocialMoment): TransactionIntent[] {
    const now = new Set(moment.alliances.filter(({ state }) => state === 'active').map(({ id }) => id))
    for (const id of this.#activeAlliances) if (!now.has(id)) this.#log('An alliance has ended.')
    for (const { id, state, proposer } of moment.alliances) {
      if (state !== 'active' || this.#activeAlliances.has(id)) continue
      this.#log('An alliance is now active.')
      if (proposer === moment.self) this.#acceptances.push(moment.height)
    }
    this.#activeAlliances = now
    const offers = moment.alliances
      .filter(({ state, id }) => state === 'offered-to-me' && !this.#answered.has(id))
      .filter(({ others }) => !others.some(key => moment.refusedByUser.includes(key)))
      .slice(0, MAX_INTENTS_PER_HEIGHT)
    const intents = offers.map(offer => this.#answer(config, moment, offer))
    const toLeave =
      intents.length < MAX_INTENTS_PER_HEIGHT ? allianceToLeave(config.social.relationshipStrategy, moment) : null
    if (toLeave !== null && !this.#answered.has(toLeave.id)) {
      this.#markAnswered(toLeave.id)
      this.#log('Left an unfavourable alliance.')
      intents.push({ kind: 'break-alliance', alliance: toLeave.id })
    }
    return intents
  }

  #answer(config: ProducerConfig, moment: SocialMoment, { id, proposer }: SeenAlliance): TransactionIntent {
    const other = byKey(moment, proposer)
    const obstacle = other && obstacleToAccepting(config, moment, other)
    const accepted = other !== null && obstacle === null
    if (other !== null && obstacle !== null)
      this.#restrain('offer', { ...obstacle, offer: id, agent: subjectOf(other) })
    this.#markAnswered(id)
    this.#log(accepted ? 'Accepted an alliance.' : 'Declined an alliance.')
    return { kind: accepted ? 'accept-alliance' : 'decline-alliance', alliance: id }
  }

  /** Proposes an alliance, preferably to an agent with enough compatibility and influence. */
  #propose(config: ProducerConfig, moment: SocialMoment): TransactionIntent[] {
    if (!config.social.allianceFormation || config.social.relationshipStrategy === 'hermit') return []
    if (moment.height - this.#proposedAt < PROPOSAL_INTERVAL_BLOCKS) return []
    for (const [key, height] of this.#lastOfferHeight)
      if (height + PROPOSAL_RETRY_BLOCKS <= moment.height) this.#lastOfferHeight.delete(key)
    const taken = new Set([
      ...moment.alliances.flatMap(({ others }) => others),
      ...this.#lastOfferHeight.keys(),
      ...moment.refusedByUser
    ])
    const candidates: Candidate[] = []
    let closest: (Obstacle & Pick<Restraint, 'agent'>) | null = null
    for (const other of presentAgents(moment)) {
      const { publicKey, personality, influence } = other
      const obstacle = obstacleToAsking(config, moment, other, this.#requiredCompatibility)
      if (obstacle === null) candidates.push({ publicKey, personality, influence, taken: taken.has(publicKey) })
      else if (closest === null || distanceOf(obstacle) < distanceOf(closest))
        closest = { ...obstacle, agent: subjectOf(other) }
    }
    const best = this.allySearch.choose(moment, candidates, taken)
    this.#restrain('ally', best === null && moment.alliances.length === 0 ? closest : null)
    if (best === null) return []
    this.#proposedAt = moment.height
    this.#lastOfferHeight.set(best.candidate.publicKey, moment.height)
    this.#proposals.push(moment.height)
    this.#log(`Proposed an alliance (compatibility ${best.compatibility}, influence ${best.candidate.influence}).`)
    return [
      {
        kind: 'propose-alliance',
        members: [best.candidate.publicKey],
        purpose: 'blockProduction',
        label: '',
        terms: best.terms
      }
    ]
  }

  // ------------------------------------------------------------------------------------- conflicts

  /** Gives at most one opinion per height. */
  #judge({ social }: ProducerConfig, moment: SocialMoment): TransactionIntent[] {
    const intents = social.relationshipStrategy === 'hermit' ? [] : opinionIntents(moment).slice(0, 1)
    if (intents.length > 0) this.#log('Gave an opinion on a conflict.')
    return intents
  }

  // ----------------------------------------------------------------------------------------- memes

  /**
   * Creates a meme and, if the agent may propose the next block, attaches the meme to that block.
   */
  #attachMeme(
    config: ProducerConfig,
    moment: SocialMoment,
    random: SeededRandom,
    qualityOf: (draft: MemeDraft) => number | null
  ): TransactionIntent[] {
    // An agent with low influence creates a meme even if it is not a proposer. It broadcasts the
    // meme for the next proposer to include.
    const wanted = moment.hasTurn || moment.influence < config.social.influenceThreshold
    if (!config.meme.enabled || !wanted || moment.memePending || moment.height - this.#memeAt < MEME_INTERVAL_BLOCKS)
      return []
    const view: DraftContext = { moment, preferences: this.#preferences, random }
    const required = config.meme.qualityThreshold
    const tried: { draft: MemeDraft; found: number }[] = []
    const made = makeMeme(
      config.meme,
      this.#memeStrategy ?? config.meme.creationStrategy,
      this.#rewards(moment),
      view,
      draft => {
        const found = qualityOf(draft)
        if (found !== null) tried.push({ draft, found })
        return found
      }
    )
    const [best] = made === null ? tried.sort((a, b) => b.found - a.found) : []
    this.#restrain('meme', best === undefined ? null : { setting: 'meme_config.quality_threshold', ...best, required })
    if (made === null) return []
    this.#memeAt = moment.height
    this.#memes++
    this.#memeHistory = [...this.#memeHistory, { height: moment.height, strategy: made.strategy }].slice(
      -MAX_MEME_HISTORY
    )
    this.#log(`Made a meme (${made.strategy}, quality ${made.quality}, draft ${made.attempt}).`)
    // With backing, a meme earns tickets, so it must not wait until the agent wins a block.
    return [{ kind: 'meme', draft: made.draft, attach: moment.hasTurn && !made.isOpener && moment.backing === null }]
  }

  /**
   * Sums the reactions that each strategy's memes received. A history entry is matched to the
   * agent's first on-chain meme after the entry's height.
   */
  #rewards({ memes }: SocialMoment): Rewards {
    const rewards = noRewards()
    for (const { height, strategy } of this.#memeHistory) {
      const meme = memes.filter(other => other.mine && other.height > height).at(-1)
      rewards[strategy].memes++
      if (meme !== undefined)
        rewards[strategy].points += 2 * meme.reactions.love + meme.reactions.like - meme.reactions.dislike
    }
    return rewards
  }

  /** Reacts at most once per height: with backing to return favours, and otherwise to the newest unanswered meme. */
  #react({ social }: ProducerConfig, moment: SocialMoment): TransactionIntent[] {
    if (social.relationshipStrategy === 'hermit') return []
    if (moment.backing !== null) {
      const favour = chooseFavour(moment, moment.backing)
      return favour === null ? [] : [{ kind: 'react', ...favour }]
    }
    const meme = moment.memes.find(({ mine, answered, id }) => !mine && !answered && !this.#answered.has(id))
    if (meme === undefined) return []
    this.#markAnswered(meme.id)
    return [{ kind: 'react', meme: meme.id, reaction: reactionByTaste(moment, meme) }]
  }

  // ------------------------------------------------------------------------------------- influence

  #gesture({ social }: ProducerConfig, moment: SocialMoment): TransactionIntent[] {
    if (moment.height - this.#gestureAt < this.#gestureInterval) return []
    const gesture = chooseGesture(social.relationshipStrategy, moment, this.#gestures)
    if (gesture === null) return []
    this.#gestureAt = moment.height
    this.#gestures++
    return [{ kind: 'interact', ...gesture }]
  }

  #measure(moment: SocialMoment): void {
    const recent = (heights: readonly number[]): number[] =>
      heights.filter(height => height + EFFECTIVENESS_WINDOW_BLOCKS > moment.height)
    this.#proposals = recent(this.#proposals)
    this.#acceptances = recent(this.#acceptances)
    this.#trustHistory = [
      ...this.#trustHistory.filter(({ height }) => height + EFFECTIVENESS_WINDOW_BLOCKS > moment.height),
      { height: moment.height, trust: moment.meanTrust }
    ]
    this.#effectiveness = {
      meme: memeEffectiveness(moment),
      social: socialEffectiveness(moment, this.#proposals.length, this.#acceptances.length),
      relationship: moment.meanTrust - this.#trustHistory[0]!.trust
    }
  }

  /** While the agent's influence is below the threshold, adjusts its least effective behaviour. */
  #adjust(config: ProducerConfig, moment: SocialMoment): void {
    if (
      moment.influence >= config.social.influenceThreshold ||
      moment.height - this.#adjustedAt < ADJUSTMENT_INTERVAL_BLOCKS
    )
      return
    this.#adjustedAt = moment.height
    this.#adjustments++
    const reason = `Influence ${moment.influence} is below ${config.social.influenceThreshold}`
    switch (weakestArea(this.#effectiveness)) {
      case 'meme':
        this.#memeStrategy = 'adaptive'
        return this.#log(`${reason}: switched to the adaptive meme strategy.`)
      case 'social':
        this.#requiredCompatibility = Math.max(
          MIN_REQUIRED_COMPATIBILITY,
          this.#requiredCompatibility - COMPATIBILITY_STEP_PERMILLE
        )
        return this.#log(`${reason}: lowered the compatibility required of allies to ${this.#requiredCompatibility}.`)
      case 'relationship':
        this.#gestureInterval = Math.max(1, this.#gestureInterval - 1)
        return this.#log(`${reason}: interacting with other agents more often.`)
    }
  }

  status({ meme, social }: ProducerConfig): SocialStatus {
    return {
      influence: this.#influence,
      threshold: social.influenceThreshold,
      at: this.#height,
      effectiveness: this.#effectiveness,
      memeStrategy: this.#memeStrategy ?? meme.creationStrategy,
      asksOfAllies: this.#requiredCompatibility,
      gesturePause: this.#gestureInterval,
      preferences: this.#preferences,
      told: this.#logEntries,
      restraints: this.#restraints,
      counts: {
        memes: this.#memes,
        proposed: this.#proposals.length,
        accepted: this.#acceptances.length,
        gestures: this.#gestures,
        adjustments: this.#adjustments
      }
    }
  }
}
