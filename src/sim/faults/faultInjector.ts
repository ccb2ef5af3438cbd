/**
 * Executes a fault plan by applying each event when it begins and undoing it when it ends. No fault
 * remains active after the plan's last event has ended.
 */
import type { Fault, FaultPlan, Writes } from './faultPlan.ts'
import { FAULT_FREE_CONDITIONS } from '../engine/simNetwork.ts'
import type { SimNetwork, NetworkConditions } from '../engine/simNetwork.ts'

export type CrowdFault = Extract<Fault, { kind: 'crowd' }>
export type Interrupt = Extract<Fault, { kind: 'interrupt' }>

/**
 * The operations that faults perform on a simulation. Nodes are identified by index, and all times
 * are virtual.
 */
export interface FaultTarget {
  readonly network: SimNetwork
  /**
   * Converts a time in the plan, which is relative to the start of the run, to absolute virtual
   * time.
   */
  timeOf(ms: number): number
  /** @returns false if the node was already off */
  switchOff(node: number, writes: Writes): boolean
  switchOn(node: number): void
  wipe(node: number, backup: boolean): void
  freeze(node: number, until: number): void
  /** Sets the drift of the node's clock. Null resynchronises the clock. */
  drift(node: number, driftPermille: number | null): void
  /** Sets the node's clock forwards, or backwards if `ms` is negative. */
  step(node: number, ms: number): void
  /** Makes the authority force a recovery checkpoint if its node sees no quorum. */
  forceRestart(ifPaused: boolean): void
  holdRecovery(isOn: boolean): void
  /** Lets a crowd of free keys act until its fault ends. */
  startCrowd(fault: CrowdFault): void
  /** Closes the links between these nodes and the others. @returns a function that reopens them */
  closeLinks(left: readonly number[]): () => void
  /** Makes the node start its Byzantine behaviour. */
  corrupt(node: number): void
  /** Makes the node announce that it is leaving (its goodbye message). */
  leave(node: number): void
  /** Records that the node has left permanently. */
  forget(node: number): void
  /** Suspends the node's device until the given time. Call `wake` to resume it. */
  sleep(node: number, until: number): void
  wake(node: number): void
  /** Tells the node that its page is hidden or visible. A suspended node learns it on waking. */
  setHidden(node: number, isHidden: boolean): void
}

export class FaultInjector {
  readonly plan: FaultPlan
  readonly target: FaultTarget
  readonly #active = new Set<number>()
  /** The function that undoes each active fault, by its index in the plan. */
  readonly #undo = new Map<number, () => void>()
  #baseLossPermille = 0

  constructor(plan: FaultPlan, target: FaultTarget) {
    this.plan = plan
    this.target = target
  }

  /** Sets a base rate of message loss that is independent of the plan, for interactive controls. */
  setLoss(permille: number): void {
    this.#baseLossPermille = permille
    this.#updateConditions()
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
        return this.#updateConditions()
      case 'partition': {
        const cut = target.network.partition(fault.left, fault.oneWay, fault.both)
        const reopen = fault.closesLinks === true ? target.closeLinks(fault.left) : null
        this.#undo.set(index, () => {
          target.network.heal(cut)
          reopen?.()
        })
        return
      }
      case 'interrupt':
        // An 'interrupt' fault, which crashes the authority during a recovery, has no effect until
        // `takeInterrupt` returns it.
        return
      case 'clog':
        return target.network.clog(fault.from, fault.to, target.timeOf(fault.until))
      case 'crash':
        if (target.switchOff(fault.node, fault.writes)) this.#undo.set(index, () => target.switchOn(fault.node))
        return
      case 'break': {
        const switchedOff = fault.nodes.filter(node => target.switchOff(node, fault.writes))
        this.#undo.set(index, () => switchedOff.forEach(node => target.switchOn(node)))
        return
      }
      case 'anchor':
        return target.forceRestart(fault.ifPaused === true)
      case 'wipe':
        // If another fault has already switched the node off, it restarts with the wiped disk when
        // that fault ends.
        if (target.switchOff(fault.node, 'kept')) this.#undo.set(index, () => target.switchOn(fault.node))
        return target.wipe(fault.node, fault.backup)
      case 'freeze':
        return target.freeze(fault.node, target.timeOf(fault.until))
      case 'clock':
        target.drift(fault.node, fault.rateMilli)
        this.#undo.set(index, () => target.drift(fault.node, null))
        return
      case 'step':
        target.step(fault.node, fault.ms)
        this.#undo.set(index, () => target.step(fault.node, -fault.ms))
        return
      case 'slow':
        target.network.slow(fault.node, fault.ms)
        this.#undo.set(index, () => target.network.slow(fault.node, 0))
        return
      case 'liar':
        return target.corrupt(fault.node)
      case 'visit':
        target.switchOn(fault.node)
        this.#undo.set(index, () => this.#endVisit(fault))
        return
      case 'goodbye':
        return target.leave(fault.node)
      case 'hide':
        target.setHidden(fault.node, true)
        this.#undo.set(index, () => target.setHidden(fault.node, false))
        return
      case 'hold':
        target.holdRecovery(true)
        this.#undo.set(index, () => target.holdRecovery(false))
        return
      case 'crowd':
        return target.startCrowd(fault)
      case 'sleep':
        return this.#sleep(index, fault.node, target.timeOf(fault.until))
    }
  }

  /**
   * Returns the active 'interrupt' fault that the authority's latest recovery step triggers, or
   * null. Such a fault crashes the authority. The step is either asking validators to abstain or
   * issuing a checkpoint. Each fault is returned only once.
   */
  takeInterrupt(on: Interrupt['on']): Interrupt | null {
    for (const index of this.#active) {
      const fault = this.plan[index]!
      if (fault.kind === 'interrupt' && fault.on === on && this.#active.delete(index)) return fault
    }
    return null
  }

  #endVisit({ node, until, writes }: Extract<Fault, { kind: 'visit' }>): void {
    this.target.switchOff(node, writes)
    if (!this.plan.some(other => other.kind === 'visit' && other.node === node && other.at >= until))
      this.target.forget(node)
  }

  #sleep(index: number, node: number, until: number): void {
    const { target } = this
    const cut = target.network.partition([node], false)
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
    if (affectsConditions(this.plan[index]!)) this.#updateConditions()
  }

  /**
   * Recomputes the network conditions. When faults of the same kind overlap, the highest rate
   * applies.
   */
  #updateConditions(): void {
    const conditions: NetworkConditions = { ...FAULT_FREE_CONDITIONS, lossMilli: this.#baseLossPermille }
    for (const index of this.#active) {
      const fault = this.plan[index]!
      if (fault.kind === 'loss') conditions.lossMilli = Math.max(conditions.lossMilli, fault.milli)
      if (fault.kind === 'duplicate') conditions.duplicateMilli = Math.max(conditions.duplicateMilli, fault.milli)
      if (fault.kind === 'delay' && fault.milli > conditions.delayMilli)
        Object.assign(conditions, { delayMilli: fault.milli, delayMs: fault.ms })
      if (fault.kind === 'reorder' && fault.milli > conditions.reorderMilli)
        Object.assign(conditions, { reorderMilli: fault.milli, reorderMs: fault.ms })
    }
    this.target.network.conditions = conditions
  }
}

function affectsConditions({ kind }: Fault): boolean {
  return kind === 'loss' || kind === 'duplicate' || kind === 'delay' || kind === 'reorder'
}
