/** Reads Moodle's Aiken format: a question, its lettered answers and a line "ANSWER: B". Answers are taken literally. */
import { letterOf } from './letterOf.ts'
import type { Reading, ReadQuestion } from './reading.ts'
import { readQuestion, tidied } from './textLines.ts'

const ANSWER = /^([A-Z])[.)] (.+)$/
const KEY = /^ANSWER: ?([A-Z])$/i

/** @returns null unless the whole text has this format */
export function readAiken(text: string): Reading | null {
  const results: ReadQuestion[] = []
  let open: (ReadQuestion & { answerLines: number[] }) | null = null
  for (const [i, line] of text.split('\n').map(tidied).entries()) {
    if (line === '') continue
    if (open === null) {
      open = { line: i + 1, text: readQuestion(line).text, options: [], answerLines: [], correct: null }
      continue
    }
    const [, letter, answer = ''] = ANSWER.exec(line) ?? []
    if (letter === letterOf(open.options.length)) {
      open.options.push(answer)
      open.answerLines.push(i + 1)
      continue
    }
    const key = KEY.exec(line)?.[1]?.toUpperCase()
    const correct = open.options.findIndex((_, position) => letterOf(position) === key)
    if (correct < 0) return null
    results.push({ ...open, correct })
    open = null
  }
  return open === null ? { results, skipped: [] } : null
}
