/** Plays the seeds of a match for the page, whole or turn by turn. */
import type { HandMove, SeedJob, SeedResult } from '#shared/match/match'
import type { MatchApi } from '#shared/match/matchApi'
import { assert } from '#core/result'
import type { ScriptRunner } from '#node/ports'
import { Match, playSeed } from '../match/match.ts'

export class MatchService implements MatchApi {
  readonly #sandbox: ScriptRunner
  #byHand: Match | null = null

  constructor(sandbox: ScriptRunner) {
    this.#sandbox = sandbox
  }

  async playSeed(job: SeedJob, onTurn: () => void): Promise<SeedResult> {
    return playSeed(job, this.#sandbox, () => onTurn())
  }

  async beginByHand(job: SeedJob): Promise<void> {
    this.#byHand = new Match(job, this.#sandbox)
  }

  async playTurn(move: HandMove): ReturnType<MatchApi['playTurn']> {
    const match = this.#byHand
    assert(match !== null, 'a turn needs a match that has begun')
    const turn = await match.playTurn(move)
    return { turn, result: match.isOver ? match.result() : null }
  }
}
