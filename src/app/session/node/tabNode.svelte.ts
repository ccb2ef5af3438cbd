/**
 * This tab's node: joins a room, rejoins it and stops. Its parts manage the worker, the role, the
 * transactions, the page's visibility, the key, the agent program and extra nodes.
 */
import type { NodeApi, StartOptions } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { ConflictRule } from '#shared/views/room'
import { messageOf } from '#shared/text/errorMessage'
import type { Submission } from '#shared/chain/intents'
import type { Status } from '#shared/views/status'
import type { Update } from '#shared/views/update'
import type { Bootstrap } from '../bootstrap.ts'
import { isSilentAuthority } from '../silentAuthority.ts'
import { NodeState } from '../nodeState.svelte.ts'
import type { Room } from '../settings.svelte.ts'
import type { SessionEnvironment } from '../environment.ts'
import { NOT_A_NODE, type NodeClient } from './nodeClient.ts'
import type { ExtraNodes } from './extraNodes.svelte.ts'
import { NodeKey } from './nodeKey.svelte.ts'
import { NodeRole } from './nodeRole.svelte.ts'
import { NodeWorker } from './nodeWorker.svelte.ts'
import { PageVisibility } from './pageVisibility.ts'
import { RunningAgent } from './runningAgent.svelte.ts'
import { SocialWatch } from './socialWatch.ts'
import { ServerWait } from './serverWait.svelte.ts'
import { ServerWatch } from './serverWatch.svelte.ts'
import { extraNodeStartOptions, networkOptions } from './startOptions.ts'
import { TabTransactions } from './tabTransactions.svelte.ts'
import { sessionText } from '../../i18n/shell/session.ts'

/** In the `simulation` phase, no node is running or starting. */
export type Phase = 'simulation' | 'starting' | 'live' | 'failed'
export type StartStep = 'server' | 'worker' | 'node'
export interface StartFailure {
  code: string
  message: string
}

type StartVariant = Partial<
  Pick<
    StartOptions,
    'forget' | 'afresh' | 'temporary' | 'reopenHeights' | 'replacesLostKey' | 'onlyResumes' | 'isWatcher'
  >
> & { isNameCleared?: boolean }

/** What the tab shows while it is not a node, which is the simulation. */
interface FallbackView {
  open(): Promise<void>
  close(): void
}

/**
 * Maximum number of update listeners from the console and screens. More than this indicates a leak.
 */
export const MAX_UPDATE_LISTENERS = 32

/** Codes of start failures that come from the browser's storage. */
const STORAGE_FAILURES = ['full', 'denied', 'damaged', 'closed', 'unavailable']

/** The code of the failure with which a node stops when another one runs its key. */
export const KEY_RUNS_ELSEWHERE = 'key-runs-elsewhere'

export class TabNode implements NodeClient {
  phase = $state<Phase>('simulation')
  step = $state<StartStep>('server')
  stepSince = $state(0)
  /** Whether the start in progress replaces an earlier node, so that there is no simulation to show. */
  isRestarting = $state(false)
  failure = $state.raw<StartFailure | null>(null)
  /** Whether the failure has ended a running node, and not a start. */
  hasCrashed = $state(false)
  /** Whether the tab waits for the user to join, because another tab runs the agent that it was to resume. */
  isSecondTab = $state(false)
  /** Whether the last start was that of a node without an agent (see `watch`). */
  isWatcher = $state(false)
  /** Whether the running node has a generated name because the requested one may be a student's. */
  hasWithheldName = false
  /** The server's bootstrap data from the last start, or null before the first start. */
  server = $state.raw<Bootstrap | null>(null)
  view = $state.raw<NodeState>(new NodeState())
  /** The stored identity that the running node holds (`StartOptions.place`), or null if it runs in memory. */
  place: string | null = null
  /** The extra nodes in this tab. Null until a screen that starts them has loaded their code. */
  extras = $state.raw<ExtraNodes | null>(null)
  /** The nodes that this tab runs in the stead of closed tabs (standIns.ts). Null while it may run none. */
  standIns: ExtraNodes | null = null
  /** Takes over `cut` while the tab is in the testnet, whose partition covers all its nodes. */
  cutHandler: ((peerIds: string[]) => void) | null = null
  /** How disputes are decided if a start founds this browser's own room. */
  newRoomConflicts: ConflictRule | undefined
  readonly live = $derived(this.phase === 'live')
  /**
   * Whether storage has made the start fail or is delaying it. A starting node reports such a delay
   * as a warning.
   */
  readonly blockedByStorage = $derived(
    this.phase === 'starting'
      ? this.step === 'node' && this.view.events.at(-1)?.kind === 'warning'
      : this.phase === 'failed' && STORAGE_FAILURES.includes(this.failure?.code ?? '')
  )
  readonly #serverWatch: ServerWatch
  /**
   * Why this tab has diverged from its room, or null if it has not:
   * - `chain`: the room has finalised different blocks.
   * - `room`: the server now hosts a new room.
   * - `rules`: the room uses rules that this build does not know.
   */
  readonly divergence = $derived.by<'chain' | 'room' | 'rules' | null>(() => {
    const divergence = this.live ? (this.view.status?.divergence ?? null) : null
    return divergence === 'rules' ? divergence : (this.#serverWatch.change ?? divergence)
  })
  readonly serverWait = new ServerWait()
  readonly key = new NodeKey(this)
  readonly agent = new RunningAgent(this)
  readonly social = new SocialWatch(this)
  readonly transactions = new TabTransactions(this)
  readonly role: NodeRole
  readonly visibility: PageVisibility

  readonly #environment: SessionEnvironment
  readonly #fallback: FallbackView
  readonly #worker: NodeWorker
  /** The name that the last start requested. */
  #requestedName: string | null = null
  /** Incremented on every start and stop, so that results from a superseded start are ignored. */
  #generation = 0
  /** Resolves when the start that `join` began last has succeeded or failed. */
  #joining = Promise.resolve()
  #wasSuspended = false
  readonly #listeners = new Set<(update: Update) => void>()

  constructor(environment: SessionEnvironment, fallback: FallbackView) {
    this.#environment = environment
    this.#fallback = fallback
    this.#worker = new NodeWorker(environment)
    this.role = new NodeRole(environment, () => this.server)
    this.visibility = new PageVisibility(this, environment.suspendsHiddenPages)
    this.#serverWatch = new ServerWatch(() => this.#pollServer())
  }

  /** The running node's API, or null while this tab is not a node. */
  get api(): NodeApi | null {
    // An effect's teardown still sees the previous value of `live`, but the worker's API is null by then.
    return this.live ? this.#worker.api : null
  }

  /**
   * The node's API, available while the node is still starting. Most calls fail until it has
   * started.
   */
  get startingApi(): NodeApi | null {
    return this.#worker.api
  }

  get isUnresponsive(): boolean {
    return this.#worker.isUnresponsive
  }

  async query<T>(request: (api: NodeApi) => Promise<T>): Promise<T | null> {
    return this.api && this.#worker.wait(request(this.api))
  }

  async ask<T>(request: (api: NodeApi) => Promise<ApiResult<T>>): Promise<ApiResult<T>> {
    return (await this.query(request)) ?? NOT_A_NODE
  }

  /** Restarts the chain without its missing validators. Only the room's authority can. */
  async forceRestart(): Promise<ApiResult<Submission>> {
    const before = await this.query(api => api.status())
    const result = await this.ask(api => api.forceRestart())
    // This node's key was restored from a backup and is barred from voting, to prevent double
    // signing. The room cannot resume without its vote, so restart the node with that bar lifted.
    if (before !== null && isSilentAuthority(before) && this.live) {
      await this.#stopNode()
      await this.#start(++this.#generation, null, { reopenHeights: true })
    }
    return result
  }

  /** Drops all traffic to and from these peers. An empty list heals the partition. */
  async cut(peerIds: string[]): Promise<void> {
    if (this.cutHandler !== null) return this.cutHandler(peerIds)
    await this.query(api => api.cut(peerIds))
  }

  /**
   * Calls `listener` with every update from the node.
   * @returns a function that unsubscribes
   * @throws RangeError if there are already MAX_UPDATE_LISTENERS listeners
   */
  onUpdate(listener: (update: Update) => void): () => void {
    if (this.#listeners.size >= MAX_UPDATE_LISTENERS)
      throw new RangeError(
        `Too many update listeners: the limit is ${MAX_UPDATE_LISTENERS}. Unsubscribe one before adding another.`
      )
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /**
   * Whether the network exists only in this browser, because there is no server and no room link.
   */
  get ownNetwork(): boolean {
    return (
      this.live && this.#environment.settings.room === null && this.server !== null && this.server.networkId === null
    )
  }

  /** The start options for an extra node in this tab, or null while this tab is not a node. */
  get extraNodeOptions(): StartOptions | null {
    const networkId = this.view.status?.networkId
    return networkId === undefined || this.server === null
      ? null
      : extraNodeStartOptions(this.#networkOptions(this.server), networkId, this.#environment.page)
  }

  /** Preloads the worker when the user is likely to join soon. */
  prepare(): void {
    if (this.phase === 'simulation') this.#worker.preload()
  }

  /**
   * Starts a node in this tab. If one is already starting, waits for that start.
   * @param room the room from a link. If null, the node joins the last room, or else the server's
   *   network, or else this origin's browser-only network.
   * @param name the name to request for a new agent, or null to let the node choose
   * @param isNameCleared whether the caller has just made sure that the name is no student's. Otherwise the start asks.
   */
  async join(room: Room | null = null, name: string | null = null, isNameCleared = false): Promise<void> {
    if (this.phase === 'starting' || this.live) {
      await this.#joining
      if (!this.isSecondTab) return
    }
    if (room) this.#environment.settings.change(room.checkpoint ? { room, role: 'light' } : { room })
    await (this.#joining = this.#start(++this.#generation, name, { isNameCleared }))
  }

  /** Repeats a start that failed, under the same name. */
  async retry(): Promise<void> {
    await this.join(null, this.#requestedName)
  }

  /**
   * Joins as a new agent that is held only in memory. A stored agent is left untouched and is used
   * again at the next start.
   */
  async joinTemporarily(): Promise<void> {
    if (!this.blockedByStorage) return
    this.#closeWorker()
    await this.#start(++this.#generation, this.#requestedName, { temporary: true })
  }

  /** Follows the room as a light node without an agent, for a user whose stored key cannot be used now. */
  async watch(): Promise<void> {
    if (this.phase !== 'failed') return
    // A passphrase that has left the key locked is a wrong one.
    if (this.key.locked !== null) this.key.passphrase = null
    await this.#start(++this.#generation, null, { temporary: true, isWatcher: true })
  }

  /** Starts the node with a passphrase-protected key. */
  async unlock(passphrase: string): Promise<void> {
    this.key.passphrase = passphrase
    await this.join()
  }

  /**
   * Erases the locked agent's key and chain and starts as a new agent, for a user who has lost the
   * passphrase. The caller must confirm with the user first.
   */
  async forgetLocked(): Promise<void> {
    const { locked } = this.key
    if (locked === null || this.phase !== 'failed') return
    this.key.passphrase = null
    this.#environment.settings.change({ name: null })
    await this.#start(++this.#generation, null, { forget: locked.publicKey })
  }

  /** Starts as a new agent after the stored key was found to be lost. The user must have chosen this. */
  async replaceLostKey(): Promise<void> {
    if (this.phase === 'failed') await this.#start(++this.#generation, this.#requestedName, { replacesLostKey: true })
  }

  /** Records that a class is running, and restarts a node that is light by default, so that it votes there. */
  async enterClass(networkId: string): Promise<void> {
    this.role.classNetworkId = networkId
    if (this.live && this.view.status?.role === 'light' && this.role.current === 'full') await this.restart()
  }

  /**
   * Switches between light and full node. A running node restarts with the same identity.
   * @param role null forgets the user's choice, so that the default applies again
   */
  async changeRole(role: 'light' | 'full' | null): Promise<void> {
    this.#environment.settings.change({ role })
    if (this.live) await this.restart()
  }

  /** Stops the node and starts it again with the current transports and key. */
  async restart(): Promise<void> {
    await this.#stopNode()
    await this.join()
  }

  /**
   * Rejoins after this tab has diverged from its room.
   * @param where `chain` stays in the same room and replaces this node's chain with the room's;
   *   `room` joins the server's new room
   */
  async rejoin(where: 'chain' | 'room'): Promise<void> {
    // Clear the stored `network` so that no notice about the old room appears. A user who chose to
    // switch rooms has already seen such a notice.
    if (where === 'room') this.#environment.settings.change({ room: null, network: null })
    await this.#stopNode()
    await this.#start(++this.#generation, null, { afresh: where === 'chain' })
  }

  /**
   * Stops the node. Its identity and chain stay in storage.
   * @param next may join again at once, in which case the simulation is not shown in between
   */
  async stop(next?: () => Promise<void> | void): Promise<void> {
    this.key.passphrase = null
    this.key.locked = null
    this.#environment.settings.change({ wasNode: false, room: null })
    await this.extras?.removeAll()
    await this.#stopNode()
    await Promise.all([next?.(), this.phase === 'simulation' && this.#showFallback()])
  }

  /**
   * Sends a signed Leave transaction when the tab closes, so that the other nodes do not wait for
   * this one.
   */
  async leave(): Promise<void> {
    this.extras?.leaveAll()
    await this.api?.leave()
  }

  /**
   * Terminates the workers. Call this when the page enters the back/forward cache. WebKit would
   * otherwise freeze a worker in the middle of a database transaction, which blocks the next page
   * that opens the same database.
   */
  suspend(): void {
    this.#wasSuspended = this.phase === 'starting' || this.live
    if (!this.#wasSuspended) return
    this.#generation++
    this.extras?.terminateAll()
    this.#closeWorker()
    this.phase = 'simulation'
  }

  /** Call this when the page returns from the back/forward cache. */
  async resume(): Promise<void> {
    if (this.#wasSuspended) await this.joinAgain()
  }

  /**
   * Starts the node that this browser ran before a reload or a suspension, unless another tab runs it.
   * @param mayBeNewAgent starts another agent in that case, instead of leaving the choice to the user
   */
  async joinAgain(mayBeNewAgent = false): Promise<void> {
    this.isRestarting = !this.live
    if (this.phase === 'starting' || this.live) return this.#joining
    await (this.#joining = this.#start(++this.#generation, null, { onlyResumes: !mayBeNewAgent }))
  }

  async #start(
    generation: number,
    name: string | null,
    {
      forget = null,
      afresh = false,
      temporary,
      reopenHeights,
      replacesLostKey,
      onlyResumes,
      isWatcher = false,
      isNameCleared = false
    }: StartVariant = {}
  ): Promise<void> {
    this.#requestedName = name
    this.failure = null
    this.hasCrashed = false
    this.isSecondTab = false
    this.isWatcher = isWatcher
    // A node that discards its chain to rejoin keeps its role.
    this.role.hasDeclinedState &&= afresh
    this.key.locked = null
    this.phase = 'starting'
    this.#enterStep('server')
    try {
      const hasRoomLink = this.#environment.settings.room !== null
      const keepWaiting = this.serverWait.begin(hasRoomLink, () => generation === this.#generation)
      const bootstrapRequest = this.#environment.bootstrap(keepWaiting)
      // Avoid an unhandled rejection if the next step fails before this promise is awaited.
      bootstrapRequest.catch(() => undefined)
      // Load the worker while the bootstrap request is in flight.
      const worker = await this.#worker.open()
      this.agent.programs ??= await this.#environment.programs()
      if (generation !== this.#generation) return worker.close()
      this.view = new NodeState()
      const api = this.#worker.adopt(worker, message =>
        this.#fail(generation, { code: 'worker-failed', message: sessionText.workerStopped(message) })
      )
      void api
        .whenKeyRunsElsewhere()
        .then(() => this.#fail(generation, { code: KEY_RUNS_ELSEWHERE, message: sessionText.keyRunsElsewhere }))
      const subscribed = api.subscribe(update => this.#receive(generation, update))
      const server = await bootstrapRequest
      if (generation !== this.#generation) return
      this.server = server
      this.#enterStep('worker')
      const [publicName] = await Promise.all([
        isNameCleared ? name : this.#publicName(name, server),
        subscribed,
        this.role.lookForClass(server)
      ])
      if (generation !== this.#generation) return
      this.#enterStep('node')
      const { passphrase } = this.key
      const largeStateBytes = afresh || isWatcher ? null : this.role.stateToDecline
      const result = await api.start({
        ...this.#networkOptions(server),
        name: publicName,
        role: isWatcher ? 'light' : this.role.current,
        ...(largeStateBytes !== null && { largeStateBytes }),
        passphrase,
        forget,
        afresh,
        temporary,
        reopenHeights,
        replacesLostKey,
        onlyResumes,
        isWatcher,
        conflicts: this.newRoomConflicts,
        place: this.#environment.settings.place,
        page: this.#environment.page
      })
      if (generation !== this.#generation) return
      if (result.ok && largeStateBytes !== null) this.role.hasDeclinedState = result.value.role === 'light'
      this.hasWithheldName = result.ok && publicName !== name && result.value.name !== name
      if (result.ok) return this.#onStarted(result.value, result.place)
      if ('nextName' in result) return this.#askAsSecondTab(result.nextName)
      if ('agent' in result) this.key.locked = result.agent
      this.#fail(generation, result)
    } catch (error) {
      this.#fail(generation, { code: 'unexpected', message: messageOf(error) })
    }
  }

  /** Returns the name if it may be written to the chain, which it may not in a room that could have a class. */
  async #publicName(name: string | null, { networkId }: Bootstrap): Promise<string | null> {
    const { room } = this.#environment.settings
    const isServersRoom = networkId !== null && (room === null || room.networkId === networkId)
    if (name === null || !isServersRoom) return name
    return (await this.#environment.classPresence()) === 'none' ? name : null
  }

  #networkOptions(server: Bootstrap) {
    const options = networkOptions(this.#environment.settings, server, this.agent.programs?.peers ?? [])
    if (this.#environment.page.hasWebRtc === false) options.transports.webrtc = false
    return options
  }

  #enterStep(step: StartStep): void {
    this.step = step
    this.stepSince = Date.now()
  }

  #receive(generation: number, update: Update): void {
    if (generation !== this.#generation) return
    this.view.apply(update)
    for (const listener of this.#listeners) listener(update)
  }

  #onStarted(status: Status, place: string | null = null): void {
    this.view.status ??= status
    this.place = place
    this.phase = 'live'
    this.isRestarting = false
    // Request persistent storage now that there is data to lose. If the browser shows a prompt, the
    // user has just pressed the join button and has the context for it.
    void this.#environment.requestPersistence?.().catch(() => false)
    if (!this.isWatcher) this.#saveIdentity(status, place)
    const onNewRoom = () => void this.#followIfNewcomer()
    this.#serverWatch.start(() => this.#snapshot, onNewRoom)
    this.#fallback.close()
    this.social.resume()
    this.agent.resume(status)
    void this.key.refreshProtection()
  }

  /** Shows the form for joining. Nothing is saved, because the stored settings describe the other tab's agent. */
  #askAsSecondTab(nextName: string | null): void {
    Object.assign(this.#environment.settings, { wasNode: false, name: nextName, place: null })
    this.isSecondTab = true
    this.phase = 'simulation'
    this.#closeWorker()
    void this.#showFallback()
  }

  /**
   * Moves to the server's new room without asking if this tab's agent was never registered in the
   * old room. Such an agent has nothing to lose.
   */
  async #followIfNewcomer(): Promise<void> {
    // Query the node, because a hidden tab's view may predate its registration.
    const status = await this.query(api => api.status())
    if (status?.registration.registeredAt === null && !this.isWatcher) await this.rejoin('room')
  }

  #saveIdentity({ name, networkId }: Status, place: string | null): void {
    const { settings } = this.#environment
    // `place` records which of the browser's stored identities this tab holds. A node that runs
    // only in memory holds none. In that case keep the previous value, so that the tab finds its
    // stored agent after a reload.
    settings.change({ wasNode: true, name, place: place ?? settings.place })
    if (settings.room !== null || this.server?.networkId !== networkId || settings.network === networkId) return
    settings.change({ network: networkId, earlier: settings.network })
  }

  /** Fetches the bootstrap data again. A restarted server may have changed `--no-practice-nodes`. */
  async #pollServer(): Promise<Bootstrap> {
    const answer = await this.#environment.bootstrap()
    if (this.server?.networkId === answer.networkId && this.server.practiceNodes !== answer.practiceNodes)
      this.server = { ...this.server, practiceNodes: answer.practiceNodes }
    return answer
  }

  /** The node's state for `ServerWatch`, or null if there is no server to watch. */
  get #snapshot() {
    const { info, peers, status, updatedAt } = this.view
    const { room } = this.#environment.settings
    if (status === null || this.server === null || (this.server.networkId === null && room === null)) return null
    const ages = peers.flatMap(({ sinceS, transport }) => (transport === 'websocket' ? [sinceS] : []))
    // A hidden tab gets no updates, so its view may show a connection that has since closed.
    const linkedAt = ages.length === 0 || !this.visibility.isVisible ? null : updatedAt - 1000 * Math.min(...ages)
    return { networkId: status.networkId, linkedAt, knownRules: info?.knownRules ?? null, room }
  }

  #fail(generation: number, { code, message }: StartFailure): void {
    if (generation !== this.#generation) return
    this.failure = { code, message }
    this.hasCrashed = this.live
    if (code.startsWith('checkpoint-')) this.#environment.settings.forgetCheckpoint()
    this.phase = 'failed'
    this.#closeWorker()
    void this.#showFallback()
  }

  #showFallback(): Promise<void> {
    this.isRestarting = false
    return this.#fallback.open()
  }

  async #stopNode(): Promise<void> {
    this.#generation++
    try {
      await this.#worker.stopNode()
    } finally {
      this.#closeWorker()
      this.isRestarting ||= this.live
      this.phase = 'simulation'
    }
  }

  #closeWorker(): void {
    this.#serverWatch.stop()
    this.standIns?.terminateAll()
    this.#worker.close()
  }
}
