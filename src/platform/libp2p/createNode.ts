import { generateKeyPairFromSeed } from '@libp2p/crypto/keys'
import { identify } from '@libp2p/identify'
import type { Identify } from '@libp2p/identify'
import type { GossipSub } from '@libp2p/gossipsub'
import type { Libp2p } from '@libp2p/interface'
import { noise } from '@libp2p/noise'
import { ping } from '@libp2p/ping'
import { createLibp2p } from 'libp2p'
import type { Libp2pOptions } from 'libp2p'
import { createGossipsub } from './gossip'
import { GossipGate } from './gossipGate'
import { DIAL_TIMEOUT_MS } from './limits'
import { createMuxerFactory } from './muxer'
import { Penalties } from './penalties'
import { withContiguousSends } from './contiguousSends'
import { withUntracedDecoding } from './untracedDecoding'

/** The libp2p services that `Libp2pNetwork` accesses by name. */
type NodeServices = { identify: Identify; ping: unknown; pubsub: GossipSub }

/**
 * A libp2p node that has not been started, with the components that `Libp2pNetwork` needs to
 * control it.
 */
export interface NodeParts {
  libp2p: Libp2p<NodeServices>
  gate: GossipGate
  penalties: Penalties
}

export interface NodeInit {
  /** The agent's 32-byte Ed25519 secret key, so that the peer id identifies the agent. */
  secretKey: Uint8Array
  networkId: string
  listen: string[]
  /** Public addresses to advertise, if they differ from the listen addresses. */
  announce: string[]
  transports: NonNullable<Libp2pOptions['transports']>
  gater: NonNullable<Libp2pOptions['connectionGater']>
  connectionManager: NonNullable<Libp2pOptions['connectionManager']>
  /** Additional services by name, such as the relay server. */
  services: NonNullable<Libp2pOptions['services']>
}

/** Every Quorumble node uses its agent's Ed25519 key as its libp2p identity. */
const isNotEd25519 = (peer: { type: string }): boolean => peer.type !== 'Ed25519'

/**
 * Creates a libp2p node with the configuration that tabs and servers share.
 * @throws if the secret key is not 32 bytes long
 */
export async function createNode(init: NodeInit): Promise<NodeParts> {
  const gate = new GossipGate()
  const penalties = new Penalties()
  const pubsub = createGossipsub(init.networkId, peer => penalties.score(peer, Date.now()))
  const libp2p = await createLibp2p({
    privateKey: await generateKeyPairFromSeed('Ed25519', init.secretKey),
    start: false,
    addresses: { listen: init.listen, announce: init.announce },
    transports: init.transports,
    connectionEncrypters: [withUntracedDecoding(withContiguousSends(noise()))],
    streamMuxers: [createMuxerFactory],
    // A peer whose id contains no Ed25519 key could claim to be any agent (see node/peerIds.ts).
    connectionGater: {
      ...init.gater,
      denyInboundEncryptedConnection: isNotEd25519,
      denyOutboundEncryptedConnection: isNotEd25519
    },
    // Automatic reconnection is off, because `RelayManager` and `LinkManager` decide what to
    // redial.
    // DNS resolvers are disabled. Otherwise a peer that advertises `/dnsaddr/…` could make the
    // browser query public DNS services, which would reveal who is in the room.
    // Both sides of a handshake use the same timeout. libp2p's default timeouts for dialling an
    // address and for inbound upgrades would end the handshake sooner.
    connectionManager: {
      reconnectRetries: 0,
      resolvers: {},
      addressDialTimeout: DIAL_TIMEOUT_MS,
      inboundUpgradeTimeout: DIAL_TIMEOUT_MS,
      ...init.connectionManager
    },
    // libp2p's monitor would ping every link at every interval. `LivenessMonitor` pings less often.
    connectionMonitor: { enabled: false },
    services: {
      ...init.services,
      // `Libp2pNetwork` identifies only its peers in gossip, because a feed does not need it.
      identify: identify({ runOnConnectionOpen: false }),
      ping: ping({ runOnLimitedConnection: true }),
      pubsub: gate.wrapFactory(pubsub)
    }
  })
  return { libp2p: libp2p as unknown as Libp2p<NodeServices>, gate, penalties }
}
