/**
 * Generates faults while a run is under way. It knows nothing about the protocol, but it can see
 * when a node does something new, such as sending another type of message or deciding. Bugs hide
 * just there, so it times its faults by those moments and not by the clock.
 * All chances are in permille.
 */
import { LATENCY_MS, type Step } from '../../bridge/workbench'
import type { Action } from '../guest'
import type { Nemesis } from '../run'
import { VALUE } from './features'
import type { Plan } from './plan'
import { waveOf } from './rounds'
import type { Reaction, Style } from './style'

/** How long after the attack the last held messages may still be released. */
const LATE_RELEASE_MS = 2000
/** The longest that a deposed node stays cut off if no other takes its place. It covers a few timeouts. */
const DEPOSED_MS = 2000
/** The longest that a node may go on before it is deposed. It covers a few round trips. */
const REIGN_MS = 400
/** A node is down for up to this long: too briefly to miss much, or long enough to miss its own last message. */
const BRIEF_RESTARTS_MS = [10, 10, 80]
/** The replies to a stranded node's last messages are sent within this time. */
const REPLY_MS = LATENCY_MS.max + 1
/** The most faults that one run gets. More would only slow the shrinking down. */
const MAX_FAULTS = 60
/** The chances that a run may give to one kind of fault at one kind of moment. */
const REACTION_CHANCES = [0, 0, 500, 900]
/** The moment at which a slot is first decided. Other moments are named after a message type. */
const DECISION = ''

/** A fault that the nemesis may end early. */
type Ongoing = { at: number; until: number }

function end(faults: readonly Ongoing[], at: number): void {
  for (const fault of faults) fault.until = Math.max(fault.at, Math.min(fault.until, at))
}

export class RandomNemesis implements Nemesis {
  /** The last type of message that each instance sent. */
  readonly #lastSent = new Map<number, string>()
  readonly #waves = new Set<string>()
  readonly #wavesWithValue = new Set<string>()
  readonly #proposed = new Set<string>()
  readonly #decidedSlots = new Set<number>()
  readonly #typesFromTwins = new Set<string>()
  /** The faults that make up the latest partition. */
  #cut: Ongoing[] = []
  #deposed = 0
  /** The faults on the latest wave of each type. */
  readonly #waveFaults = new Map<string, Ongoing[]>()

  constructor(
    readonly plan: Plan,
    readonly style: Style,
    readonly startsAt: number,
    readonly stopsAt: number
  ) {}

  observe({ at, instance }: Step, actions: readonly Action[]): void {
    const { scenario, instances, byzantine } = this.plan
    const isActive = at >= this.startsAt && at < this.stopsAt && scenario.faults.length < MAX_FAULTS
    const isNode = instance < instances.length
    for (const action of actions) {
      if (action[0] === 'decide' && !this.#decidedSlots.has(action[1])) {
        this.#decidedSlots.add(action[1])
        if (isActive) this.#attackNode(DECISION, at, instance)
      }
      if (action[0] !== 'send') continue
      const { type } = action[2]
      const wave = waveOf(action[2], this.style.roundKey)
      if (isActive && isNode && this.#lastSent.get(instance) !== type) this.#attackNode(type, at, instance)
      if (isActive && byzantine.includes(instance) && !this.#typesFromTwins.has(type)) {
        if (this.#typesFromTwins.size === this.style.typesBeforeLie) this.#lie(type, at, instance)
        this.#typesFromTwins.add(type)
      }
      if (isActive && !this.#waves.has(wave)) this.#attackWave(type, at)
      if (isNode && this.#leads(wave, action[2]) && isActive && this.#reacts('depose', type)) this.#depose(at, instance)
      if (isActive && isNode && this.#cut.length === 0 && this.#reacts('strand', type)) this.#strand(at + 1, instance)
      if (isActive && this.#reacts('overtake', type)) this.#overtake(type, at, instance, action[1])
      this.#lastSent.set(instance, type)
      this.#waves.add(wave)
    }
  }

  /** Whether this message is the one of its wave at which its sender may be deposed. */
  #leads(wave: string, message: { type: string }): boolean {
    const { awaitsValue, chances } = this.style
    if (!awaitsValue || !chances.has(`depose ${message.type}`)) return !this.#waves.has(wave)
    const known = this.#proposed.size
    for (const value of JSON.stringify(message).match(VALUE) ?? []) this.#proposed.add(value)
    if (this.#proposed.size === known || this.#wavesWithValue.has(wave)) return false
    this.#wavesWithValue.add(wave)
    return true
  }

  #reacts(reaction: Reaction, moment: string): boolean {
    const { reactions, chances, isFocused } = this.style
    const { random } = this.plan
    if (!reactions.has(reaction)) return false
    const key = `${reaction} ${moment}`
    if (!chances.has(key) && isFocused && moment !== DECISION) return false
    if (!chances.has(key)) chances.set(key, random.pick(REACTION_CHANCES.slice(moment === DECISION ? 1 : 0)))
    return random.chance(chances.get(key)!)
  }

  #attackNode(moment: string, now: number, instance: number): void {
    const { plan, style } = this
    const { random, instances } = plan
    // Waiting a moment lets the node's latest messages out first.
    const at = random.chance(style.waits) ? now + 1 : now
    if (this.#reacts('partition', moment)) {
      end(this.#cut, at)
      this.#cut = [plan.add({ kind: 'partition', side: this.#sideFor(instance), ...this.#period(at) })]
    }
    if (this.#reacts('link', moment) && random.chance(500))
      plan.add({ kind: 'hold', type: null, from: [instance], to: [random.pick(plan.everyone)], ...this.#period(at) })
    if (this.#reacts('restart', moment))
      plan.restart(instance, now + 1, random.between(1, random.pick([...BRIEF_RESTARTS_MS, style.faultMs])))
    // The last broadcast of a node that crashes may reach only some of the others.
    if (this.#reacts('crash', moment) && plan.crash(instance, now + 1) && plan.canHold && random.chance(700)) {
      const to = random.chance(500) ? instances : plan.subset()
      plan.add({ kind: 'hold', type: null, from: [instance], to, ...this.#period(now), until: now + 1 })
    }
  }

  /** Cuts off the node that begins a wave, and lets the previous one back. One node may still hear it. */
  #depose(now: number, instance: number): void {
    const { plan, style } = this
    const { random, instances } = plan
    end(this.#cut, now)
    const at = random.chance(style.waits * 1.5)
      ? Math.min(now + random.below(style.stretch * REIGN_MS), this.stopsAt)
      : now
    const from = instances.filter(each => plan.idOf(each) === plan.idOf(instance))
    const others = plan.except(from)
    if (others.length === 0) return
    const stops = random.chance(style.stopsDeposed)
    const period = () => {
      const drawn = this.#period(at, style.stretch * DEPOSED_MS)
      return stops ? { ...drawn, releaseAt: plan.releaseAt(this.stopsAt) } : drawn
    }
    const heard = stops || random.chance(style.isolates) ? [] : [random.pick(others)]
    this.#cut = [plan.add({ kind: 'hold', type: null, from, to: plan.except([...from, ...heard]), ...period() })]
    if (heard.length > 0 || plan.settings.model === 'crash')
      this.#cut.push(plan.add({ kind: 'hold', type: null, from: others, to: from, ...period() }))
    if (!stops) return
    // A node that was deposed before it can then come back to a network without its successor.
    const crashes = this.#deposed++ > 0 && plan.attacks.includes('crash') && plan.crash(instance, at + 1)
    if (!crashes && plan.attacks.includes('restart')) plan.restart(instance, at + 1, 1)
  }

  /**
   * Cuts a node off until the attack ends. The replies to its last messages reach it one by one in the
   * meantime, when the others have moved on without it.
   */
  #strand(at: number, instance: number): void {
    const { plan, stopsAt: until } = this
    const others = plan.except([instance])
    const repliedAt = at + REPLY_MS
    if (repliedAt >= until) return
    const cut = { kind: 'hold', type: null, until, releaseAt: plan.releaseAt(until) } as const
    this.#cut = [
      plan.add({ ...cut, from: [instance], to: others, at }),
      plan.add({ ...cut, from: others, to: [instance], at: repliedAt })
    ]
    for (const other of others) {
      const releaseAt = plan.random.between(Math.ceil((2 * repliedAt + until) / 3), until)
      plan.add({ ...cut, from: [other], to: [instance], at, until: repliedAt, releaseAt })
    }
  }

  /** Holds one message back or loses it, so that later ones arrive before it. */
  #overtake(type: string, at: number, instance: number, receiver: number): void {
    const { plan, style } = this
    const { random } = plan
    if (random.chance(receiver === -1 ? 300 : 600)) return
    const to =
      receiver === -1
        ? plan.subset(plan.except([instance]))
        : plan.everyone.filter(each => plan.idOf(each) === receiver)
    if (receiver === instance || to.length === 0) return
    const isLost = !plan.attacks.includes('delay') || random.chance(style.loses / 2)
    const releaseAt = isLost ? null : Math.min(at + random.between(1, style.faultMs), this.stopsAt + LATE_RELEASE_MS)
    plan.add({ kind: 'hold', type, from: [instance], to, at, until: at + 1, releaseAt })
  }

  /** Ends the faults on a type of message when its next wave begins, and may start others. */
  #attackWave(type: string, at: number): void {
    const { plan, style } = this
    const { random, everyone } = plan
    end(this.#waveFaults.get(type) ?? [], at)
    const faults: Ongoing[] = []
    const goesOn = (reaction: Reaction, count: number): boolean =>
      count < 2 && this.#reacts(reaction, type) && (count === 0 || random.chance(400))
    for (let count = 0; goesOn('hold', count); count++) {
      const from = random.chance(600) ? everyone : plan.subset(everyone)
      const spared = random.pick(everyone)
      const to = random.chance(400) ? everyone.filter(each => each !== spared) : plan.subset(everyone)
      faults.push(plan.add({ kind: 'hold', type, from, to, ...this.#period(at) }))
    }
    for (let count = 0; goesOn('alter', count); count++) faults.push(this.#alter(type, at))
    if (this.#reacts('duplicate', type)) {
      const afterMs = random.between(1, random.chance(500) ? 10 : Math.min(style.faultMs, LATE_RELEASE_MS))
      const { until } = this.#period(at)
      faults.push(plan.add({ kind: 'duplicate', type, from: everyone, to: everyone, at, until, afterMs }))
    }
    this.#waveFaults.set(type, faults)
  }

  /** Alters what one twin sends, and keeps the other from contradicting it. */
  #lie(type: string, at: number, instance: number): void {
    const { plan } = this
    const { until, from, to } = this.#alter(type, at)
    const others = from.filter(each => each !== instance)
    if (plan.random.chance(700)) plan.add({ kind: 'hold', type, from: others, to, at, until, releaseAt: this.stopsAt })
  }

  #alter(type: string, at: number): Ongoing & { from: number[]; to: number[] } {
    const { plan } = this
    const { random, byzantine: from } = plan
    // A twin that receives its own altered message then acts as if it had meant it.
    const to = random.chance(700) ? plan.instances : plan.subset().filter(each => !from.includes(each))
    const variant = random.below(1_000_000)
    return plan.add({ kind: 'alter', type, from, to, at, until: this.#period(at).until, variant })
  }

  /** Cuts off the instance that has just acted, or a random group. Twins usually end up apart. */
  #sideFor(actor: number): number[] {
    const { plan } = this
    const { random, byzantine, settings } = plan
    if (random.chance(this.style.isolates)) return [actor]
    if (byzantine.length === 0 || random.chance(300)) return plan.subset()
    const halves = plan.scenario.twins.map((id, index) => (random.chance(500) ? id : settings.nodes + index))
    return [...plan.subset().filter(each => !byzantine.includes(each)), ...halves].sort((a, b) => a - b)
  }

  #period(at: number, lengthMs?: number): { at: number; until: number; releaseAt: number | null } {
    const { random } = this.plan
    const { faultMs, loses, releasesLate } = this.style
    const until = Math.max(at + 1, Math.min(at + (lengthMs ?? random.between(faultMs >> 2, 2 * faultMs)), this.stopsAt))
    if (random.chance(loses)) return { at, until, releaseAt: null }
    const latest = this.stopsAt + LATE_RELEASE_MS
    return { at, until, releaseAt: random.chance(releasesLate) ? random.between(until, latest) : until }
  }
}
