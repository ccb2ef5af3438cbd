/** Records the recent boards of a class, so that the teacher can rewind it. */
import { packFrame } from '#shared/classroom/classFrames'
import type { ClassBoard, ClassFrame } from '#shared/classroom/classroom'

/** How far back the teacher can rewind the view of a class. */
const HISTORY_MS = 600_000
/** The minimum time between two frames, which bounds their number. */
const FRAME_MS = 1000

export class FrameLog {
  readonly #frames: { whole: ClassFrame; packed: ClassFrame }[] = []
  #lastRecorded: ClassBoard | null = null

  record(board: ClassBoard, now: number): void {
    const last = this.#frames.at(-1)?.whole
    if (board === this.#lastRecorded || (last !== undefined && now - last.at < FRAME_MS)) return
    this.#lastRecorded = board
    // The class continues during a replay, which is no part of its history. Nor does a replay show removed students.
    const whole = { at: now, board: { ...board, rewoundTo: null, removed: [] } }
    this.#frames.push({ whole, packed: packFrame(whole, last) })
    while (now - this.#frames[0]!.whole.at > HISTORY_MS) this.#frames.shift()
  }

  /** The time of the oldest frame, or 0 if there is none. */
  get startsAt(): number {
    return this.#frames[0]?.whole.at ?? 0
  }

  /** Returns the frames after this time. The first is always whole. */
  after(time: number, isPacked: boolean): ClassFrame[] {
    return this.#frames
      .filter(({ whole }) => whole.at > time)
      .map(({ packed, whole }, i) => (isPacked && i > 0 ? packed : whole))
  }
}
