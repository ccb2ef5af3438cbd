/**
 * Indexes successive lists of a room's agents. An old room lists hundreds of thousands, of which a
 * block replaces a few, and only the replaced rows are read.
 */
import type { Hex } from '../hex'

interface ListedAgent {
  readonly publicKey: Hex
  readonly online?: boolean
}

/** `before` is undefined for a new position, and `after` for one that the list has lost. */
export interface RowChange<Row> {
  readonly position: number
  readonly before: Row | undefined
  readonly after: Row | undefined
}

/** Returns the positions at which two lists hold different objects, in ascending order. */
export function replacedRows<Row>(before: readonly Row[], after: readonly Row[]): RowChange<Row>[] {
  const changes: RowChange<Row>[] = []
  const length = before === after ? 0 : Math.max(before.length, after.length)
  for (let position = 0; position < length; position++)
    if (before[position] !== after[position])
      changes.push({ position, before: before[position], after: after[position] })
  return changes
}

export class AgentLookup<Row extends ListedAgent> {
  #rows: readonly Row[] = []
  readonly #positions = new Map<Hex, number>()
  readonly #online = new Set<Row>()

  /** The agents that are online, in no particular order. */
  get online(): Row[] {
    return [...this.#online]
  }

  positionOf(publicKey: Hex): number | undefined {
    return this.#positions.get(publicKey)
  }

  get(publicKey: Hex): Row | undefined {
    return this.#rows[this.positionOf(publicKey) ?? -1]
  }

  /** @param rows the new list, which must not be modified afterwards */
  update(rows: readonly Row[]): RowChange<Row>[] {
    const changes = replacedRows(this.#rows, rows)
    this.#rows = rows
    // An agent can move to an earlier position, so all removals come first.
    for (const { before, after } of changes) {
      if (before === undefined) continue
      this.#online.delete(before)
      if (before.publicKey !== after?.publicKey) this.#positions.delete(before.publicKey)
    }
    for (const { position, after } of changes) {
      if (after === undefined) continue
      this.#positions.set(after.publicKey, position)
      if (after.online === true) this.#online.add(after)
    }
    return changes
  }
}
