/** Sends the user's transactions through this tab's node, and follows them until their outcome is told. */
import type { TransactionIntent } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { Submission } from '#shared/chain/intents'
import type { OwnTransaction } from '#shared/chain/lookups'
import type { ResubmissionReport } from '#shared/chain/resubmission'
import { browserStorage } from '../browserStorage.ts'
import { AwaitedTransactions } from './awaitedTransactions.ts'
import type { NodeClient } from './nodeClient.ts'

interface RejoiningNode extends NodeClient {
  rejoin(where: 'chain'): Promise<void>
}

export class TabTransactions {
  /** The progress or result of `rejoinAndResubmit`. It is kept until the user dismisses it. */
  resubmission = $state.raw<'running' | ApiResult<ResubmissionReport> | null>(null)
  readonly awaited = new AwaitedTransactions(browserStorage())
  readonly #node: RejoiningNode
  /** What `submit` returned for the awaited transactions. It can arrive before the update that lists them. */
  #submitted: OwnTransaction[] = []

  constructor(node: RejoiningNode) {
    this.#node = node
  }

  async submit(intent: TransactionIntent): Promise<ApiResult<Submission>> {
    const result = await this.#node.ask(api => api.submit(intent))
    if (!result.ok) return result
    const { view, ...submission } = result.value
    const listed = this.#listed(submission.id)
    // An update may have overtaken the reply, and the outcome must not be told twice.
    if (listed === undefined || listed.status === 'pending') this.awaited.add(submission.id)
    if (view !== null) this.#submitted = [...this.#submitted, view].filter(({ id }) => this.awaited.has(id))
    return { ok: true, value: submission }
  }

  /** Returns one of this node's transactions, or null if the node no longer lists it. */
  find(id: string | null): OwnTransaction | null {
    if (id === null) return null
    return this.#listed(id) ?? this.#submitted.find(each => each.id === id && this.awaited.has(id)) ?? null
  }

  #listed(id: string): OwnTransaction | undefined {
    return this.#node.view.transactions.find(each => each.id === id)
  }

  /**
   * Replaces this node's diverged chain with the room's chain, and resends this agent's transfers
   * from the discarded chain.
   */
  async rejoinAndResubmit(): Promise<void> {
    if (this.resubmission === 'running') return
    this.resubmission = 'running'
    const history = await this.#node.ask(api => api.ownHistory())
    if (history.ok) await this.#node.rejoin('chain')
    this.resubmission = history.ok ? await this.#node.ask(api => api.resubmit(history.value)) : history
  }
}
