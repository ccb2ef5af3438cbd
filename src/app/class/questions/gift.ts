/** Reads the multiple-choice, missing-word and true-or-false questions of Moodle's GIFT format, as `question/format/gift/format.php` does. */
import { decodeHTML } from 'entities/decode'
import { questionTextOf, tidiedCode } from './codeBlocks.ts'
import { raisedText } from './raisedText.ts'
import { problem } from './reading.ts'
import type { QuestionProblem } from '#shared/classroom/questionProblems'
import type { Reading, ReadQuestion } from './reading.ts'
import { tidied } from './textLines.ts'

/** The start of a list of answers, or a question's title. No other format has either. */
const SIGN_OF_GIFT = /\{\s*(?:[=~#]|(?:T|F|TRUE|FALSE)\s*[#}])|^::.+::/m
/** Code in a typed question may have those signs too. */
const FENCED = /^(```|~~~)[^]*?^\1/gm
const COMMENT = /^\s*(?:\/\/|\$CATEGORY:)/
const TITLE = /^\s*::.*?::/s
const TEXT_FORMAT = /^\s*\[(html|moodle|plain|markdown)\]/
const QUESTION = /^([^{}]*)\{([^{}]*)\}([^{}]*)$/
const TRUTH = /^\s*(T|F|TRUE|FALSE)\s*(?:#|$)/
/** The sign, an optional share of the points, the text, and optional feedback. The `#` of "C#" begins no feedback. */
const ANSWER = /^([=~])\s*(?:%(-?[\d.]+)%)?([^#]*(?:#\s*$)?)/
/** The tags whose removal does not change what a text means. */
const PLAIN_TAG = /<\/?(?:(p|br|div)|span|b|strong|i|em|u|code|tt|font|a|pre)(?:\s[^<>]*|\/)?>/gi
const RAISED = /<su([pb])>([^<>]*)<\/su[pb]>/gi
const PREFORMATTED = /<pre(?:\s[^<>]*)?>([^]*?)(?:<\/pre>|$)/gi
/** Moodle's default format shows HTML too. Without one of these tags, "a<b" and "List<T>" are meant as text. */
const SIGN_OF_HTML = /<(?:br\s*\/?>|img\s|\/(?:p|pre|code|tt|b|i|em|strong|span|sub|sup|a)>)|&(?:\w+|#\w+);/i
const TRUE_OR_FALSE = ['True', 'False']
const BLANK = '_____'

/**
 * While a question is taken apart, each escaped sign is replaced by one of Unicode's noncharacters, which no text
 * contains.
 */
const ESCAPABLE = '~=#{}:\\n'
/** The first of the noncharacters that stand for the escaped signs. */
const FIRST_STAND_IN = 0xfdd0

const hideEscapes = (text: string): string =>
  text.replace(/\\([~=#{}:\\n])/g, (_, sign: string) => String.fromCharCode(FIRST_STAND_IN + ESCAPABLE.indexOf(sign)))

const showEscapes = (text: string): string =>
  text.replace(/[\ufdd0-\ufdd7]/g, standIn => {
    const sign = ESCAPABLE.charAt(standIn.charCodeAt(0) - FIRST_STAND_IN)
    return sign === 'n' ? '\n' : sign
  })

interface Block {
  line: number
  text: string
}

/** @returns null if the text has another format */
export function readGift(text: string): Reading | null {
  return SIGN_OF_GIFT.test(text.replace(FENCED, ''))
    ? { results: blocksOf(hideEscapes(text)).map(readBlock), skipped: [] }
    : null
}

/** Blank lines separate the questions. */
function blocksOf(text: string): Block[] {
  const blocks: Block[] = []
  let open: Block | null = null
  for (const [i, line] of text.split('\n').entries()) {
    if (COMMENT.test(line)) continue
    if (line.trim() === '') open = null
    else if (open !== null) open.text += `\n${line}`
    else {
      open = { line: i + 1, text: line }
      blocks.push(open)
    }
  }
  return blocks
}

function readBlock({ line, text: block }: Block): ReadQuestion | QuestionProblem {
  const untitled = block.replace(TITLE, '')
  const format = TEXT_FORMAT.exec(untitled)?.[1] ?? 'moodle'
  const plain = (part: string): string => tidied(textOf(part, format))
  const [, before = '', inBraces, after = ''] = QUESTION.exec(untitled) ?? []
  if (inBraces === undefined) return problem(/[{}]/.test(untitled) ? 'gift-syntax' : 'gift-type', line, plain(untitled))
  const stem = plain(after) === '' ? before : before + BLANK + after
  const text = stemOf(stem, format)
  const truth = TRUTH.exec(inBraces)?.[1]
  const items = truth === undefined ? itemsOf(inBraces) : []
  const isChoice = items.some(item => item.startsWith('~')) && items.every(item => ANSWER.test(item))
  if (truth === undefined && !isChoice) return problem('gift-type', line, text)

  const answers = items.map(item => {
    const [, sign, share, answer = ''] = ANSWER.exec(item) ?? []
    return { answer, percent: share === undefined ? (sign === '=' ? 100 : 0) : Number(share) }
  })
  // Feedback is left out, so its markup does not matter.
  const hasOtherMarkup = (part: string): boolean =>
    isHtml(part, format) && /<[a-z]/i.test(part.replace(RAISED, '').replace(PLAIN_TAG, ''))
  if ([stem, ...answers.map(({ answer }) => answer)].some(hasOtherMarkup)) return problem('gift-markup', line, text)
  if (truth !== undefined) return { line, text, options: [...TRUE_OR_FALSE], correct: truth.startsWith('T') ? 0 : 1 }

  const options = answers.map(({ answer }) => plain(answer))
  if (options.includes('')) return problem('gift-syntax', line, text)
  const hasLinesOfCode = ({ answer }: { answer: string }): boolean =>
    splitCode(answer, format).codes.some(code => code.includes('\n'))
  if (answers.some(hasLinesOfCode)) return problem('code-in-answer', line, text)
  // Beside an answer with full marks, partial credit does not make another one correct.
  const least = answers.some(({ percent }) => percent >= 100) ? 100 : Number.MIN_VALUE
  const [correct = null, other] = answers.flatMap(({ percent }, i) => (percent >= least ? i : []))
  return other === undefined ? { line, text, options, correct } : problem('several-correct', line, text)
}

/**
 * Every `~` and `=` begins an answer, wherever the lines end. People often forget to escape the `=` of "n = 3f", so
 * that is text if the correct answer has a line of its own.
 */
function itemsOf(inBraces: string): string[] {
  const answers = inBraces.replace(/####[^]*/, '').trim()
  const isOnOwnLine = /\n\s*[=~]/.test(answers) && /^\s*=/m.test(answers)
  return answers.split(isOnOwnLine ? /(?=~)|(?==)(?<=\n[ \t]*)|(?<=\s)(?==[^\s=])/ : /(?=[=~])/)
}

function isHtml(part: string, questionFormat: string): boolean {
  const format = TEXT_FORMAT.exec(part)?.[1] ?? questionFormat
  return format === 'html' || (format === 'moodle' && SIGN_OF_HTML.test(part))
}

const withoutTags = (html: string): string =>
  decodeHTML(
    html
      .replace(RAISED, (_, kind: string, text: string) => raisedText(text, /p/i.test(kind)))
      .replace(PLAIN_TAG, (_, lineBreak?: string) => (lineBreak === undefined ? '' : '\n'))
  )

/** Returns the text with its line breaks. */
function textOf(part: string, format: string): string {
  const text = showEscapes(part.replace(TEXT_FORMAT, ''))
  return isHtml(part, format) ? withoutTags(text) : text
}

function splitCode(part: string, format: string): { prose: string; codes: string[] } {
  if (!isHtml(part, format)) return { prose: textOf(part, format), codes: [] }
  const html = showEscapes(part.replace(TEXT_FORMAT, ''))
  const codes = [...html.matchAll(PREFORMATTED)].map(([, code = '']) => tidiedCode(withoutTags(code).split('\n')))
  return { prose: withoutTags(html.replace(PREFORMATTED, '\n')), codes }
}

function stemOf(stem: string, format: string): string {
  const { prose, codes } = splitCode(stem, format)
  return questionTextOf(prose, codes)
}
