/** Puts recorded actions in front of a source's channels, so that a trial keeps its game when its file changes. */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import { START_CURSOR } from '#shared/apps/channels'
import type { ChannelMessage, ChannelStep } from '#shared/apps/channels'
import { STOPPED } from '../failures.ts'
import type { RoomFacts } from '../frame/messages.ts'
import type { AppSource } from './appSource.ts'

export interface RecordedAction {
  /** The application's own name for the channel, without a launch. */
  readonly channel: string
  readonly message: ChannelMessage
}

/** No pending action has this nonce, so none is mistaken for a recorded one. */
const NO_NONCE = -1

/** @param chainName the channel's name behind its launch */
function recordedIn(actions: readonly RecordedAction[], chainName: string): ChannelMessage[] {
  const ownName = chainName.slice(chainName.indexOf('.') + 1)
  return actions.filter(({ channel }) => channel === ownName).map(({ message }) => ({ ...message, nonce: NO_NONCE }))
}

/**
 * Returns a source whose channels start with the recorded actions, and continue with those of `live`.
 * @param heightOffset is added to the heights of `live`, which start again on a new testnet
 */
export function continuing(live: AppSource, recorded: readonly RecordedAction[], heightOffset: number): AppSource {
  const shifted = new WeakMap<RoomFacts, RoomFacts>()
  const shift = ({ status, members, head }: RoomFacts): RoomFacts => ({
    members,
    status: { ...status, finalHeight: status.finalHeight + heightOffset },
    head: head && { ...head, height: head.height + heightOffset }
  })
  return {
    get facts() {
      if (!shifted.has(live.facts)) shifted.set(live.facts, shift(live.facts))
      return shifted.get(live.facts)!
    },
    outbox: live.outbox,
    prefer: launch => live.prefer?.(launch),
    onFacts: listener => live.onFacts(listener),
    async *follow(channel, signal) {
      const earlier = recordedIn(recorded, channel)
      let unsent = earlier
      const steps = live.follow(channel, signal)
      for (;;) {
        const { done, value: step } = await steps.next()
        if (done) return step
        if (!step.ok || step.value.progress !== null) yield step
        else {
          const messages = step.value.messages.map(message => ({
            ...message,
            index: earlier.length + message.index,
            height: heightOffset + message.height
          }))
          yield { ok: true, value: { ...step.value, messages: [...unsent, ...messages] } }
          unsent = []
        }
      }
    }
  }
}

/** Returns a read-only source that delivers these actions and no later ones. */
export function frozenAfter(recorded: readonly RecordedAction[], { status, members, head }: RoomFacts): AppSource {
  const { height = 0, time: timestamp = 0 } = recorded.at(-1)?.message ?? {}
  return {
    facts: { members, status: { ...status, finalHeight: height }, head: head && { ...head, height, timestamp } },
    outbox: null,
    onFacts: () => () => undefined,
    async *follow(channel, signal): AsyncGenerator<ApiResult<ChannelStep>, ApiFailure> {
      const messages = recordedIn(recorded, channel)
      yield { ok: true, value: { messages, cursor: START_CURSOR, progress: null, finalHeight: height } }
      if (!signal.aborted) await new Promise(resolve => signal.addEventListener('abort', resolve))
      return STOPPED
    }
  }
}

/** Returns the same source as the projector has it: without an outbox, and with a key that is no player's. */
export const watching = (source: AppSource): AppSource => ({
  get facts() {
    const { facts } = source
    return { ...facts, status: { ...facts.status, publicKey: '0'.repeat(64), name: 'Server' } }
  },
  outbox: null,
  onFacts: listener => source.onFacts(listener),
  follow: source.follow
})
