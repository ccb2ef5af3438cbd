/** Sends a node's own actions to one channel in order, and holds each until it has an outcome. */
import type { Failure, Result } from '../../bridge/api'
import type { ChannelMessage } from '../../bridge/channels'
import type { OwnTransaction } from '../../bridge/lookups'
import type { NodeListeners } from '../nodeListeners'
import type { NodeFeed } from '../nodeSource'
import type { SharedNode } from '../runningNode'
import { lastingFailure, waitFor } from '../waits'
import type { AcceptedAction } from './types'

/**
 * The number of a node's pending transactions at which further actions wait. It fills two blocks, and
 * leaves space in the mempool for a validator's heartbeats.
 */
const MAX_IN_FLIGHT = 32
/** The most actions that wait, which take about two minutes at 2 s per block. */
const MAX_PENDING_ACTIONS = 1024

const BUSY: Failure = {
  ok: false,
  code: 'busy',
  message: `${MAX_PENDING_ACTIONS} actions are pending already. Wait for some, or put several changes into one action.`
}

interface PendingAction {
  readonly text: string
  /** Null until the node has signed it. */
  sent: { id: string; nonce: number } | null
  readonly settle: (result: Result<AcceptedAction>) => void
}

/** What `apply` made of a final message. */
export type Verdict = Pick<ChannelMessage, 'text' | 'index' | 'height' | 'position'> & { refusal: string | null }

export class ActionSender<Run extends NodeFeed> {
  #pending: PendingAction[] = []
  /** The verdicts on this key's latest messages, by nonce. One can arrive before `submit` has returned. */
  readonly #verdicts = new Map<number, Verdict>()
  #isSubmitting = false
  #unwatch: (() => void) | null = null

  constructor(
    private readonly channel: string,
    private readonly node: Pick<SharedNode, 'submit'>,
    private readonly listeners: NodeListeners<Run>,
    private readonly onChange: () => void
  ) {}

  get texts(): string[] {
    return this.#pending.map(({ text }) => text)
  }

  /** Takes over the actions that were pending before a reload. */
  restore(transactions: readonly OwnTransaction[]): void {
    for (const { id, status, transaction } of [...transactions].reverse())
      if (status === 'pending' && transaction.kind === 'post' && transaction.fields.channel === this.channel)
        this.#pending.push({ text: transaction.fields.text, sent: { id, nonce: transaction.nonce }, settle: () => {} })
  }

  send(text: string): Promise<Result<AcceptedAction>> {
    if (this.#pending.length >= MAX_PENDING_ACTIONS) return Promise.resolve(BUSY)
    return new Promise(settle => {
      this.#pending.push({ text, sent: null, settle })
      this.onChange()
      void this.#submitAll()
    })
  }

  noteVerdict(nonce: number, verdict: Verdict): void {
    this.#verdicts.set(nonce, verdict)
    if (this.#verdicts.size > 2 * MAX_IN_FLIGHT) this.#verdicts.delete(this.#verdicts.keys().next().value!)
  }

  /**
   * Settles the actions that have an outcome.
   * @returns whether there were any
   */
  settle(): boolean {
    const { run } = this.listeners
    const own = this.#pending.length === 0 ? [] : (run?.transactions() ?? [])
    const before = this.#pending.length
    this.#pending = this.#pending.filter(({ text, sent, settle }) => {
      const outcome = sent && this.#outcomeOf(text, sent, own)
      if (outcome !== null) settle(outcome)
      return outcome === null
    })
    this.#watch()
    return this.#pending.length < before
  }

  /** Fails all pending actions. */
  end(failure: Failure): void {
    for (const { settle } of this.#pending.splice(0)) settle(failure)
    this.#watch()
  }

  #outcomeOf(
    text: string,
    { id, nonce }: NonNullable<PendingAction['sent']>,
    own: readonly OwnTransaction[]
  ): Result<AcceptedAction> | null {
    const verdict = this.#verdicts.get(nonce)
    if (verdict?.text === text) {
      const { index, height, position, refusal } = verdict
      return refusal === null
        ? { ok: true, value: { id, index, height, position } }
        : { ok: false, code: 'refused', message: refusal }
    }
    const status = own.find(each => each.id === id)
    return status?.status === 'dropped' && status.permanent
      ? { ok: false, code: 'dropped', message: status.message }
      : null
  }

  /** Follows the node's transactions while an action is pending, because a dropped one never reaches the channel. */
  #watch(): void {
    if (this.#pending.length > 0)
      this.#unwatch ??= this.listeners.listen((_, run) => {
        const failure = lastingFailure(run.status())
        if (failure !== null) this.end(failure)
        if (failure !== null || this.settle()) this.onChange()
      })
    else {
      this.#unwatch?.()
      this.#unwatch = null
    }
  }

  async #submitAll(): Promise<void> {
    if (this.#isSubmitting) return
    this.#isSubmitting = true
    for (let next; (next = this.#pending.find(({ sent }) => sent === null)) !== undefined;) {
      const action = next
      const sent = await this.#submit(action)
      if (sent.ok) action.sent = sent.value
      else {
        this.#pending = this.#pending.filter(other => other !== action)
        action.settle(sent)
      }
      if (this.settle() || !sent.ok) this.onChange()
    }
    this.#isSubmitting = false
  }

  async #submit(action: PendingAction): Promise<Result<NonNullable<PendingAction['sent']>>> {
    const hasSpace = (run: Run): boolean =>
      run.transactions().filter(({ status }) => status === 'pending').length < MAX_IN_FLIGHT
    const { run } = this.listeners
    if (run === null || !hasSpace(run)) {
      const ready = await waitFor(this.listeners, (_, now) => (hasSpace(now) ? { ok: true, value: null } : null), {})
      if (!ready.ok) return ready
    }
    // The application may have been stopped meanwhile, which has settled the action.
    if (!this.#pending.includes(action)) return BUSY
    // A testnet's node throws while it is crashed.
    const sent = await this.node
      .submit({ kind: 'post', channel: this.channel, text: action.text })
      .catch((error: unknown): Failure => ({ ok: false, code: 'crashed', message: (error as Error).message }))
    if (!sent.ok) return sent
    const { id } = sent.value
    const { nonce } = (this.listeners.run ?? run!).transactions().find(own => own.id === id)?.transaction ?? {}
    return nonce === undefined
      ? { ok: false, code: 'interrupted', message: 'The node restarted before it had stored the action.' }
      : { ok: true, value: { id, nonce } }
  }
}
