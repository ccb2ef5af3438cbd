/**
 * Converts memes between the page's layers and text and the chain's canonical bytes. Input from the
 * page is untrusted and may not match its declared types.
 */
import type { MemeContentView, MemeDraft, MemeLayer, TextStyle } from '#shared/social/memes'
import { fromHex, fromUtf8, utf8 } from '#core/encoding/bytes'
import {
  decodeContent,
  encodeContent,
  FORMAT_ASCII,
  FORMAT_REMIX,
  FORMAT_TEXT,
  formatOf,
  LAYER_STICKER,
  LAYER_STROKE,
  LAYER_TEXT,
  ORIGIN
} from '#core/memeFormat/memeRecipe'
import type { Layer, MemeContent, Recipe } from '#core/memeFormat/memeRecipe'
import {
  CAPTION_RULE,
  checkMemeText,
  LAYER_TEXT_RULE,
  sanitiseMemeText,
  TAG_RULE,
  TEXT_RULE
} from '#core/memeFormat/memeText'
import type { TextRule } from '#core/memeFormat/memeText'
import { MAX_MEME_REFERENCES, MAX_MEME_TAGS, MAX_MEME_TARGETS } from '#core/limits'
import { fail, ok } from '#core/result'
import type { Failure, Result } from '#core/result'
import type { MemePayload } from '#core/schema'

/** The text styles, indexed by their encoded number. */
const STYLES: readonly TextStyle[] = ['bold', 'outlined', 'mono', 'plate']

/** Refuses a text that would lose its end. Blank space beyond the limits is no loss. */
function lengthFailure(what: string, text: string, rule: TextRule): Failure | null {
  if (sanitiseMemeText(text).trimEnd().length <= sanitiseMemeText(text, rule).length) return null
  const lines = rule.maxLines === 1 ? 'one line' : `${rule.maxLines} lines`
  return fail('text-too-long', `${what} can have at most ${rule.maxLength} characters on ${lines}, so shorten it`)
}

function layerFailure(layer: MemeLayer): Failure | null {
  if (layer.kind === 'text') return lengthFailure('a text layer', layer.text, LAYER_TEXT_RULE)
  const fitsBytes = layer.kind !== 'stroke' || Int8Array.from(layer.steps).every((step, i) => step === layer.steps[i])
  return fitsBytes ? null : fail('bad-meme', 'each step of a stroke must be a whole number from −128 to 127')
}

/** Returns the failures of the parts of the content that would not be published whole. */
function contentFailures(content: MemeContentView): (Failure | null)[] {
  if (content.format === 'picture') return content.picture.layers.map(layerFailure)
  if (content.format === 'text') return [lengthFailure('the text', content.text, TEXT_RULE)]
  const [foreign] = /[^\s\x20-\x7e]/u.exec(sanitiseMemeText(content.text)) ?? []
  return foreign === undefined ? [] : [fail('bad-text', `“${foreign}” is not ASCII, so remove it or publish a text`)]
}

/** @returns null for a text layer without a visible character, which is dropped */
function layerOf(layer: MemeLayer): Layer | null {
  const placed = {
    x: layer.x + ORIGIN,
    y: layer.y + ORIGIN,
    size: layer.size,
    turn: layer.turn,
    colour: layer.colour,
    style: 0,
    data: new Uint8Array(0)
  }
  switch (layer.kind) {
    case 'text': {
      const text = sanitiseMemeText(layer.text, LAYER_TEXT_RULE)
      return checkMemeText(text, LAYER_TEXT_RULE) === null
        ? { ...placed, kind: LAYER_TEXT, style: STYLES.indexOf(layer.style), data: utf8(text) }
        : null
    }
    case 'sticker':
      return { ...placed, kind: LAYER_STICKER, style: layer.sticker }
    default:
      return { ...placed, kind: LAYER_STROKE, data: Uint8Array.from(layer.steps, step => step & 0xff) }
  }
}

function layerView({ kind, x, y, size, turn, colour, style, data }: Layer): MemeLayer {
  const placed = { x: x - ORIGIN, y: y - ORIGIN, size, turn, colour }
  if (kind === LAYER_TEXT)
    return { ...placed, kind: 'text', text: fromUtf8(data) ?? '', style: STYLES[style] ?? 'bold' }
  if (kind === LAYER_STICKER) return { ...placed, kind: 'sticker', sticker: style }
  return { ...placed, kind: 'stroke', steps: [...new Int8Array(data.buffer, data.byteOffset, data.length)] }
}

function textContentOf(format: 'text' | 'ascii', text: string): MemeContent {
  if (format === 'text') return { format: FORMAT_TEXT, text: sanitiseMemeText(text, TEXT_RULE) }
  return { format: FORMAT_ASCII, text: text.replace(/\r\n?/g, '\n').replace(/[^\n\x20-\x7e]/g, '') }
}

function contentOf(view: MemeContentView, remix: boolean): MemeContent {
  if (view.format !== 'picture') return textContentOf(view.format, view.text)
  const { template, ground, layers } = view.picture
  const recipe: Recipe = { version: 1, template, ground, layers: layers.flatMap(layer => layerOf(layer) ?? []) }
  return { format: remix ? FORMAT_REMIX : formatOf(recipe), recipe }
}

/** @returns null if the bytes are not valid content for this format */
export function contentView(format: number, recipe: Uint8Array): MemeContentView | null {
  const content = decodeContent(format, recipe)
  if (!content.ok) return null
  if ('text' in content.value)
    return { format: content.value.format === FORMAT_ASCII ? 'ascii' : 'text', text: content.value.text }
  const { template, ground, layers } = content.value.recipe
  return { format: 'picture', picture: { template, ground, layers: layers.map(layerView) } }
}

const parseIds = (list: readonly string[], max: number): Uint8Array[] | null => {
  const keys = [...new Set(list)].map(text => fromHex(text))
  return keys.length <= max && keys.every(key => key?.length === 32) ? (keys as Uint8Array[]) : null
}

/** Converts a draft into the payload that would be published on the chain. A meme cannot be taken back, so none is cut short. */
export function payloadOfDraft({ content, caption, tags, references, targets }: MemeDraft): Result<MemePayload> {
  const failure = [
    ...contentFailures(content),
    lengthFailure('the caption', caption, CAPTION_RULE),
    ...tags.map(tag => lengthFailure('a tag', tag, TAG_RULE))
  ].find(each => each !== null)
  if (failure !== undefined) return failure
  const made = contentOf(content, references.length > 0)
  const recipe = encodeContent(made)
  if (!recipe.ok) return recipe
  const validTags = [...new Set(tags.map(tag => sanitiseMemeText(tag, TAG_RULE).trim()))].filter(
    tag => checkMemeText(tag, TAG_RULE) === null
  )
  if (validTags.length > MAX_MEME_TAGS) return fail('bad-meme', `a meme can have at most ${MAX_MEME_TAGS} tags`)
  const named = { references: parseIds(references, MAX_MEME_REFERENCES), targets: parseIds(targets, MAX_MEME_TARGETS) }
  if (named.references === null || named.targets === null)
    return fail(
      'bad-meme',
      `a meme can have at most ${MAX_MEME_REFERENCES} references and ${MAX_MEME_TARGETS} targets, each given as 64 hex digits`
    )
  const tidyCaption = sanitiseMemeText(caption, CAPTION_RULE)
  return ok({
    format: made.format,
    recipe: recipe.value,
    caption: checkMemeText(tidyCaption, CAPTION_RULE) === null ? utf8(tidyCaption) : new Uint8Array(0),
    tags: validTags.map(utf8),
    references: named.references,
    targets: named.targets
  })
}
