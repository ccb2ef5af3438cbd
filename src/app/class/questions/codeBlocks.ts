/** Finds the code in a question, which must keep its lines and must not be taken for answers. */
import { withCode } from '#shared/classroom/questionParts'
import { isProblem, problem } from './reading.ts'
import type { Reading, ReadQuestion } from './reading.ts'
import { asks, isStatement, readAnswer, readAnswerKey, readQuestion, tidied } from './textLines.ts'

/** The lines of a text from `start` up to `end`, which is excluded. */
interface CodeBlock {
  start: number
  end: number
  code: string
}

const FENCE = /^\s*(`{3,}|~{3,})\s*[\w+#-]*\s*$/
const INDENTED = /^(?: {4}|\t)/
/** An assignment, a call, a comment, or the end of a statement. */
const SIGN_OF_CODE = /[;{}]\s*$|[\w\])] ?[-+*/:]?= ?\S|\w\(.*\)|^\s*\/\/|^\s*(?:if|for|while|def|else)\b.*:\s*$/
const ANNOUNCES_CODE = /^consider\b|\b(?:this|following) (?:\w+ )?(?:(?:pseudo-?)?code|program|algorithm|log|trace):$/i
const UNSAFE = /[^\P{Cc}\n]|\p{Bidi_Control}/gu

const isBlank = (line: string): boolean => line.trim() === ''
const leadsOn = (line: string): boolean => asks(tidied(line)) || line.trimEnd().endsWith(':')

function isListed(line: string): boolean {
  const { label, hasBullet, isTicked, leadingStars } = readAnswer(tidied(line), false)
  return label !== null || hasBullet || isTicked || leadingStars > 0
}

/** Removes the blank lines around the code, and the indent that all of its lines share. */
export function tidiedCode(lines: readonly string[]): string {
  const spaced = lines.map(line => line.replaceAll('\t', '    ').replace(/\s/g, ' ').replace(UNSAFE, '').trimEnd())
  const indent = spaced.reduce((least, line) => (line === '' ? least : Math.min(least, line.search(/\S/))), Infinity)
  return spaced
    .map(line => line.slice(indent))
    .join('\n')
    .replace(/^\n+/, '')
    .trimEnd()
}

function fencedAt(lines: readonly string[], start: number): CodeBlock | null {
  const fence = FENCE.exec(lines[start] ?? '')?.[1]
  if (fence === undefined) return null
  for (let end = start + 1; end < Math.min(lines.length, start + MAX_SEARCHED_LINES); end++)
    if (lines[end]?.trim() === fence) return { start, end: end + 1, code: tidiedCode(lines.slice(start + 1, end)) }
  return null
}

/** Code is never this long, and the limit keeps a text full of stray fences quick to read. */
const MAX_SEARCHED_LINES = 100

/** Without fences, code is indented or has the signs of code, and stands directly below the sentence that leads to it. */
function unfencedAt(lines: readonly string[], start: number): CodeBlock | null {
  const first = lines[start] ?? ''
  const isIndented = INDENTED.test(first)
  if (isBlank(first) || isListed(first) || !(isIndented || SIGN_OF_CODE.test(first))) return null
  const belongs = (line: string): boolean =>
    isIndented ? isBlank(line) || INDENTED.test(line) : !isBlank(line) && !asks(tidied(line))
  const rest = lines.slice(start, start + MAX_SEARCHED_LINES)
  const beginsAnswers = (line: string): boolean => (isIndented ? /^\s*\*?\(?a[.)]/i.test(line) : isListed(line))
  const length = rest.findIndex(line => !belongs(line) || beginsAnswers(line) || FENCE.test(line))
  const run = length < 0 ? rest : rest.slice(0, length)
  const filled = run.filter(line => !isBlank(line))
  const signs = filled.filter(line => SIGN_OF_CODE.test(line)).length
  const isCode = isIndented
    ? filled.length > 0 && (signs > 0 || filled.length > 1) && !asks(tidied(filled.at(-1) ?? ''))
    : signs > 1
  return isCode ? { start, end: start + run.length, code: tidiedCode(run) } : null
}

/** @param mayBeCode decides about a block without fences */
function codeBlocksOf(
  lines: readonly string[],
  mayBeCode: (block: CodeBlock, lineAbove: string) => boolean
): CodeBlock[] {
  const blocks: CodeBlock[] = []
  let lineAbove = ''
  for (let at = 0; at < lines.length;) {
    const unfenced = leadsOn(lineAbove) || lineAbove.endsWith('.') ? unfencedAt(lines, at) : null
    const block = fencedAt(lines, at) ?? (unfenced !== null && mayBeCode(unfenced, lineAbove) ? unfenced : null)
    if (block !== null) blocks.push(block)
    if (block !== null || !isBlank(lines[at]!)) lineAbove = block === null ? lines[at]!.trim() : ''
    at = block?.end ?? at + 1
  }
  return blocks
}

const joinedCode = (codes: readonly string[]): string | null => codes.filter(code => code !== '').join('\n\n') || null

/** Tidies a text that is all one question, such as a cell. Only code and numbered statements keep their lines. */
export function questionTextOf(text: string, otherCode: readonly string[] = []): string {
  const lines = text.split('\n')
  const blocks = codeBlocksOf(lines, () => true)
  const proseLines = lines.filter((_, at) => !blocks.some(({ start, end }) => start <= at && at < end)).map(tidied)
  const prose = proseLines
    .filter(line => line !== '')
    .map((line, i) => (i === 0 ? '' : isStatement(line) ? '\n' : ' ') + line)
  return withCode(prose.join(''), joinedCode([...blocks.map(({ code }) => code), ...otherCode]))
}

/** Whether a line has the mark of a correct answer, which `*p = 1` and `*p++;` only resemble. */
function marksAnswer(line: string): boolean {
  const { isTicked, leadingStars } = readAnswer(tidied(line), false)
  const resemblesMark = /^\s*\*+[\w(].*=|;\s*$/.test(line)
  return readAnswerKey(tidied(line)) !== null || (!resemblesMark && (isTicked || leadingStars > 0))
}

/** Lines between a colon and a question are either that question's code, or the answers to the line with the colon. */
function isCodeOfQuestionBelow(code: string, above: string, below: string): boolean {
  if (!above.endsWith(':') || !asks(below)) return false
  const lines = code.split('\n')
  const areTwoQuestions = readQuestion(above).isAnnounced && readQuestion(below).isAnnounced
  const hasMark = !code.includes('/*') && lines.some(marksAnswer)
  if (areTwoQuestions || hasMark) return false
  return ANNOUNCES_CODE.test(above) || lines.some(line => SIGN_OF_CODE.test(line))
}

/** Reads a text of several questions without its code, and then gives each block to the question that it stands in. */
export function readAroundCode(text: string, read: (withoutCode: string) => Reading): Reading {
  const lines = text.split('\n')
  const nextFilled = (from: number): number => {
    while (from < lines.length && isBlank(lines[from]!)) from++
    return from
  }
  // Plain answers may be indented or look like code too, so a list or a question must follow.
  const blocks = codeBlocksOf(lines, ({ end, code }, lineAbove) => {
    const below = lines[nextFilled(end)] ?? ''
    const isBelowAnswer = isListed(lineAbove) && !/^\W*\d/.test(lineAbove)
    const startsAnswers =
      isListed(below) && !/^\W*\d/.test(below) && !(/^\s*\*/.test(below) && !/^\W*a[.)]/i.test(below))
    return !isBelowAnswer && (startsAnswers || isCodeOfQuestionBelow(code, lineAbove, tidied(below)))
  })
  if (blocks.length === 0) return read(text)

  const isRemoved = lines.map(() => false)
  for (const { start, end } of blocks) {
    let from = start
    while (from > 0 && isBlank(lines[from - 1]!)) from--
    isRemoved.fill(true, leadsOn(lines[from - 1] ?? '') ? from : start, nextFilled(end))
  }
  const numbers = lines.flatMap((_, at) => (isRemoved[at] ? [] : at + 1))
  const original = (line: number): number => numbers[line - 1] ?? line
  const reading = read(numbers.map(number => lines[number - 1]).join('\n'))
  const results = reading.results.map(result => ({
    ...result,
    line: original(result.line),
    ...(!isProblem(result) && { answerLines: result.answerLines?.map(original) })
  }))
  const keyChoices = reading.keyChoices?.map(choice => {
    const whole = [...lines]
    for (const [at, line] of choice.text.split('\n').entries()) whole[original(at + 1) - 1] = line
    return { ...choice, text: whole.join('\n') }
  })
  return {
    results: withBlocks(results, blocks, nextFilled),
    skipped: reading.skipped.map(original),
    ...(keyChoices && { keyChoices })
  }
}

/** Code belongs to the question above it, unless its answers have begun. It may also stand first in the next question. */
function withBlocks(
  results: Reading['results'],
  blocks: CodeBlock[],
  nextFilled: (from: number) => number
): Reading['results'] {
  const all = [...results]
  for (const { start, end, code } of blocks) {
    const above = all.findLastIndex(({ line }) => line <= start)
    const isBeforeAnswers = (result?: Reading['results'][number]): boolean =>
      result !== undefined && (isProblem(result) || (result.answerLines?.[0] ?? Infinity) > start)
    const opensNext = all[above + 1]?.line === nextFilled(end) + 1
    const at = opensNext ? above + 1 : above
    const owner = all[at]
    if (owner === undefined) all.unshift(problem('code-in-answer', start + 1))
    else if (isProblem(owner)) continue
    else
      all[at] =
        opensNext || isBeforeAnswers(owner)
          ? withMoreCode(owner, code)
          : problem('code-in-answer', start + 1, owner.text)
  }
  return all
}

const withMoreCode = (question: ReadQuestion, code: string): ReadQuestion => ({
  ...question,
  text: questionTextOf(question.text, [code])
})
