/** Reads the multiple-choice, missing-word and true-or-false questions of Moodle's GIFT format. */
import { problem } from './reading'
import type { QuestionProblem, Reading, ReadQuestion } from './reading'
import { tidied } from './textLines'

/** The start of a list of answers, or a question's title. No other format has either. */
const SIGN_OF_GIFT = /\{\s*(?:[=~#]|(?:T|F|TRUE|FALSE)\s*[#}])|^::.+::/m
const COMMENT = /^\s*(?:\/\/|\$CATEGORY:)/
const TITLE = /^\s*::.*?::/s
const TEXT_FORMAT = /^\s*\[(html|moodle|plain|markdown)\]/
const QUESTION = /^([^{}]*)\{([^{}]*)\}([^{}]*)$/
const TRUTH = /^\s*(T|F|TRUE|FALSE)\s*(?:#|$)/
/** The sign, an optional share of the points, the text, and optional feedback. The `#` of "C#" begins no feedback. */
const ANSWER = /^([=~])\s*(?:%(-?[\d.]+)%)?([^#]*(?:#\s*$)?)/
/** The tags whose removal does not change what a text means. */
const PLAIN_TAG = /<\/?(?:(p|br|div)|span|b|strong|i|em|u|code)(?:\s[^<>]*|\/)?>/gi
const ENTITIES: Record<string, string> = { '&lt;': '<', '&gt;': '>', '&amp;': '&', '&quot;': '"', '&nbsp;': ' ' }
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
    return sign === 'n' ? ' ' : sign
  })

interface Block {
  line: number
  text: string
}

/** @returns null if the text has another format */
export function readGift(text: string): Reading | null {
  return SIGN_OF_GIFT.test(text) ? { results: blocksOf(hideEscapes(text)).map(readBlock), skipped: [] } : null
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
  const isHtml = TEXT_FORMAT.exec(untitled)?.[1] === 'html'
  const plain = (part: string): string => plainText(part, isHtml)
  const [, before = '', inBraces, after = ''] = QUESTION.exec(untitled) ?? []
  if (inBraces === undefined) return problem('gift-syntax', line, plain(untitled))
  const text = plain(plain(after) === '' ? before : before + BLANK + after)
  const hasOtherMarkup = isHtml && /<[a-z]/i.test(untitled.replace(PLAIN_TAG, ''))
  if (hasOtherMarkup) return problem('gift-markup', line, text)

  const truth = TRUTH.exec(inBraces)?.[1]
  if (truth !== undefined) return { line, text, options: [...TRUE_OR_FALSE], correct: truth.startsWith('T') ? 0 : 1 }
  const items = itemsOf(inBraces)
  const isChoice = items.some(item => item.startsWith('~')) && items.every(item => ANSWER.test(item))
  if (!isChoice) return problem('gift-type', line, text)

  const answers = items.map(item => {
    const [, sign, share, answer = ''] = ANSWER.exec(item) ?? []
    return { option: plain(answer), earnsPoints: sign === '=' || Number(share) > 0 }
  })
  const options = answers.map(({ option }) => option)
  if (options.includes('')) return problem('gift-syntax', line, text)
  const [correct = null, other] = answers.flatMap(({ earnsPoints }, i) => (earnsPoints ? i : []))
  return other === undefined ? { line, text, options, correct } : problem('several-correct', line, text)
}

/** If each answer has a line, a sign within one is text, as in "~n = 3f". People often forget to escape it. */
function itemsOf(inBraces: string): string[] {
  const withoutGeneralFeedback = inBraces.replace(/####[^]*/, '').trim()
  const lines = withoutGeneralFeedback.split(/\n\s*(?=[=~])/)
  return lines.length > 1 ? lines : withoutGeneralFeedback.split(/(?=[=~])/)
}

function plainText(part: string, isHtml: boolean): string {
  const text = showEscapes(part.replace(TEXT_FORMAT, ''))
  const ownFormat = TEXT_FORMAT.exec(part)?.[1]
  const hasTags = ownFormat === undefined ? isHtml : ownFormat === 'html'
  if (!hasTags) return tidied(text)
  const withoutTags = text.replace(PLAIN_TAG, (_, lineBreak?: string) => (lineBreak === undefined ? '' : ' '))
  const decode = (entity: string, code?: string): string =>
    code === undefined ? (ENTITIES[entity] ?? entity) : String.fromCodePoint(Number(code))
  return tidied(withoutTags.replace(/&(?:\w+|#(\d{1,6}));/g, decode))
}
