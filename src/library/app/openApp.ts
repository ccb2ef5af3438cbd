/** Implements `node.app`: it applies a channel's messages to a state, and tells subscribers of each change. */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { ChannelMessage, ChannelStep } from '#shared/apps/channels'
import { badOption, describeError, errorOf, STOPPED } from '../failures.ts'
import type { NodeListeners } from '../nodeListeners.ts'
import type { NodeFeed } from '../nodeSource.ts'
import type { NodeWaitOptions, SharedNode } from '../runningNode.ts'
import { roomLoss } from '../roomLoss.ts'
import { withDeadline } from '../waits.ts'
import { ActionSender } from './actionSender.ts'
import type { ActionOutbox } from './actionSender.ts'
import { encodeAction } from './actionText.ts'
import type { FollowChannel } from './followChannel.ts'
import type { ChannelPreview, PreviewedAction } from './previewedActions.ts'
import { parseAction, StateMachine } from './stateMachine.ts'
import type { AcceptedAction, App, AppOptions, AppSnapshot } from './types.ts'

/** The number of messages after which a long catch-up lets the page respond. */
const MESSAGES_PER_TASK = 2000
/** Stands in for the beacon of a block that does not exist yet. */
const UNKNOWN_SEED = '0'.repeat(64)

/** Lets a testnet compare the copies of an application. */
export interface AppWatcher {
  /** @returns a function that is called after each final message */
  watch(
    app: App,
    options: AppOptions<unknown, unknown>
  ): (message: ChannelMessage, refusal: string | null, machine: { state: unknown; working: unknown }) => void
}

type TriedAction = Pick<PreviewedAction, 'sender' | 'name' | 'text' | 'final'>

interface AppHost<Run extends NodeFeed> {
  listeners: NodeListeners<Run>
  follow: FollowChannel
  outbox: ActionOutbox
  node: Pick<SharedNode, 'status'>
  watcher?: AppWatcher | undefined
  /** Set on the projector, which shows the actions of one half of a split room. */
  previewOf?: ((channel: string) => ChannelPreview) | undefined
}

function checkOptions(options: Partial<AppOptions<unknown, unknown>> | null | undefined): ApiFailure | null {
  const { channel, apply, initial, onAction } = options ?? {}
  if (typeof channel !== 'string') return badOption('channel', 'a name such as "auction-1"', channel)
  if (typeof apply !== 'function') return badOption('apply', 'a function (state, action, context)', apply)
  if (onAction != null && typeof onAction !== 'function') return badOption('onAction', 'a function', onAction)
  return initial === undefined ? badOption('initial', 'the state before the first action', initial) : null
}

/** Resolves once the application has caught up. */
export async function openApp<State, Action, Run extends NodeFeed>(
  host: AppHost<Run>,
  options: AppOptions<State, Action>
): Promise<App<State, Action>> {
  const invalid = checkOptions(options)
  if (invalid !== null) throw errorOf(invalid)
  const copy = new AppCopy(host, options)
  const opened = await withDeadline(host.listeners, () => copy.start(), { signal: options.signal })
  if (opened.ok) return copy.handle
  copy.handle.stop()
  throw errorOf(opened)
}

class AppCopy<State, Action, Run extends NodeFeed> {
  private readonly host: AppHost<Run>
  private readonly options: AppOptions<State, Action>
  readonly handle: App<State, Action>
  readonly #machine: StateMachine<State, Action>
  readonly #sender: ActionSender
  readonly #preview: ChannelPreview | undefined
  readonly #subscribers = new Set<(state: State) => void>()
  readonly #stopping = new AbortController()
  readonly #publicKey: string
  #onMessage: ReturnType<AppWatcher['watch']> | undefined
  #state: State
  #length = 0
  #lastMistake = ''
  #failure: ApiFailure | null = null
  /** Computed when first read, and then the same object until the next change, as React requires. */
  #pendingView: { pending: readonly Action[]; state?: { value: State } } | null = null
  #snapshot: AppSnapshot<State, Action> | null = null

  constructor(host: AppHost<Run>, options: AppOptions<State, Action>) {
    this.host = host
    this.options = options
    const { channel, initial } = options
    this.#publicKey = host.node.status().publicKey
    this.#machine = new StateMachine(options, initial, text => this.#report(text))
    this.#state = this.#machine.state
    this.#sender = new ActionSender(channel, host, () => this.#notify())
    this.#preview = host.previewOf?.(channel)
    const read = (get: () => unknown): PropertyDescriptor => ({ get, enumerable: true })
    const calls: Partial<App<State, Action>> = {
      channel,
      send: (action, wait) => this.#send(action, wait ?? {}),
      preview: action => this.#previewAction(action),
      subscribe: listener => this.#subscribe(listener),
      store: {
        subscribe: listener => this.#subscribe(() => listener(this.#getSnapshot())),
        getSnapshot: () => this.#getSnapshot()
      },
      stop: () => this.#end(STOPPED)
    }
    this.handle = Object.defineProperties(calls as App<State, Action>, {
      state: read(() => this.#state),
      length: read(() => this.#length),
      signaturesChecked: read(() => true),
      failure: read(() => this.#failure),
      pending: read(() => this.#pending.pending),
      pendingState: read(() => (this.#pending.state ??= { value: this.#try().state }).value)
    })
  }

  start(): Promise<ApiResult<null>> {
    const { watcher } = this.host
    this.#onMessage = watcher?.watch(this.handle as App, this.options)
    const stopPreview = this.#preview?.subscribe(() => {
      this.#publishState()
      this.#notify()
    })
    if (stopPreview !== undefined) this.#stopping.signal.addEventListener('abort', stopPreview)
    return new Promise(resolve => {
      const end = (failure: ApiFailure): void => {
        resolve(failure)
        this.#end(failure)
      }
      this.#watchRoom(end)
      // Only a bug in the user's callbacks or state can throw.
      const onError = (error: unknown): ApiFailure => ({ ok: false, code: 'bad-app', message: String(error) })
      void this.#follow(resolve).catch(onError).then(end)
    })
  }

  /** A node whose room is gone gets no further block, so the channel's reader would wait for ever. */
  #watchRoom(end: (failure: ApiFailure) => void): void {
    const unsubscribe = this.host.listeners.listen((_, run) => {
      const failure = roomLoss(run.status())
      if (failure !== null) end(failure)
    })
    if (this.#stopping.signal.aborted) unsubscribe()
    else this.#stopping.signal.addEventListener('abort', unsubscribe)
  }

  async #follow(onOpened: (result: ApiResult<null>) => void): Promise<ApiFailure> {
    const { signal } = this.#stopping
    await this.#sender.start()
    const steps = this.host.follow(this.options.channel, signal)
    for (let isOpen = false; ;) {
      const { done, value: step } = await steps.next()
      if (step.ok && step.value.messages.some(({ sender }) => sender === this.#publicKey))
        await this.#sender.learnNonces()
      if (signal.aborted) return STOPPED
      if (done) return step
      // A failure that may pass still ends an application that has not opened yet. An open one shows it and reads on.
      if (!step.ok && !isOpen) return step
      if (!step.ok) this.#fail(step)
      else if (step.value.progress !== null) this.options.onProgress?.(step.value.progress)
      else {
        const total = step.value.messages.length
        if (!isOpen && total > 0) this.options.onProgress?.({ done: total, total })
        await this.#take(step.value)
        const { fault } = this.#machine
        if (fault !== null) return { ok: false, code: 'bad-app', message: fault }
        isOpen = true
        onOpened({ ok: true, value: null })
      }
    }
  }

  async #take({ messages }: ChannelStep): Promise<void> {
    this.#takeAtOnce(messages.slice(0, MESSAGES_PER_TASK))
    for (let from = MESSAGES_PER_TASK; from < messages.length; from += MESSAGES_PER_TASK) {
      await new Promise(resolve => setTimeout(resolve))
      if (this.#stopping.signal.aborted || this.#machine.fault !== null) return
      this.#takeAtOnce(messages.slice(from, from + MESSAGES_PER_TASK))
    }
  }

  /** Publishes the state before it returns, because pending actions are tried on the machine's own state. */
  #takeAtOnce(batch: readonly ChannelMessage[]): void {
    const applied = batch.flatMap(message => {
      const refusal = this.#machine.take(message)
      if (this.#machine.fault !== null) return []
      this.#onMessage?.(message, refusal, this.#machine)
      return { message, refusal }
    })
    const messages = applied.map(({ message }) => message)
    const hasChanged = messages.length > 0 || this.#failure !== null
    this.#length += messages.length
    this.#preview?.noteFinal(messages)
    if (hasChanged) this.#publishState()
    this.#failure = null
    for (const { message, refusal } of applied)
      if (message.sender === this.#publicKey) this.#sender.noteVerdict(message.nonce, { ...message, refusal })
    if (this.#sender.settle() || hasChanged) this.#notify()
    for (const { message, refusal } of applied) this.#announce(message, refusal)
  }

  /** Includes the previewed actions that are final for their senders. The machine itself never keeps them. */
  #publishState(): void {
    const finals = this.#preview?.final ?? []
    this.#state = finals.length === 0 ? this.#machine.state : this.#tryOut(finals).state
  }

  #announce({ text, sender, name, index, height, time }: ChannelMessage, refusal: string | null): void {
    if (this.options.onAction == null || this.#stopping.signal.aborted) return
    const action = parseAction(text)?.action as Action
    try {
      this.options.onAction({ action, refusal, sender, name, index, height, time })
    } catch (error) {
      this.#report(`onAction() failed: ${describeError(error)}`)
    }
  }

  #getSnapshot(): AppSnapshot<State, Action> {
    const { state, pending, pendingState, failure } = this.handle
    return (this.#snapshot ??= Object.freeze({ state, pending, pendingState, failure }))
  }

  get #pending(): { pending: readonly Action[]; state?: { value: State } } {
    return (this.#pendingView ??= {
      pending: Object.freeze(this.#pendingActions().map(({ text }) => JSON.parse(text) as Action))
    })
  }

  /** Returns the previewed pending actions, then this node's, and then these further ones of this node. */
  #pendingActions(further: readonly string[] = []): TriedAction[] {
    const own = { sender: this.#publicKey, name: this.host.listeners.run?.status().name ?? '' }
    const texts = [...this.#sender.texts, ...further]
    return [...(this.#preview?.pending ?? []), ...texts.map(text => ({ ...own, text }))]
  }

  /** Applies the pending actions, and then these further ones. The result has the verdict on the last. */
  #try(...further: string[]): { state: State; refusal: string | null } {
    const pending = this.#pendingActions(further)
    if (pending.length === 0) return { state: this.#state, refusal: null }
    return this.#tryOut([...(this.#preview?.final ?? []), ...pending])
  }

  #tryOut(actions: readonly TriedAction[]): { state: State; refusal: string | null } {
    const status = this.host.listeners.run?.status()
    if (status === undefined) return { state: this.#state, refusal: null }
    const guesses = { time: Date.now(), seed: UNKNOWN_SEED, isPending: true } as const
    const inputs = actions.map(({ sender, name, text, final }, i) => {
      const height = final?.height ?? status.finalHeight + 1
      return { ...guesses, sender, name, text, height, index: this.#length + i }
    })
    return this.#machine.tryOut(inputs)
  }

  #previewAction(action: Action): ApiResult<State> {
    const text = this.#textToSend(action)
    if (!text.ok) return text
    const { state, refusal } = this.#try(text.value)
    return refusal === null ? { ok: true, value: state } : { ok: false, code: 'refused', message: refusal }
  }

  #textToSend(action: Action): ApiResult<string> {
    if (this.#stopping.signal.aborted) return this.#failure ?? STOPPED
    return encodeAction(action)
  }

  async #send(action: Action, wait: NodeWaitOptions): Promise<ApiResult<AcceptedAction>> {
    const text = this.#textToSend(action)
    // It is a mistake in the program, which may never read the result.
    if (!text.ok && text.code === 'bad-option' && text.message !== this.#lastMistake)
      this.#report((this.#lastMistake = text.message))
    if (!text.ok) return text
    const late = 'The action is not final yet, so do not send it again.'
    return withDeadline(this.host.listeners, () => this.#sender.send(text.value), wait, late)
  }

  #subscribe(listener: (state: State) => void): () => void {
    // The same function may subscribe twice.
    const subscriber = (state: State): void => listener(state)
    listener(this.#state)
    this.#subscribers.add(subscriber)
    return () => void this.#subscribers.delete(subscriber)
  }

  #notify(): void {
    this.#pendingView = null
    this.#snapshot = null
    for (const subscriber of [...this.#subscribers])
      try {
        if (this.#subscribers.has(subscriber)) subscriber(this.#state)
      } catch (error) {
        this.host.listeners.reportError(`A subscriber of ${this.options.channel} failed: ${describeError(error)}`)
      }
  }

  #report(text: string): void {
    this.host.listeners.reportError(`In ${this.options.channel}, ${text}`)
  }

  #fail(failure: ApiFailure): void {
    if (failure.code === this.#failure?.code) return
    this.#failure = failure
    this.#notify()
  }

  #end(failure: ApiFailure): void {
    if (this.#stopping.signal.aborted) return
    this.#stopping.abort()
    this.#sender.end(failure)
    this.#fail(failure)
  }
}
