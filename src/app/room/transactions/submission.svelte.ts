/** The state of a form or button that sends a transaction, from the request to the outcome. */
import type { TransactionIntent } from '#shared/api'
import type { Hex } from '#shared/hex'
import type { OwnTransaction } from '#shared/chain/lookups'
import type { TransactionView } from '#shared/views/chain'
import type { Session } from '../../session/session.svelte.ts'

/** Create it while a component is being initialised. */
export class Submission {
  /** The latest transaction that the node accepted from this control. */
  id = $state<Hex | null>(null)
  /** Why the latest request was refused, or ''. A refused request never became a transaction. */
  refusal = $state('')
  /** Whether the node has yet to answer the request. */
  isSending = $state(false)
  #intent = $state.raw<TransactionIntent | null>(null)
  readonly #session: Session

  readonly #sent = $derived.by(() => this.#session.tab.transactions.find(this.id))
  readonly #status = $derived(this.#sent?.status)
  readonly transaction = $derived(this.#sent?.transaction)
  readonly isPending = $derived(this.isSending || this.#status === 'pending')
  readonly isFinal = $derived(this.#status === 'final')
  /** Whether the transaction is pending or final, so that a second one would repeat it. */
  readonly isAccepted = $derived(this.#status === 'pending' || this.isFinal)
  /** The request, for as long as it is pending. */
  readonly pendingIntent = $derived(this.isPending ? this.#intent : null)

  /**
   * @param isOwn recognises a pending transaction that this control sent before it was recreated,
   *   for example by a reload
   */
  constructor(session: Session, isOwn?: (transaction: TransactionView) => boolean) {
    this.#session = session
    if (isOwn === undefined) return
    const isResumed = ({ status, byAgent, transaction }: OwnTransaction) =>
      status === 'pending' && !byAgent && isOwn(transaction)
    $effect.pre(() => {
      if (this.id === null && !this.isSending) this.id = session.node.transactions.find(isResumed)?.id ?? null
    })
  }

  /** @returns whether the node accepted the request. A double click sends only one. */
  async send(intent: TransactionIntent): Promise<boolean> {
    if (this.isSending) return false
    this.refusal = ''
    this.#intent = intent
    this.isSending = true
    const result = await this.#session.tab.transactions.submit(intent).finally(() => (this.isSending = false))
    if (result.ok) this.id = result.value.id
    else [this.refusal, this.#intent] = [result.message, null]
    return result.ok
  }
}
