import type { MessageStream, Stream } from '@libp2p/interface'

/**
 * The credit that a stream collects before it returns it to the sender. It is a quarter of yamux's
 * smallest window, so a sender that has used up its window always gets an update.
 */
export const MIN_WINDOW_UPDATE_BYTES = 64 * 1024

/** A yamux header: version and type (uint8), flags (uint16), stream id and length (uint32). */
const HEADER_BYTES = 12
/** The first four bytes of a window update that has no flags, and so neither opens nor closes a stream. */
const PLAIN_WINDOW_UPDATE = 0x00_01_00_00
const STREAM_ID_OFFSET = 4
const LENGTH_OFFSET = 8

/**
 * Adds up the window updates of each stream on a connection, and sends them as one. Yamux answers
 * every data frame with an update, so each small message would cost a second packet, with its
 * encryption and system calls on both sides. The protocol lets a receiver choose when it returns
 * credit, so the peer needs no support for this.
 */
export function mergeWindowUpdates(connection: MessageStream, streams: () => readonly Stream[]): void {
  const send = connection.send.bind(connection)
  const credits = new WeakMap<Stream, number>()
  // Yamux writes one frame per call.
  connection.send = frame => {
    if (frame.byteLength !== HEADER_BYTES) return send(frame)
    const bytes = frame.subarray()
    const header = new DataView(bytes.buffer, bytes.byteOffset)
    if (header.getUint32(0) !== PLAIN_WINDOW_UPDATE) return send(frame)
    const streamId = String(header.getUint32(STREAM_ID_OFFSET))
    const stream = streams().find(({ id }) => id === streamId)
    if (stream === undefined) return true
    const credit = (credits.get(stream) ?? 0) + header.getUint32(LENGTH_OFFSET)
    const isDue = credit >= MIN_WINDOW_UPDATE_BYTES
    credits.set(stream, isDue ? 0 : credit)
    if (!isDue) return true
    header.setUint32(LENGTH_OFFSET, credit)
    return send(bytes)
  }
}
