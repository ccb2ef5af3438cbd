/** Compares the event log in a run file with the log of its replay, one line at a time. */
import type { LogLine } from './eventLog.ts'
import { decodeRun, isLegacyRun } from './runFile.ts'
import type { Run } from './runFile.ts'

/** A log that ends this long before its replay is incomplete, since no node is idle for so long. */
const MAX_QUIET_MS = 10_000

const CUT_SHORT = 'the log is cut short'
const EARLIER_RELEASE =
  'an earlier release wrote this log. Its nodes set other timers, and one changed event shifts every later random delay and loss. The same faults were replayed; for the same events, use that release.'

/** What one of the two logs says about the run as a whole. */
class LogSummary {
  /** The hash that first became final at each height. */
  readonly finals = new Map<number, string>()
  finalHeight = 0
  endMs = 0

  add({ t, k, h, hash }: LogLine): void {
    this.endMs = t
    if (k !== 'final' || typeof h !== 'number' || this.finals.has(h)) return
    this.finals.set(h, String(hash))
    this.finalHeight = Math.max(this.finalHeight, h)
  }

  get lastBlock(): string {
    return this.finalHeight === 0 ? 'none' : `#${this.finalHeight} ${this.finals.get(this.finalHeight)}`
  }
}

export class LogComparison {
  readonly lines: Iterator<string, string | undefined>
  readonly run: Run
  readonly #isLegacy: boolean
  readonly #saved = new LogSummary()
  readonly #replayed = new LogSummary()
  /** Only the first difference is kept, because later ones follow from it. */
  #difference: string[] | null = null
  #lineNumber = 0
  #events = 0
  #isAtEnd = false
  #endedEarly = false
  #hasPartialLine = false

  /**
   * @param lines yields the file's lines, and returns a last line that has no line feed
   * @throws Error if the first line is not a run header
   */
  constructor(lines: Iterator<string, string | undefined>) {
    this.lines = lines
    const header = this.#readLine() ?? ''
    this.run = decodeRun(header)
    this.#isLegacy = isLegacyRun(header)
  }

  /** @returns the next line that is not blank, or null at the end of the file */
  #readLine(): string | null {
    while (!this.#isAtEnd) {
      const { done = false, value = '' } = this.lines.next()
      this.#isAtEnd = done
      if (!done || value !== '') this.#lineNumber++
      if (value.trim() !== '') return value
    }
    return null
  }

  /** @returns the next event as compact JSON, the line itself if it is no event, or null */
  #readEvent(): string | null {
    const text = this.#readLine()
    if (text === null) return null
    const event = parseEvent(text)
    if (event === null && this.#isAtEnd) {
      this.#hasPartialLine = true
      return null
    }
    this.#events++
    if (event === null) return text
    this.#saved.add(event)
    return JSON.stringify(event)
  }

  compare(line: LogLine): void {
    this.#replayed.add(line)
    const saved = this.#readEvent()
    if (saved === null) this.#endedEarly = true
    else this.#noteDifference(saved, JSON.stringify(line))
  }

  #noteDifference(saved: string, replayed: string): void {
    if (saved === replayed) return
    this.#difference ??= [
      `the log first differs at line ${this.#lineNumber}`,
      `  file: ${saved}`,
      `  now:  ${replayed}`
    ]
  }

  /**
   * @returns the messages for the user, and `isAccepted`, which is false if the replay should fail
   *   because of the log
   */
  finish(): { lines: string[]; isAccepted: boolean } {
    for (let saved = this.#readEvent(); saved !== null; saved = this.#readEvent())
      this.#noteDifference(saved, 'the run has ended')
    // A run file without a log.
    if (this.#events === 0 && !this.#hasPartialLine) return { lines: [], isAccepted: true }
    const savedMs = this.#saved.endMs
    const replayedMs = this.#replayed.endMs
    const ends = `the file ends at line ${this.#lineNumber}, after ${seconds(savedMs)} of the run’s ${seconds(replayedMs)}`
    const cutShort = `${CUT_SHORT}: ${ends}. Export the run again.`
    if (this.#difference === null)
      return this.#hasPartialLine || this.#endedEarly
        ? { lines: [cutShort], isAccepted: false }
        : { lines: [`the log is the same, ${this.#events} lines`], isAccepted: true }

    const lines = [...this.#difference, ...this.#compareChains()]
    lines.push(this.#isLegacy ? EARLIER_RELEASE : 'the code has changed, the file was altered, or --real-vrf differs.')
    const endsTooSoon = savedMs < replayedMs - MAX_QUIET_MS
    if (this.#hasPartialLine) lines.push(cutShort)
    else if (endsTooSoon) lines.push(`${CUT_SHORT}, unless a violation ended its run: ${ends}.`)
    return { lines, isAccepted: this.#isLegacy && !this.#hasPartialLine && !endsTooSoon }
  }

  #compareChains(): string[] {
    const saved = this.#saved
    const replayed = this.#replayed
    let shared = 0
    while (saved.finals.has(shared + 1) && saved.finals.get(shared + 1) === replayed.finals.get(shared + 1)) shared++
    if (shared === saved.finalHeight && shared === replayed.finalHeight)
      return [`the final chain is the same; last final block: ${saved.lastBlock}`]
    return [
      shared === 0 ? 'the final chains have no block in common' : `the final chains agree up to block #${shared}`,
      `  last final block in the file: ${saved.lastBlock}`,
      `  last final block now:         ${replayed.lastBlock}`
    ]
  }
}

function parseEvent(text: string): LogLine | null {
  try {
    const event = JSON.parse(text) as LogLine | null
    return typeof event?.t === 'number' ? event : null
  } catch {
    return null
  }
}

const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`
