// @ts-check
/** A Vitest reporter that prints how many tests have finished, at most one line per interval. */

const INTERVAL_MS = 20_000

export default class ProgressReporter {
  #files = 0
  #finishedFiles = 0
  #finishedTests = 0
  #printedAt = performance.now()

  /** @param {readonly unknown[]} files */
  onTestRunStart(files) {
    this.#files = files.length
  }

  onTestModuleEnd() {
    this.#finishedFiles++
  }

  /** @param {import('vitest/node').TestCase} test */
  onTestCaseResult(test) {
    if (test.result().state === 'skipped') return
    this.#finishedTests++
    if (performance.now() - this.#printedAt < INTERVAL_MS) return
    this.#printedAt = performance.now()
    console.log(`  … ${this.#finishedTests} tests, ${this.#finishedFiles} of ${this.#files} files`)
  }
}
