/** Plans the attack of one run: from the start, or from an opening. Chances are in permille. */
import { faultsAllowed, type Attack, type Scenario } from '../../bridge/workbench'
import type { Random } from '../../sim/engine/random'
import type { Protocol } from '../protocol'
import { delayReplies, desert, forgetRace, hideStep, hideWithTwins, hideWitnesses, release } from './exploit'
import { RandomNemesis } from './nemesis'
import type { Opening } from './opening'
import { idsOf, Plan, sample } from './plan'
import { keepMisbehaving, mutate, outlast, STANDING_FAULTS } from './standingFaults'
import { drawStyle, type Observations } from './style'

/** The times for which a run may be attacked. Most bugs need little, and short runs are cheaper. */
const ATTACK_TIMES_MS = [1500, 2000, 2500, 5000]
/** Deposing several leaders in turn takes longer, and so does waiting for the others to move on without one. */
const DEPOSING_TIME_MS = 4500
/** The chance of a fault that no protocol can outwait. Such a run is long, and longer still for a log. */
const OUTLAST_CHANCE = { value: 50, log: 15, store: 15 }

export class Attacker {
  /** The conditions are mutated in turn, so that none is left out. */
  #mutations = 0

  constructor(
    readonly protocol: Protocol,
    readonly attacks: readonly Attack[],
    readonly observations: Observations,
    readonly random: Random
  ) {}

  /** The simplest attack, which also shows how long the others wait for a node. */
  withoutNode(node: number, how: 'crash' | 'cut'): RandomNemesis {
    const plan = this.#plan({ seed: this.random.uint32(), twins: [], faults: [], secret: this.random.uint32() })
    if (how === 'crash') plan.crash(node, 0)
    else if (plan.canHold) outlast(plan, 0, [node], true)
    return new RandomNemesis(plan, drawStyle(plan, this.observations, false, 0), 0, 0)
  }

  fromStart(): RandomNemesis {
    const { random, attacks, observations } = this
    const { settings } = this.protocol
    // A twin repeats what its other half does, which can undo a fault.
    const hasTwins =
      (attacks.includes('twins') || attacks.includes('alter')) && random.chance(settings.goal === 'value' ? 970 : 700)
    const twins = hasTwins ? sample(random, idsOf(settings.nodes), faultsAllowed(settings)) : []
    const plan = this.#plan({ seed: random.uint32(), twins, faults: [], secret: random.uint32() })
    // Latencies and inputs alone vary too.
    const isCalm = random.chance(20)
    const outlasts =
      !isCalm && plan.canHold && observations.canAffordLongRun && random.chance(OUTLAST_CHANCE[settings.goal])
    const style = drawStyle(plan, observations, false, outlasts || isCalm ? 0 : 10)
    const { firstDecisionAt } = observations
    const startsAt = random.chance(300) ? Math.max(0, firstDecisionAt - style.faultMs) : 0
    const lengthMs =
      style.reactions.has('depose') || style.reactions.has('strand') ? DEPOSING_TIME_MS : random.pick(ATTACK_TIMES_MS)
    const stopsAt = firstDecisionAt + style.stretch * lengthMs
    if (style.reactions.has('crash') && random.chance(400))
      plan.crash(random.pick(twins.length > 0 ? twins : plan.instances), 0)
    if (outlasts)
      outlast(
        plan,
        random.chance(600) ? 0 : random.below(firstDecisionAt + 500),
        random.chance(500) ? [random.pick(plan.instances)] : plan.subset()
      )
    else if (!isCalm) this.#addStandingFaults(plan, 0, stopsAt)
    return new RandomNemesis(plan, style, startsAt, stopsAt)
  }

  /** Repeats an earlier run up to a step, and usually keeps the others from catching up with it. */
  from(opening: Opening): RandomNemesis {
    const { random, observations } = this
    const { at, instance, isDecision, replies, rivals } = opening
    const plan = this.#plan({ ...opening.scenario, faults: [...opening.scenario.faults] })
    const { goal } = plan.settings
    const canRestart = this.attacks.includes('restart') && at > 2 && instance < plan.instances.length
    const isAimed = replies !== undefined || (rivals !== undefined && canRestart)
    const silencesTwins = goal === 'value' && (!isDecision || random.chance(opening.isContested ? 600 : 300))
    const hidesWitnesses = goal !== 'value' && isDecision && random.chance(500)
    // The attack that led to a rare step may lead further. Otherwise the first faults are often attack enough.
    const earlier = !isAimed && !isDecision && random.chance(500) ? opening.style : undefined
    const tries = isAimed || silencesTwins || hidesWitnesses ? random.below(2) : 1
    const style = earlier ?? drawStyle(plan, observations, true, tries)
    const stopsAt = at + style.stretch * random.pick(ATTACK_TIMES_MS)
    if (replies !== undefined) delayReplies(plan, replies, at)
    else if (isAimed) forgetRace(plan, opening, rivals!, stopsAt)
    else {
      if (random.chance(700)) release(plan, opening)
      if (canRestart && opening.style !== undefined && !isDecision && random.chance(150))
        plan.restart(instance, at - 2, 1)
      else if (plan.canHold && (earlier === undefined || random.chance(500))) {
        if (observations.canAffordLongRun && random.chance(OUTLAST_CHANCE[goal] / 3)) outlast(plan, at, [instance])
        else (silencesTwins ? hideWithTwins : hidesWitnesses ? hideWitnesses : hideStep)(plan, opening, stopsAt)
      }
    }
    const canDesert = plan.byzantine.length > 0 && plan.canHold && observations.types.size > 0
    if (goal === 'value' && !isDecision && canDesert && random.chance(120))
      desert(plan, opening, [...observations.types])
    else this.#addStandingFaults(plan, at + 1, stopsAt)
    return new RandomNemesis(plan, style, at + 1, stopsAt)
  }

  #plan(scenario: Scenario): Plan {
    return new Plan(this.protocol.settings, this.attacks, scenario, this.random)
  }

  #addStandingFaults(plan: Plan, at: number, until: number): void {
    const { random, attacks } = this
    const { conditions } = this.protocol
    const types = [...this.observations.types]
    for (const [attack, add] of Object.entries(STANDING_FAULTS))
      if (attacks.includes(attack as Attack)) add(plan, at, until)
    if (plan.byzantine.length === 0) return
    if (attacks.includes('alter') && conditions.length > 0 && random.chance(at === 0 ? 120 : 40))
      mutate(plan, at, until, conditions[this.#mutations++ % conditions.length]!)
    else if (types.length > 0 && random.chance(at === 0 ? 250 : 30))
      keepMisbehaving(plan, random.chance(700) ? at : random.between(at, until), types)
  }
}
