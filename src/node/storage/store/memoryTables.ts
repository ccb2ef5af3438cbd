/** In-memory store tables, used by the simulator and by browsers that deny persistent storage. */
import { runStepSync, CHAIN_TABLES, compareRows, Transaction } from './transaction.ts'
import type { Changes, StoreQuery, Step, Table } from './transaction.ts'

/** The union of the fields of all tables' rows. */
interface Row {
  height: number
  kind?: string
  hash?: string
  parent?: string
  root?: string
  epoch?: number
  subjects?: readonly string[]
  bytes?: Uint8Array
  manifest?: Uint8Array
  name?: string
  value?: unknown
}

/** The primary key of each table. */
const KEYS: Record<Table, (row: Row) => string> = {
  meta: row => row.name!,
  blocks: row => row.hash!,
  certificates: row => `${row.height}/${row.kind}/${row.hash}`,
  votes: row => `${row.height}/${row.kind}/${row.hash}/${row.parent}`,
  snapshots: row => String(row.height),
  chunks: row => row.root!,
  ahead: row => row.root!,
  stateHeaders: row => String(row.height)
}

const keyOf = (table: Table, row: object): string => KEYS[table](row as Row)

const sizeOf = ({ bytes, manifest }: Row): number => (bytes?.length ?? 0) + (manifest?.length ?? 0)

/** The rows of one table, by key and, if they have heights, in the order of `compareRows`. */
class MemoryTable {
  readonly name: Table
  readonly rows: Map<string, Row>
  readonly sorted: Row[]
  usedBytes: number

  constructor(name: Table, from?: MemoryTable) {
    this.name = name
    this.rows = new Map(from?.rows)
    this.sorted = from?.sorted.slice() ?? []
    this.usedBytes = from?.usedBytes ?? 0
  }

  /** Returns the positions in `sorted` of an inclusive height range. The end is exclusive. */
  span(from: number, to: number): [start: number, end: number] {
    return [this.#countWhile(({ height }) => height < from), this.#countWhile(({ height }) => height <= to)]
  }

  put(row: Row): void {
    const key = keyOf(this.name, row)
    this.delete(key)
    this.rows.set(key, row)
    this.usedBytes += sizeOf(row)
    if ('height' in row) this.sorted.splice(this.#positionOf(row), 0, row)
  }

  delete(key: string): void {
    const row = this.rows.get(key)
    if (row === undefined) return
    this.#forget(row)
    if ('height' in row) this.sorted.splice(this.#positionOf(row), 1)
  }

  drop(from: number, to: number): void {
    const [start, end] = this.span(from, to)
    for (const row of this.sorted.splice(start, end - start)) this.#forget(row)
  }

  #forget(row: Row): void {
    this.rows.delete(keyOf(this.name, row))
    this.usedBytes -= sizeOf(row)
  }

  #positionOf(row: Row): number {
    return this.#countWhile(other => compareRows(other, row) < 0)
  }

  /** Finds, by bisection, how many rows at the start of `sorted` satisfy the condition. */
  #countWhile(isBefore: (row: Row) => boolean): number {
    let low = 0
    let high = this.sorted.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (isBefore(this.sorted[middle]!)) low = middle + 1
      else high = middle
    }
    return low
  }
}

/** A query or a write visits only the rows that it concerns, however long the chain is. */
export class MemoryTables {
  readonly #tables: Record<Table, MemoryTable>

  /** @param from tables to copy; the row objects are shared because they are never modified */
  constructor(from: MemoryTables | null = null) {
    const copy = (name: Table) => new MemoryTable(name, from === null ? undefined : from.#tables[name])
    this.#tables = Object.fromEntries((Object.keys(KEYS) as Table[]).map(name => [name, copy(name)])) as Record<
      Table,
      MemoryTable
    >
  }

  /**
   * Runs a step without applying its changes.
   * @returns the step's result and the changes to pass to `apply`
   */
  run<T>(step: (tx: Transaction) => Step<T>): { result: T; changes: Changes } {
    const changes = new Transaction()
    return { result: runStepSync(step(changes), query => this.answer(query)), changes }
  }

  answer(query: StoreQuery): unknown[] {
    if ('roots' in query) return [...this.#tables[query.roots].rows.keys()].sort()
    if ('get' in query) {
      const found = query.keys.map(key => this.#tables[query.get].rows.get(key))
      return query.get === 'meta' ? found.map(row => row?.value) : found
    }
    const { range, from = 0, to = Infinity, of, limit = Infinity, newestFirst = false } = query
    const table = this.#tables[range]
    const [start, end] = table.span(from, to)
    const rows: Row[] = []
    for (let i = 0; i < end - start && rows.length < limit; i++) {
      const row = table.sorted[newestFirst ? end - 1 - i : start + i]!
      if (of === undefined || row.epoch === of || row.subjects?.includes(of as string) === true) rows.push(row)
    }
    return rows
  }

  apply({ removals, additions }: Changes): void {
    for (const removal of removals) {
      const table = this.#tables[removal.table]
      if ('row' in removal) table.delete(keyOf(removal.table, removal.row))
      else table.drop(removal.from, removal.to)
    }
    for (const { table, row } of additions) this.#tables[table].put(row as Row)
  }

  /** Returns by how much `usedBytes` would grow if the changes were applied. */
  growthOf({ removals, additions }: Changes): number {
    const lost = new Set<Row | undefined>()
    for (const removal of removals) {
      const table = this.#tables[removal.table]
      if ('row' in removal) lost.add(table.rows.get(keyOf(removal.table, removal.row)))
      else for (const row of table.sorted.slice(...table.span(removal.from, removal.to))) lost.add(row)
    }
    const added = new Map<string, Row>()
    for (const { table, row } of additions) {
      const key = keyOf(table, row)
      lost.add(this.#tables[table].rows.get(key))
      added.set(`${table}/${key}`, row as Row)
    }
    let growth = 0
    for (const row of added.values()) growth += sizeOf(row)
    for (const row of lost) if (row !== undefined) growth -= sizeOf(row)
    return growth
  }

  /** Returns a copy without the chain data, which peers can supply again. */
  withoutChain(): MemoryTables {
    const copy = new MemoryTables(this)
    for (const name of CHAIN_TABLES) copy.#tables[name] = new MemoryTable(name)
    copy.#tables.meta.delete('final')
    return copy
  }

  /** The total size of the rows' byte strings, excluding keys and indexes. */
  get usedBytes(): number {
    return Object.values(this.#tables).reduce((sum, { usedBytes }) => sum + usedBytes, 0)
  }

  get blockCount(): number {
    return this.#tables.blocks.rows.size
  }
}
