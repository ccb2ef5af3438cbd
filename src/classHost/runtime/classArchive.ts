/** What a host stores: the latest lesson with its group, and the results of earlier ones. It decides when a lesson is over. */
import type { ClassUpdate } from '#shared/classroom/classroom'
import { roomOf, summaryOfPast } from '#shared/classroom/pastClass'
import type { PastClass } from '#shared/classroom/pastClass'
import type { Hex } from '#shared/hex'
import type { Roster } from '../roster'
import { beforeNextLesson, withoutMember } from '../savedClass'
import type { SavedClass } from '../savedClass'
import { onlyStudents, withPresentKeys, withPresentNames } from '../termResults'
import type { ClassRecord, ClassStorage, PastRecord } from './classRecord'

/**
 * A lesson opens on the first request from the teacher's screen or projector view, and closes this long after
 * the last one. Time in which the host sleeps does not count.
 */
export const CLASS_IDLE_TIMEOUT_MS = 1_800_000
/** A lesson that the teacher has not ended continues after a break of up to this length. Another day has another lesson. */
const MAX_BREAK_MS = 12 * 3_600_000

export class ClassArchive {
  #latest: ClassRecord | null
  #past: PastRecord
  #serial: number
  /** A host that has opened no lesson leaves its storage alone. */
  #hasRecorded = false

  /** @param now starts the serial numbers of the list, so that a restarted host never reuses one */
  constructor(
    private readonly storage: ClassStorage,
    now: number
  ) {
    this.#serial = now
    this.#latest = storage.read()
    this.#past = storage.readPast()
  }

  /** The lesson that was recorded last. Its results are not among the past ones. */
  get latest(): ClassRecord | null {
    return this.#latest
  }

  /** Takes the record that the next `write` stores. */
  record(record: ClassRecord): void {
    this.#hasRecorded = true
    const erasesMatch = record.match === undefined && this.#latest?.match !== undefined
    this.#latest = erasesMatch ? { ...record, match: null } : record
  }

  /** Resolves to whether everything is stored. */
  async write(): Promise<boolean> {
    if (this.#hasRecorded) await this.storage.write(this.#latest!, this.#past)
    return this.storage.failure === undefined
  }

  /** Returns whether the latest lesson is still open in this room, waits for its teacher, or is over. */
  phaseOf(networkId: string, now: number): 'open' | 'break' | 'over' {
    if (this.#latest?.class.networkId !== networkId) return 'over'
    const { isOver, members } = this.#latest.class
    const idleMs = now - this.#latest.taughtAt
    if (idleMs <= CLASS_IDLE_TIMEOUT_MS) return 'open'
    const hasStudents = members.some(([, { isAbsent }]) => isAbsent !== true)
    const hasContent = hasStudents || (this.#latest.match?.entries.length ?? 0) > 0
    return !isOver && hasContent && idleMs <= MAX_BREAK_MS ? 'break' : 'over'
  }

  /** @returns undefined if the list of past lessons still has the serial number `since` */
  listSince(since?: number): ClassUpdate['past'] {
    return since === this.#serial ? undefined : { serial: this.#serial, classes: this.#past.classes.map(summaryOfPast) }
  }

  /**
   * Returns the lessons in one room, newest first.
   * @param id the room's network id, or the id of one of its lessons
   * @param latest the results of the latest lesson, which a crash can have left among the past ones as well
   */
  lessonsOf(id: string, latest: PastClass | null = null): PastClass[] {
    const past = this.#past.classes.filter(each => roomOf(each.id) === roomOf(id) && each.id !== latest?.id)
    return latest === null ? past : [latest, ...past]
  }

  /**
   * Moves a lesson to the past, and puts its group aside. All of the room's lessons then name the students by their
   * present keys, so that the roster can forget an earlier key without losing its results.
   * @param results null if the lesson has none
   */
  finish(saved: SavedClass, results: PastClass | null, roster: Roster): void {
    const { classes, groups } = this.#past
    const all = results === null ? classes : [results, ...classes.filter(({ id }) => id !== results.id)]
    const isOfRoom = ({ id }: PastClass): boolean => roomOf(id) === roomOf(saved.networkId)
    this.#change({
      classes: all.map(lesson => (isOfRoom(lesson) ? withPresentKeys(lesson, roster) : lesson)),
      groups: [...groups.filter(({ networkId }) => networkId !== saved.networkId), beforeNextLesson(saved)]
    })
  }

  /** Returns the group of this room for its next lesson, or null if it has none. */
  takeGroup(networkId: string): SavedClass | null {
    const group = this.#past.groups.find(each => each.networkId === networkId) ?? null
    // The archive is written first, so it keeps a reopened room's group, which a crash would otherwise lose.
    const isStoredTwice = this.#latest?.class.networkId === networkId
    if (this.#past.groups.length > 0) this.#setPast(this.#past.classes, isStoredTwice ? group : null)
    return group
  }

  /** Gives the room's past lessons the names and the removals in its roster. */
  followRoster(networkId: string, roster: Roster): void {
    const lessons = new Set(this.lessonsOf(networkId))
    if (lessons.size > 0)
      this.#setPast(this.#past.classes.map(each => (lessons.has(each) ? withPresentNames(each, roster) : each)))
  }

  delete(id: string): void {
    this.#setPast(this.#past.classes.filter(past => past.id !== id))
  }

  /** Deletes the student who has used these keys from every past lesson and every group that is set aside. */
  erase(keys: readonly Hex[]): void {
    const isOther = ({ publicKey }: { publicKey: Hex }): boolean => !keys.includes(publicKey)
    this.#change({
      classes: this.#past.classes.map(lesson => onlyStudents(lesson, isOther)),
      groups: this.#past.groups.map(group => keys.reduce(withoutMember, group))
    })
  }

  /** A group that is set aside goes with its last lesson, because no screen would show that it holds names. */
  #setPast(classes: PastClass[], withoutGroup: SavedClass | null = null): void {
    const hasLessons = ({ networkId }: SavedClass): boolean =>
      classes.some(({ id }) => roomOf(id) === roomOf(networkId))
    this.#change({ classes, groups: this.#past.groups.filter(group => group !== withoutGroup && hasLessons(group)) })
  }

  #change(past: PastRecord): void {
    this.#past = past
    this.#serial++
  }
}
