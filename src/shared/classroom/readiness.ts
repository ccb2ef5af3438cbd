/**
 * Decides whether a class experiment can show its point with the students who vote now. The
 * teacher's screen uses it to warn in advance, and the host to declare a run inconclusive.
 */

/**
 * The faults that a teacher can demonstrate. `out` takes one node offline and `third` takes a third
 * of the nodes offline. `lie` makes a node equivocate by signing two blocks at the same height.
 * `campaign` causes no fault: in a room with backing, students compete for lent tickets (R22).
 */
export type ExperimentName = 'split' | 'out' | 'third' | 'slow' | 'pause' | 'lie' | 'campaign'

/**
 * Why an experiment cannot show its point:
 * - `paused`: the room finalises no blocks even without the fault.
 * - `too-few-voters`: the class needs more voting students.
 * - `voters-joining`: enough students are about to become validators.
 * - `seats-absent`: too many on the committee are absent, and their seats are not refilled yet.
 * - `no-turns`: the room's rules name no first proposer for the others to wait for.
 * - `no-vote`: a chosen student has no vote.
 * - `empty-half`: one half of a partition has no vote.
 * - `needs-anchor`: one half has a quorum, but the room's anchor is in neither half, as another server is.
 * - `quorum-kept`: the fault should break the quorum, but the others are still one.
 * - `quorum-lost`: the room should tolerate the fault, but the others do not form a quorum.
 */
export type Obstacle =
  | 'paused'
  | 'too-few-voters'
  | 'voters-joining'
  | 'seats-absent'
  | 'no-turns'
  | 'no-vote'
  | 'empty-half'
  | 'needs-anchor'
  | 'quorum-kept'
  | 'quorum-lost'

export interface Unready {
  obstacle: Obstacle
  /** How many more students with one vote each would remove the obstacle, or 0 if none would. */
  missingVoters: number
}

interface Voter {
  publicKey: string
  state: 'here' | 'asleep' | 'gone'
  votes: boolean
  weight?: number
  votesSoon?: boolean
  seatFrom?: number
  seatUntil?: number
}

/** The fields of the class's board that readiness depends on. */
export interface Electorate {
  pupils: readonly Voter[]
  /** The total voting weight, including the server's and that of absent validators. */
  voters: number
  /** The weight of the validators that are online but are not students, such as the server. */
  otherVotes?: number
  hasTurns?: boolean
  paused?: object | null
  /** Set if only a committee votes. More students then add no votes. */
  committee?: object
  anchor?: 'seated' | 'handed-over'
  /** The server's votes, if it joins a half of a split. */
  serverVotes?: number
}

/**
 * With the server, three students make the smallest validator set that tolerates a fault. In a
 * smaller room the server validates alone.
 */
export const MIN_VOTING_STUDENTS = 3
/** The most additional voters that are considered, which is twice a default committee. */
const MAX_MISSING_VOTERS = 64

/** Classes saved by older versions have no weights, and one vote per validator. */
export const weightOf = ({ votes, weight }: Pick<Voter, 'votes' | 'weight'>): number => weight ?? Number(votes)

const sum = (weights: readonly number[]): number => weights.reduce((total, weight) => total + weight, 0)
/** Repeats the rule of `worldState.ts`, so that the page does not load the state's code. */
const isQuorum = (weight: number, total: number): boolean => 3 * weight > 2 * total

/**
 * @param chosen the students that the teacher has selected, or the left half of a partition. If it
 *   is empty, the host chooses at random.
 * @returns null if the experiment is ready
 */
export function readinessOf(name: ExperimentName, room: Electorate, chosen: readonly string[] = []): Unready | null {
  const blocked = (obstacle: Obstacle | null): Unready | null => obstacle && { obstacle, missingVoters: 0 }
  if (room.paused != null) return blocked('paused')
  if (name === 'pause') return null
  const present = room.pupils.filter(({ state }) => state === 'here')
  const weights = present.map(weightOf).filter(weight => weight > 0)
  const isEnoughWith = (extra: number, total: number): boolean =>
    hasEnoughVoters(name, [...weights, ...new Array<number>(extra).fill(1)], room, total + extra)
  if (!isEnoughWith(0, room.voters)) {
    if (room.committee !== undefined) return blocked('seats-absent')
    const joining = present.filter(({ votesSoon }) => votesSoon === true).length
    for (let missingVoters = 0; missingVoters <= MAX_MISSING_VOTERS; missingVoters++)
      if (isEnoughWith(joining + missingVoters, lastingVotes(room)))
        return { obstacle: missingVoters === 0 ? 'voters-joining' : 'too-few-voters', missingVoters }
    return blocked('too-few-voters')
  }
  if (name === 'slow' && room.hasTurns === false) return blocked('no-turns')
  if (name === 'campaign') return null
  const chosenKeys = new Set(chosen)
  const targets = present.filter(({ publicKey }) => chosenKeys.has(publicKey))
  const isRandom = targets.length === 0 || name === 'lie' || (name === 'split' && targets.length === present.length)
  return isRandom ? null : blocked(obstacleOfChoice(name, targets.map(weightOf), sum(weights), room))
}

/**
 * Returns the total weight without the validators that are offline and not in the class, such as dismissed simulated
 * students. A set keeps them only until enough others can replace them, so nobody has to outvote them.
 */
const lastingVotes = ({ otherVotes, pupils, voters }: Electorate): number =>
  otherVotes === undefined ? voters : Math.min(voters, otherVotes + sum(pupils.map(weightOf)))

function hasEnoughVoters(name: ExperimentName, weights: number[], room: Electorate, total: number): boolean {
  const { otherVotes = 0, serverVotes = 0 } = room
  if (weights.length < MIN_VOTING_STUDENTS) return false
  const students = sum(weights)
  // The halves together must be a quorum. Otherwise the room would halt even if it were not split.
  if (name === 'split') return isQuorum(students + serverVotes, total)
  if (name === 'third') return !isQuorum(total - students, total)
  if (name === 'campaign') return isQuorum(students + otherVotes, total)
  return isQuorum(students + otherVotes - Math.min(...weights), total)
}

function obstacleOfChoice(name: ExperimentName, chosen: number[], students: number, room: Electorate): Obstacle | null {
  const weight = sum(chosen)
  if (name === 'split') {
    if (weight === 0 || weight === students) return 'empty-half'
    const hasQuorumHalf = isQuorum(Math.max(weight, students - weight), room.voters)
    return hasQuorumHalf && room.anchor === 'seated' ? 'needs-anchor' : null
  }
  if (weight === 0) return 'no-vote'
  if (name === 'third') return isQuorum(room.voters - weight, room.voters) ? 'quorum-kept' : null
  return isQuorum(students + (room.otherVotes ?? 0) - weight, room.voters) ? null : 'quorum-lost'
}

/** Whether the Byzantine experiment is running and waits for a student to volunteer. */
export const needsVolunteer = (board: {
  experiment: { name: ExperimentName; convicted?: number } | null
  pupils: readonly { part: string | null }[]
}): boolean =>
  board.experiment?.name === 'lie' &&
  (board.experiment.convicted ?? 0) === 0 &&
  !board.pupils.some(({ part }) => part === 'liar')
