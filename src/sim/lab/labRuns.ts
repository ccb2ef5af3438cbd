/** Manages the lab runs that a page has open. */
import { MOST_OWN_LENGTH } from '../../bridge/lab'
import type { LabPiece, LabRoom, LabScript, OwnWords } from '../../bridge/lab'
import type { Failure, Result } from '../../bridge/api'
import type { SimPlatform } from '../simulation'
import { fail } from '../../core/result'
import type { Result as CoreResult } from '../../core/result'
import { OwnRules } from './ownRules'
import type { OwnSandbox } from './ownRules'
import { LabRun, scenarioOf } from './room'

/**
 * Enough for four side-by-side runs, plus the version of each before the user's last action. The
 * oldest run is evicted first.
 */
const KEPT_RUNS = 8

const GONE: Failure = { ok: false, code: 'no-such-run', message: 'This run is no longer open.' }

export class LabRuns {
  readonly #runs = new Map<number, LabRun>()
  #opened = 0

  #sandbox: Promise<OwnSandbox> | null = null

  /**
   * @param platform Creates a new platform for each run.
   * @param openSandbox Loads the sandbox for custom rules. If omitted, runs with custom rules are
   *   rejected.
   */
  constructor(
    readonly platform: () => Promise<SimPlatform>,
    readonly openSandbox?: () => Promise<OwnSandbox>
  ) {}

  async open(script: LabScript): Promise<Result<LabRoom & { id: number }>> {
    const scenario = scenarioOf(script)
    if (!scenario.ok) return { ok: false, code: scenario.code, message: `The run is invalid: ${scenario.detail}.` }
    const own = script.own === undefined ? null : await this.#ownRules(script.own)
    if (own?.ok === false) return { ok: false, code: own.code, message: own.detail }
    const run = new LabRun(scenario.value, script, await this.platform(), own?.value ?? null)
    const id = ++this.#opened
    this.#runs.set(id, run)
    for (const old of [...this.#runs.keys()].slice(0, -KEPT_RUNS)) this.#runs.delete(old)
    return { ok: true, value: { ...run.about, id } }
  }

  async #ownRules(words: OwnWords): Promise<CoreResult<OwnRules>> {
    if (this.openSandbox === undefined) return fail('no-sandbox', 'Scripts cannot be run here.')
    if (words.text.length > MOST_OWN_LENGTH) return fail('bad-script', `The script is longer than ${MOST_OWN_LENGTH} characters.`)
    try {
      return OwnRules.open(await (this.#sandbox ??= this.openSandbox()), words)
    } catch {
      this.#sandbox = null
      return fail('no-sandbox', 'The script engine could not be loaded. Check your connection and try again.')
    }
  }

  async play(id: number, until: number): Promise<Result<LabPiece>> {
    const run = this.#runs.get(id)
    return run === undefined ? GONE : { ok: true, value: run.play(until) }
  }

  close(id: number): void {
    this.#runs.delete(id)
  }
}
