/** Runs a contest in a simulator worker of its own, so that the page and its node stay responsive. */
import type { SimApi } from '#shared/api'
import type { Connection } from '#shared/workers/client'
import { DEFAULT_CONTEST, runContest } from '#shared/contest/contest'
import type { ContestSettings, Entrant, EntrantResults } from '#shared/contest/contest'
import { messageOf } from '#shared/text/errorMessage'
import { isSameProgram } from '../isSameProgram.ts'

export class ContestRun {
  status = $state<'none' | 'running' | 'stopped' | 'done'>('none')
  results = $state.raw<readonly EntrantResults[]>([])
  settings = $state.raw<ContestSettings>(DEFAULT_CONTEST)
  /** The error with which the worker failed, or null. */
  failure = $state<string | null>(null)
  #connection: Connection<SimApi> | null = null

  /**
   * Replaces the current contest. Rooms that it has played are not played again, so a stopped
   * contest continues, and after an edit only the edited agent plays.
   */
  async start(connection: Connection<SimApi>, entrants: readonly Entrant[], settings: ContestSettings): Promise<void> {
    this.stop()
    const isSameRoom = this.settings.blocks === settings.blocks
    const known = isSameRoom ? this.results : []
    this.#connection = connection
    this.settings = settings
    this.failure = null
    this.status = 'running'
    const isCurrent = (): boolean => this.#connection === connection
    const fail = (message: string): void => {
      if (!isCurrent()) return
      this.failure = message
      this.stop()
    }
    connection.onFailure(fail)
    try {
      await runContest(
        entrants,
        settings,
        async (program, seed, blocks) => {
          const score = known
            .filter(({ entrant }) => isSameProgram(entrant.program, program))
            .flatMap(({ scores }) => scores)
            .find(each => each.seed === seed)
          return score === undefined ? connection.api.playContestRoom(program, seed, blocks) : { ok: true, score }
        },
        results => {
          if (isCurrent()) this.results = results
        }
      )
      if (isCurrent()) this.#end('done')
    } catch (error) {
      fail(messageOf(error))
    }
  }

  /** Keeps the results so far. */
  stop(): void {
    if (this.#connection !== null) this.#end('stopped')
  }

  #end(status: 'stopped' | 'done'): void {
    this.#connection?.close()
    this.#connection = null
    this.status = status
  }
}

/** The page's contest. It continues while the user is on another screen. */
export const contestRun = new ContestRun()
