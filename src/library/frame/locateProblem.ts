/** Finds the place in an application's file that an error's report is about. */
import { readSettings } from './frameSettings.ts'

interface LocatedProblem {
  text: string
  /** Both count from 1. */
  line: number | null
  column: number | null
}

const isStackFrame = (line: string): boolean => /^\s+at |^[^@]*@(about:|quorumble\.js|\[native|$)/.test(line)

/**
 * Separates an error's report from its stack, and finds the innermost place of the file there.
 * @param known the place to use if the stack has none, with 0 for what is unknown
 */
export function locateProblem(report: string, known = { line: 0, column: 0 }): LocatedProblem {
  const [, stackLine, stackColumn] = /about:srcdoc[^\s:]*:(\d+)(?::(\d+))?/.exec(report) ?? []
  const { line, column } = stackLine === undefined ? known : { line: Number(stackLine), column: Number(stackColumn) }
  const ownColumn = line === 1 ? column - readSettings().prefixLength : column
  const sentences = report.split('\n').filter(each => !isStackFrame(each))
  return { text: sentences.join(' ').trim(), line: line || null, column: ownColumn > 0 ? ownColumn : null }
}
