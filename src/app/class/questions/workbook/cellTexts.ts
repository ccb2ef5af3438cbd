/** Reads the texts of a workbook, with the formatting that changes their meaning. */
import { marked } from '../doubtfulCells.ts'
import { raisedText } from '../raisedText.ts'
import { addProperty, fromSymbolFont, PLAIN_FONT } from './fonts.ts'
import type { Font } from './fonts.ts'
import { TooLarge } from './xmlArchive.ts'
import type { Attribute, XmlArchive } from './xmlArchive.ts'

/** More different texts and runs than fit into a file of the largest size. */
const MAX_SHARED_TEXTS = 1_000_000
/** A cell has at most 32,767 characters, and so at most as many differently formatted pieces. */
const MAX_PIECES = 32_767

/** Excel writes a control character as `_x000D_`. */
export const unescaped = (text: string): string =>
  text.replace(/_x([\da-f]{4})_/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16))).replace(/\r\n?/g, '\n')

/** A part of a text with its own formatting. Without a font, it has that of its cell. */
interface Run {
  text: string
  font: Font | null
}

/** Most texts have no formatting of their own, and a string takes far less memory than runs. */
export type StoredText = string | readonly Run[]

const isSameFont = (a: Font | null, b: Font | null): boolean =>
  a?.position === b?.position && a?.isStruck === b?.isStruck && a?.signs === b?.signs

/** Collects one text from its runs. */
export class RichText {
  readonly #runs: Run[] = []
  #pieceCount = 0
  #font: Font | null = null
  #isPronunciation = false

  open(name: string, attribute: Attribute, parent: string): void {
    if (name === 'r') this.#font = null
    if (name === 'rPr') this.#font = { ...PLAIN_FONT }
    if (parent === 'rPr' && this.#font !== null) addProperty(this.#font, name, attribute)
    if (name === 't') this.#isPronunciation = parent === 'rPh'
  }

  text(text: string, element: string): void {
    if (element !== 't' || this.#isPronunciation) return
    if (++this.#pieceCount > MAX_PIECES) throw new TooLarge()
    const last = this.#runs.at(-1)
    if (last !== undefined && isSameFont(last.font, this.#font)) last.text += text
    else this.#runs.push({ text, font: this.#font })
  }

  stored(): StoredText {
    const runs = this.#runs.map(({ text, font }) => ({ text: unescaped(text), font }))
    return runs.some(({ font }) => font !== null) ? runs : (runs[0]?.text ?? '')
  }
}

function inPosition(text: string, { position }: Font): string {
  const visible = text.trim()
  if (position === 'baseline' || visible === '') return text
  return text.replace(visible, () => raisedText(visible, position === 'superscript'))
}

/** Writes a text as its cell shows it. Struck-out runs are left out, unless there are no others. */
export function shownText(stored: StoredText, cellFont: Font): string {
  const runs =
    typeof stored === 'string'
      ? [{ text: stored, font: { ...cellFont, position: 'baseline' } }]
      : stored.map(({ text, font }) => ({ text, font: font ?? cellFont }))
  const isFilled = ({ text }: Run): boolean => text.trim() !== ''
  const standing = runs.filter(run => !run.font.isStruck || !isFilled(run))
  const kept = standing.some(isFilled) ? standing : runs
  const signs = kept.map(({ text, font }) => (font.signs === 'symbol' ? fromSymbolFont(text) : text))
  const shown = kept.map(({ text, font }, i) => inPosition(signs[i] ?? text, font)).join('')
  const hasPictures = signs.includes(null) || kept.some(run => run.font.signs === 'pictures' && isFilled(run))
  const legible = hasPictures ? marked('font', shown) : shown
  return standing.length < runs.length ? marked('struck', legible) : legible
}

/** Reads the list of texts to which the cells of all sheets refer. */
export async function readSharedTexts(archive: XmlArchive, path: string): Promise<StoredText[]> {
  const texts: StoredText[] = []
  let count = 0
  let current = new RichText()
  await archive.read(path, {
    open: (name, attribute, parent) => current.open(name, attribute, parent),
    text: (text, element) => current.text(text, element),
    close(name) {
      if (name !== 'si') return
      const stored = current.stored()
      count += typeof stored === 'string' ? 1 : 1 + stored.length
      if (count > MAX_SHARED_TEXTS) throw new TooLarge()
      texts.push(stored)
      current = new RichText()
    }
  })
  return texts
}
