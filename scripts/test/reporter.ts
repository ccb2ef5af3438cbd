/**
 * A Vitest reporter that shows the progress of a long run, and ends every run with a command that replays each
 * failure and the line `N passed, N failed`.
 */
import { basename, dirname } from 'node:path'
import type { SerializedError } from 'vitest'
import type { Reporter, TestModule } from 'vitest/node'
import { formatSummary } from './summary.ts'

/** The shortest time between two lines of progress. */
const PROGRESS_INTERVAL_MS = 30_000
/** The summary quotes this many characters of an error. */
const MAX_REASON_LENGTH = 300
const NOTHING_RAN =
  'No test ran. Check the names that you gave. Specs and tests tagged slow need "npm run test:all", not "npm test".'

function commandFor(file: string): string {
  if (process.env.QUORUMBLE_WINE) return `npm run test:windows -- --slow ${file}`
  // A suite's folder has the same name as its command.
  if (file.endsWith('.suite.ts')) return `npm run test:${basename(dirname(file))} -- ${file}`
  return `npm run ${file.endsWith('.spec.ts') ? 'test:e2e' : 'test:unit'} -- ${file}`
}

/**
 * Turns a test's name into a pattern for `-t` that sh, cmd and PowerShell all pass on unchanged. A dot
 * stands for each character that is special to one of them or to a regular expression.
 */
const namePattern = (name: string) => `"${name.replaceAll(/[^\w ,:;'/=-]/g, '.')}"`

/** Quotes an error and its place as a shell comment, because a log viewer may keep only the end of the output. */
function comment({ message, stacks = [] }: SerializedError): string {
  const [reason = ''] = message.split('\n')
  const frame = stacks.find(({ file }) => /\.(test|spec|suite)\.ts$/.test(file))
  return `\n  # ${reason.slice(0, MAX_REASON_LENGTH)}${frame ? ` (line ${frame.line})` : ''}`
}

/** @returns one command for each failed test, and one for a failed import or hook */
function replaysOf(file: TestModule): string[] {
  const command = commandFor(file.relativeModuleId)
  // The browser tests of one file share a room and build on each other, so the whole file is replayed.
  const canRunAlone = file.moduleId.endsWith('.test.ts')
  const replays = [...file.children.allTests('failed')].map(test => {
    const filter = canRunAlone ? ` -t ${namePattern(test.name)}` : ''
    return command + filter + (test.result().errors ?? []).slice(0, 1).map(comment).join('')
  })
  const [otherError] = [file, ...file.children.allSuites()].flatMap(each => each.errors())
  return otherError ? [...replays, command + comment(otherError)] : replays
}

export default class SummaryReporter implements Reporter {
  #files = 0
  #finishedFiles = 0
  #printedAt = performance.now()

  onTestRunStart(files: readonly unknown[]): void {
    this.#files = files.length
    this.#finishedFiles = 0
  }

  onTestModuleEnd(): void {
    this.#finishedFiles++
    // In a terminal, Vitest shows the progress itself.
    if (process.stdout.isTTY || performance.now() - this.#printedAt < PROGRESS_INTERVAL_MS) return
    this.#printedAt = performance.now()
    console.log(`  … ${this.#finishedFiles} of ${this.#files} files`)
  }

  onTestRunEnd(files: readonly TestModule[], unhandledErrors: readonly SerializedError[]): void {
    const passed = files.flatMap(file => [...file.children.allTests('passed')]).length
    const sameRun = `npx vitest ${process.argv.slice(2).join(' ')}`
    const replays = [...files.flatMap(replaysOf), ...unhandledErrors.map(error => sameRun + comment(error))]
    // Vitest is content if a name or a tag matches no test, but only `--changed` has a reason to choose none.
    if (passed + replays.length === 0 && !process.argv.some(arg => arg.startsWith('--changed'))) {
      console.log(NOTHING_RAN)
      process.exitCode = 1
    }
    console.log(formatSummary({ passed, failed: replays.length, replays }))
  }
}
