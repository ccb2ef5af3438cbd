/**
 * The page's end of the connection to an application's frame, and the boundary of trust. The page reads and signs
 * on the frame's behalf, so no cursor, nonce or kind of transaction ever comes from the application.
 */
import type { ApiFailure } from '#shared/apiResult'
import { MAX_APP_PENDING_ACTIONS } from '#shared/apps/apps'
import type { ChannelMessage } from '#shared/apps/channels'
import type { DroppedTransaction } from '#shared/chain/lookups'
import { parse } from '#shared/parse'
import type { PreviewFeed } from '../app/previewedActions.ts'
import { FrameMessage } from '../frame/messages.ts'
import type { FramePlace, HostMessage, Member, RoomFacts, StoredMessage } from '../frame/messages.ts'
import { RateLimit } from '../frame/rateLimit.ts'
import { keyOf, randomId } from '../outbox/outboxStore.ts'
import type { OutboxEntry } from '../outbox/outboxStore.ts'
import type { AppSource } from './appSource.ts'
import type { LaunchChannels } from './launchChannels.ts'
import { publicMembers, publicStatus } from './publicFacts.ts'

/** The most copies of applications in one frame. Each makes the node read its channel at every block. */
const MAX_READERS = 16
/** The most messages in a period, besides one verdict for each action. The period is long, because a slow device reads few in a second. */
const FLOOD = { messages: 5000, periodMs: 10_000 }

/**
 * The failures that last only until the node reaches a peer with the messages, as after a split. They would make
 * `node.app()` reject, and a player cannot call it again, so a reader that has not opened yet waits instead.
 */
const AWAITED_CODES: ReadonlySet<string> = new Set(['channel-pruned', 'bad-reply', 'signatures-unavailable'])

const TOO_MANY_READERS: ApiFailure = {
  ok: false,
  code: 'busy',
  message: `node.app() has been called ${MAX_READERS} times. Call it once for each channel, or stop() the earlier copies.`
}
const TOO_MANY_PENDING: ApiFailure = {
  ok: false,
  code: 'busy',
  message: `${MAX_APP_PENDING_ACTIONS} actions are pending already. Wait for some, or put several changes into one action.`
}
const READ_ONLY: ApiFailure = {
  ok: false,
  code: 'read-only',
  message: 'This screen only watches. Join the room on another device or tab to take part.'
}

const IN_THE_PAST: ApiFailure = { ...READ_ONLY, message: 'This is an earlier moment. Press “Back to now” to play.' }

/** Only its sender's penalty ends an action while no other transaction has its nonce. */
const failureOf = ({ replacedBy, message }: DroppedTransaction): ApiFailure => ({
  ok: false,
  code: replacedBy === null ? 'penalised' : 'dropped',
  message
})

type Message<Type> = Extract<FrameMessage, { type: Type }>

/** What the screen around a frame is told. Only `actions`, `unsent`, `waiting`, `gone` and `flood` come from the page and can be trusted. */
export type FrameEvent =
  | Message<'verdict' | 'problem' | 'blocked' | 'alert' | 'log' | 'store' | 'pong'>
  | { type: 'actions'; channel: string; messages: readonly ChannelMessage[] }
  | { type: 'unsent'; failure: ApiFailure }
  /** Whether an application cannot open yet, because no peer supplies its earlier actions. */
  | { type: 'waiting'; isWaiting: boolean }
  /** The room has replaced one of the application's channels. */
  | { type: 'gone' }
  /** The frame has sent too many messages, and is disconnected. */
  | { type: 'flood' }

export interface FrameHostInit {
  source: AppSource
  /** It outlives the host, so that a frame which reloads itself gets no further channels. */
  channels: LaunchChannels
  place: FramePlace
  /** Returns what stands for every member's name while the projector hides them, or null. */
  nameMask?: () => string | null
  onEvent: (event: FrameEvent) => void
}

export class FrameHost {
  private readonly port: MessagePort
  private readonly init: FrameHostInit
  readonly #owner = randomId()
  readonly #readers = new Map<number, AbortController>()
  readonly #waitingReaders = new Set<number>()
  /** The frame's number for each of its open actions, by the key of the outbox's entry. */
  readonly #numbers = new Map<string, number>()
  readonly #subscriptions: (() => void)[] = []
  readonly #rate = new RateLimit(FLOOD.messages, FLOOD.periodMs)
  #expectedVerdicts = 0
  /** The source's members and the mask that the frame has. */
  #sent: { members: readonly Member[]; mask: string | null } | null = null
  #isClosed = false

  constructor(port: MessagePort, init: FrameHostInit) {
    this.port = port
    this.init = init
    void this.#welcome()
  }

  /** A frame that still runs answers with a `pong` event. */
  ping(): void {
    this.#post({ type: 'ping' })
  }

  showStore(message: StoredMessage): void {
    this.#post(message)
  }

  /** The outbox still sends the actions that it has accepted. */
  close(): void {
    this.#isClosed = true
    this.port.close()
    for (const unsubscribe of this.#subscriptions) unsubscribe()
    for (const reader of this.#readers.values()) reader.abort()
  }

  async #welcome(): Promise<void> {
    const { source, channels, place } = this.init
    await source.outbox?.refresh()
    if (this.#isClosed) return
    source.prefer?.(channels)
    const entries = channels.ownEntries(source.outbox?.open ?? [])
    this.#post({ type: 'welcome', place, owner: this.#owner, facts: this.#facts(), entries })
    this.#subscriptions.push(source.onFacts(() => this.#postFacts()))
    if (source.outbox !== null) this.#subscriptions.push(source.outbox.subscribe(changed => this.#postEntries(changed)))
    if (source.preview !== undefined) this.#forwardPreview(source.preview)
    this.port.onmessage = ({ data }: MessageEvent<unknown>) => {
      if (this.#isClosed) return
      const message = parse(FrameMessage, data)
      if (message.ok && message.value.type === 'verdict' && this.#expectedVerdicts > 0) this.#expectedVerdicts--
      else if (!this.#rate.take()) return this.#closeFlooded()
      if (message.ok) this.#receive(message.value)
    }
  }

  #forwardPreview(preview: PreviewFeed): void {
    const post = (): void => this.#post({ type: 'preview', actions: preview.actions })
    this.#subscriptions.push(preview.subscribe(post))
    post()
  }

  #closeFlooded(): void {
    this.close()
    this.init.onEvent({ type: 'flood' })
  }

  #receive(message: FrameMessage): void {
    if (message.type === 'follow') void this.#follow(message)
    else if (message.type === 'unfollow') this.#readers.get(message.reader)?.abort()
    else if (message.type === 'send') this.#send(message)
    else this.init.onEvent(message)
  }

  #post(message: HostMessage): void {
    this.port.postMessage(message)
  }

  #facts(): RoomFacts {
    const { members } = this.init.source.facts
    const mask = this.init.nameMask?.() ?? null
    this.#sent = { members, mask }
    return { ...this.#statusAndHead(), members: publicMembers(members, mask) }
  }

  #statusAndHead(): Omit<RoomFacts, 'members'> {
    const { status, members, head } = this.init.source.facts
    return { status: publicStatus(status, members), head }
  }

  #postFacts(): void {
    const { source, nameMask } = this.init
    // An old room has too many members to send them after each block.
    const hasMembers = this.#sent?.members === source.facts.members && this.#sent.mask === (nameMask?.() ?? null)
    this.#post({ type: 'facts', changed: hasMembers ? this.#statusAndHead() : this.#facts() })
  }

  /** A reader counts until its last read has returned, so that stopping readers cannot pile up reads. */
  async #follow({ reader, channel }: Message<'follow'>): Promise<void> {
    if (this.#readers.has(reader)) return
    const name = this.#readers.size < MAX_READERS ? this.init.channels.claim(channel) : TOO_MANY_READERS
    if (!name.ok) return this.#post({ type: 'end', reader, failure: name })
    const stopping = new AbortController()
    this.#readers.set(reader, stopping)
    const steps = this.init.source.follow(name.value, stopping.signal)
    let next = await steps.next()
    let isOpen = false
    while (next.done !== true && !stopping.signal.aborted) {
      const step = next.value
      const messages = step.ok ? step.value.messages : []
      this.#expectedVerdicts += messages.length
      if (messages.length > 0) this.init.onEvent({ type: 'actions', channel, messages })
      const isWaiting = !isOpen && !step.ok && AWAITED_CODES.has(step.code)
      this.#setWaiting(reader, isWaiting)
      if (!isWaiting) this.#post({ type: 'step', reader, step })
      isOpen ||= step.ok && step.value.progress === null
      next = await steps.next()
    }
    if (next.done === true) this.#post({ type: 'end', reader, failure: next.value })
    if (next.done === true && next.value.code === 'channel-expired') this.init.onEvent({ type: 'gone' })
    this.#readers.delete(reader)
    this.#setWaiting(reader, false)
  }

  #setWaiting(reader: number, isWaiting: boolean): void {
    if (this.#isClosed || isWaiting === this.#waitingReaders.has(reader)) return
    if (isWaiting) this.#waitingReaders.add(reader)
    else this.#waitingReaders.delete(reader)
    this.init.onEvent({ type: 'waiting', isWaiting: this.#waitingReaders.size > 0 })
  }

  #send(message: Message<'send'>): void {
    const { source, channels, place } = this.init
    if (source.outbox === null) return this.#refuse(message, place === 'trial' ? IN_THE_PAST : READ_ONLY)
    const name = channels.claim(message.channel)
    if (!name.ok) return this.#refuse(message, name)
    const pending = channels.ownEntries(source.outbox.open)
    if (pending.length >= MAX_APP_PENDING_ACTIONS) return this.#refuse(message, TOO_MANY_PENDING)
    const entry = source.outbox.enqueue({ channel: name.value, text: message.text })
    this.#numbers.set(keyOf(entry), message.number)
  }

  #refuse({ number, channel, text }: Message<'send'>, failure: ApiFailure): void {
    const entry: OutboxEntry = {
      ...this.#frameKey(number),
      acceptedAt: Date.now(),
      action: { channel, text },
      signed: null,
      outcome: { status: 'refused', failure }
    }
    this.#post({ type: 'entries', changed: [entry] })
    this.init.onEvent({ type: 'unsent', failure })
  }

  #frameKey(number: number): Pick<OutboxEntry, 'owner' | 'tab' | 'number'> {
    return { owner: this.#owner, tab: this.#owner, number }
  }

  #postEntries(entries: readonly OutboxEntry[]): void {
    const changed: OutboxEntry[] = []
    for (const entry of this.init.channels.ownEntries(entries)) {
      const { signed, outcome } = entry
      const number = this.#numbers.get(keyOf(entry))
      // `enqueue` announces a new entry before it returns the key. The frame has that one already.
      if (number === undefined && signed === null && outcome === null) continue
      changed.push(number === undefined ? entry : { ...entry, ...this.#frameKey(number) })
      if (outcome !== null) this.#numbers.delete(keyOf(entry))
      if (outcome?.status === 'refused') this.init.onEvent({ type: 'unsent', failure: outcome.failure })
      if (outcome?.status === 'dropped') this.init.onEvent({ type: 'unsent', failure: failureOf(outcome) })
    }
    if (changed.length > 0) this.#post({ type: 'entries', changed })
  }
}
