/**
 * Keeps an application on screen if its page reloads while a class's experiment has cut the node off. Such a node
 * cannot catch up, and may have nobody to ask for the messages, so the page stores those that the node has verified.
 */
import type { ApiFailure } from '#shared/apiResult'
import type { ChannelMessage, ChannelStep } from '#shared/apps/channels'
import type { FollowChannel } from '#library/app/followChannel'
import { ChannelStore } from '#platform/browser/channelStore'
import { appText } from '../i18n/room/apps.ts'

type StoredRun = Pick<ChannelStep, 'messages' | 'cursor'>

/** How often a reader that still waits for the node checks whether the node is cut off. */
const CHECK_MS = 250

const HISTORY_CHANGED: ApiFailure = { ok: false, code: 'bad-reply', message: appText.historyChanged }

const store = new ChannelStore<StoredRun>()

/** The seed identifies the block. */
const isSameMessage = (a: ChannelMessage, b: ChannelMessage): boolean => a.id === b.id && a.seed === b.seed

/** @param isCutOff whether the stored messages should stand in for a node that has not supplied the channel yet */
export function withStoredMessages(follow: FollowChannel, networkId: string, isCutOff: () => boolean): FollowChannel {
  return async function* (channel, signal) {
    const key = `${networkId}/${channel}`
    const steps = follow(channel, signal)
    let hasNodeOpened = false
    let standIn: StoredRun | null = null
    /** Never settles if the stored messages are not needed, or there are none. */
    const needed = new Promise<StoredRun>(resolve => {
      const offer = (stored: StoredRun | null): void => {
        if (stored === null || hasNodeOpened || signal.aborted) return
        if (isCutOff()) resolve(stored)
        else setTimeout(offer, CHECK_MS, stored)
      }
      void store.load(key).then(offer)
    })

    for (;;) {
      const next = steps.next()
      if (!hasNodeOpened && standIn === null) {
        standIn = await Promise.race([next.then(() => null), needed])
        if (standIn !== null)
          yield { ok: true, value: { ...standIn, progress: null, finalHeight: standIn.cursor.height } }
      }
      const { done, value: step } = await next
      if (done === true) return step
      if (!step.ok || step.value.progress !== null) {
        // An application that has opened on the stored messages need not hear of the wait for the same ones.
        if (hasNodeOpened || standIn === null) yield step
        continue
      }

      const { messages, cursor } = step.value
      const isStart = !hasNodeOpened || messages[0]?.index === 0
      if (isStart) store.discard(key)
      if (isStart || messages.length > 0) store.append(key, { messages, cursor })
      hasNodeOpened = true

      const shown = standIn?.messages ?? []
      const isShown = ({ index }: ChannelMessage): boolean => index < shown.length
      if (!messages.filter(isShown).every(each => isSameMessage(each, shown[each.index]!))) return HISTORY_CHANGED
      yield { ok: true, value: { ...step.value, messages: messages.filter(each => !isShown(each)) } }
    }
  }
}
