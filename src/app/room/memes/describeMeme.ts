/** Describes memes and their layers in text, for screen readers and for the layer list. */
import type { MemeContentView, MemeLayer } from '#shared/social/memes'
import { memeText } from '../../i18n/social/memes.ts'
import { PALETTE } from './art/shapes.ts'
import { stickerOf } from './art/stickers.ts'
import { templateOf } from './art/templates.ts'

export function layerName(layer: MemeLayer): string {
  const { layer: text } = memeText.describe
  if (layer.kind === 'text') return text.text(layer.text.replaceAll('\n', ' '))
  if (layer.kind === 'sticker') return text.sticker(stickerOf(layer.sticker)?.name ?? `№ ${layer.sticker}`)
  return text.stroke(PALETTE[layer.colour]?.[0] ?? '')
}

export function describeMeme(content: MemeContentView): string {
  const { describe } = memeText
  if (content.format !== 'picture') return content.format === 'ascii' ? describe.ascii : describe.plain(content.text)
  const { template, ground, layers } = content.picture
  const art = templateOf(template)
  const scene =
    template === 0
      ? describe.plainGround(PALETTE[ground]?.[0] ?? '')
      : art === null
        ? describe.unknownTemplate
        : describe.scene(art.name, art.scene)
  const strokes = layers.filter(({ kind }) => kind === 'stroke').length
  const layerNames = layers.filter(({ kind }) => kind !== 'stroke').map(layerName)
  return [scene, ...layerNames, ...(strokes > 0 ? [describe.strokes(strokes)] : [])].join('. ') + '.'
}
