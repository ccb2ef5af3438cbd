/**
 * The code in the workbench's editor and its last counterexample, saved on every change. Code that
 * a file, a link, a reset or another tab would overwrite moves to a list of earlier versions.
 */
import type { Scenario } from '#shared/workbench/workbench'
import { parseScenario } from '#shared/workbench/workbenchScenario'
import { loadJson, onStorageChange } from '#app/session/browserStorage'
import { MAX_EARLIER_VERSIONS } from '#app/session/drafts/draftHistory.svelte.js'
import { isUnsaved, loadDraft, saveDraft } from '#app/session/drafts/draftStorage'

const STORAGE_PREFIX = 'quorumble.protocolDraft.'

interface Version {
  source: string
  /** When it was replaced, in milliseconds since the epoch. */
  at: number
  isCopy?: boolean
}

interface StoredDraft {
  /** Null while the code is unchanged, so that a later release can improve the original. */
  source: string | null
  /** Whether the code is a file's, unedited. Such versions are the first to be dropped. */
  isCopy: boolean
  scenario: Scenario | null
  /** Newest first. */
  earlier: Version[]
}

const isVersion = (value: Partial<Version> | null): value is Version =>
  typeof value?.source === 'string' && typeof value.at === 'number'

export class ProtocolDraft {
  readonly original: string
  source = $state('')
  scenario = $state.raw<Scenario | null>(null)
  earlier = $state.raw<readonly Version[]>([])
  /** False if the storage is blocked or full. */
  isSaved = $state(true)
  /** True while the code comes from a link. It is not stored until the user changes it. */
  isPreview = $state(false)
  /** The stored code as this tab last read or wrote it. */
  #lastStored: string | null = null
  readonly #storage: Storage | null
  readonly #key: string

  constructor(storage: Storage | null, name: string, original: string) {
    this.original = original
    this.#storage = storage
    this.#key = STORAGE_PREFIX + name
    this.load()
  }

  /** Whether the user has code of their own, which a preview may be hiding. */
  get hasOwnCode(): boolean {
    return this.#current().source !== null
  }

  /** Shows the user's own draft, and ends a preview. */
  load(): void {
    const { source, scenario, earlier } = this.#current()
    this.source = source ?? this.original
    this.scenario = scenario
    this.earlier = earlier
    this.isPreview = false
    this.isSaved = this.#storage !== null && !isUnsaved(this.#storage, this.#key)
    if (!isUnsaved(this.#storage, this.#key)) this.#lastStored = source
  }

  /**
   * Adopts the changes of other tabs.
   * @returns a function that stops doing so
   */
  follow(): () => void {
    return onStorageChange(this.#key, () => this.isPreview || this.load())
  }

  preview(source: string, scenario: Scenario | null): void {
    this.source = source
    this.scenario = scenario
    this.isPreview = true
  }

  edit(source: string): void {
    if (source !== this.source) this.#save(source, this.isPreview, false)
  }

  /** @returns whether the user's own code was moved to the earlier versions */
  replace(source: string, scenario: Scenario | null): boolean {
    const { source: displaced, isCopy, earlier } = this.#current()
    const isOwn = [{ source: displaced, isCopy }, ...earlier].some(
      each => each.source === source && each.isCopy !== true
    )
    this.scenario = scenario
    this.#save(source, true, !isOwn)
    return displaced !== null && displaced !== source
  }

  remember(scenario: Scenario): void {
    if (!this.isPreview) this.load()
    this.scenario = scenario
    if (!this.isPreview) this.#save(this.source, false, this.#current().isCopy)
  }

  #save(source: string, keepsCurrent: boolean, isCopy: boolean): void {
    const stored = parseDraft(loadJson(this.#storage, this.#key))
    const current = this.#current()
    // A tab that was frozen, or could not save, may have missed another tab's change.
    const displaced = [...(keepsCurrent ? [current] : []), ...(stored.source === this.#lastStored ? [] : [stored])]
    const added = displaced.flatMap(each =>
      each.source === null || each.source === source ? [] : { source: each.source, at: Date.now(), isCopy: each.isCopy }
    )
    const earlier = withinLimit([...added, ...current.earlier, ...stored.earlier])
    const draft: StoredDraft = {
      source: source === this.original ? null : source,
      isCopy,
      scenario: this.scenario,
      earlier
    }
    this.source = source
    this.earlier = earlier
    this.isPreview = false
    this.isSaved = saveDraft(this.#storage, this.#key, draft, draft.source !== null || earlier.length > 0)
    this.#lastStored = this.isSaved ? draft.source : stored.source
  }

  #current(): StoredDraft {
    return parseDraft(loadDraft(this.#storage, this.#key))
  }
}

function parseDraft(stored: unknown): StoredDraft {
  const { source, isCopy, scenario, earlier } = (stored ?? {}) as Record<string, unknown>
  return {
    source: typeof source === 'string' ? source : null,
    isCopy: isCopy === true,
    scenario: parseScenario(scenario),
    earlier: Array.isArray(earlier) ? earlier.filter(isVersion) : []
  }
}

/** Drops repeated versions, and then the oldest. Opening a class's files must not push out the user's own code. */
function withinLimit(versions: readonly Version[]): Version[] {
  const kept = versions.filter((version, index) => versions.findIndex(each => each.source === version.source) === index)
  while (kept.length > MAX_EARLIER_VERSIONS) {
    // The newest version stays even if it is a copy, because Undo restores it.
    const oldestCopy = kept.findLastIndex(({ isCopy }) => isCopy)
    kept.splice(oldestCopy > 0 ? oldestCopy : -1, 1)
  }
  return kept
}
