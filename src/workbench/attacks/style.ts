/**
 * Faults everywhere would only stop a protocol. Each run therefore picks a few kinds of fault and a
 * few moments for each, and uses no others (swarm testing: Groce and others, ISSTA 2012).
 * All chances are in permille.
 */
import type { Plan } from './plan'

/** The typical lengths of a fault, from less than a usual timeout to several. */
const FAULT_TIMES_MS = [300, 1000, 3000]
/** The times above suit waits up to this long. Some runs stretch them for a protocol with longer ones. */
const USUAL_WAIT_MS = 1000
/** Nodes with usual timeouts now and then need this long to recover, for example after split votes. */
const USUAL_RECOVERY_MS = 4000

/** How often a run cuts one node off and lets its last messages reach it late, by goal. */
const STRAND_CHANCE = { value: 20, log: 50, store: 130 }

/** What the earlier runs of a search have shown. */
export interface Observations {
  /** When the protocol first decides on a good network. */
  firstDecisionAt: number
  /** Its longest timer on a good network. */
  longestTimerMs: number
  /** The longest that it has taken to terminate on a stable network, however it measures time. */
  longestRecoveryMs: number
  /** Whether the search can afford a run that is much longer than the protocol's timers call for. */
  canAffordLongRun: boolean
  /** The types of message that it sends. */
  types: Set<string>
  /** Those in which a value is first proposed on a good network. */
  proposals: string[]
  /** See rounds.ts. */
  roundKey: string
}

export type Reaction =
  | 'partition'
  | 'depose'
  | 'strand'
  | 'link'
  | 'hold'
  | 'overtake'
  | 'duplicate'
  | 'alter'
  | 'restart'
  | 'crash'

export interface Style {
  roundKey: string
  reactions: Set<Reaction>
  /** The chance of each reaction at each kind of moment, drawn when it is first needed. */
  chances: Map<string, number>
  /** A focused run gives each kind of fault one or two moments in advance, and no others. */
  isFocused: boolean
  /** After an opening, the twins may send this many types of message as they are, and alter the next. */
  typesBeforeLie: number | null
  /** The factor for all times, so that a long wait cannot hide a bug. */
  stretch: number
  /** Whether it is stretched to outlast a slow recovery. */
  isLong: boolean
  faultMs: number
  loses: number
  releasesLate: number
  isolates: number
  waits: number
  /** The chance that a deposed node also restarts, or crashes permanently. */
  stopsDeposed: number
  /** Whether a node is deposed at the first message of its wave that has a new value, instead of the very first. */
  awaitsValue: boolean
}

/** @param tries how often to try for at least one reaction */
export function drawStyle(plan: Plan, observations: Observations, isContinued: boolean, tries: number): Style {
  const { random, attacks, canHold, settings } = plan
  const isCrashModel = settings.model === 'crash'
  const offers: [Reaction, isAllowed: boolean, chance: number][] = [
    ['partition', canHold, isCrashModel || !isContinued ? 450 : 200],
    ['link', canHold, isCrashModel ? 250 : 100],
    ['hold', canHold, isCrashModel || isContinued ? 300 : 700],
    ['overtake', attacks.includes('delay'), isCrashModel ? 250 : 100],
    ['duplicate', attacks.includes('duplicate'), 500],
    ['alter', attacks.includes('alter') && plan.byzantine.length > 0, !isContinued ? 300 : 800],
    ['restart', attacks.includes('restart'), 400],
    ['crash', attacks.includes('crash'), 100]
  ]
  const reactions = new Set<Reaction>()
  const { proposals } = observations
  const types = [...observations.types]
  // One leader after another is cut off, which other faults would mostly disturb.
  const deposes = canHold && tries > 1 && types.length > 0 && random.chance(settings.goal === 'value' ? 50 : 300)
  const strands =
    !deposes &&
    attacks.includes('delay') &&
    tries > 1 &&
    types.length > 0 &&
    random.chance(STRAND_CHANCE[settings.goal])
  if (strands) reactions.add('strand')
  for (let count = deposes ? tries - random.below(2) : 0; count < tries && reactions.size === 0; count++)
    for (const [reaction, isAllowed, chance] of offers) if (isAllowed && random.chance(chance)) reactions.add(reaction)
  // A few nodes that decide one value send so little that each message can have a fate of its own.
  const scatters =
    !deposes &&
    !strands &&
    canHold &&
    tries > 1 &&
    random.chance(isCrashModel ? (settings.goal === 'value' ? 400 : 150) : 80)
  if (scatters) for (const reaction of ['partition', 'link', 'hold'] as const) reactions.delete(reaction)
  if (scatters) reactions.add('overtake')
  if (deposes) reactions.add('depose').delete('partition')

  const isFocused = deposes || strands || (types.length > 0 && random.chance(!isContinued ? 500 : 800))
  const chances = new Map<string, number>()
  let typesBeforeLie = null
  for (const reaction of isFocused ? reactions : [])
    if (reaction === 'alter' && isContinued) typesBeforeLie = random.pick([0, 1, 1, 1, 2, 3])
    else if (reaction === 'depose' || reaction === 'strand')
      chances.set(
        `${reaction} ${random.pick(proposals.length > 0 && random.chance(850) ? proposals : types)}`,
        random.pick(deposes ? [500, 1000] : [100, 300])
      )
    else
      do chances.set(`${reaction} ${random.pick(types)}`, random.pick([700, 1000]))
      while (random.chance(reaction === 'hold' || reaction === 'duplicate' ? 500 : 100))

  if (scatters) for (const type of types) chances.set(`overtake ${type}`, random.pick([400, 1000]))

  const { longestTimerMs, longestRecoveryMs } = observations
  const hasLongRecovery =
    observations.canAffordLongRun &&
    longestRecoveryMs > Math.max(USUAL_RECOVERY_MS, longestTimerMs) &&
    random.chance(300)
  const waitMs = hasLongRecovery ? longestRecoveryMs : random.chance(500) ? longestTimerMs : 0
  const stretch = Math.max(1, Math.ceil(waitMs / USUAL_WAIT_MS))
  return {
    roundKey: observations.roundKey,
    reactions,
    chances,
    isFocused,
    typesBeforeLie,
    stretch,
    isLong: hasLongRecovery,
    faultMs: stretch * random.pick(FAULT_TIMES_MS),
    loses: attacks.includes('loss') ? (attacks.includes('delay') ? random.pick([0, 500, 1000, 1000]) : 1000) : 0,
    releasesLate: random.pick([100, 500, 900]),
    isolates: random.pick(
      isCrashModel && deposes ? [0, 300, 1000] : isCrashModel || deposes ? [300, 1000, 1000] : [0, 300, 1000]
    ),
    waits: random.pick([0, 500]),
    stopsDeposed: deposes && isCrashModel ? random.pick([0, 0, 0, 900]) : 0,
    awaitsValue: deposes && random.chance(300)
  }
}
