/** Holds the progress of the first-agent guide and persists it across reloads. */
import type { TransactionIntent } from '../../../bridge/api'
import type { Hex } from '../../../bridge/hex'
import { advance, currentStep, INITIAL_PROGRESS, trackIntent, parseProgress, skip } from './guideProgress'
import type { GuideFacts, GuideProgress, GuideStep } from './guideProgress'
import { loadJson, saveJson, onStorageChange } from '../../session/browserStorage'

const STORAGE_KEY = 'quorumble.guide'

export class Guide {
  progress = $state.raw<GuideProgress>(INITIAL_PROGRESS)
  readonly step = $derived(currentStep(this.progress))
  readonly #storage: Storage | null

  /**
   * @param storage `localStorage`, or null if access is denied, in which case progress lasts until
   *   the tab closes
   */
  constructor(storage: Storage | null) {
    this.#storage = storage
    this.progress = parseProgress(loadJson(storage, STORAGE_KEY))
  }

  /**
   * Keeps the progress in sync with other tabs.
   * @returns a function that stops syncing
   */
  readonly follow = (): (() => void) =>
    onStorageChange(STORAGE_KEY, () => (this.progress = parseProgress(loadJson(this.#storage, STORAGE_KEY))))

  /** @returns the steps that this update completed */
  update(facts: GuideFacts): GuideStep[] {
    const before = this.progress
    const after = advance(before, facts)
    if (after === before) return []
    this.#save(after)
    return (Object.keys(after.passed) as GuideStep[]).filter(
      step => after.passed[step] === 'done' && before.passed[step] !== 'done'
    )
  }

  trackIntent(intent: TransactionIntent, meme: Hex | null): void {
    const next = trackIntent(this.progress, intent, meme)
    if (next !== this.progress) this.#save(next)
  }

  skip(step: GuideStep): void {
    this.#save(skip(this.progress, step))
  }

  restart(): void {
    this.#save(INITIAL_PROGRESS)
  }

  #save(progress: GuideProgress): void {
    this.progress = progress
    saveJson(this.#storage, STORAGE_KEY, progress)
  }
}
