/**
 * Suspends a node for a classroom experiment. A suspended node sends and receives nothing, and its
 * timers do not fire.
 */
import type { PeerView } from '#shared/views/network'
import type { Clock } from '../../clock.ts'
import type { Network, PeerId } from '../../ports.ts'
import { suspendTimers } from './suspendTimers.ts'

interface SuspendableNode {
  network: Pick<Network, 'cut' | 'links'>
  runtime: { slices(): { peers: readonly Pick<PeerView, 'cut' | 'peerId'>[] } }
}

/**
 * Returns the peers that the node's owner has blocked. They stay blocked after a classroom
 * experiment ends.
 */
export const peersCutByOwner = ({ runtime }: Pick<SuspendableNode, 'runtime'>): PeerId[] =>
  runtime.slices().peers.flatMap(({ cut, peerId }) => (cut ? [peerId] : []))

/**
 * Returns a function that suspends the node when called with true and resumes it when called with
 * false.
 */
export function createSuspendSwitch(node: SuspendableNode, clock: Clock): (on: boolean) => void {
  let resumeTimers: (() => void) | null = null
  let cutByOwner: PeerId[] = []
  return on => {
    if (on === (resumeTimers !== null)) return
    if (on) cutByOwner = peersCutByOwner(node)
    resumeTimers?.()
    resumeTimers = on ? suspendTimers(clock) : null
    node.network.cut(on ? node.network.links().map(({ peerId }) => peerId) : cutByOwner)
  }
}
