/**
 * Cuts the board of a large class down to what one student's page shows. Sending every student's
 * entry to every student would make the host's work grow with the square of the class.
 */
import type { ClassBoard, ClassStudent, PartitionSide } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { headcountOf, MAX_LISTED_STUDENTS } from '#shared/classroom/hall'

/** The number of the latest arrivals that the join screen shows, which fill a few rows on a phone. */
const SHOWN_ARRIVALS = 11

/** A value, and the serial number of the board in which it last changed. */
interface Dated<T> {
  value: T
  serial: number
}

export class BoardExcerpts {
  #board: ClassBoard | null = null
  /** The part that all students get, or null while the class is small enough to be sent whole. */
  #shared: (Dated<ClassBoard> & { text: string }) | null = null
  #entries = new Map<Hex, Dated<ClassStudent>>()

  /** @param board must share the objects of its unchanged students with the previous board */
  update(board: ClassBoard): void {
    if (board === this.#board) return
    this.#board = board
    if (board.pupils.length <= MAX_LISTED_STUDENTS) {
      this.#shared = null
      return this.#entries.clear()
    }
    const { serial } = board
    const value = sharedPartOf(board)
    const text = JSON.stringify({ ...value, serial: 0, at: 0 })
    if (text !== this.#shared?.text) this.#shared = { value, serial, text }
    this.#entries = new Map(
      board.pupils.map(student => {
        const known = this.#entries.get(student.publicKey)
        return [student.publicKey, known?.value === student ? known : { value: student, serial }]
      })
    )
  }

  /** @returns null if nothing that this student sees has changed since the board `since` */
  forStudent(publicKey: Hex, since: number): ClassBoard | null {
    const board = this.#board
    const shared = this.#shared
    if (board === null || board.serial === since) return null
    if (shared === null) return board
    const own = this.#entries.get(publicKey)
    if (own !== undefined && since >= Math.max(own.serial, shared.serial) && since < board.serial) return null
    return this.#with(shared.value, own === undefined ? [] : [own.value])
  }

  /** Returns the board for a page that has not joined, with the latest arrivals. */
  forVisitor(): ClassBoard | null {
    if (this.#board === null || this.#shared === null) return this.#board
    const arrivals = this.#board.pupils.filter(({ state }) => state === 'here').slice(-SHOWN_ARRIVALS)
    return this.#with(this.#shared.value, arrivals)
  }

  #with(shared: ClassBoard, students: readonly ClassStudent[]): ClassBoard {
    const { at, serial } = this.#board!
    const byKey = new Map([...shared.pupils, ...students].map(student => [student.publicKey, student]))
    return { ...shared, at, serial, pupils: [...byKey.values()] }
  }
}

/** Leaves out what only the projector and the teacher show, most of which changes with every block. */
function sharedPartOf(board: ClassBoard): ClassBoard {
  const { committee, experiment, pupils, server } = board
  const withoutBlocks = (half: PartitionSide): PartitionSide => ({ ...half, blocks: [] })
  return {
    ...board,
    excerpt: headcountOf(board),
    pupils: pupils
      .filter(({ part }) => part === 'out' || part === 'slow' || part === 'liar')
      .map(student => ({ ...student, voted: undefined })),
    removed: [],
    server: { ...server, voted: undefined },
    committee: committee && { ...committee, holders: [], change: undefined },
    blocks: [],
    tentative: undefined,
    formerProposers: undefined,
    tally: undefined,
    app: board.app && { ...board.app, waiting: undefined },
    experiment: experiment && {
      ...experiment,
      campaign: undefined,
      halves: experiment.halves && [withoutBlocks(experiment.halves[0]), withoutBlocks(experiment.halves[1])]
    }
  }
}
