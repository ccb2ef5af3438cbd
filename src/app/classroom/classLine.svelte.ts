/**
 * The class client of the projector view and the teacher's screen. It polls for the board and sends
 * the teacher's commands.
 */
import type { ClassBoard, ClassNews, TeacherWish } from '../../bridge/classroom'
import { askClass } from './askClass'

/**
 * The poll interval is short, because students expect to appear on the projector as soon as they
 * join.
 */
const ASK_MS = 250
/** The longer delay after an error avoids flooding a server that is restarting. */
const RETRY_MS = 2000
const ANSWER_MS = 10_000

export class ClassLine {
  board = $state.raw<ClassBoard | null>(null)
  /**
   * The current connection error:
   * - `server`: no class server responds.
   * - `lost`: the server has stopped responding.
   * - `teacher`: the teacher's secret is wrong.
   */
  trouble = $state<'server' | 'lost' | 'teacher' | null>(null)
  /** How far the class's clock is ahead of this device's clock. */
  aheadMs = $state(0)
  #ended = false

  /** @param secret the secret from the teacher's address, or null for the projector view */
  constructor(readonly secret: string | null) {
    void this.#ask()
  }

  end(): void {
    this.#ended = true
  }

  async #ask(): Promise<void> {
    while (!this.#ended) {
      await this.#once(null)
      await new Promise(resolve => setTimeout(resolve, this.trouble === null ? ASK_MS : RETRY_MS))
    }
  }

  /**
   * @returns null on success, otherwise the reason for the rejection (empty if the connection
   *   failed)
   */
  async wish(command: TeacherWish): Promise<string | null> {
    return this.#once(command)
  }

  async #once(command: TeacherWish | null): Promise<string | null> {
    const { secret } = this
    const since = this.board?.serial ?? 0
    const words = JSON.stringify({ teacher: secret, since, ...(command !== null && { do: command }) })
    try {
      const call = secret === null ? ({ ask: 'board', since, wall: true } as const) : ({ ask: 'words', text: words } as const)
      const { body, status } = await askClass(call, command?.kind === 'next' ? 6 * ANSWER_MS : ANSWER_MS)
      if (status === 403) this.trouble = 'teacher'
      if (status >= 300) return status === 404 ? this.#lose('server') : (body as { message: string }).message
      const { board, now } = body as ClassNews
      this.trouble = null
      this.aheadMs = now - Date.now()
      if (board !== null) this.board = board
      return null
    } catch {
      return this.#lose(this.board === null ? 'server' : 'lost')
    }
  }

  #lose(trouble: 'server' | 'lost'): string {
    this.trouble = trouble
    return ''
  }
}
