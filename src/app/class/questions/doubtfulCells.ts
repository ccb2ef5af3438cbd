/**
 * Marks a cell that may not say what the teacher means, as in `[[formula]] =2*2`. The mark is part of the text, so it
 * survives a reload and the choice of columns, and the teacher removes it to accept the cell.
 */
import { DOUBTS, markOf } from '#shared/classroom/questionProblems'
import type { Doubt, QuestionProblem } from '#shared/classroom/questionProblems'
import { problem } from './reading.ts'

export const marked = (doubt: Doubt, text: string): string => (text.trim() === '' ? text : `${markOf(doubt)} ${text}`)

const without = (doubt: Doubt, text: string): string => text.replaceAll(markOf(doubt), '').trim()

/** For a cell that the class never sees, such as a heading or a key. */
export const unhidden = (cell: string): string => without('hidden', cell)

/** Such as #DIV/0! or #NAME?, in any language, and LibreOffice's Err:509. */
export const isErrorValue = (cell: string): boolean =>
  /^(?:#(?:N\/[AD]|NV|[¡¿]?[\p{Lu}/0]{3,}[!?])|Err:\d{3})$/u.test(cell)

/** Returns the problem of the first marked text, if there is one. */
export function doubtAmong(texts: readonly string[], line: number): QuestionProblem | undefined {
  for (const text of texts) {
    const doubt = DOUBTS.find(each => text.includes(markOf(each)))
    if (doubt !== undefined) return problem(`cell-${doubt}`, line, without(doubt, text))
  }
  return undefined
}
