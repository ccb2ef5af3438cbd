/** Checks agreement, validity and termination as the honest nodes of one run decide. */
import { WORKBENCH_LIMITS, type ProtocolSettings, type Violation } from '../bridge/workbench'
import { capitalise, listOfNodes, timeOf } from './words'

interface Decision {
  node: number
  value: string | null
  step: number
}

const quote = (value: string | null): string => (value === null ? 'null' : `“${value}”`)

export class Properties {
  /** The values that `nextValue()` has returned. */
  readonly proposed = new Set<string>()
  /** The first decision in each slot. */
  readonly #decisions = new Map<number, Decision>()
  readonly #decidedWhileUnstable = new Set<string>()
  /** The nodes that have yet to make the decision that termination requires. */
  readonly #waiting: Set<number>

  /** @param mustDecide the ids of the honest nodes */
  constructor(
    readonly goal: ProtocolSettings['goal'],
    mustDecide: number[]
  ) {
    this.#waiting = new Set(mustDecide)
  }

  get hasTerminated(): boolean {
    return this.#waiting.size === 0
  }

  /** A node that has crashed permanently need not decide. */
  excuse(node: number): void {
    this.#waiting.delete(node)
  }

  /** Records an honest node's decision. */
  decide(slot: number, decision: Decision, isStable: boolean): Violation | null {
    const { node, value, step } = decision
    const where = this.goal === 'log' ? ` in slot ${slot}` : ''
    if (value === null ? this.goal === 'value' : !this.proposed.has(value))
      return {
        kind: 'validity',
        summary: `Node ${node} decided ${quote(value)}${where}, which did not come from nextValue().`,
        steps: [step]
      }
    const first = this.#decisions.get(slot)
    if (first === undefined) this.#decisions.set(slot, decision)
    else if (first.value !== value)
      return {
        kind: 'agreement',
        summary: `Node ${first.node} decided ${quote(first.value)}${where}, but ${first.node === node ? 'later' : `node ${node}`} decided ${quote(value)}.`,
        steps: [first.step, step]
      }
    if (value === null) return null
    if (this.goal === 'log' && !isStable) this.#decidedWhileUnstable.add(value)
    else if (!this.#decidedWhileUnstable.has(value)) this.#waiting.delete(node)
    return null
  }

  /** The violation of a run that ends now. */
  stall(stableAt: number, hasEvents: boolean): Violation {
    const who = capitalise(listOfNodes([...this.#waiting].map(String)))
    const what = this.goal === 'log' ? 'a new value' : 'anything'
    const since = stableAt === 0 ? 'on a good network' : `after the faults ended at ${timeOf(stableAt)}`
    return {
      kind: 'termination',
      summary: hasEvents
        ? `${who} did not decide ${what} within ${timeOf(WORKBENCH_LIMITS.terminationMs)} ${since}.`
        : `${who} never decided ${what}${this.goal === 'log' ? ` ${since}` : ''}, and no message or timer is left that could change this.`,
      steps: []
    }
  }
}
