/**
 * Suspends a node for a classroom experiment. A suspended node sends and receives nothing, and its
 * timers do not fire.
 */
import type { PeerView } from '../../bridge/views'
import type { Clock } from '../clock'
import type { Network, PeerId } from '../ports'
import { standStill } from './standStill'

interface Resting {
  network: Pick<Network, 'cut' | 'links'>
  runtime: { slices(): { peers: readonly Pick<PeerView, 'cut' | 'peerId'>[] } }
}

/**
 * Returns the peers that the node's owner has blocked. They stay blocked after a classroom
 * experiment ends.
 */
export const ownerCuts = ({ runtime }: Pick<Resting, 'runtime'>): PeerId[] => runtime.slices().peers.flatMap(({ cut, peerId }) => (cut ? [peerId] : []))

/**
 * Returns a function that suspends the node when called with true and resumes it when called with
 * false.
 */
export function resting(node: Resting, clock: Clock): (on: boolean) => void {
  let goOn: (() => void) | null = null
  let kept: PeerId[] = []
  return on => {
    if (on === (goOn !== null)) return
    if (on) kept = ownerCuts(node)
    goOn?.()
    goOn = on ? standStill(clock) : null
    node.network.cut(on ? node.network.links().map(({ peerId }) => peerId) : kept)
  }
}
