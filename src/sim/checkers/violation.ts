/**
 * The ids of the invariants in docs/internals/protocol.md. S stands for safety and L for liveness. R1, R10,
 * R20 to R22 are protocol rules that can be checked from outside a node. F1 to F3 concern heartbeats, proofs
 * of space and the proposer ranking. T1 to T3 concern the outcomes of users' transactions.
 * `throw` means that a node threw an exception, which must not
 * happen on any input or on a restart from its store.
 */
export type Invariant =
  | `S${1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10}`
  | `L${1 | 2 | 3 | 4 | 5 | 6 | 7 | 8}`
  | 'R1'
  | 'R10'
  | 'R20'
  | 'R21'
  | 'R22'
  | `F${1 | 2 | 3}`
  | `T${1 | 2 | 3}`
  | 'throw'

/** Thrown when an invariant is broken, which ends the run. */
export class Violation extends Error {
  readonly invariant: Invariant

  constructor(invariant: Invariant, detail: string, options?: ErrorOptions) {
    super(`${invariant}: ${detail}`, options)
    this.invariant = invariant
  }
}

/**
 * Wraps an error from a node in a Violation. The node's own assertions may be the first to detect a
 * safety violation or missing stored data.
 */
export const violationFromError = (node: { index: number }, activity: string, error: unknown): Violation =>
  new Violation('throw', `node ${node.index}, ${activity}: ${error instanceof Error ? error.message : String(error)}`, {
    cause: error
  })
