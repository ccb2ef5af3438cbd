/**
 * Saves the studio's draft so that it survives a reload. Every field is validated on load, because
 * an older build or the user may have stored something else under the same key.
 */
import type { MemeLayer, MemePicture, TextStyle } from '#shared/social/memes'
import { SavedDraft } from '#app/session/drafts/savedDraft.svelte.js'
import { LAYERS_MAX } from './pictureEdits.ts'

export type MemeKind = 'picture' | 'text' | 'ascii'

export interface Draft {
  kind: MemeKind
  picture: MemePicture
  text: string
  ascii: string
  caption: string
  tags: string[]
  targets: string[]
  /** The ID of the meme that this draft remixes, or null if it is an original. */
  parent: string | null
}

const STORAGE_KEY = 'quorumble.meme-draft'
const STYLES: readonly TextStyle[] = ['bold', 'outlined', 'mono', 'plate']

const isInteger = (value: unknown): value is number => Number.isInteger(value)
const isText = (value: unknown): value is string => typeof value === 'string' && value.length <= 4096
const isTextList = (value: unknown): value is string[] =>
  Array.isArray(value) && value.length <= 8 && value.every(isText)

function isLayer(value: unknown): value is MemeLayer {
  if (typeof value !== 'object' || value === null) return false
  const layer = value as Record<string, unknown>
  if (![layer.x, layer.y, layer.size, layer.turn, layer.colour].every(isInteger)) return false
  if (layer.kind === 'text') return isText(layer.text) && STYLES.some(style => style === layer.style)
  if (layer.kind === 'sticker') return isInteger(layer.sticker)
  return (
    layer.kind === 'stroke' &&
    Array.isArray(layer.steps) &&
    layer.steps.length > 0 &&
    layer.steps.length % 2 === 0 &&
    layer.steps.every(isInteger)
  )
}

function isPicture(value: unknown): value is MemePicture {
  const picture = value as Partial<MemePicture> | null | undefined
  return (
    isInteger(picture?.template) &&
    isInteger(picture.ground) &&
    Array.isArray(picture.layers) &&
    picture.layers.length <= LAYERS_MAX &&
    picture.layers.every(isLayer)
  )
}

function parseDraft(stored: unknown): Draft | null {
  const raw: Partial<Draft> | null = stored ?? null
  if (
    raw === null ||
    !isPicture(raw.picture) ||
    !(raw.kind === 'picture' || raw.kind === 'text' || raw.kind === 'ascii')
  )
    return null
  if (![raw.text, raw.ascii, raw.caption].every(isText) || !isTextList(raw.tags) || !isTextList(raw.targets))
    return null
  return raw.parent === null || isText(raw.parent) ? (raw as Draft) : null
}

export const openSavedDraft = (storage: Storage | null, blank: Draft): SavedDraft<Draft> =>
  new SavedDraft(storage, STORAGE_KEY, parseDraft, blank)
