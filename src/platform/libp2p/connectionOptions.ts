/** How every node identifies itself, and encrypts and multiplexes its connections. */
import { generateKeyPairFromSeed } from '@libp2p/crypto/keys'
import { noise } from '@libp2p/noise'
import type { Libp2pOptions } from 'libp2p'
import { withContiguousSends } from './workarounds/contiguousSends.ts'
import { DIAL_TIMEOUT_MS, EXCHANGE_TIMEOUT_MS, MAX_ROUND_TRIP_MS, PEER_DIAL_ROUND_TRIPS } from './limits.ts'
import { createMuxerFactory } from './workarounds/muxer.ts'
import { withUntracedDecoding } from './workarounds/untracedDecoding.ts'

export interface ConnectionInit {
  /** The agent's 32-byte Ed25519 secret key, so that the peer id identifies the agent. */
  secretKey: Uint8Array
  listen: string[]
  /** Public addresses to advertise, if they differ from the listen addresses. */
  announce: string[]
  transports: NonNullable<Libp2pOptions['transports']>
  gater: NonNullable<Libp2pOptions['connectionGater']>
  connectionManager: NonNullable<Libp2pOptions['connectionManager']>
}

/** The timeout of a dial of a peer over the slowest link. No dial of a relay takes longer. */
const LONGEST_DIAL_MS = DIAL_TIMEOUT_MS + (PEER_DIAL_ROUND_TRIPS * MAX_ROUND_TRIP_MS) / 2

/** Every Quorumble node uses its agent's Ed25519 key as its libp2p identity. */
const isNotEd25519 = (peer: { type: string }): boolean => peer.type !== 'Ed25519'

/** @throws if the secret key is not 32 bytes long */
export async function connectionOptions(init: ConnectionInit): Promise<Omit<Libp2pOptions, 'services'>> {
  return {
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
    // Each dial brings its own timeout, which libp2p's defaults would cut short on either side.
    connectionManager: {
      reconnectRetries: 0,
      resolvers: {},
      addressDialTimeout: LONGEST_DIAL_MS,
      inboundUpgradeTimeout: DIAL_TIMEOUT_MS,
      inboundStreamProtocolNegotiationTimeout: EXCHANGE_TIMEOUT_MS,
      outboundStreamProtocolNegotiationTimeout: EXCHANGE_TIMEOUT_MS,
      ...init.connectionManager
    },
    // libp2p's monitor would ping every link at every interval. `LivenessMonitor` pings less often.
    connectionMonitor: { enabled: false }
  }
}
