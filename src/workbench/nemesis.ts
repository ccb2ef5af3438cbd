/**
 * Generates faults while a run is under way. It knows nothing about the protocol, but it can see
 * when a node does something new, such as sending another type of message or deciding. Bugs hide
 * just there, so it times its faults by those moments and not by the clock alone.
 *
 * Each run draws its own mix of faults and rates (swarm testing: Groce and others, ISSTA 2012).
 */
import type { Attack, Fault, ProtocolSettings, Scenario, Step } from '../bridge/workbench'
import { Random } from '../sim/engine/random'
import type { Action } from './guest'
import { faultsAllowed } from './protocol'
import type { Nemesis } from './run'

/** The times for which a run may be attacked. Most bugs need little, and short runs are cheaper. */
const ATTACK_TIMES_MS = [2000, 4000, 6000]
/** How long after the attack the last held messages may still be released. */
const LATE_RELEASE_MS = 2000
/** The most faults that one run gets. More would only slow the shrinking down. */
const MAX_FAULTS = 60

type NetworkFault = Exclude<Fault, { kind: 'crash' }>

export class RandomNemesis implements Nemesis {
  readonly scenario: Scenario
  readonly stopsAt: number
  readonly #startsAt: number
  readonly #random: Random
  readonly #instances: number[]
  /** The chances, in permille, of each reaction in this run. */
  readonly #rates: Record<'partition' | 'hold' | 'restart' | 'crash' | 'alter' | 'loss' | 'late', number>
  /** The typical length of a fault in this run. */
  readonly #scaleMs: number
  /** The last type of message that each instance sent. */
  readonly #lastSent = new Map<number, string>()
  /** The waves seen so far. A wave is the messages with one type and the same numbers, as in one round. */
  readonly #waves = new Set<string>()
  readonly #decidedSlots = new Set<number>()
  #partition: NetworkFault | null = null
  readonly #holds = new Map<string, NetworkFault[]>()

  /** @param firstDecisionAt when the protocol first decides on a good network, so that it cannot outwait the faults */
  constructor(
    readonly settings: ProtocolSettings,
    readonly attacks: readonly Attack[],
    seed: number,
    firstDecisionAt: number
  ) {
    const random = (this.#random = new Random(seed))
    const rate = (attack: Attack, choices: number[]): number => (attacks.includes(attack) ? random.pick(choices) : 0)
    const network = attacks.includes('delay') ? 'delay' : 'loss'
    const style = random.pick(['partition', 'hold', 'both'])
    this.#rates = {
      partition: style === 'hold' ? 0 : rate(network, [100, 300, 600]),
      hold: style === 'partition' ? 0 : rate(network, [300, 600, 900]),
      restart: rate('restart', [0, 0, 50, 200]),
      crash: rate('crash', attacks.length === 1 ? [100, 200] : [0, 0, 0, 100]),
      alter: rate('alter', [0, 0, 200, 600]),
      loss: network === 'loss' ? 1000 : rate('loss', [0, 500, 1000, 1000]),
      late: random.pick([100, 500, 900])
    }
    this.#scaleMs = random.pick([300, 700, 1500])
    this.#startsAt = random.chance(500) ? Math.max(0, firstDecisionAt - this.#scaleMs) : 0
    this.stopsAt = firstDecisionAt + random.pick(ATTACK_TIMES_MS)
    const ids = Array.from({ length: settings.nodes }, (_, id) => id)
    const hasTwins = attacks.includes('twins') || attacks.includes('alter')
    const twins = hasTwins ? this.#sample(ids, faultsAllowed(settings)).sort((a, b) => a - b) : []
    this.scenario = { seed, twins, faults: [] }
    this.#instances = [...ids, ...this.scenario.twins].map((_, index) => index)
    const silent = random.pick(twins.length > 0 ? twins : ids)
    if (random.chance(3 * this.#rates.crash) && this.#mayCrash(silent))
      this.scenario.faults.push({ kind: 'crash', node: silent, at: 0, until: null })
  }

  observe({ at, instance }: Step, actions: readonly Action[]): void {
    let isNew = false
    const isActive = at >= this.#startsAt && at < this.stopsAt && this.scenario.faults.length < MAX_FAULTS
    for (const action of actions) {
      if (action[0] === 'decide' && !this.#decidedSlots.has(action[1])) {
        this.#decidedSlots.add(action[1])
        isNew = true
      }
      if (action[0] !== 'send') continue
      const message = action[2]
      isNew ||= this.#lastSent.get(instance) !== message.type
      this.#lastSent.set(instance, message.type)
      const wave = `${message.type} ${Object.values(message).find(value => typeof value === 'number')}`
      if (isActive && !this.#waves.has(wave)) this.#attackWave(at, message.type)
      this.#waves.add(wave)
      if (isActive && this.#isByzantine(instance) && this.#random.chance(this.#rates.alter))
        this.#alter(at, instance, message.type)
    }
    if (isActive && isNew) this.#attackNode(at, instance)
  }

  #attackNode(at: number, instance: number): void {
    const random = this.#random
    const isOpen = this.#partition !== null && at < this.#partition.until
    if (random.chance(isOpen ? this.#rates.partition / 2 : this.#rates.partition)) this.#repartition(at, instance)
    const node = this.#idOf(instance)
    if (random.chance(this.#rates.restart)) {
      const downMs = random.chance(500) ? random.between(1, 20) : random.between(1, this.#scaleMs)
      this.scenario.faults.push({ kind: 'crash', node, at: at + 1, until: at + 1 + downMs })
    } else if (random.chance(this.#rates.crash) && this.#mayCrash(node)) {
      this.scenario.faults.push({ kind: 'crash', node, at: at + 1, until: null })
      // Its last broadcast may reach only some nodes. A Byzantine model loses no message.
      if (random.chance(700) && (this.attacks.includes('loss') || this.attacks.includes('delay'))) {
        const to = random.chance(500) ? this.#instances : this.#subset()
        this.#add({ kind: 'hold', type: null, from: [instance], to, ...this.#period(at, at + 1) })
      }
    }
  }

  /** Replaces the partition, most often by one that cuts off the node that has just acted. */
  #repartition(now: number, actor: number): void {
    const random = this.#random
    // Starting a moment later lets the node's latest messages out first.
    const at = random.chance(600) ? now : now + 1
    if (this.#partition !== null) this.#partition.until = Math.min(this.#partition.until, at)
    const { twins } = this.scenario
    const { nodes } = this.settings
    let side = random.chance(twins.length > 0 ? 200 : 600) ? [actor] : this.#subset()
    if (twins.length > 0 && random.chance(700))
      side = [
        ...side.filter(each => !this.#isByzantine(each)),
        ...twins.map((id, index) => (random.chance(500) ? id : nodes + index))
      ].sort((a, b) => a - b)
    this.#partition = this.#add({ kind: 'partition', side, ...this.#period(at) })
  }

  /** Ends the holds on a type of message when its next wave begins, and may start others. */
  #attackWave(at: number, type: string): void {
    const random = this.#random
    for (const hold of this.#holds.get(type) ?? []) hold.until = Math.min(hold.until, at)
    const holds: NetworkFault[] = []
    while (holds.length < 2 && random.chance(this.#rates.hold >> holds.length)) {
      const from = random.chance(400) ? this.#instances : this.#subset()
      holds.push(this.#add({ kind: 'hold', type, from, to: this.#subset(), ...this.#period(at) }))
    }
    this.#holds.set(type, holds)
  }

  #alter(at: number, instance: number, type: string): void {
    const receivers = this.#random.chance(500) ? this.#instances : this.#subset()
    const to = receivers.filter(each => !this.#isByzantine(each))
    const variant = this.#random.below(1_000_000)
    if (to.length > 0) this.#add({ kind: 'alter', type, from: [instance], to, at, until: at + 1, variant })
  }

  #period(
    at: number,
    until = at + this.#random.between(this.#scaleMs >> 2, 2 * this.#scaleMs)
  ): { at: number; until: number; releaseAt: number | null } {
    const random = this.#random
    const end = Math.max(at + 1, Math.min(until, this.stopsAt))
    if (random.chance(this.#rates.loss)) return { at, until: end, releaseAt: null }
    const latest = this.stopsAt + LATE_RELEASE_MS
    return { at, until: end, releaseAt: random.chance(this.#rates.late) ? random.between(end, latest) : end }
  }

  /** Byzantine nodes use up the model's allowance of faulty nodes, so only they can crash then. */
  #mayCrash(node: number): boolean {
    const { twins, faults } = this.scenario
    const crashed = faults.flatMap(fault => (fault.kind === 'crash' && fault.until === null ? [fault.node] : []))
    return !crashed.includes(node) && new Set([...twins, ...crashed, node]).size <= faultsAllowed(this.settings)
  }

  #add(fault: NetworkFault): NetworkFault {
    this.scenario.faults.push(fault)
    return fault
  }

  #idOf = (instance: number): number => this.scenario.twins[instance - this.settings.nodes] ?? instance
  #isByzantine = (instance: number): boolean => this.scenario.twins.includes(this.#idOf(instance))

  /** Returns some instances, but not all. */
  #subset(): number[] {
    const all = this.#instances
    return this.#sample(all, this.#random.between(1, Math.max(1, all.length - 1))).sort((a, b) => a - b)
  }

  #sample(items: number[], count: number): number[] {
    const rest = [...items]
    return Array.from({ length: count }, () => rest.splice(this.#random.below(rest.length), 1)[0]!)
  }
}
