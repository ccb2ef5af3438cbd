/**
 * Manages the browser's testnet: creates it, moves this tab in and out of it, changes its plan and
 * removes it. The chaos room, whose other nodes are the bots, is a second testnet. A page has one
 * instance for each, which keeps running while other screens are shown.
 */
import { untrack } from 'svelte'
import type { PresetName } from '../../../agent/config/presets'
import type { NodeApi, Result } from '../../../bridge/api'
import { callOnce } from '../../../bridge/client'
import { messageOf } from '../../../bridge/errorMessage'
import { MAX_TESTNET_WORKERS, type CreatedTestnet } from '../../../bridge/testnet'
import { testnetText } from '../../i18n/testnet'
import { browserStorage, loadJson, onStorageChange, saveJson } from '../../session/browserStorage'
import type { Session } from '../../session/session.svelte'
import { TESTNET_STORAGE_KEY } from '../../session/settings.svelte'
import { Membership } from './membership'
import type { NodeReport } from './nodeReports'
import { newWorkerPlan, parsePlan, partitionOf, sideOf } from './testnetPlan'
import type { TestnetPlan, WorkerPlan } from './testnetPlan'
import { rowsOf } from './testnetRows'

const CHAOS_ROOM_STORAGE_KEY = 'quorumble.chaosRoom'

export class Testnet {
  plan = $state.raw<TestnetPlan | null>(null)
  /** The operation that this tab is busy with. */
  task = $state<'creating' | 'moving' | 'removing' | null>(null)
  /** Why the last operation failed, or ''. */
  problem = $state('')
  #reports = $state.raw<{ own: NodeReport; others: NodeReport[] } | null>(null)
  #isPageHidden = $state(false)
  #membership: Membership | null = null
  readonly #session: Session
  readonly #isChaosRoom: boolean
  readonly #storageKey: string

  /** Whether this tab is in the testnet. */
  readonly isJoined = $derived.by(
    () => this.plan?.isRemoved === false && this.#session.settings.room?.networkId === this.plan.networkId
  )
  readonly rows = $derived(
    this.plan === null || this.#reports === null ? [] : rowsOf(this.plan, this.#reports.own, this.#reports.others)
  )

  constructor(session: Session, isChaosRoom = false) {
    this.#session = session
    this.#isChaosRoom = isChaosRoom
    this.#storageKey = isChaosRoom ? CHAOS_ROOM_STORAGE_KEY : TESTNET_STORAGE_KEY
    this.plan = this.#loadPlan()
    onStorageChange(this.#storageKey, () => (this.plan = this.#loadPlan()))
    // A page in the back/forward cache must hold no lock, channel or database.
    addEventListener('pagehide', () => {
      this.#membership?.terminate()
      this.#membership = null
      this.#isPageHidden = true
    })
    addEventListener('pageshow', () => {
      this.plan = this.#loadPlan()
      this.#isPageHidden = false
    })
    $effect.root(() => {
      $effect(() => {
        const plan = this.isJoined && !this.#isPageHidden ? this.plan : null
        untrack(() => this.#follow(plan))
      })
      // A node that has just started needs the partition applied.
      $effect(() => {
        if (session.live) untrack(() => this.plan && this.#membership?.follow(this.plan))
      })
      $effect(() => {
        const isStranded = this.#isTabHere && !this.isJoined
        if (isStranded && this.task === null) untrack(() => void this.leave())
      })
    })
  }

  /** Creates a testnet of `size` validators and makes this tab the first of them. */
  create(size: number): Promise<void> {
    return this.#createAndEnter(api => api.createTestnet(size))
  }

  /** Enters the chaos room as a full node, under the user's name. The first visit creates the room. */
  async open(): Promise<void> {
    const { settings } = this.#session
    if (this.plan?.isRemoved === true) await this.remove()
    if (this.plan?.isRemoved === true) return
    if (settings.role === 'light') settings.change({ role: null })
    await this.#createAndEnter(api => api.createChaosRoom(settings.name))
  }

  async #createAndEnter(create: (api: NodeApi) => Promise<Result<CreatedTestnet>>): Promise<void> {
    await this.#run('creating', async () => {
      if (this.#loadPlan() === null) {
        const created = await this.#callWorker(create)
        if (!created.ok) throw new Error(created.message)
        const { networkId, workers } = created.value
        // Another tab may have created a testnet in the meantime.
        if (this.#loadPlan() === null)
          this.#save({ networkId, workers: workers.map(newWorkerPlan), partition: null, isRemoved: false })
        if (this.#loadPlan()?.networkId !== networkId) await this.#callWorker(api => api.eraseTestnet(networkId))
      }
      this.plan = this.#loadPlan()
      if (this.plan === null) throw new Error(testnetText.cannotStore)
      await this.#enter(this.plan)
    })
  }

  async join(): Promise<void> {
    await this.#run('moving', async () => (this.plan === null ? undefined : this.#enter(this.plan)))
  }

  /** Returns this tab to where it was before. The testnet stays stored. */
  async leave(): Promise<void> {
    await this.#run('moving', () => this.#exit())
  }

  /** Stops the nodes in all tabs and deletes their keys and chains. */
  async remove(): Promise<void> {
    const networkId = this.plan?.networkId
    if (networkId === undefined) return
    await this.#run('removing', async () => {
      this.#change(() => ({ isRemoved: true }))
      await Promise.all([this.#membership?.close(), this.#exit()])
      const erased = await this.#callWorker(api => api.eraseTestnet(networkId))
      if (!erased.ok) throw new Error(erased.message)
      if (this.#loadPlan()?.networkId === networkId) browserStorage()?.removeItem(this.#storageKey)
      this.plan = this.#loadPlan()
    })
  }

  /** Refreshes `rows`. */
  poll(): void {
    this.#membership?.poll()
  }

  addNode(): void {
    this.#change(({ workers }) => ({ workers: [...workers, newWorkerPlan(null)].slice(0, MAX_TESTNET_WORKERS) }))
  }

  stopNode(worker: number): void {
    this.#changeWorker(worker, () => ({ isStopped: true }))
  }

  /** Starts a node that is stopped or has failed, or restarts one that is running. */
  startNode(worker: number): void {
    this.#changeWorker(worker, ({ restarts }) => ({ isStopped: false, restarts: restarts + 1 }))
  }

  setPreset(worker: number, preset: PresetName | null): void {
    this.#changeWorker(worker, () => ({ preset }))
  }

  /** Partitions the nodes into the upper and the lower half of the table. */
  splitInHalf(): void {
    const all = this.#peerIds
    this.#change(() => ({ partition: partitionOf(all, all.slice(Math.ceil(all.length / 2))) }))
  }

  /** Moves a node to the other side. This starts a partition if there is none, and can end one. */
  switchSide(peerId: string): void {
    this.#change(({ partition }) => {
      const others = (partition?.b ?? []).filter(id => id !== peerId)
      const b = sideOf(partition, peerId) === 'a' ? [...others, peerId] : others
      return { partition: partitionOf(this.#peerIds, b) }
    })
  }

  heal(): void {
    this.#change(() => ({ partition: null }))
  }

  /** Whether the tab's settings place it in a testnet of this kind, which may no longer exist. */
  get #isTabHere(): boolean {
    const { isInTestnet, isInChaosRoom } = this.#session.settings
    return isInTestnet && isInChaosRoom === this.#isChaosRoom
  }

  #loadPlan(): TestnetPlan | null {
    return parsePlan(loadJson(browserStorage(), this.#storageKey))
  }

  get #peerIds(): string[] {
    return this.rows.flatMap(({ member }) => member?.peerId ?? [])
  }

  #follow(plan: TestnetPlan | null): void {
    if (this.#membership?.networkId !== plan?.networkId) {
      void this.#membership?.close()
      this.#reports = null
      this.#membership =
        plan &&
        new Membership(this.#session, plan, {
          onReports: (own, others) => (this.#reports = { own, others }),
          onNewMember: (worker, member) => this.#changeWorker(worker, () => ({ member }))
        })
    }
    // The chaos room has no table in which to heal a stored partition.
    if (!this.#isChaosRoom) this.#session.tab.cutHandler = plan && (peerIds => this.#cutFromThisTab(peerIds))
    if (plan !== null) this.#membership?.follow(plan)
  }

  /** Turns a cut from another screen or the console into a partition, so that the table shows it. */
  #cutFromThisTab(peerIds: string[]): void {
    const all = new Set([...this.#peerIds, ...this.#session.node.peers.map(({ peerId }) => peerId)])
    this.#change(() => ({ partition: partitionOf([...all], peerIds) }))
  }

  async #enter({ networkId }: TestnetPlan): Promise<void> {
    const { tab, settings } = this.#session
    settings.rememberRoom()
    await tab.leave()
    await tab.stop()
    await tab.join({ networkId, relays: [], isTestnet: true, ...(this.#isChaosRoom && { isChaosRoom: true }) })
  }

  async #exit(): Promise<void> {
    const { tab, settings } = this.#session
    if (!this.#isTabHere) return
    // The others keep running if another tab takes over, so tell them not to wait for this node.
    if (this.isJoined) await tab.leave()
    await tab.stop()
    // Do not wait for the start, which lasts until the room's server answers.
    if (settings.restoreRoom()) void tab.join()
  }

  async #run(task: NonNullable<Testnet['task']>, work: () => Promise<void>): Promise<void> {
    if (this.task !== null) return
    this.task = task
    this.problem = ''
    try {
      await work()
    } catch (error) {
      this.problem = testnetText.failed[task](messageOf(error))
    } finally {
      this.task = null
    }
  }

  #callWorker<T>(call: (api: NodeApi) => Promise<Result<T>>): Promise<Result<T>> {
    return callOnce(this.#session.backend.openNode(null), call)
  }

  /** Starts from the stored plan, which another tab may have changed a moment ago. */
  #change(edit: (plan: TestnetPlan) => Partial<TestnetPlan>): void {
    const plan = this.#loadPlan()
    if (plan === null) this.plan = null
    else this.#save({ ...plan, ...edit(plan) })
  }

  #changeWorker(index: number, edit: (worker: WorkerPlan) => Partial<WorkerPlan>): void {
    this.#change(({ workers }) => ({
      workers: workers.map((worker, at) => (at === index ? { ...worker, ...edit(worker) } : worker))
    }))
  }

  #save(plan: TestnetPlan): void {
    saveJson(browserStorage(), this.#storageKey, plan)
    this.plan = plan
  }
}

let instances: { testnet: Testnet; chaosRoom: Testnet } | null = null

/** Either may be the room that the tab is in, so both start together. */
const openBoth = (session: Session) =>
  (instances ??= { testnet: new Testnet(session), chaosRoom: new Testnet(session, true) })

/**
 * Returns the page's testnet. Make the first call of this function or the next outside any component
 * or effect, so that the instance's derived state does not end with its first user.
 */
export const openTestnet = (session: Session): Testnet => openBoth(session).testnet
export const openChaosRoom = (session: Session): Testnet => openBoth(session).chaosRoom
