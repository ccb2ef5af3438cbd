/**
 * The code in the workbench's editor and its last counterexample, saved on every change. Code that
 * a file, a link, a reset or another tab would overwrite moves to a list of earlier versions.
 */
import type { Scenario } from '../../../../bridge/workbench'
import { parseScenario } from '../../../../bridge/workbenchScenario'
import { loadFields, onStorageChange, saveJson } from '../../../session/browserStorage'

const STORAGE_PREFIX = 'quorumble.protocolDraft.'
/** How many earlier versions of one draft are kept. The oldest is dropped first. */
const MAX_EARLIER_VERSIONS = 20

interface Version {
  source: string
  /** When it was replaced, in milliseconds since the epoch. */
  at: number
}

interface StoredDraft {
  /** Null while the code is unchanged, so that a later release can improve the original. */
  source: string | null
  scenario: Scenario | null
  /** Newest first. */
  earlier: Version[]
}

/** The drafts that the storage refused. They last until the tab closes. */
const unsaved = new Map<string, StoredDraft>()

function confirmLeaving(event: Event): void {
  if ([...unsaved.values()].some(({ source }) => source !== null)) event.preventDefault()
}

const isVersion = (value: Partial<Version> | null): value is Version =>
  typeof value?.source === 'string' && typeof value.at === 'number'

export class ProtocolDraft {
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

  constructor(
    storage: Storage | null,
    name: string,
    readonly original: string
  ) {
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
    this.isSaved = this.#storage !== null && !unsaved.has(this.#key)
    if (!unsaved.has(this.#key)) this.#lastStored = source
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
    if (source !== this.source) this.#save(source, this.isPreview)
  }

  /** @returns whether the user's own code was moved to the earlier versions */
  replace(source: string, scenario: Scenario | null): boolean {
    const displaced = this.#current().source
    this.scenario = scenario
    this.#save(source, true)
    return displaced !== null && displaced !== source
  }

  remember(scenario: Scenario): void {
    if (!this.isPreview) this.load()
    this.scenario = scenario
    if (!this.isPreview) this.#save(this.source, false)
  }

  #save(source: string, keepsCurrent: boolean): void {
    const [stored, current] = [this.#stored(), this.#current()]
    // A tab that was frozen, or could not save, may have missed another tab's change.
    const displaced = [keepsCurrent ? current.source : null, stored.source === this.#lastStored ? null : stored.source]
    const added = displaced.flatMap(each => (each === null || each === source ? [] : { source: each, at: Date.now() }))
    const earlier = [...added, ...current.earlier, ...stored.earlier]
      .filter((version, index, all) => all.findIndex(each => each.source === version.source) === index)
      .slice(0, MAX_EARLIER_VERSIONS)
    const draft: StoredDraft = { source: source === this.original ? null : source, scenario: this.scenario, earlier }
    this.source = source
    this.earlier = earlier
    this.isPreview = false
    this.isSaved = saveJson(this.#storage, this.#key, draft)
    this.#lastStored = this.isSaved ? draft.source : stored.source
    if (this.isSaved) unsaved.delete(this.#key)
    else {
      unsaved.set(this.#key, draft)
      if ('addEventListener' in globalThis) addEventListener('beforeunload', confirmLeaving)
    }
  }

  #current(): StoredDraft {
    return unsaved.get(this.#key) ?? this.#stored()
  }

  #stored(): StoredDraft {
    const { source, scenario, earlier } = loadFields(this.#storage, this.#key)
    return {
      source: typeof source === 'string' ? source : null,
      scenario: parseScenario(scenario),
      earlier: Array.isArray(earlier) ? earlier.filter(isVersion) : []
    }
  }
}
