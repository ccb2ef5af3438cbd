/**
 * Presents simulated nodes through the same views as live nodes. `shift` converts virtual time to
 * wall-clock time, so that the page's countdowns work.
 */
import type { SimNodeView } from '#shared/api'
import type { MessagePulse } from '#shared/views/network'
import type { NodeSlices } from '#shared/views/update'
import { toHex } from '#core/encoding/bytes'
import { decodeMessage } from '#core/encoding/wire'
import { agentsView } from '#node/views/agentViews'
import { chainView, roundView, statusView } from '#node/views/nodeViews'
import { SIM_EPOCH_MS } from '../engine/simulation.ts'
import type { SimNode, Simulation } from '../engine/simulation.ts'

export function simSlices(simulation: Simulation, node: SimNode, shift: number): Partial<NodeSlices> {
  const { core } = node
  const others = simulation.nodes.filter(other => other !== node && other.online)
  const peers = others.map(other => ({ peerId: String(other.index), transport: 'webrtc' as const }))
  const status = statusView(
    core,
    { peerId: String(node.index), name: node.name, role: 'full', peers, version: 'simulation', storeSound: true },
    simulation.now
  )
  const round = roundView(core)
  const chain = chainView(core)
  return {
    status: { ...status, at: status.at + shift },
    chain: { ...chain, blocks: chain.blocks.map(block => ({ ...block, timestamp: block.timestamp + shift })) },
    round: round === null ? null : { ...round, startAt: round.startAt + shift },
    agents: agentsView(core, new Set(others.map(other => toHex(other.signer.publicKey)))),
    peers: others.map(other => ({
      peerId: String(other.index),
      transport: 'webrtc',
      publicKey: toHex(other.signer.publicKey),
      name: other.name,
      finalHeight: other.core.tree.final.height,
      sinceS: Math.floor((simulation.now - SIM_EPOCH_MS) / 1000),
      cut: false
    }))
  }
}

/** @returns null for a kind of message that the on-screen ring of nodes does not animate */
export function messageEventOf(
  from: SimNode,
  to: SimNode,
  bytes: Uint8Array,
  times: Pick<MessagePulse, 'sentAt' | 'arriveAt' | 'lost'>
): MessagePulse | null {
  const decoded = decodeMessage(bytes, ['announce', 'vote', 'transaction', 'certificate'])
  if (!decoded.ok) return null
  const { kind, value } = decoded.value
  return {
    from: toHex(from.signer.publicKey),
    to: toHex(to.signer.publicKey),
    kind: kind === 'transaction' ? 'tx' : kind === 'vote' && value.kind === 2 ? 'finalise' : kind,
    height: kind === 'announce' ? value.header.height : kind === 'transaction' ? 0 : value.height,
    ...times
  }
}

export function simNodeView({ core, name, online, signer }: SimNode): SimNodeView {
  const head = core.head()
  return {
    publicKey: toHex(signer.publicKey),
    name,
    online,
    headHeight: head.height,
    headHash: head.hash,
    finalHeight: core.tree.final.height
  }
}
