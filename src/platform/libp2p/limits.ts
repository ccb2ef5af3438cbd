/**
 * Defines the limits and timeouts of the libp2p adapter. They apply per tab or server node unless
 * the name indicates otherwise.
 */

/**
 * Maximum size of a gossip message. A block announcement with its certificate is far smaller, and
 * block bodies are fetched by request.
 */
export const MAX_GOSSIP_BYTES = 256 * 1024
/**
 * Maximum size of a gossip frame. A peer may request several missed messages in one IWANT, so a
 * frame has room for sixteen messages of the maximum size.
 */
export const MAX_GOSSIP_FRAME_BYTES = 16 * MAX_GOSSIP_BYTES
/**
 * Maximum amount of gossip buffered for a slow peer. Above this, the peer's gossip stream is
 * dropped and reopened, so that the backlog cannot exhaust memory.
 */
export const MAX_GOSSIP_BACKLOG_BYTES = 8 * 1024 * 1024
/**
 * How long forwarded gossip is held back for batching. The batch is sent early if the node
 * publishes a message of its own. This window is long enough to collect a room's votes, and short
 * compared with the 500 ms or more that a block takes.
 */
export const GOSSIP_BATCH_MS = 30
/**
 * A server writes each batch to every tab, so its window grows by this much per peer. Its own votes
 * and each final block flush the batch, so the longer window does not delay a round.
 */
export const GOSSIP_BATCH_MS_PER_PEER = 4
/**
 * The longest batching window, which rooms of 25 nodes reach. It makes the clock in a presence message
 * appear late, so it must stay well below the 300 ms that `RoomClock` attributes to the network.
 */
export const MAX_GOSSIP_BATCH_MS = 100
/**
 * How long a tab waits for gossip from its server during a round before it forwards messages itself.
 * It is half of the default slot, so that a silent server costs no proposer its turn.
 */
export const RELAY_SILENCE_MS = 600

/** Maximum request size: a request contains only hashes and heights, never block bodies. */
export const MAX_REQUEST_BYTES = 64 * 1024
/**
 * Maximum response size: this fits a range of block bodies or part of a snapshot, and the requester
 * splits anything larger.
 */
export const MAX_RESPONSE_BYTES = 4 * 1024 * 1024
/**
 * Maximum number of concurrent inbound requests per peer. Further requests are rejected. A peer
 * that is catching up needs only a handful in parallel.
 */
export const MAX_INBOUND_REQUESTS_PER_PEER = 16
/**
 * Maximum number of concurrent inbound requests from all peers together. Their responses must fit
 * in a tab's memory. Few responses approach the maximum size.
 */
export const MAX_INBOUND_REQUESTS = 64
/**
 * Maximum number of its followers' requests that a server answers at once. They are counted apart
 * from the others, so that they never cause a request of the committee to be rejected.
 */
export const MAX_FOLLOWER_REQUESTS = 32
/**
 * Maximum number of followers' requests that wait for their turn. Further ones are rejected. It
 * allows almost two from each follower, which a server answers within seconds.
 */
export const MAX_QUEUED_FOLLOWER_REQUESTS = 2_048
/**
 * Maximum number of concurrent outbound requests per connection. libp2p rejects further streams.
 */
export const MAX_OUTBOUND_REQUESTS_PER_CONNECTION = 64
/**
 * Time allowed to read an inbound request, and again to answer it: a slow peer must not tie up memory.
 */
export const INBOUND_REQUEST_TIMEOUT_MS = 20_000
/**
 * Bytes written to a stream between checks for backpressure. This is a quarter of a data channel's
 * send buffer.
 */
export const SEND_CHUNK_BYTES = 64 * 1024

/**
 * Maximum size of a message of a feed. A larger one is not sent, because a request could not fetch
 * it in one piece either.
 */
export const MAX_FEED_MESSAGE_BYTES = 4 * 1024 * 1024
/**
 * Maximum amount of a feed that waits for a slow follower. Above this, the follower is disconnected
 * and catches up by request. It is several minutes of ordinary blocks.
 */
export const MAX_FEED_BACKLOG_BYTES = 1024 * 1024
/**
 * Maximum number of a feed's messages that wait for the follower's own node. Above this, the oldest
 * is dropped, and the node fetches it by request.
 */
export const MAX_WAITING_FEED_MESSAGES = 32
/**
 * Maximum number of one follower's messages that a server validates at once. Further ones are
 * dropped. It leaves room for a script that sends a block's worth of transactions.
 */
export const MAX_PENDING_PUBLISHES = 1024
/**
 * Maximum number of followers that a server writes to in one task. That takes a few milliseconds, so
 * a vote that arrives during a broadcast waits no longer.
 */
export const FAN_OUT_WRITES_PER_TASK = 16
/** A task of a broadcast also ends after this many bytes, because each copy is encrypted separately. */
export const FAN_OUT_BYTES_PER_TASK = 512 * 1024
/**
 * A server sends a keep-alive on a feed that has been idle for this many ticks. A tick lasts
 * `UPKEEP_INTERVAL_MS`, but a suspension of any length counts as one.
 */
export const FEED_KEEPALIVE_TICKS = 5
/** A follower drops a server after this many ticks of silence, as long as a ping and its timeout take. */
export const FEED_SERVER_TIMEOUT_TICKS = 20
/**
 * A follower answers a frame if it has sent nothing for this many ticks. Each answer costs the server
 * about as much as a block does.
 */
export const FOLLOWER_ALIVE_TICKS = 10
/** A server drops a follower after this many ticks of silence, 15 more than its answer can take. */
export const FOLLOWER_TIMEOUT_TICKS = 30
/** How long a follower that stops waits for its servers to read what it has published. */
export const FEED_CLOSE_TIMEOUT_MS = 500
/**
 * A new follower keeps its gossip streams to servers for this many ticks, so that the messages that
 * it has already published arrive.
 */
export const GOSSIP_DRAIN_TICKS = 2
/**
 * After a failed dial, a follower waits a random time of up to this long per follower of that server.
 * It is about what a handshake costs the server, so they return at the pace that it can take.
 */
export const REDIAL_SPREAD_MS_PER_FOLLOWER = 10
/** How long a follower waits, on average, before it asks a full server again. */
export const FULL_SERVER_RETRY_MS = 20_000

/**
 * Number of links that a tab opens itself. With up to nine tabs this links every pair. In larger
 * rooms, this many links are still enough for gossip.
 */
export const TARGET_LINKS = 8
/** Maximum links per tab, including inbound ones: a tab at this limit rejects new peers. */
export const MAX_LINKS = 12
/** Maximum number of relays per room. */
export const MAX_RELAYS = 4
/** Maximum number of addresses at which a tab tries another server of the room. */
export const MAX_RELAY_ADDRESSES = 4
/**
 * Maximum number of connections of a tab, to relays and peers together. A link to a peer briefly
 * has two connections while it is upgraded to WebRTC.
 */
export const MAX_TAB_CONNECTIONS = 4 * MAX_LINKS
/**
 * Maximum number of nodes in gossip that one server lists and relays for at the same time. Followers
 * do not count.
 */
export const MAX_TABS_PER_RELAY = 512
/**
 * Maximum number of nodes that follow one server: light nodes, and members that are not on the
 * committee. It is enough for 1,000 light nodes beside a room's full nodes.
 */
export const MAX_FOLLOWERS = 1_200
/**
 * Lifetime of a relay reservation, which also ends when its node disconnects. The relay states the
 * expiry on its own clock and the node reads it on another, so the lifetime must exceed any likely
 * difference between them. It is 24 days, because a timer cannot run for 25.
 */
export const RESERVATION_TTL_MS = 24 * 24 * 3_600_000
/**
 * Maximum number of connections of a relay. Beside its followers, it allows each tab one stale
 * connection and one new connection.
 */
export const MAX_RELAY_CONNECTIONS = MAX_FOLLOWERS + 2 * MAX_TABS_PER_RELAY
/**
 * Maximum number of handshakes that a server has under way. It can finish these within a dial's
 * timeout, and refuses further connections before it spends any cryptography on them.
 */
export const MAX_PENDING_HANDSHAKES = 256
/**
 * Maximum relayed streams per relay connection. This lets one tab be relayed to every possible peer
 * in both directions.
 */
export const MAX_RELAYED_STREAMS = 1024

/**
 * Upper bound of the random delay before a dial, so that thirty tabs opened together do not all
 * dial simultaneously.
 */
export const DIAL_JITTER_MS = 250
/**
 * Timeout for dialling a peer. A WebRTC handshake takes half a second on an idle machine, but up to
 * ten seconds when four tabs open together on two slow cores. A handshake that times out starts
 * again, which slows the other handshakes even more. A slow link adds `PEER_DIAL_ROUND_TRIPS`.
 */
export const DIAL_TIMEOUT_MS = 20_000
/**
 * The time that a dial of a relay has at first to open its socket, and again for its handshake. A dial
 * that hangs usually means that the relay was starting, and the next dial succeeds.
 */
export const RELAY_DIAL_TIMEOUT_MS = 6_000
/**
 * The limit to which that time grows on a slow link. Opening a socket with TLS takes up to five round
 * trips, which is 15 s on Wi-Fi that delays each packet by 1.5 s.
 */
export const MAX_RELAY_DIAL_TIMEOUT_MS = 20_000
/**
 * The longest round trip for which timeouts allow. It is that of a relayed link between two devices
 * whose packets each take 1.5 s to reach the server.
 */
export const MAX_ROUND_TRIP_MS = 6_000
/**
 * A relayed handshake takes up to this many round trips between a tab and its relay: four to reach the
 * peer, six to agree on encryption and streams, and six more for WebRTC.
 */
export const PEER_DIAL_ROUND_TRIPS = 16
/**
 * Timeout of each of libp2p's own exchanges: agreeing on a stream's protocol, identifying a peer and
 * reserving a place at a relay. They take up to two round trips, and a slow link outlasts libp2p's 5 s.
 */
export const EXCHANGE_TIMEOUT_MS = 20_000
/**
 * Maximum number of concurrent dials. Each needs a peer connection, and Chrome allows 500 per
 * process.
 */
export const MAX_CONCURRENT_DIALS = 4
/** Initial delay between attempts to reach a peer. It doubles after each failure. */
export const MIN_DIAL_BACKOFF_MS = 1_000
/**
 * Maximum delay between attempts to reach a peer, so that a returning peer is found within about
 * half a minute.
 */
export const MAX_DIAL_BACKOFF_MS = 30_000
/**
 * Initial delay between attempts to upgrade a relayed link to WebRTC. Each attempt costs a peer
 * connection.
 */
export const MIN_UPGRADE_BACKOFF_MS = 10_000
/**
 * Maximum delay between upgrade attempts. If WebRTC is blocked, retrying costs only two peer
 * connections per hour.
 */
export const MAX_UPGRADE_BACKOFF_MS = 1_800_000
/**
 * When two peers need a link, only the peer with the lower id may dial during this time. Afterwards
 * either may dial, because the peer with the lower id may already have enough links or be unable to
 * dial.
 */
export const DIAL_PRIORITY_MS = 4_000
/**
 * How long a relayed link stays open after a direct link is up. The peer may still be finishing the
 * handshake over it.
 */
export const RELAYED_LINGER_MS = 1_500
/**
 * How often links are reconciled with their desired state. Events trigger the same work
 * immediately, so the timer is a fallback for missed events.
 */
export const UPKEEP_INTERVAL_MS = 1_000
/**
 * Initial delay between attempts to reach a relay. It is short, because without a relay new and
 * returning tabs cannot find any peers.
 */
export const MIN_RELAY_BACKOFF_MS = 500
/**
 * Maximum delay between attempts to reach a relay. Tabs reconnect to a restarted server within
 * seconds, and dial a dead one only thirty times per minute.
 */
export const MAX_RELAY_BACKOFF_MS = 2_000
/** How long a tab waits for its server's `/healthz` before it dials regardless. */
export const SERVER_PROBE_TIMEOUT_MS = 3_000
/**
 * How long a server may take to say which room it hosts before it counts as silent. A request over a
 * new TLS connection takes 9 to 12 s on Wi-Fi that delays each packet by 1.5 s.
 */
export const ROOM_PROBE_TIMEOUT_MS = 15_000
/** A gap of this length between two ticks means that the device has slept, and its links may be dead. */
export const SLEEP_GAP_MS = 10_000
/**
 * How long gossip waits before using a new relayed link. A direct link usually replaces it within a
 * second, and waiting avoids having to move the stream.
 */
export const GOSSIP_UPGRADE_WAIT_MS = 3_000
/**
 * How long to wait for a peer's subscriptions before resetting its gossip streams. A peer normally
 * sends them as soon as gossip is attached. The round trips that this takes are added.
 */
export const GOSSIP_TOPICS_WAIT_MS = 3_000
/**
 * How long a relayed link keeps carrying gossip after the server has resumed forwarding. The
 * server's node needs a moment to find out whether it has fallen behind in the meantime.
 */
export const GOSSIP_LINGER_MS = 3_000
/** Delay between attempts to attach gossip to a peer whose stream has broken. */
export const GOSSIP_ATTACH_INTERVAL_MS = 500
/** Delay before a new link is first pinged, which lets both sides finish setting it up. */
export const FIRST_PING_DELAY_MS = 1_000
/** Ping interval for a silent peer. The link is closed if a ping times out. */
export const PING_INTERVAL_MS = 5_000
/**
 * Ping interval for a peer whose messages are arriving. Pings are still needed, because the link
 * may be broken in the outbound direction.
 */
export const ACTIVE_PEER_PING_INTERVAL_MS = 30_000
/**
 * Ping timeout after which a link is closed. It is long because a suspended phone or a tab on a
 * busy machine can be silent for seconds. A link that is closed too early cannot be reopened
 * without a relay.
 */
export const PING_TIMEOUT_MS = 15_000
/**
 * The shorter ping timeout that applies once a peer has disappeared from a connected relay's peer
 * list, and to a relay after this device has slept.
 */
export const LIVENESS_TIMEOUT_MS = 4_000
/**
 * Maximum number of peers whose penalties are tracked. The least recently penalised peer is evicted
 * first.
 */
export const MAX_PENALISED_PEERS = 512
/**
 * Half-life of a penalty: an honest peer recovers from a brief fault, while a Byzantine node stays
 * excluded.
 */
export const PENALTY_HALF_LIFE_MS = 60_000
