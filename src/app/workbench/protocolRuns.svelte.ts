/** Runs and attacks the code of a draft, and holds the latest outcome. */
import { CHECKS_FAILED } from '#shared/workbench/workbench'
import type {
  CheckOptions,
  CheckProgress,
  CheckResult,
  ProtocolError,
  RunTrace,
  Scenario,
  TraceResult
} from '#shared/workbench/workbench'
import type { WorkbenchClient } from '#shared/workbench/workbenchClient'
import { workbenchText as text } from '#app/i18n/lab/workbench'
import type { ProtocolDraft } from './protocolDraft.svelte.ts'

export interface Outcome {
  /** The code that it is about. */
  source: string
  /** `neutral` means that nothing failed, but that no search was completed either. */
  tone: 'passed' | 'failed' | 'neutral'
  headline: string
  detail: string
  trace: RunTrace | null
  error: ProtocolError | null
}

type Client = Pick<WorkbenchClient, 'check' | 'trace' | 'stop'>

const hasFailed = ({ trace }: TraceResult): boolean => trace?.violation !== null || trace.error !== null

const isInChecks = (error: ProtocolError | null): boolean =>
  error?.code === 'invalid' && error.message.startsWith(CHECKS_FAILED)

export class ProtocolRuns {
  outcome = $state.raw<Outcome | null>(null)
  /** Null while nothing is running. */
  progress = $state.raw<CheckProgress | { phase: 'start' } | null>(null)
  #lastSeed = 0
  /** The code that the draft's counterexample is known to break. */
  #brokenSource: string | null = null
  readonly #client: Client
  readonly #draft: ProtocolDraft
  readonly #checks: string | undefined

  /** @param checks an assignment's checks, which judge every run */
  constructor(client: Client, draft: ProtocolDraft, checks?: string) {
    this.#checks = checks
    this.#client = client
    this.#draft = draft
  }

  /** Shows a run without faults, with another seed each time. */
  async run(): Promise<void> {
    const { source } = this.#draft
    const seed = ++this.#lastSeed
    const traced = await this.#trace(source, { seed, twins: [], faults: [] })
    if (traced === null) return
    if (hasFailed(traced)) this.#show(source, 'failed', text.failedRun, text.ran(seed), traced)
    else this.#show(source, 'neutral', text.ran(seed), text.passedRun, traced)
  }

  /** Shows what a saved counterexample does to the code. */
  async replay(scenario: Scenario): Promise<void> {
    const { source } = this.#draft
    const traced = await this.#trace(source, scenario)
    if (traced === null) return
    this.#brokenSource = hasFailed(traced) ? source : null
    if (hasFailed(traced)) this.#show(source, 'failed', text.savedFails(scenario.faults.length), '', traced)
    else this.#show(source, 'neutral', text.savedPasses, '', traced)
  }

  /**
   * Searches for a counterexample. If the code has changed since the last one, that one runs first.
   * @returns null if the search was stopped
   */
  async attack(options: CheckOptions): Promise<CheckResult | null> {
    const { source, scenario } = this.#draft
    const replay = source === this.#brokenSource ? null : scenario
    this.progress = { phase: 'start' }
    const result = await this.#client.check(source, replay ? { ...options, replay } : options, progress => {
      this.progress = progress
    })
    if (result === null) return null
    if (result.scenario !== null) this.progress = { phase: 'shrink', runs: result.runs, faults: result.faults.length }
    const shown = result.scenario ?? (result.replayed === 'passed' ? replay : null)
    const traced = shown === null ? undefined : await this.#client.trace(source, shown, this.#checks)
    if (traced === null) return null
    // A typing error fails in every run. It must not displace the counterexample that is being fixed.
    if (result.scenario !== null && (result.violation !== null || scenario === null)) {
      this.#draft.remember(result.scenario)
      this.#brokenSource = source
    }
    const isClean = result.violation === null && result.error === null
    this.#show(source, isClean ? 'passed' : 'failed', ...describe(result), {
      trace: traced?.trace ?? null,
      error: result.error ?? traced?.error ?? null
    })
    return result
  }

  stop(): void {
    const { progress } = this
    if (progress === null) return
    this.#client.stop()
    const headline =
      progress.phase === 'shrink'
        ? text.stoppedShrinking
        : text.stopped(progress.phase === 'search' ? progress.runs : 0)
    this.#show(this.#draft.source, 'neutral', headline, '', { trace: null, error: null })
  }

  #trace(source: string, scenario: Scenario): Promise<TraceResult | null> {
    this.progress = { phase: 'start' }
    return this.#client.trace(source, scenario, this.#checks)
  }

  #show(
    source: string,
    tone: Outcome['tone'],
    headline: string,
    detail: string,
    { trace, error }: Pick<Outcome, 'trace' | 'error'>
  ): void {
    const problem = error?.code === 'unavailable' ? text.cannotStart : text.cannotRun
    const words = trace === null && error !== null ? { headline: problem, detail: '' } : { headline, detail }
    const cause = error ?? trace?.error ?? null
    this.outcome = { source, tone, ...(isInChecks(cause) ? text.faultyChecks : words), trace, error: cause }
    this.progress = null
  }
}

function describe({ violation, error, replayed, runs, faults, summary }: CheckResult): [string, string] {
  const aboutReplay = replayed === 'passed' ? text.noLongerFails : ''
  if (violation === null && error === null)
    return [summary, replayed === 'passed' ? `${aboutReplay} ${text.survivedBelow}` : text.notProof]
  return [replayed === 'failed' && error === null ? text.stillFails : text.found(runs, faults.length), aboutReplay]
}
