/** A frame's end of the connection to the page. It offers the page's messages as a node would. */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { ChannelStep } from '#shared/apps/channels'
import { STOPPED } from '../failures.ts'
import { SliceFeed } from '../sliceFeed.ts'
import type { Slices } from '../sliceFeed.ts'
import { FrameOutbox } from './frameOutbox.ts'
import type { FrameMessage, FramePlace, HostMessage, RoomFacts, Welcome } from './messages.ts'
import { PreviewList } from './previewList.ts'

type ReaderMessage = Extract<HostMessage, { reader: number }>

/** An application's `agents` have only their keys and names. */
const slicesOf = ({ status, members }: Partial<RoomFacts>): Slices =>
  ({ ...(status && { status }), ...(members && { agents: members }) }) as Slices

export class HostLink {
  private readonly port: MessagePort
  readonly place: FramePlace
  readonly feed: SliceFeed
  readonly outbox: FrameOutbox
  readonly preview = new PreviewList()
  head: RoomFacts['head']
  readonly #readers = new Map<number, (message: ReaderMessage) => void>()
  #nextReader = 0

  static open(port: MessagePort): Promise<HostLink> {
    return new Promise(resolve => {
      port.onmessage = ({ data }: MessageEvent<HostMessage>) => {
        if (data.type === 'welcome') resolve(new HostLink(port, data))
      }
    })
  }

  private constructor(port: MessagePort, { place, owner, facts, entries }: Welcome) {
    this.port = port
    this.place = place
    this.head = facts.head
    this.feed = new SliceFeed({ ...slicesOf(facts), status: facts.status })
    this.outbox = new FrameOutbox(owner, message => this.post(message))
    this.outbox.take(entries)
    port.onmessage = ({ data }: MessageEvent<HostMessage>) => this.#receive(data)
  }

  post(message: FrameMessage): void {
    this.port.postMessage(message)
  }

  /** Yields what the page reads from a channel, like `followChannel`. */
  async *follow(channel: string, signal: AbortSignal): AsyncGenerator<ApiResult<ChannelStep>, ApiFailure> {
    if (signal.aborted) return STOPPED
    const reader = this.#nextReader++
    const inbox: ReaderMessage[] = []
    let wake = (): void => undefined
    const deliver = (message: ReaderMessage): void => {
      inbox.push(message)
      wake()
    }
    signal.addEventListener('abort', () => {
      this.#readers.delete(reader)
      this.post({ type: 'unfollow', reader })
      deliver({ type: 'end', reader, failure: STOPPED })
    })
    this.#readers.set(reader, deliver)
    this.post({ type: 'follow', reader, channel })
    for (;;) {
      const message = inbox.shift()
      if (message === undefined) await new Promise<void>(resolve => (wake = resolve))
      else if (message.type === 'end') return message.failure
      else yield message.step
    }
  }

  #receive(message: HostMessage): void {
    if (message.type === 'ping') this.post({ type: 'pong' })
    else if (message.type === 'entries') this.outbox.take(message.changed)
    else if (message.type === 'preview') this.preview.replace(message.actions)
    else if (message.type === 'step' || message.type === 'end') this.#readers.get(message.reader)?.(message)
    else if (message.type === 'facts') {
      this.head = message.changed.head ?? this.head
      this.feed.publish(slicesOf(message.changed))
    }
  }
}
