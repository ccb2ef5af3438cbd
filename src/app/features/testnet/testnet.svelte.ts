/**
 * Manages the browser's testnet: creates it, moves this tab in and out of it, changes its plan and
 * removes it. There is one instance per page, and it keeps running while other screens are shown.
 */
import { untrack } from 'svelte'
import type { PresetName } from '../../../agent/config/presets'
import type { NodeApi, Result } from '../../../bridge/api'
import { callOnce } from '../../../bridge/client'
import { messageOf } from '../../../bridge/errorMessage'
import { MAX_TESTNET_WORKERS } from '../../../bridge/testnet'
import { testnetText } from '../../i18n/testnet'
import { browserStorage, loadJson, onStorageChange, saveJson } from '../../session/browserStorage'
import type { Session } from '../../session/session.svelte'
import { TESTNET_STORAGE_KEY } from '../../session/settings.svelte'
import { Membership } from './membership'
import type { NodeReport } from './nodeReports'
import { newWorkerPlan, parsePlan, partitionOf, sideOf } from './testnetPlan'
import type { TestnetPlan, WorkerPlan } from './testnetPlan'
import { rowsOf } from './testnetRows'

const loadPlan = () => parsePlan(loadJson(browserStorage(), TESTNET_STORAGE_KEY))

export class Testnet {
  plan = $state.raw(loadPlan())
  /** The operation that this tab is busy with. */
  task = $state<'creating' | 'moving' | 'removing' | null>(null)
  /** Why the last operation failed, or ''. */
  problem = $state('')
  #reports = $state.raw<{ own: NodeReport; others: NodeReport[] } | null>(null)
  #isPageHidden = $state(false)
  #membership: Membership | null = null
  readonly #session: Session

  /** Whether this tab is in the testnet. */
  readonly isJoined = $derived.by(
    () => this.plan?.isRemoved === false && this.#session.settings.room?.networkId === this.plan.networkId
  )
  readonly rows = $derived(
    this.plan === null || this.#reports === null ? [] : rowsOf(this.plan, this.#reports.own, this.#reports.others)
  )

  constructor(session: Session) {
    this.#session = session
    onStorageChange(TESTNET_STORAGE_KEY, () => (this.plan = loadPlan()))
    // A page in the back/forward cache must hold no lock, channel or database.
    addEventListener('pagehide', () => {
      this.#membership?.terminate()
      this.#membership = null
      this.#isPageHidden = true
    })
    addEventListener('pageshow', () => {
      this.plan = loadPlan()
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
        const isStranded = session.settings.isInTestnet && !this.isJoined
        if (isStranded && this.task === null) untrack(() => void this.leave())
      })
    })
  }

  /** Creates a testnet of `size` validators and makes this tab the first of them. */
  async create(size: number): Promise<void> {
    await this.#run('creating', async () => {
      if (loadPlan() === null) {
        const created = await this.#callWorker(api => api.createTestnet(size))
        if (!created.ok) throw new Error(created.message)
        const { networkId, workers } = created.value
        // Another tab may have created a testnet in the meantime.
        if (loadPlan() === null)
          this.#save({ networkId, workers: workers.map(newWorkerPlan), partition: null, isRemoved: false })
        if (loadPlan()?.networkId !== networkId) await this.#callWorker(api => api.eraseTestnet(networkId))
      }
      this.plan = loadPlan()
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
      if (loadPlan()?.networkId === networkId) browserStorage()?.removeItem(TESTNET_STORAGE_KEY)
      this.plan = loadPlan()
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
    this.#session.tab.cutHandler = plan && (peerIds => this.#cutFromThisTab(peerIds))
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
    await tab.join({ networkId, relays: [], isTestnet: true })
  }

  async #exit(): Promise<void> {
    const { tab, settings } = this.#session
    if (!settings.isInTestnet) return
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
    const plan = loadPlan()
    if (plan === null) this.plan = null
    else this.#save({ ...plan, ...edit(plan) })
  }

  #changeWorker(index: number, edit: (worker: WorkerPlan) => Partial<WorkerPlan>): void {
    this.#change(({ workers }) => ({
      workers: workers.map((worker, at) => (at === index ? { ...worker, ...edit(worker) } : worker))
    }))
  }

  #save(plan: TestnetPlan): void {
    saveJson(browserStorage(), TESTNET_STORAGE_KEY, plan)
    this.plan = plan
  }
}

let instance: Testnet | null = null

/**
 * Returns the page's testnet. Call it outside any component or effect, so that the instance's
 * derived state does not end with its first user.
 */
export const openTestnet = (session: Session): Testnet => (instance ??= new Testnet(session))
