/**
 * Notices that a room cannot keep up with its blocks. Votes then arrive too late, so the room drops validators that
 * never went away, and either cannot admit them again or drops them again. At worst it pauses for lack of their votes.
 */
import type { Hex } from '#shared/hex'
import type { RoomSnapshot } from './roomSnapshot.ts'

/** An absence or an experiment explains a drop for this long afterwards, because the room takes time to react. */
const EXCUSED_MS = 30_000
/** Drops that are closer together than this have one cause. */
const SAME_INCIDENT_MS = 5000
/** A pause, or a student's wait to return, counts as a further incident each time that it has lasted this much longer. */
const SAME_PAUSE_MS = 20_000
/** One incident can be a hiccup of the Wi-Fi. This many within so much time are a pattern. */
const PATTERN = { incidents: 2, withinMs: 180_000 }

type Room = Pick<RoomSnapshot, 'alive' | 'weights' | 'blockIntervalMs' | 'missing'>

interface Watched {
  excusedAt: number
  wasVoting: boolean
  /** Set from an unexplained drop until the student is a member again. */
  droppedAt: number | null
}

export class OverloadWatch {
  #students = new Map<Hex, Watched>()
  /** The times of the recent incidents. */
  #incidents: number[] = []
  #blockIntervalMs = 0

  get isOverloaded(): boolean {
    return this.#incidents.length >= PATTERN.incidents
  }

  /** Records that a student had a reason not to vote, such as a locked phone or a reloaded page. */
  excuse(publicKey: Hex, now: number): void {
    this.#students.set(publicKey, { excusedAt: now, wasVoting: false, droppedAt: null })
  }

  /**
   * @param expected the students whom no experiment keeps from voting
   * @param isPresent whether a student's page has just been heard from. An overloaded page is often late, so its
   *   silence is no excuse.
   */
  update(room: Room, expected: readonly Hex[], isPresent: (key: Hex) => boolean, now: number): void {
    // The teacher has followed the advice, and the new pace gets a fresh start.
    if (room.blockIntervalMs !== this.#blockIntervalMs) {
      this.#blockIntervalMs = room.blockIntervalMs
      this.#incidents = []
      this.#students.clear()
    }
    this.#incidents = this.#incidents.filter(at => now - at < PATTERN.withinMs)
    const newcomer = (): Watched => ({ excusedAt: now, wasVoting: false, droppedAt: null })
    this.#students = new Map(expected.map(key => [key, this.#students.get(key) ?? newcomer()]))

    const alive = new Set(room.alive)
    for (const [key, student] of this.#students) {
      const isMember = alive.has(key)
      if (student.wasVoting && !isMember && !this.#isExcused(key, now)) student.droppedAt = now
      // Only a page that is still heard from shows that the student did not mean to leave.
      if (student.droppedAt !== null && isPresent(key)) {
        if (isMember) {
          this.#record(student.droppedAt, SAME_INCIDENT_MS)
          student.droppedAt = null
        } else if (now - student.droppedAt >= SAME_PAUSE_MS) this.#record(now, SAME_PAUSE_MS)
      }
      student.wasVoting = isMember && room.weights.has(key)
    }

    const missing = room.missing ?? []
    const areAllAwake = missing.every(({ publicKey }) => isPresent(publicKey) && !this.#isExcused(publicKey, now))
    if (missing.length > 0 && areAllAwake) this.#record(now, SAME_PAUSE_MS)
  }

  #isExcused(key: Hex, now: number): boolean {
    const student = this.#students.get(key)
    return student === undefined || now - student.excusedAt < EXCUSED_MS
  }

  #record(time: number, sameWithinMs: number): void {
    const isKnown = this.#incidents.some(at => Math.abs(at - time) < sameWithinMs)
    if (!isKnown) this.#incidents.push(time)
  }
}
