/**
 * Cleans up text that users paste. Such text often carries residue from its source, such as line
 * breaks and quote markers from email, code fences from chat, quotation marks or a final full stop.
 */

/**
 * Characters to remove around and between digits: whitespace, invisible characters, quotation
 * marks, brackets and emphasis markers.
 */
const DECORATION = /[\s\u200b-\u200f\u2060\ufeff"'`´“”„‘’<>()[\]*_]/g
const SENTENCE_END = /[.,;:!?…]+$/

/**
 * Reduces a pasted key, hash or id to bare lower-case hex digits. Other characters stay in the
 * result, so the caller must still validate it.
 */
export const cleanPastedHex = (text: string): string =>
  text.replace(DECORATION, '').replace(SENTENCE_END, '').replace(/^0x/i, '').toLowerCase()

const isJson = (text: string): boolean => {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

/**
 * Extracts a JSON object from a code fence, a quoted email or surrounding prose.
 * @returns the object's JSON text, or the unchanged input if it contains no valid object
 */
export function extractPastedJson(text: string): string {
  if (isJson(text)) return text
  const bare = text.replace(/^[>\s\u200b\ufeff]*>/gm, '')
  const object = bare.slice(bare.indexOf('{'), bare.lastIndexOf('}') + 1)
  // Email clients wrap long lines, even inside strings, and word processors make quotes curly.
  const joined = object.replace(/\r?\n\s*/g, '')
  return [object, joined, joined.replace(/[“”„]/g, '"')].find(isJson) ?? text
}

const DIGIT = /\p{Nd}/u
/** A whole number whose digits are grouped, such as `1,234`, `1.234.567` or `1,00,000`. */
const GROUPED_NUMBER = /^[1-9]\d{0,2}([,.，٬])(?:\d{2,3}\1)*\d{3}$/

/** Unicode encodes the digits of each script in a run of ten that starts with zero. Runs may adjoin. */
function asciiDigit(digit: string): string {
  const code = digit.codePointAt(0)!
  let start = code
  while (DIGIT.test(String.fromCodePoint(start - 1))) start--
  return String((code - start) % 10)
}

/**
 * Parses a block reference such as `#1,234`, `Block 12`, `١٢`, `0x…`, `574236e6…` or a link to a block.
 * @returns a height, the hex digits of a hash or hash prefix, or null
 */
export function parsePastedBlock(text: string): number | string | null {
  const name = text
    .trim()
    .replace(/^.*\/block\//, '')
    .replace(/\p{Nd}/gu, asciiDigit)
    .replace(/^(?:block)?\s*(?:height|number|n[or]\.?|№)?:?/i, '')
  const bare = cleanPastedHex(name).replace(/^[#＃]/, '')
  const digits = GROUPED_NUMBER.test(bare) ? bare.replace(/\D/g, '') : bare
  // Text that ends in an ellipsis is a truncated hash and not a height, even if all its digits are
  // decimal.
  if (/^\d{1,10}$/.test(digits) && !/(?:…|\.\.\.)\W*$/.test(name)) return Number(digits)
  return /^[0-9a-f]{4,64}$/.test(digits) ? digits : null
}
