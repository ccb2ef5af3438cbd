/** A game in a trial. It outlasts edits of the file and added players, because each new run replays its actions. */
import type { AppFile } from '#bridge/apps/apps'
import type { Backend } from '#bridge/workers/client'
import type { AppSource } from '#library/host/appSource'
import { memoryStore } from '#library/host/appStore'
import type { AppStore } from '#library/host/appStore'
import { continuing } from '#library/host/replaySource'
import { appText } from '../../i18n/room/apps'
import { ActionLog } from './actionLog.svelte'
import type { LoggedAction } from './actionLog.svelte'
import { TrialNet } from './trialNet.svelte'

const NAMES = appText.trial.players
/** A trial starts with the fewest players that can disagree. */
const FIRST_PLAYERS = 2

const titleOf = ({ html }: AppFile): string => new DOMParser().parseFromString(html, 'text/html').title

/** One version of the file on fresh channels. */
interface Run {
  file: AppFile
  launch: string
  log: ActionLog
}

export interface TrialPlayer {
  name: string
  store: AppStore
  /** Null until the player's node has started. */
  source: AppSource | null
}

export class TrialGame {
  net: TrialNet
  run: Run
  /** The number of actions after which the players are shown, or null for the present. */
  rewoundTo = $state<number | null>(null)
  /** The players keep their keys on each new testnet. */
  readonly #seed = crypto.getRandomValues(new Uint8Array(32))
  #stores = NAMES.map(() => memoryStore())
  #heightOffset = 0
  #launches = 0

  constructor(
    private readonly backend: Backend,
    file: AppFile
  ) {
    this.net = $state.raw(this.#startNet(FIRST_PLAYERS))
    this.run = $state.raw(this.#newRun(file, []))
  }

  readonly players: TrialPlayer[] = $derived.by(() =>
    this.net.names.map((name, index) => {
      const live = this.net.players[index]?.source
      const source = live === undefined ? null : continuing(live, this.run.log.replayed, this.#heightOffset)
      return { name, source, store: this.#stores[index]! }
    })
  )

  get canAddPlayer(): boolean {
    return this.net.names.length < NAMES.length
  }

  /** Replays the game under the rules of an edited file. Another application starts a new game. */
  edit(file: AppFile): void {
    const before = this.run.file
    if (file === before) return
    if (file.fileName === before.fileName || titleOf(file) === titleOf(before)) this.#rerun(file, this.run.log.record)
    else this.reset(file)
  }

  /** Forgets the actions after the moment that is shown. */
  continueFromHere(): void {
    this.#rerun(this.run.file, this.run.log.actions.slice(0, this.rewoundTo ?? Infinity))
  }

  addPlayer(): void {
    const { record } = this.run.log
    this.#replaceNet(this.net.names.length + 1, record.at(-1)?.message.height ?? 0)
    this.#rerun(this.run.file, record)
  }

  reset(file = this.run.file): void {
    this.#stores = NAMES.map(() => memoryStore())
    this.#replaceNet(this.net.names.length, 0)
    this.#rerun(file, [])
  }

  close(): void {
    this.net.close()
  }

  #rerun(file: AppFile, actions: readonly LoggedAction[]): void {
    this.rewoundTo = null
    this.run = this.#newRun(file, actions)
  }

  #newRun(file: AppFile, actions: readonly LoggedAction[]): Run {
    return { file, launch: `${Date.now().toString(36)}${this.#launches++}`, log: new ActionLog(actions) }
  }

  #replaceNet(size: number, heightOffset: number): void {
    this.net.close()
    this.#heightOffset = heightOffset
    this.net = this.#startNet(size)
  }

  #startNet(size: number): TrialNet {
    const net = new TrialNet(this.backend, NAMES.slice(0, size))
    void net.start(this.#seed)
    return net
  }
}
