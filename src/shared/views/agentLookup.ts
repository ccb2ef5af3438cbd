/**
 * Indexes successive lists of a room's agents. An old room lists hundreds of thousands, of which a
 * block replaces a few, and only the replaced rows are read.
 */
import type { Hex } from '../hex.ts'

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

/**
 * How `withRows` made each list. It names the source by a token, because a reference would keep all
 * earlier lists alive.
 */
const derivations = new WeakMap<readonly unknown[], { token: symbol; source?: symbol; positions: number[] }>()

/**
 * Returns a copy of a list with another length and some new rows, and remembers their positions for
 * `replacedRows`.
 * @param changed by position. It must have every position that the list gains.
 */
export function withRows<Row>(source: readonly Row[], length: number, changed: ReadonlyMap<number, Row>): Row[] {
  const rows = source.slice(0, length)
  const positions = [...changed.keys()].sort((a, b) => a - b)
  for (const position of positions) rows[position] = changed.get(position)!
  for (let lost = length; lost < source.length; lost++) positions.push(lost)
  derivations.set(rows, { token: Symbol(), source: derivations.get(source)?.token, positions })
  return rows
}

/** Returns the positions at which two lists hold different objects, in ascending order. */
export function replacedRows<Row>(before: readonly Row[], after: readonly Row[]): RowChange<Row>[] {
  if (before === after) return []
  const changes: RowChange<Row>[] = []
  const compare = (position: number): void => {
    if (before[position] !== after[position])
      changes.push({ position, before: before[position], after: after[position] })
  }
  const made = derivations.get(after)
  if (made?.source !== undefined && made.source === derivations.get(before)?.token) made.positions.forEach(compare)
  else for (let position = 0; position < Math.max(before.length, after.length); position++) compare(position)
  return changes
}

/** Returns the positions of the rows that are new or have other contents, in a list whose rows stay in place. */
export function changedPositions<Row extends object>(last: readonly Row[], rows: readonly Row[]): number[] {
  return replacedRows(last, rows)
    .filter(({ before, after }) => after !== undefined && (before === undefined || !isSameRow(before, after)))
    .map(({ position }) => position)
}

export function isSameRow<Row extends object>(a: Row, b: Row): boolean {
  if (a === b) return true
  for (const field in b) if (a[field] !== b[field]) return false
  // The loop above misses an optional field that `b` omits.
  for (const field in a) if (!(field in b)) return false
  return true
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
