/** Adds up the pending actions that students' pages report for the application on show. */
import type { RoomApp, ShownApp } from '#bridge/apps/apps'
import type { ClassBoard } from '#bridge/classroom/classroom'
import type { Hex } from '#bridge/hex'

export class WaitingActions {
  /** Only the students who have some. `shownOn` drops those who are no longer in the class. */
  readonly #counts = new Map<Hex, number>()

  report(student: Hex, count: number): void {
    if (count > 0) this.#counts.set(student, count)
    else this.#counts.delete(student)
  }

  /** The counts appear only during a split. Otherwise each would send the whole class a new board. */
  shownOn({ experiment, isOver, pupils }: ClassBoard, app: RoomApp | undefined): ShownApp | undefined {
    const present = new Map(pupils.filter(({ state }) => state === 'here').map(each => [each.publicKey, each.part]))
    const waiting = { left: 0, right: 0, neither: 0 }
    for (const [student, count] of this.#counts) {
      const part = present.get(student)
      if (part === undefined) this.#counts.delete(student)
      else waiting[part === 'left' || part === 'right' ? part : 'neither'] += count
    }
    if (app === undefined || isOver) return undefined
    return experiment?.halves ? { ...app, waiting } : app
  }
}
