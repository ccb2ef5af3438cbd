/**
 * The text in the editor for custom rules, saved on every change. Each draft is stored under the
 * script that its run uses, so that opening a shared link neither hides that link's script nor
 * overwrites the user's own.
 */
import { loadJson, saveJson } from '../../../session/browserStorage'

const STORAGE_KEY = 'quorumble.labDrafts'
/** How many drafts are kept. The least recently changed one is dropped first. */
const MAX_DRAFTS = 10

interface SavedDraft {
  /** The script that the run used while this was typed, or '' if it used none. */
  running: string
  text: string
}

const isSavedDraft = (value: Partial<SavedDraft> | null): value is SavedDraft =>
  typeof value?.running === 'string' && typeof value.text === 'string'

/** Replaces the storage where the browser denies it, so that drafts at least outlive the screen. */
let inMemory: SavedDraft[] = []

export class RulesDraft {
  #text = $state('')
  #running: string
  readonly #storage: Storage | null

  /** @param running the script of the run that is being opened, or '' */
  constructor(storage: Storage | null, running: string) {
    this.#storage = storage
    this.#running = running
    const drafts = this.#load()
    const draft = drafts.find(each => each.running === running) ?? (running === '' ? drafts[0] : undefined)
    this.#text = draft?.text ?? running
  }

  get isPersisted(): boolean {
    return this.#storage !== null
  }

  get text(): string {
    return this.#text
  }

  set text(text: string) {
    this.#text = text
    this.setRunning(this.#running)
  }

  /**
   * Call this when the user runs or removes a script. The draft then belongs to the new run. Removing
   * a shared link's script instead returns to what the user had typed before opening the link.
   */
  setRunning(running: string): void {
    const drafts = this.#load()
    const earlier = running === '' && this.#running !== '' ? drafts.find(each => each.running === '') : undefined
    if (earlier !== undefined) [this.#running, this.#text] = ['', earlier.text]
    const others = drafts.filter(each => each.running !== running && each.running !== this.#running)
    this.#running = running
    inMemory = [{ running, text: this.#text }, ...others].slice(0, MAX_DRAFTS)
    saveJson(this.#storage, STORAGE_KEY, inMemory)
  }

  #load(): SavedDraft[] {
    if (this.#storage === null) return inMemory
    const stored = loadJson(this.#storage, STORAGE_KEY)
    return Array.isArray(stored) ? stored.filter(isSavedDraft) : []
  }
}
