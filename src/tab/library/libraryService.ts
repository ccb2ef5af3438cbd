/** Answers the calls of the browser library's page with the light node in this worker. */
import type { ApiResult } from '#shared/apiResult'
import type { OwnTransaction } from '#shared/chain/lookups'
import type { Update } from '#shared/views/update'
import type { Call, Session, Snapshot, WorkerCalls, WorkerMessage, WorkerOptions } from '#library/browser/messages'
import { STOPPED } from '#library/failures'
import type { LightNodeCalls, LightNodeSource } from '#library/nodeSource'
import { failureOf } from '../startFailure.ts'

export interface LibraryNode {
  node: LightNodeSource
  session: Session
  stop(): Promise<void>
}

/** @param onSlotLost called if another tab has taken the node's database */
export type OpenLibraryNode = (
  options: WorkerOptions,
  earlier: Session | null,
  onSlotLost: () => void
) => Promise<LibraryNode>

interface Subscriber {
  /** The node's id of the subscription. */
  id: number
  /** Answers the page's call for the next update. */
  answer(result: ApiResult<Update>): void
  /** Tells the node that the page has handled the last update. */
  acknowledge(): void
}

const DONE = { ok: true, value: null } as const

export class LibraryService implements Omit<WorkerCalls, keyof LightNodeCalls> {
  private readonly open: OpenLibraryNode
  private readonly post: (message: WorkerMessage) => void
  #opened: LibraryNode | null = null
  readonly #subscribers = new Map<number, Subscriber>()
  #sentTransactions: OwnTransaction[] | null = null

  constructor(open: OpenLibraryNode, post: (message: WorkerMessage) => void) {
    this.open = open
    this.post = post
  }

  async handle({ id, method, args }: Call): Promise<void> {
    type Methods = Record<string, (...args: unknown[]) => ApiResult<unknown>>
    // This class answers the calls that it has a method for, and the node answers the others.
    const target = (method in this ? this : this.#node) as unknown as Methods
    // It is async so that an error thrown at once becomes a failure too.
    const invoke = async () => target[method]!(...args)
    const result = await invoke().catch(failureOf)
    this.post({ type: 'reply', id, result, snapshot: this.#snapshot() })
  }

  async start(options: WorkerOptions, earlier: Session | null): Promise<ApiResult<Session>> {
    this.#opened = await this.open(options, earlier, () => this.post({ type: 'slot-lost' }))
    return { ok: true, value: this.#opened.session }
  }

  nextUpdate(key: number): Promise<ApiResult<Update>> {
    return new Promise(answer => {
      const known = this.#subscribers.get(key)
      if (known !== undefined) {
        // Asking again shows that the page has handled the last update. The next one answers this new call.
        known.answer = answer
        known.acknowledge()
        return
      }
      const subscriber: Subscriber = {
        id: this.#node.subscribe(update => {
          subscriber.answer({ ok: true, value: update })
          return new Promise(resolve => (subscriber.acknowledge = resolve))
        }),
        answer,
        acknowledge: () => undefined
      }
      this.#subscribers.set(key, subscriber)
    })
  }

  async unsubscribe(key: number): Promise<ApiResult<null>> {
    const subscriber = this.#subscribers.get(key)
    if (subscriber === undefined) return DONE
    this.#subscribers.delete(key)
    this.#node.unsubscribe(subscriber.id)
    subscriber.answer(STOPPED)
    return DONE
  }

  async stop(): Promise<ApiResult<null>> {
    await this.#opened?.stop()
    return DONE
  }

  /** The page makes no other call until `start` has succeeded. */
  get #node(): LightNodeSource {
    return this.#opened!.node
  }

  #snapshot(): Partial<Snapshot> {
    if (this.#opened === null) return {}
    const status = this.#node.status()
    const transactions = this.#node.transactions()
    const sent = this.#sentTransactions
    // The node returns the same object for a transaction once it has an outcome.
    if (transactions.length === sent?.length && transactions.every((each, i) => each === sent[i])) return { status }
    this.#sentTransactions = transactions
    return { status, transactions }
  }
}
