/** Runs applications on a node in one of the page's workers, whether full or light. */
import type { NodeApi } from '#shared/api'
import { replacedRows } from '#shared/views/agentLookup'
import type { Status } from '#shared/views/status'
import { followChannel } from '../app/followChannel.ts'
import type { FollowChannel } from '../app/followChannel.ts'
import type { Member, RoomFacts } from '../frame/messages.ts'
import { NodeListeners } from '../nodeListeners.ts'
import type { NodeCalls, SendingNode } from '../nodeSource.ts'
import { Outbox } from '../outbox/outbox.ts'
import type { OutboxStore } from '../outbox/outboxStore.ts'
import { SliceFeed } from '../sliceFeed.ts'
import type { Slices } from '../sliceFeed.ts'
import { headOf, withConnection } from './appSource.ts'
import type { AppSource } from './appSource.ts'
import type { LaunchChannels } from './launchChannels.ts'

type Run = SendingNode & Pick<NodeCalls, 'readChannel'>

/** The calls that a source makes. `status` gives null or rejects while the node is not running. */
export type WorkerCalls = Pick<
  NodeApi,
  'account' | 'submit' | 'sign' | 'adopt' | 'journalled' | 'readChannel' | 'transactions'
> & { status: () => Promise<Status | null> }

/** How often the node is asked about pending actions while it sends no updates, as in a hidden tab. */
const POLL_MS = 2000

// oxlint-disable-next-line no-console -- the outbox works on while no screen shows an application
const reportError = (text: string): void => console.error(`Quorumble: ${text}`)

export class WorkerSource implements AppSource {
  facts: RoomFacts
  readonly outbox: Outbox<Run>
  readonly #feed: SliceFeed
  readonly #listeners = new NodeListeners<Run>(reportError)
  #agents: readonly Member[] = []
  #updatedAt = Date.now()
  #preferred: LaunchChannels | null = null

  /** @param store keeps the pending actions. Without one, they are lost with the page. */
  constructor(api: WorkerCalls, initial: Status, store?: OutboxStore) {
    this.facts = { status: withConnection(initial), members: [], head: null }
    this.#feed = new SliceFeed({ status: this.facts.status })
    const { status, transactions, subscribe, unsubscribe } = this.#feed
    this.#listeners.follow({
      status,
      transactions,
      subscribe,
      unsubscribe,
      account: publicKey => api.account(publicKey),
      submit: intent => api.submit(intent),
      sign: (...args) => api.sign(...args),
      adopt: (...args) => api.adopt(...args),
      journalled: () => api.journalled(),
      readChannel: (...args) => api.readChannel(...args)
    })
    this.outbox = new Outbox(this.#listeners, { store, isUrgent: entry => this.#preferred?.owns(entry) === true })
    void this.#pollWhileSilent(api)
  }

  follow: FollowChannel = (...args) => followChannel(this.#listeners, ...args)

  onFacts(listener: () => void): () => void {
    return this.#listeners.subscribe(listener)
  }

  prefer(launch: LaunchChannels): void {
    this.#preferred = launch
  }

  /** Call this with each of the node's updates. */
  take({ status: newStatus, agents, chain, transactions }: Slices): void {
    const status = newStatus === undefined ? this.facts.status : withConnection(newStatus)
    const finalBlock = chain?.blocks.find(({ hash }) => hash === status.finalHash)
    this.facts = {
      status,
      members: agents === undefined ? this.facts.members : this.#membersIn(agents),
      head: finalBlock === undefined ? this.facts.head : headOf(finalBlock, status.stateRoot)
    }
    this.#updatedAt = Date.now()
    this.#feed.publish({ status, ...(transactions && { transactions }) })
  }

  /** Returns the same list until an agent registers. */
  #membersIn(agents: readonly Member[]): RoomFacts['members'] {
    const isSame = replacedRows(this.#agents, agents).every(
      ({ before, after }) => before?.publicKey === after?.publicKey && before?.name === after?.name
    )
    this.#agents = agents
    return isSame ? this.facts.members : agents.map(({ publicKey, name }) => ({ publicKey, name }))
  }

  close(): void {
    this.#listeners.follow(null)
    void this.outbox.close()
  }

  async #pollWhileSilent(api: WorkerCalls): Promise<void> {
    while (this.#listeners.run !== null) {
      const isSilent = Date.now() - this.#updatedAt >= POLL_MS
      if (isSilent && this.outbox.open.length > 0) {
        const [status, transactions] = await Promise.all([api.status().catch(() => null), api.transactions()])
        if (status !== null && transactions.ok) this.take({ status, transactions: transactions.value })
      }
      await new Promise(resolve => setTimeout(resolve, POLL_MS))
    }
  }
}
