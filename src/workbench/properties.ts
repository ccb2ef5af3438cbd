/** Checks agreement, validity and termination as the honest nodes of one run decide. */
import type { ProtocolSettings, Violation } from '#shared/workbench/workbench'
import { listOfNodes } from '#shared/workbench/workbenchText'
import { normalised, quote, quoteBoth, type Decided } from './decisions.ts'
import { capitalise } from './words.ts'

export interface Decision extends Decided {
  node: number
  step: number
}

/** The slots that a node has decided, in all its lives. */
interface Log {
  slots: Set<number>
  /** The first slot that it has not decided. */
  end: number
  /** The first slot in which it decided a value that termination accepts. */
  firstNew: number
}

export class Properties {
  readonly goal: ProtocolSettings['goal']
  /** The values that `nextValue()` has returned. */
  readonly proposed = new Set<string>()
  /** The first decision in each slot. */
  readonly #decisions = new Map<number, Decision>()
  readonly #decidedWhileUnstable = new Set<string>()
  /** The nodes that have yet to make the decisions that termination requires. */
  readonly #waiting: Map<number, Log>

  /** @param mustDecide the ids of the honest nodes */
  constructor(goal: ProtocolSettings['goal'], mustDecide: number[]) {
    this.goal = goal
    this.#waiting = new Map(mustDecide.map(id => [id, { slots: new Set(), end: 0, firstNew: Infinity }]))
  }

  get hasTerminated(): boolean {
    return this.#waiting.size === 0
  }

  /** A node that has crashed permanently need not decide. */
  excuse(node: number): void {
    this.#waiting.delete(node)
  }

  /** Returns why a value is not valid, or null if it is. A store may decide anything, such as its requests. */
  invalidity({ value, exact }: Decided): string | null {
    const isValid =
      this.goal === 'store' || (value === null ? this.goal === 'log' : exact === undefined && this.proposed.has(value))
    return isValid ? null : ', which did not come from nextValue().'
  }

  /** Records an honest node's decision. @param invalidity the end of the sentence for a value that is not valid */
  decide(slot: number, given: Decision, isStable: boolean, invalidity: string | null): Violation | null {
    const decision = given.exact === undefined ? given : { ...given, exact: normalised(given.exact) }
    const { node, step } = decision
    const value = decision.exact ?? decision.value
    const where = this.goal === 'value' ? '' : ` in slot ${slot}`
    if (invalidity !== null)
      return {
        kind: 'validity',
        summary: `Node ${node} decided ${quote(decision)}${where}${invalidity}`,
        steps: [step]
      }
    const first = this.#decisions.get(slot)
    if (first === undefined) this.#decisions.set(slot, decision)
    else if (first.exact !== decision.exact || (first.exact ?? first.value) !== value) {
      const [earlier, later] = quoteBoth(first, decision)
      return {
        kind: 'agreement',
        summary: `Node ${first.node} decided ${earlier!}${where}, but ${first.node === node ? 'later' : `node ${node}`} decided ${later!}.`,
        steps: [first.step, step]
      }
    }
    if (this.goal === 'log' && !isStable && value !== null) this.#decidedWhileUnstable.add(value)
    const log = this.#waiting.get(node)
    if (log === undefined) return null
    if (this.goal === 'value' || (value !== null && !this.#decidedWhileUnstable.has(value)))
      log.firstNew = Math.min(log.firstNew, slot)
    for (log.slots.add(slot); log.slots.delete(log.end);) log.end++
    if (log.end > log.firstNew) this.#waiting.delete(node)
    return null
  }

  /**
   * Says what is missing in a run that ends now.
   * @param within how long the nodes had, or null if nothing is left that could happen
   * @param since when their time began
   */
  describeStall(within: string | null, since: string): string {
    const [node, log] = [...this.#waiting].find(([, { firstNew }]) => firstNew !== Infinity) ?? []
    if (log !== undefined)
      return `Node ${node} decided slot ${log.firstNew}, but ${within === null ? 'never' : 'not'} slot ${log.end}${within === null ? '' : ` within ${within} ${since}`}. A log must have no holes, so decide null in a slot without a value.`
    const who = capitalise(listOfNodes([...this.#waiting.keys()].map(String)))
    const what = this.goal === 'log' ? 'a new value' : 'anything'
    return within !== null
      ? `${who} did not decide ${what} within ${within} ${since}.`
      : `${who} never decided ${what}${this.goal === 'log' ? ` ${since}` : ''}, and no message or timer is left that could change this.`
  }
}
