/**
 * Connects the projector view and the teacher's screen to the class. It polls for the class's
 * shared state (the board) and sends the teacher's commands.
 */
import type { ClassAddress } from '#bridge/classroom/classAddress'
import type {
  ClassBoard,
  ClassResults,
  ClassUpdate,
  OwnQuestion,
  PreparedList,
  TeacherCommand
} from '#bridge/classroom/classroom'
import { declaredServer } from '../../session/declaredServer'
import { askClass } from './classTransport'

/**
 * How often the class state is polled. The interval is short because students expect to appear on
 * the projector as soon as they join.
 */
const POLL_INTERVAL_MS = 250
/**
 * The delay before the next poll after an error. It is longer than the poll interval to avoid
 * flooding a server that is restarting.
 */
const RETRY_MS = 2000
const REQUEST_TIMEOUT_MS = 10_000
/** This many of the longest questions, in any script, fit into one request to the class. */
const QUESTIONS_PER_REQUEST = 5

/** Sends one of the teacher's commands, and resolves to whether the class accepted it. */
export type SendCommand = (command: TeacherCommand) => Promise<boolean>

export class ClassClient {
  board = $state.raw<ClassBoard | null>(null)
  /** The address at which students join, or null if the class has no server. */
  advertised = $state.raw<ClassAddress | null>(null)
  /**
   * The current connection error:
   * - `server`: no class server responds.
   * - `lost`: the server has stopped responding.
   * - `teacher`: the teacher's secret is wrong.
   * - `refused`: the server does not serve the class to this page, for the reason in `refusal`.
   */
  error = $state<'server' | 'lost' | 'teacher' | 'refused' | null>(null)
  refusal = $state('')
  /** Why the host cannot save the class, or empty if it can. Only the teacher is told. */
  saveFailure = $state('')
  /** The prepared questions, or null on the projector and with a host that keeps none. */
  prepared = $state.raw<PreparedList | null>(null)
  /** How far the class's clock is ahead of this device's clock. */
  aheadMs = $state(0)
  #isStopped = false

  /** @param secret the secret from the teacher's address, or null for the projector view */
  constructor(readonly secret: string | null) {
    void this.#poll()
  }

  stop(): void {
    this.#isStopped = true
  }

  /** Replaces the address and the join code of a board that dates from before they changed. */
  withCurrentAddress(board: ClassBoard): ClassBoard {
    const { address, joinCode } = this.advertised ?? board
    // oxlint-disable-next-line typescript/no-deprecated -- the name that earlier releases offered
    return address === board.address ? board : { ...board, address, joinCode, letters: joinCode }
  }

  async #poll(): Promise<void> {
    while (!this.#isStopped) {
      await this.#request(null)
      await new Promise(resolve => setTimeout(resolve, this.error === null ? POLL_INTERVAL_MS : RETRY_MS))
    }
  }

  /**
   * @returns null on success, otherwise the reason for the rejection (empty if the connection
   *   failed)
   */
  async send(command: TeacherCommand): Promise<string | null> {
    return this.#request(command)
  }

  /** Replaces the prepared questions, and returns the same as `send`. */
  async prepare(all: readonly OwnQuestion[]): Promise<string | null> {
    for (let from = 0; from === 0 || from < all.length; from += QUESTIONS_PER_REQUEST) {
      const failure = await this.send({
        kind: 'prepare',
        from,
        questions: all.slice(from, from + QUESTIONS_PER_REQUEST)
      })
      if (failure !== null) return failure
    }
    return null
  }

  /** @returns every student's answers, or null if the request failed */
  async fetchResults(): Promise<ClassResults | null> {
    let results: ClassResults | undefined
    await this.#request({ kind: 'results' }, update => (results = update.results))
    return results ?? null
  }

  async #request(command: TeacherCommand | null, onupdate?: (update: ClassUpdate) => void): Promise<string | null> {
    const { secret } = this
    const since = this.board?.serial ?? 0
    const requestText = JSON.stringify({
      teacher: secret,
      since,
      preparedSince: this.prepared?.serial,
      ...(command !== null && { do: command })
    })
    try {
      const call =
        secret === null
          ? ({ ask: 'board', since, isProjector: true } as const)
          : ({ ask: 'message', text: requestText } as const)
      const { body, status } = await askClass(
        call,
        command?.kind === 'next' ? 6 * REQUEST_TIMEOUT_MS : REQUEST_TIMEOUT_MS
      )
      if (status === 403) this.#noteRefusal(body as { code: string; message: string })
      if (status >= 300) return status === 404 ? this.#fail('server') : (body as { message: string }).message
      const { advertised = null, board, now, prepared, saveFailure = '' } = body as ClassUpdate
      this.error = null
      this.saveFailure = saveFailure
      if (prepared !== undefined) this.prepared = prepared
      this.aheadMs = now - Date.now()
      if (JSON.stringify(advertised) !== JSON.stringify(this.advertised)) this.advertised = advertised
      const latest = board ?? this.board
      if (latest !== null) this.board = this.withCurrentAddress(latest)
      onupdate?.(body as ClassUpdate)
      return null
    } catch {
      return this.#fail(this.board === null && declaredServer().kind !== 'own' ? 'server' : 'lost')
    }
  }

  #noteRefusal({ code, message }: { code: string; message: string }): void {
    this.error = code === 'not-teacher' ? 'teacher' : 'refused'
    this.refusal = message
  }

  #fail(error: 'server' | 'lost'): string {
    this.error = error
    return ''
  }
}
