/** Wraps a light node in the library's public interface. */
import type { Failure } from '../../src/bridge/api'
import type { LightRuntime } from '../../src/node/runtime/light/lightRuntime'
import type { LightPeer } from '../node/lightPeer'
import { NodeListeners } from './nodeListeners'
import type { RunningLightNode } from './runningLightNode'
import type { RunningNode } from './runningNode'
import { warnOfUnknownFields } from './unknownFields'

const needsFullNode = (cause: string, alternative = ''): Failure => ({
  ok: false,
  code: 'light',
  message: `${cause} ${alternative}${alternative === '' ? 'Start' : ', or start'} the node with role: 'full'.`
})

const NO_BLOCKS = 'A light node stores no blocks.'

/** A program without types can still make a full node's calls, and learns why they fail. */
const FULL_NODE_CALLS: Pick<RunningNode, 'block' | 'finalBlocks' | 'space'> = {
  block: async () => needsFullNode(NO_BLOCKS, 'Call prove("block/<height>") for a block’s hash'),
  finalBlocks: () => {
    const { code, message } = needsFullNode(NO_BLOCKS, 'Call finalHeads() for their headers')
    throw Object.assign(new Error(message), { code })
  },
  space: async () => needsFullNode('A light node proposes no blocks, so it cannot use plots.')
}

export function lightNodeHandle({ node, stop }: LightPeer): RunningLightNode {
  const listeners = new NodeListeners<LightRuntime>()
  listeners.follow(node)
  return {
    ...FULL_NODE_CALLS,
    status: () => node.status(),
    subscribe: listener => listeners.subscribe(listener),
    until: async condition => listeners.until(condition),
    finalHeads: () => node.finalHeads(),
    account: async (publicKey = node.status().publicKey) => node.account(publicKey),
    submit: async intent => {
      warnOfUnknownFields(intent)
      const sent = await node.submit(intent)
      return !sent.ok && sent.code === 'light'
        ? needsFullNode('A light node neither votes nor proposes blocks, so it cannot send this transaction.')
        : sent
    },
    transaction: async id => node.transaction(id),
    transactions: () => node.transactions(),
    prove: async subject => node.prove(subject),
    stop: async () => {
      listeners.follow(null)
      await stop()
    }
  }
}
