/**
 * Finds out that two running nodes hold one key, and makes one of them stop.
 *
 * Such nodes have the same peer id, so they never link to each other, and only a server sees both.
 * When a peer comes in over a second connection, the server gets a challenge from the new end, has
 * the old end sign it, and hands the signature back. The new end verifies it and stops.
 *
 * The server is only a messenger. The challenge is fresh, and a node never signs its own, so the proof
 * cannot come from a stranger, from a recording, or from a tab that has since been reloaded.
 */
import type { Connection, Libp2p, PrivateKey, Stream } from '@libp2p/interface'
import { concat, equalBytes, utf8 } from '#core/encoding/bytes'
import { asError, closeStream, readFrames, writeFrame } from './frames.ts'
import { EXCHANGE_TIMEOUT_MS } from './limits.ts'
import { transportOf } from './linkManager.ts'
import { duplicateKeyProtocol } from './protocols.ts'
import { roundTripsMs } from './roundTrip.ts'

/** The frame kinds: a request for a challenge, a challenge, and its signature. */
export const FRAME = { ask: 0, challenge: 1, proof: 2 } as const
/** A challenge consists of two random parts of this size. The first identifies the running node. */
const PART_BYTES = 16
/** The largest frame is a signature. */
const MAX_FRAME_BYTES = 64
/**
 * How long a server waits for a proof, beyond the round trips. A phone that has changed its network
 * waits this long to get back in, because its old connection still looks open.
 */
const PROOF_TIMEOUT_MS = 2000
/** Each end takes a round trip to open its stream, and another to answer. */
const ROUND_TRIPS_PER_END = 2

const randomPart = (): Uint8Array => crypto.getRandomValues(new Uint8Array(PART_BYTES))

/** One stream of the protocol, which is aborted when `signal` is. */
class Exchange {
  readonly stream: Stream
  readonly signal: AbortSignal
  readonly #frames: ReturnType<typeof readFrames>

  constructor(stream: Stream, signal: AbortSignal) {
    this.stream = stream
    this.signal = signal
    this.#frames = readFrames(stream, MAX_FRAME_BYTES)
    signal.addEventListener('abort', () => stream.abort(asError(signal.reason)))
  }

  send(kind: number, body: Uint8Array = new Uint8Array()): Promise<void> {
    return writeFrame(this.stream, kind, body, this.signal)
  }

  /** Resolves to undefined if the other side has closed the stream. */
  async receive() {
    const next = await this.#frames.next()
    return next.done === true ? undefined : next.value
  }
}

/**
 * The node's side: signs the challenges of other nodes, and checks the answers to its own.
 * @param onProof called when another node has proved that it holds `key`. Without it, no challenge is made.
 */
export async function answerDuplicateKeyChecks(
  libp2p: Libp2p,
  networkId: string,
  key: PrivateKey,
  onProof: (() => void) | undefined
): Promise<void> {
  const protocol = duplicateKeyProtocol(networkId)
  const ownPart = randomPart()
  const signedBytes = (challenge: Uint8Array) => concat(utf8(protocol), challenge)
  const isForeign = (challenge: Uint8Array) =>
    challenge.length === 2 * PART_BYTES && !equalBytes(challenge.subarray(0, PART_BYTES), ownPart)

  async function answer(exchange: Exchange): Promise<void> {
    const request = await exchange.receive()
    if (request?.kind === FRAME.challenge && isForeign(request.body))
      return exchange.send(FRAME.proof, await key.sign(signedBytes(request.body)))
    if (request?.kind !== FRAME.ask || onProof === undefined) return
    const challenge = concat(ownPart, randomPart())
    await exchange.send(FRAME.challenge, challenge)
    const proof = await exchange.receive()
    if (proof !== undefined && (await key.publicKey.verify(signedBytes(challenge), proof.body))) onProof()
  }

  await libp2p.handle(
    protocol,
    stream =>
      answer(new Exchange(stream, AbortSignal.timeout(EXCHANGE_TIMEOUT_MS))).then(
        () => closeStream(stream),
        (error: unknown) => stream.abort(asError(error))
      ),
    { maxInboundStreams: 2 }
  )
}

/** The server's side. A connection must pass this check before it replaces an older one of the same peer. */
export class DuplicateKeyCheck {
  readonly #libp2p: Libp2p
  readonly #protocol: string
  readonly #results = new WeakMap<Connection, Promise<boolean>>()

  constructor(libp2p: Libp2p, networkId: string) {
    this.#libp2p = libp2p
    this.#protocol = duplicateKeyProtocol(networkId)
  }

  /** Resolves to whether the connection is still open after the check. Never rejects. */
  admits(connection: Connection): Promise<boolean> {
    const result = this.#results.get(connection) ?? this.#check(connection)
    this.#results.set(connection, result)
    return result
  }

  async #check(newer: Connection): Promise<boolean> {
    const older = this.#libp2p
      .getConnections(newer.remotePeer)
      .findLast(other => other.status === 'open' && transportOf(other) === 'websocket' && this.#results.has(other))
    if (older === undefined) return true
    const linkMs = roundTripsMs(newer, ROUND_TRIPS_PER_END) + roundTripsMs(older, ROUND_TRIPS_PER_END)
    const signal = AbortSignal.timeout(Math.ceil(PROOF_TIMEOUT_MS + linkMs))
    try {
      const hasChallenged = await this.#stopIfDuplicate(newer, older, signal)
      if (!hasChallenged) await this.#stopIfDuplicate(older, newer, signal)
    } catch {
      // The old connection is dead, as after a reload, or one end runs a release without this protocol.
    }
    return newer.status === 'open'
  }

  /** @returns false if the challenger cannot stop, and so makes no challenge */
  async #stopIfDuplicate(challenger: Connection, signer: Connection, signal: AbortSignal): Promise<boolean> {
    const asking = await this.#open(challenger, signal)
    await asking.send(FRAME.ask)
    const challenge = await asking.receive()
    if (challenge === undefined) return false
    const signing = await this.#open(signer, signal)
    await signing.send(FRAME.challenge, challenge.body)
    const proof = await signing.receive()
    if (proof === undefined) return true
    try {
      await asking.send(FRAME.proof, proof.body)
      // The challenger closes the stream once it has read the proof.
      await asking.receive()
    } finally {
      challenger.abort(new Error('this key is running somewhere else'))
    }
    return true
  }

  async #open(connection: Connection, signal: AbortSignal): Promise<Exchange> {
    return new Exchange(await connection.newStream(this.#protocol, { signal }), signal)
  }
}
