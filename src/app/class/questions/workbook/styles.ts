/** Reads the styles to which the cells of all sheets refer. */
import { addProperty, PLAIN_FONT } from './fonts.ts'
import type { Font } from './fonts.ts'
import { builtInFormat } from './numberFormats.ts'
import { TooLarge } from './xmlArchive.ts'
import type { XmlArchive } from './xmlArchive.ts'

/** The most styles, fonts or number formats. Excel's own limit is 65,490 styles. */
const MAX_STYLES = 100_000

export interface Style {
  /** The number format, or null if the file does not say what it is. */
  format: string | null
  font: Font
}

export const PLAIN_STYLE: Style = { format: 'General', font: PLAIN_FONT }

export async function readStyles(archive: XmlArchive, path: string): Promise<Style[]> {
  const defined = new Map<number, string>()
  const fonts: Font[] = []
  const styles: { formatId: number; fontId: number }[] = []
  let font: Font | null = null
  await archive.read(path, {
    open(name, attribute, parent) {
      if (font !== null) addProperty(font, name, attribute)
      if (name === 'font' && parent === 'fonts') {
        font = { ...PLAIN_FONT }
        fonts.push(font)
      }
      if (name === 'xf' && parent === 'cellXfs')
        styles.push({ formatId: Number(attribute('numFmtId') ?? 0), fontId: Number(attribute('fontId') ?? 0) })
      if (name === 'numFmt' && parent === 'numFmts')
        defined.set(Number(attribute('numFmtId')), attribute('formatCode') ?? '')
      if (Math.max(styles.length, fonts.length, defined.size) > MAX_STYLES) throw new TooLarge()
    },
    close(name) {
      if (name === 'font') font = null
    }
  })
  return styles.map(({ formatId, fontId }) => ({
    format: defined.get(formatId) ?? builtInFormat(formatId),
    font: fonts[fontId] ?? PLAIN_FONT
  }))
}
