/** The versions of a draft that something other than the user's typing has replaced. */
import { loadJson } from '../browserStorage.ts'
import { isUnsaved, loadDraft, saveDraft } from './draftStorage.ts'

/** How many earlier versions of one draft are kept. The oldest is dropped first. */
export const MAX_EARLIER_VERSIONS = 20
/** The most characters in them, apart from the newest. It is a tenth of what browsers store for a site. */
const MAX_HISTORY_CHARS = 500_000

export interface Version<T> {
  value: T
  /** When it was replaced, in milliseconds since the epoch. */
  at: number
}

interface StoredHistory<T> {
  /** Newest first. */
  versions: Version<T>[]
  /** The latest draft that came from a preset, an example, a file or a link. It needs no keeping. */
  copy: T | null
}

export const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

export class DraftHistory<T> {
  /** Newest first. */
  versions = $state.raw<readonly Version<T>[]>([])
  readonly #storage: Storage | null
  readonly #key: string
  readonly #parse: (stored: unknown) => T | null

  /**
   * @param draftKey the key under which the draft itself is stored
   * @param parse returns null for a value that is malformed or empty
   */
  constructor(storage: Storage | null, draftKey: string, parse: (stored: unknown) => T | null) {
    this.#storage = storage
    this.#key = `${draftKey}.earlier`
    this.#parse = parse
    this.reload()
  }

  /** Picks up the versions that other tabs have kept. */
  reload(): void {
    this.versions = this.#load().versions
  }

  isOwnWork(value: T): boolean {
    return this.#parse(value) !== null && !isSame(value, this.#load().copy)
  }

  /** @returns false if the value is not the user's own work, and was therefore not kept */
  keep(value: T): boolean {
    if (!this.isOwnWork(value)) return false
    const { versions, copy } = this.#load()
    this.#save({ versions: withinLimits([{ value, at: Date.now() }, ...versions]), copy })
    return true
  }

  markAsCopy(copy: T): void {
    this.#save({ ...this.#load(), copy })
  }

  /**
   * Offers the storage again what it has refused.
   * @returns whether every version is stored
   */
  flush(): boolean {
    if (isUnsaved(this.#storage, this.#key)) this.#save(this.#load())
    return this.isSaved
  }

  get isSaved(): boolean {
    return this.versions.length === 0 || !isUnsaved(this.#storage, this.#key)
  }

  #save(history: StoredHistory<T>): void {
    saveDraft(this.#storage, this.#key, history, history.versions.length > 0)
    this.versions = history.versions
  }

  #load(): StoredHistory<T> {
    const own = this.#read(loadDraft(this.#storage, this.#key))
    if (!isUnsaved(this.#storage, this.#key)) return own
    const stored = this.#read(loadJson(this.#storage, this.#key))
    return { ...own, versions: withinLimits([...own.versions, ...stored.versions].sort((a, b) => b.at - a.at)) }
  }

  #read(stored: unknown): StoredHistory<T> {
    const { versions, copy } = (stored ?? {}) as Record<string, unknown>
    const list = (Array.isArray(versions) ? versions : []) as (Partial<Version<unknown>> | null)[]
    return {
      versions: list.flatMap(each => {
        const value = this.#parse(each?.value)
        return value !== null && typeof each?.at === 'number' ? { value, at: each.at } : []
      }),
      copy: this.#parse(copy)
    }
  }
}

/** Drops repeated versions, and then the oldest ones. */
function withinLimits<T>(versions: readonly Version<T>[]): Version<T>[] {
  const seen = new Set<string>()
  let chars = 0
  return versions.filter(({ value }, index) => {
    const text = JSON.stringify(value)
    if (seen.has(text)) return false
    seen.add(text)
    if (index > 0) chars += text.length
    return seen.size <= MAX_EARLIER_VERSIONS && chars <= MAX_HISTORY_CHARS
  })
}
