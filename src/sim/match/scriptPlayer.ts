/** Asks an entry's script for its moves in one seed, and keeps its memory, its log and its errors. */
import { validateDecision } from '#agent/script/decision'
import type { DecisionBounds, SocialDecision } from '#agent/script/decision'
import type { ScriptFailure, ScriptView } from '#agent/script/view'
import type { LogLine } from '#shared/match/match'
import type { ScriptRunner } from '#node/ports'

/** The turn in which a script is checked for state that it loses. It is the first with listeners. */
const STATE_CHECK_TURN = 2
/** As in a room, a script that exceeds its fuel or memory this many times in a row is not asked again. */
const MAX_STRIKES = 3
const STRIKES: readonly ScriptFailure[] = ['out-of-fuel', 'out-of-memory']
/** After these, asking again would only repeat the error. */
const FATAL: readonly ScriptFailure[] = ['syntax', 'no-decide']

export class ScriptPlayer {
  readonly source: string
  readonly bounds: DecisionBounds
  readonly sandbox: ScriptRunner
  memory: unknown = null
  readonly log: LogLine[] = []
  failedTurns = 0
  /** The fuel that the latest call used, in permille. */
  fuelMilli = 0
  #strikes = 0

  constructor(source: string, bounds: DecisionBounds, sandbox: ScriptRunner) {
    this.source = source
    this.bounds = bounds
    this.sandbox = sandbox
  }

  get isStopped(): boolean {
    return this.#strikes >= MAX_STRIKES
  }

  /**
   * A script that fails does nothing in this turn, and keeps its memory.
   * @throws Error if the sandbox itself fails, which is no fault of the script
   */
  async decide(view: ScriptView): Promise<{ social: SocialDecision | null; answer: string | null }> {
    const { turn } = view.match
    const { result, output = [], fuelMilli } = await this.sandbox.run(this.source, view)
    this.fuelMilli = fuelMilli
    for (const text of output) this.log.push({ turn, kind: 'log', text, line: null })
    if (!result.ok) {
      if (result.code === 'unavailable') throw new Error(result.message)
      if (FATAL.includes(result.code)) this.#strikes = MAX_STRIKES
      else this.#strikes = STRIKES.includes(result.code) ? this.#strikes + 1 : 0
      this.fail(turn, result.message, result.line)
      return { social: null, answer: null }
    }
    this.#strikes = 0
    const decision = validateDecision(result.json, this.bounds)
    if (!decision.ok) {
      this.fail(turn, `${decision.detail}.`)
      return { social: null, answer: result.json }
    }
    const { memory, note, social } = decision.value
    this.memory = memory === null ? null : JSON.parse(memory)
    if (note !== '') this.log.push({ turn, kind: 'note', text: note, line: null })
    if (turn === STATE_CHECK_TURN && memory === null) await this.#warnOfLostState(view)
    return { social, answer: result.json }
  }

  fail(turn: number, text: string, line: number | null = null): void {
    this.failedTurns++
    this.log.push({ turn, kind: 'error', text, line })
  }

  async #warnOfLostState(view: ScriptView): Promise<void> {
    const name = await this.sandbox.variableChangedBy?.(this.source, view)
    if (!name) return
    const text = `“${name}” was changed, but top-level variables start afresh in every turn. To keep a value, return it in “memory”.`
    this.log.push({ turn: view.match.turn, kind: 'note', text, line: null })
  }
}
