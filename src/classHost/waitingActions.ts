/** Collects what students' pages report of their actions in the application on show, for the projector during a split. */
import type { RoomApp, ShownApp } from '#shared/apps/apps'
import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
import { leadingItems, MAX_HALF_ACTIONS, MAX_HALF_ACTIONS_LENGTH } from '#shared/classroom/halfActions'
import type { ActionReport, HalfAction } from '#shared/classroom/halfActions'
import type { Hex } from '#shared/hex'
import { SIDES } from '#shared/classroom/halves'
import type { Side } from '#shared/classroom/halves'

interface Half {
  side: Side
  /** The height of the last final block that both halves have. */
  sharedHeight: number
  /** Whether the host has verified a later final block of this half. No later action counts as final before that. */
  hasFinalised: boolean
}

export class WaitingActions {
  /** Only the students who have some. `shownOn` drops those who are no longer in the class. */
  readonly #counts = new Map<Hex, number>()
  /** Each student's latest report. `shownOn` drops those that the projector cannot use. */
  readonly #reports = new Map<Hex, ActionReport>()
  #halves: [HalfAction[], HalfAction[]] = [[], []]
  #halvesText = ''
  #revision = 0

  /** @param actions replaces the student's earlier report. A message without one leaves that as it is. */
  report(student: Hex, count: number, actions?: ActionReport): void {
    if (count > 0) this.#counts.set(student, count)
    else this.#counts.delete(student)
    if (actions !== undefined) this.#reports.set(student, actions)
  }

  /** The counts appear only during a split. Otherwise each would send the whole class a new board. */
  shownOn(board: ClassBoard, app: RoomApp | undefined): ShownApp | undefined {
    const { experiment, isOver, pupils } = board
    const present = new Map(pupils.filter(({ state }) => state === 'here').map(each => [each.publicKey, each.part]))
    const waiting = { left: 0, right: 0, neither: 0 }
    for (const [student, count] of this.#counts) {
      const part = present.get(student)
      if (part === undefined) this.#counts.delete(student)
      else waiting[part === 'left' || part === 'right' ? part : 'neither'] += count
    }
    this.#collectHalves(board, app?.launch)
    if (app === undefined || isOver) return undefined
    return experiment?.halves ? { ...app, waiting: { ...waiting, revision: this.#revision } } : app
  }

  /** Adds the actions to the latest board. The phones and the history do without them. */
  forProjector(board: ClassBoard): ClassBoard {
    if (board.app?.waiting === undefined) return board
    return { ...board, app: { ...board.app, halves: this.#halves } }
  }

  #collectHalves({ experiment, pupils }: ClassBoard, launch: string | undefined): void {
    const inHalves = pupils.filter(({ part }) => part === 'left' || part === 'right')
    const keys = new Set(inHalves.map(({ publicKey }) => publicKey))
    for (const [student, report] of this.#reports)
      if (report.launch !== launch || !keys.has(student)) this.#reports.delete(student)

    const sharedHeight = experiment?.halves?.[0].sharedHeight ?? 0
    const [left = [], right = []] = SIDES.map((side, i) => {
      const hasFinalised = (experiment?.halves?.[i]?.finals ?? 0) > 0
      const lists = inHalves.map(student => this.#actionsOf(student, { side, sharedHeight, hasFinalised }))
      return leadingItems(inTurns(lists), MAX_HALF_ACTIONS, MAX_HALF_ACTIONS_LENGTH)
    })
    const text = JSON.stringify([left, right])
    if (text === this.#halvesText) return
    this.#halves = [left, right]
    this.#halvesText = text
    this.#revision++
  }

  /** Returns those of a student's actions that a half shows. */
  #actionsOf({ publicKey: sender, part, state }: ClassStudent, half: Half): HalfAction[] {
    return (this.#reports.get(sender)?.actions ?? []).flatMap(({ final, ...action }): HalfAction[] => {
      const isShared = final !== undefined && final.height <= half.sharedHeight
      if (!isShared && part !== half.side) return []
      if (isShared || (final !== undefined && half.hasFinalised)) return [{ ...action, sender, final }]
      // The counts leave out an absent student's pending actions too.
      return state === 'here' ? [{ ...action, sender }] : []
    })
  }
}

/** Takes one item from each list in turn, so that a student with many actions cannot crowd out the others. */
function inTurns<T>(lists: readonly T[][]): T[] {
  const turns = Math.max(0, ...lists.map(({ length }) => length))
  return Array.from({ length: turns }, (_, turn) => lists.flatMap(list => list.slice(turn, turn + 1))).flat()
}
