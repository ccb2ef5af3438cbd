/**
 * Implements the relationship strategies as pure functions: whom an agent supports or opposes,
 * which offers it accepts and which alliances it leaves.
 */
import { ACCEPT_ABOVE, compatibility, PROPOSE_ABOVE } from '../allies'
import type { ProducerConfig, RelationshipStrategy } from '../config/config'
import type { Person, SeenAlliance, SocialMoment } from './view'

/** A reciprocal agent opposes an agent whose trust in it is below this value. */
const SLIGHTED = -100
/** A reciprocal agent leaves an alliance with an agent whose trust in it is below this value. */
const BETRAYED = -250

export interface Gesture {
  readonly to: string
  readonly what: 'support' | 'oppose'
}

const byKey = (moment: SocialMoment, key: string): Person | null => moment.people.find(({ publicKey }) => publicKey === key) ?? null

function most(people: readonly Person[], worth: (person: Person) => number): Person | null {
  return people.reduce<Person | null>((found, person) => (found === null || worth(person) > worth(found) ? person : found), null)
}

const allies = ({ alliances }: SocialMoment): Set<string> => new Set(alliances.filter(({ state }) => state === 'active').flatMap(({ others }) => others))

/**
 * Returns the agent's next gesture, or null if it has none to make.
 * @param gestureCount the number of gestures made so far, used to rotate through recipients
 */
export function gestureOf(strategy: RelationshipStrategy, moment: SocialMoment, turn: number): Gesture | null {
  const { people } = moment
  const friends = people.filter(({ publicKey }) => allies(moment).has(publicKey))
  const inTurn = (list: readonly Person[]): Person | null => list[turn % Math.max(1, list.length)] ?? null
  const say = (to: Person | null, what: Gesture['what']): Gesture | null => (to === null ? null : { to: to.publicKey, what })
  switch (strategy) {
    case 'reciprocal': {
      const enemy = most(people, ({ trustsMe }) => -trustsMe)
      if (enemy !== null && enemy.trustsMe < SLIGHTED) return say(enemy, 'oppose')
      const friend = most(people, ({ trustsMe, trusted }) => trustsMe - trusted)
      return friend !== null && friend.trustsMe > friend.trusted ? say(friend, 'support') : null
    }
    case 'cooperative':
      return say(inTurn(people), 'support')
    case 'opportunistic':
      return say(
        most(people, ({ influence }) => influence),
        'support'
      )
    case 'loyal':
      return say(inTurn(friends), 'support')
    case 'rival':
      return say(
        most(people, ({ influence }) => influence),
        'oppose'
      )
    case 'hermit':
      return null
  }
}

/**
 * Returns the compatibility, in permille, that an offer must exceed under this strategy. Infinity
 * means that no offer is accepted.
 */
function acceptsAbove(strategy: RelationshipStrategy): number {
  return {
    reciprocal: ACCEPT_ABOVE,
    cooperative: ACCEPT_ABOVE - 200,
    opportunistic: ACCEPT_ABOVE,
    loyal: ACCEPT_ABOVE,
    rival: PROPOSE_ABOVE,
    hermit: Infinity
  }[strategy]
}

/**
 * Returns true if the agent accepts the offer. An opportunistic agent accepts any proposer with
 * more influence than its own.
 */
export function accepts({ social }: ProducerConfig, moment: SocialMoment, { proposer }: SeenAlliance): boolean {
  const other = byKey(moment, proposer)
  if (!social.allianceFormation || other === null) return false
  if (social.relationshipStrategy === 'opportunistic' && other.influence > moment.influence) return true
  return compatibility(moment.personality, other.personality) > acceptsAbove(social.relationshipStrategy) && other.influence >= social.influenceThreshold
}

/**
 * Returns an active alliance that the agent wants to leave, or null. Only reciprocal and
 * opportunistic agents leave early.
 */
export function leaves(strategy: RelationshipStrategy, moment: SocialMoment): SeenAlliance | null {
  const active = moment.alliances.filter(({ state }) => state === 'active')
  const any = (bad: (person: Person) => boolean) =>
    active.find(({ others }) => others.some(key => byKey(moment, key) !== null && bad(byKey(moment, key)!))) ?? null
  switch (strategy) {
    case 'reciprocal':
      return any(({ trustsMe }) => trustsMe < BETRAYED)
    case 'opportunistic':
      return any(({ influence }) => 2 * influence < moment.influence)
    default:
      return null
  }
}
