/** Holds the progress of the first-agent guide and persists it across reloads. */
import type { TransactionIntent } from '../../bridge/api'
import type { Hex } from '../../bridge/views'
import { advance, currentStep, GUIDE_START, notice, saneProgress, skip } from '../logic/guide'
import type { GuideFacts, GuideProgress, GuideStep } from '../logic/guide'
import { recall, remember, whenWritten } from './remembered'

const STORAGE_KEY = 'quorumble.guide'

export class Guide {
  progress = $state.raw<GuideProgress>(GUIDE_START)
  readonly step = $derived(currentStep(this.progress))
  readonly #storage: Storage | null

  /**
   * @param storage `localStorage`, or null if access is denied, in which case progress lasts until
   *   the tab closes
   */
  constructor(storage: Storage | null) {
    this.#storage = storage
    this.progress = saneProgress(recall(storage, STORAGE_KEY))
  }

  /**
   * Keeps the progress in sync with other tabs.
   * @returns a function that stops syncing
   */
  readonly follow = (): (() => void) => whenWritten(STORAGE_KEY, () => (this.progress = saneProgress(recall(this.#storage, STORAGE_KEY))))

  /** @returns the steps that this update completed */
  look(facts: GuideFacts): GuideStep[] {
    const before = this.progress
    const after = advance(before, facts)
    if (after === before) return []
    this.#put(after)
    return (Object.keys(after.passed) as GuideStep[]).filter(step => after.passed[step] === 'done' && before.passed[step] !== 'done')
  }

  notice(intent: TransactionIntent, meme: Hex | null): void {
    const next = notice(this.progress, intent, meme)
    if (next !== this.progress) this.#put(next)
  }

  skip(step: GuideStep): void {
    this.#put(skip(this.progress, step))
  }

  restart(): void {
    this.#put(GUIDE_START)
  }

  #put(progress: GuideProgress): void {
    this.progress = progress
    remember(this.#storage, STORAGE_KEY, progress)
  }
}
