/**
 * Holds what an agent has accepted for sending, until it has an outcome. The tabs of a site share one
 * store, and each does all the work, so none waits for another and any may vanish. A signed transaction
 * executes at most once, so every tab's node may send all of them.
 *
 * The work happens in *passes*, one at a time. A pass reads the store, compares it with the node's
 * journal, and has the next entries signed.
 */
import type { TransactionIntent } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { Submission } from '#shared/chain/intents'
import type { Post } from '#shared/apps/outbox'
import { STOPPED } from '../failures.ts'
import type { NodeListeners } from '../nodeListeners.ts'
import type { SendingNode } from '../nodeSource.ts'
import { EarlierRun } from './earlierRun.ts'
import type { AskNextNonce } from './earlierRun.ts'
import { adoptionsOf, missingFrom, pendingOnlyIn, receiptsFrom } from './journalSync.ts'
import { randomId } from './outboxStore.ts'
import type { OutboxEntry, OutboxStore } from './outboxStore.ts'
import { PrivateOutboxStore } from './privateStore.ts'
import { startConnectingTimeout } from '../connectingTimeout.ts'
import { needsRegistration, REGISTRATION_TIMEOUT_MS } from './registrationWait.ts'
import { OutboxReplica } from './replica.ts'
import { OutboxSigner } from './signer.ts'
import { WaitingSubmissions } from './submissions.ts'

export interface OutboxOptions {
  /** The default holds the entries in memory. */
  store?: OutboxStore | undefined
  /** An id that the tab keeps across reloads. */
  tab?: string | undefined
  /** Set if the node was given a key, and stores nothing about the transactions that it signs. */
  askNextNonce?: AskNextNonce | undefined
  /** Selects the queued actions that are signed before all others. */
  isUrgent?: (entry: OutboxEntry) => boolean
}

type EntryListener = (changed: readonly OutboxEntry[]) => void

export class Outbox<Run extends SendingNode = SendingNode> {
  private readonly listeners: NodeListeners<Run>
  readonly tab: string
  readonly #owner = randomId()
  readonly #store: OutboxStore
  readonly #replica: OutboxReplica
  readonly #earlierRun: EarlierRun | null
  readonly #submissions: WaitingSubmissions
  readonly #signer: OutboxSigner
  readonly #entryListeners = new Set<EntryListener>()
  #nextNumber = 0
  #hasInherited = false
  /** The pass that was scheduled last, and the same for as long as it has not begun. */
  #lastPass: Promise<void> = Promise.resolve()
  #waitingPass: Promise<void> | null = null
  #unfinishedPasses = 0
  #unwatch: (() => void) | null = null
  #closing: Promise<void> | null = null

  constructor(listeners: NodeListeners<Run>, { store, tab, askNextNonce, isUrgent = () => false }: OutboxOptions = {}) {
    this.listeners = listeners
    const repeat = (): void => void this.refresh()
    this.tab = tab ?? 'only'
    this.#store = store ?? new PrivateOutboxStore()
    this.#earlierRun = askNextNonce === undefined ? null : new EarlierRun(askNextNonce)
    this.#submissions = new WaitingSubmissions(repeat)
    this.#replica = new OutboxReplica(this.#store, {
      onEntries: changed => this.#noteEntries(changed),
      onStoreError: error => {
        // A pass that `close` has overtaken finds the store closed.
        if (this.#closing === null) this.#reportStoreError(error)
      }
    })
    this.#signer = new OutboxSigner({
      listeners,
      replica: this.#replica,
      submissions: this.#submissions,
      earlierRun: this.#earlierRun,
      isStoreShared: this.#isStoreShared,
      isUrgent,
      repeat
    })
    this.#store.sharing?.onChange(repeat)
    if (store !== undefined || this.#earlierRun !== null) repeat()
  }

  /** The entries without an outcome, from all tabs. */
  get open(): OutboxEntry[] {
    return this.#replica.open
  }

  /** The accepted entries that the store has not confirmed yet. */
  get unstored(): OutboxEntry[] {
    return this.#replica.unstored
  }

  /**
   * Calls `listener` with the entries that are new, newly signed or finished.
   * @returns a function that unsubscribes
   */
  subscribe(listener: EntryListener): () => void {
    this.#entryListeners.add(listener)
    return () => void this.#entryListeners.delete(listener)
  }

  /** Accepts an action. Await `refresh` once beforehand, so that it follows those from before a reload. */
  enqueue(action: Post): OutboxEntry {
    const entry = this.#newEntry(action)
    this.#replica.add(entry)
    void this.refresh()
    return entry
  }

  /** Has a transaction signed and sent as soon as the node is ready. It does not wait for queued actions. */
  submit(run: Run, intent: TransactionIntent): Promise<ApiResult<Submission>> {
    const status = run.status()
    const isIdle = this.#unfinishedPasses === 0 && this.#submissions.isEmpty
    const isReady = !this.#signer.isKeyShared && !needsRegistration(status)
    if (isIdle && isReady) return run.submit(intent)
    const timeoutMs = this.#earlierRun === null ? REGISTRATION_TIMEOUT_MS : EarlierRun.timeoutMs(status)
    const answer = this.#submissions.add(this.#newEntry(null), intent, onTimeout =>
      startConnectingTimeout(() => run.status(), timeoutMs, onTimeout)
    )
    void this.refresh()
    return answer
  }

  /**
   * Shows the node a transaction that only other tabs have known, or that its journal has forgotten.
   * @returns whether the store had it
   */
  async recall(run: Run, id: string): Promise<boolean> {
    const adoptions = adoptionsOf(await this.#findByIds([id.toLowerCase()]))
    return adoptions.length > 0 && (await run.adopt(adoptions, null)).ok
  }

  /** Resolves after a pass that has begun after this call. It never rejects. */
  refresh(): Promise<void> {
    if (this.#waitingPass !== null) return this.#waitingPass
    this.#unfinishedPasses++
    this.#lastPass = this.#lastPass.then(async () => {
      this.#waitingPass = null
      try {
        await this.#pass()
      } catch (error) {
        this.listeners.reportError(`The outbox has failed, and will try again: ${String(error)}`)
      }
      this.#unfinishedPasses--
      this.#watch()
    })
    return (this.#waitingPass = this.#lastPass)
  }

  /** Stores what is left for the next run. Call it after the listeners have ended. */
  close(): Promise<void> {
    return (this.#closing ??= this.#close())
  }

  async #close(): Promise<void> {
    const { unstored } = this
    const adding = unstored.length > 0 ? this.#store.add(unstored) : Promise.resolve()
    await Promise.all([adding.catch((error: unknown) => this.#reportStoreError(error)), this.#store.close()])
  }

  get #isStoreShared(): boolean {
    return this.#store.sharing !== undefined
  }

  #newEntry(action: Post | null): OutboxEntry {
    const key = { owner: this.#owner, number: this.#nextNumber++ }
    return { ...key, tab: this.tab, acceptedAt: Date.now(), action, signed: null, outcome: null }
  }

  #noteEntries(changed: readonly OutboxEntry[]): void {
    const ofThisTab = changed.filter(({ tab }) => tab === this.tab)
    for (const { number } of ofThisTab) this.#nextNumber = Math.max(this.#nextNumber, number + 1)
    for (const listener of [...this.#entryListeners]) listener(changed)
  }

  #reportStoreError(error: unknown): void {
    this.listeners.reportError(
      `Pending actions and payments cannot be stored (${String(error)}), so a restart may lose them, and stored actions wait. Free some space.`
    )
  }

  async #findByIds(ids: readonly string[]): Promise<OutboxEntry[]> {
    if (ids.length === 0) return []
    // Without a receipt, the node finds the outcome in the chain.
    return (await this.#store.sharing?.findByIds(ids).catch(() => [])) ?? []
  }

  /** Follows the node's updates only while there may be work, because a subscriber costs a full node time. */
  #watch(): void {
    if (this.listeners.run === null) return this.#submissions.failAll(STOPPED)
    const awaitsEarlierRun = this.#earlierRun?.lowestNonce === null
    const hasWork = !this.#submissions.isEmpty || this.open.length > 0
    if (hasWork || awaitsEarlierRun || this.#isStoreShared) {
      const onEnd = (): void => void this.refresh()
      this.#unwatch ??= this.listeners.listen(() => this.refresh(), onEnd)
    } else {
      this.#unwatch?.()
      this.#unwatch = null
    }
  }

  /** Each step returns false if its commit has failed. */
  async #pass(): Promise<void> {
    const { run } = this.listeners
    if (run === null) return
    const runSteps = async (): Promise<boolean> =>
      (await this.#inherit(run)) && (await this.#syncJournal(run)) && this.#signer.signNext(run)

    await this.#replica.sync()
    // The rest of a burst arrives during that write. It must not wait for the signing, in case the page is killed.
    if (this.#replica.isStoreWorking && this.unstored.length > 0) await this.#replica.sync()
    if (await runSteps()) return this.#replica.prune({ owner: this.#owner, number: this.#nextNumber })
    const hasLostRace = this.#replica.isStoreWorking
    // Otherwise the store has just failed, and what it has never held can go ahead without it.
    if (hasLostRace) void this.refresh()
    else if (this.#closing === null) await runSteps()
  }

  /** Fills a new store with the transactions that the node's journals hold from before there was one. */
  async #inherit(run: Run): Promise<boolean> {
    if (this.#hasInherited || !this.#replica.isNew) return true
    const journalled = await run.journalled()
    if (!journalled.ok) return true
    // A private journal sends its own transactions, but an application must list those that are actions.
    const entries = journalled.value
      .filter(({ post }) => this.#isStoreShared || post !== null)
      .map(({ signed, submittedAt, post }) => ({ ...this.#newEntry(post), acceptedAt: submittedAt, signed }))
    const hasNothingToRecord = entries.length === 0 && !this.#isStoreShared
    this.#hasInherited = hasNothingToRecord || (await this.#replica.commit(entries))
    return this.#hasInherited
  }

  /** Gives the node the transactions and outcomes that it lacks, and records the outcomes that it has found. */
  async #syncJournal(run: Run): Promise<boolean> {
    const finishedElsewhere = await this.#findByIds(pendingOnlyIn(run.transactions(), this.open))
    const adoptions = adoptionsOf([...finishedElsewhere, ...missingFrom(run.transactions(), this.open)])
    if (adoptions.length > 0) await run.adopt(adoptions, null)
    const receipts = receiptsFrom(run.transactions(), this.open)
    return receipts.length === 0 || this.#replica.commit(receipts)
  }
}
