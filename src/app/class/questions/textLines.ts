/** Splits typed questions into lines, and recognises the numbers, bullets and marks on each line. */

export interface TextLine {
  /** The position in the text, from 1. */
  number: number
  indent: number
  /** Whether a blank line or a rule separates this line from the one before. */
  startsBlock: boolean
  /** The line with plain spaces, and without invisible characters. */
  text: string
}

/** What a line says if it is an answer. */
export interface AnswerLine {
  /** The whole line. */
  typed: string
  /** The line without its label, its bullet and all marks but an asterisk at the end. */
  text: string
  /** The bullet and the label as they were typed. */
  prefix: string
  /** Everything after the label, with any marks. It is null unless the line begins with a label. */
  afterLabel: string | null
  /** The letter or number before the answer, in lower case. */
  label: string | null
  hasBullet: boolean
  /** Asterisks at the start, of which the first may be a bullet. */
  leadingStars: number
  /** An asterisk at the end, which may belong to the answer, as in "char*". */
  endsInStar: boolean
  /** Whether the line has a mark that can only mean "correct". */
  isTicked: boolean
}

const LINE_BREAK = /\r\n|[\n\v\f\r\u0085\u2028\u2029]/
const INVISIBLE = /[\p{Cc}\u00ad\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069]/gu
const RULE = /^[-–—=_*~ ]{3,}$/
/** Word writes the bullets of its second level as the letter o and a tab. */
const WORD_BULLET = /^(\s*)o\t/
/** The space before each answer of "Why? a) One b) Two". */
const BEFORE_INLINE_ANSWER = /\s(?=\*?\(?[a-f]\)\s)/i
const INLINE_ANSWERS = /(?:^|\s)\*?\(?a\)\s.*\s\*?\(?b\)\s/i
/** A line within or before a lettered list only refers to letters, as in "Both (a) and (b) hold". */
const LATER_LETTER = /^\W*[b-f][.)]/i
const EARLY_LETTER = /^\W*[ab][.)]/i

export function linesOf(text: string): TextLine[] {
  const filled = text.split(LINE_BREAK).flatMap((raw, i) => {
    const tidy = tidied(raw.replace(WORD_BULLET, '$1• '))
    return tidy === '' || RULE.test(tidy) ? [] : { number: i + 1, indent: raw.search(/[^\s]/), text: tidy }
  })
  const gaps = filled.map(({ number }, i) => number - (filled[i - 1]?.number ?? -Infinity))
  // Text that is copied from a word processor may have a blank line after every line.
  const lineSpacing = gaps.reduce((least, gap) => Math.min(least, gap), Infinity)
  return filled.flatMap((line, i) => {
    const isInList = LATER_LETTER.test(line.text) || EARLY_LETTER.test(filled[i + 1]?.text ?? '')
    const isInline = !isInList && INLINE_ANSWERS.test(line.text)
    const parts = isInline ? line.text.split(BEFORE_INLINE_ANSWER) : [line.text]
    return parts.map((part, k) => ({ ...line, text: part, startsBlock: k === 0 && gaps[i]! > lineSpacing }))
  })
}

/** Changes some of the lines that `linesOf` has numbered, and keeps all line breaks. */
export function withLinesChanged(text: string, change: (line: string, number: number) => string): string {
  const linesAndBreaks = text.split(new RegExp(`(${LINE_BREAK.source})`))
  return linesAndBreaks.map((piece, i) => (i % 2 === 0 ? change(piece, i / 2 + 1) : piece)).join('')
}

export const tidied = (text: string): string =>
  text.replace(/\s/g, ' ').replace(INVISIBLE, '').replace(/ {2,}/g, ' ').trim()

/** Word pastes its bullets and ticks as characters of the Symbol and Wingdings fonts. */
const BULLET = /^(?:[•◦▪▫■‣⁃·○●➢\uf0a7\uf0b7\uf0d8] ?|[-–—+] |[-–—](?=\p{L}{2})|(?:\[ ?\]|\( \)|[☐□]) ?)/u
const LEADING_TICK = /^(?:[[(][x*✓✔][\])]|[✓✔✅☑☒\uf0fc]\ufe0f?|[[(]correct[\])]) ?/iu
/** Directly after a name, as in `a[x]`, the brackets are an index. */
const TRAILING_TICK =
  /(?:[✓✔✅☑\uf0fc]\ufe0f?|\[[✓✔]\]|\B\[x\]| \([x*✓✔]\)|[[(](?:correct|right)(?: answer)?[\])]\.?|(?:<-+|←| [-–—]) ?correct(?: answer)?)$/iu
/** Word corrects "(c)" to a copyright sign. */
const LETTER = /^(?:[([]?(\p{L}|[ivx]{2,3}|[IVX]{2,3})(?:[)\]）．]|[.:](?!\p{L}\.))|([A-F]) [-–—] |(©)) ?(?=\S)/u
/** The first letter of the Latin, Cyrillic, Greek, Hebrew and Arabic alphabets, and the Roman 1. */
const FIRST_LETTERS = new Set(['a', 'а', 'α', 'א', 'أ', 'i'])
const NUMBER = /^\(?(\d{1,3})(?:[)）．、]|[.:](?!\d)) ?(?=\S)/
/** Markdown's bold type. */
const BOLD = /^\*\*([^*]+)\*\*$/
/** A name such as the algorithm or the grade A*. */
const STARRED_NAME = /^\p{Lu}\*$/u

/** An instruction in brackets may follow the question mark. */
export const asks = (text: string): boolean => /[?？؟]["”’')*]*(?: \([^()]*\))?$/.test(text)
export const isFirstLetter = (label: string | null): boolean => FIRST_LETTERS.has(label ?? '')
/** Recognises a statement to which answers such as "i and ii" refer. */
export const isStatement = (line: string): boolean => /^\(?(?:i{1,3}|iv|vi{0,3})[.)] \S/i.test(line)
export const isNumber = (label: string | null): boolean => /^\d+$/.test(label ?? '')

/** @param followsLetter whether the answer before has a letter. Otherwise "L. Lamport" keeps its initial. */
export function readAnswer(line: string, followsLetter: boolean): AnswerLine {
  const answer: AnswerLine = {
    typed: line,
    text: line,
    prefix: '',
    afterLabel: null,
    label: null,
    hasBullet: false,
    leadingStars: 0,
    endsInStar: false,
    isTicked: false
  }
  const strip = (pattern: RegExp, kept = ''): boolean => {
    const rest = answer.text.replace(pattern, kept).trim()
    if (rest === answer.text || rest === '') return false
    answer.text = rest
    return true
  }
  const stripPrefix = (pattern: RegExp): boolean => {
    const [prefix = ''] = pattern.exec(answer.text) ?? []
    if (!strip(pattern)) return false
    answer.prefix += prefix
    return true
  }
  const stripLabel = (): boolean => {
    const [, letter, dashed, copyright] = LETTER.exec(answer.text) ?? []
    const label = copyright === undefined ? ((letter ?? dashed)?.toLowerCase() ?? null) : 'c'
    const isLetter = label !== null && (followsLetter || isFirstLetter(label))
    answer.label = isLetter ? label : (NUMBER.exec(answer.text)?.[1] ?? null)
    return stripPrefix(isLetter ? LETTER : NUMBER)
  }
  answer.isTicked = strip(TRAILING_TICK)
  // Each pass strips one mark, until none is left. Bullets count only before the label, and there is at most one label.
  for (;;) {
    const hasLabel = answer.label !== null
    if (strip(BOLD, '$1') || strip(LEADING_TICK)) answer.isTicked = true
    else if (strip(/^\*/)) answer.leadingStars++
    else if (hasLabel) {
      const hadEmptyBox = strip(/^\[ ?\]/)
      if (!hadEmptyBox) break
    } else if (stripPrefix(BULLET)) answer.hasBullet = true
    else if (!stripLabel()) break
  }
  answer.endsInStar = /[^*]\*+$/.test(answer.text) && !STARRED_NAME.test(answer.text)
  if (answer.label !== null && line.startsWith(answer.prefix)) answer.afterLabel = line.slice(answer.prefix.length)
  return answer
}

const QUESTION_WORD = /^(?:q(?:uestion)?\.? ?#?\d{1,3}(?:[.):]| [-–—] | |$)|q(?:uestion)? ?[.):]) ?/i

/** Returns the text of a question's first line, and whether a number or "Q:" announces it. */
export function readQuestion(line: string): { text: string; isAnnounced: boolean } {
  const plain = line.replace(/^#+ /, '').replace(/\*\*([^*]+)\*\*/g, '$1')
  const text = plain.replace(QUESTION_WORD.test(plain) ? QUESTION_WORD : NUMBER, '').replace(/^\d{1,3}[.)]$/, '')
  return { text, isAnnounced: text !== plain }
}

const ANSWER_KEY =
  /^(?:(?:the )?(?:(?:correct|right) )?(?:answer|ans\.?)(?: is)?|correct|solution) ?(?:[:=：]|[-–—] | (?=\(?[a-f][.)]?$)) ?(.+)/i

/** Returns what a line such as "Answer: B" names, or null if this is another line. */
export const readAnswerKey = (line: string): string | null =>
  ANSWER_KEY.exec(line.replaceAll('**', ''))?.[1]?.trim() ?? null
