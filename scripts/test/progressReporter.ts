/**
 * A Vitest reporter for long runs. It prints each failure and each slow file when it happens, and how
 * many tests have finished at most once per interval.
 */
import type { SerializedError } from 'vitest'
import type { TestModule, TestCase } from 'vitest/node'

const INTERVAL_MS = 30_000
/** How much of an error to print at once. Vitest prints all of it at the end. */
const MAX_ERROR_LINES = 25
/** Names the stage, because several can print at the same time. */
const STAGE = process.env.QUORUMBLE_STAGE ?? 'tests'

function printFailure(place: string, errors: readonly SerializedError[]) {
  const lines = errors.flatMap(({ message, diff, stacks }) => [
    ...(stacks ?? []).slice(0, 3).map(({ file, line }) => `at ${file}:${line}`),
    ...`${message}\n${typeof diff === 'string' ? diff : ''}`.trim().split('\n').slice(0, MAX_ERROR_LINES)
  ])
  console.log([`FAIL  ${STAGE}: ${place}`, ...lines].join('\n      '))
}

export default class ProgressReporter {
  #files = 0
  #finishedFiles = 0
  #finishedTests = 0
  #printedAt = performance.now()

  onTestRunStart(files: readonly unknown[]) {
    this.#files = files.length
  }

  onTestModuleEnd(file: TestModule) {
    this.#finishedFiles++
    const { duration } = file.diagnostic()
    if (duration >= INTERVAL_MS)
      console.log(`  … ${STAGE}: ${file.relativeModuleId} took ${Math.round(duration / 1000)} s`)
    // These errors come from imports and hooks, and belong to no test.
    const errors = [file, ...file.children.allSuites()].flatMap(each => each.errors())
    if (errors.length > 0) printFailure(file.relativeModuleId, errors)
  }

  onTestCaseResult(test: TestCase) {
    const result = test.result()
    if (result.state === 'skipped') return
    if (result.state === 'failed') printFailure(`${test.module.relativeModuleId} > ${test.fullName}`, result.errors)
    this.#finishedTests++
    if (performance.now() - this.#printedAt < INTERVAL_MS) return
    this.#printedAt = performance.now()
    console.log(`  … ${STAGE}: ${this.#finishedTests} tests, ${this.#finishedFiles} of ${this.#files} files`)
  }
}
