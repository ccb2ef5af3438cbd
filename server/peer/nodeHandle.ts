/** Wraps a node in the library's public interface. */
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import type { BlockDetail } from '#shared/views/chain'
import type { AppWatcher } from '#library/app/openApp'
import { errorOf } from '#library/failures'
import type { HandleHost } from '#library/nodeSource'
import type { OutboxStore } from '#library/outbox/outboxStore'
import { unlessRoomIsLost } from '#library/roomLoss'
import { sharedMethods } from '#library/sharedMethods'
import { printReport } from '#platform/server/output'
import { finalBlocks } from '../node/finalBlocks.ts'
import type { Peer } from './peer.ts'
import { NodeListeners } from '#library/nodeListeners'
import type { RunningNode } from '#library/runningNode'
import { warnOfUnknownFields } from '../library/warnings/unknownFields.ts'

/** @param store the store of the node's outbox. The default is in memory. */
export function nodeHandle(
  { node, stop }: Peer,
  watcher?: AppWatcher,
  store?: OutboxStore,
  findForgotten?: HandleHost['findForgotten']
): RunningNode {
  const listeners = new NodeListeners<NodeRuntime>(printReport)
  listeners.follow(node)
  const shared = sharedMethods(() => node, listeners, {
    inspectIntent: warnOfUnknownFields,
    findForgotten,
    watcher,
    outbox: { store }
  })
  return {
    ...withFullNodeCalls(shared, () => node, listeners),
    stop: async () => {
      listeners.follow(null)
      await shared.outbox.close()
      await stop()
    }
  }
}

async function* blocksFrom(listeners: NodeListeners<NodeRuntime>, from: number): AsyncGenerator<BlockDetail, void> {
  let height = from
  for await (const run of listeners.runs()) {
    const blocks = finalBlocks(run, height)
    for (;;) {
      const isAtHand = height <= run.status().finalHeight
      const { done, value: found } = await (isAtHand ? blocks.next() : unlessRoomIsLost(listeners, blocks.next()))
      if (done === true) break
      if (!found.ok) throw errorOf(found)
      height++
      yield found.value
    }
  }
}

/** @param current returns the node's current run, or throws if it has none */
export function nodeMethods(
  current: () => NodeRuntime,
  listeners: NodeListeners<NodeRuntime>,
  watcher?: AppWatcher
): Omit<RunningNode, 'stop'> {
  const shared = sharedMethods(current, listeners, { inspectIntent: warnOfUnknownFields, watcher })
  return withFullNodeCalls(shared, current, listeners)
}

function withFullNodeCalls(
  { methods, read, readState }: ReturnType<typeof sharedMethods<NodeRuntime>>,
  current: () => NodeRuntime,
  listeners: NodeListeners<NodeRuntime>
): Omit<RunningNode, 'stop'> {
  return {
    ...methods,
    finalBlocks: (from = current().status().finalHeight + 1) => {
      if (!Number.isSafeInteger(from) || from < 0) throw new RangeError(`"from" must be a block height (got ${from}).`)
      // A crashed node throws at once.
      current()
      return blocksFrom(listeners, Math.max(1, from))
    },
    block: heightOrHash => read(node => node.block(heightOrHash)),
    custom: name => readState(node => node.custom(name)),
    space: async command => current().space(command ?? null)
  }
}
