/** Plays the seeds of a match for the page, whole or turn by turn. */
import type { HandMove, SeedJob, SeedResult } from '#shared/match/match'
import type { MatchApi } from '#shared/match/matchApi'
import { assert } from '#core/result'
import type { ScriptRunner } from '#node/ports'
import { Match, playSeed } from '../match/match.ts'

export class MatchService implements MatchApi {
  readonly #sandbox: ScriptRunner
  readonly #sandboxStart: Promise<unknown>
  #byHand: Match | null = null

  /** @param sandboxStart settles when the sandbox is free for the first call */
  constructor(sandbox: ScriptRunner, sandboxStart: Promise<unknown>) {
    this.#sandbox = sandbox
    this.#sandboxStart = sandboxStart
  }

  async playSeed(job: SeedJob, onTurn: () => void): Promise<SeedResult> {
    await this.#sandboxStart
    return playSeed(job, this.#sandbox, () => onTurn())
  }

  async beginByHand(job: SeedJob): Promise<void> {
    await this.#sandboxStart
    this.#byHand = new Match(job, this.#sandbox)
  }

  async playTurn(move: HandMove): ReturnType<MatchApi['playTurn']> {
    const match = this.#byHand
    assert(match !== null, 'a turn needs a match that has begun')
    const turn = await match.playTurn(move)
    return { turn, result: match.isOver ? match.result() : null }
  }
}
