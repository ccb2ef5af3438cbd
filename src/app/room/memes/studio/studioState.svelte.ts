/**
 * The state of the meme studio: the draft, the selected layer and the undo history. The studio's
 * components read it and call its methods.
 */
import type { MemeContentView, MemeDraft, MemeLayer, MemePicture } from '#shared/social/memes'
import { memeText } from '#app/i18n/social/memes'
import type { Version } from '#app/session/drafts/draftHistory.svelte.js'
import type { SavedDraft } from '#app/session/drafts/savedDraft.svelte.js'
import { STICKERS, stickerOf } from '../art/stickers.ts'
import { TEMPLATES, templateOf } from '../art/templates.ts'
import { PAPER, INK } from '../art/shapes.ts'
import { openSavedDraft } from './draft.ts'
import type { Draft, MemeKind } from './draft.ts'
import { addLayer, applyTemplate, changeLayer, LAYERS_MAX, removeLayer, reorderLayer } from './pictureEdits.ts'
import type { LayerChange } from './pictureEdits.ts'

/** The most undo steps retained. This bounds memory and is enough for a long editing session. */
const MAX_UNDO_STEPS = 200
/** The draft is saved once the user has made no change for this long. */
const AUTOSAVE_DELAY_MS = 400
export const TAGS_MAX = 4

export type Tool = keyof typeof memeText.studio.tool

/**
 * The label that marks a change as coming from another tab. Consecutive changes with this label
 * form one undo step.
 */
const OTHER_TAB_GESTURE = 'elsewhere'

const EMPTY: MemePicture = { template: 0, ground: PAPER, layers: [] }

function initialDraft(): Draft {
  const template = TEMPLATES[0]!
  return {
    kind: 'picture',
    picture: applyTemplate(EMPTY, template, null),
    text: memeText.studio.textStart,
    ascii: memeText.studio.asciiStart,
    caption: '',
    tags: [],
    targets: [],
    parent: null
  }
}

type Backdrop = { bitmap: ImageBitmap; bytes: number } | null

/** The draft's photo is too large for Web Storage, so it lasts as long as the page. */
let backdrop = $state.raw<Backdrop>(null)

export class StudioState {
  draft = $state.raw<Draft>(initialDraft())
  /** The index of the selected layer, or -1 if none is selected. */
  selected = $state(-1)
  tool = $state<Tool>('template')
  /** Whether the pointer draws strokes instead of moving layers. */
  drawing = $state(false)
  pen = $state.raw({ size: 18, colour: 12 })
  #undoStack = $state.raw<readonly Draft[]>([])
  #redoStack = $state.raw<readonly Draft[]>([])
  /**
   * The gesture that made the last change. Consecutive changes from one gesture form a single undo
   * step.
   */
  #gesture = ''
  #autosaveTimer: ReturnType<typeof setTimeout> | undefined
  readonly #saved: SavedDraft<Draft>

  constructor(storage: Storage | null) {
    this.#saved = openSavedDraft(storage, initialDraft())
    this.draft = this.#saved.load() ?? initialDraft()
  }

  /** A picture from the user's device that replaces the template. It is never published. */
  get backdrop(): Backdrop {
    return backdrop
  }
  set backdrop(photo: Backdrop) {
    backdrop = photo
  }
  /** False if the storage is blocked or full. */
  get isSaved(): boolean {
    return this.#saved.isSaved
  }
  get earlier(): readonly Version<Draft>[] {
    return this.#saved.history.versions
  }
  get picture(): MemePicture {
    return this.draft.picture
  }
  get layer(): MemeLayer | null {
    return this.picture.layers[this.selected] ?? null
  }
  get isFull(): boolean {
    return this.picture.layers.length >= LAYERS_MAX
  }
  get canUndo(): boolean {
    return this.#undoStack.length > 0
  }
  get canRedo(): boolean {
    return this.#redoStack.length > 0
  }
  get content(): MemeContentView {
    const { kind, picture, text, ascii } = this.draft
    return kind === 'picture' ? { format: 'picture', picture } : { format: kind, text: kind === 'text' ? text : ascii }
  }
  get memeDraft(): MemeDraft {
    const { caption, tags, targets, parent } = this.draft
    return { content: this.content, caption, tags, targets, references: parent === null ? [] : [parent] }
  }

  /**
   * Applies a change to the draft and records it for undo.
   * @param gesture Consecutive changes with the same gesture name form one undo step. An empty name
   *   always starts a new step.
   * @param typed The text being typed, if any, which is used to detect the end of a word.
   */
  change(change: Partial<Draft>, gesture = '', typed = change.caption ?? change.text ?? change.ascii ?? ''): void {
    if (gesture === '' || gesture !== this.#gesture)
      this.#undoStack = [...this.#undoStack, this.draft].slice(-MAX_UNDO_STEPS)
    this.#gesture = gesture
    this.#redoStack = []
    this.#setDraft({ ...this.draft, ...change })
    // End the undo step after each word, so that one undo does not remove the whole text.
    if (/\s$/.test(typed)) this.#gesture = ''
  }

  #setDraft(draft: Draft): void {
    this.draft = draft
    if (this.selected >= draft.picture.layers.length) this.selected = -1
    clearTimeout(this.#autosaveTimer)
    this.#autosaveTimer = setTimeout(() => this.flush(), AUTOSAVE_DELAY_MS)
  }

  /**
   * Saves any unsaved changes immediately. Called by the autosave timer, and when the studio or the
   * page is closed.
   */
  flush(): void {
    if (this.#autosaveTimer === undefined) return
    clearTimeout(this.#autosaveTimer)
    this.#autosaveTimer = undefined
    this.#saved.save(this.draft)
  }

  /**
   * Adopts drafts saved by other tabs, unless this tab has unsaved changes. `undo` restores the
   * draft that was replaced. Returns a function that unsubscribes.
   */
  readonly follow = (): (() => void) =>
    this.#saved.onChange(() => {
      const draft = this.#autosaveTimer === undefined ? this.#saved.load() : null
      if (draft === null) return
      if (this.#gesture !== OTHER_TAB_GESTURE) this.#undoStack = [...this.#undoStack, this.draft].slice(-MAX_UNDO_STEPS)
      this.#gesture = OTHER_TAB_GESTURE
      this.#redoStack = []
      this.selected = -1
      this.draft = draft
    })

  undo(): void {
    const before = this.#undoStack.at(-1)
    if (!before) return
    if (this.#gesture === OTHER_TAB_GESTURE) this.#saved.history.keep(this.draft)
    this.#undoStack = this.#undoStack.slice(0, -1)
    this.#redoStack = [this.draft, ...this.#redoStack]
    this.#gesture = ''
    this.#setDraft(before)
  }

  redo(): void {
    const [after, ...remaining] = this.#redoStack
    if (!after) return
    this.#redoStack = remaining
    this.#undoStack = [...this.#undoStack, this.draft]
    this.#gesture = ''
    this.#setDraft(after)
  }

  startOver(): void {
    this.#replace(initialDraft())
  }

  restore(draft: Draft): void {
    this.#saved.history.keep(this.draft)
    this.selected = -1
    this.change(draft)
  }

  /** The user's own draft moves to the earlier versions. */
  #replace(change: Partial<Draft>): void {
    this.#saved.makeWayFor({ ...this.draft, ...change }, this.draft)
    this.selected = -1
    backdrop = null
    this.change(change)
  }

  chooseTool(tool: Tool): void {
    this.tool = tool
    // The selected layer's controls would stand between the tab and its tool.
    this.selected = -1
    this.drawing = tool === 'draw'
  }

  setKind(kind: MemeKind): void {
    if (kind !== this.draft.kind) this.change({ kind })
  }

  #edit(picture: MemePicture, gesture = '', typed = ''): void {
    if (picture !== this.picture) this.change({ picture }, gesture, typed)
  }

  useTemplate(id: number): void {
    this.#edit(applyTemplate(this.picture, templateOf(id), templateOf(this.picture.template)))
    this.selected = -1
  }

  setGround(ground: number): void {
    this.#edit({ ...this.picture, ground })
  }

  /**
   * Adds a layer and selects it. Returns false if the picture already has the maximum number of
   * layers.
   */
  add(layer: MemeLayer): boolean {
    if (this.isFull) return false
    this.#edit(addLayer(this.picture, layer))
    this.selected = this.picture.layers.length - 1
    return true
  }

  addText(): boolean {
    return this.add({
      kind: 'text',
      x: 500,
      y: 500,
      size: 80,
      turn: 0,
      colour: this.picture.template === 0 ? INK : PAPER,
      text: memeText.studio.newText,
      style: this.picture.template === 0 ? 'bold' : 'outlined'
    })
  }

  /** Adds a sticker, slightly offset from the previous one so that both stay visible. */
  addSticker(id: number): boolean {
    const shift = (this.picture.layers.length % 6) * 40
    return this.add({
      kind: 'sticker',
      x: 420 + shift,
      y: 460 + shift,
      size: 240,
      turn: 0,
      colour: (stickerOf(id) ?? STICKERS[0]!).colour,
      sticker: id
    })
  }

  changeLayer(index: number, change: LayerChange, gesture = ''): void {
    this.#edit(changeLayer(this.picture, index, change), gesture, change.text)
  }

  /**
   * Moves, resizes or rotates a layer by a relative amount.
   * @param by The offsets, in canvas units for `x`, `y` and `size`, and in degrees for `turn`.
   */
  nudge(index: number, by: { x?: number; y?: number; size?: number; turn?: number }): void {
    const layer = this.picture.layers[index]
    if (!layer) return
    const { x = 0, y = 0, size = 0, turn = 0 } = by
    this.changeLayer(
      index,
      { x: layer.x + x, y: layer.y + y, size: layer.size + size, turn: layer.turn + turn },
      `nudge ${index}`
    )
  }

  remove(index: number): void {
    this.#edit(removeLayer(this.picture, index))
    this.selected = Math.min(index, this.picture.layers.length - 1)
  }

  reorder(index: number, by: 1 | -1): void {
    const next = reorderLayer(this.picture, index, by)
    if (next === this.picture) return
    this.#edit(next)
    this.selected = index + by
  }

  /**
   * Starts the draft from an existing meme and records that meme as its parent. A remix of that meme
   * is continued instead, because a reload opens the same address again.
   */
  remix(content: MemeContentView, parent: string, tags: readonly string[]): void {
    if (this.draft.parent === parent) return
    this.#replace({
      ...(content.format === 'picture'
        ? { kind: 'picture', picture: content.picture }
        : { kind: content.format, [content.format]: content.text }),
      parent,
      tags: [...tags],
      caption: ''
    })
  }
}
