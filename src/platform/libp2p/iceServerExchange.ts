/**
 * The protocol by which a tab asks its relays for STUN and TURN servers. A static page has no
 * `/api/bootstrap` to read them from, and the TURN credentials of a tab that stays open expire. The
 * relay answers each stream with one frame, which holds a JSON list of `RTCIceServer` objects.
 */
import type { Connection, Libp2p, Stream } from '@libp2p/interface'
import * as v from 'valibot'
import { asError, closeStream, readFrames, writeFrame } from './frames.ts'
import { iceServerProtocol } from './protocols.ts'
import { roundTripsMs } from './roundTrip.ts'

/** An entry of the list. Only the browser can tell whether it is usable (see rtcBroker.ts). */
const IceServer = v.object({
  urls: v.union([v.string(), v.array(v.string())]),
  username: v.optional(v.string()),
  credential: v.optional(v.string())
})
export type IceServer = v.InferOutput<typeof IceServer>

/** How long a tab reuses its relays' answer. TURN credentials stay valid for hours. */
export const ICE_SERVERS_MAX_AGE_MS = 60_000
/** How long a new direct link waits for a relay's answer before it uses the previous list, beyond two round trips. */
const ANSWER_TIMEOUT_MS = 3000
/** Maximum size of an answer. It fits the longest list that a server's options allow. */
const MAX_ANSWER_BYTES = 128 * 1024
/** Maximum number of entries taken from all relays together. Chromium accepts no more. */
const MAX_ENTRIES = 32

/** The type of the protocol's only frame, which holds the list. */
const LIST_FRAME = 0

/** The relay's side. */
export function serveIceServers(libp2p: Libp2p, networkId: string, list: () => IceServer[]): Promise<void> {
  const answer = (stream: Stream): void => {
    const body = new TextEncoder().encode(JSON.stringify(list()))
    writeFrame(stream, LIST_FRAME, body, AbortSignal.timeout(ANSWER_TIMEOUT_MS)).then(
      () => closeStream(stream),
      (error: unknown) => stream.abort(asError(error))
    )
  }
  return libp2p.handle(iceServerProtocol(networkId), answer, { maxInboundStreams: 2 })
}

/** The tab's side. It asks only when a link is about to be made, so an idle tab sends nothing. */
export class IceServerCache {
  readonly #networkId: string
  #fromRelays: Promise<IceServer[]> = Promise.resolve([])
  #askedAt = -Infinity

  constructor(networkId: string) {
    this.#networkId = networkId
  }

  /** Returns the servers for a new peer connection. Never rejects. */
  current(relays: readonly Connection[], now: number): Promise<IceServer[]> {
    // The clock may have been set back.
    if (relays.length > 0 && Math.abs(now - this.#askedAt) >= ICE_SERVERS_MAX_AGE_MS) {
      this.#askedAt = now
      this.#fromRelays = this.#refresh(relays, this.#fromRelays)
    }
    return this.#fromRelays
  }

  async #refresh(relays: readonly Connection[], previous: Promise<IceServer[]>): Promise<IceServer[]> {
    const answers = await Promise.all(relays.map(relay => ask(relay, this.#networkId)))
    const lists = answers.filter(answer => answer !== null)
    return lists.length === 0 ? previous : lists.flat().slice(0, MAX_ENTRIES)
  }
}

/** @returns null if the relay gives no valid answer */
async function ask(relay: Connection, networkId: string): Promise<IceServer[] | null> {
  const signal = AbortSignal.timeout(ANSWER_TIMEOUT_MS + roundTripsMs(relay, 2))
  const stream = await relay.newStream(iceServerProtocol(networkId), { signal }).catch(() => null)
  if (stream === null) return null
  const abort = (): void => stream.abort(new Error('the relay did not list its ICE servers in time'))
  signal.addEventListener('abort', abort)
  try {
    const { value: frame } = await readFrames(stream, MAX_ANSWER_BYTES).next()
    const list: unknown = frame && JSON.parse(new TextDecoder().decode(frame.body))
    closeStream(stream)
    return Array.isArray(list) ? list.flatMap(parseEntry) : null
  } catch (error) {
    stream.abort(asError(error))
    return null
  } finally {
    signal.removeEventListener('abort', abort)
  }
}

function parseEntry(entry: unknown): IceServer[] {
  const parsed = v.safeParse(IceServer, entry)
  return parsed.success ? [parsed.output] : []
}
