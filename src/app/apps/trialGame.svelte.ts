/**
 * A game in a trial. It outlasts edits of the file, added players and visits to other screens, because each new run
 * replays its final actions and sends the pending ones again.
 */
import type { AppFile } from '#shared/apps/apps'
import type { Backend } from '#shared/workers/client'
import type { AppSource } from '#library/host/appSource'
import { memoryStore } from '#library/host/appStore'
import type { AppStore } from '#library/host/appStore'
import { continuing } from '#library/host/replaySource'
import { appText } from '../i18n/room/apps.ts'
import { ActionLog } from './actionLog.svelte.ts'
import type { LoggedAction } from './actionLog.svelte.ts'
import { PendingActions } from './pendingActions.svelte.ts'
import type { PendingAction } from './pendingActions.svelte.ts'
import { isSameApplication } from './sameApplication.ts'
import { TrialNet } from './trialNet.svelte.ts'

const NAMES = appText.trial.players
/** A trial starts with the fewest players that can disagree. */
const FIRST_PLAYERS = 2

/** What one run hands to the next. */
interface Actions {
  final: readonly LoggedAction[]
  pending: readonly PendingAction[]
}

const NO_ACTIONS: Actions = { final: [], pending: [] }

/** A game without its testnet. */
export interface SavedGame {
  file: AppFile
  seed: Uint8Array
  stores: AppStore[]
  playerCount: number
  isSplit: boolean
  actions: Actions
}

/** One version of the file on fresh channels. */
interface Run {
  file: AppFile
  launch: string
  log: ActionLog
  pending: PendingActions
}

export interface TrialPlayer {
  name: string
  store: AppStore
  /** Null until the player's node has started. */
  source: AppSource | null
}

export class TrialGame {
  private readonly backend: Backend
  net: TrialNet
  run: Run
  /** The number of actions after which the players are shown, or null for the present. */
  rewoundTo = $state<number | null>(null)
  /** The players keep their keys on each new testnet. */
  readonly #seed: Uint8Array
  #stores: AppStore[]
  #heightOffset = 0
  #launches = 0

  /** @param saved the game to continue under the rules of `file` */
  constructor(backend: Backend, file: AppFile, saved?: SavedGame) {
    this.backend = backend
    const { playerCount = FIRST_PLAYERS, isSplit = false, actions = NO_ACTIONS } = saved ?? {}
    this.#seed = saved?.seed ?? crypto.getRandomValues(new Uint8Array(32))
    this.#stores = saved?.stores ?? NAMES.map(() => memoryStore())
    this.net = $state.raw(this.#startNet(playerCount, isSplit, actions))
    this.run = $state.raw(this.#newRun(file, actions))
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

  get #actions(): Actions {
    const { log, pending } = this.run
    const { record } = log
    return { final: record, pending: pending.missingFrom(record) }
  }

  /** Replays the game under the rules of an edited file. Another application starts a new game. */
  edit(file: AppFile): void {
    const before = this.run.file
    if (file === before) return
    if (isSameApplication(file, before)) this.#rerun(file, this.#actions)
    else this.reset(file)
  }

  /** Forgets the actions after the moment that is shown, including the pending ones. */
  continueFromHere(): void {
    this.#rerun(this.run.file, { final: this.run.log.actions.slice(0, this.rewoundTo ?? Infinity), pending: [] })
  }

  addPlayer(): void {
    const actions = this.#actions
    this.#replaceNet(this.net.names.length + 1, this.net.isSplit, actions)
    this.#rerun(this.run.file, actions)
  }

  reset(file = this.run.file): void {
    this.#stores = NAMES.map(() => memoryStore())
    this.#replaceNet(this.net.names.length, false, NO_ACTIONS)
    this.#rerun(file, NO_ACTIONS)
  }

  /** Stops the players' nodes, and returns what a later game needs in order to continue this one. */
  close(): SavedGame {
    const { net, run } = this
    run.pending.close()
    net.close()
    const players = { seed: this.#seed, stores: this.#stores, playerCount: net.names.length, isSplit: net.isSplit }
    return { ...players, file: run.file, actions: this.#actions }
  }

  #rerun(file: AppFile, actions: Actions): void {
    this.run.pending.close()
    this.rewoundTo = null
    this.run = this.#newRun(file, actions)
    this.#followPlayers()
  }

  #newRun(file: AppFile, { final, pending }: Actions): Run {
    const launch = `${Date.now().toString(36)}${this.#launches++}`
    return { file, launch, log: new ActionLog(final), pending: new PendingActions(launch, pending) }
  }

  #followPlayers(): void {
    for (const { name, source } of this.net.players) this.run.pending.follow(name, source.outbox)
  }

  #replaceNet(size: number, isSplit: boolean, actions: Actions): void {
    this.net.close()
    this.net = this.#startNet(size, isSplit, actions)
  }

  #startNet(size: number, isSplit: boolean, { final }: Actions): TrialNet {
    this.#heightOffset = final.at(-1)?.message.height ?? 0
    const net = new TrialNet(this.backend, NAMES.slice(0, size), isSplit)
    void net.start(this.#seed).then(() => net === this.net && this.#followPlayers())
    return net
  }
}
