/** The level on which this tab plays, by hand and by script, and whether the user has earned the second. */
import type { MatchLevel } from '#agent/script/tasteMap'
import { browserStorage, loadFields, saveFields } from '../../session/browserStorage.ts'
import { loadWork, saveWork } from '../../session/drafts/tabWork.ts'

const STORAGE_KEY = 'quorumble.match'

export class LevelProgress {
  #level = $state<MatchLevel>(1)
  #isUnlocked = $state(false)
  /** The level of the class's match that this tab last followed. */
  #classLevel = $state<unknown>()

  /** A new tab starts on the level that the user last chose. */
  constructor() {
    const stored = loadFields(browserStorage(), STORAGE_KEY)
    const tab = loadWork('matchLevel')
    this.#isUnlocked = stored.isUnlocked === true
    this.#classLevel = tab.classLevel
    const lastChosen = this.#isUnlocked ? stored.level : 1
    this.#level = (tab.level ?? lastChosen) === 2 ? 2 : 1
  }

  get level(): MatchLevel {
    return this.#level
  }

  get hasChoice(): boolean {
    return this.#isUnlocked || this.#classLevel === 2 || this.#level === 2
  }

  choose(level: MatchLevel): void {
    this.#level = level
    this.#saveTab()
    saveFields(browserStorage(), STORAGE_KEY, { level })
  }

  unlock(): void {
    this.#isUnlocked = true
    saveFields(browserStorage(), STORAGE_KEY, { isUnlocked: true })
  }

  /** A student practises on the level that the teacher has chosen, until they choose the other themselves. */
  followClass(level: MatchLevel): void {
    if (level === this.#classLevel) return
    this.#level = this.#classLevel = level
    this.#saveTab()
  }

  #saveTab(): void {
    saveWork('matchLevel', { level: this.#level, classLevel: this.#classLevel })
  }
}

export const levelProgress = new LevelProgress()
