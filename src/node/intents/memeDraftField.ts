/**
 * Checks the shape of the meme draft in a request to publish a meme. The values are validated
 * later, in social/memeContent.ts.
 */
import type { MemeDraft, MemeLayer, MemeContentView } from '#shared/social/memes'
import { field, listOf, optional, objectOf, text } from './intentFields.ts'
import type { Reader } from './intentFields.ts'

const number: Reader<number> = raw => (typeof raw === 'number' ? raw : undefined)
const placement = { x: number, y: number, size: number, turn: number, colour: number }
const LAYERS: Readonly<Record<MemeLayer['kind'], Reader<object>>> = {
  text: objectOf({ ...placement, text, style: text }),
  sticker: objectOf({ ...placement, sticker: number }),
  stroke: objectOf({ ...placement, steps: listOf(number) })
}
const CONTENTS: Readonly<Record<MemeContentView['format'], Reader<object>>> = {
  text: objectOf({ text }),
  ascii: objectOf({ text }),
  picture: objectOf({
    picture: objectOf({ template: number, ground: number, layers: listOf(taggedUnion('kind', LAYERS)) })
  })
}

/** Reads an object with the reader selected by the value of its field `name`. */
function taggedUnion<T>(name: string, readers: Readonly<Record<string, Reader<object>>>): Reader<T> {
  const readersByTag = new Map<unknown, Reader<object>>(Object.entries(readers))
  return raw => {
    const tag = (raw as Record<string, unknown> | null | undefined)?.[name]
    const parts = readersByTag.get(tag)?.(raw)
    return parts && ({ [name]: tag, ...parts } as T)
  }
}

const optionalList = optional(listOf(text), [])

export const MEME_DRAFT_FIELD = field<MemeDraft>(
  objectOf({
    content: taggedUnion<MemeContentView>('format', CONTENTS),
    caption: optional(text, ''),
    tags: optionalList,
    references: optionalList,
    targets: optionalList
  }),
  'bad-meme',
  'The draft must have content, and may have a caption, tags, references and targets. Example: { content: { format: ‘text’, text: ‘…’ } }.'
)
