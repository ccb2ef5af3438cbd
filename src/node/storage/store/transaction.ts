/**
 * Defines the interface that a storage backend must provide: transactions over a few tables.
 *
 * The store's logic is written once, as steps (see voteRecords.ts, commits.ts and the other files
 * in this folder). The IndexedDB, LevelDB and memory backends answer a step's queries and write its
 * changes atomically.
 *
 * A step is a generator that yields queries. The memory backend answers synchronously, which keeps
 * the simulator synchronous, and databases answer asynchronously. A step must not wait for anything
 * else, because an IndexedDB transaction commits as soon as it has no pending request.
 */
import type { StoreUsage } from '../../ports.ts'
import { checkStorable } from './records.ts'
import type { Meta, Rows } from './records.ts'

export type Table = 'meta' | keyof Rows
/** Tables whose rows can be fetched from peers again. */
export const CHAIN_TABLES = ['blocks', 'certificates', 'snapshots', 'chunks', 'ahead', 'stateHeaders'] as const
/** Tables whose rows have a height, by which they are read and deleted. */
export type RangedTable = 'blocks' | 'certificates' | 'votes' | 'snapshots' | 'stateHeaders'

/** Selects the rows in an inclusive height range, sorted by `compareRows`. */
export interface Range {
  from?: number
  to?: number
  /** Filters blocks by agent or meme id, or state headers by epoch. */
  of?: string | number
  limit?: number
  newestFirst?: boolean
}

export type StoreQuery =
  /** Returns a row or undefined for each key, which is a name, a block hash or a chunk root. */
  | { get: 'meta' | 'blocks' | 'chunks'; keys: readonly string[] }
  /** Returns all roots in the table, without the chunk data. */
  | { roots: 'chunks' | 'ahead' }
  | ({ range: RangedTable } & Range)

/** A generator that yields queries and receives their rows. @typeParam T the result of the step */
export type Step<T> = Generator<StoreQuery, T, unknown[]>

type RowOf<T extends Table> = T extends keyof Rows ? Rows[T] : { name: keyof Meta; value: unknown }
type Deletable = 'blocks' | 'certificates' | 'chunks' | 'ahead' | 'stateHeaders'
type Droppable = 'blocks' | 'certificates' | 'votes' | 'snapshots'

export type Addition = { [T in Table]: { table: T; row: RowOf<T> } }[Table]
/** Identifies a row by its fields, without its bytes. */
export type RowLocator<Of extends Table = Table> = { [T in Of]: { table: T; row: Omit<RowOf<T>, 'bytes'> } }[Of]
export type Removal = RowLocator<Deletable> | { table: Droppable; from: number; to: number }

/**
 * Issues a step's queries and collects its changes. Queries see the data as it was before the step.
 * The changes are written together when the step ends, removals first, so a row that is both
 * removed and added remains.
 */
export class Transaction {
  readonly removals: Removal[] = []
  readonly additions: Addition[] = [];

  *meta<Name extends keyof Meta>(...names: Name[]): Step<{ [N in Name]?: Meta[N] }> {
    const values = yield { get: 'meta', keys: names }
    return Object.fromEntries(names.map((name, i) => [name, values[i]]).filter(([, value]) => value !== undefined)) as {
      [N in Name]?: Meta[N]
    }
  }

  *get<T extends 'blocks' | 'chunks'>(table: T, keys: readonly string[]): Step<(Rows[T] | undefined)[]> {
    if (keys.length === 0) return []
    return (yield { get: table, keys }) as (Rows[T] | undefined)[]
  }

  *roots(table: 'chunks' | 'ahead'): Step<string[]> {
    return (yield { roots: table }) as string[]
  }

  *range<T extends RangedTable>(table: T, range: Range = {}): Step<Rows[T][]> {
    const { from = 0, to = Infinity, limit = Infinity } = range
    if (from > to || limit < 1) return []
    return (yield { range: table, ...range }) as Rows[T][]
  }

  set(values: Partial<Meta>): void {
    for (const [name, value] of Object.entries(values) as [keyof Meta, unknown][]) {
      checkStorable(name, value)
      this.additions.push({ table: 'meta', row: { name, value } })
    }
  }

  /**
   * Adds or replaces a row.
   * @throws StoreError 'unavailable' if the row is malformed, which indicates a bug in the caller
   */
  put<T extends keyof Rows>(table: T, row: Rows[T]): void {
    checkStorable(table, row)
    this.additions.push({ table, row } as Addition)
  }

  delete<T extends Deletable>(table: T, row: RowLocator<T>['row']): void {
    this.removals.push({ table, row } as Removal)
  }

  /** Deletes the rows in an inclusive height range. */
  drop(table: Droppable, from: number, to: number): void {
    if (from <= to) this.removals.push({ table, from, to })
  }
}

/**
 * A handle on a database. All methods reject only with a StoreError, whose code is 'closed' after
 * `close`.
 */
export interface StorageBackend {
  /** Runs a read-only step. It sees the changes of every write that was started before it. */
  read<T>(step: (tx: Transaction) => Step<T>): Promise<T>
  /**
   * Runs a step that may write. Writes are serialised across all handles. If the promise resolves,
   * all changes are durable; if it rejects, none was applied.
   */
  write<T>(step: (tx: Transaction) => Step<T>): Promise<T>
  /** Returns a random id that tells this database from others that record votes for the same key. */
  newWriterId(): number
  usage(): Promise<StoreUsage>
  /** Clears the tables in CHAIN_TABLES and deletes the final pointer. */
  forgetChain(): Promise<void>
  /** Deletes all data. */
  erase(): Promise<void>
  close(): Promise<void>
}

export type Changes = Pick<Transaction, 'removals' | 'additions'>

/** Runs a step whose queries are answered synchronously. */
export function runStepSync<T>(step: Step<T>, answer: (query: StoreQuery) => unknown[]): T {
  let next = step.next()
  while (next.done !== true) next = step.next(answer(next.value))
  return next.value
}

interface Ordered {
  height: number
  kind?: string
  hash?: string
  parent?: string
}

/**
 * Orders rows by height, then kind (finalise first), hash and parent. With this total order, stores
 * with equal contents give identical results on every backend, including which row a rejection
 * names.
 */
export const compareRows = (a: Ordered, b: Ordered): number =>
  a.height - b.height || compare(a.kind, b.kind) || compare(a.hash, b.hash) || compare(a.parent, b.parent)

const compare = (a = '', b = ''): number => (a < b ? -1 : a > b ? 1 : 0)
