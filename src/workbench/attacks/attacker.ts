/** Plans the attack of one run: from the start, or from a prefix. Chances are in permille. */
import { faultsAllowed, type Attack, type Scenario } from '#shared/workbench/workbench'
import type { Random } from '#sim/engine/random'
import type { Protocol } from '../protocol.ts'
import { delayReplies, hideHolders, hideStep, hideWithTwins, release, restartInRace, starve } from './exploit.ts'
import { RandomNemesis } from './nemesis.ts'
import { idsOf, Plan, sample } from './plan.ts'
import type { Prefix } from './prefix.ts'
import { keepMisbehaving, mutate, outlast, STANDING_FAULTS } from './standingFaults.ts'
import { drawStyle, type Observations } from './style.ts'

/** The times for which a run may be attacked. Most bugs need little, and short runs are cheaper. */
const ATTACK_TIMES_MS = [1500, 2000, 2500, 5000]
/** Deposing several leaders in turn takes longer, and so does waiting for the others to move on without one. */
const DEPOSING_TIME_MS = 4500
/** A fault that no protocol can outwait begins at most this long after the first decision. */
const LATEST_CUT_MS = 500
/** The chance of a fault that no protocol can outwait. Such a run is long, and longer still for a log. */
const OUTLAST_CHANCE = { value: 50, log: 15, store: 15 }
/** The chances that a new run has twins, by goal. A twin repeats what its other half does, which can undo a fault. */
const TWINS_CHANCE = { value: 970, log: 700, store: 700 }
/** How a new run begins. Without faults, latencies and inputs still vary. A late attack aims at the first decision. */
const START_CHANCE = { noFaults: 20, lateAttack: 300, crash: 400, cutAtOnce: 600, cutOfOneNode: 500 }
/** What follows a prefix: held messages arrive, its node restarts or starves, or the earlier style continues. */
const PREFIX_CHANCE = { release: 700, restart: 150, starve: 120, sameStyle: 500, hideInSameStyle: 500 }
/** Who is silenced after a decision, besides its node: the twins, or the other holders of its value. */
const SILENCE_CHANCE = { twins: 300, twinsIfContested: 600, holders: 500 }
/** The chances that Byzantine nodes run changed code, or keep misbehaving: in a new run, and after a prefix. */
const BYZANTINE_CHANCE = { mutate: 120, mutateLater: 40, misbehave: 250, misbehaveLater: 30, misbehaveAtOnce: 700 }

export class Attacker {
  readonly protocol: Protocol
  readonly attacks: readonly Attack[]
  readonly observations: Observations
  readonly random: Random
  /** The conditions are mutated in turn, so that none is left out. */
  #mutations = 0

  constructor(protocol: Protocol, attacks: readonly Attack[], observations: Observations, random: Random) {
    this.protocol = protocol
    this.attacks = attacks
    this.observations = observations
    this.random = random
  }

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
    const hasTwins =
      (attacks.includes('twins') || attacks.includes('alter')) && random.chance(TWINS_CHANCE[settings.goal])
    const twins = hasTwins ? sample(random, idsOf(settings.nodes), faultsAllowed(settings)) : []
    const plan = this.#plan({ seed: random.uint32(), twins, faults: [], secret: random.uint32() })
    const isCalm = random.chance(START_CHANCE.noFaults)
    const outlasts =
      !isCalm && plan.canHold && observations.canAffordLongRun && random.chance(OUTLAST_CHANCE[settings.goal])
    const style = drawStyle(plan, observations, false, outlasts || isCalm ? 0 : 10)
    const { firstDecisionAt } = observations
    const startsAt = random.chance(START_CHANCE.lateAttack) ? Math.max(0, firstDecisionAt - style.faultMs) : 0
    const lengthMs =
      style.reactions.has('depose') || style.reactions.has('straggle') ? DEPOSING_TIME_MS : random.pick(ATTACK_TIMES_MS)
    const stopsAt = firstDecisionAt + style.stretch * lengthMs
    if (style.reactions.has('crash') && random.chance(START_CHANCE.crash))
      plan.crash(random.pick(twins.length > 0 ? twins : plan.instances), 0)
    if (outlasts) {
      const at = random.chance(START_CHANCE.cutAtOnce) ? 0 : random.below(firstDecisionAt + LATEST_CUT_MS)
      outlast(plan, at, random.chance(START_CHANCE.cutOfOneNode) ? [random.pick(plan.instances)] : plan.subset())
    } else if (!isCalm) this.#addStandingFaults(plan, 0, stopsAt)
    return new RandomNemesis(plan, style, startsAt, stopsAt)
  }

  /** Repeats an earlier run up to a step, and usually keeps the others from catching up with it. */
  from(prefix: Prefix): RandomNemesis {
    const { random, observations } = this
    const { at, instance, isDecision, replies, rivals } = prefix
    const plan = this.#plan({ ...prefix.scenario, faults: [...prefix.scenario.faults] })
    const { goal } = plan.settings
    const canRestart = this.attacks.includes('restart') && at > 2 && instance < plan.instances.length
    const isAimed = replies !== undefined || (rivals !== undefined && canRestart)
    const twinsChance = prefix.isContested ? SILENCE_CHANCE.twinsIfContested : SILENCE_CHANCE.twins
    const silencesTwins = goal === 'value' && (!isDecision || random.chance(twinsChance))
    const hidesHolders = goal !== 'value' && isDecision && random.chance(SILENCE_CHANCE.holders)
    // The attack that led to a rare step may lead further. Otherwise the first faults are often attack enough.
    const earlier = !isAimed && !isDecision && random.chance(PREFIX_CHANCE.sameStyle) ? prefix.style : undefined
    const tries = isAimed || silencesTwins || hidesHolders ? random.below(2) : 1
    const style = earlier ?? drawStyle(plan, observations, true, tries)
    const stopsAt = at + style.stretch * random.pick(ATTACK_TIMES_MS)
    if (replies !== undefined) delayReplies(plan, replies, at)
    else if (isAimed) restartInRace(plan, prefix, rivals!, stopsAt)
    else {
      if (random.chance(PREFIX_CHANCE.release)) release(plan, prefix)
      if (canRestart && prefix.style !== undefined && !isDecision && random.chance(PREFIX_CHANCE.restart))
        plan.restart(instance, at - 2, 1)
      else if (plan.canHold && (earlier === undefined || random.chance(PREFIX_CHANCE.hideInSameStyle))) {
        if (observations.canAffordLongRun && random.chance(OUTLAST_CHANCE[goal] / 3)) outlast(plan, at, [instance])
        else (silencesTwins ? hideWithTwins : hidesHolders ? hideHolders : hideStep)(plan, prefix, stopsAt)
      }
    }
    const canStarve = plan.byzantine.length > 0 && plan.canHold && observations.types.size > 0
    if (goal === 'value' && !isDecision && canStarve && random.chance(PREFIX_CHANCE.starve))
      starve(plan, prefix, [...observations.types])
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
    const mutateChance = at === 0 ? BYZANTINE_CHANCE.mutate : BYZANTINE_CHANCE.mutateLater
    if (attacks.includes('alter') && conditions.length > 0 && random.chance(mutateChance))
      mutate(plan, at, until, conditions[this.#mutations++ % conditions.length]!)
    else if (types.length > 0 && random.chance(at === 0 ? BYZANTINE_CHANCE.misbehave : BYZANTINE_CHANCE.misbehaveLater))
      keepMisbehaving(plan, random.chance(BYZANTINE_CHANCE.misbehaveAtOnce) ? at : random.between(at, until), types)
  }
}
