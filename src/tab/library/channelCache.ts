/** Lets a returning tab fetch only the messages that it has not stored. */
import type { ChannelStep } from '../../bridge/channels'
import type { NodeCalls } from '../../library/nodeSource'
import { ChannelStore } from '../../platform/browser/channelStore'

type ChannelRun = Pick<ChannelStep, 'messages' | 'cursor'>

export function withChannelCache(networkId: string, read: NodeCalls['readChannel']): NodeCalls['readChannel'] {
  const store = new ChannelStore<ChannelRun>()
  /** What has been loaded for the readers that are still catching up. */
  const loaded = new Map<string, ChannelRun | null>()

  return async function readChannel(channel, cursor, above): ReturnType<NodeCalls['readChannel']> {
    const key = `${networkId}/${channel}`
    if (cursor === null && !loaded.has(key)) loaded.set(key, await store.load(key))
    const stored = cursor === null ? (loaded.get(key) ?? null) : null
    // The stored messages count only once a newer final state has confirmed their digest.
    const step = await read(channel, cursor ?? (stored && { ...stored.cursor, height: 0 }), above)
    if (stored !== null && !step.ok && ['channel-expired', 'bad-reply'].includes(step.code)) {
      loaded.set(key, null)
      store.discard(key)
      return readChannel(channel, null, above)
    }
    if (!step.ok || step.value.progress !== null) return step
    if (cursor === null) loaded.delete(key)
    const { messages, cursor: next } = step.value
    if (messages.length > 0) store.append(key, { messages, cursor: next })
    return stored === null ? step : { ok: true, value: { ...step.value, messages: stored.messages.concat(messages) } }
  }
}
