/** This tab as a node: its worker is started, asked, and ended here. What else it has are its parts: key, agent, further nodes. */
import type { NodeApi, Result, StartOptions, TransactionIntent } from '../../../bridge/api'
import type { Connection } from '../../../bridge/client'
import { messageOf } from '../../../bridge/failure'
import type { ResubmissionReport } from '../../../bridge/resubmission'
import type { Status, Update } from '../../../bridge/views'
import type { Bootstrap } from '../../bootstrap'
import { isSilentAuthority } from '../../logic/silentAuthority'
import type { RtcWire } from '../../rtcWire'
import { NodeState } from '../nodeState.svelte'
import type { Room } from '../settings.svelte'
import type { Surroundings } from '../surroundings'
import { NOT_A_NODE, Questions, type AskableNode } from './ask'
import type { ExtraNodes } from './extraNodes.svelte'
import { NodeKey } from './nodeKey.svelte'
import { RunningAgent } from './runningAgent.svelte'
import { SocialWatch } from './socialWatch'
import { ServerWatch } from './serverWatch.svelte'
import { furtherNode, networkOptions } from './startOptions'

/** `simulation`: no node runs here, nor is one about to. */
export type Phase = 'simulation' | 'starting' | 'live' | 'failed'
export type StartStep = 'server' | 'worker' | 'node'
export interface StartFailure {
  code: string
  message: string
}

/** What a tab shows while it is no node. */
interface Instead {
  open(): Promise<void>
  close(): void
}

/** Console and screens that may listen to updates at once; more is a leak of the listener's. */
export const UPDATE_LISTENERS = 32

/** Closing the store and saying goodbye take milliseconds. */
const STOP_TIMEOUT_MS = 3000

/** Codes of start failures that come from the browser's storage. */
const STORAGE_FAILURES = ['full', 'denied', 'damaged', 'closed', 'unavailable']

interface Opened {
  connection: Connection<NodeApi>
  rtc: RtcWire | null
}

export class ThisTab implements AskableNode {
  phase = $state<Phase>('simulation')
  step = $state<StartStep>('server')
  stepSince = $state(0)
  failure = $state.raw<StartFailure | null>(null)
  /** What the server told at the last start; null before. */
  server = $state.raw<Bootstrap | null>(null)
  view = $state.raw<NodeState>(new NodeState())
  /** What a person has handed in last, and the node has taken; null: nothing yet. */
  wish = $state.raw<TransactionIntent | null>(null)
  /** Further nodes in this tab; null before somebody has opened the screen that starts them, whose code they are. */
  extras = $state.raw<ExtraNodes | null>(null)
  /** The state of `rejoinAndResubmit`, until the user dismisses it. */
  resubmission = $state.raw<'running' | Result<ResubmissionReport> | null>(null)
  readonly live = $derived(this.phase === 'live')
  /** Storage has failed the start or is holding it up, which a starting node reports as a warning. */
  readonly blockedByStorage = $derived(
    this.phase === 'starting'
      ? this.step === 'node' && this.view.events.at(-1)?.kind === 'warning'
      : this.phase === 'failed' && STORAGE_FAILURES.includes(this.failure?.code ?? '')
  )
  readonly #watch: ServerWatch
  /** Why this tab is not where its room goes on: other blocks are final there, the address has a new room, or the room has rules that this page does not know. Null: it is. */
  readonly left = $derived.by<'chain' | 'room' | 'rules' | null>(() => {
    const parted = this.live ? (this.view.status?.parted ?? null) : null
    return parted === 'rules' ? parted : (this.#watch.news ?? parted)
  })
  readonly key = new NodeKey(this)
  readonly agent = new RunningAgent(this)
  readonly social = new SocialWatch(this)

  readonly #around: Surroundings
  readonly #instead: Instead
  #connection: Connection<NodeApi> | null = null
  #rtc: RtcWire | null = null
  /** A worker for the next start. */
  #spare: Promise<Opened> | null = null
  /** The name that the last start asked for. */
  #requestedName: string | null = null
  /** Of several starts only the last one counts. */
  #run = 0
  #wasSuspended = false
  #isVisible = true
  readonly #questions = new Questions()
  readonly #listeners = new Set<(update: Update) => void>()

  constructor(around: Surroundings, instead: Instead) {
    this.#around = around
    this.#instead = instead
    this.#watch = new ServerWatch(() => around.bootstrap())
  }

  /** The live node's commands, or null while this tab is not one. */
  get api(): NodeApi | null {
    // An effect that is being taken down still sees the `live` of before.
    return this.live && this.#connection !== null ? this.#connection.api : null
  }

  /** The same of a node that is still starting: most questions come too early for it. */
  get early(): NodeApi | null {
    return this.#connection && this.#connection.api
  }

  async query<T>(question: (api: NodeApi) => Promise<T>): Promise<T | null> {
    return this.api && this.#questions.wait(question(this.api))
  }

  async ask<T>(question: (api: NodeApi) => Promise<Result<T>>): Promise<Result<T>> {
    return (await this.query(question)) ?? NOT_A_NODE
  }

  async submit(intent: TransactionIntent): Promise<Result<{ id: string }>> {
    // The console may pass anything.
    const isForced = (intent as TransactionIntent | undefined)?.kind === 'reanchor'
    const before = isForced ? await this.query(api => api.status()) : null
    const result = await this.ask(api => api.submit(intent))
    if (result.ok) this.wish = intent
    // A checkpoint alone does not help while this tab's key is barred from voting.
    if (before !== null && isSilentAuthority(before) && this.live) {
      await this.#end()
      await this.#start(++this.#run, null, { reopenHeights: true })
    }
    return result
  }

  /** Drops all traffic with these peers, both ways; an empty list heals. */
  async cut(peerIds: string[]): Promise<void> {
    await this.query(api => api.cut(peerIds))
  }

  /** Every update, as it came. @returns unsubscribe @throws RangeError beyond UPDATE_LISTENERS */
  onUpdate(listener: (update: Update) => void): () => void {
    if (this.#listeners.size >= UPDATE_LISTENERS) throw new RangeError(`at most ${UPDATE_LISTENERS} listeners; unsubscribe some`)
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** What this tab is, or will be: a phone starts light, unless somebody chose otherwise. */
  get role(): 'light' | 'full' {
    return this.#around.settings.role ?? (this.#around.small ? 'light' : 'full')
  }

  /** No server and no room: the network is this origin's own. */
  get ownNetwork(): boolean {
    return this.live && this.#around.settings.room === null && this.server !== null && this.server.networkId === null
  }

  /** How a further node of this tab starts. Null while this tab is no node. */
  get furtherOptions(): StartOptions | null {
    const networkId = this.view.status?.networkId
    return networkId === undefined || this.server === null ? null : furtherNode(this.#network(this.server), networkId, this.#around.page)
  }

  /** Somebody is about to take part: the worker loads meanwhile. */
  prepare(): void {
    if (this.phase !== 'simulation' || this.#spare) return
    const spare = (this.#spare = this.#open())
    // The start tries anew, and says what fails.
    const forget = () => this.#spare === spare && (this.#spare = null)
    spare.then(({ connection }) => connection.onFailure(forget), forget)
  }

  /**
   * Makes this tab a node.
   * @param room from a room link; null: the room joined last, else the server's network, else the origin's own
   * @param name what a new agent asks for; null lets the node choose
   */
  async join(room: Room | null = null, name: string | null = null): Promise<void> {
    if (this.phase === 'starting' || this.live) return
    if (room) this.#around.settings.change(room.checkpoint ? { room, role: 'light' } : { room })
    await this.#start(++this.#run, name)
  }

  /** Joins as a new agent in memory. A stored agent stays as it is and returns at the next start. */
  async joinTemporarily(): Promise<void> {
    if (!this.blockedByStorage) return
    this.#closeWorker()
    await this.#start(++this.#run, this.#requestedName, { temporary: true })
  }

  /** Starts with a key that is under a passphrase. */
  async unlock(passphrase: string): Promise<void> {
    this.key.passphrase = passphrase
    await this.join()
  }

  /** The passphrase is lost: erases the agent that is locked, key and chain, and starts as a new one. The person was asked before. */
  async forgetLocked(): Promise<void> {
    const { locked } = this.key
    if (locked === null || this.phase !== 'failed') return
    this.key.passphrase = null
    this.#around.settings.change({ name: null })
    await this.#start(++this.#run, null, { forget: locked.publicKey })
  }

  /** Light or full, from now on; a live node starts anew with the same identity. */
  async changeRole(role: 'light' | 'full'): Promise<void> {
    this.#around.settings.change({ role })
    if (this.live) await this.restart()
  }

  /** Ends the node and starts it anew, with the transports and the key of now. */
  async restart(): Promise<void> {
    await this.#end()
    await this.join()
  }

  /**
   * Back into the room that has gone on without this tab.
   * @param where `chain`: the same one, whose chain takes the place of this node's; `room`: the new one of this address
   */
  async rejoin(where: 'chain' | 'room'): Promise<void> {
    // Whoever goes there by a tap has been told of the old one.
    if (where === 'room') this.#around.settings.change({ room: null, network: null })
    await this.#end()
    await this.#start(++this.#run, null, { afresh: where === 'chain' })
  }

  /** Rejoins the room's chain and resubmits this agent's discarded transfers. */
  async rejoinAndResubmit(): Promise<void> {
    if (this.resubmission === 'running') return
    this.resubmission = 'running'
    const history = await this.ask(api => api.ownHistory())
    if (history.ok) await this.rejoin('chain')
    this.resubmission = history.ok ? await this.ask(api => api.resubmit(history.value)) : history
  }

  /** Ends the node; identity and chain stay on disk. */
  async stop(): Promise<void> {
    this.key.passphrase = null
    this.key.locked = null
    this.#around.settings.change({ wasNode: false, room: null })
    await this.extras?.removeAll()
    await this.#end()
    await this.#instead.open()
  }

  async setVisible(visible: boolean): Promise<void> {
    this.#isVisible = visible
    this.extras?.setVisible(visible)
    await this.query(api => api.setVisible(visible))
  }

  /** The tab is closing: a signed Leave, so that the others need not wait for us. */
  async farewell(): Promise<void> {
    this.extras?.farewell()
    await this.api?.leave()
  }

  /**
   * The page enters the back/forward cache. WebKit would freeze the workers in the middle of a
   * database transaction, which then blocks the next page that opens this agent. So they end now.
   */
  suspend(): void {
    this.#wasSuspended = this.phase === 'starting' || this.live
    if (!this.#wasSuspended) return
    this.#run++
    this.extras?.terminateAll()
    this.#closeWorker()
    this.phase = 'simulation'
  }

  /** The page returns from the back/forward cache. */
  async resume(): Promise<void> {
    if (this.#wasSuspended) await this.join()
  }

  async #start(
    run: number,
    name: string | null,
    { forget = null, afresh = false, temporary, reopenHeights }: Partial<Pick<StartOptions, 'forget' | 'afresh' | 'temporary' | 'reopenHeights'>> = {}
  ): Promise<void> {
    this.#requestedName = name
    this.failure = null
    this.key.locked = null
    this.phase = 'starting'
    this.#enter('server')
    try {
      const asked = this.#around.bootstrap()
      // Where the next step fails, nobody waits for it.
      asked.catch(() => undefined)
      // The worker loads while the server is asked.
      const spare = this.#spare
      this.#spare = null
      const opened = await (spare ?? this.#open())
      this.agent.programs ??= await this.#around.programs()
      if (run !== this.#run) return close(opened)
      const api = this.#take(run, opened)
      const subscribed = api.subscribe(update => this.#receive(run, update))
      const server = await asked
      if (run !== this.#run) return
      this.server = server
      this.#enter('worker')
      await subscribed
      if (run !== this.#run) return
      this.#enter('node')
      const { passphrase } = this.key
      const result = await api.start({
        ...this.#network(server),
        name,
        role: this.role,
        passphrase,
        forget,
        afresh,
        temporary,
        reopenHeights,
        place: this.#around.settings.place,
        page: this.#around.page
      })
      if (run !== this.#run) return
      if (result.ok) return this.#arrive(result.value, result.place)
      if ('agent' in result) this.key.locked = result.agent
      this.#fail(run, result)
    } catch (error) {
      this.#fail(run, { code: 'unexpected', message: messageOf(error) })
    }
  }

  async #open(): Promise<Opened> {
    const rtc = await this.#around.rtcWire()
    return { rtc, connection: this.#around.backend.openNode(rtc?.port ?? null) }
  }

  #take(run: number, { connection, rtc }: Opened): NodeApi {
    this.#rtc = rtc
    this.#connection = connection
    this.view = new NodeState()
    connection.onFailure(message => this.#fail(run, { code: 'worker-failed', message: `The node's worker stopped: ${message}` }))
    return connection.api
  }

  #network(server: Bootstrap) {
    const options = networkOptions(this.#around.settings, server, this.agent.programs?.peers ?? [])
    if (this.#around.page.hasWebRtc === false) options.transports.webrtc = false
    return options
  }

  #enter(step: StartStep): void {
    this.step = step
    this.stepSince = Date.now()
  }

  #receive(run: number, update: Update): void {
    if (run !== this.#run) return
    this.view.apply(update)
    for (const listener of this.#listeners) listener(update)
  }

  #arrive(status: Status, place: string | null = null): void {
    this.view.status ??= status
    this.phase = 'live'
    // The moment at which there is something to lose. Where the browser asks the person, it is the one who has just pressed the button.
    void this.#around.keepData?.().catch(() => false)
    this.#remember(status, place)
    const onNewRoom = () => void this.#followIfNewcomer()
    this.#watch.begin(() => this.#present, onNewRoom)
    this.#instead.close()
    this.social.resume()
    this.agent.resume(status)
    void this.key.look()
  }

  /** A tab that the old room never registered has nothing to lose, so it follows without asking. */
  async #followIfNewcomer(): Promise<void> {
    // The view of a hidden tab may predate its registration.
    const status = await this.query(api => api.status())
    if (status?.seat.registeredAt === null) await this.rejoin('room')
  }

  #remember({ name, networkId }: Status, place: string | null): void {
    const { settings } = this.#around
    // A node in memory holds no slot, and the tab must still find its stored agent after a reload.
    settings.change({ wasNode: true, name, place: place ?? settings.place })
    if (settings.room !== null || this.server?.networkId !== networkId || settings.network === networkId) return
    settings.change({ network: networkId, earlier: settings.network })
  }

  /** For a look at the server; null where there was none from the beginning. */
  get #present() {
    const { info, peers, status, updatedAt } = this.view
    const { room } = this.#around.settings
    if (status === null || this.server === null || (this.server.networkId === null && room === null)) return null
    const ages = peers.flatMap(({ sinceS, transport }) => (transport === 'websocket' ? [sinceS] : []))
    // A hidden tab gets no updates, so its view may show a link that has closed since.
    const linkedAt = ages.length === 0 || !this.#isVisible ? null : updatedAt - 1000 * Math.min(...ages)
    return { networkId: status.networkId, linkedAt, knownRules: info?.knownRules ?? null, room }
  }

  #fail(run: number, { code, message }: StartFailure): void {
    if (run !== this.#run) return
    this.failure = { code, message }
    if (code.startsWith('checkpoint-')) this.#around.settings.forgetCheckpoint()
    this.phase = 'failed'
    this.#closeWorker()
    void this.#instead.open()
  }

  async #end(): Promise<void> {
    this.#run++
    // A worker that hangs must not hold the page: after the time is up it is ended where it stands. The store is made for that.
    const timeUp = new Promise(resolve => setTimeout(resolve, STOP_TIMEOUT_MS))
    try {
      await Promise.race([this.#connection?.api.stop(), timeUp])
    } finally {
      this.#closeWorker()
      this.phase = 'simulation'
    }
  }

  #closeWorker(): void {
    this.#watch.end()
    this.#questions.end()
    if (this.#connection !== null) close({ connection: this.#connection, rtc: this.#rtc })
    this.#connection = this.#rtc = null
  }
}

function close({ connection, rtc }: Opened): void {
  connection.close()
  rtc?.stop()
}
