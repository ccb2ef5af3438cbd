/** Manages the lab runs that a page has open. */
import { MAX_CUSTOM_RULES_LENGTH } from '#shared/lab/lab'
import type { LabPiece, LabRoom, LabScript, CustomRules } from '#shared/lab/lab'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { SimPlatform } from '../engine/simulation.ts'
import { fail } from '#core/result'
import type { Result as CoreResult } from '#core/result'
import { CustomRulesRunner } from './customRules.ts'
import type { RulesSandbox } from './customRules.ts'
import { LabRun, scenarioOfScript } from './labRun.ts'

/**
 * Maximum number of open lab runs. It is enough for four runs side by side, plus the version of
 * each from before the user's last action. The oldest run is evicted first.
 */
const MAX_OPEN_RUNS = 8

const NO_SUCH_RUN: ApiFailure = { ok: false, code: 'no-such-run', message: 'This run is no longer open.' }

export class LabRunManager {
  readonly platform: () => Promise<SimPlatform>
  readonly openSandbox?: () => Promise<RulesSandbox>
  readonly #runs = new Map<number, LabRun>()
  #lastId = 0

  #sandbox: Promise<RulesSandbox> | null = null

  /**
   * @param platform Creates a new platform for each run.
   * @param openSandbox Loads the sandbox for custom rules. If omitted, runs with custom rules are
   *   rejected.
   */
  constructor(platform: () => Promise<SimPlatform>, openSandbox?: () => Promise<RulesSandbox>) {
    this.platform = platform
    this.openSandbox = openSandbox
  }

  async open(script: LabScript): Promise<ApiResult<LabRoom & { id: number }>> {
    const scenario = scenarioOfScript(script)
    if (!scenario.ok) return { ok: false, code: scenario.code, message: `The run is invalid: ${scenario.detail}.` }
    const customRules = script.own === undefined ? null : await this.#loadCustomRules(script.own)
    if (customRules?.ok === false) return { ok: false, code: customRules.code, message: customRules.detail }
    const run = new LabRun(scenario.value, script, await this.platform(), customRules?.value ?? null)
    const id = ++this.#lastId
    this.#runs.set(id, run)
    for (const old of [...this.#runs.keys()].slice(0, -MAX_OPEN_RUNS)) this.#runs.delete(old)
    return { ok: true, value: { ...run.about, id } }
  }

  async #loadCustomRules(customScript: CustomRules): Promise<CoreResult<CustomRulesRunner>> {
    if (this.openSandbox === undefined) return fail('no-sandbox', 'Scripts cannot be run here.')
    if (customScript.text.length > MAX_CUSTOM_RULES_LENGTH)
      return fail('bad-script', `The script is longer than ${MAX_CUSTOM_RULES_LENGTH} characters.`)
    try {
      return CustomRulesRunner.open(await (this.#sandbox ??= this.openSandbox()), customScript)
    } catch {
      this.#sandbox = null
      return fail('no-sandbox', 'The script engine could not be loaded. Check your connection and try again.')
    }
  }

  async play(id: number, until: number): Promise<ApiResult<LabPiece>> {
    const run = this.#runs.get(id)
    return run === undefined ? NO_SUCH_RUN : { ok: true, value: run.play(until) }
  }

  close(id: number): void {
    this.#runs.delete(id)
  }
}
