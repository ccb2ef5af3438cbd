/** Reads the properties of a font that change what a text means. */
import type { Attribute } from './xmlArchive.ts'

export interface Font {
  position: string
  isStruck: boolean
  /** Whether the font draws other signs than its characters say. */
  signs: 'plain' | 'symbol' | 'pictures'
}

export const PLAIN_FONT: Readonly<Font> = { position: 'baseline', isStruck: false, signs: 'plain' }

const PICTURE_FONT = /^(?:w(?:ing|eb)dings|marlett|mt extra|(?:itc )?zapf ?dingbats)/i

/** Takes one element within the font of a style or of a run. */
export function addProperty(font: Font, element: string, attribute: Attribute): void {
  const value = attribute('val')
  if (element === 'vertAlign') font.position = value ?? 'baseline'
  if (element === 'strike') font.isStruck = value !== '0' && value !== 'false'
  if (element !== 'name' && element !== 'rFont') return
  if (value?.toLowerCase() === 'symbol') font.signs = 'symbol'
  if (PICTURE_FONT.test(value ?? '')) font.signs = 'pictures'
}

/** What the Symbol font draws for each code from 0x20, and from 0xA0. */
const SYMBOL_LOW = ' !∀#∃%&∋()*+,-./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾αβχδεφγηιϕκλμνοπθρστυϖωξψζ{|}∼'
const SYMBOL_HIGH = ' ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…⏐⎯↵ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√⋅¬∧∨⇔⇐⇑⇒⇓◊⟨®©™∑'

/** @returns null if the text has a sign that the tables lack, such as a piece of a large bracket */
export function fromSymbolFont(text: string): string | null {
  // Office may store the font's codes in the private range from U+F000.
  const signs = text.split(/([ -\xff\uf020-\uf0ff])/).map((piece, i) => {
    if (i % 2 === 0) return piece
    const code = piece.charCodeAt(0) & 0xff
    return SYMBOL_LOW[code - 0x20] ?? SYMBOL_HIGH[code - 0xa0]
  })
  return signs.includes(undefined) ? null : signs.join('')
}
