/**
 * Faults everywhere would only stop a protocol. Each run therefore picks a few kinds of fault and a
 * few moments for each, and uses no others (swarm testing: Groce and others, ISSTA 2012).
 * All chances are in permille.
 */
import type { Plan } from './plan.ts'

/** The typical lengths of a fault, from less than a usual timeout to several. */
const FAULT_TIMES_MS = [300, 1000, 3000]
/** The times above suit waits up to this long. Some runs stretch them for a protocol with longer ones. */
const USUAL_WAIT_MS = 1000
/** Nodes with usual timeouts now and then need this long to recover, for example after split votes. */
const USUAL_RECOVERY_MS = 4000

/** How often a run cuts one node off and lets its last messages reach it late, by goal. */
const STRAGGLE_CHANCE = { value: 20, log: 50, store: 130 }
/** How often it cuts off one leader after another, by goal. Other faults would mostly disturb that. */
const DEPOSE_CHANCE = { value: 50, log: 300, store: 300 }
/** How often it reorders single messages of every type. A few nodes that decide one value send little enough. */
const SHUFFLE_CHANCE = { value: 400, log: 150, store: 150, byzantine: 80 }
/** The chances that a run is focused, and that it then aims at proposals, or at one more type of message. */
const FOCUS_CHANCE = { newRun: 500, afterPrefix: 800, proposal: 850, moreTypes: 100, moreHeldOrCopied: 500 }
/** The chances that faults outlast the longest recovery or else the longest timer, and that deposing awaits a value. */
const WAIT_CHANCE = { recovery: 300, timer: 500, value: 300 }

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

type NetworkReaction = 'partition' | 'depose' | 'straggle' | 'link' | 'hold' | 'reorder' | 'duplicate'
export type Reaction = NetworkReaction | 'alter' | 'restart' | 'crash'

export interface Style {
  roundKey: string
  reactions: Set<Reaction>
  /** The chance of each reaction at each kind of moment, drawn when it is first needed. */
  chances: Map<string, number>
  /** A focused run gives each kind of fault one or two moments in advance, and no others. */
  isFocused: boolean
  /** After a prefix, the twins may send this many types of message as they are, and alter the next. */
  typesBeforeLie: number | null
  /** The factor for all times, so that a long wait cannot hide a bug. */
  stretch: number
  /** Whether it is stretched to outlast a slow recovery. */
  isLong: boolean
  faultMs: number
  lossChance: number
  lateReleaseChance: number
  isolationChance: number
  waitChance: number
  /** The chance that a deposed node also restarts, or crashes permanently. */
  stopChance: number
  /** Whether a node is deposed at the first message of its phase that has a new value, instead of the very first. */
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
    ['reorder', attacks.includes('delay'), isCrashModel ? 250 : 100],
    ['duplicate', attacks.includes('duplicate'), 500],
    ['alter', attacks.includes('alter') && plan.byzantine.length > 0, !isContinued ? 300 : 800],
    ['restart', attacks.includes('restart'), 400],
    ['crash', attacks.includes('crash'), 100]
  ]
  const reactions = new Set<Reaction>()
  const { proposals } = observations
  const types = [...observations.types]
  const canSpecialise = tries > 1 && types.length > 0
  const deposes = canHold && canSpecialise && random.chance(DEPOSE_CHANCE[settings.goal])
  const straggles =
    !deposes && attacks.includes('delay') && canSpecialise && random.chance(STRAGGLE_CHANCE[settings.goal])
  if (straggles) reactions.add('straggle')
  for (let count = deposes ? tries - random.below(2) : 0; count < tries && reactions.size === 0; count++)
    for (const [reaction, isAllowed, chance] of offers) if (isAllowed && random.chance(chance)) reactions.add(reaction)
  const shuffleChance = SHUFFLE_CHANCE[isCrashModel ? settings.goal : 'byzantine']
  const shuffles = !deposes && !straggles && canHold && tries > 1 && random.chance(shuffleChance)
  if (shuffles) for (const reaction of ['partition', 'link', 'hold'] as const) reactions.delete(reaction)
  if (shuffles) reactions.add('reorder')
  if (deposes) reactions.add('depose').delete('partition')

  const focusChance = isContinued ? FOCUS_CHANCE.afterPrefix : FOCUS_CHANCE.newRun
  const isFocused = deposes || straggles || (types.length > 0 && random.chance(focusChance))
  const chances = new Map<string, number>()
  let typesBeforeLie = null
  for (const reaction of isFocused ? reactions : [])
    if (reaction === 'alter' && isContinued) typesBeforeLie = random.pick([0, 1, 1, 1, 2, 3])
    else if (reaction === 'depose' || reaction === 'straggle')
      chances.set(
        `${reaction} ${random.pick(proposals.length > 0 && random.chance(FOCUS_CHANCE.proposal) ? proposals : types)}`,
        random.pick(deposes ? [500, 1000] : [100, 300])
      )
    else
      do chances.set(`${reaction} ${random.pick(types)}`, random.pick([700, 1000]))
      while (
        random.chance(FOCUS_CHANCE[reaction === 'hold' || reaction === 'duplicate' ? 'moreHeldOrCopied' : 'moreTypes'])
      )

  if (shuffles) for (const type of types) chances.set(`reorder ${type}`, random.pick([400, 1000]))

  const { longestTimerMs, longestRecoveryMs, canAffordLongRun, roundKey } = observations
  const isSlowToRecover = longestRecoveryMs > Math.max(USUAL_RECOVERY_MS, longestTimerMs)
  const isLong = canAffordLongRun && isSlowToRecover && random.chance(WAIT_CHANCE.recovery)
  const waitMs = isLong ? longestRecoveryMs : random.chance(WAIT_CHANCE.timer) ? longestTimerMs : 0
  const stretch = Math.max(1, Math.ceil(waitMs / USUAL_WAIT_MS))
  return {
    roundKey,
    reactions,
    chances,
    isFocused,
    typesBeforeLie,
    stretch,
    isLong,
    faultMs: stretch * random.pick(FAULT_TIMES_MS),
    lossChance: attacks.includes('loss') ? (attacks.includes('delay') ? random.pick([0, 500, 1000, 1000]) : 1000) : 0,
    lateReleaseChance: random.pick([100, 500, 900]),
    isolationChance: random.pick(isCrashModel === deposes ? [0, 300, 1000] : [300, 1000, 1000]),
    waitChance: random.pick([0, 500]),
    stopChance: deposes && isCrashModel ? random.pick([0, 0, 0, 900]) : 0,
    awaitsValue: deposes && random.chance(WAIT_CHANCE.value)
  }
}
