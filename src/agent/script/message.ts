/** What a running agent script reports to its author. */

export interface ScriptMessage {
  /**
   * - `log`: a line from `console.log` or one of its siblings.
   * - `note`: the decision's `note`, whenever it changes.
   * - `error`: an exception, an exceeded limit, an invalid decision or a rejected transaction. An
   *   error that repeats is reported the 1st, 10th and 100th time, and so on.
   */
  kind: 'log' | 'note' | 'error'
  /** The height for which the script was called. */
  height: number
  text: string
  /** The line of the script at which an error was thrown, if it is known. */
  line: number | null
}

export type ScriptListener = (message: ScriptMessage) => void

/** @param script the script's name, such as its path */
export function formatScriptMessage(script: string, { kind, height, text, line }: ScriptMessage): string {
  return `${script}${line === null ? '' : `, line ${line}`}, ${kind} at #${height}: ${text}`
}
