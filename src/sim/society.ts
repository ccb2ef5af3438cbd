/**
 * Generates social transactions from each agent's personality, for a room that mixes the nine
 * personalities. The decisions use the same pure functions as the suggestions and reactions in a
 * tab. Only the kind of activity is random, weighted by the agent's traits.
 */
import { ACCEPT_ABOVE, compatibility, PROPOSE_ABOVE, suggestAllies } from '../agent/allies'
import type { Candidate } from '../agent/allies'
import { reactionTo } from '../agent/taste'
import { compareBytes, equalBytes, hexOf } from '../core/bytes'
import { AGENT_ACTIVE, ALLIANCE_ACTIVE, ALLIANCE_OFFERED, AlliancePayload, AllianceReferencePayload, ReactPayload, SocialPayload } from '../core/schema'
import type { AgentRecord } from '../core/schema'
import { influenceAt, memePlace, REACTIONS, recentMemes } from '../core/state/memes'
import { TX_ALLIANCE, TX_ALLIANCE_BREAK, TX_ALLIANCE_SIGN, TX_REACT, TX_SOCIAL } from '../core/state/transactions'
import { influenceOf, trustIn } from '../core/state/trust'
import type { WorldState } from '../core/state/worldState'
import type { Personality } from '../core/taste/personalities'
import type { Intent } from '../node/messages'
import { composed } from '../node/wishes/payloads'
import type { Random } from './random'
import { ownAlliances, publish } from './socialLoad'

/** Number of recent memes that an agent considers for a reaction. */
const MEMES_SEEN = 8
/** Probability that an agent with a high drama trait breaks an alliance when it causes drama. */
const FICKLE_MILLI = 150
/** Amount that a greedy agent pays to gain trust, in thousandths of a coin. */
const OFFER = 500n
/** Values of `SocialPayload.kind`. */
const [SUPPORT, OPPOSE, PAY] = [1, 2, 3]

/** Looks up an agent's personality by public key. Returns null for an unknown agent. */
export type PersonalityOf = (publicKey: Uint8Array) => Personality | null

interface Self {
  readonly random: Random
  readonly state: WorldState
  readonly place: number
  readonly record: AgentRecord
  readonly personality: Personality
  readonly personalityOf: PersonalityOf
}

/**
 * Picks a social action that fits the agent's personality.
 * @param self the agent's public key
 * @returns null if no action of the chosen kind is possible
 */
export function personalIntent(random: Random, state: WorldState, self: Uint8Array, personalityOf: PersonalityOf): Intent | null {
  const place = state.place(self)
  const personality = personalityOf(self)
  if (place === null || personality === null) return null
  const me: Self = { random, state, place, record: state.agentAt(place), personality, personalityOf }
  const { meme, alliance, drama } = me.personality.traits
  const answered = answer(me)
  if (answered !== null) return answered
  const turn = random.below(meme + alliance + drama + 300)
  if (turn < meme) return random.chance(500) ? publish(random, state, others(me)) : reaction(me)
  if (turn < meme + alliance) return proposal(me) ?? word(me)
  if (turn < meme + alliance + drama) return scene(me)
  return reaction(me)
}

const others = ({ state, record }: Self): Uint8Array[] =>
  state.agents().flatMap(({ publicKey, status }) => (status === AGENT_ACTIVE && !equalBytes(publicKey, record.publicKey) ? [publicKey] : []))

/** Accepts an open alliance offer if its proposer is compatible, and declines it otherwise. */
function answer({ random, state, record, personality, personalityOf }: Self): Intent | null {
  const open = ownAlliances(state, record.publicKey).filter(
    ({ status, id }) => status === ALLIANCE_OFFERED && !record.alliances.some(signed => equalBytes(signed, id))
  )
  if (open.length === 0) return null
  const { id, offer } = random.pick(open)
  const other = personalityOf(offer.proposer)
  const suits = other !== null && compatibility(personality, other) > ACCEPT_ABOVE
  return composed(suits ? TX_ALLIANCE_SIGN : TX_ALLIANCE_BREAK, AllianceReferencePayload, { alliance: id })
}

/** Proposes an alliance to the most compatible agent, on terms tailored to that agent. */
function proposal(self: Self): Intent | null {
  const { state, record, personality, personalityOf } = self
  const own = ownAlliances(state, record.publicKey).filter(({ status }) => status === ALLIANCE_OFFERED || status === ALLIANCE_ACTIVE)
  const candidates = others(self).flatMap((key): Candidate[] => {
    const theirs = personalityOf(key)
    const taken = own.some(({ offer }) => offer.members.some(member => equalBytes(member, key)))
    return theirs === null ? [] : [{ publicKey: hexOf(key), personality: theirs, influence: influenceOf(state, state.place(key)!, state.height), taken }]
  })
  const [best] = suggestAllies(personality, candidates, state.config.blockIntervalMs)
  if (best === undefined || best.compatibility <= PROPOSE_ABOVE) return null
  const partner = others(self).find(key => hexOf(key) === best.candidate.publicKey)!
  const { supportVote, exclusive, ...numbers } = best.terms
  const terms = { ...numbers, supportVote: supportVote ? 1 : 0, exclusive: exclusive ? 1 : 0 }
  return composed(TX_ALLIANCE, AlliancePayload, { purpose: 1, label: new Uint8Array(32), members: [record.publicKey, partner].sort(compareBytes), terms })
}

/** Reacts to the newest meme by another agent that this agent has not reacted to. */
function reaction({ state, place, record, personality }: Self): Intent | null {
  let seen = 0
  for (const meme of recentMemes(state)) {
    if (seen++ >= MEMES_SEEN) return null
    const at = memePlace(state, meme.id)
    if (equalBytes(meme.creator, record.publicKey) || at === null || influenceAt(state, at).reactions.some(({ agent }) => agent === place)) continue
    const trust = trustIn(state, place, state.place(meme.creator)!, state.height)
    const name = reactionTo(personality, { quality: meme.quality, relevance: meme.relevance, trust })
    return composed(TX_REACT, ReactPayload, { meme: meme.id, reaction: REACTIONS.find(row => row.name === name)!.number })
  }
  return null
}

function word({ random, state, record }: Self): Intent | null {
  const allies = ownAlliances(state, record.publicKey)
    .filter(({ status }) => status === ALLIANCE_ACTIVE)
    .flatMap(({ offer }) => offer.members.filter(member => !equalBytes(member, record.publicKey)))
  return allies.length === 0 ? null : composed(TX_SOCIAL, SocialPayload, { to: random.pick(allies), kind: SUPPORT, amount: 0n })
}

/**
 * A dramatic agent may break an alliance. Otherwise a greedy agent pays for trust, and any other
 * agent opposes the most influential one.
 */
function scene(self: Self): Intent | null {
  const { random, state, record, personality } = self
  const active = ownAlliances(state, record.publicKey).filter(({ status }) => status === ALLIANCE_ACTIVE)
  if (active.length > 0 && personality.traits.drama > 500 && random.chance(FICKLE_MILLI))
    return composed(TX_ALLIANCE_BREAK, AllianceReferencePayload, { alliance: random.pick(active).id })
  const everybody = others(self)
  if (everybody.length === 0) return null
  if (personality.type === 'greedy') return composed(TX_SOCIAL, SocialPayload, { to: random.pick(everybody), kind: PAY, amount: OFFER })
  const influence = (key: Uint8Array): number => influenceOf(state, state.place(key)!, state.height)
  const first = everybody.reduce((most, key) => (influence(key) > influence(most) ? key : most))
  return composed(TX_SOCIAL, SocialPayload, { to: first, kind: OPPOSE, amount: 0n })
}
