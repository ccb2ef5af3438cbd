/** A lesson while it is open: its state, the boards that the pages get, and what it does to the host's node. */
import type { ClassBoard, ClassUpdate, SignedPayload } from '#shared/classroom/classroom'
import { withTypedNames } from '#shared/classroom/typedNames'
import type { NameOf } from '#shared/classroom/typedNames'
import type { Hex } from '#shared/hex'
import { classMessageHash } from '../classSigning.ts'
import { toHex } from '#core/encoding/bytes'
import { BoardExcerpts } from '../boardExcerpts.ts'
import type { ClassState } from '../classState.ts'
import { FrameLog } from '../frameLog.ts'
import { publicBoardOf } from '../publicBoard.ts'
import { roomSnapshotOf } from '../roomSnapshot.ts'
import type { HostNode } from '../roomSnapshot.ts'
import type { ClassInit } from './classInit.ts'
import { SimulatedClass } from './simulatedClass.ts'
import type { StudentSessions } from './studentSessions.ts'

/**
 * How often the teacher's current command is signed again. The signed text includes the command's
 * remaining duration, which keeps changing.
 */
const SIGN_EVERY_MS = 1000

export class OpenLesson {
  private readonly init: ClassInit
  readonly state: ClassState
  readonly sessions: StudentSessions
  readonly startedAt: number
  readonly history = new FrameLog()
  readonly simulated = new SimulatedClass(() => this.init.simulated?.() ?? null)
  /** For each student who has changed something, the number of the write that stores their latest change. */
  readonly changes = new Map<Hex, number>()
  /** Differs from `startedAt` if the lesson has continued after a restart or a break. */
  readonly openedAt: number
  readonly #excerpts = new BoardExcerpts()
  #board: ClassBoard | null = null
  #signed: { command: SignedPayload | null; serial: number; at: number } | null = null
  #isSuspended = false
  /** The keys from which a split has cut off the host's node, or null while the node is in no half. */
  #cutOff: readonly Hex[] | null = null
  #isClosed = false

  constructor(init: ClassInit, state: ClassState, sessions: StudentSessions, startedAt: number, node: HostNode) {
    this.init = init
    this.state = state
    this.sessions = sessions
    this.startedAt = startedAt
    this.openedAt = init.now()
    recordNodes(state, node.slices())
    this.refresh()
  }

  /** The board with the names on the chain, as of the last `refresh`. */
  get board(): ClassBoard {
    return this.#board!
  }

  /** Whether an experiment has suspended the host's node. */
  get isSuspended(): boolean {
    return this.#isSuspended
  }

  /** A request that has waited for a write can find its lesson closed. */
  get isClosed(): boolean {
    return this.#isClosed
  }

  close(): void {
    this.#isClosed = true
    this.#setSuspended(false)
    this.#setSplit(null)
    this.simulated.dismissAll()
  }

  /** Takes the latest facts from the host's node. */
  poll(node: HostNode): void {
    const { init, state } = this
    const slices = node.slices()
    // The snapshot is frozen while the node is suspended, but the roster needs its current peers.
    const snapshot = this.#isSuspended
      ? state.snapshot
      : roomSnapshotOf(node, slices.agents, init.address(), state.finalHeight)
    state.update(snapshot, init.now())
    recordNodes(state, slices)
    this.refresh()
  }

  /** Builds the board again, and applies the running experiment to the host's node. */
  refresh(): void {
    if (this.#isClosed) return
    const { simulated, state } = this
    const now = this.init.now()
    this.#setSuspended(state.shouldSuspendHost)
    this.#setSplit(state.cutFromHost)
    simulated.forgetDeparted(state)
    const app = this.init.shownApp?.(state.snapshot.networkId)
    this.#board = state.refreshBoard(now, this.#board, simulated.view(state), app)
    simulated.follow(state, this.#board)
    this.#excerpts.update(this.#board)
    this.history.record(this.#board, now)
  }

  /** Every typed name, for the teacher alone. */
  readonly allNames: NameOf = key => this.state.roster.typedNameOf(key)

  /** The typed names that the teacher's projector view and the students see. */
  readonly projectedNames: NameOf = key => {
    const { roster } = this.state
    const isHidden = this.board.namesHidden || roster.isRemoved(roster.holderOf(key) ?? key)
    return isHidden ? undefined : roster.typedNameOf(key)
  }

  namesSeenBy(student: Hex): NameOf {
    const isRemoved = this.state.roster.isRemoved(student)
    return key => (key === student ? this.allNames(key) : isRemoved ? undefined : this.projectedNames(key))
  }

  updateForVisitor(since: number, isBrief: boolean): ClassUpdate {
    return this.update(publicBoardOf(isBrief ? this.#excerpts.forVisitor()! : this.board), since)
  }

  updateForStudent(student: Hex, since: number, isBrief: boolean): ClassUpdate {
    const whole = isBrief ? this.#excerpts.forStudent(student, since) : this.board
    const board = whole && this.state.roster.isRemoved(student) ? publicBoardOf(whole) : whole
    // A teacher can remove hundreds of entries, which no student's page shows.
    return this.update(board && { ...board, removed: [] }, since, this.namesSeenBy(student))
  }

  /** @param nameOf returns the typed names that the reader may see. Without it, there are none. */
  update(board: ClassBoard | null, since: number, nameOf?: NameOf): ClassUpdate {
    const changed = board?.serial === since ? null : board
    return {
      now: this.init.now(),
      board: changed && nameOf ? withTypedNames(changed, nameOf, this.board.pupils) : changed,
      signedCommand: this.#signedCommand()
    }
  }

  #setSuspended(on: boolean): void {
    if (this.#isSuspended === on) return
    this.#isSuspended = on
    this.init.controls()?.setSuspended(on)
  }

  #setSplit(cutOff: readonly Hex[] | null): void {
    if (this.#cutOff?.join() === cutOff?.join()) return
    this.#cutOff = cutOff
    this.init.controls()?.setSplit?.(cutOff)
  }

  /** All students get the same command, so it is built and signed once however many ask. */
  #signedCommand(): SignedPayload | null {
    const { state } = this
    const controls = this.init.controls()
    const now = this.init.now()
    if (controls === null) return null
    const signed = this.#signed
    if (signed?.serial === state.commandSerial && Math.abs(now - signed.at) < SIGN_EVERY_MS) return signed.command
    const faults = state.networkCommand(now)
    const text = JSON.stringify(faults)
    const command = faults && {
      text,
      publicKey: toHex(controls.signer.publicKey),
      signature: toHex(controls.signer.sign(classMessageHash(faults.networkId, text)))
    }
    this.#signed = { command, serial: state.commandSerial, at: now }
    return command
  }
}

function recordNodes({ roster, snapshot }: ClassState, { agents, peers }: ReturnType<HostNode['slices']>): void {
  const keysOf = (nodes: readonly { publicKey: Hex | null }[]) => nodes.flatMap(({ publicKey }) => publicKey ?? [])
  // The link to a device that has left the network stays open until it times out. A member that
  // waits for a seat is silent anyway, so only its link shows whether it is there.
  const shouldSpeak = (key: Hex): boolean => snapshot.committee === undefined || snapshot.weights.has(key)
  const registered = roster.index(agents)
  const isSilent = (key: Hex): boolean => registered.get(key)?.online === false && shouldSpeak(key)
  roster.recordNodes(
    keysOf(peers),
    keysOf(peers).filter(key => !isSilent(key))
  )
}
