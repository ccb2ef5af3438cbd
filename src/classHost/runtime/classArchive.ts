/** Decides whether the stored class continues, and keeps the results of those that do not. */
import type { ClassResults, ClassUpdate } from '#shared/classroom/classroom'
import { pastClassOf, resultsOfPast, summaryOfPast } from '../pastClass'
import type { PastClass } from '../pastClass'
import type { ClassRecord, ClassStorage } from './classRecord'

/**
 * A class opens on the first request from a teacher or a projector view, and closes this long after
 * the last one. Time in which the host sleeps does not count.
 */
export const CLASS_IDLE_TIMEOUT_MS = 1_800_000
/** A class that the teacher has not ended continues after a break of up to this length. Another day has another class. */
const MAX_BREAK_MS = 12 * 3_600_000

export class ClassArchive {
  #latest: ClassRecord | null
  /** Newest first. */
  #past: readonly PastClass[]
  #serial: number
  #savedSerial: number

  /** @param now starts the serial numbers of the list, so that a restarted host never reuses one */
  constructor(
    private readonly storage: ClassStorage,
    now: number
  ) {
    this.#serial = this.#savedSerial = now
    this.#latest = storage.read()
    this.#past = storage.readPast()
  }

  /** The class that was saved last. Its results are not among the past ones. */
  get latest(): ClassRecord | null {
    return this.#latest
  }

  /** @returns undefined if the list of past classes still has the serial number `since` */
  listSince(since?: number): ClassUpdate['past'] {
    return since === this.#serial ? undefined : { serial: this.#serial, classes: this.#past.map(summaryOfPast) }
  }

  /** Returns whether the latest class is still open in this room, waits for its teacher, or is over. */
  phaseOf(networkId: string, now: number): 'open' | 'break' | 'over' {
    if (this.#latest?.class.networkId !== networkId) return 'over'
    const { isOver, members } = this.#latest.class
    const idleMs = now - this.#latest.taughtAt
    if (idleMs <= CLASS_IDLE_TIMEOUT_MS) return 'open'
    const hasContent = members.length > 0 || (this.#latest.match?.entries.length ?? 0) > 0
    return !isOver && hasContent && idleMs <= MAX_BREAK_MS ? 'break' : 'over'
  }

  save(record: ClassRecord): void {
    const erasesMatch = record.match === undefined && this.#latest?.match !== undefined
    this.#latest = erasesMatch ? { ...record, match: null } : record
    this.storage.write(this.#latest, this.#serial === this.#savedSerial ? undefined : this.#past)
    this.#savedSerial = this.#serial
  }

  /** Adds the results of a class. The next `save` stores them. A crash can make the host add them twice. */
  add({ class: { networkId }, startedAt }: ClassRecord, results: ClassResults): void {
    const past = pastClassOf(networkId, startedAt, results)
    if (past === null) return
    this.delete(past.id)
    this.#past = [past, ...this.#past]
  }

  /** The next `save` takes the class out of the storage. */
  delete(id: string): void {
    this.#past = this.#past.filter(past => past.id !== id)
    this.#serial++
  }

  resultsOf(id: string): ClassResults | undefined {
    const past = this.#past.find(each => each.id === id)
    return past && resultsOfPast(past)
  }
}
