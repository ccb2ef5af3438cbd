/**
 * Checks that a store's operations could have happened one at a time, each at some moment between
 * its request and its reply (Herlihy and Wing, 1990). Keys are independent. For each, the checker
 * keeps every state that the history so far allows, and orders an operation only when it must
 * (Lowe, 2017), so it stops at the first reply that is wrong.
 *
 * A read without a reply constrains nothing, so it is left out until its value is known. The replies
 * since its request are then checked again, which happens to each at most once per other client.
 */
import type { Operation, Violation } from '#shared/workbench/workbench'
import { explainRead } from './wrongRead.ts'

interface State {
  value: string
  /** One bit for each client whose open operation has taken effect. */
  applied: number
}

interface Reply {
  operation: Operation
  /** The operations on its key that were open, including this one. */
  open: Operation[]
  /** The states that are possible after it. */
  states: State[]
}

export class History {
  readonly operations: Operation[] = []
  readonly #replies = new Map<string, Reply[]>()
  readonly #open = new Set<Operation>()

  /** A client may have only one open operation. */
  begin(operation: Operation): void {
    this.operations.push(operation)
    this.#open.add(operation)
  }

  /** Call this once the operation has its `endStep`, and a get its value. */
  end(operation: Operation): Violation | null {
    const replies = this.#replies.get(operation.key) ?? []
    this.#replies.set(operation.key, replies)
    let index = replies.length
    replies.push({ operation, open: [...this.#open].filter(({ key }) => key === operation.key), states: [] })
    this.#open.delete(operation)
    while (operation.op === 'get' && replies[index - 1]?.open.includes(operation)) index--
    for (; index < replies.length; index++)
      replies[index]!.states = statesAfter(replies[index]!, replies[index - 1]?.states ?? [{ value: '', applied: 0 }])
    return replies.at(-1)!.states.length > 0 ? null : explainRead(operation, this.operations)
  }
}

/** Applies the open operations in every order, until the one with the reply has taken effect. */
function statesAfter({ operation, open }: Reply, before: State[]): State[] {
  const reached = new Map<string, State>()
  const reach = (state: State): unknown => reached.set(`${state.applied} ${state.value}`, state)
  before.forEach(reach)
  const after: State[] = []
  const own = 1 << operation.client
  for (const { value, applied } of reached.values())
    if (applied & own) after.push({ value, applied: applied ^ own })
    else
      for (const next of open) {
        const bit = 1 << next.client
        if (applied & bit || (next.op === 'get' && next.value !== value)) continue
        reach({ value: next.op === 'append' ? value + next.value! : next.value!, applied: applied | bit })
      }
  return after
}
