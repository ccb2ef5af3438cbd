/** Decides which uncaught errors the user is told about. */

/** A message that the user has closed this often stays closed, so that a recurring error cannot block the page. */
const MAX_DISMISSALS = 3
/** The most closed messages that are remembered. The oldest goes first. */
const MAX_REMEMBERED = 50

/**
 * The page throws only `Error` objects. Browsers give none for ResizeObserver's notice, for another site's script, or
 * for a worker, whose failure its owner reports.
 * @param codeFolder the URL below which the page's scripts are
 */
export function isPagesFault(error: unknown, codeFolder: string): error is Error {
  if (!(error instanceof Error) || error.name === 'AbortError') return false
  const frames = (error.stack ?? '').replace(error.message, '')
  // The error of a browser's own function may name no script.
  return frames.includes(codeFolder) || !frames.includes('://')
}

export class Dismissals {
  #messages: string[] = []

  add(message: string): void {
    this.#messages = [...this.#messages, message].slice(-MAX_REMEMBERED)
  }

  silences(message: string): boolean {
    return this.#messages.filter(each => each === message).length >= MAX_DISMISSALS
  }
}
