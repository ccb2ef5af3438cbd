/**
 * Streams the XML parts of a zip archive, which zip.js unpacks and checks. No part is ever held whole, and one that is
 * not asked for is not unpacked.
 */
import { Uint8ArrayReader, ZipReader } from '@zip.js/zip.js/lib/zip-core-custom.js'
import type { FileEntry, ZipReaderConstructorOptions } from '@zip.js/zip.js/lib/zip-core-custom.js'
import { decodeXML } from 'entities/decode'
import { Parser } from 'saxen'
import { MAX_WORKBOOK_XML_BYTES } from '#shared/classroom/questionLimits'

/** A workbook has a few parts for each sheet and picture. */
const MAX_PARTS = 5000
/** The parser holds a tag or a text until it ends. Excel's longest cell has 32,767 characters. */
const MAX_BYTES_BETWEEN_TAGS = 2_000_000
/** The parser holds every open element. A workbook nests about ten. */
const MAX_DEPTH = 100

const ZIP_OPTIONS: ZipReaderConstructorOptions = {
  checkCrc32: true,
  strictness: 'strict',
  // Some sites append a line break or a page to a download.
  maxAppendedDataSize: Infinity,
  // No name is used as a path.
  filenameValidation: 'tolerant',
  useWebWorkers: false
}

/** Ends the reading of a part from within the parser. */
export class TooLarge extends Error {}

/** Returns an attribute of the element that has just opened. */
export type Attribute = (name: string) => string | undefined

export const isTrue = (value?: string): boolean => value === '1' || value === 'true'

/** All names come without their namespace's prefix. */
export interface XmlHandler {
  open(name: string, attribute: Attribute, parent: string): void
  text?(text: string, element: string): void
  close?(name: string): void
}

const localName = (name: string): string => name.slice(name.indexOf(':') + 1)

function parserFor(handler: XmlHandler, onTag: () => void): Parser {
  const path: string[] = []
  const parser = new Parser()
  parser.on('openTag', (tag, attributes) => {
    const attribute: Attribute = wanted => {
      const all = attributes()
      const value = all[wanted] ?? all[Object.keys(all).find(name => localName(name) === wanted) ?? wanted]
      return value === undefined ? undefined : decodeXML(value)
    }
    onTag()
    handler.open(localName(tag), attribute, path.at(-1) ?? '')
    if (path.push(localName(tag)) > MAX_DEPTH) throw new TooLarge()
  })
  parser.on('closeTag', () => {
    const name = path.pop() ?? ''
    handler.close?.(name)
  })
  parser.on('text', text => handler.text?.(decodeXML(text), path.at(-1) ?? ''))
  parser.on('cdata', text => handler.text?.(text, path.at(-1) ?? ''))
  return parser
}

export class XmlArchive {
  readonly #parts = new Map<string, FileEntry>()
  #unpackedBytes = 0

  /** @throws TooLarge, or another error if the archive is damaged */
  static async open(bytes: Uint8Array): Promise<XmlArchive> {
    const archive = new XmlArchive()
    const entries = await new ZipReader(new Uint8ArrayReader(bytes), ZIP_OPTIONS).getEntries()
    if (entries.length > MAX_PARTS) throw new TooLarge()
    for (const entry of entries) {
      if (entry.directory) continue
      // This compares the part's header with the directory. A part with a damaged name would otherwise seem absent.
      await entry.getData(new WritableStream(), { checkOverlappingEntryOnly: true })
      archive.#parts.set(entry.filename.toLowerCase(), entry)
    }
    return archive
  }

  has(path: string): boolean {
    return this.#parts.has(path.toLowerCase())
  }

  /**
   * The checksum is known only at the end, so what the handler has collected counts only once this resolves.
   * @throws TooLarge, or another error if the part is missing or damaged
   */
  async read(path: string, handler: XmlHandler): Promise<void> {
    const part = this.#parts.get(path.toLowerCase())
    if (part === undefined) throw new Error(`The archive lacks ${path}.`)
    // zip.js refuses a part that expands beyond its declared size.
    if (this.#unpackedBytes + part.uncompressedSize > MAX_WORKBOOK_XML_BYTES) throw new TooLarge()
    this.#unpackedBytes += part.uncompressedSize

    let bytesSinceTag = 0
    let isTooLarge = false as boolean
    const parser = parserFor(handler, () => (bytesSinceTag = 0))
    const decoder = new TextDecoder()
    function write(bytes: Uint8Array): void {
      isTooLarge ||= bytesSinceTag > MAX_BYTES_BETWEEN_TAGS
      // The rest is still unpacked, because only the checksum tells a large part from a damaged one.
      if (isTooLarge) return
      bytesSinceTag += bytes.length
      try {
        parser.write(decoder.decode(bytes, { stream: true }))
      } catch (error) {
        if (!(error instanceof TooLarge)) throw error
        isTooLarge = true
      }
    }
    await part.getData(new WritableStream({ write }))
    if (isTooLarge) throw new TooLarge()
    parser.end()
  }
}
