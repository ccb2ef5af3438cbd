/**
 * Remembers the current piece of work of each screen that keeps its work in its address. The screen's plain address
 * continues that work, whichever tab, link or shortcut leads there.
 */
import { repairHash } from './repairHash.ts'

const SIMULATOR = '/lab'
/** The simulator shows one run under several protocols. */
const SIMULATOR_PATHS = /^\/lab(\/longest-chain(\/both)?|\/proposer-rule)?$/
const OTHER_PATHS = /^\/(testnet|lab\/(double-spend|selfish-mining|level\/[\w-]{1,32}))$/
/** How many replaced runs are kept. The oldest is dropped first. */
export const MAX_EARLIER_RUNS = 10
/** More screens than the page has, because an address can name a level that does not exist. */
const MAX_SCREENS = 64

/** Returns the plain path of the screen that an address belongs to, or null if it keeps no work there. */
function screenOf(hash: string): string | null {
  const { path } = repairHash(hash)
  if (SIMULATOR_PATHS.test(path)) return SIMULATOR
  return OTHER_PATHS.test(path) ? path : null
}

/** Identifies a run, whichever of its moments and protocols the address shows. */
const runOf = (hash: string): string => repairHash(hash).query.replace(/&t=\d+/, '')

const addressesIn = (stored: unknown): string[] =>
  Array.isArray(stored) ? stored.filter((each): each is string => typeof each === 'string' && each[0] === '#') : []

export class CurrentWork {
  /** One address for each screen, newest first. */
  #addresses: readonly string[]
  /** Whether the user has changed the simulator's current run. A run that only came from a link needs no keeping. */
  #isOwnRun: boolean
  /** The user's own runs that another run has replaced, newest first. */
  #earlierRuns = $state.raw<readonly string[]>([])
  readonly #save: (fields: object) => void

  constructor(stored: Record<string, unknown> = {}, save: (fields: object) => void = () => undefined) {
    this.#addresses = addressesIn(stored.addresses)
    this.#isOwnRun = stored.isOwnRun === true
    this.#earlierRuns = addressesIn(stored.earlierRuns)
    this.#save = save
  }

  get hasEarlierRun(): boolean {
    return this.#earlierRuns.length > 0
  }

  /** Returns the address of the work that a plain address continues. Any other address is returned as it is. */
  resolve(hash: string): string {
    const { path, query } = repairHash(hash)
    const current = this.#addressOf(screenOf(hash))
    if (query !== '' || current === undefined) return hash
    return path === screenOf(hash) || path === repairHash(current).path ? current : hash
  }

  /** Returns the address of the same run at the moment at which the user left it, if that run is still current. */
  latestMomentOf(hash: string): string {
    return this.#isCurrent(hash) ? this.#addressOf(screenOf(hash))! : hash
  }

  /** Records the moment at which the user leaves a run, unless another has already replaced it. */
  leave(hash: string): void {
    if (this.#isCurrent(hash)) this.#remember(hash)
  }

  /** Whether following a link to `hash` would only continue the work at the address `shown`. */
  isShown(hash: string, shown: string): boolean {
    const current = this.#addressOf(screenOf(shown))
    return current !== undefined && repairHash(hash).query === '' && this.resolve(hash) === current
  }

  /** Makes an address its screen's current work. A run of the user's own that it replaces is kept. */
  open(hash: string): void {
    const current = this.#addressOf(SIMULATOR)
    if (screenOf(hash) === SIMULATOR && (current === undefined || runOf(current) !== runOf(hash))) {
      const others = this.#earlierRuns.filter(run => runOf(run) !== runOf(hash))
      const replaced = this.#isOwnRun && current !== undefined ? [current] : []
      this.#isOwnRun = others.length < this.#earlierRuns.length
      this.#earlierRuns = [...replaced, ...others].slice(0, MAX_EARLIER_RUNS)
    }
    this.#remember(hash)
  }

  /** Records the user's change to the current work. */
  change(hash: string): void {
    if (screenOf(hash) === SIMULATOR) this.#isOwnRun = true
    this.#remember(hash)
  }

  /**
   * Makes the newest earlier run the current one. A run of the user's own goes to the end of the line, so that
   * repeated calls reach them all.
   * @returns its address, or null if there is none
   */
  takeEarlierRun(): string | null {
    const [earlier, ...others] = this.#earlierRuns
    if (earlier === undefined) return null
    const current = this.#addressOf(SIMULATOR)
    this.#earlierRuns = this.#isOwnRun && current !== undefined ? [...others, current] : others
    this.change(earlier)
    return earlier
  }

  #isCurrent(hash: string): boolean {
    const current = this.#addressOf(screenOf(hash))
    return current !== undefined && repairHash(current).path === repairHash(hash).path && runOf(current) === runOf(hash)
  }

  #addressOf(screen: string | null): string | undefined {
    return screen === null ? undefined : this.#addresses.find(address => screenOf(address) === screen)
  }

  #remember(hash: string): void {
    const screen = screenOf(hash)
    if (screen === null) return
    this.#addresses = [hash, ...this.#addresses.filter(address => screenOf(address) !== screen)].slice(0, MAX_SCREENS)
    this.#save({ addresses: this.#addresses, isOwnRun: this.#isOwnRun, earlierRuns: this.#earlierRuns })
  }
}
