/** The `quorumble check` command, which attacks one protocol or grades a class's submissions. */
import { readFile } from 'node:fs/promises'
import { shellArgument } from '#shared/contest/contest'
import { EXERCISES } from '#shared/workbench/exercises'
import { printableJson } from '#shared/text/printableJson'
import { formatProtocolFile, parseProtocolFile } from '#shared/workbench/protocolFile'
import { ATTACKS, BEYOND_MODEL, DEFAULT_RUNS } from '#shared/workbench/workbench'
import type { Scenario } from '#shared/workbench/workbench'
import { listOf } from '#shared/workbench/workbenchText'
import { expandHome } from '#platform/server/homePath'
import { printError, printLine } from '#platform/server/output'
import { hasTask, isLink, MIN_STEP_LIMIT, planSearch, STEPS_PER_RUN } from '../../grading/protocolOptions.ts'
import type { Search } from '../../grading/protocolOptions.ts'
import { searchProtocol, verifyChecks } from '../../grading/protocolSearch.ts'
import { withWorkbench } from '../../threads/workbenchThread.ts'
import { checkClass } from './checkClass.ts'
import { EXIT, exitCodeOf, gradeLines, replayCommand, reportLines, writeOutput } from '../../grading/checkOutput.ts'
import { showStatus } from '../terminal/statusLine.ts'
import { formatFlags, HELP_FLAG, readFlags } from '../options/flags.ts'
import type { FlagTable, FlagValues } from '../options/flags.ts'
import { checkForGradescope } from './gradescope.ts'
import { checkFile } from '../../grading/grading.ts'
import { withSecretSeed } from '../../grading/gradingSeed.ts'
import { LAYOUT_NAMES } from '../../submissions/layouts.ts'
import { splitList } from '../options/optionValues.ts'
import { StartError } from '../../startError.ts'
import { isFolder, isZip, onDisk } from '../../submissions/submittedFiles.ts'
import { readProtocol } from '../../grading/protocolFiles/protocols.ts'
import { readTextFile } from '../options/textFile.ts'
import { expandWildcards } from '../../submissions/wildcards.ts'
import { repairWindowsQuoting } from '../options/windowsQuoting.ts'

const CHECK_FLAGS = {
  runs: { value: '<n>', help: `number of runs (default: ${DEFAULT_RUNS})` },
  seed: { value: '<n>', help: 'the same seed repeats the same search (default: 1, and a new secret one for grading)' },
  attacks: {
    value: '<list>',
    repeatable: true,
    help: `some of ${ATTACKS.join(', ')}, separated by commas (default: those of the protocol's model, which never include ${listOf(BEYOND_MODEL)})`
  },
  exercise: {
    value: '<id>',
    help: `require an exercise's settings, and use its attacks and runs: ${EXERCISES.map(({ id }) => id).join(', ')}`
  },
  assignment: {
    value: '<file>',
    help: "require the settings of a teacher's assignment, and use its attacks, runs and checks; a link works too"
  },
  require: {
    value: '<settings>',
    help: 'refuse a protocol with other settings, as in model=crash,nodes=5,goal=log; the goals are value, log and store'
  },
  file: {
    value: '<name>',
    help: 'grade only this file, with one row for each student: a name, a path or a pattern such as "src/*.js"'
  },
  layout: {
    value: '<name>',
    help: `how the submissions are arranged: ${LAYOUT_NAMES.join(', ')} (default: recognised from the names)`
  },
  'step-limit': {
    value: '<n>',
    help: `give up on a protocol after this many steps, on any machine (default: ${STEPS_PER_RUN} for each run, and at least ${MIN_STEP_LIMIT})`
  },
  'time-limit': {
    value: '<seconds>',
    help: 'give up on a protocol after this time, instead of the default step limit'
  },
  trace: { help: 'print every step of the counterexample, with its messages, changes of state and logs' },
  save: { value: '<file>', help: 'save the protocol with its counterexample, for "Open file" in the workbench' },
  json: { help: 'print one line of JSON for each protocol' },
  csv: { help: 'print a CSV table, even for one file' },
  out: { value: '<file>', help: 'write the CSV table to this file' },
  feedback: { value: '<folder>', help: "write each student's score, report and counterexample into this new folder" },
  gradebook: {
    value: '<file>',
    help: 'fill in the empty cells of a gradebook from Canvas or a worksheet from Moodle, and save it with -graded added to its name'
  },
  column: { value: '<title>', help: "the assignment in Canvas's gradebook, if that has several" },
  graded: { value: '<file>', help: 'save the filled gradebook under this name, such as one for each assignment' },
  gradescope: { value: '<file>', help: "grade the files as one student's, and write Gradescope's results.json" },
  help: HELP_FLAG
} as const satisfies FlagTable
type Flags = FlagValues<typeof CHECK_FLAGS>

/** With any of these, even one file is graded as a submission. */
const TABLE_FLAGS = ['out', 'file', 'layout', 'feedback', 'gradebook', 'gradescope'] as const

const CHECK_HELP = `Searches for faults that break a consensus protocol, and shrinks the first run that fails.

  quorumble check <protocol.js> [options]
  quorumble check <zip archive, folder or files> --exercise <id> | --assignment <file> [options]

A zip archive, a folder or several files give a CSV table, in which every student has a row.
A score that is in doubt is left out, and listed for you.
The exports of Moodle, Canvas, Blackboard, Brightspace and Gradescope need no unpacking or renaming.
The exit code is 0 for no violation, 1 for a violation, and 2 if a file cannot run or an option is wrong.

${formatFlags(CHECK_FLAGS)}`

/** @returns the exit code */
export async function runCheckCommand(args: readonly string[]): Promise<number> {
  try {
    const syntax = { helpCommand: 'quorumble check --help', allowPositionals: true }
    const { flags, positionals } = readFlags(CHECK_FLAGS, repairWindowsQuoting(args), process.env, syntax)
    if (flags.help) {
      console.log(CHECK_HELP)
      return EXIT.passed
    }
    const planned = await readSearch(flags)
    const expanded = await Promise.all(positionals.map(path => expandWildcards(expandHome(path))))
    const paths = expanded.flat()
    if (paths[0] === undefined)
      throw new StartError(
        `Name a protocol file, a folder or a zip archive. Run "${syntax.helpCommand}" for the options.`
      )
    refuseConflicts(flags)
    await withWorkbench(client => verifyChecks(client, planned))
    const isClass = paths.length > 1 || isZip(paths[0]) || (await isFolder(paths[0]))
    const isTable = isClass || flags.csv || TABLE_FLAGS.some(name => flags[name] !== undefined)
    if (!isTable) return await checkOne(paths[0], planned, flags)
    if (flags.save !== undefined || flags.trace)
      throw new StartError(
        `--${flags.trace ? 'trace' : 'save'} applies to one protocol. Name a single file, without --csv or --out. For a class, use --feedback.`
      )
    const search = searchForGrading(planned, flags)
    if (flags.gradescope !== undefined) return await checkForGradescope(paths, search, flags.gradescope, flags.file)
    return await checkClass(paths, search, flags)
  } catch (error) {
    // An uncaught exception would exit with the code of a violation.
    if (error instanceof StartError) printError(error.message)
    else console.error(error)
    return EXIT.cannotRun
  }
}

function refuseConflicts(flags: Flags): void {
  const exclusive = [
    ['json', ['csv', 'trace']],
    ['gradescope', ['json', 'csv', 'out', 'feedback', 'layout', 'gradebook']]
  ] as const
  for (const [name, others] of exclusive) {
    const other = others.find(each => flags[each])
    if (flags[name] && other !== undefined) throw new StartError(`Give either --${name} or --${other}, not both.`)
  }
  if (flags.file?.trim() === '') throw new StartError('--file is empty. Give a name such as protocol.js.')
  if (flags.column !== undefined && flags.gradebook === undefined)
    throw new StartError('--column names an assignment in a gradebook. Give --gradebook too.')
  if (flags.graded !== undefined && flags.gradebook === undefined)
    throw new StartError('--graded names the filled copy of a gradebook. Give --gradebook too.')
}

async function readSearch(flags: Flags): Promise<Search> {
  const { assignment } = flags
  const number = (text?: string) => (text !== undefined && /^\d+$/.test(text) ? Number(text) : text)
  const settings = flags.require === undefined ? undefined : splitList(flags.require).map(pair => pair.split('='))
  const given = {
    runs: number(flags.runs),
    seed: number(flags.seed),
    attacks: flags.attacks?.split(/[\s,]+/).filter(Boolean),
    exercise: flags.exercise,
    assignment: assignment === undefined || isLink(assignment) ? assignment : await readTextFile(assignment),
    require: settings && Object.fromEntries(settings.map(([name = '', value = '']) => [name, number(value)])),
    stepLimit: number(flags['step-limit']),
    timeLimit: number(flags['time-limit'])
  }
  return planSearch(given, name => `--${name.replace('Limit', '-limit')}`)
}

/** Students must neither choose the task nor know the faults. */
function searchForGrading(search: Search, flags: Flags): Search {
  if (!hasTask(search))
    throw new StartError(
      'Grading needs a task, or a protocol could pass by choosing easy settings, such as one node. Give --exercise, --assignment, or all three settings as in --require model=crash,nodes=3,goal=value.'
    )
  return flags.seed === undefined ? withSecretSeed(search) : search
}

async function checkOne(path: string, search: Search, flags: Flags): Promise<number> {
  const read = await readProtocol(onDisk(path))
  const file = typeof read === 'string' ? null : read
  const { result, trace } = await withWorkbench(async client => {
    const result = await checkFile(client, { path, file: read }, search, searchProtocol, showStatus)
    if (flags.json || file === null || result.scenario === null) return { result, trace: null }
    return { result, trace: (await client.trace(file.source, result.scenario, search.options.checks))?.trace ?? null }
  })
  showStatus('')
  if (file?.isScenarioUnreadable)
    printError('The counterexample in the file is damaged or comes from a newer release, so it was not replayed.')
  if (flags.json) console.log(printableJson(result))
  else for (const line of reportLines(path, file?.source ?? '', result, trace, flags.trace === true)) printLine(line)
  if (!flags.json) for (const line of gradeLines(result)) printLine(line)
  if (file === null || result.scenario === null) return exitCodeOf(result)

  if (flags.save !== undefined) await saveCounterexample(flags.save, file.source, result.scenario)
  if (flags.json) return exitCodeOf(result)
  const { attacks, stepLimit } = search.options
  const options = Object.entries({
    exercise: flags.exercise,
    assignment: flags.assignment && shellArgument(flags.assignment),
    require: flags.require && splitList(flags.require).join(','),
    attacks: flags.attacks && attacks!.join(','),
    // The default depends on the number of runs, which the command lowers.
    'step-limit': stepLimit === MIN_STEP_LIMIT ? flags['step-limit'] : stepLimit,
    'time-limit': flags['time-limit']
  }).flatMap(([name, value]) => (value === undefined ? [] : `--${name} ${value}`))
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
  await writeOutput(path, formatProtocolFile(source, scenario))
}
