/** Lets a returning tab fetch only the messages that it has not stored. */
import type { ApiResult } from '#shared/apiResult'
import { START_CURSOR } from '#shared/apps/channels'
import type { ChannelCursor, ChannelStep } from '#shared/apps/channels'
import type { NodeCalls } from '#library/nodeSource'
import { ChannelStore } from '#platform/browser/channelStore'

type ChannelRun = Pick<ChannelStep, 'messages' | 'cursor'>
type ReadChannel = NodeCalls['readChannel']

/** The failures that may mean that the stored messages are not those of the channel. */
const MISMATCH_CODES: ReadonlySet<string> = new Set(['channel-expired', 'bad-reply'])

export function withChannelCache(networkId: string, read: ReadChannel): ReadChannel {
  const cache = new ChannelCache(networkId, read)
  return (channel, cursor, above) =>
    cursor === null ? cache.readFromStart(channel, above) : cache.readAfter(channel, cursor, above)
}

class ChannelCache {
  private readonly networkId: string
  private readonly read: ReadChannel
  readonly #store = new ChannelStore<ChannelRun>()
  /** What has been loaded for the readers that are still catching up. */
  readonly #loaded = new Map<string, ChannelRun | null>()

  constructor(networkId: string, read: ReadChannel) {
    this.networkId = networkId
    this.read = read
  }

  async readAfter(channel: string, cursor: ChannelCursor, above: number): Promise<ApiResult<ChannelStep>> {
    const step = await this.read(channel, cursor, above)
    if (!step.ok || step.value.progress !== null) return step
    const { messages, cursor: next } = step.value
    if (messages.length === 0) return step
    const key = this.#keyOf(channel)
    if (cursor.length === 0) this.#store.discard(key)
    this.#store.append(key, { messages, cursor: next })
    return step
  }

  async readFromStart(channel: string, above: number): Promise<ApiResult<ChannelStep>> {
    if (!this.#loaded.has(channel)) this.#loaded.set(channel, await this.#store.load(this.#keyOf(channel)))
    const stored = this.#loaded.get(channel) ?? null
    const step = stored === null ? await this.#download(channel, above) : await this.#resume(channel, stored, above)
    if (step.ok && step.value.progress === null) this.#loaded.delete(channel)
    return step
  }

  #download(channel: string, above: number): Promise<ApiResult<ChannelStep>> {
    return this.readAfter(channel, START_CURSOR, above)
  }

  async #resume(channel: string, stored: ChannelRun, above: number): Promise<ApiResult<ChannelStep>> {
    // The stored messages count only once a newer final state has confirmed their digest.
    const step = await this.readAfter(channel, { ...stored.cursor, height: 0 }, above)
    if (!step.ok && MISMATCH_CODES.has(step.code)) {
      this.#loaded.set(channel, null)
      this.#store.discard(this.#keyOf(channel))
      return this.#download(channel, above)
    }
    if (!step.ok || step.value.progress !== null) return step
    return { ok: true, value: { ...step.value, messages: stored.messages.concat(step.value.messages) } }
  }

  #keyOf(channel: string): string {
    return `${this.networkId}/${channel}`
  }
}
