/**
 * The text in the editor for custom rules, saved on every change. Each draft is stored under the
 * script that its run uses, so that opening a shared link neither hides that link's script nor
 * overwrites the user's own. Text that would be lost or hidden moves to the earlier versions.
 */
import { loadJson } from '#app/session/browserStorage'
import { DraftHistory, type Version } from '#app/session/drafts/draftHistory.svelte.js'
import { isUnsaved, loadDraft, saveDraft } from '#app/session/drafts/draftStorage'

const STORAGE_KEY = 'quorumble.labDrafts'
/** How many drafts are kept. The least recently changed one then moves to the earlier versions. */
const MAX_DRAFTS = 10

interface SavedDraft {
  /** The script that the run used while this was typed, or '' if it used none. */
  running: string
  text: string
}

const isSavedDraft = (value: Partial<SavedDraft> | null): value is SavedDraft =>
  typeof value?.running === 'string' && typeof value.text === 'string'

const parseDrafts = (stored: unknown): SavedDraft[] => (Array.isArray(stored) ? stored.filter(isSavedDraft) : [])
const parseText = (stored: unknown): string | null =>
  typeof stored === 'string' && stored.trim() !== '' ? stored : null

export class RulesDraft {
  /** False if the storage is blocked or full. */
  isPersisted = $state(true)
  #text = $state('')
  /** The text that this tab last read or stored. Overwriting any other would lose another tab's work. */
  #lastStored: string
  #running: string
  readonly #storage: Storage | null
  readonly #history: DraftHistory<string>

  /** @param running the script of the run that is being opened, or '' */
  constructor(storage: Storage | null, running: string) {
    this.#storage = storage
    this.#running = running
    this.#history = new DraftHistory(storage, STORAGE_KEY, parseText)
    const drafts = parseDrafts(loadDraft(storage, STORAGE_KEY))
    const draft = drafts.find(each => each.running === running) ?? (running === '' ? drafts[0] : undefined)
    this.#text = this.#lastStored = draft?.text ?? running
    this.isPersisted = storage !== null && !isUnsaved(storage, STORAGE_KEY)
  }

  get earlier(): readonly Version<string>[] {
    return this.#history.versions
  }

  get text(): string {
    return this.#text
  }

  set text(text: string) {
    this.#text = text
    this.setRunning(this.#running)
  }

  /** @returns whether the user's own text was moved to the earlier versions */
  showExample(example: string): boolean {
    if (example === this.#text) return false
    const isKept = this.#history.keep(this.#text)
    this.#history.markAsCopy(example)
    this.text = example
    return isKept
  }

  restore(text: string): void {
    this.#history.keep(this.#text)
    this.text = text
  }

  /**
   * Call this when the user runs or removes a script. The draft then belongs to the new run. Removing
   * a shared link's script instead returns to what the user had typed before opening the link.
   */
  setRunning(running: string): void {
    const drafts = parseDrafts(loadDraft(this.#storage, STORAGE_KEY))
    const earlier = running === '' && this.#running !== '' ? drafts.find(each => each.running === '') : undefined
    if (earlier !== undefined) {
      if (this.#text !== this.#running && this.#text !== earlier.text) this.#history.keep(this.#text)
      ;[this.#running, this.#text] = ['', earlier.text]
    }
    const isReplaced = (each: SavedDraft): boolean => each.running === running || each.running === this.#running
    const others = drafts.filter(each => !isReplaced(each))
    // A fresh lab offers the first draft, so that one is hidden even if it stays in the list.
    for (const [index, stored] of parseDrafts(loadJson(this.#storage, STORAGE_KEY)).entries())
      if ((index === 0 || isReplaced(stored)) && stored.text !== this.#lastStored && stored.text !== this.#text)
        this.#history.keep(stored.text)
    this.#running = running
    const next = [{ running, text: this.#text }, ...others]
    for (const { text } of next.splice(MAX_DRAFTS)) this.#history.keep(text)
    const isOwnWork = this.#history.isOwnWork(this.#text)
    this.isPersisted = saveDraft(this.#storage, STORAGE_KEY, next, isOwnWork, !this.#history.flush())
    if (this.isPersisted) this.#lastStored = this.#text
  }
}
