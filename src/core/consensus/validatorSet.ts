/**
 * Selects the validator sets (R9). The agent registry at the last block of epoch e decides the set
 * of epoch e + 1 + `lookahead`. Every node therefore knows a set well before it takes effect.
 * A set of two or three tolerates no Byzantine member (f = 0) and halts when a single tab closes.
 * The longest-registered live member therefore validates alone until `minCommittee` members are
 * present, and from then on all of them vote, until they outnumber the seats (committee.ts).
 */
import { compareBytes, equalBytes, toHex } from '../encoding/bytes.ts'
import { MAX_VALIDATORS } from '../limits.ts'
import { weighByRegisteredSpace } from '../oldRules/registeredSpace.ts'
import type { AgentRecord, Genesis, Plot, ValidatorEntry } from '../schema.ts'
import { votingPower } from '../state/stake.ts'

/** Every registered agent has weight 1. */
export const MEMBERSHIP_OPEN = 1
/**
 * Only the agents in the genesis and those invited by the room's administrator are members. Each
 * member has weight 1.
 */
export const MEMBERSHIP_INVITED = 2
/**
 * An agent's weight depends on the size class (tier) of its deposit, once the deposit is old enough
 * to count.
 */
export const MEMBERSHIP_STAKE = 3
/** An agent's voting weight is the disk space that it has recently proved. */
export const MEMBERSHIP_SPACE = 4
export const MEMBERSHIPS: readonly number[] = [MEMBERSHIP_OPEN, MEMBERSHIP_INVITED, MEMBERSHIP_STAKE, MEMBERSHIP_SPACE]

/** The number of blocks before a new deposit or newly registered disk space adds voting weight. */
export const STAKE_MATURITY_BLOCKS = 16

/**
 * The number of plot pages that each agent has recently proved to store, by public key (hex).
 * `proved` is null until enough proofs exist.
 */
interface ProvedSpace {
  readonly proved: ReadonlyMap<string, number> | null
}

/** The disk space from which voting weights are computed. Rooms of rules 3 to 5 have only their registered plots. */
export type Space = ProvedSpace | readonly Plot[]

const isProved = (space: Space): space is ProvedSpace => 'proved' in space

export type CommitteeRules = Pick<Genesis, 'minCommittee' | 'membership'>

/** Returns the epoch of a height. Heights 1 to `epochLength` form epoch 0. */
export function epochOf(height: number, epochLength: number): number {
  return height === 0 ? 0 : Math.floor((height - 1) / epochLength)
}

export function isLastOfEpoch(height: number, epochLength: number): boolean {
  return height > 0 && height % epochLength === 0
}

/**
 * Returns the last height at which an agent may still vote if it left at height `leftAt`. The
 * validator sets up to the returned height were decided before the agent left (R9).
 */
export function lastVoteHeight(
  leftAt: number,
  { epochLength, lookahead }: Pick<Genesis, 'epochLength' | 'lookahead'>
): number {
  return (epochOf(leftAt, epochLength) + lookahead + 1) * epochLength
}

function bySeniority(a: AgentRecord, b: AgentRecord): number {
  return a.registeredAt - b.registeredAt || compareBytes(a.publicKey, b.publicKey)
}

/**
 * Returns whether a deposit or a registration of disk space is old enough to count at `height`.
 * Those made in the genesis always count.
 */
export function hasMatured(since: number, height: number): boolean {
  return since === 0 || since + STAKE_MATURITY_BLOCKS <= height
}

/**
 * Returns the agents that have voting weight under the room's membership rule, whether or not they
 * are live.
 * @param height The height of the block whose registry is being read.
 */
export function agentsWithWeight(
  agents: readonly AgentRecord[],
  space: Space,
  height: number,
  membership: number
): { agent: AgentRecord; weight: number }[] {
  const weighBy = (weightOf: (agent: AgentRecord) => number) =>
    agents.map(agent => ({ agent, weight: weightOf(agent) })).filter(({ weight }) => weight > 0)
  if (membership === MEMBERSHIP_STAKE)
    return weighBy(agent => (hasMatured(agent.depositedAt, height) ? votingPower(agent.deposit) : 0))
  if (membership !== MEMBERSHIP_SPACE) return weighBy(() => 1)
  const isMature = (plot: Plot): boolean => hasMatured(plot.registeredAt, height)
  if (!isProved(space)) return weighByRegisteredSpace(agents, space.filter(isMature))
  const { proved } = space
  // Until enough disk space has been proved, the genesis members vote with equal weight.
  if (proved === null) return weighBy(agent => Number(agent.registeredAt === 0))
  return weighBy(agent => proved.get(toHex(agent.publicKey)) ?? 0)
}

/**
 * Selects the members of a future validator set. If fewer than `minCommittee` present agents have
 * voting weight, it returns `last`, provided that one of its members is present. A departure
 * therefore does not leave one agent to decide alone. Failing that, it returns only the first
 * agent.
 * @param present The agents that are currently live.
 * @param height The height of the block whose registry is being read.
 * @param last The previous set, or null if it must not be reused.
 * @returns At most MAX_VALIDATORS entries, longest-registered first. If weight comes from proved
 *   disk space, the largest come first. If the result is empty, the caller reuses the old set.
 */
export function selectCommittee(
  present: readonly AgentRecord[],
  space: Space,
  height: number,
  rules: CommitteeRules,
  last: readonly ValidatorEntry[] | null = null
): readonly ValidatorEntry[] {
  // If voting weight comes from proved disk space, select the owners with the most disk space
  // first. Otherwise small owners that joined early could fill the validator set and keep large
  // owners out.
  const isBySize = rules.membership === MEMBERSHIP_SPACE && isProved(space)
  const alive = agentsWithWeight(present, space, height, rules.membership).sort(
    (a, b) => (isBySize ? b.weight - a.weight : 0) || bySeniority(a.agent, b.agent)
  )
  const members = alive.map(({ agent, weight }) => ({ publicKey: agent.publicKey, weight }))
  if (members.length >= rules.minCommittee) return members.slice(0, MAX_VALIDATORS)
  const hasPresentMember =
    last?.some(({ publicKey }) => present.some(agent => equalBytes(agent.publicKey, publicKey))) === true
  return hasPresentMember ? last : members.slice(0, 1)
}
