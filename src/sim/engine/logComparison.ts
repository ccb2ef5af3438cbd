/** Compares the event log in a run file with the log of its replay, one line at a time. */
import type { LogLine } from './eventLog'
import { decodeRun, isLegacyRun } from './runFile'
import type { Run } from './runFile'

/** Only the first few differences are shown, because later ones follow from them. */
const SHOWN_DIFFERENCES = 3

export class LogComparison {
  readonly run: Run
  readonly #isLegacy: boolean
  readonly #differences: string[] = []
  /** The next line of the file, or null at the end. */
  #next: string | null
  #compared = 0
  #differing = 0
  #endedEarly = false
  #hasPartialLine = false

  /**
   * @param lines yields the file's lines, and returns a last line that has no line feed
   * @throws Error if the first line is not a run header
   */
  constructor(readonly lines: Iterator<string, string | undefined>) {
    const header = this.#read() ?? ''
    this.run = decodeRun(header)
    this.#isLegacy = isLegacyRun(header)
    this.#next = this.#read()
  }

  #read(): string | null {
    for (;;) {
      const { done, value = '' } = this.lines.next()
      if (done !== true && value === '') continue
      if (done !== true || value.endsWith('}')) return value
      this.#hasPartialLine ||= value !== ''
      return null
    }
  }

  compare(line: LogLine): void {
    if (this.#next === null) return void (this.#endedEarly = true)
    const text = JSON.stringify(line)
    this.#compared++
    if (text !== this.#next && ++this.#differing <= SHOWN_DIFFERENCES)
      this.#differences.push(`line ${this.#compared + 1} differs\n  file: ${this.#next}\n  now:  ${text}`)
    this.#next = this.#read()
  }

  /**
   * @returns the messages for the user, and `isAccepted`, which is false if the replay should fail
   *   because of the log
   */
  finish(): { lines: string[]; isAccepted: boolean } {
    for (; this.#next !== null; this.#next = this.#read()) this.#differing++
    const isSame = this.#differing === 0
    if (this.#hasPartialLine || (isSame && this.#endedEarly && this.#compared > 0))
      return {
        lines: ['the log is cut short: the file ends before the run does. Export the run again.'],
        isAccepted: false
      }
    if (isSame)
      return { lines: this.#compared === 0 ? [] : [`the log is the same, ${this.#compared} lines`], isAccepted: true }
    if (!this.#isLegacy)
      return { lines: [...this.#differences, `${this.#differing} lines of the log differ`], isAccepted: false }
    const reason = 'it was written under earlier recovery rules, whose timers order events differently'
    return {
      lines: [`the log is not comparable: ${reason}. Its faults were replayed and the invariants checked.`],
      isAccepted: true
    }
  }
}
