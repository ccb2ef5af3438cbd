/** What a host stores: the latest lesson with its group, and the results of earlier ones. It decides when a lesson is over. */
import type { ClassUpdate } from '#shared/classroom/classroom'
import { roomOf, summaryOfPast } from '#shared/classroom/pastClass'
import type { PastClass } from '#shared/classroom/pastClass'
import type { Hex } from '#shared/hex'
import type { Roster } from '../roster.ts'
import { beforeNextLesson, withoutMember } from '../savedClass.ts'
import type { SavedClass } from '../savedClass.ts'
import { onlyStudents, withPresentKeys, withPresentNames } from '../termResults.ts'
import type { ClassRecord, ClassStorage, PastRecord } from './classRecord.ts'

/**
 * A lesson opens on the first request from the teacher's screen or projector view, and closes this long after
 * the last one. Time in which the host sleeps does not count.
 */
export const CLASS_IDLE_TIMEOUT_MS = 1_800_000
/** A lesson that the teacher has not ended continues after a break of up to this length. Another day has another lesson. */
export const MAX_BREAK_MS = 12 * 3_600_000

export class ClassArchive {
  private readonly storage: ClassStorage
  #latest: ClassRecord | null
  #past: PastRecord
  #serial: number
  /** A host that has opened no lesson leaves its storage alone. */
  #hasRecorded = false

  /** @param now starts the serial numbers of the list, so that a restarted host never reuses one */
  constructor(storage: ClassStorage, now: number) {
    this.storage = storage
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
    const written = this.#hasRecorded ? this.#latest : null
    if (written !== null) await this.storage.write(written, this.#past)
    const isStored = this.storage.failure === undefined
    // A reopened room's group is dropped here only now, because a crash would otherwise have lost it.
    const others = this.#past.groups.filter(({ networkId }) => networkId !== written?.class.networkId)
    const isStillLatest = written?.class.networkId === this.#latest?.class.networkId
    if (isStored && isStillLatest && others.length < this.#past.groups.length) this.#setPast(this.#past.classes, others)
    return isStored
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
   * Moves a lesson to the past. All of its room's lessons then name the students by their present keys, so that the
   * roster can forget an earlier key without losing its results.
   * @param results null if the lesson has none
   * @param nextRoom the network id of the next lesson's room. If that is another room, this one's group is set aside.
   * @returns the group of the next lesson, or null if its room has none
   */
  finish(saved: SavedClass, results: PastClass | null, roster: Roster, nextRoom: string): SavedClass | null {
    const { classes, groups } = this.#past
    const all = results === null ? classes : [results, ...classes.filter(({ id }) => id !== results.id)]
    const isOfRoom = ({ id }: PastClass): boolean => roomOf(id) === roomOf(saved.networkId)
    const lessons = all.map(lesson => (isOfRoom(lesson) ? withPresentKeys(lesson, roster) : lesson))
    const group = beforeNextLesson(saved)
    const others = groups.filter(({ networkId }) => networkId !== saved.networkId)
    const isSameRoom = saved.networkId === nextRoom
    this.#setPast(lessons, isSameRoom ? others : [...others, group])
    return isSameRoom ? group : (others.find(({ networkId }) => networkId === nextRoom) ?? null)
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
    this.#setPast(
      this.#past.classes.map(lesson => onlyStudents(lesson, isOther)),
      this.#past.groups.map(group => withoutMember(group, keys))
    )
  }

  /** A group that is set aside is kept only with a lesson, because no screen would show that it holds names. */
  #setPast(classes: PastClass[], groups = this.#past.groups): void {
    const rooms = new Set(classes.map(({ id }) => roomOf(id)))
    this.#past = { classes, groups: groups.filter(({ networkId }) => rooms.has(roomOf(networkId))) }
    this.#serial++
  }
}
