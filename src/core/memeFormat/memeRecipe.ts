/**
 * Encodes and validates on-chain meme content. A picture is stored as a recipe: a template plus
 * layers of text, stickers and strokes on a grid of `CANVAS` units. A meme's id is derived from
 * these bytes rather than from pixels, because fonts differ between devices. A recipe uses only
 * integer coordinates and contains no URLs or code. It typically takes a few hundred bytes, and at
 * most `MAX_RECIPE_BYTES`.
 *
 * The `text` and `ascii` formats contain only characters and have no layers.
 */
import { fromUtf8, utf8 } from '../encoding/bytes.ts'
import { decode, encode } from '../encoding/codec.ts'
import { MAX_LAYERS, MAX_LAYER_BYTES, MAX_RECIPE_BYTES } from '../limits.ts'
import { fail, ok } from '../result.ts'
import type { Failure, Result } from '../result.ts'
import { ByteListType, ContainerType, ListCompositeType, UintNumberType } from '../encoding/ssz.ts'
import type { ValueOf } from '../encoding/ssz.ts'
import { checkMemeText, LAYER_TEXT_RULE, TEXT_RULE } from './memeText.ts'

/** Format numbers, matching `MEME_FORMATS`. A remix is a picture that references a parent meme. */
export const FORMAT_TEXT = 1
export const FORMAT_ASCII = 2
export const FORMAT_TEMPLATE = 3
export const FORMAT_DRAWN = 4
export const FORMAT_REMIX = 5

/** The layer kinds, as encoded in a recipe. */
export const LAYER_TEXT = 1
export const LAYER_STICKER = 2
export const LAYER_STROKE = 3

/** The width and height of the canvas, in units. Layers may extend beyond it and are clipped. */
export const CANVAS = 1000
/**
 * The offset added to coordinates, so that positions above or left of the canvas are still
 * non-negative.
 */
export const ORIGIN = 500
/** The number of colours in the page's palette. A colour is an index into it. */
export const PALETTE_SIZE = 16
/** The number of text styles: bold, outlined, monospaced and on a solid background. */
export const TEXT_STYLES = 4
/** The resolution of a stroke, in canvas units. Finer detail is not visible on a phone. */
export const STROKE_STEP = 4
/**
 * The size range of each layer kind, in canvas units: letter height, sticker width or line width.
 */
export const LAYER_SIZES: Readonly<Record<number, readonly [min: number, max: number]>> = {
  [LAYER_TEXT]: [24, 400],
  [LAYER_STICKER]: [40, 1000],
  [LAYER_STROKE]: [4, 120]
}

/** The grid of the `ascii` format: as tall as a classic terminal, but narrow enough for a phone. */
export const ASCII_COLUMNS = 48
export const ASCII_ROWS = 24

const U8 = new UintNumberType(1)
const U16 = new UintNumberType(2)

/**
 * One layer of a picture.
 * - `x`, `y`: the centre (for a stroke, its first point) plus `ORIGIN`.
 * - `turn`: the rotation in degrees, clockwise.
 * - `style`: the text style or the sticker number.
 * - `data`: UTF-8 for text, and empty for a sticker. For a stroke, pairs of signed bytes that give
 *   the offset to the next point in multiples of `STROKE_STEP`.
 */
const Layer = new ContainerType({
  kind: U8,
  x: U16,
  y: U16,
  size: U16,
  turn: U16,
  colour: U8,
  style: U8,
  data: new ByteListType(MAX_LAYER_BYTES)
})

/**
 * The description of a meme's picture. Its layers are ordered bottom to top. Template 0 is a plain
 * background in the colour `ground`.
 */
const Recipe = new ContainerType({
  version: U8,
  template: U8,
  ground: U8,
  layers: new ListCompositeType(Layer, MAX_LAYERS)
})

export type Layer = ValueOf<typeof Layer>
export type Recipe = ValueOf<typeof Recipe>

export type MemeContent =
  | { format: typeof FORMAT_TEXT | typeof FORMAT_ASCII; text: string }
  | { format: typeof FORMAT_TEMPLATE | typeof FORMAT_DRAWN | typeof FORMAT_REMIX; recipe: Recipe }

/** The version of the recipe encoding. Recipes of any other version are rejected. */
const RECIPE_VERSION = 1
/**
 * The highest template number. Template and sticker numbers fit in one byte. The web app draws a
 * placeholder for a number that it does not know.
 */
const MAX_TEMPLATE = 255
const MAX_STICKER = 255

/**
 * Derives a recipe's format from its layers. The author cannot choose the format because it affects
 * the meme's quality score.
 */
export const formatOf = (recipe: Recipe): typeof FORMAT_TEMPLATE | typeof FORMAT_DRAWN =>
  recipe.layers.some(({ kind }) => kind === LAYER_STROKE) ? FORMAT_DRAWN : FORMAT_TEMPLATE

/**
 * Whether the declared format fits the recipe's layers. A remix may contain any layers, because its
 * format is scored separately.
 */
const matchesFormat = (format: number, recipe: Recipe): boolean =>
  format === FORMAT_REMIX || format === formatOf(recipe)

const isNatural = (value: number): boolean => Number.isInteger(value) && value >= 0

function checkLayer({ kind, x, y, size, turn, colour, style, data }: Layer): Failure | null {
  if (![x, y, size, turn, colour, style].every(isNatural))
    return fail('bad-layer', 'a layer value is not a non-negative integer')
  const sizes = LAYER_SIZES[kind]
  if (sizes === undefined) return fail('bad-layer', `unknown layer kind ${kind}`)
  if (x > CANVAS + 2 * ORIGIN || y > CANVAS + 2 * ORIGIN)
    return fail('bad-layer', 'a layer is too far outside the canvas')
  if (size < sizes[0] || size > sizes[1])
    return fail('bad-layer', `layer size ${size} is not between ${sizes[0]} and ${sizes[1]}`)
  if (data.length > MAX_LAYER_BYTES)
    return fail('bad-layer', `a layer has ${data.length} bytes of data, but the limit is ${MAX_LAYER_BYTES}`)
  if (style > MAX_STICKER || turn >= 360 || colour >= PALETTE_SIZE)
    return fail('bad-layer', "a layer's style, rotation or colour is out of range")
  switch (kind) {
    case LAYER_TEXT: {
      if (style >= TEXT_STYLES) return fail('bad-layer', `unknown text style ${style}`)
      const text = fromUtf8(data)
      return text === null ? fail('bad-text', 'the text is not valid UTF-8') : checkMemeText(text, LAYER_TEXT_RULE)
    }
    case LAYER_STICKER:
      return data.length > 0 ? fail('bad-layer', 'a sticker layer must not contain data') : null
    default:
      return style !== 0 || turn !== 0 || data.length === 0 || data.length % 2 === 1
        ? fail('bad-layer', 'a stroke layer is malformed')
        : null
  }
}

/** Returns the first validation failure, or null if the recipe is valid. */
function checkRecipe({ version, ground, template, layers }: Recipe): Failure | null {
  if (version !== RECIPE_VERSION) return fail('unknown-version', `unknown recipe version ${version}`)
  if (!isNatural(ground) || ground >= PALETTE_SIZE)
    return fail('bad-recipe', `background colour ${ground} is not in the palette`)
  if (!isNatural(template) || template > MAX_TEMPLATE) return fail('bad-recipe', `invalid template number ${template}`)
  if (layers.length > MAX_LAYERS)
    return fail('bad-recipe', `the picture has ${layers.length} layers, but the limit is ${MAX_LAYERS}`)
  if (template === 0 && layers.length === 0) return fail('empty-recipe', 'the canvas is empty')
  for (const layer of layers) {
    const failure = checkLayer(layer)
    if (failure !== null) return failure
  }
  return null
}

function checkAscii(text: string): Failure | null {
  if (!/^[\n\x20-\x7e]*$/.test(text))
    return fail('bad-text', 'the text contains a character that is not printable ASCII')
  const rows = text.split('\n')
  if (rows.length > ASCII_ROWS || rows.some(row => row.length > ASCII_COLUMNS))
    return fail('text-too-long', `ASCII art is limited to ${ASCII_ROWS} rows of ${ASCII_COLUMNS} characters`)
  return /[^\n ]/.test(text) ? null : fail('empty-text', 'the text has no visible characters')
}

const checkPlainText = (format: number, text: string): Failure | null =>
  format === FORMAT_ASCII ? checkAscii(text) : checkMemeText(text, TEXT_RULE)

/** Validates meme content and returns its canonical encoding. */
export function encodeContent(content: MemeContent): Result<Uint8Array> {
  const isPicture = 'recipe' in content
  const failure = isPicture ? checkRecipe(content.recipe) : checkPlainText(content.format, content.text)
  if (failure !== null) return failure
  if (isPicture && !matchesFormat(content.format, content.recipe)) return fail('wrong-format')
  const bytes = isPicture ? encode(Recipe, content.recipe) : utf8(content.text)
  return bytes.length > MAX_RECIPE_BYTES
    ? fail('recipe-too-large', `the meme has ${bytes.length} bytes, but the limit is ${MAX_RECIPE_BYTES}`)
    : ok(bytes)
}

/**
 * Decodes meme content. Accepts only the canonical encoding of content that `encodeContent`
 * accepts, and never throws.
 */
export function decodeContent(format: number, bytes: Uint8Array): Result<MemeContent> {
  if (bytes.length > MAX_RECIPE_BYTES)
    return fail('recipe-too-large', `the meme has ${bytes.length} bytes, but the limit is ${MAX_RECIPE_BYTES}`)
  switch (format) {
    case FORMAT_TEXT:
    case FORMAT_ASCII: {
      const text = fromUtf8(bytes)
      if (text === null) return fail('bad-text', 'the text is not valid UTF-8')
      return checkPlainText(format, text) ?? ok({ format, text })
    }
    case FORMAT_TEMPLATE:
    case FORMAT_DRAWN:
    case FORMAT_REMIX: {
      const recipe = decode(Recipe, bytes, MAX_RECIPE_BYTES)
      if (!recipe.ok) return recipe
      if (!matchesFormat(format, recipe.value)) return fail('wrong-format')
      return checkRecipe(recipe.value) ?? ok({ format, recipe: recipe.value })
    }
    default:
      return fail('unknown-format', `unknown meme format ${format}`)
  }
}
