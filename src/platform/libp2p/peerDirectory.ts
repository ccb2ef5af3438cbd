/**
 * Peer discovery. Each tab keeps one stream to each relay open, over which the relay sends a table
 * of the room's peers and then every change to it. Gossip cannot be used for this, because a new
 * tab needs the table before it has any links, and gossip drops a repeated announcement.
 *
 * A frame holds lines of the form `<peer|relay> <peer id> <value>`, and a line without a value
 * deletes its entry. A peer's value is `forwarded` if the relay forwards gossip to and from that
 * peer, and `connected` otherwise. A relay entry lists the addresses of another server of the room.
 */
import type { Connection, Libp2p, Stream } from '@libp2p/interface'
import { publicKeyOfPeerId } from '#node/peerIds'
import { asError, readFrames, writeFrame } from './frames.ts'
import { MAX_RELAY_ADDRESSES, MAX_RELAYS, MAX_TABS_PER_RELAY } from './limits.ts'
import { directoryProtocol } from './protocols.ts'

/** The only frame kind. */
const DIRECTORY_FRAME = 0
/** Maximum number of lines in a frame. */
const MAX_FRAME_LINES = 256
/** Maximum size of a frame. A peer's line takes 68 bytes, and the rest is for relay addresses. */
const MAX_FRAME_BYTES = 32 * 1024
/**
 * A subscriber that does not read a frame within this time is dropped and has to subscribe again.
 */
const WRITE_TIMEOUT_MS = 10_000
/**
 * After a write, a subscriber's further changes are collected for this long per subscriber of the
 * relay. This bounds the rate of frames when a whole lecture hall joins at once.
 */
const COALESCE_MS_PER_SUBSCRIBER = 4
/** A server's WebSocket address, without a peer id. */
const RELAY_ADDRESS =
  /^\/(?:ip4|ip6|dns|dns4|dns6)\/[\w.:-]{1,253}\/tcp\/\d{1,5}\/(?:ws|wss|tls\/ws)(?:\/http-path\/[\w.~%-]{1,200})?$/

/** A tab's copy of one relay's table. */
export interface Directory {
  /** Whether the relay forwards gossip to and from each peer. This node is listed too. */
  peers: Map<string, boolean>
  /** The addresses of the room's other relays, by peer id. */
  relays: Map<string, string[]>
}

export const emptyDirectory = (): Directory => ({ peers: new Map(), relays: new Map() })

const usableAddresses = (addresses: readonly string[]): string[] =>
  addresses.filter(address => RELAY_ADDRESS.test(address)).slice(0, MAX_RELAY_ADDRESSES)

interface Subscriber {
  stream: Stream
  /** The keys of the entries that have changed since they were last sent to this subscriber. */
  changed: Set<string>
  isSending: boolean
}

/** The relay's side of peer discovery. */
export class PeerDirectory {
  readonly #subscribers = new Map<string, Subscriber>()
  /** The table, keyed by the first two words of a line. */
  readonly #entries = new Map<string, string>()
  readonly #relays = new Set<string>()

  /**
   * @param admits decides whether a connection may subscribe, which ends the same peer's earlier subscription
   * @param onSubscribe called after a peer has been added
   * @param onUnsubscribe called after its stream has ended
   */
  async serve(
    libp2p: Libp2p,
    networkId: string,
    admits: (connection: Connection) => Promise<boolean>,
    onSubscribe: (connection: Connection) => void,
    onUnsubscribe: (connection: Connection) => void
  ): Promise<void> {
    await libp2p.handle(
      directoryProtocol(networkId),
      async (stream, connection) => {
        if (!(await admits(connection)) || stream.status !== 'open') return
        this.#subscribe(connection.remotePeer.toString(), stream)
        stream.addEventListener('close', () => onUnsubscribe(connection))
        onSubscribe(connection)
      },
      { maxInboundStreams: 2 }
    )
  }

  /** Publishes the set of peers to and from which this relay forwards gossip. */
  setForwarded(forwarded: ReadonlySet<string>): void {
    for (const peer of this.#subscribers.keys())
      this.#set(`peer ${peer}`, forwarded.has(peer) ? 'forwarded' : 'connected')
  }

  /** Lists another server of the room, so that tabs can stay connected if this one stops. */
  addRelay(peer: string, addresses: readonly string[]): void {
    const usable = usableAddresses(addresses)
    if (usable.length === 0 || (!this.#relays.has(peer) && this.#relays.size >= MAX_RELAYS - 1)) return
    this.#relays.add(peer)
    this.#set(`relay ${peer}`, usable.join(' '))
  }

  removeRelay(peer: string): void {
    if (this.#relays.delete(peer)) this.#set(`relay ${peer}`, undefined)
  }

  /** Returns the entries of the other servers, which is all of the table that a follower needs. */
  relayLines(): string {
    return [...this.#relays].map(peer => `relay ${peer} ${this.#entries.get(`relay ${peer}`)}`).join('\n')
  }

  #subscribe(peer: string, stream: Stream): void {
    const previous = this.#subscribers.get(peer)
    if (!previous && this.#subscribers.size >= MAX_TABS_PER_RELAY)
      return stream.abort(new Error('the peer directory of this relay is full'))
    const subscriber = { stream, changed: new Set(this.#entries.keys()), isSending: false }
    this.#subscribers.set(peer, subscriber)
    previous?.stream.abort(new Error('replaced by a newer stream'))
    stream.addEventListener('close', () => {
      if (this.#subscribers.get(peer) !== subscriber) return
      this.#subscribers.delete(peer)
      this.#set(`peer ${peer}`, undefined)
    })
    this.#set(`peer ${peer}`, 'connected')
    void this.#send(subscriber)
  }

  #set(key: string, value: string | undefined): void {
    if (this.#entries.get(key) === value) return
    if (value === undefined) this.#entries.delete(key)
    else this.#entries.set(key, value)
    for (const subscriber of this.#subscribers.values()) {
      subscriber.changed.add(key)
      void this.#send(subscriber)
    }
  }

  /** Sends a subscriber its pending changes, with at most one write in flight. */
  async #send(subscriber: Subscriber): Promise<void> {
    if (subscriber.isSending) return
    subscriber.isSending = true
    try {
      // Let the caller finish, because it may be changing many entries.
      await Promise.resolve()
      while (subscriber.changed.size > 0) {
        const body = new TextEncoder().encode(this.#takeLines(subscriber).join('\n'))
        await writeFrame(subscriber.stream, DIRECTORY_FRAME, body, AbortSignal.timeout(WRITE_TIMEOUT_MS))
        if (subscriber.changed.size === 0)
          await new Promise(resolve => setTimeout(resolve, COALESCE_MS_PER_SUBSCRIBER * this.#subscribers.size))
      }
    } catch (error) {
      subscriber.stream.abort(asError(error))
    } finally {
      subscriber.isSending = false
    }
  }

  #takeLines({ changed }: Subscriber): string[] {
    const keys = [...changed].slice(0, MAX_FRAME_LINES)
    for (const key of keys) changed.delete(key)
    return keys.map(key => (this.#entries.has(key) ? `${key} ${this.#entries.get(key)}` : key))
  }
}

/**
 * The tab's side of peer discovery. Keeps `directory` up to date, calls `onChange` after every
 * frame and resolves when the stream ends or `signal` aborts. Never rejects.
 */
export async function followDirectory(
  connection: Connection,
  networkId: string,
  directory: Directory,
  onChange: () => void,
  signal: AbortSignal
): Promise<void> {
  let stream: Stream | null = null
  signal.addEventListener('abort', () => stream?.abort(asError(signal.reason)))
  try {
    stream = await connection.newStream(directoryProtocol(networkId))
    signal.throwIfAborted()
    for await (const { body } of readFrames(stream, MAX_FRAME_BYTES)) {
      for (const line of new TextDecoder().decode(body).split('\n')) applyLine(directory, line)
      onChange()
    }
  } catch (error) {
    stream?.abort(asError(error))
  }
}

/** Reads the result of `PeerDirectory.relayLines`. */
export function parseRelayLines(text: string): Directory['relays'] {
  const directory = emptyDirectory()
  for (const line of text.split('\n', MAX_RELAYS)) applyLine(directory, line)
  return directory.relays
}

function applyLine({ peers, relays }: Directory, line: string): void {
  const [kind, peer = '', ...values] = line.split(' ')
  if (publicKeyOfPeerId(peer) === null) return
  if (kind === 'peer') {
    peers.delete(peer)
    // A full relay may send the entry of a newcomer before it deletes that of a peer that has left.
    if (values.length > 0 && peers.size < 2 * MAX_TABS_PER_RELAY) peers.set(peer, values[0] === 'forwarded')
  } else if (kind === 'relay') {
    const addresses = usableAddresses(values)
    relays.delete(peer)
    if (addresses.length > 0 && relays.size < MAX_RELAYS) relays.set(peer, addresses)
  }
}
