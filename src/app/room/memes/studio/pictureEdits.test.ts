import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { MemePicture } from '#shared/social/memes'
import { MAX_LAYER_BYTES, MAX_LAYERS } from '#core/limits'
import {
  CANVAS,
  LAYER_SIZES,
  LAYER_STICKER,
  LAYER_STROKE,
  LAYER_TEXT,
  ORIGIN,
  PALETTE_SIZE,
  STROKE_STEP
} from '#core/memeFormat/memeRecipe'
import { checkMemeText, LAYER_TEXT_RULE } from '#core/memeFormat/memeText'
import { PALETTE } from '../art/shapes.ts'
import { STICKERS } from '../art/stickers.ts'
import { TEMPLATES, templateOf } from '../art/templates.ts'
import {
  addLayer,
  applyTemplate,
  changeLayer,
  LAYERS_MAX,
  reorderLayer,
  LAYER_SIZE_RANGES,
  strokeFromPoints
} from './pictureEdits.ts'
import { strokePointsOf, GRID_STEP_UNITS, CANVAS_UNITS } from '../memePainter.ts'

const EMPTY: MemePicture = { template: 0, ground: 1, layers: [] }
const sticker = (x: number): MemePicture['layers'][number] => ({
  kind: 'sticker',
  x,
  y: 0,
  size: 100,
  turn: 0,
  colour: 0,
  sticker: 1
})

describe('studio limits and artwork', () => {
  it('uses the same limits in the meme studio as in the on-chain meme encoding', () => {
    expect({ UNITS: CANVAS_UNITS, STEP: GRID_STEP_UNITS, LAYERS_MAX, colours: PALETTE.length }).toEqual({
      UNITS: CANVAS,
      STEP: STROKE_STEP,
      LAYERS_MAX: MAX_LAYERS,
      colours: PALETTE_SIZE
    })
    expect(LAYER_SIZE_RANGES).toEqual({
      text: LAYER_SIZES[LAYER_TEXT],
      sticker: LAYER_SIZES[LAYER_STICKER],
      stroke: LAYER_SIZES[LAYER_STROKE]
    })
  })

  it('offers at least eight templates and twelve stickers, all with unique IDs', () => {
    expect(TEMPLATES.length).toBeGreaterThanOrEqual(8)
    expect(STICKERS.length).toBeGreaterThanOrEqual(12)
    expect(new Set(TEMPLATES.map(({ id }) => id)).size).toBe(TEMPLATES.length)
    expect(new Set(STICKERS.map(({ id }) => id)).size).toBe(STICKERS.length)
  })

  it('keeps the placeholder texts of every meme template within the chain’s limits on text and size', () => {
    for (const { id, slots } of TEMPLATES)
      for (const slot of slots) {
        expect(checkMemeText(slot.hint, LAYER_TEXT_RULE), `${id}: ${slot.hint}`).toBeNull()
        expect(slot.size).toBeGreaterThanOrEqual(LAYER_SIZE_RANGES.text[0])
        expect(slot.size).toBeLessThanOrEqual(LAYER_SIZE_RANGES.text[1])
      }
  })
})

describe('picture edits', () => {
  it('clamps any change to a layer to the values that the on-chain meme encoding can hold', async () => {
    const anyNumber = fc.double({ min: -1e6, max: 1e6, noNaN: true })
    await fc.assert(
      fc.property(anyNumber, anyNumber, anyNumber, anyNumber, (x, y, size, turn) => {
        const layer = changeLayer(addLayer(EMPTY, sticker(0)), 0, { x, y, size, turn }).layers[0]!
        for (const value of [layer.x, layer.y, layer.size, layer.turn]) expect(Number.isInteger(value)).toBe(true)
        for (const value of [layer.x, layer.y]) {
          expect(value + ORIGIN).toBeGreaterThanOrEqual(0)
          expect(value + ORIGIN).toBeLessThanOrEqual(CANVAS + 2 * ORIGIN)
        }
        expect(layer.turn).toBeLessThan(360)
        expect(layer.turn).toBeGreaterThanOrEqual(0)
      })
    )
  })

  it('adds no layer to a picture that already has the maximum number of layers', () => {
    let picture = EMPTY
    for (let i = 0; i < MAX_LAYERS + 3; i++) picture = addLayer(picture, sticker(i))
    expect(picture.layers).toHaveLength(MAX_LAYERS)
  })

  it('moves a layer by one position in the stacking order, but not past either end', () => {
    const picture = [1, 2, 3].reduce((all, x) => addLayer(all, sticker(x)), EMPTY)
    const order = (of: MemePicture) => of.layers.map(({ x }) => x)
    expect(order(reorderLayer(picture, 0, 1))).toEqual([2, 1, 3])
    expect(reorderLayer(picture, 2, 1)).toBe(picture)
    expect(reorderLayer(picture, 0, -1)).toBe(picture)
  })

  it('removes only the unedited placeholder texts when the user switches to another template', () => {
    const [first, second] = [templateOf(1)!, templateOf(3)!]
    const initial = addLayer(applyTemplate(EMPTY, first, null), sticker(7))
    expect(initial.layers).toHaveLength(first.slots.length + 1)
    const changed = applyTemplate(initial, second, first)
    expect(changed.layers).toHaveLength(second.slots.length + 1)
    const edited = changeLayer(initial, 0, { text: 'mine' })
    expect(
      applyTemplate(edited, second, first).layers.map(layer => (layer.kind === 'text' ? layer.text : layer.kind))
    ).toEqual(['mine', 'sticker'])
  })
})

describe('freehand strokes', () => {
  const point = fc.tuple(
    fc.double({ min: -400, max: 1400, noNaN: true }),
    fc.double({ min: -400, max: 1400, noNaN: true })
  )

  it('encodes a freehand line so that it fits the layer size limit and ends within one grid step of the drawn line’s end', async () => {
    await fc.assert(
      fc.property(fc.array(point, { minLength: 1, maxLength: 40 }), points => {
        const stroke = strokeFromPoints(points, 20, 3)!
        expect(stroke.steps.every(step => Number.isInteger(step) && step >= -128 && step <= 127)).toBe(true)
        expect(stroke.steps.length % 2).toBe(0)
        expect(stroke.steps.length).toBeLessThanOrEqual(MAX_LAYER_BYTES)
        const [x, y] = strokePointsOf(stroke.steps).at(-1)!
        const [lastX, lastY] = points.at(-1)!
        if (stroke.steps.length > 2) {
          expect(Math.abs(stroke.x + x - lastX)).toBeLessThanOrEqual(GRID_STEP_UNITS)
          expect(Math.abs(stroke.y + y - lastY)).toBeLessThanOrEqual(GRID_STEP_UNITS)
        }
      })
    )
  })

  it('reduces a straight line of a thousand points to at most two segments', () => {
    const points = Array.from({ length: 1000 }, (_, i) => [100 + i * 0.4, 200 + i * 0.2] as const)
    expect(strokeFromPoints(points, 20, 3)!.steps.length).toBeLessThanOrEqual(4)
  })
})
