/**
 * Holds a node's most recent log lines for the Node screen. Lines must not contain keys or
 * payloads.
 */
/** The number of lines retained, which covers about ten minutes in a busy room. */
const MAX_LOG_LINES = 500

export interface LogLine {
  at: number
  level: 'info' | 'warn' | 'error'
  scope: string
  text: string
}

export class LogBuffer {
  readonly #lines: LogLine[] = []

  add(at: number, level: LogLine['level'], scope: string, text: string): void {
    this.#lines.push({ at, level, scope, text })
    if (this.#lines.length > MAX_LOG_LINES) this.#lines.shift()
  }

  lines(): LogLine[] {
    return [...this.#lines]
  }
}
