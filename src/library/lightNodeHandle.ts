/** Wraps a light node in the library's public interface. */
import type { ApiFailure } from '#shared/apiResult'
import type { FinalHead } from '#shared/views/light'
import { errorOf } from './failures.ts'
import { NodeListeners } from './nodeListeners.ts'
import type { HandleHost, LightNodeSource } from './nodeSource.ts'
import type { Outbox, OutboxOptions } from './outbox/outbox.ts'
import { unlessRoomIsLost } from './roomLoss.ts'
import type { RunningLightNode } from './runningLightNode.ts'
import type { RunningNode } from './runningNode.ts'
import { sharedMethods } from './sharedMethods.ts'

const needsFullNode = (cause: string, alternative = ''): ApiFailure => ({
  ok: false,
  code: 'light',
  message: `${cause} ${alternative}${alternative === '' ? 'Start' : ', or start'} the node with role: 'full'.`
})

const NO_BLOCKS = 'A light node stores no blocks.'

/** A program without types can still make a full node's calls, and learns why they fail. */
const FULL_NODE_CALLS: Pick<RunningNode, 'block' | 'custom' | 'finalBlocks' | 'space'> = {
  custom: async () =>
    needsFullNode('A light node stores no state.', 'Call prove("state/social/custom") for the encoded memory'),
  block: async () => needsFullNode(NO_BLOCKS, 'Call prove("block/<height>") for a block’s hash'),
  finalBlocks: () => {
    throw errorOf(needsFullNode(NO_BLOCKS, 'Call finalHeads() for their headers'))
  },
  space: async () => needsFullNode('A light node proposes no blocks, so it cannot use plots.')
}

/** Yields the newest final block and each later one that the node verifies, until it stops. */
export async function* finalHeads(node: Pick<LightNodeSource, 'headsAbove'>): AsyncGenerator<FinalHead, void> {
  for (let height: number | null = null; ;) {
    const heads = await node.headsAbove(height)
    if (!heads.ok && heads.code === 'stopped') return
    if (!heads.ok) throw errorOf(heads)
    height = heads.value.at(-1)!.height
    yield* heads.value
  }
}

interface LightHandleHost extends HandleHost {
  outbox?: OutboxOptions | undefined
  /** Is shown the outbox before any call can reach it. */
  onOutbox?(outbox: Outbox<LightNodeSource>): void
  stop(): Promise<void>
}

/** Resolves once the node lists the transactions that its outbox has stored. */
export async function lightNodeHandle(node: LightNodeSource, host: LightHandleHost): Promise<RunningLightNode> {
  const listeners = new NodeListeners<LightNodeSource>(host.reportError)
  listeners.follow(node)
  const { methods, readState, outbox } = sharedMethods(() => node, listeners, host)
  host.onOutbox?.(outbox)
  await outbox.refresh()
  const headsAbove: LightNodeSource['headsAbove'] = height => {
    const isAtHand = height !== null && height < node.status().finalHeight
    return isAtHand ? node.headsAbove(height) : unlessRoomIsLost(listeners, node.headsAbove(height))
  }
  return {
    ...FULL_NODE_CALLS,
    ...methods,
    finalHeads: () => finalHeads({ headsAbove }),
    submit: async intent => {
      const sent = await methods.submit(intent)
      return !sent.ok && sent.code === 'light'
        ? needsFullNode('A light node neither votes nor proposes blocks, so it cannot send this transaction.')
        : sent
    },
    prove: subject => readState(() => node.prove(subject)),
    stop: async () => {
      listeners.follow(null)
      await outbox.close()
      await host.stop()
    }
  }
}
