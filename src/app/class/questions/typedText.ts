/** Reads questions as people type them, with any numbers, letters, bullets and marks. */
import { letterOf } from './letterOf.ts'
import { draftsOf } from './questionDrafts.ts'
import type { Draft } from './questionDrafts.ts'
import { problem } from './reading.ts'
import type { QuestionProblem } from '#shared/classroom/questionProblems'
import type { KeyChoice, Reading, ReadQuestion } from './reading.ts'
import { mayBePointer, mayEndInCode } from './starsInCode.ts'
import { isNumber, linesOf, readAnswer, withLinesChanged } from './textLines.ts'

type Answer = Draft['answers'][number]

/** The heading of a list of all correct answers, which would otherwise pass for a question. */
const KEY_HEADING = /^(?:(?:answer )?key|(?:correct |right )?answers|solutions)(?::|$)/i
const SEVERAL_LETTERS = /^[a-f](?:(?:[,;&/+ ]|and)+[a-f])+\.?$/i
/** Three cells with tabs between them. A short first cell is a list's number or letter instead. */
const SPREADSHEET_ROW = /^(?!.*\b[a-f][.)]\s)[^\t]{5,}\t+[^\t]+\t+\S/i

export function readTypedText(text: string): Reading {
  const strayRow = text.split('\n').findIndex(line => SPREADSHEET_ROW.test(line.trim()))
  if (strayRow >= 0) return { results: [problem('mixed-formats', strayRow + 1)], skipped: [] }

  const { drafts, remarks } = draftsOf(linesOf(text))
  const lastQuestion = drafts.findLastIndex(({ answers }) => answers.length > 0)
  const isHeading = (draft: Draft, i: number): boolean => {
    if (draft.isCertain || draft.key !== undefined || i >= lastQuestion) return false
    // Plain lines above the numbered questions are a title block, such as a course, a term and a lecturer.
    const isTitleBlock = i === 0 && drafts[1]?.isAnnounced === true && draft.answers.every(isPlain)
    return draft.answers.length === 0 || isTitleBlock
  }
  const headingLines = drafts.filter(isHeading).flatMap(draft => [draft, ...draft.answers].map(({ line }) => line))
  const habits = habitsOf(drafts)
  const keyChoices = keyChoicesOf(text, [...habits.unclearKeys])
  return {
    results: drafts.filter((draft, i) => !isHeading(draft, i)).map(draft => readDraft(draft, habits)),
    skipped: [...remarks, ...headingLines],
    ...(keyChoices.length > 0 && { keyChoices })
  }
}

const comparable = (text: string): string => text.toLowerCase().replace(/^["“‘'(]|["”’').]+$|\*$/g, '')
const isPlain = ({ text, typed, endsInStar }: Answer): boolean => text === typed && !endsInStar

/** What the whole text says about the marks of each question. */
interface Habits {
  /** The questions whose key is a number that may count from 0 or from 1. */
  unclearKeys: ReadonlySet<Draft>
  /** Most questions are marked in another way than by an asterisk at the end. */
  marksOtherwise: boolean
}

/** The asterisk of `*p` beside `&p` says nothing about how the teacher marks answers. */
function isClearlyMarked(answers: Answer[]): boolean {
  const texts = answers.map(({ text }) => text.replace(/ ?\*+$/, ''))
  const hasPointer = answers.some(
    ({ leadingStars }, i) =>
      leadingStars > 0 &&
      mayBePointer(
        `*${texts[i]}`,
        texts.filter((_, other) => other !== i)
      )
  )
  return !hasPointer && readMarks(answers, false).marked.length > 0
}

function habitsOf(drafts: readonly Draft[]): Habits {
  const starred = drafts.filter(({ answers, key }) => key === undefined && finalStarsOf(answers).length > 0)
  const marked = drafts.filter(({ answers, key }) => key !== undefined || isClearlyMarked(answers))
  return {
    unclearKeys: new Set(withUnclearKeys(drafts)),
    marksOtherwise: marked.length > 2 * starred.length
  }
}

const keyNumberOf = ({ key }: Draft): number => Number(/^\d+$/.exec(comparable(key?.text ?? ''))?.[0])

function withUnclearKeys(drafts: readonly Draft[]): Draft[] {
  const numbered = drafts.filter(draft => {
    const number = keyNumberOf(draft)
    const isAnswerText = draft.answers.some(({ text }) => comparable(text) === String(number))
    return draft.answers.length > 1 && number <= draft.answers.length && !isAnswerText
  })
  if (numbered.some(draft => keyNumberOf(draft) === 0)) return numbered
  // Without a 0, a number before an answer says what the key means, and a key for the last answer must count from 1.
  const positions = numbered.filter(
    ({ answers }) => !answers.some(({ label, text }) => isNumber(label) || /^\d/.test(text))
  )
  return positions.some(draft => keyNumberOf(draft) === draft.answers.length) ? [] : positions
}

function keyChoicesOf(text: string, unclear: readonly Draft[]): KeyChoice[] {
  const byLine = new Map(unclear.map(draft => [draft.key?.line, draft]))
  function countedFrom(first: number): string {
    return withLinesChanged(text, (line, number) => {
      const draft = byLine.get(number)
      const name = draft && nameOfAnswer(keyNumberOf(draft) - first, withSignsKept(draft.answers))
      return name === undefined ? line : line.replace(/\d+/, () => name)
    })
  }
  if (unclear.length === 0) return []
  const choices: KeyChoice[] = [
    { meaning: 'from-0', text: countedFrom(0) },
    { meaning: 'from-1', text: countedFrom(1) }
  ]
  return choices.filter(choice => choice.text !== text)
}

/** Returns a key for an answer. That is its letter, unless the letter is another answer's text. */
function nameOfAnswer(position: number, answers: Answer[]): string | undefined {
  const answer = answers[position]
  return answer && [letterOf(position), answer.text].find(name => answerNamed(name, answers) === position)
}

/** Returns the answers that only an asterisk at their end marks. */
function finalStarsOf(answers: Answer[]): Answer[] {
  const byOtherMarks = readMarks(answers, true).marked
  return byOtherMarks.length > 0 ? [] : answers.filter(({ endsInStar }) => endsInStar)
}

/** Returns an answer whose asterisk may be part of its text, in a question without a key. */
function withUnclearStar(answers: Answer[], { marksOtherwise }: Habits): Answer | undefined {
  const typed = answers.map(({ afterLabel, typed: line }) => afterLabel ?? line)
  return (
    finalStarsOf(answers).find(({ text }) => marksOtherwise || mayEndInCode(text)) ??
    answers.find((_, i) => mayBePointer(typed[i]!, typed))
  )
}

function readDraft(draft: Draft, habits: Habits): ReadQuestion | QuestionProblem {
  const { key, line, text } = draft
  if (isListOfKeys(draft)) return problem('separate-key', line)
  const answers = withSignsKept(draft.answers)
  const question = { line, text, answerLines: answers.map(answer => answer.line) }
  const { options, marked } = readMarks(answers, key !== undefined)
  const unclear = key === undefined ? withUnclearStar(answers, habits) : undefined
  if (unclear !== undefined) return problem('unclear-star', unclear.line, unclear.afterLabel ?? unclear.typed)
  if (key === undefined || answers.length < 2)
    return marked.length > 1
      ? problem('several-correct', line, text)
      : { ...question, options, correct: marked[0] ?? null, hasFinalStar: finalStarsOf(answers).length > 0 }

  const isAnswerText = options.includes(key.text)
  if (SEVERAL_LETTERS.test(key.text) && !isAnswerText) return problem('several-correct', key.line, text)
  const correct = answerNamed(key.text, answers)
  if (habits.unclearKeys.has(draft)) return problem('unknown-key', line, key.text)
  if (correct < 0) return problem('unknown-key', key.line, key.text)
  // The key is the only mark that is needed, so whatever follows an answer's letter is its text, as in "a) *ptr".
  const literal = answers.map(({ afterLabel }) => afterLabel)
  if (literal.every(option => option !== null)) return { ...question, options: literal, correct }
  const unbulleted = answers.map(({ typed, prefix }) => typed.replace(prefix, ''))
  const pointer = unbulleted.findIndex(answer => mayBePointer(answer, unbulleted))
  if (pointer >= 0) return problem('unclear-star', answers[pointer]!.line, unbulleted[pointer])
  const isContradicted = marked.some(position => position !== correct)
  return isContradicted ? problem('several-correct', line, text) : { ...question, options, correct }
}

/** Recognises "1. B", "2. A" and so on, under a heading in any language. */
function isListOfKeys({ answers, isCertain, text }: Draft): boolean {
  const isKey = (answer: Answer): boolean => isNumber(answer.label) && /^[a-f]\)?$/i.test(answer.text)
  return KEY_HEADING.test(text) || (!isCertain && answers.length > 1 && answers.every(isKey))
}

/** A list has the same kind of label or bullet on every answer. Otherwise it is text, as in "I. Newton" or "+ 1". */
function withSignsKept(answers: Answer[]): Answer[] {
  const labelled = answers.filter(({ label }) => label !== null).length
  const signs = new Set(answers.map(({ prefix }) => prefix.trim()))
  const hasBothSigns = signs.has('+') && signs.has('-')
  const allHaveBullets = answers.every(({ hasBullet }) => hasBullet)
  return answers.map(answer => {
    const isLoneLabel = answer.label !== null && labelled === 1
    const isMinus = answer.prefix === '-' && !allHaveBullets
    return isLoneLabel || isMinus || hasBothSigns ? { ...answer, text: answer.prefix + answer.text } : answer
  })
}

/** @returns the answers without their marks, and the positions of the marked ones */
function readMarks(answers: Answer[], hasKey: boolean): { options: string[]; marked: number[] } {
  const bulletStars = answers.every(({ leadingStars }) => leadingStars > 0) ? 1 : 0
  const startsWithStar = (answer: Answer): boolean => answer.leadingStars > bulletStars
  const hasClearMark = (answer: Answer): boolean => answer.isTicked || startsWithStar(answer)
  const isAnyMarked = answers.some(hasClearMark)
  // Beside another kind of mark, an asterisk at the end belongs to its answer, unless it closes one as in "*Five*".
  const endsWithMark = (answer: Answer): boolean =>
    answer.endsInStar && !hasKey && (startsWithStar(answer) ? !mayEndInCode(answer.text) : !isAnyMarked)
  function textOf(answer: Answer): string {
    if (endsWithMark(answer)) return answer.text.replace(/ ?\*+$/, '')
    // In "* *.log", the first asterisk is the mark unless it is a bullet, and the second is then code.
    const startsWithCode = bulletStars === 0 && answer.typed.endsWith(`* *${answer.text}`)
    return startsWithCode ? `*${answer.text}` : answer.text
  }
  return {
    options: answers.map(textOf),
    marked: answers.flatMap((answer, i) => (hasClearMark(answer) || endsWithMark(answer) ? i : []))
  }
}

/** Returns the position of the answer that a key names by letter, number or text, or -1. */
function answerNamed(key: string, answers: Answer[]): number {
  const name = comparable(key)
  const byLabel = answers.findIndex(({ label }) => label === name)
  const byText = answers.findIndex(({ text }) => comparable(text) === name)
  if (isNumber(name) && byLabel >= 0 && byText >= 0 && byLabel !== byText) return -1
  if (byLabel >= 0 || byText >= 0) return byLabel >= 0 ? byLabel : byText
  // The key repeats the whole answer, or adds a reason after its letter.
  const repeated = readAnswer(key, true).label ?? /^(\p{L})(?: \(|, )/u.exec(name)?.[1]
  if (repeated !== undefined) return answers.findIndex(({ label }) => label === repeated)
  // Among answers that are numbers, a number that matches none is a mistake and not a position.
  const isPosition = isNumber(name) && !answers.some(({ text }) => /^\d/.test(text))
  return answers.findIndex((_, i) => (isPosition ? i + 1 === Number(name) : letterOf(i).toLowerCase() === name))
}
