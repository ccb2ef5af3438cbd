/**
 * The ids of the invariants in docs/PROTOCOL.md, including the rules that can be checked from
 * outside a node (R1, R10). `throw` means that a node threw an exception, which no input and no
 * restart from its store may cause.
 */
export type Invariant =
  | `S${1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10}`
  | `L${1 | 2 | 3 | 4 | 5 | 6 | 7 | 8}`
  | 'R1'
  | 'R10'
  | `F${1 | 2 | 3}`
  | 'throw'

/** Thrown when an invariant is broken, which ends the run. */
export class Violation extends Error {
  constructor(
    readonly invariant: Invariant,
    detail: string,
    options?: ErrorOptions
  ) {
    super(`${invariant}: ${detail}`, options)
  }
}
