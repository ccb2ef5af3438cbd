/**
 * Tracks the memes that the user has hidden and the creators that the user has muted. Hiding
 * affects only this device and removes nothing from the chain. The list can be shared as text, for
 * example between a teacher and a class.
 */
import type { ApiResult } from '#shared/apiResult'
import { extractPastedJson } from '#core/encoding/pastedText'
import { loadJson, saveJson, onStorageChange } from '#app/session/browserStorage'
import { classModeration } from '../classModeration.svelte.ts'
import { hiddenMemesText } from '#app/i18n/social/hiddenMemes'

const STORAGE_KEY = 'quorumble.hidden-memes'
/**
 * The maximum number of hidden memes. The same limit applies separately to muted creators. The
 * oldest entries are dropped first.
 */
const MAX_ENTRIES = 500
/** Identifies the format of an exported list. */
const FORMAT = 'quorumble-hide-list-1'
/**
 * The longest list that is parsed. It allows for 500 memes and 500 creators of 64 hex digits each,
 * plus JSON punctuation.
 */
const MAX_LIST_CHARS = 80_000
const KEY_PATTERN = /^[0-9a-f]{64}$/

const stringsOf = (value: unknown): string[] =>
  Array.isArray(value) ? value.filter(each => typeof each === 'string').slice(-MAX_ENTRIES) : []

function parseList(text: string): { memes: string[]; creators: string[] } | null {
  if (text.length > MAX_LIST_CHARS) return null
  try {
    const raw = JSON.parse(extractPastedJson(text)) as { format?: unknown; memes?: unknown; creators?: unknown } | null
    if (raw?.format !== FORMAT) return null
    const memes = stringsOf(raw.memes)
    const creators = stringsOf(raw.creators)
    return [...memes, ...creators].every(key => KEY_PATTERN.test(key)) ? { memes, creators } : null
  } catch {
    return null
  }
}

export class HiddenMemes {
  memes = $state.raw<readonly string[]>([])
  creators = $state.raw<readonly string[]>([])
  readonly #storage: Storage | null

  constructor(storage: Storage | null) {
    this.#storage = storage
    this.#load()
  }

  /** Reloads the list whenever another tab changes it. Returns a function that unsubscribes. */
  readonly follow = (): (() => void) => onStorageChange(STORAGE_KEY, () => this.#load())

  #load(): void {
    const raw = loadJson(this.#storage, STORAGE_KEY) as { memes?: unknown; creators?: unknown } | null
    this.memes = stringsOf(raw?.memes)
    this.creators = stringsOf(raw?.creators)
  }

  has(meme: { id: string; creator: string }): boolean {
    return (
      this.memes.includes(meme.id) || this.creators.includes(meme.creator) || classModeration.hidden.includes(meme.id)
    )
  }

  hide(id: string): void {
    this.#save([...this.memes, id], this.creators)
  }

  mute(creator: string): void {
    this.#save(this.memes, [...this.creators, creator])
  }

  get list(): string {
    return JSON.stringify({ format: FORMAT, memes: this.memes, creators: this.creators })
  }

  /**
   * Adds the entries of a shared list to those that are already hidden.
   * @returns The number of memes and creators added, or a `bad-list` error if `text` is not a valid
   *   list.
   */
  importList(text: string): ApiResult<number> {
    const list = parseList(text)
    if (list === null)
      return {
        ok: false,
        code: 'bad-list',
        message: hiddenMemesText.badList
      }
    const countBefore = this.memes.length + this.creators.length
    this.#save([...new Set([...this.memes, ...list.memes])], [...new Set([...this.creators, ...list.creators])])
    return { ok: true, value: this.memes.length + this.creators.length - countBefore }
  }

  showAll(): void {
    this.#save([], [])
  }

  #save(memes: readonly string[], creators: readonly string[]): void {
    this.memes = memes.slice(-MAX_ENTRIES)
    this.creators = creators.slice(-MAX_ENTRIES)
    saveJson(this.#storage, STORAGE_KEY, { memes: this.memes, creators: this.creators })
  }
}
