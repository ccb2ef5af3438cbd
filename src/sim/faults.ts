/** Carries out a fault plan: what each event does when it begins and when it ends. Everything has ended when the plan's last event has. */
import type { Fault, FaultPlan, Writes } from './faultPlan'
import { fairWeather } from './network'
import type { SimNetwork, Weather } from './network'

export type Interrupt = Extract<Fault, { kind: 'interrupt' }>

/** What a fault may do to a simulation. Nodes go by their number, times are virtual. */
export interface FaultTarget {
  readonly network: SimNetwork
  /** The virtual time of a moment of the plan. */
  timeOf(ms: number): number
  /** @returns false when it was off already */
  switchOff(node: number, writes: Writes): boolean
  switchOn(node: number): void
  wipe(node: number, backup: boolean): void
  freeze(node: number, until: number): void
  /** Null: the clock is set right. */
  drift(node: number, rateMilli: number | null): void
  /** The room's authority anchors it anew, if its node knows of no quorum. */
  anchor(ifPaused: boolean): void
  /** Closes the links between these nodes and the others. @returns a function that reopens them */
  closeLinks(left: readonly number[]): () => void
  /** From now on it lies. */
  corrupt(node: number): void
  /** Its person says goodbye. */
  leave(node: number): void
  /** Its person never comes back. */
  forget(node: number): void
  /** Its lid is closed until then, and opens at `wake`. */
  sleep(node: number, until: number): void
  wake(node: number): void
}

export class Faults {
  readonly #active = new Set<number>()
  /** What is to be undone at the end, by event. */
  readonly #undo = new Map<number, () => void>()
  #baseLossMilli = 0

  constructor(
    readonly plan: FaultPlan,
    readonly target: FaultTarget
  ) {}

  /** Loss besides the plan's, for people who turn a knob; chance in 1000. */
  setLoss(milli: number): void {
    this.#baseLossMilli = milli
    this.#setWeather()
  }

  begin(index: number): void {
    const fault = this.plan[index]!
    const { target } = this
    this.#active.add(index)
    switch (fault.kind) {
      case 'loss':
      case 'duplicate':
      case 'delay':
      case 'reorder':
        return this.#setWeather()
      case 'partition': {
        const cut = target.network.split(fault.left, fault.oneWay, fault.both)
        const reopen = fault.closesLinks === true ? target.closeLinks(fault.left) : null
        this.#undo.set(index, () => {
          target.network.heal(cut)
          reopen?.()
        })
        return
      }
      case 'interrupt':
        // It waits for `takeInterrupt`.
        return
      case 'clog':
        return target.network.clog(fault.from, fault.to, target.timeOf(fault.until))
      case 'crash':
        if (target.switchOff(fault.node, fault.writes)) this.#undo.set(index, () => target.switchOn(fault.node))
        return
      case 'break': {
        const left = fault.nodes.filter(node => target.switchOff(node, fault.writes))
        this.#undo.set(index, () => left.forEach(node => target.switchOn(node)))
        return
      }
      case 'anchor':
        return target.anchor(fault.ifPaused === true)
      case 'wipe':
        // Whoever is off already comes back when that other fault ends, with an empty disk.
        if (target.switchOff(fault.node, 'kept')) this.#undo.set(index, () => target.switchOn(fault.node))
        return target.wipe(fault.node, fault.backup)
      case 'freeze':
        return target.freeze(fault.node, target.timeOf(fault.until))
      case 'clock':
        target.drift(fault.node, fault.rateMilli)
        this.#undo.set(index, () => target.drift(fault.node, null))
        return
      case 'slow':
        target.network.slow(fault.node, fault.ms)
        this.#undo.set(index, () => target.network.slow(fault.node, 0))
        return
      case 'liar':
        return target.corrupt(fault.node)
      case 'visit':
        target.switchOn(fault.node)
        this.#undo.set(index, () => this.#part(fault))
        return
      case 'goodbye':
        return target.leave(fault.node)
      case 'sleep':
        return this.#sleep(index, fault.node, target.timeOf(fault.until))
    }
  }

  /** The authority has sent a call or made a checkpoint. @returns the fault that waited for it, once */
  takeInterrupt(on: Interrupt['on']): Interrupt | null {
    for (const index of this.#active) {
      const fault = this.plan[index]!
      if (fault.kind === 'interrupt' && fault.on === on && this.#active.delete(index)) return fault
    }
    return null
  }

  #part({ node, until, writes }: Extract<Fault, { kind: 'visit' }>): void {
    this.target.switchOff(node, writes)
    if (!this.plan.some(other => other.kind === 'visit' && other.node === node && other.at >= until)) this.target.forget(node)
  }

  #sleep(index: number, node: number, until: number): void {
    const { target } = this
    const cut = target.network.split([node], false)
    target.sleep(node, until)
    this.#undo.set(index, () => {
      target.network.heal(cut)
      target.wake(node)
    })
  }

  end(index: number): void {
    this.#active.delete(index)
    this.#undo.get(index)?.()
    this.#undo.delete(index)
    if (isWeather(this.plan[index]!)) this.#setWeather()
  }

  /** Several at once: the worst of each kind holds. */
  #setWeather(): void {
    const weather: Weather = { ...fairWeather, lossMilli: this.#baseLossMilli }
    for (const index of this.#active) {
      const fault = this.plan[index]!
      if (fault.kind === 'loss') weather.lossMilli = Math.max(weather.lossMilli, fault.milli)
      if (fault.kind === 'duplicate') weather.duplicateMilli = Math.max(weather.duplicateMilli, fault.milli)
      if (fault.kind === 'delay' && fault.milli > weather.delayMilli) Object.assign(weather, { delayMilli: fault.milli, delayMs: fault.ms })
      if (fault.kind === 'reorder' && fault.milli > weather.reorderMilli) Object.assign(weather, { reorderMilli: fault.milli, reorderMs: fault.ms })
    }
    this.target.network.weather = weather
  }
}

function isWeather({ kind }: Fault): boolean {
  return kind === 'loss' || kind === 'duplicate' || kind === 'delay' || kind === 'reorder'
}
