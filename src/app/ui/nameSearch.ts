/** Finds students by a part of their name, typed on a keyboard that may lack its letters. */

/** Accents of Latin, Greek and Cyrillic letters, and the vowel signs that Hebrew and Arabic usually omit. */
const OPTIONAL_MARKS =
  /[\u0300-\u036f]|[\u0591-\u05c7]|[\u064b-\u065f]|\u0670|\u0640|\p{Default_Ignorable_Code_Point}/gu
/** Letters that Unicode does not decompose, and variants of one letter, with what is typed for them. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  þ: 'th',
  ħ: 'h',
  ı: 'i',
  ς: 'σ',
  ی: 'ي',
  ى: 'ي',
  ک: 'ك'
}
/** The German and Nordic spellings with two letters, as in Mueller. */
const DIGRAPHS: Readonly<Record<string, string>> = { ä: 'ae', ö: 'oe', ü: 'ue', ø: 'oe', å: 'aa' }
/** The distance between a katakana and the hiragana of the same sound. */
const KANA_OFFSET = 0x60

function wordsOf(text: string): string[] {
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(OPTIONAL_MARKS, '')
    .replaceAll(/[\u30a1-\u30f6]/gu, kana => String.fromCodePoint(kana.codePointAt(0)! - KANA_OFFSET))
    .replaceAll(/\P{ASCII}/gu, letter => PLAIN_LETTERS[letter] ?? letter)
    .replaceAll(/['`‘’ʻʼ]/gu, '')
    .split(/[\s\p{Pd}.,·・]+/u)
    .filter(word => word !== '')
}

const withDigraphs = (name: string): string => name.toLowerCase().replaceAll(/[äöüøå]/gu, letter => DIGRAPHS[letter]!)

/**
 * Returns those whose name contains every typed word, in any order. Names in which each typed word is
 * a whole word come first, then those in which each begins a word. Equal matches keep their order.
 */
export function searchByName<T extends { name: string }>(typed: string, students: readonly T[]): T[] {
  const wanted = wordsOf(typed)
  const phrase = typed.trim()
  // A name can consist of punctuation.
  if (wanted.length === 0) return students.filter(({ name }) => name.includes(phrase))
  const ranks: [T[], T[], T[]] = [[], [], []]
  for (const student of students) {
    const spellings = [wordsOf(student.name), wordsOf(withDigraphs(student.name))]
    const words = spellings.flat()
    if (wanted.every(part => words.includes(part))) ranks[0].push(student)
    else if (wanted.every(part => words.some(word => word.startsWith(part)))) ranks[1].push(student)
    else if (wanted.every(part => spellings.some(each => each.join('').includes(part)))) ranks[2].push(student)
  }
  return ranks.flat()
}
