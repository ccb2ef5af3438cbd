/**
 * Holds the agent draft that the form, the TOML editor and the script editor share. The TOML text
 * is the source of truth, and the form reads from it and writes to it, so the editors cannot
 * disagree. Changes can be undone, and the draft survives a reload.
 */
import type { PresetName } from '../../agent/config/presets'
import { pathOf } from '../../agent/config/schema'
import type { ProducerConfig } from '../../agent/config/config'
import type { ConfigKey } from '../../agent/config/schema'
import { changeValue, parseConfig } from '../../agent/config/toml'
import type { Problem } from '../../agent/config/toml'
import type { RememberedProgram } from './node/agentPrograms'
import { recall, remember, whenWritten } from './remembered'

const STORAGE_KEY = 'quorumble.agentDraft'
/** Maximum depth of the undo stack. */
const UNDO_STEPS = 50
/** Edits of the same kind within this time of each other form one undo step. */
const SAME_CHANGE_MS = 1500
/** The change kind for edits made in another tab. Consecutive ones form one undo step. */
const ELSEWHERE = 'elsewhere'
/** Longest draft that is restored from storage. */
const DRAFT_LENGTH = 100_000

/** A configuration problem or script syntax error that an editor highlights. */
export type Marked = Omit<Problem, 'key'>

export interface Draft {
  toml: string
  script: string
  /** Whether the agent uses the script. */
  scripted: boolean
}

const EMPTY: Draft = { toml: '', script: '', scripted: false }

export class Workbench {
  draft = $state.raw<Draft>(EMPTY)
  /** Earlier drafts, oldest first. */
  past = $state.raw<readonly Draft[]>([])
  readonly parsed = $derived(parseConfig(this.draft.toml))
  /** The parsed configuration, or the last valid one while the TOML has errors. */
  readonly config = $derived.by(() => (this.#good = this.parsed.config ?? this.#good))
  readonly problems = $derived<readonly Problem[]>(this.parsed.problems)
  readonly sound = $derived(this.parsed.config !== null)
  /** Whether a stored draft was restored. */
  readonly resumed: boolean
  #good: ProducerConfig = parseConfig('').config!
  /**
   * The TOML text when the user entered the current form field, and after that field's latest edit.
   */
  #control = { before: '', after: '' }
  #lastChange = { kind: '', at: -Infinity }
  readonly #storage: Storage | null
  readonly #now: () => number

  /**
   * @param storage null if access is denied
   * @param now the clock used to group edits into undo steps
   */
  constructor(storage: Storage | null, now: () => number = () => Date.now()) {
    this.#storage = storage
    this.#now = now
    const stored = readStored(storage)
    this.resumed = stored !== null
    this.draft = stored ?? EMPTY
  }

  /**
   * Adopts drafts written by other tabs. `undo` restores the local draft.
   * @returns a function that stops syncing
   */
  readonly follow = (): (() => void) =>
    whenWritten(STORAGE_KEY, () => {
      const draft = readStored(this.#storage)
      if (draft === null) return
      if (this.#lastChange.kind !== ELSEWHERE) this.past = [...this.past, this.draft].slice(-UNDO_STEPS)
      this.#lastChange = { kind: ELSEWHERE, at: -Infinity }
      this.draft = draft
    })

  get kept(): boolean {
    return this.#storage !== null
  }

  /** @param kind changes of the same kind in quick succession form one undo step */
  change(change: Partial<Draft>, kind: string): void {
    const next = { ...this.draft, ...change }
    if (next.toml === this.draft.toml && next.script === this.draft.script && next.scripted === this.draft.scripted) return
    const at = this.#now()
    const goesOn = kind === this.#lastChange.kind && at - this.#lastChange.at < SAME_CHANGE_MS
    if (!goesOn) this.past = [...this.past, this.draft].slice(-UNDO_STEPS)
    this.#lastChange = { kind, at }
    this.#put(next)
  }

  undo(): void {
    const before = this.past.at(-1)
    if (before === undefined) return
    this.past = this.past.slice(0, -1)
    this.#lastChange = { kind: '', at: -Infinity }
    this.#put(before)
  }

  #put(draft: Draft): void {
    this.draft = draft
    remember(this.#storage, STORAGE_KEY, draft)
  }

  /** Call this when a form field receives the focus, so that `revertEdit` can restore the text. */
  begin(): void {
    this.#control = { before: this.draft.toml, after: this.draft.toml }
  }

  /**
   * Sets a value from the form. An invalid value reverts the field's edit.
   * @returns the error message, or null if the value is valid
   */
  set(key: ConfigKey, value: unknown): string | null {
    const text = changeValue(this.draft.toml, this.config, key, value)
    const { problems } = parseConfig(text)
    const wrong = problems.find(({ severity, key: path }) => severity === 'error' && path === pathOf(key))
    if (wrong !== undefined) {
      this.takeBack(key)
      return wrong.message
    }
    this.change({ toml: text }, pathOf(key))
    this.#control.after = text
    return null
  }

  /**
   * Undoes the current field's edit. Invalid input often has a valid prefix, such as the `2` of
   * `2,5,` or the start of an overlong name, and the user did not mean to keep that prefix.
   */
  takeBack(key: ConfigKey): void {
    const { before, after } = this.#control
    if (this.draft.toml === after) this.change({ toml: before }, pathOf(key))
    this.#control.after = before
  }

  /** The program that this draft would run. */
  get program(): RememberedProgram {
    const { toml, script, scripted } = this.draft
    return { toml, script: scripted ? script : null, peers: [...this.config.peers] }
  }

  /**
   * Returns the preset whose text matches the draft exactly, or null if the draft is customised.
   */
  presetAmong(files: ReadonlyMap<PresetName, string>): PresetName | null {
    return this.draft.scripted ? null : ([...files].find(([, text]) => text === this.draft.toml)?.[0] ?? null)
  }
}

function readStored(storage: Storage | null): Draft | null {
  const { toml, script, scripted } = (recall(storage, STORAGE_KEY) ?? {}) as Record<string, unknown>
  if (typeof toml !== 'string' || typeof script !== 'string' || toml.length + script.length > DRAFT_LENGTH) return null
  return { toml, script, scripted: scripted === true }
}
