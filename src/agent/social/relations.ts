/**
 * Implements the relationship strategies as pure functions: whom an agent supports or opposes,
 * which offers it accepts and which alliances it leaves.
 */
import type { ReactionName } from '#shared/social/memes'
import { ACCEPT_ABOVE, compatibility, PROPOSE_ABOVE } from '../allies.ts'
import type { ProducerConfig, RelationshipStrategy } from '../config/config.ts'
import { reactionTo } from '../memeReaction.ts'
import type { Restraint } from './status.ts'
import type { OtherAgent, SeenAlliance, SeenMeme, SocialMoment } from './view.ts'

/**
 * An agent with the "reciprocal" strategy opposes another agent when the other agent's trust in it
 * falls below this value.
 */
const RETALIATE_BELOW_TRUST = -100
/**
 * An agent with the "reciprocal" strategy leaves an alliance when an ally's trust in it falls below
 * this value.
 */
const LEAVE_BELOW_TRUST = -250

export interface Gesture {
  readonly to: string
  readonly what: 'support' | 'oppose'
}

export const byKey = (moment: SocialMoment, key: string): OtherAgent | null =>
  moment.agents.find(({ publicKey }) => publicKey === key) ?? null

export const presentAgents = ({ agents }: SocialMoment): OtherAgent[] => agents.filter(({ online }) => online)

export const reactionByTaste = (moment: SocialMoment, meme: SeenMeme): ReactionName =>
  reactionTo(moment.personality, { ...meme, trust: byKey(moment, meme.creator)?.trusted ?? 0 })

function maxBy(agents: readonly OtherAgent[], score: (agent: OtherAgent) => number): OtherAgent | null {
  return agents.reduce<OtherAgent | null>(
    (found, agent) => (found === null || score(agent) > score(found) ? agent : found),
    null
  )
}

export const alliesOf = ({ alliances }: SocialMoment): Set<string> =>
  new Set(alliances.filter(({ state }) => state === 'active').flatMap(({ others }) => others))

/**
 * Returns the agent's next gesture (supporting or opposing another agent), or null if it has none
 * to make.
 * @param gestureCount the number of gestures made so far, used to rotate through recipients
 */
export function chooseGesture(
  strategy: RelationshipStrategy,
  moment: SocialMoment,
  gestureCount: number
): Gesture | null {
  const agents = presentAgents(moment)
  const friends = agents.filter(({ publicKey }) => alliesOf(moment).has(publicKey))
  const nextInRotation = (list: readonly OtherAgent[]): OtherAgent | null =>
    list[gestureCount % Math.max(1, list.length)] ?? null
  const gestureTo = (to: OtherAgent | null, what: Gesture['what']): Gesture | null =>
    to === null ? null : { to: to.publicKey, what }
  switch (strategy) {
    case 'reciprocal': {
      const enemy = maxBy(agents, ({ trustsMe }) => -trustsMe)
      if (enemy !== null && enemy.trustsMe < RETALIATE_BELOW_TRUST) return gestureTo(enemy, 'oppose')
      const friend = maxBy(agents, ({ trustsMe, trusted }) => trustsMe - trusted)
      return friend !== null && friend.trustsMe > friend.trusted ? gestureTo(friend, 'support') : null
    }
    case 'cooperative':
      return gestureTo(nextInRotation(agents), 'support')
    case 'opportunistic':
      return gestureTo(
        maxBy(agents, ({ influence }) => influence),
        'support'
      )
    case 'loyal':
      return gestureTo(nextInRotation(friends), 'support')
    case 'rival':
      return gestureTo(
        maxBy(agents, ({ influence }) => influence),
        'oppose'
      )
    case 'hermit':
      return null
  }
}

/**
 * Returns the personality compatibility, in permille, above which an agent with this strategy
 * accepts an alliance offer.
 */
function acceptsAbove(strategy: Exclude<RelationshipStrategy, 'hermit'>): number {
  return {
    reciprocal: ACCEPT_ABOVE,
    cooperative: ACCEPT_ABOVE - 200,
    opportunistic: ACCEPT_ABOVE,
    loyal: ACCEPT_ABOVE,
    rival: PROPOSE_ABOVE
  }[strategy]
}

/** The setting that rules an agent out as an ally, and by how much. */
export type Obstacle = Pick<Restraint, 'setting' | 'found' | 'required'>

const isTarget = ({ meme }: ProducerConfig, { personality: { type } }: OtherAgent): boolean =>
  type !== 'custom' && meme.targetPersonalities.includes(type)

/** An agent that the user has chosen by its personality need not be compatible as well. */
function shortfallOf(config: ProducerConfig, moment: SocialMoment, other: OtherAgent, above: number): Obstacle | null {
  const found = compatibility(moment.personality, other.personality)
  if (found <= above && !isTarget(config, other)) return { setting: 'personality', found, required: above + 1 }
  const required = config.social.influenceThreshold
  return other.influence < required
    ? { setting: 'social_config.influence_threshold', found: other.influence, required }
    : null
}

/**
 * Returns why the agent would not ask another for an alliance, or null if it would.
 * @param above the compatibility that a candidate must exceed
 */
export function obstacleToAsking(
  config: ProducerConfig,
  moment: SocialMoment,
  other: OtherAgent,
  above: number
): Obstacle | null {
  if (config.meme.targetPersonalities.length > 0 && !isTarget(config, other))
    return { setting: 'meme_config.target_personalities' }
  return shortfallOf(config, moment, other, above)
}

/**
 * Returns why the agent declines an offer from another, or null if it accepts. An opportunistic
 * agent accepts an offer from any agent that has more influence than itself.
 */
export function obstacleToAccepting(config: ProducerConfig, moment: SocialMoment, other: OtherAgent): Obstacle | null {
  const { allianceFormation, relationshipStrategy: strategy } = config.social
  if (!allianceFormation) return { setting: 'social_config.alliance_formation' }
  if (strategy === 'hermit') return { setting: 'social_config.relationship_strategy' }
  if (strategy === 'opportunistic' && other.influence > moment.influence) return null
  return shortfallOf(config, moment, other, acceptsAbove(strategy))
}

/**
 * Returns an active alliance that the agent wants to leave, or null. Only reciprocal and
 * opportunistic agents leave early.
 */
export function allianceToLeave(strategy: RelationshipStrategy, moment: SocialMoment): SeenAlliance | null {
  const active = moment.alliances.filter(({ state }) => state === 'active')
  const findAllianceWith = (isUnwanted: (agent: OtherAgent) => boolean) =>
    active.find(({ others }) => others.some(key => byKey(moment, key) !== null && isUnwanted(byKey(moment, key)!))) ??
    null
  switch (strategy) {
    case 'reciprocal':
      return findAllianceWith(({ trustsMe }) => trustsMe < LEAVE_BELOW_TRUST)
    case 'opportunistic':
      return findAllianceWith(({ influence }) => 2 * influence < moment.influence)
    default:
      return null
  }
}
