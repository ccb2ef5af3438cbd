/**
 * Experiments that run a flawed rule (docs/reference/flawed-rules.md) beside its sound replacement.
 */
import type { FlawedRuleReport, SimApi } from '#shared/api'
import type { LabScript } from '#shared/lab/lab'
import { finalBlocks } from '../../lab/finalBlocks.ts'
import { TrialPlayback, runTrial, type TrialSide } from '../../lab/flawedRules/trialPlayback.svelte.ts'
import { forkOf, haltOf } from '../../lab/runStats.ts'
import type { Trace } from '../../lab/trace.ts'
import { valueOf } from './experiments.ts'
import type { Evidence, Experiment } from './lesson.ts'
import type { Story } from './scenes/story.ts'

/** The run of one rule. */
interface Trial {
  script: LabScript
  trace: Trace
  /** What the simulator measured beyond the trace, under the names that the rule defines. */
  measured: Readonly<Record<string, number>>
}

/** Returns the key of the answer that describes a run, or null if none does. */
export type AnswerReader = (trial: Trial) => string | null

/** A lesson's scene and its questions mostly need the same trial, which can take seconds. */
const latestTrials = new WeakMap<SimApi, { id: string; report: Promise<FlawedRuleReport> }>()

async function reportOf(api: SimApi, id: string): Promise<FlawedRuleReport> {
  if (latestTrials.get(api)?.id !== id) latestTrials.set(api, { id, report: runTrial(api, id, null).then(valueOf) })
  try {
    return await latestTrials.get(api)!.report
  } catch (error) {
    latestTrials.delete(api)
    throw error
  }
}

/** Returns the run of a flawed rule, or of its replacement if `option` is `sound`. */
export async function trialRun(api: SimApi, id: string, option: string) {
  const report = await reportOf(api, id)
  const side = option === 'sound' ? 'sound' : 'written'
  const samples = report.samples?.[side] ?? {}
  const { traces, script } = new TrialPlayback(report)
  return { script, trace: traces[side], measured: report.measurements[side], samples, href: `#/lab/rule/${id}` }
}

export type TrialRun = Awaited<ReturnType<typeof trialRun>>

const trialOf =
  (side: TrialSide) =>
  (id: string, readAnswer: AnswerReader): Experiment =>
  async api => ({ answer: readAnswer(await trialRun(api, id, side)), facts: [] })

/** Adds the story that a second question needs. */
export const withStory =
  (experiment: Experiment, tell: (api: SimApi) => Promise<Story>): Experiment<Evidence> =>
  async api => ({ ...(await experiment(api)), tell: () => tell(api) })

/** A question about the flawed rule with this id. */
export const flawedRule = trialOf('written')
/** A question about its sound replacement, so that predicting a failure is not always right. */
export const soundRule = trialOf('sound')

export const hasForked = (trace: Trace): boolean => forkOf(trace) !== null
export const hasHalted = (trace: Trace): boolean => haltOf(trace) !== null

/** Says which sides of the trial's partition finalised a block that was proposed during it. */
export function sidesFinalising({ script, trace }: Trial): { left: boolean; right: boolean } {
  const { left, at: start, until } = script.acts.find(act => act.do === 'split')!
  const nodes = trace.timelines
    .filter(({ proposedAt }) => proposedAt >= start)
    .flatMap(({ final }) => [...final].flatMap(([node, { at }]) => (at < (until ?? Infinity) ? node : [])))
  return { left: nodes.some(node => left.includes(node)), right: nodes.some(node => !left.includes(node)) }
}

/** Returns the fraction of the final blocks above height `after` that the node proposed. */
export function shareOf(trace: Trace, node: number, after = 0): number {
  const blocks = finalBlocks(trace).filter(({ height }) => height > after)
  return blocks.filter(({ proposer }) => proposer === node).length / blocks.length
}
