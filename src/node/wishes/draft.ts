/**
 * Checks the shape of the meme draft in an intent. The values are validated later, in
 * social/memeContent.ts.
 */
import type { MemeDraft, MemeLayer, MemeContentView } from '../../bridge/memes'
import { field, listOf, optional, partsOf, text } from './fields'
import type { Reader } from './fields'

const number: Reader<number> = raw => (typeof raw === 'number' ? raw : undefined)
const placed = { x: number, y: number, size: number, turn: number, colour: number }
const LAYERS: Readonly<Record<MemeLayer['kind'], Reader<object>>> = {
  text: partsOf({ ...placed, text, style: text }),
  sticker: partsOf({ ...placed, sticker: number }),
  stroke: partsOf({ ...placed, steps: listOf(number) })
}
const CONTENTS: Readonly<Record<MemeContentView['format'], Reader<object>>> = {
  text: partsOf({ text }),
  ascii: partsOf({ text }),
  picture: partsOf({ picture: partsOf({ template: number, ground: number, layers: listOf(by('kind', LAYERS)) }) })
}

/** Reads an object with the reader selected by the value of its field `name`. */
function by<T>(name: string, readers: Readonly<Record<string, Reader<object>>>): Reader<T> {
  const table = new Map<unknown, Reader<object>>(Object.entries(readers))
  return raw => {
    const which = (raw as Record<string, unknown> | null | undefined)?.[name]
    const parts = table.get(which)?.(raw)
    return parts && ({ [name]: which, ...parts } as T)
  }
}

const none = optional(listOf(text), [])

export const DRAFT = field<MemeDraft>(
  partsOf({ content: by<MemeContentView>('format', CONTENTS), caption: optional(text, ''), tags: none, references: none, targets: none }),
  'bad-meme',
  'The draft must have content, and may have a caption, tags, references and targets. Example: { content: { format: ‘text’, text: ‘…’ } }.'
)
