/** The `quorumble check` command, which attacks one protocol or grades a folder of submissions. */
import { open, readFile, writeFile } from 'node:fs/promises'
import { availableParallelism } from 'node:os'
import { toCsv, toCsvLine } from '../../src/bridge/csv'
import { EXERCISES } from '../../src/bridge/exercises'
import { printableJson } from '../../src/bridge/printableJson'
import { formatProtocolFile, parseProtocolFile } from '../../src/bridge/protocolFile'
import { ATTACKS, DEFAULT_RUNS } from '../../src/bridge/workbench'
import type { CheckResult, Scenario } from '../../src/bridge/workbench'
import { failedCheck } from '../../src/bridge/workbenchScenario'
import { expandHome } from '../../src/platform/server/homePath'
import { printError, printLine } from '../../src/platform/server/output'
import { CHECK_SECONDS, planSearch } from '../library/protocolOptions'
import type { Search } from '../library/protocolOptions'
import { searchProtocol } from '../library/protocolSearch'
import { withWorkbench } from '../threads/workbenchThread'
import { describeProgress, describeTotals, gradeRecord, replayCommand, reportLines, showStatus } from './checkOutput'
import { formatFlags, HELP_FLAG, readFlags } from './flags'
import type { FlagTable, FlagValues } from './flags'
import { splitList } from './optionValues'
import { StartError } from './startError'
import { findSubmissions, isFolder, readSubmission } from './submissions'

/** The most submissions that are checked at once. Each has a thread and an interpreter's memory. */
const MAX_THREADS = 8
/** The exit codes. The highest one among several submissions applies. */
const EXIT = { passed: 0, violation: 1, cannotRun: 2 }

const CHECK_FLAGS = {
  runs: { value: '<n>', help: `number of runs (default: ${DEFAULT_RUNS})` },
  seed: { value: '<n>', help: 'the same seed repeats the same search (default: 1)' },
  attacks: {
    value: '<list>',
    repeatable: true,
    help: `some of ${ATTACKS.join(', ')}, separated by commas (default: all that the protocol's model allows)`
  },
  exercise: {
    value: '<id>',
    help: `require an exercise's settings, and use its attacks and runs: ${EXERCISES.map(({ id }) => id).join(', ')}`
  },
  require: { value: '<settings>', help: 'refuse a protocol with other settings, as in model=crash,nodes=5,goal=log' },
  'time-limit': {
    value: '<seconds>',
    help: `give up on a protocol after this time (default: ${CHECK_SECONDS} for every ${DEFAULT_RUNS} runs)`
  },
  trace: { help: 'print every step of the counterexample, with its messages, changes of state and logs' },
  save: { value: '<file>', help: 'save the protocol with its counterexample, for "Open file" in the workbench' },
  json: { help: 'print one line of JSON for each protocol' },
  csv: { help: 'print a CSV table, even for one file' },
  out: { value: '<file>', help: 'write the CSV table to this file' },
  help: HELP_FLAG
} as const satisfies FlagTable
type Flags = FlagValues<typeof CHECK_FLAGS>

const CHECK_HELP = `Searches for faults that break a consensus protocol, and shrinks the first run that fails.

  quorumble check <protocol.js> [options]
  quorumble check <folder or files> [options]

A folder or several files give a CSV table with one row for each file, and each .js file in subfolders.
The exit code is 0 for no violation, 1 for a violation, and 2 if a file cannot run or an option is wrong.

${formatFlags(CHECK_FLAGS)}`

const exitCodeOf = ({ violation, error }: CheckResult): number =>
  error !== null ? EXIT.cannotRun : violation !== null ? EXIT.violation : EXIT.passed

/** @returns the exit code */
export async function runCheckCommand(args: readonly string[]): Promise<number> {
  try {
    const syntax = { helpCommand: 'quorumble check --help', allowPositionals: true }
    const { flags, positionals } = readFlags(CHECK_FLAGS, args, process.env, syntax)
    if (flags.help) {
      console.log(CHECK_HELP)
      return EXIT.passed
    }
    const search = readSearch(flags)
    const paths = positionals.map(path => expandHome(path))
    if (paths[0] === undefined)
      throw new StartError(`Name a protocol file or a folder. Run "${syntax.helpCommand}" for the options.`)
    if (flags.json && flags.csv) throw new StartError('Give either --json or --csv, not both.')
    if (flags.json && flags.trace) throw new StartError('Give either --json or --trace, not both.')
    const isTable = flags.csv || flags.out !== undefined || paths.length > 1 || (await isFolder(paths[0]))
    return await (isTable ? checkMany(paths, search, flags) : checkOne(paths[0], search, flags))
  } catch (error) {
    // An uncaught exception would exit with the code of a violation.
    if (error instanceof StartError) printError(error.message)
    else console.error(error)
    return EXIT.cannotRun
  }
}

function readSearch(flags: Flags): Search {
  const number = (text?: string) => (text !== undefined && /^\d+$/.test(text) ? Number(text) : text)
  const settings = flags.require === undefined ? undefined : splitList(flags.require).map(pair => pair.split('='))
  const given = {
    runs: number(flags.runs),
    seed: number(flags.seed),
    attacks: flags.attacks?.split(/[\s,]+/).filter(Boolean),
    exercise: flags.exercise,
    require: settings && Object.fromEntries(settings.map(([name = '', value = '']) => [name, number(value)])),
    timeLimit: number(flags['time-limit'])
  }
  return planSearch(given, name => (name === 'timeLimit' ? '--time-limit' : `--${name}`))
}

/** @param isTraced whether to record the run that fails */
async function checkFile(path: string, search: Search, isTraced: boolean, onStatus: (text: string) => void) {
  const file = await readSubmission(path)
  if (typeof file === 'string') {
    const result = failedCheck({ code: 'invalid', message: file, line: null, step: null }, search.options)
    return { file: null, result, trace: null }
  }
  return withWorkbench(async client => {
    const result = await searchProtocol(client, file, search, progress => onStatus(describeProgress(progress)))
    const traced = isTraced && result.scenario !== null ? await client.trace(file.source, result.scenario) : null
    return { file, result, trace: traced?.trace ?? null }
  })
}

async function checkOne(path: string, search: Search, flags: Flags): Promise<number> {
  const { file, result, trace } = await checkFile(path, search, !flags.json, showStatus)
  showStatus('')
  if (file?.isScenarioUnreadable)
    printError('The counterexample in the file is damaged or comes from a newer release, so it was not replayed.')
  if (flags.json) console.log(printableJson(result))
  else for (const line of reportLines(path, file?.source ?? '', result, trace, flags.trace === true)) printLine(line)
  if (file === null || result.scenario === null) return exitCodeOf(result)

  if (flags.save !== undefined) await saveCounterexample(flags.save, file.source, result.scenario)
  if (flags.json) return exitCodeOf(result)
  const options = [
    ...(flags.exercise === undefined ? [] : [`--exercise ${flags.exercise}`]),
    ...(flags.attacks === undefined ? [] : [`--attacks ${search.options.attacks!.join(',')}`])
  ]
  printLine('')
  printLine(`Replay: ${replayCommand(path, result, options)}`)
  if (!flags.trace) printLine('To print every step, with its messages, changes of state and logs, add --trace.')
  printLine(
    flags.save === undefined
      ? 'To step through the run, add --save counterexample.js, and choose "Open file" in the workbench.'
      : `Saved ${flags.save}. To step through the run, choose "Open file" in the workbench.`
  )
  return exitCodeOf(result)
}

/** Replaces an earlier counterexample, but no other file, which might be the user's only copy. */
async function saveCounterexample(path: string, source: string, scenario: Scenario): Promise<void> {
  const existing = await readFile(path, 'utf8').catch(() => '')
  if (existing !== '' && parseProtocolFile(existing).scenario === null)
    throw new StartError(`${path} exists and is not a saved counterexample. Give --save another name.`)
  await writeFile(path, formatProtocolFile(source, scenario)).catch(cannotWrite(path))
}

const cannotWrite =
  (path: string) =>
  (error: unknown): never => {
    const { code } = error as NodeJS.ErrnoException
    throw new StartError(`${path} cannot be written (${code}). Check its folder, and close it in other programs.`)
  }

/** Writes each row as soon as those above it are known, so an interrupted command keeps its results. */
async function checkMany(paths: readonly string[], search: Search, { json, out, save, trace }: Flags): Promise<number> {
  if (save !== undefined || trace)
    throw new StartError(
      `--${trace ? 'trace' : 'save'} applies to one protocol. Name a single file, without --csv or --out.`
    )
  if (out !== undefined && !/\.csv$/i.test(out))
    throw new StartError(`--out is '${out}'. Give a name that ends in .csv.`)
  const submissions = await findSubmissions(paths)
  const table = out === undefined ? null : await open(out, 'w').catch(cannotWrite(out))
  const threads = Math.min(MAX_THREADS, Math.max(1, availableParallelism() - 1))
  const results: CheckResult[] = []
  const checks: Promise<CheckResult>[] = []
  for (const [i, { path, student }] of submissions.entries()) {
    const onStatus = (text: string): void => {
      if (i === results.length) showStatus(`[${i + 1}/${submissions.length}] ${text} (${student})`)
    }
    const start = async () => (await checkFile(path, search, false, onStatus)).result
    checks.push(checks[i - threads]?.then(start) ?? start())
  }
  for (const [i, submission] of submissions.entries()) {
    const result = await checks[i]!
    results.push(result)
    showStatus('')
    const record = gradeRecord(submission, result)
    const text = (i === 0 ? toCsv([Object.keys(record)]) : '') + toCsvLine(Object.values(record))
    await table?.write(text)
    if (json) console.log(printableJson({ student: submission.student, file: submission.path, ...result }))
    else if (table === null) process.stdout.write(text)
    else printLine(`${submission.path}: ${record.result}`)
  }
  await table?.close()
  printError(describeTotals(results) + (out === undefined ? '' : ` The table is in ${out}.`))
  return Math.max(...results.map(exitCodeOf))
}
