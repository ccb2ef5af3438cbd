/**
 * Manages the browser's testnets: creates and removes them, moves this tab in and out of one, and
 * changes that one's plan. A page has one instance, which keeps running while other screens are shown.
 */
import { untrack } from 'svelte'
import type { PresetName } from '#agent/config/presets'
import type { NodeApi } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import { callOnce } from '#shared/workers/client'
import { messageOf } from '#shared/text/errorMessage'
import { MAX_TESTNET_WORKERS, type TestnetChoice } from '#shared/testnet'
import { testnetText } from '../i18n/node/testnet.ts'
import { browserStorage, saveJson } from '../session/browserStorage.ts'
import { StoredBots } from '../session/node/storedBots.ts'
import { forgetNodesOf } from '../session/node/storedNodes.ts'
import type { Session } from '../session/session.svelte.ts'
import { TESTNET_STORAGE_KEY } from '../session/settings.svelte.ts'
import { chosenName, nameToJoinUnder } from '../room/joining/chosenName.svelte.ts'
import { Membership } from './membership.ts'
import type { NodeReport } from './nodeReports.ts'
import {
  CHAOS_TESTNET,
  isChaosTestnet,
  isPlanKey,
  loadPlan,
  loadPlans,
  newWorkerPlan,
  partitionOf,
  sideOf,
  withTab
} from './testnetPlan.ts'
import type { TestnetPlan, WorkerPlan } from './testnetPlan.ts'
import { rowsOf } from './testnetRows.ts'

export class Testnet {
  /** The plans of all testnets that this browser stores, newest first. */
  plans = $state.raw(loadPlans(browserStorage()))
  /** The operation that this tab is busy with. */
  task = $state<'creating' | 'moving' | 'removing' | null>(null)
  /** Why the last operation failed, or ''. */
  problem = $state('')
  #reports = $state.raw<{ own: NodeReport; others: NodeReport[] } | null>(null)
  #isPageHidden = $state(false)
  #membership: Membership | null = null
  /** The node that this tab last wrote into a plan. */
  #remembered = ''
  readonly #session: Session

  /** The plan of the testnet that this tab is in, or null if it is in none. */
  readonly plan = $derived.by(
    () =>
      this.plans.find(
        ({ networkId, isRemoved }) => !isRemoved && networkId === this.#session.settings.room?.networkId
      ) ?? null
  )
  readonly rows = $derived(
    this.plan === null || this.#reports === null ? [] : rowsOf(this.plan, this.#reports.own, this.#reports.others)
  )

  constructor(session: Session) {
    this.#session = session
    addEventListener('storage', ({ key }) => isPlanKey(key) && this.#reload())
    // A page in the back/forward cache must hold no lock, channel or database.
    addEventListener('pagehide', () => {
      this.#membership?.terminate()
      this.#membership = null
      this.#isPageHidden = true
    })
    addEventListener('pageshow', () => {
      this.#reload()
      this.#isPageHidden = false
    })
    $effect.root(() => {
      $effect(() => {
        const plan = this.#isPageHidden ? null : this.plan
        untrack(() => this.#follow(plan))
      })
      // A node that has just started needs the partition applied.
      $effect(() => {
        if (session.live) untrack(() => this.plan && this.#membership?.follow(this.plan))
      })
      $effect(() => {
        const isStranded = session.settings.isInTestnet && this.plan === null
        if (isStranded && this.task === null) untrack(() => void this.leave())
      })
    })
  }

  /** Creates a testnet and makes this tab its first validator, under the user's name. */
  async create(choice: TestnetChoice): Promise<void> {
    await this.#run('creating', async () => {
      const created = await this.#callWorker(api => api.createTestnet(choice, nameToJoinUnder(this.#session)))
      if (!created.ok) throw new Error(created.message)
      const { networkId, workers } = created.value
      const plan: TestnetPlan = {
        key: `${TESTNET_STORAGE_KEY}.${networkId}`,
        createdAt: Date.now(),
        rules: choice.rules,
        hasBots: choice.hasBots,
        conflicts: choice.conflicts,
        networkId,
        workers: workers.map(newWorkerPlan),
        tabs: [],
        partition: null,
        isRemoved: false
      }
      if (this.#save(plan)) return this.#enter(plan)
      await this.#callWorker(api => api.eraseTestnet(networkId))
      throw new Error(testnetText.cannotStore)
    })
  }

  async join(plan: TestnetPlan): Promise<void> {
    await this.#run('moving', () => this.#enter(plan))
  }

  /** Enters the newest chaos testnet, or creates one if there is none. */
  joinChaos(): Promise<void> {
    const stored = this.plans.find(plan => isChaosTestnet(plan) && !plan.isRemoved)
    return stored === undefined ? this.create(CHAOS_TESTNET) : this.join(stored)
  }

  /** Returns this tab to where it was before. The testnet stays stored. */
  async leave(): Promise<void> {
    await this.#run('moving', () => this.#exit())
  }

  /** Stops a testnet's nodes in all tabs and deletes their keys and chains. */
  async remove(plan: TestnetPlan): Promise<void> {
    await this.#run('removing', async () => {
      const isOwn = plan.key === this.plan?.key
      this.#save({ ...plan, isRemoved: true })
      if (isOwn) await Promise.all([this.#membership?.close(), this.#exit()])
      const erased = await this.#callWorker(api => api.eraseTestnet(plan.networkId))
      if (!erased.ok) throw new Error(erased.message)
      forgetNodesOf(plan.networkId)
      new StoredBots(browserStorage(), plan.networkId).forgetAll()
      browserStorage()?.removeItem(plan.key)
      this.#reload()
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
          onReports: (own, others) => {
            this.#reports = { own, others }
            this.#rememberTab(own)
          },
          onNewMember: (worker, member) => this.#changeWorker(worker, () => ({ member }))
        })
    }
    this.#session.tab.cutHandler = plan && (peerIds => this.#cutFromThisTab(peerIds))
    if (plan !== null) this.#membership?.follow(plan)
  }

  /** Lists this tab's node in the plan, so that it keeps its row when the tab is closed. */
  #rememberTab({ phase, status, identity }: NodeReport): void {
    if (phase !== 'running' || status === null || !identity) return
    const { name, publicKey, peerId } = status
    const tab = { member: { name, publicKey, peerId }, identity }
    const description = JSON.stringify(tab)
    if (description === this.#remembered) return
    this.#remembered = description
    this.#change(({ tabs }) => ({ tabs: withTab(tabs, tab) }))
  }

  /** Turns a cut from another screen or the console into a partition, so that the table shows it. */
  #cutFromThisTab(peerIds: string[]): void {
    const all = new Set([...this.#peerIds, ...this.#session.node.peers.map(({ peerId }) => peerId)])
    this.#change(() => ({ partition: partitionOf([...all], peerIds) }))
  }

  async #enter(plan: TestnetPlan): Promise<void> {
    const { tab, settings } = this.#session
    settings.rememberRoom()
    await tab.leave()
    await tab.stop(() => {
      // The testnet needs this tab's vote.
      if (settings.role === 'light') settings.change({ role: null })
      return tab.join({
        networkId: plan.networkId,
        relays: [],
        isTestnet: true,
        ...(isChaosTestnet(plan) && { isChaosRoom: true })
      })
    })
  }

  async #exit(): Promise<void> {
    const { tab, settings } = this.#session
    if (!settings.isInTestnet) return
    // The others keep running if another tab takes over, so tell them not to wait for this node.
    if (this.plan !== null) await tab.leave()
    await tab.stop(() => {
      // A user who has not joined a room yet is offered the name from the testnet.
      chosenName.typed = settings.name ?? chosenName.typed
      // Do not wait for the start, which lasts until the room's server answers.
      if (settings.restoreRoom()) void tab.join()
    })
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

  #callWorker<T>(call: (api: NodeApi) => Promise<ApiResult<T>>): Promise<ApiResult<T>> {
    return callOnce(this.#session.backend.openNode(null), call)
  }

  /** Starts from the stored plan, which another tab may have changed a moment ago. */
  #change(edit: (plan: TestnetPlan) => Partial<TestnetPlan>): void {
    const plan = this.plan && loadPlan(browserStorage(), this.plan.key)
    if (plan === null) this.#reload()
    else if (!this.#save({ ...plan, ...edit(plan) })) this.problem = testnetText.cannotStore
  }

  #changeWorker(index: number, edit: (worker: WorkerPlan) => Partial<WorkerPlan>): void {
    this.#change(({ workers }) => ({
      workers: workers.map((worker, at) => (at === index ? { ...worker, ...edit(worker) } : worker))
    }))
  }

  /** @returns whether the browser stored the plan */
  #save(plan: TestnetPlan): boolean {
    const isSaved = saveJson(browserStorage(), plan.key, plan)
    this.#reload()
    return isSaved
  }

  #reload(): void {
    this.plans = loadPlans(browserStorage())
  }
}

let instance: Testnet | null = null

/**
 * Returns the page's instance. Make the first call outside any component or effect, so that the
 * instance's derived state does not end with its first user.
 */
export const openTestnet = (session: Session): Testnet => (instance ??= new Testnet(session))
