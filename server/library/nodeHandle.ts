/** Wraps a node in the library's public interface. */
import type { NodeRuntime } from '../../src/node/runtime/nodeRuntime'
import type { BlockDetail } from '../../src/bridge/views/chain'
import type { AppWatcher } from '../../src/library/app/openApp'
import { errorOf } from '../../src/library/failures'
import { unlessRoomIsLost } from '../../src/library/roomLoss'
import { sharedMethods } from '../../src/library/sharedMethods'
import { printReport } from '../../src/platform/server/output'
import { finalBlocks } from '../node/finalBlocks'
import type { Peer } from '../node/peer'
import { NodeListeners } from '../../src/library/nodeListeners'
import type { RunningNode } from '../../src/library/runningNode'
import { warnOfUnknownFields } from './unknownFields'

export function nodeHandle({ node, stop }: Peer, watcher?: AppWatcher): RunningNode {
  const listeners = new NodeListeners<NodeRuntime>(printReport)
  listeners.follow(node)
  return {
    ...nodeMethods(() => node, listeners, watcher),
    stop: async () => {
      listeners.follow(null)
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
  const { methods, read, readState } = sharedMethods(current, listeners, {
    inspectIntent: warnOfUnknownFields,
    watcher
  })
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
