import type { BlockDetail, Update } from '../../src/bridge/views'
import { finalBlocks } from '../node/finalBlocks'
import type { Peer } from '../node/peer'
import type { RunningNode } from './runningNode'

/** Wraps a node in the library's public interface. */
export function nodeHandle({ node, stop }: Peer): RunningNode {
  const stopped = new AbortController()
  const subscribe = (listener: (update: Update) => void): (() => void) => {
    const id = node.subscribe(listener)
    return () => node.unsubscribe(id)
  }
  return {
    status: () => node.status(),
    until: condition =>
      new Promise((resolve, reject) => {
        const onStop = (): void => reject(new Error('The node has stopped.'))
        if (stopped.signal.aborted) return onStop()
        // Add the stop listener before subscribing, because the first status update may already
        // meet the condition.
        stopped.signal.addEventListener('abort', onStop, { once: true })
        const unsubscribe = subscribe(() => {
          const status = node.status()
          if (!condition(status)) return
          stopped.signal.removeEventListener('abort', onStop)
          // Defer the call, because the first update may arrive before `subscribe` has returned.
          queueMicrotask(() => unsubscribe())
          resolve(status)
        })
      }),
    block: heightOrHash => node.block(heightOrHash),
    transaction: id => node.transaction(id),
    account: publicKeyOrId => node.account(publicKeyOrId),
    finalBlocks: (from = node.status().finalHeight + 1) => {
      if (!Number.isSafeInteger(from) || from < 0) throw new RangeError(`"from" must be a block height (got ${from}).`)
      return blocksOrThrow(node, Math.max(1, from))
    },
    submit: intent => node.submit(intent),
    space: command => node.space(command ?? null),
    subscribe,
    stop: async () => {
      stopped.abort()
      await stop()
    }
  }
}

async function* blocksOrThrow(node: Peer['node'], from: number): AsyncGenerator<BlockDetail, void> {
  for await (const found of finalBlocks(node, from)) {
    if (!found.ok) throw new Error(found.message)
    yield found.value
  }
}
