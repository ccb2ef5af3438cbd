/**
 * Holds the agent draft that the form, the TOML editor and the script editor share. The TOML text
 * is the source of truth, and the form reads from it and writes to it, so the editors cannot
 * disagree. Changes can be undone, and the draft and its earlier versions survive a reload.
 */
import { configKeyPath } from '#agent/config/schema'
import type { ProducerConfig } from '#agent/config/config'
import type { ConfigKey } from '#agent/config/schema'
import { changeValue, parseConfig } from '#agent/config/toml'
import type { Problem } from '#agent/config/toml'
import type { RememberedProgram } from '../../session/node/agentPrograms.ts'
import type { Version } from '../../session/drafts/draftHistory.svelte.ts'
import { SavedDraft } from '../../session/drafts/savedDraft.svelte.ts'

const STORAGE_KEY = 'quorumble.agentDraft'
/** Maximum depth of the undo stack. */
const MAX_UNDO_STEPS = 50
/** Edits of the same kind within this time of each other form one undo step. */
const COALESCE_WINDOW_MS = 1500
/**
 * The label that marks an edit as coming from another tab. Consecutive edits with this label form
 * one undo step.
 */
const OTHER_TAB_CHANGE = 'elsewhere'
const UNDO_CHANGE = 'undo'

export interface Draft {
  toml: string
  script: string
  /** Whether the agent uses the script. */
  scripted: boolean
}

const EMPTY: Draft = { toml: '', script: '', scripted: false }

export class AgentEditor {
  draft = $state.raw<Draft>(EMPTY)
  /** Earlier drafts, oldest first. */
  undoStack = $state.raw<readonly Draft[]>([])
  readonly parsed = $derived(parseConfig(this.draft.toml))
  /** The parsed configuration, or the last valid one while the TOML has errors. */
  readonly config = $derived.by(() => (this.#lastValidConfig = this.parsed.config ?? this.#lastValidConfig))
  readonly problems = $derived<readonly Problem[]>(this.parsed.problems)
  readonly isValid = $derived(this.parsed.config !== null)
  /** Whether a stored draft was restored. */
  readonly resumed: boolean
  #lastValidConfig: ProducerConfig = parseConfig('').config!
  /**
   * The TOML text when the user entered the current form field, and after that field's latest edit.
   */
  #fieldEdit = { before: '', after: '' }
  #lastChange = { kind: '', at: -Infinity }
  readonly #saved: SavedDraft<Draft>
  readonly #now: () => number

  /**
   * @param storage null if access is denied
   * @param now the clock used to group edits into undo steps
   */
  constructor(storage: Storage | null, now: () => number = () => Date.now()) {
    this.#saved = new SavedDraft(storage, STORAGE_KEY, parseDraft, EMPTY)
    this.#now = now
    const stored = this.#saved.load()
    this.resumed = stored !== null
    this.draft = stored ?? EMPTY
  }

  /**
   * Adopts drafts written by other tabs. `undo` restores the local draft.
   * @returns a function that stops syncing
   */
  readonly follow = (): (() => void) =>
    this.#saved.onChange(() => {
      const draft = this.#saved.load()
      if (draft === null) return
      if (this.#lastChange.kind !== OTHER_TAB_CHANGE)
        this.undoStack = [...this.undoStack, this.draft].slice(-MAX_UNDO_STEPS)
      this.#lastChange = { kind: OTHER_TAB_CHANGE, at: -Infinity }
      this.draft = draft
    })

  get isPersisted(): boolean {
    return this.#saved.isSaved
  }

  get earlier(): readonly Version<Draft>[] {
    return this.#saved.history.versions
  }

  /** @param kind changes of the same kind in quick succession form one undo step */
  change(change: Partial<Draft>, kind: string): void {
    const next = { ...this.draft, ...change }
    if (next.toml === this.draft.toml && next.script === this.draft.script && next.scripted === this.draft.scripted)
      return
    const at = this.#now()
    const isSameChange = kind === this.#lastChange.kind && at - this.#lastChange.at < COALESCE_WINDOW_MS
    if (!isSameChange) this.undoStack = [...this.undoStack, this.draft].slice(-MAX_UNDO_STEPS)
    this.#lastChange = { kind, at }
    this.#save(next)
  }

  /** Takes text from a preset, an example, a file or a link. The user's own moves to the earlier versions. */
  replace(change: Partial<Draft>, kind: string): void {
    this.#saved.makeWayFor({ ...this.draft, ...change }, this.draft)
    this.change(change, kind)
  }

  restore(draft: Draft): void {
    this.#saved.history.keep(this.draft)
    this.#lastChange = { kind: '', at: -Infinity }
    this.change(draft, 'restore')
  }

  undo(): void {
    const before = this.undoStack.at(-1)
    if (before === undefined) return
    this.undoStack = this.undoStack.slice(0, -1)
    // There is no redo, and one step may hold minutes of typing or all of another tab's work.
    if (this.#lastChange.kind !== UNDO_CHANGE) this.#saved.history.keep(this.draft)
    this.#lastChange = { kind: UNDO_CHANGE, at: -Infinity }
    this.#save(before)
  }

  #save(draft: Draft): void {
    this.draft = draft
    this.#saved.save(draft)
  }

  /** Call this when a form field receives the focus, so that `revertEdit` can restore the text. */
  beginEdit(): void {
    this.#fieldEdit = { before: this.draft.toml, after: this.draft.toml }
  }

  /**
   * Sets a value from the form. An invalid value reverts the field's edit.
   * @returns the error message, or null if the value is valid
   */
  set(key: ConfigKey, value: unknown): string | null {
    const text = changeValue(this.draft.toml, this.config, key, value)
    const { problems } = parseConfig(text)
    const fieldError = problems.find(({ severity, key: path }) => severity === 'error' && path === configKeyPath(key))
    if (fieldError !== undefined) {
      this.revertEdit(key)
      return fieldError.message
    }
    this.change({ toml: text }, configKeyPath(key))
    this.#fieldEdit.after = text
    return null
  }

  /**
   * Undoes the current field's edit. Invalid input often has a valid prefix, such as the `2` of
   * `2,5,` or the start of an overlong name, and the user did not mean to keep that prefix.
   */
  revertEdit(key: ConfigKey): void {
    const { before, after } = this.#fieldEdit
    if (this.draft.toml === after) this.change({ toml: before }, configKeyPath(key))
    this.#fieldEdit.after = before
  }

  /** The program that this draft would run. */
  get program(): RememberedProgram {
    const { toml, script, scripted } = this.draft
    return { toml, script: scripted ? script : null, peers: [...this.config.peers] }
  }
}

function parseDraft(stored: unknown): Draft | null {
  const { toml, script, scripted } = (stored ?? {}) as Record<string, unknown>
  return typeof toml === 'string' && typeof script === 'string' ? { toml, script, scripted: scripted === true } : null
}
