/** Reports a script's output and errors, without repeating the same error at every height. */
import type { ScriptListener } from '#agent/script/message'

/** The number of different errors that are counted separately. Further ones share one count. */
const MAX_DISTINCT_ERRORS = 32

export class ScriptReporter {
  readonly listener: ScriptListener
  readonly #errorCounts = new Map<string, number>()
  #lastNote = ''

  constructor(listener: ScriptListener) {
    this.listener = listener
  }

  output(height: number, lines: readonly string[]): void {
    for (const text of lines) this.listener({ kind: 'log', height, text, line: null })
  }

  note(height: number, text: string): void {
    if (text !== this.#lastNote && text !== '') this.listener({ kind: 'note', height, text, line: null })
    this.#lastNote = text
  }

  /** Errors count as the same if they differ only in numbers, such as heights, keys and amounts. */
  error(height: number, text: string, line: number | null): void {
    const own = `${line}/${text.replaceAll(/[\da-f]*\d[\da-f]*/g, '')}`
    const key = this.#errorCounts.has(own) || this.#errorCounts.size < MAX_DISTINCT_ERRORS ? own : ''
    const count = (this.#errorCounts.get(key) ?? 0) + 1
    this.#errorCounts.set(key, count)
    if (/^10*$/.test(String(count)))
      this.listener({ kind: 'error', height, text: count === 1 ? text : `${text} (${count} times so far)`, line })
  }

  stopped(height: number, text: string): void {
    this.listener({ kind: 'error', height, text, line: null })
  }
}
