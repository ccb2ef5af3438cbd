/**
 * Generates faults while a run is under way. It knows nothing about the protocol, but it can see
 * when a node does something new, such as sending another type of message or deciding. Bugs hide
 * just there, so it times its faults by those moments and not by the clock.
 * All chances are in permille.
 */
import { LATENCY_MS, type Step } from '#shared/workbench/workbench'
import { BROADCAST, type Action } from '../guest.ts'
import type { Nemesis } from '../run.ts'
import { VALUE } from './features.ts'
import type { Plan } from './plan.ts'
import { phaseOf } from './rounds.ts'
import type { Reaction, Style } from './style.ts'

/** How long after the attack the last held messages may still be released. */
const LATE_RELEASE_MS = 2000
/** The longest that a deposed node stays cut off if no other takes its place. It covers a few timeouts. */
const DEPOSED_MS = 2000
/** The longest that a node may go on before it is deposed. It covers a few round trips. */
const DEPOSE_DELAY_MS = 400
/** A node is down for up to this long: too briefly to miss much, or long enough to miss its own last message. */
const BRIEF_RESTARTS_MS = [10, 10, 80]
/** The replies to a straggler's last messages are sent within this time. */
const REPLY_MS = LATENCY_MS.max + 1
/** The most faults that one run gets. More would only slow the shrinking down. */
const MAX_FAULTS = 60
/** The chances that a run may give to one kind of fault at one kind of moment. */
const REACTION_CHANCES = [0, 0, 500, 900]
/** The chances that a link is cut, and that a crashing node's last messages are held: at all, and then from everyone. */
const NODE_CHANCE = { link: 500, lastMessages: 700, toEveryone: 500 }
/** The chances that a message keeps its place, although its type is being reordered. */
const IN_ORDER_CHANCE = { broadcast: 300, single: 600 }
/** The chances of a second fault on a phase, of holding all senders or all receivers but one, and of a prompt copy. */
const PHASE_CHANCE = { secondFault: 400, allSenders: 600, allButOne: 400, promptCopy: 500 }
/** The chances that everyone gets an altered message, and that the sender's twin is kept from contradicting it. */
const ALTER_CHANCE = { toEveryone: 700, silentTwin: 700 }
/** The chances that a partition's side ignores who is a twin, and otherwise that it takes a twin's first instance. */
const SIDE_CHANCE = { ignoresTwins: 300, firstInstance: 500 }
/** The moment at which a slot is first decided. Other moments are named after a message type. */
const DECISION = ''

/** A fault that the nemesis may end early. */
type Ongoing = { at: number; until: number }

function end(faults: readonly Ongoing[], at: number): void {
  for (const fault of faults) fault.until = Math.max(fault.at, Math.min(fault.until, at))
}

export class RandomNemesis implements Nemesis {
  readonly plan: Plan
  readonly style: Style
  readonly startsAt: number
  readonly stopsAt: number
  /** The last type of message that each instance sent. */
  readonly #lastSent = new Map<number, string>()
  readonly #phases = new Set<string>()
  readonly #phasesWithValue = new Set<string>()
  readonly #proposed = new Set<string>()
  readonly #decidedSlots = new Set<number>()
  readonly #typesFromTwins = new Set<string>()
  /** The faults that make up the latest partition. */
  #cut: Ongoing[] = []
  #deposed = 0
  /** The faults on the latest phase of each type. */
  readonly #phaseFaults = new Map<string, Ongoing[]>()

  constructor(plan: Plan, style: Style, startsAt: number, stopsAt: number) {
    this.plan = plan
    this.style = style
    this.startsAt = startsAt
    this.stopsAt = stopsAt
  }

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
      const phase = phaseOf(action[2], this.style.roundKey)
      if (isActive && isNode && this.#lastSent.get(instance) !== type) this.#attackNode(type, at, instance)
      if (isActive && byzantine.includes(instance) && !this.#typesFromTwins.has(type)) {
        if (this.#typesFromTwins.size === this.style.typesBeforeLie) this.#lie(type, at, instance)
        this.#typesFromTwins.add(type)
      }
      if (isActive && !this.#phases.has(phase)) this.#attackPhase(type, at)
      if (isNode && this.#leads(phase, action[2]) && isActive && this.#reacts('depose', type))
        this.#depose(at, instance)
      if (isActive && isNode && this.#cut.length === 0 && this.#reacts('straggle', type))
        this.#straggle(at + 1, instance)
      if (isActive && this.#reacts('reorder', type)) this.#reorder(type, at, instance, action[1])
      this.#lastSent.set(instance, type)
      this.#phases.add(phase)
    }
  }

  /** Whether this message is the one of its phase at which its sender may be deposed. */
  #leads(phase: string, message: { type: string }): boolean {
    const { awaitsValue, chances } = this.style
    if (!awaitsValue || !chances.has(`depose ${message.type}`)) return !this.#phases.has(phase)
    const known = this.#proposed.size
    for (const value of JSON.stringify(message).match(VALUE) ?? []) this.#proposed.add(value)
    if (this.#proposed.size === known || this.#phasesWithValue.has(phase)) return false
    this.#phasesWithValue.add(phase)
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
    const at = random.chance(style.waitChance) ? now + 1 : now
    if (this.#reacts('partition', moment)) {
      end(this.#cut, at)
      this.#cut = [plan.add({ kind: 'partition', side: this.#sideFor(instance), ...this.#period(at) })]
    }
    if (this.#reacts('link', moment) && random.chance(NODE_CHANCE.link))
      plan.add({ kind: 'hold', type: null, from: [instance], to: [random.pick(plan.everyone)], ...this.#period(at) })
    if (this.#reacts('restart', moment))
      plan.restart(instance, now + 1, random.between(1, random.pick([...BRIEF_RESTARTS_MS, style.faultMs])))
    // The last broadcast of a node that crashes may reach only some of the others.
    const crashes = this.#reacts('crash', moment) && plan.crash(instance, now + 1)
    if (crashes && plan.canHold && random.chance(NODE_CHANCE.lastMessages)) {
      const to = random.chance(NODE_CHANCE.toEveryone) ? instances : plan.subset()
      plan.add({ kind: 'hold', type: null, from: [instance], to, ...this.#period(now), until: now + 1 })
    }
  }

  /** Cuts off the node that begins a phase, and lets the previous one back. One node may still hear it. */
  #depose(now: number, instance: number): void {
    const { plan, style } = this
    const { random, instances } = plan
    end(this.#cut, now)
    const waits = random.chance(style.waitChance * 1.5)
    const at = waits ? Math.min(now + random.below(style.stretch * DEPOSE_DELAY_MS), this.stopsAt) : now
    const from = instances.filter(each => plan.idOf(each) === plan.idOf(instance))
    const others = plan.except(from)
    if (others.length === 0) return
    const stops = random.chance(style.stopChance)
    const period = () => {
      const drawn = this.#period(at, style.stretch * DEPOSED_MS)
      return stops ? { ...drawn, releaseAt: plan.releaseAt(this.stopsAt) } : drawn
    }
    const heard = stops || random.chance(style.isolationChance) ? [] : [random.pick(others)]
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
  #straggle(at: number, instance: number): void {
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
  #reorder(type: string, at: number, instance: number, receiver: number): void {
    const { plan, style } = this
    const { random, everyone } = plan
    const isBroadcast = receiver === BROADCAST
    if (random.chance(isBroadcast ? IN_ORDER_CHANCE.broadcast : IN_ORDER_CHANCE.single)) return
    const to = isBroadcast
      ? plan.subset(plan.except([instance]))
      : everyone.filter(each => plan.idOf(each) === receiver)
    if (receiver === instance || to.length === 0) return
    const isLost = !plan.attacks.includes('delay') || random.chance(style.lossChance / 2)
    const releaseAt = isLost ? null : Math.min(at + random.between(1, style.faultMs), this.stopsAt + LATE_RELEASE_MS)
    plan.add({ kind: 'hold', type, from: [instance], to, at, until: at + 1, releaseAt })
  }

  /** Ends the faults on a type of message when its next phase begins, and may start others. */
  #attackPhase(type: string, at: number): void {
    const { plan, style } = this
    const { random, everyone } = plan
    end(this.#phaseFaults.get(type) ?? [], at)
    const faults: Ongoing[] = []
    const addsFault = (reaction: Reaction, count: number): boolean =>
      count < 2 && this.#reacts(reaction, type) && (count === 0 || random.chance(PHASE_CHANCE.secondFault))
    for (let count = 0; addsFault('hold', count); count++) {
      const from = random.chance(PHASE_CHANCE.allSenders) ? everyone : plan.subset(everyone)
      const spared = random.pick(everyone)
      const to = random.chance(PHASE_CHANCE.allButOne)
        ? everyone.filter(each => each !== spared)
        : plan.subset(everyone)
      faults.push(plan.add({ kind: 'hold', type, from, to, ...this.#period(at) }))
    }
    for (let count = 0; addsFault('alter', count); count++) faults.push(this.#alter(type, at))
    if (this.#reacts('duplicate', type)) {
      const latestMs = random.chance(PHASE_CHANCE.promptCopy) ? 10 : Math.min(style.faultMs, LATE_RELEASE_MS)
      const afterMs = random.between(1, latestMs)
      const { until } = this.#period(at)
      faults.push(plan.add({ kind: 'duplicate', type, from: everyone, to: everyone, at, until, afterMs }))
    }
    this.#phaseFaults.set(type, faults)
  }

  /** Alters what one twin sends, and keeps the other from contradicting it. */
  #lie(type: string, at: number, instance: number): void {
    const { plan } = this
    const { until, from, to } = this.#alter(type, at)
    const others = from.filter(each => each !== instance)
    if (plan.random.chance(ALTER_CHANCE.silentTwin))
      plan.add({ kind: 'hold', type, from: others, to, at, until, releaseAt: this.stopsAt })
  }

  #alter(type: string, at: number): Ongoing & { from: number[]; to: number[] } {
    const { plan } = this
    const { random, byzantine: from } = plan
    // A twin that receives its own altered message then acts as if it had meant it.
    const to = random.chance(ALTER_CHANCE.toEveryone)
      ? plan.instances
      : plan.subset().filter(each => !from.includes(each))
    const variant = random.below(1_000_000)
    return plan.add({ kind: 'alter', type, from, to, at, until: this.#period(at).until, variant })
  }

  /** Cuts off the instance that has just acted, or a random group. Twins usually end up apart. */
  #sideFor(actor: number): number[] {
    const { plan } = this
    const { random, byzantine, settings } = plan
    if (random.chance(this.style.isolationChance)) return [actor]
    if (byzantine.length === 0 || random.chance(SIDE_CHANCE.ignoresTwins)) return plan.subset()
    const halves = plan.scenario.twins.map((id, index) =>
      random.chance(SIDE_CHANCE.firstInstance) ? id : settings.nodes + index
    )
    return [...plan.subset().filter(each => !byzantine.includes(each)), ...halves].sort((a, b) => a - b)
  }

  #period(at: number, lengthMs?: number): { at: number; until: number; releaseAt: number | null } {
    const { random } = this.plan
    const { faultMs, lossChance, lateReleaseChance } = this.style
    const until = Math.max(at + 1, Math.min(at + (lengthMs ?? random.between(faultMs >> 2, 2 * faultMs)), this.stopsAt))
    if (random.chance(lossChance)) return { at, until, releaseAt: null }
    const latest = this.stopsAt + LATE_RELEASE_MS
    return { at, until, releaseAt: random.chance(lateReleaseChance) ? random.between(until, latest) : until }
  }
}
