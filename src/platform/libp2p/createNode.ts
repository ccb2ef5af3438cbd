import { generateKeyPairFromSeed } from '@libp2p/crypto/keys'
import { identify } from '@libp2p/identify'
import type { Identify } from '@libp2p/identify'
import type { GossipSub } from '@libp2p/gossipsub'
import type { Libp2p } from '@libp2p/interface'
import { noise } from '@libp2p/noise'
import { ping } from '@libp2p/ping'
import { yamux } from '@libp2p/yamux'
import { createLibp2p } from 'libp2p'
import type { Libp2pOptions } from 'libp2p'
import { gossipsubOf } from './gossip'
import { GossipGate } from './gossipGate'
import { DIAL_TIMEOUT_MS } from './limits'
import { Penalties } from './penalties'
import { wholeSends } from './wholeSends'

/** Exactly the services that the adapter calls by name. */
type NodeServices = { identify: Identify; ping: unknown; pubsub: GossipSub }

/** A libp2p node that is not started yet, with what Libp2pNetwork needs to steer it. */
export interface NodeParts {
  libp2p: Libp2p<NodeServices>
  gate: GossipGate
  penalties: Penalties
}

export interface NodeInit {
  /** Ed25519 seed, 32 bytes; the agent's own key, so that its peer id names the agent. */
  secretKey: Uint8Array
  networkId: string
  listen: string[]
  /** Outer addresses, when they differ from those listened on. */
  announce: string[]
  transports: NonNullable<Libp2pOptions['transports']>
  gater: NonNullable<Libp2pOptions['connectionGater']>
  connectionManager: NonNullable<Libp2pOptions['connectionManager']>
  /** Further services by name, such as the relay server. */
  services: NonNullable<Libp2pOptions['services']>
}

/** Every node of ours goes by the Ed25519 key of its agent. */
const isForeign = (peer: { type: string }): boolean => peer.type !== 'Ed25519'

/** The part of a libp2p node that tabs and headless nodes share. Rejects if the seed is not 32 bytes. */
export async function createNode(init: NodeInit): Promise<NodeParts> {
  const gate = new GossipGate()
  const penalties = new Penalties()
  const pubsub = gossipsubOf(init.networkId, peer => penalties.score(peer, Date.now()))
  const libp2p = await createLibp2p({
    privateKey: await generateKeyPairFromSeed('Ed25519', init.secretKey),
    start: false,
    addresses: { listen: init.listen, announce: init.announce },
    transports: init.transports,
    connectionEncrypters: [wholeSends(noise())],
    streamMuxers: [yamux()],
    // An id that names no such key could say that it is anybody (node/peerIds.ts).
    connectionGater: { ...init.gater, denyInboundEncryptedConnection: isForeign, denyOutboundEncryptedConnection: isForeign },
    // Redialling is ours: RelayKeeper and LinkKeeper know what is worth it.
    // No resolvers: a peer that names `/dnsaddr/…` as its address would make a browser ask public name services, which then know who is here.
    // A handshake has one limit on both sides; libp2p's own, for an address and for who is dialled, would end it before.
    connectionManager: {
      reconnectRetries: 0,
      resolvers: {},
      addressDialTimeout: DIAL_TIMEOUT_MS,
      inboundUpgradeTimeout: DIAL_TIMEOUT_MS,
      ...init.connectionManager
    },
    // It would ping every link at every interval (pulse.ts).
    connectionMonitor: { enabled: false },
    services: { ...init.services, identify: identify({ runOnConnectionOpen: true }), ping: ping({ runOnLimitedConnection: true }), pubsub: gate.guard(pubsub) }
  })
  return { libp2p: libp2p as unknown as Libp2p<NodeServices>, gate, penalties }
}
