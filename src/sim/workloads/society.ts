/**
 * Generates social transactions for a simulated room whose agents have nine different
 * personalities. Each agent decides with the same pure functions that produce suggestions and
 * reactions in a tab. Only the kind of activity is random, weighted by the agent's traits.
 */
import { ACCEPT_ABOVE, compatibility, PROPOSE_ABOVE, suggestAllies } from '#agent/allies'
import type { Candidate } from '#agent/allies'
import { reactionTo } from '#agent/memeReaction'
import { compareBytes, equalBytes, cachedHex } from '#core/encoding/bytes'
import {
  AGENT_ACTIVE,
  ALLIANCE_ACTIVE,
  ALLIANCE_OFFERED,
  AlliancePayload,
  ReactPayload,
  SocialPayload
} from '#core/schema'
import type { AgentRecord } from '#core/schema'
import { influenceAt, memePosition, REACTIONS, recentMemes } from '#core/state/memes'
import { TX_ALLIANCE, TX_REACT, TX_SOCIAL } from '#core/transactions/dispatcher'
import { influenceOf, trustIn } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import type { Personality } from '#core/opinions/personalities'
import type { Intent } from '#node/base/messages'
import { memeFactsOf } from '#node/social/memeReactions'
import { composeIntent } from '#node/transactions/payloads'
import type { Random } from '../engine/random.ts'
import { activeAlliances, allianceAction, ownAlliances, randomMeme, unsignedOffers } from './socialLoad.ts'

/** Number of recent memes that an agent considers for a reaction. */
const MAX_MEMES_READ = 8
/**
 * The probability, in permille, that an agent's provocative action is to break an alliance. It
 * applies only to agents with a high `drama` trait.
 */
const ALLIANCE_BREAK_PERMILLE = 150
/** Amount that a greedy agent pays to gain trust, in thousandths of a coin. */
const TRUST_PAYMENT = 500n
/** Values of `SocialPayload.kind`. */
const [SUPPORT, OPPOSE, PAY] = [1, 2, 3]

/** Looks up an agent's personality by public key. Returns null for an unknown agent. */
export type PersonalityOf = (publicKey: Uint8Array) => Personality | null

interface Actor {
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
export function personalityIntent(
  random: Random,
  state: WorldState,
  self: Uint8Array,
  personalityOf: PersonalityOf
): Intent | null {
  const place = state.positionOf(self)
  const personality = personalityOf(self)
  if (place === null || personality === null) return null
  const me: Actor = { random, state, place, record: state.agentAt(place), personality, personalityOf }
  const { meme, alliance, drama } = me.personality.traits
  const answered = answerOffer(me)
  if (answered !== null) return answered
  const draw = random.below(meme + alliance + drama + 300)
  if (draw < meme) return random.chance(500) ? randomMeme(random, state, others(me)) : reactToMeme(me)
  if (draw < meme + alliance) return proposeAlliance(me) ?? supportAlly(me)
  if (draw < meme + alliance + drama) return causeDrama(me)
  return reactToMeme(me)
}

const others = ({ state, record }: Actor): Uint8Array[] =>
  state
    .agents()
    .flatMap(({ publicKey, status }) =>
      status === AGENT_ACTIVE && !equalBytes(publicKey, record.publicKey) ? [publicKey] : []
    )

/** Accepts an open alliance offer if its proposer is compatible, and declines it otherwise. */
function answerOffer({ random, state, record, personality, personalityOf }: Actor): Intent | null {
  const open = unsignedOffers(state, record.publicKey)
  if (open.length === 0) return null
  const alliance = random.pick(open)
  const other = personalityOf(alliance.offer.proposer)
  const isCompatible = other !== null && compatibility(personality, other) > ACCEPT_ABOVE
  return allianceAction(isCompatible ? 'sign' : 'break', alliance)
}

/** Proposes an alliance to the most compatible agent, on terms tailored to that agent. */
function proposeAlliance(self: Actor): Intent | null {
  const { state, record, personality, personalityOf } = self
  const own = ownAlliances(state, record.publicKey).filter(
    ({ status }) => status === ALLIANCE_OFFERED || status === ALLIANCE_ACTIVE
  )
  const candidates = others(self).flatMap((key): Candidate[] => {
    const theirs = personalityOf(key)
    const taken = own.some(({ offer }) => offer.members.some(member => equalBytes(member, key)))
    return theirs === null
      ? []
      : [
          {
            publicKey: cachedHex(key),
            personality: theirs,
            influence: influenceOf(state, state.positionOf(key)!, state.height),
            taken
          }
        ]
  })
  const [best] = suggestAllies(personality, candidates, state.config.blockIntervalMs)
  if (best === undefined || best.compatibility <= PROPOSE_ABOVE) return null
  const partner = others(self).find(key => cachedHex(key) === best.candidate.publicKey)!
  const { supportVote, exclusive, ...numbers } = best.terms
  const terms = { ...numbers, supportVote: supportVote ? 1 : 0, exclusive: exclusive ? 1 : 0 }
  return composeIntent(TX_ALLIANCE, AlliancePayload, {
    purpose: 1,
    label: new Uint8Array(32),
    members: [record.publicKey, partner].sort(compareBytes),
    terms
  })
}

/** Reacts to the newest meme by another agent that this agent has not reacted to. */
function reactToMeme({ state, place, record, personality }: Actor): Intent | null {
  let seen = 0
  for (const meme of recentMemes(state)) {
    if (seen++ >= MAX_MEMES_READ) return null
    const at = memePosition(state, meme.id)
    if (
      equalBytes(meme.creator, record.publicKey) ||
      at === null ||
      influenceAt(state, at).reactions.some(({ agent }) => agent === place)
    )
      continue
    const trust = trustIn(state, place, state.positionOf(meme.creator)!, state.height)
    const name = reactionTo(personality, { ...memeFactsOf(meme, record.publicKey), trust })
    return composeIntent(TX_REACT, ReactPayload, {
      meme: meme.id,
      reaction: REACTIONS.find(row => row.name === name)!.number
    })
  }
  return null
}

function supportAlly({ random, state, record }: Actor): Intent | null {
  const allies = activeAlliances(state, record.publicKey).flatMap(({ offer }) =>
    offer.members.filter(member => !equalBytes(member, record.publicKey))
  )
  return allies.length === 0
    ? null
    : composeIntent(TX_SOCIAL, SocialPayload, { to: random.pick(allies), kind: SUPPORT, amount: 0n })
}

/**
 * Picks an action that stirs up the room. An agent with a high `drama` trait may break an alliance.
 * Otherwise a greedy agent pays for trust, and any other agent opposes the most influential one.
 */
function causeDrama(self: Actor): Intent | null {
  const { random, state, record, personality } = self
  const active = activeAlliances(state, record.publicKey)
  if (active.length > 0 && personality.traits.drama > 500 && random.chance(ALLIANCE_BREAK_PERMILLE))
    return allianceAction('break', random.pick(active))
  const candidates = others(self)
  if (candidates.length === 0) return null
  if (personality.type === 'greedy')
    return composeIntent(TX_SOCIAL, SocialPayload, { to: random.pick(candidates), kind: PAY, amount: TRUST_PAYMENT })
  const influence = (key: Uint8Array): number => influenceOf(state, state.positionOf(key)!, state.height)
  const mostInfluential = candidates.reduce((leader, key) => (influence(key) > influence(leader) ? key : leader))
  return composeIntent(TX_SOCIAL, SocialPayload, { to: mostInfluential, kind: OPPOSE, amount: 0n })
}
