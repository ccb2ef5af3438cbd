/** Reads the texts of a workbook, with the formatting that changes their meaning. */
import { raisedText } from '../raisedText'
import { TooLarge } from './xmlArchive'
import type { Attribute, XmlArchive } from './xmlArchive'

/** More different texts than fit into a file of the largest size. */
const MAX_SHARED_TEXTS = 1_000_000
/** A cell has at most 32,767 characters, and so at most as many differently formatted pieces. */
const MAX_PIECES = 32_767

/** Excel writes a control character as `_x000D_`. */
export const unescaped = (text: string): string =>
  text.replace(/_x([\da-f]{4})_/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16))).replace(/\r\n?/g, '\n')

/** Collects one text from its runs, which are its differently formatted parts. */
export class RichText {
  readonly #runs: { position: string; pieces: string[] }[] = []
  #pieceCount = 0
  #position = 'baseline'
  #isPronunciation = false

  open(name: string, attribute: Attribute, parent: string): void {
    if (name === 'r') this.#position = 'baseline'
    if (name === 'vertAlign') this.#position = attribute('val') ?? 'baseline'
    if (name === 't') this.#isPronunciation = parent === 'rPh'
  }

  text(text: string, element: string): void {
    if (element !== 't' || this.#isPronunciation) return
    if (++this.#pieceCount > MAX_PIECES) throw new TooLarge()
    const last = this.#runs.at(-1)
    if (last?.position === this.#position) last.pieces.push(text)
    else this.#runs.push({ position: this.#position, pieces: [text] })
  }

  toString(): string {
    const texts = this.#runs.map(({ position, pieces }) => {
      const text = unescaped(pieces.join(''))
      const visible = text.trim()
      if (position === 'baseline' || visible === '') return text
      return text.replace(visible, () => raisedText(visible, position === 'superscript'))
    })
    return texts.join('')
  }
}

/** Reads the list of texts to which the cells of all sheets refer. */
export async function readSharedTexts(archive: XmlArchive, path: string): Promise<string[]> {
  const texts: string[] = []
  let current = new RichText()
  await archive.read(path, {
    open: (name, attribute, parent) => current.open(name, attribute, parent),
    text: (text, element) => current.text(text, element),
    close(name) {
      if (name !== 'si') return
      if (texts.push(current.toString()) > MAX_SHARED_TEXTS) throw new TooLarge()
      current = new RichText()
    }
  })
  return texts
}
