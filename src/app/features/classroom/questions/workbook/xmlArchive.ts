/** Streams the XML parts of a zip archive. No part is ever held whole, and one that is not asked for is not unpacked. */
import { decodeXML } from 'entities/decode'
import { Inflate, Unzip, UnzipPassThrough } from 'fflate'
import { Parser } from 'saxen'
import { MAX_WORKBOOK_XML_BYTES } from '../questionLimits'

/** Deflate expands at most a thousandfold, so one step yields at most 1 MB. */
const STEP_BYTES = 1024
/** The parser holds a tag or a text until it ends. Excel's longest cell has 32,767 characters. */
const MAX_BYTES_BETWEEN_TAGS = 2_000_000
/** The parser holds every open element. A workbook nests about ten. */
const MAX_DEPTH = 100
/** The zip format's number for this method of compression. */
const DEFLATE = 8

/** Ends the reading of a part from within the parser. */
export class TooLarge extends Error {}

/** Returns an attribute of the element that has just opened. */
export type Attribute = (name: string) => string | undefined

/** All names come without their namespace's prefix. */
export interface XmlHandler {
  open(name: string, attribute: Attribute, parent: string): void
  text?(text: string, element: string): void
  close?(name: string): void
}

/** Hands over a deflated file as it is stored. */
class KeepDeflated extends UnzipPassThrough {
  static override compression = DEFLATE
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
  readonly #parts = new Map<string, { isDeflated: boolean; chunks: Uint8Array[] }>()
  /** Counts what really comes out, because an archive can lie about its sizes. */
  #unpackedBytes = 0

  constructor(archive: Uint8Array) {
    const unzip = new Unzip(file => {
      const chunks: Uint8Array[] = []
      this.#parts.set(file.name.toLowerCase(), { isDeflated: file.compression === DEFLATE, chunks })
      file.ondata = (error, chunk) => {
        if (error !== null) throw error
        if (chunk.length > 0) chunks.push(chunk)
      }
      file.start()
    })
    unzip.register(KeepDeflated)
    for (let at = 0; at < archive.length; at += STEP_BYTES)
      unzip.push(archive.subarray(at, at + STEP_BYTES), at + STEP_BYTES >= archive.length)
  }

  has(path: string): boolean {
    return this.#parts.has(path.toLowerCase())
  }

  /** @throws TooLarge, or another error if the part is missing or damaged */
  read(path: string, handler: XmlHandler): void {
    const part = this.#parts.get(path.toLowerCase())
    if (part === undefined) throw new Error(`The archive lacks ${path}.`)
    let bytesSinceTag = 0
    const parser = parserFor(handler, () => (bytesSinceTag = 0))
    const decoder = new TextDecoder()
    const parse = (bytes: Uint8Array): void => {
      this.#unpackedBytes += bytes.length
      if (this.#unpackedBytes > MAX_WORKBOOK_XML_BYTES || bytesSinceTag > MAX_BYTES_BETWEEN_TAGS) throw new TooLarge()
      bytesSinceTag += bytes.length
      parser.write(decoder.decode(bytes, { stream: true }))
    }
    const inflate = new Inflate(parse)
    for (const [i, chunk] of part.chunks.entries()) {
      if (part.isDeflated) inflate.push(chunk, i === part.chunks.length - 1)
      else parse(chunk)
    }
    parser.end()
  }
}
