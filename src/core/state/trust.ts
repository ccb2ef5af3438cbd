/**
 * Tracks trust between agents and computes each agent's influence from it. Trust ranges from −1000
 * to 1000 and decays over time. It affects how agents score blocks, but never the weight of a
 * consensus vote.
 */
import { MAX_RELATIONS_PER_AGENT } from '../limits.ts'
import { ALLIANCE_ACTIVE, Relation, RelationList, TRUST_OFFSET } from '../schema.ts'
import type { AgentRecord } from '../schema.ts'
import type { MerkleNode } from '../encoding/ssz.ts'
import type { StateReader, StateEdit, WorldState } from './worldState.ts'

/** Trust decays by one step whenever the height reaches a multiple of this number. */
const DECAY_BLOCKS = 32
/** Each decay step removes 1/64 of the trust, rounded up so that it eventually reaches zero. */
const DECAY_DIVISOR = 64
/**
 * The number of decay steps after which even the maximum trust has reached zero. A test verifies
 * this number.
 */
export const DECAY_STEPS = 214
/**
 * The smallest magnitude of trust that is stored. If an update leaves one agent's trust in another
 * closer to zero than this, the relation is dropped.
 */
const MIN_STORED_TRUST = 16
/** The maximum magnitude of trust, positive or negative. */
const MAX_TRUST = 1000
const MAX_INFLUENCE = 1000
/**
 * How much more an agent's reputation counts towards its social influence for each active alliance,
 * in permille.
 */
const ALLIANCE_BONUS_PERMILLE = 50
/** The maximum influence that an agent can gain from its memes. */
const MAX_FAME = 300
/**
 * A meme's quality is divided by this number to get the fame that its creator gains. Fame adds to
 * an agent's social influence.
 */
const FAME_DIVISOR = 8
/** The half-life of the fame that an agent gains from its memes, in blocks. */
const FAME_HALF_LIFE_BLOCKS = 32

/**
 * The change in trust that each kind of interaction causes. A payment raises trust in proportion to
 * its amount, by at most `offerPaid`.
 */
export const TRUST_DELTA = {
  allianceFormed: 200,
  allianceHonoured: 50,
  allianceBroken: -400,
  support: 30,
  oppose: -30,
  love: 60,
  like: 30,
  dislike: -40,
  offerPaid: 200
} as const

/** Limits trust to the range −1000 to 1000. */
function clampTrust(trust: number): number {
  return Math.max(-MAX_TRUST, Math.min(MAX_TRUST, trust))
}

/**
 * Returns what remains at `height` of a trust value that was recorded at height `at`. Decay is
 * computed on read, so that no block has to update every relation in a large network.
 */
export function decayedTrust(trust: number, at: number, height: number): number {
  let steps = Math.floor(height / DECAY_BLOCKS) - Math.floor(at / DECAY_BLOCKS)
  if (steps >= DECAY_STEPS) return 0
  let size = Math.abs(trust)
  for (; steps > 0 && size > 0; steps--) size -= Math.ceil(size / DECAY_DIVISOR)
  return trust < 0 && size > 0 ? -size : size
}

function currentTrust(relation: Relation, height: number): number {
  return decayedTrust(relation.trust - TRUST_OFFSET, relation.at, height)
}

function relationsOf(state: StateReader, position: number): Relation[] {
  return state.view.social.relationships
    .getReadonly(position)
    .getAllReadonly()
    .map(relation => relation.toValue())
}

/** Returns how much the agent at registry position `from` trusts the agent at position `to`. */
export function trustIn(state: StateReader, from: number, to: number, height: number): number {
  const relation = relationsOf(state, to).find(other => other.from === from)
  return relation === undefined ? 0 : currentTrust(relation, height)
}

/**
 * Returns each agent's trust in the agent at `position`, as of `height`. Zero values are omitted,
 * and the list is ordered by the registry position of the trusting agent.
 */
export function incomingTrust(state: StateReader, position: number, height: number): IncomingTrust[] {
  return trustAsOf(relationsOf(state, position), height)
}

export interface IncomingTrust {
  /** The registry position of the trusting agent. */
  from: number
  trust: number
}

export function trustAsOf(relations: readonly Relation[], height: number): IncomingTrust[] {
  return relations
    .map(relation => ({ from: relation.from, trust: currentTrust(relation, height) }))
    .filter(({ trust }) => trust !== 0)
}

const decodedRelations = new WeakMap<MerkleNode, readonly Relation[]>()

/**
 * Returns the stored trust of other agents in the agent at `position`. The decoded list is cached
 * across states until one of its entries changes.
 */
export function cachedRelationsOf(state: WorldState, position: number): readonly Relation[] {
  const list = state.view.social.relationships.getReadonly(position)
  let relations = decodedRelations.get(list.node)
  if (relations === undefined) decodedRelations.set(list.node, (relations = relationsOf(state, position)))
  return relations
}

/**
 * Changes the trust of agent `from` in agent `to` by `change`. A relation weaker than
 * `MIN_STORED_TRUST` is dropped. If `to` already has the maximum number of relations, a stronger
 * new relation evicts the weakest one. Among equally weak relations, the one with the lowest
 * registry position is evicted.
 */
export function adjustTrust(edit: StateEdit, from: number, to: number, change: number, height: number): void {
  if (from === to || change === 0) return
  const list = edit.view.social.relationships.get(to)
  const known = relationsOf(edit, to)
  const position = known.findIndex(relation => relation.from >= from)
  const own = position >= 0 && known[position]!.from === from ? known[position]! : null
  const trust = clampTrust((own === null ? 0 : currentTrust(own, height)) + change)
  const relation: Relation = { from, trust: trust + TRUST_OFFSET, at: height }
  if (own !== null && Math.abs(trust) >= MIN_STORED_TRUST) {
    list.set(position, Relation.toViewDU(relation))
    return
  }
  const others = known.filter(other => other.from !== from)
  if (Math.abs(trust) < MIN_STORED_TRUST) {
    if (own !== null) write(edit, to, others)
    return
  }
  if (others.length >= MAX_RELATIONS_PER_AGENT) {
    const strength = (other: Relation): number => Math.abs(currentTrust(other, height))
    const weakest = others.reduce((weakestSoFar, other) =>
      strength(other) < strength(weakestSoFar) ? other : weakestSoFar
    )
    if (strength(weakest) >= Math.abs(trust)) return
    others.splice(others.indexOf(weakest), 1)
  }
  write(
    edit,
    to,
    [...others, relation].sort((a, b) => a.from - b.from)
  )
}

function write(edit: StateEdit, position: number, relations: Relation[]): void {
  edit.view.social.relationships.set(position, RelationList.toViewDU(relations))
}

/**
 * Sets the trust in a penalised agent to the minimum, for every agent that has a stored relation to
 * it.
 */
export function revokeAllTrust(edit: StateEdit, position: number, height: number): void {
  const relations = relationsOf(edit, position)
  if (relations.length > 0)
    write(
      edit,
      position,
      relations.map(({ from }) => ({ from, trust: TRUST_OFFSET - MAX_TRUST, at: height }))
    )
}

/**
 * Entry i approximates 65536 · 2^(−i/32), the fraction of fame that remains after i blocks, in
 * fixed point.
 */
const FAME_DECAY_FACTORS = [
  65536, 64132, 62757, 61413, 60097, 58809, 57549, 56316, 55108, 53928, 52772, 51641, 50535, 49452, 48392, 47356, 46340,
  45347, 44376, 43425, 42495, 41584, 40693, 39821, 38967, 38132, 37315, 36516, 35733, 34968, 34218, 33485
]

/**
 * Returns what remains at `height` of the fame (influence gained from memes) that was recorded at
 * height `at`.
 */
export function decayedFame(fame: number, at: number, height: number): number {
  const age = Math.max(0, height - at)
  const halvings = Math.floor(age / FAME_HALF_LIFE_BLOCKS)
  return halvings > 16
    ? 0
    : Math.floor((fame * FAME_DECAY_FACTORS[age % FAME_HALF_LIFE_BLOCKS]!) / 65536 / 2 ** halvings)
}

/** Returns the fame that a meme adds, before the limit. `boost` is an alliance's bonus in permille. */
export const fameGain = (quality: number, boost = 0): number =>
  Math.floor((quality * (1000 + boost)) / (1000 * FAME_DIVISOR))

/**
 * Returns the creator's fame after it publishes a meme of this quality.
 * @param boost the bonus from an alliance, in permille
 */
export function fameAfter(
  creator: AgentRecord,
  quality: number,
  boost: number,
  height: number
): { fame: number; fameAt: number } {
  const gain = fameGain(quality, boost)
  return { fame: Math.min(MAX_FAME, decayedFame(creator.fame, creator.fameAt, height) + gain), fameAt: height }
}

/** Returns the agent's alliances that are currently active. */
export function activeAlliances(state: StateReader, agent: AgentRecord) {
  return agent.alliances.flatMap(id => {
    const alliance = state.alliance(id)
    return alliance?.status === ALLIANCE_ACTIVE ? [alliance] : []
  })
}

/**
 * Returns an agent's social influence, from 0 to 1000. The agent's reputation is scaled by its
 * alliances and by other agents' trust in it. Its fame from memes is then added.
 */
export function influenceOf(state: StateReader, position: number, height: number): number {
  const agent = state.agentAt(position)
  return influenceParts(agent, incomingTrust(state, position, height), activeAlliances(state, agent).length, height)
    .influence
}

/**
 * The integer components of `influence = reputation · allied / 1000 · trusted / 1000 + fame`, which
 * is capped at 1000.
 */
export interface InfluenceParts {
  influence: number
  /** The agent's reputation, from 0 to 1000. */
  reputation: number
  /** The multiplier for alliances, in permille: 1000, plus a bonus for each active alliance. */
  allied: number
  /**
   * The mean trust of other agents in this agent, scaled to the range 0 to 1000. 500 is neutral.
   */
  trusted: number
  /** The fame from the agent's memes, after decay. */
  fame: number
}

/**
 * Computes influence from values that the caller has already read.
 * @param alliances the number of active alliances
 */
export function influenceParts(
  agent: AgentRecord,
  incoming: readonly IncomingTrust[],
  alliances: number,
  height: number
): InfluenceParts {
  const mean =
    incoming.length === 0 ? 0 : Math.trunc(incoming.reduce((sum, { trust }) => sum + trust, 0) / incoming.length)
  const { reputation } = agent
  const allied = 1000 + ALLIANCE_BONUS_PERMILLE * alliances
  const trusted = 500 + Math.trunc(mean / 2)
  const fame = decayedFame(agent.fame, agent.fameAt, height)
  const base = Math.floor((reputation * allied * trusted) / 1_000_000)
  return { influence: Math.min(MAX_INFLUENCE, base + fame), reputation, allied, trusted, fame }
}
