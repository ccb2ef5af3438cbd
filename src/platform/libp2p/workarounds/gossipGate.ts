import type { Connection, Stream, Topology } from '@libp2p/interface'
import type { GossipSub, GossipSubComponents } from '@libp2p/gossipsub'
import { decompressed, openGossipStream } from './compressedGossip.ts'
import { GossipBatcher } from './gossipBatcher.ts'
import { GOSSIP_ATTACH_INTERVAL_MS } from '../limits.ts'
import { COMPRESSED_GOSSIP_PROTOCOL, GOSSIPSUB_PROTOCOL } from '../protocols.ts'

type Registrar = GossipSubComponents['registrar']

/**
 * Sits between gossipsub and libp2p's registrar to work around three limitations of gossipsub.
 * - Gossipsub attaches only to a peer's first connection, so gossip would stop when a direct link
 *   replaces a relayed one. The gate hides connection events from it, and `attach` supplies the
 *   connection instead.
 * - Gossipsub opens streams sequentially, so one suspended peer delays all later peers. The gate
 *   gives it streams that are already open.
 * - Gossipsub cannot be made to exclude a peer. `block` aborts the gossip streams with that peer
 *   and prevents new ones in both directions, while the connections stay open.
 *
 * The gate also batches and compresses the streams that pass through it.
 */
export class GossipGate {
  readonly #blocked = new Set<string>()
  /** Connections on which a stream is being opened. */
  readonly #opening = new WeakSet<Connection>()
  readonly #batcher = new GossipBatcher()
  #topology: Topology | null = null
  /** Called when a peer has opened its gossip stream, so that this node can open its own. */
  onStream = (): void => undefined
  /** Called when gossip arrives from a peer, even if gossipsub drops it as a duplicate. */
  onData: (peer: string) => void = () => undefined

  /** Wraps the gossipsub factory so that gossipsub uses the gate's registrar. */
  wrapFactory(create: (components: GossipSubComponents) => GossipSub): (components: GossipSubComponents) => GossipSub {
    return components =>
      create(
        Object.create(components, {
          registrar: { value: this.#wrapRegistrar(components.registrar) }
        }) as GossipSubComponents
      )
  }

  /**
   * Sends a message that this node has just published without the batching delay, along with all
   * buffered gossip.
   */
  flushSoon(): void {
    this.#batcher.flushSoon()
  }

  /** Opens a gossip stream on the connection and passes it to gossipsub. */
  async attach(connection: Connection): Promise<void> {
    const peer = connection.remotePeer.toString()
    if (this.#blocked.has(peer) || this.#opening.has(connection)) return
    this.#opening.add(connection)
    const stream = await openGossipStream(connection, this.#batcher).catch(() => null)
    this.#opening.delete(connection)
    if (stream === null) return
    const abortUnused = (): void => stream.abort(new Error('gossip does not need this stream'))
    if (this.#blocked.has(peer)) return abortUnused()
    let isTaken = false
    const takeStream = async (): Promise<Stream> => {
      isTaken = true
      // Gossipsub detects a closed stream only through an event. It would keep an already closed
      // stream indefinitely and accept no other for this peer.
      if (stream.status !== 'open') throw new Error('the stream closed before gossip could use it')
      return stream
    }
    await this.#topology?.onConnect?.(connection.remotePeer, withNewStream(connection, takeStream))
    // Gossipsub does not take the stream if it has obtained another one in the meantime.
    setTimeout(() => isTaken || abortUnused(), GOSSIP_ATTACH_INTERVAL_MS)
  }

  /**
   * Aborts all gossip streams on these connections. If both sides reattach, they resend their
   * subscriptions, which repairs a peer that is connected but appears to have none. Gossipsub
   * sends them once per stream, and a reloaded tab misses them while its old connection looks open.
   */
  reset(connections: readonly Connection[]): void {
    for (const connection of connections) abortGossip(connection, 'gossip with this peer is being reset')
  }

  /** Replaces the set of blocked peers and aborts their gossip streams. */
  block(peers: ReadonlySet<string>, connections: readonly Connection[]): void {
    this.#blocked.clear()
    for (const peer of peers) this.#blocked.add(peer)
    for (const connection of connections) {
      if (this.#blocked.has(connection.remotePeer.toString()))
        abortGossip(connection, 'gossip with this peer is blocked')
    }
  }

  #wrapRegistrar(registrar: Registrar): Registrar {
    const handle: Registrar['handle'] = async (protocol, handler, options) => {
      const accept: typeof handler = (stream, connection) => {
        const peer = connection.remotePeer.toString()
        if (this.#blocked.has(peer)) return stream.abort(new Error('gossip with this peer is blocked'))
        const content = decompressed(stream, () => this.onData(peer))
        const handled = handler(content, withNewStream(connection, rejectNewStream))
        this.onStream()
        return handled
      }
      if (protocol === GOSSIPSUB_PROTOCOL) await registrar.handle(COMPRESSED_GOSSIP_PROTOCOL, accept, options)
      // libp2p tells gossipsub of a disconnection only if the peer advertises one of gossipsub's own protocols.
      await registrar.handle(protocol, stream => stream.abort(new Error('gossip must be compressed')), options)
    }
    const register: Registrar['register'] = (protocol, topology, options) => {
      this.#topology = topology
      return registrar.register(protocol, { ...topology, onConnect: undefined }, options)
    }
    return Object.create(registrar, { handle: { value: handle }, register: { value: register } }) as Registrar
  }
}

/** Stops gossipsub from opening a stream itself. Gossipsub logs the error and continues. */
const rejectNewStream = () => Promise.reject(new Error('gossip streams are opened by GossipGate'))

/** Returns a view of the connection with `newStream` replaced. */
const withNewStream = (connection: Connection, newStream: Connection['newStream']): Connection =>
  Object.create(connection, { newStream: { value: newStream } }) as Connection

/** Iterates over a copy, because aborting a stream removes it from `connection.streams`. */
function abortGossip(connection: Connection, reason: string): void {
  for (const stream of [...connection.streams]) if (isGossipProtocol(stream.protocol)) stream.abort(new Error(reason))
}

/** Whether any of these connections has an open outbound gossip stream. */
export function hasGossipStream(connections: readonly Connection[]): boolean {
  return connections.some(({ streams }) =>
    streams.some(
      ({ protocol, direction, status }) => direction === 'outbound' && status === 'open' && isGossipProtocol(protocol)
    )
  )
}

/** Matches every version of the gossipsub protocol, compressed or not. */
const isGossipProtocol = (protocol: string) =>
  protocol === COMPRESSED_GOSSIP_PROTOCOL || protocol.startsWith('/meshsub/')
