import { gossipsub } from '@libp2p/gossipsub'
import { sha256 } from '@noble/hashes/sha2.js'
import { TOPICS } from '#node/ports'
import { MAX_GOSSIP_BACKLOG_BYTES, MAX_GOSSIP_FRAME_BYTES } from './limits.ts'
import { topicName } from './protocols.ts'

export const SCORE_THRESHOLDS = {
  /** Below this score, a peer is no longer sent announcements of available messages (IHAVE). */
  gossipThreshold: -20,
  /** Below this score, a peer is not sent the messages that this node publishes. */
  publishThreshold: -40,
  /**
   * A peer whose gossip score is below this is ignored completely. About eight penalties in quick
   * succession bring a peer down to this score.
   */
  graylistThreshold: -80,
  /**
   * Gossipsub's peer exchange is accepted only above this score. It is not needed, because peers
   * are discovered through the relay.
   */
  acceptPXThreshold: 10,
  /** If the median score of a mesh falls below this, better peers are grafted. */
  opportunisticGraftThreshold: 1
}
/**
 * The gossip score that a peer loses per penalty. About eight penalties in quick succession make
 * gossipsub ignore the peer (the graylist). Nine rejected messages have the same effect, because
 * gossipsub squares the number of rejections.
 */
export const PENALTY_SCORE = 10

/**
 * Number of mesh links per topic. Three are enough to keep a random graph of any size connected.
 */
const MESH_DEGREE = 3
/**
 * Smallest message for which this node sends IDONTWANT, which asks peers not to send a duplicate.
 */
const MIN_IDONTWANT_BYTES = 65_536

/**
 * The factor by which gossipsub's score counters decay per heartbeat (1 s). A counter of 10 falls
 * to almost zero within a minute.
 */
const COUNTER_DECAY = 0.9

/**
 * Peers lose score only for faults. Silence is not penalised, because many links are quiet in a
 * room of 5 to 30 tabs. Sharing an IP address is not penalised either, because all tabs may have
 * the same one.
 */
const TOPIC_SCORE = {
  topicWeight: 1,
  timeInMeshWeight: 0.01,
  timeInMeshQuantum: 1000,
  timeInMeshCap: 300,
  firstMessageDeliveriesWeight: 0.1,
  firstMessageDeliveriesDecay: COUNTER_DECAY,
  firstMessageDeliveriesCap: 20,
  /**
   * A weight of 0 disables the penalties for too few mesh deliveries and for mesh failures. The
   * type still requires their other parameters.
   */
  meshMessageDeliveriesWeight: 0,
  meshMessageDeliveriesDecay: COUNTER_DECAY,
  meshMessageDeliveriesCap: 1,
  meshMessageDeliveriesThreshold: 1,
  meshMessageDeliveriesWindow: 10,
  meshMessageDeliveriesActivation: 1000,
  meshFailurePenaltyWeight: 0,
  meshFailurePenaltyDecay: COUNTER_DECAY,
  invalidMessageDeliveriesWeight: -1,
  invalidMessageDeliveriesDecay: COUNTER_DECAY
}

/**
 * Returns the gossipsub factory for one network.
 * @param penalty returns a peer's application-specific score, which is at most 0
 */
export function createGossipsub(networkId: string, penalty: (peerId: string) => number): ReturnType<typeof gossipsub> {
  const topics = TOPICS.map(topic => topicName(networkId, topic))
  return gossipsub({
    // The consensus protocol signs its own payloads, so signing each gossip envelope as well would
    // only cost time.
    globalSignaturePolicy: 'StrictNoSign',
    msgIdFn: message => sha256(message.data),
    fallbackToFloodsub: false,
    // The author of a message sends it to all its gossip peers, and a server forwards it to the
    // rest (see gossipRouter.ts). The mesh takes over without a server. It is kept small, because
    // each mesh link carries a copy of every message.
    floodPublish: true,
    // All streams get the same encoded message, by which `BatchEncoder` recognises equal batches.
    batchPublish: true,
    D: MESH_DEGREE,
    Dlo: 2,
    Dhi: MESH_DEGREE,
    Dscore: 2,
    Dout: 1,
    // An IDONTWANT asks peers not to send a duplicate of a message. Below this message size, that
    // request costs as much as the duplicate.
    idontwantMinDataSize: MIN_IDONTWANT_BYTES,
    emitSelf: false,
    allowPublishToZeroTopicPeers: true,
    ignoreDuplicatePublishError: true,
    allowedTopics: topics,
    doPX: false,
    // Removing such a tag would store a departed peer again, after a server has forgotten it.
    tagMeshPeers: false,
    // If WebRTC fails, the relayed connection is the only link to a peer.
    runOnLimitedConnection: true,
    maxInboundDataLength: MAX_GOSSIP_FRAME_BYTES,
    maxOutboundBufferSize: MAX_GOSSIP_BACKLOG_BYTES,
    // A partitioned or lost link may return within seconds and should then rejoin the mesh quickly.
    pruneBackoff: 10_000,
    graftFloodThreshold: 1_000,
    scoreThresholds: SCORE_THRESHOLDS,
    scoreParams: {
      topics: Object.fromEntries(topics.map(topic => [topic, TOPIC_SCORE])),
      topicScoreCap: 20,
      appSpecificScore: penalty,
      appSpecificWeight: 1,
      IPColocationFactorWeight: 0,
      behaviourPenaltyWeight: -1,
      behaviourPenaltyThreshold: 6,
      behaviourPenaltyDecay: COUNTER_DECAY
    }
  })
}
