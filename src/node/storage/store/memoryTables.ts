/** In-memory store tables, used by the simulator and by browsers that deny persistent storage. */
import { runStepSync, CHAIN_TABLES, compareRows, Transaction } from './transaction'
import type { Changes, StoreQuery, Step, Table } from './transaction'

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

export class MemoryTables {
  readonly #tables: Record<Table, Map<string, Row>>

  /** @param from tables to copy; the row objects are shared because they are never modified */
  constructor(from: MemoryTables | null = null) {
    const rows = (table: Table): Map<string, Row> => new Map(from === null ? [] : from.#tables[table])
    this.#tables = Object.fromEntries((Object.keys(KEYS) as Table[]).map(table => [table, rows(table)])) as Record<
      Table,
      Map<string, Row>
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
    if ('roots' in query) return [...this.#tables[query.roots].keys()].sort()
    if ('get' in query) {
      const found = query.keys.map(key => this.#tables[query.get].get(key))
      return query.get === 'meta' ? found.map(row => row?.value) : found
    }
    const { range, from = 0, to = Infinity, of, limit, newestFirst = false } = query
    const rows: Row[] = []
    for (const row of this.#tables[range].values()) {
      const matchesFilter = of === undefined || row.epoch === of || row.subjects?.includes(of as string) === true
      if (row.height >= from && row.height <= to && matchesFilter) rows.push(row)
    }
    if (rows.length > 1) rows.sort(compareRows)
    if (newestFirst) rows.reverse()
    return limit === undefined ? rows : rows.slice(0, limit)
  }

  apply({ removals, additions }: Changes): void {
    for (const removal of removals) {
      const rows = this.#tables[removal.table]
      if ('row' in removal) rows.delete(keyOf(removal.table, removal.row))
      else for (const [key, { height }] of rows) if (height >= removal.from && height <= removal.to) rows.delete(key)
    }
    for (const { table, row } of additions) this.#tables[table].set(keyOf(table, row), row as Row)
  }

  /** Returns a copy without the chain data, which peers can supply again. */
  withoutChain(): MemoryTables {
    const copy = new MemoryTables(this)
    for (const table of CHAIN_TABLES) copy.#tables[table].clear()
    copy.#tables.meta.delete('final')
    return copy
  }

  /** The total size of the rows' byte strings, excluding keys and indexes. */
  get usedBytes(): number {
    let sum = 0
    for (const rows of Object.values(this.#tables))
      for (const { bytes, manifest } of rows.values()) sum += (bytes?.length ?? 0) + (manifest?.length ?? 0)
    return sum
  }
}
