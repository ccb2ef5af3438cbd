/**
 * An application's view of the outbox: its agent's pending actions in one channel, and their results.
 *
 * News of an action comes from two sides, in either order. The outbox reports the nonce with which it was signed, or
 * that it has failed. The application reports its verdict on each final message of this key. The nonce matches the two.
 */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { ChannelMessage } from '#shared/apps/channels'
import type { Outbox } from '../outbox/outbox.ts'
import { isQueued, keyOf } from '../outbox/outboxStore.ts'
import type { OutboxEntry } from '../outbox/outboxStore.ts'
import type { SharedNode } from '../runningNode.ts'
import { roomLoss } from '../roomLoss.ts'
import type { AcceptedAction } from './types.ts'

/** The most actions that one tab has pending in a channel. They take about two minutes at 2 s per block. */
const MAX_PENDING_ACTIONS = 1024

const BUSY: ApiFailure = {
  ok: false,
  code: 'busy',
  message: `${MAX_PENDING_ACTIONS} actions are pending already. Wait for some, or put several changes into one action.`
}

const VERDICT_MISSED: ApiFailure = {
  ok: false,
  code: 'interrupted',
  message: 'The action is final, but the storage failed while it was applied, so its result is unknown.'
}

interface PendingAction {
  entry: OutboxEntry
  readonly text: string
  /** Ends the wait of `send`. It is set only if this copy of the application has sent the action. */
  resolve?: (result: ApiResult<AcceptedAction>) => void
}

/** What `apply` made of a final message. */
export type Verdict = Pick<ChannelMessage, 'id' | 'text' | 'index' | 'height' | 'position'> & { refusal: string | null }

/** What an application needs of an outbox. */
export type ActionOutbox = Pick<Outbox, 'tab' | 'open' | 'refresh' | 'subscribe' | 'enqueue'>

interface SenderHost {
  outbox: ActionOutbox
  node: Pick<SharedNode, 'status'>
}

export class ActionSender {
  private readonly channel: string
  private readonly host: SenderHost
  private readonly onChange: () => void
  /** By the keys of their entries. An action stays until the application has applied it, or it has failed. */
  readonly #pending = new Map<string, PendingAction>()
  /** The verdicts on this key's messages since the last `settle`, by nonce. */
  readonly #verdicts = new Map<number, Verdict>()
  /** The nonce of this key's last message that the application has applied. */
  #appliedNonce = -1
  #failure: ApiFailure | null = null
  #unsubscribe: (() => void) | null = null

  constructor(channel: string, host: SenderHost, onChange: () => void) {
    this.channel = channel
    this.host = host
    this.onChange = onChange
  }

  /** In the order in which they will probably become final. */
  get texts(): string[] {
    const nonceOf = ({ entry }: PendingAction): number => entry.signed?.nonce ?? Number.MAX_SAFE_INTEGER
    return [...this.#pending.values()].sort((a, b) => nonceOf(a) - nonceOf(b)).map(({ text }) => text)
  }

  /** Takes over the actions of other tabs and earlier runs. */
  async start(): Promise<void> {
    const { outbox } = this.host
    await outbox.refresh()
    if (this.#failure !== null) return
    this.#unsubscribe = outbox.subscribe(changed => this.#takeEntries(changed))
    this.#takeEntries(outbox.open)
  }

  /** Queues an action, and resolves when the application has applied it or it has failed. */
  send(text: string): Promise<ApiResult<AcceptedAction>> {
    const obstacle = this.#obstacle()
    if (obstacle !== null) return Promise.resolve(obstacle)
    const entry = this.host.outbox.enqueue({ channel: this.channel, text })
    // A subscriber has heard of the action, and may have stopped the application.
    if (this.#failure !== null) return Promise.resolve(this.#failure)
    return new Promise(resolve => this.#pending.set(keyOf(entry), { entry, text, resolve }))
  }

  /** Call this before applying messages of this key. Another tab may have signed actions that are queued here. */
  async learnNonces(): Promise<void> {
    const hasQueued = [...this.#pending.values()].some(({ entry }) => isQueued(entry))
    if (hasQueued) await this.host.outbox.refresh()
  }

  /** Call this for each final message of this key, in order, and `settle` after the last of a batch. */
  noteVerdict(nonce: number, verdict: Verdict): void {
    this.#verdicts.set(nonce, verdict)
    this.#appliedNonce = nonce
  }

  /**
   * Settles the actions that have an outcome.
   * @returns whether there were any
   */
  settle(): boolean {
    const before = this.#pending.size
    for (const [key, action] of this.#pending) {
      const result = this.#resultOf(action)
      if (result === null) continue
      this.#pending.delete(key)
      action.resolve?.(result)
    }
    this.#verdicts.clear()
    return this.#pending.size < before
  }

  /** Ends the waits of all pending actions. The outbox still sends them. */
  end(failure: ApiFailure): void {
    this.#failure ??= failure
    this.#unsubscribe?.()
    for (const { resolve } of this.#pending.values()) resolve?.(failure)
    this.#pending.clear()
  }

  /** Returns why no further action can be sent now, or null. */
  #obstacle(): ApiFailure | null {
    const { node, outbox } = this.host
    const ownCount = [...this.#pending.values()].filter(({ entry }) => entry.tab === outbox.tab).length
    if (ownCount >= MAX_PENDING_ACTIONS) return BUSY
    try {
      return this.#failure ?? roomLoss(node.status())
    } catch (error) {
      // A testnet's node throws while it is crashed.
      return { ok: false, code: 'crashed', message: (error as Error).message }
    }
  }

  /** Takes in new or changed entries of the outbox, and tells the application if its pending actions may differ. */
  #takeEntries(entries: readonly OutboxEntry[]): void {
    const changes = entries.map(entry => this.#takeEntry(entry))
    const hasSettled = this.settle()
    if (hasSettled || changes.includes(true)) this.onChange()
  }

  /** @returns whether the list of pending actions may have changed */
  #takeEntry(entry: OutboxEntry): boolean {
    const known = this.#pending.get(keyOf(entry))
    if (known !== undefined) {
      known.entry = entry
      // This tab's actions are signed in the order of sending, but another tab's may get a nonce between them.
      return entry.tab !== this.host.outbox.tab
    }
    const { action, outcome } = entry
    if (action?.channel !== this.channel) return false
    if (outcome !== null || !isJson(action.text)) return false
    this.#pending.set(keyOf(entry), { entry, text: action.text })
    return true
  }

  /** Returns null while the action is still pending. */
  #resultOf(action: PendingAction): ApiResult<AcceptedAction> | null {
    const applied = this.#resultOfApplying(action)
    if (applied !== null) return applied

    const { signed, outcome } = action.entry
    if (outcome?.status === 'refused') return outcome.failure
    if (outcome?.status === 'dropped') return { ok: false, code: 'dropped', message: outcome.message }
    if (signed === null || signed.nonce > this.#appliedNonce) return null

    // The application has read past this nonce without matching it. Either the action was dropped, or it was applied
    // while failing storage hid its nonce. A caller of `send` must know which, so it waits for the outbox's outcome.
    const isAwaited = action.resolve !== undefined
    if (isAwaited && outcome === null) return null
    return VERDICT_MISSED
  }

  /** Returns what `apply` made of the action, or null if there is no verdict on it. */
  #resultOfApplying({ entry: { signed }, text }: PendingAction): ApiResult<AcceptedAction> | null {
    if (signed === null) return null
    const verdict = this.#verdicts.get(signed.nonce)
    // Another device with this key may have used the nonce for another message, or for an equal one. Only a message that
    // an earlier release has cached has no id.
    if (verdict?.text !== text || (verdict.id ?? signed.id) !== signed.id) return null
    const { index, height, position, refusal } = verdict
    if (refusal !== null) return { ok: false, code: 'refused', message: refusal }
    return { ok: true, value: { id: signed.id, index, height, position } }
  }
}

/** An earlier release's journal can hold any text for a channel. */
function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}
