/** The faults that a run gets in advance, because they depend on no particular moment. Chances are in permille. */
import { WORKBENCH_LIMITS, type Attack } from '#shared/workbench/workbench'
import type { Condition } from '../conditions.ts'
import { idsOf, sample, type Plan } from './plan.ts'
import type { Reaction } from './style.ts'

/**
 * The lengths of a fault that no protocol can outwait. The first exceeds the time in which nodes must
 * get over a crash, which they cannot tell from it. The second exceeds the longest timer.
 */
const OUTLASTING_MS = [WORKBENCH_LIMITS.terminationMs + 10_000, 1_100_000_000]
/** During such a fault, a log gets this long to grow before all messages stop, so that it stays within the limits. */
const GROWTH_MS = 2000
/** The chances that such a fault has the greater length, delays instead of losing, and cuts both directions. */
const CUT_CHANCE = { longest: 250, delays: 500, partition: 600 }
/** What misbehaviour covers: all messages of the twins, several types and then each one, and all honest receivers. */
const SCOPE_CHANCE = { silentTwins: 500, severalTypes: 500, eachType: 700, allHonest: 300 }
/** The chances of altering instead of omitting, of omitting all types, and of changing all Byzantine instances' code. */
const BYZANTINE_CHANCE = { alter: 400, omitAll: 200, mutateAll: 600 }
/** The chance that a run has drifting clocks, and their speeds. */
const DRIFT = { chance: 500, percents: [25, 50, 200, 400] }

/** Cuts some nodes off from `at`, for longer than they can wait. A complete cut is in both directions, and lasts longest. */
export function outlast(plan: Plan, at: number, side: number[], isComplete = false): void {
  const { random, everyone } = plan
  const until = at + OUTLASTING_MS[isComplete || random.chance(CUT_CHANCE.longest) ? 1 : 0]!
  const releaseAt = plan.attacks.includes('delay') && random.chance(CUT_CHANCE.delays) ? until : plan.releaseAt(until)
  const others = plan.except(side)
  if (isComplete || random.chance(CUT_CHANCE.partition)) plan.add({ kind: 'partition', side, at, until, releaseAt })
  else plan.add({ kind: 'hold', type: null, from: side, to: plan.subset(others), at, until, releaseAt })
  if (plan.settings.goal !== 'value')
    plan.add({ kind: 'hold', type: null, from: everyone, to: everyone, at: at + GROWTH_MS, until, releaseAt })
}

/** Makes the Byzantine nodes omit or alter some messages from `at`, however long the network has been stable. */
export function keepMisbehaving(plan: Plan, at: number, types: readonly string[]): void {
  const { random, byzantine, instances, settings } = plan
  const honest = plan.except(byzantine)
  // With one voice, a Byzantine node does not undo its own omissions.
  const halves = byzantine.filter(each => each >= settings.nodes)
  const endless = { at, until: null, releaseAt: null }
  if (random.chance(SCOPE_CHANCE.silentTwins))
    plan.add({ kind: 'hold', type: null, from: halves, to: instances, ...endless })
  const isSeveral = random.chance(SCOPE_CHANCE.severalTypes)
  for (const type of isSeveral ? types.filter(() => random.chance(SCOPE_CHANCE.eachType)) : [random.pick(types)]) {
    const ends = { from: byzantine, to: random.chance(SCOPE_CHANCE.allHonest) ? honest : plan.subset(honest) }
    if (plan.attacks.includes('alter') && random.chance(BYZANTINE_CHANCE.alter))
      plan.add({ kind: 'alter', type, ...ends, at, until: null, variant: random.below(1_000_000) })
    else plan.add({ kind: 'hold', type: random.chance(BYZANTINE_CHANCE.omitAll) ? null : type, ...ends, ...endless })
  }
}

export function mutate(plan: Plan, at: number, until: number, { line, index }: Condition): void {
  const from = plan.random.chance(BYZANTINE_CHANCE.mutateAll) ? plan.byzantine : plan.subset(plan.byzantine)
  plan.add({ kind: 'mutate', from, at, until, line, index })
}

/** The attacks that neither the nemesis nor the choice of twins makes. */
type StandingAttack = Exclude<Attack, Reaction | 'delay' | 'loss' | 'twins'>

/** Each generator is called once in a run that may use its attack, with the period of that run's faults. */
export const STANDING_FAULTS: Record<StandingAttack, (plan: Plan, since: number, until: number) => void> = {
  drift(plan, since, until) {
    const { random, settings } = plan
    if (plan.scenario.faults.some(({ kind }) => kind === 'drift') || !random.chance(DRIFT.chance)) return
    const at = random.pick([since, random.between(since, until)])
    for (const node of sample(random, idsOf(settings.nodes), random.between(1, settings.nodes)))
      plan.add({ kind: 'drift', node, at, until, percent: random.pick(DRIFT.percents) })
  }
}
