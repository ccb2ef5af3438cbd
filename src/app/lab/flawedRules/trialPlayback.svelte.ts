import type { FlawedRuleReport, SimApi } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import { MIN_PACE_MS } from '#shared/lab/lab'
import { momentAt, type Moment } from '../moment.ts'
import type { Narration } from '../narration.ts'
import { Playback } from '../playback.svelte.ts'
import { Trace } from '../trace.ts'
import { FLAWS, type Failure } from './flaws.ts'
import { narrateTrial, shownTimeline } from './trialNarration.ts'

/** The run under the flawed rule and the run under its sound replacement. */
export const TRIAL_SIDES = ['written', 'sound'] as const
export type TrialSide = (typeof TRIAL_SIDES)[number]

/** Records a flawed rule and its sound replacement, with the rule's stored seed if `seed` is null. */
export const runTrial = (api: SimApi, id: string, seed: number | null): Promise<ApiResult<FlawedRuleReport>> =>
  api.asWritten({ asWritten: id, told: true, seeks: true, ...(seed !== null && { seed }) })

/** Plays back the two recorded runs of a flawed rule. It opens at the failure. */
export class TrialPlayback extends Playback {
  readonly report: FlawedRuleReport
  side = $state<TrialSide>('written')
  readonly traces: Record<TrialSide, Trace>
  /** Null if the flawed rule does not fail with this seed. */
  readonly failure: Failure | null

  constructor(report: FlawedRuleReport) {
    super()
    this.report = report
    const traceOf = (side: TrialSide): Trace => {
      const { room, piece } = report.runs![side]
      // One flawed rule keeps its own pace, and its room has only a nominal block interval.
      const trace = new Trace({ ...room, intervalMs: Math.max(MIN_PACE_MS, room.intervalMs) }, -1)
      trace.add(piece)
      return trace
    }
    const { faults, findFailure } = FLAWS[report.id]!
    this.traces = { written: traceOf('written'), sound: traceOf('sound') }
    this.failure = report.failed.written ? findFailure(this.traces.written) : null
    this.script = { family: '', mode: null, seed: report.seed, nodes: this.traces.written.nodes, acts: faults }
    this.show('written', this.failure?.at ?? 0)
  }

  show(side: TrialSide, time: number): void {
    this.isPlaying = false
    this.chosen = null
    if (this.trace !== this.traces[side]) {
      this.side = side
      this.trace = this.traces[side]
      this.version++
    }
    this.goTo(time)
  }

  get #shownFailure(): Failure | null {
    return this.side === 'written' ? this.failure : null
  }

  protected override computeMoment(trace: Trace, time: number): Moment {
    return momentAt(trace, this.script, time, shownTimeline(trace, time, this.#shownFailure))
  }

  protected override narrate(moment: Moment): Narration {
    return narrateTrial(this.trace!, moment, this.#shownFailure)
  }
}
