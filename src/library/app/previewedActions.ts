/** Others' actions that a watching copy of an application shows, although its own node has not seen them. */
import type { ChannelMessage } from '#shared/apps/channels'
import type { HalfAction } from '#shared/classroom/halfActions'
import { parseAction } from './stateMachine.ts'

export type PreviewedAction = HalfAction & { name: string }

export interface PreviewFeed {
  readonly actions: readonly PreviewedAction[]
  /** @returns a function that unsubscribes */
  subscribe(listener: () => void): () => void
}

/** Selects the previewed actions of one channel. */
export class ChannelPreview {
  private readonly feed: PreviewFeed
  private readonly channel: string
  /** The nonce of each sender's latest final message. */
  readonly #nonces = new Map<string, number>()

  constructor(feed: PreviewFeed, channel: string) {
    this.feed = feed
    this.channel = channel
  }

  subscribe(listener: () => void): () => void {
    return this.feed.subscribe(listener)
  }

  /** Call this with the channel's final messages, so that none of them is applied a second time as a preview. */
  noteFinal(messages: readonly Pick<ChannelMessage, 'sender' | 'nonce'>[]): void {
    for (const { sender, nonce } of messages) this.#nonces.set(sender, nonce)
  }

  /** The actions that are final for their senders, in the order of their chain. */
  get final(): PreviewedAction[] {
    return this.#unseen
      .flatMap(({ final, ...action }) => (final === undefined ? [] : { ...action, final }))
      .sort((a, b) => a.final.height - b.final.height || a.final.position - b.final.position)
  }

  get pending(): PreviewedAction[] {
    return this.#unseen.filter(({ final }) => final === undefined)
  }

  get #unseen(): PreviewedAction[] {
    return this.feed.actions.filter(({ channel, nonce = Infinity, sender, text }) => {
      const isNew = nonce > (this.#nonces.get(sender) ?? -1)
      return channel === this.channel && isNew && parseAction(text) !== null
    })
  }
}
