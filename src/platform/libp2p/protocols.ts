import type { Topic } from '#node/ports'

/**
 * The prefix of all protocol and topic names. It includes the network id, so that rooms that share
 * a relay stay isolated.
 */
const base = (networkId: string) => `/quorumble/${networkId}`

/** Returns the gossipsub topic name for a `Topic`. */
export const topicName = (networkId: string, topic: Topic) => `${base(networkId)}/${topic}`
/** The newest version of gossipsub, which rooms share because their topics differ. */
export const GOSSIPSUB_PROTOCOL = '/meshsub/1.2.0'
/** That version inside compressed frames (see gossipCodec.ts). */
export const COMPRESSED_GOSSIP_PROTOCOL = '/quorumble/gossip/1.0.0'
/** The request-response protocol (see requests.ts). */
export const requestProtocol = (networkId: string) => `${base(networkId)}/req/1.0.0`
/** The protocol by which a relay lists its peers (see peerDirectory.ts). */
export const directoryProtocol = (networkId: string) => `${base(networkId)}/peers/2.0.0`
/** The protocol by which a server pushes a feed to a follower (see feedFrames.ts). */
export const feedProtocol = (networkId: string) => `${base(networkId)}/feed/1.0.0`
/** The protocol by which a server finds out that two nodes run one key (see duplicateKeys.ts). */
export const duplicateKeyProtocol = (networkId: string) => `${base(networkId)}/duplicate-key/1.0.0`
/** The protocol by which a relay lists STUN and TURN servers (see iceServerExchange.ts). */
export const iceServerProtocol = (networkId: string) => `${base(networkId)}/ice/1.0.0`
