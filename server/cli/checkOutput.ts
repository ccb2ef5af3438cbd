/** Words the results of `quorumble check` for a person or a spreadsheet. */
import { shellArgument } from '../../src/bridge/contest'
import type { CheckProgress, CheckResult, RunTrace, Step } from '../../src/bridge/workbench'
import { asOneLine } from '../../src/platform/server/output'
import type { Submission } from './submissions'

/** The steps of a counterexample that are printed. The page shows all of them. */
const SHOWN_STEPS = 12
/** Characters of a message or a line of code that are printed. */
const SHOWN_LENGTH = 100

const shorten = (text: string): string => (text.length > SHOWN_LENGTH ? `${text.slice(0, SHOWN_LENGTH - 1)}…` : text)

/** Replaces the last line on a terminal. An empty text clears it. */
export function showStatus(text: string): void {
  const { isTTY, columns } = process.stderr
  // A line that wraps cannot be replaced.
  if (isTTY) process.stderr.write(`\r${asOneLine(text).slice(0, (columns || Infinity) - 1)}\u001b[K`)
}

export const describeProgress = (progress: CheckProgress): string =>
  progress.phase === 'search'
    ? `Searching: ${progress.runs} of ${progress.of} runs`
    : `Run ${progress.runs} failed. Faults left while shrinking it: ${progress.faults}`

const outcomeOf = ({ violation, error }: CheckResult): string =>
  violation ?? (error === null ? 'no violation' : 'error')

/**
 * The package's build replaces `npm start --` with the installed command.
 * @param options the flags that affect the search, apart from the seed and the runs
 */
export function replayCommand(path: string, { seed, runs }: CheckResult, options: readonly string[]): string {
  return ['npm start -- check', shellArgument(path), `--seed ${seed} --runs ${Math.max(runs, 1)}`, ...options].join(' ')
}

/** One row of the teacher's table. The keys are the names of its columns. */
export function gradeRecord({ student, path }: Submission, result: CheckResult) {
  return {
    student: asOneLine(student),
    file: asOneLine(path),
    result: outcomeOf(result),
    model: result.settings?.model ?? null,
    nodes: result.settings?.nodes ?? null,
    goal: result.settings?.goal ?? null,
    attacks: result.attacks.join(' '),
    runs: result.runs,
    seed: result.seed,
    line: result.error?.line ?? null,
    summary: asOneLine(result.summary)
  }
}

export function describeTotals(results: readonly CheckResult[]): string {
  const violations = results.filter(({ violation }) => violation !== null).length
  const errors = results.filter(result => outcomeOf(result) === 'error').length
  return `Checked ${results.length}: ${results.length - violations - errors} without a violation, ${violations} with a violation, ${errors} that could not run.`
}

/** @param trace the run that failed, or null if there is none */
export function reportLines(path: string, source: string, result: CheckResult, trace: RunTrace | null): string[] {
  const { violation, error, settings, attacks, faults, replayed } = result
  const heading = violation === null ? '' : `${violation} is violated. `
  const lines = [`${path}: ${heading}${result.summary}`]
  const code = error?.line == null ? '' : (source.split('\n')[error.line - 1] ?? '').trim()
  if (code !== '') lines.push(`  ${error?.line} | ${shorten(code)}`)
  if (settings !== null)
    lines.push(
      `Model ${settings.model}, ${settings.nodes} nodes, goal ${settings.goal}. Seed ${result.seed}. Attacks: ${attacks.join(', ')}.`
    )
  if (replayed !== null)
    lines.push(`The counterexample in the file ${replayed === 'failed' ? 'still' : 'no longer'} fails.`)
  if (trace === null) return lines
  const byzantine = trace.scenario.twins.map(id => `Node ${id} is Byzantine, and runs as twins.`)
  const causes = [...byzantine, ...faults.map(({ description }) => description)]
  lines.push('', causes.length === 0 ? 'It fails without any fault.' : 'Faults:', ...causes.map(cause => `  ${cause}`))
  return [...lines, ...stepLines(trace)]
}

function stepLines(trace: RunTrace): string[] {
  const steps = trace.steps.filter(({ isCause }) => isCause)
  if (steps.length === 0 || trace.isTruncated) return []
  // The first of two conflicting decisions may lie far back.
  const decisive = (trace.violation?.steps ?? []).map(index => trace.steps[index])
  const shown = steps.filter((step, i) => i >= steps.length - SHOWN_STEPS || decisive.includes(step))
  const count = shown.length < steps.length ? ` (${shown.length} of ${steps.length})` : ''
  return [
    '',
    `The last steps${trace.violation?.kind === 'termination' ? '' : ' that led to it'}${count}:`,
    ...shown.flatMap(step => [
      `${`${step.at} ms`.padStart(10)}  ${trace.instances[step.instance]!.name} ${describeEvent(step, trace)}`,
      ...effectsOf(step, trace).map(effect => `${' '.repeat(14)}${shorten(effect)}`)
    ])
  ]
}

function describeEvent({ event }: Step, { messages, instances }: RunTrace): string {
  if (event.kind === 'timeout') return `times out: ${shorten(event.name)}`
  if (event.kind !== 'receive') return { start: 'starts', restart: 'restarts', crash: 'crashes' }[event.kind]
  const { from, text, original } = messages[event.message]!
  return `receives ${shorten(text)} from ${instances[from]!.name}${original === null ? '' : ', altered'}`
}

function effectsOf({ output, decisions }: Step, { settings }: RunTrace): string[] {
  return [
    ...output.map(line => `logs ${line}`),
    ...decisions.map(
      ({ slot, value }) => `decides ${JSON.stringify(value)}${settings.goal === 'log' ? ` in slot ${slot}` : ''}`
    )
  ]
}
