/** The faults that a run gets in advance, because they depend on no particular moment. Chances are in permille. */
import { WORKBENCH_LIMITS, type Attack } from '../../bridge/workbench'
import type { Condition } from '../conditions'
import { idsOf, sample, type Plan } from './plan'
import type { Reaction } from './style'

/**
 * The lengths of a fault that no protocol can outwait. The first exceeds the time in which nodes must
 * get over a crash, which they cannot tell from it. The second exceeds the longest timer.
 */
const OUTLASTING_MS = [WORKBENCH_LIMITS.terminationMs + 10_000, 1_100_000_000]
/** During such a fault, a log gets this long to grow before all messages stop, so that it stays within the limits. */
const GROWTH_MS = 2000
/** The chance that a run has drifting clocks, and their speeds. */
const DRIFT = { chance: 500, percents: [25, 50, 200, 400] }

/** Cuts some nodes off from `at`, for longer than they can wait. A complete cut is in both directions, and lasts longest. */
export function outlast(plan: Plan, at: number, side: number[], isComplete = false): void {
  const { random, everyone } = plan
  const until = at + OUTLASTING_MS[isComplete || random.chance(250) ? 1 : 0]!
  const releaseAt = plan.attacks.includes('delay') && random.chance(500) ? until : plan.releaseAt(until)
  const others = plan.except(side)
  if (isComplete || random.chance(600)) plan.add({ kind: 'partition', side, at, until, releaseAt })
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
  if (random.chance(500))
    plan.add({ kind: 'hold', type: null, from: halves, to: instances, at, until: null, releaseAt: null })
  const chosen = random.chance(500) ? types.filter(() => random.chance(700)) : [random.pick(types)]
  for (const type of chosen) {
    const to = random.chance(300) ? honest : plan.subset(honest)
    if (plan.attacks.includes('alter') && random.chance(400))
      plan.add({ kind: 'alter', type, from: byzantine, to, at, until: null, variant: random.below(1_000_000) })
    else
      plan.add({
        kind: 'hold',
        type: random.chance(200) ? null : type,
        from: byzantine,
        to,
        at,
        until: null,
        releaseAt: null
      })
  }
}

export function mutate(plan: Plan, at: number, until: number, { line, index }: Condition): void {
  const from = plan.random.chance(600) ? plan.byzantine : plan.subset(plan.byzantine)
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
