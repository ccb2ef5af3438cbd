import type { MessageStream } from '@libp2p/interface'
import { concat } from '#core/encoding/bytes'
import { afterThisTask } from '../afterThisTask.ts'

/** The most bytes that wait on one connection. Above this, the cost of a write lies in its bytes. */
export const MAX_COALESCED_BYTES = 16 * 1024
/** The type, in a yamux header's second byte, of the last frame before the connection closes. */
const GO_AWAY = 3

/** The flush function of each connection that has frames waiting. */
const waiting = new Set<() => void>()

/** Sends all waiting frames at once, for a writer that has finished a batch of its own. */
export function flushWrites(): void {
  // A relayed connection writes to another connection, which this loop then reaches too.
  for (const flush of waiting) flush()
}

/**
 * Joins the yamux frames of one task into one write. Opening, using and closing a stream takes a
 * dozen small frames, and each write is encrypted, sent and perhaps relayed by itself.
 */
export function coalesceWrites(connection: MessageStream): void {
  const send = connection.send.bind(connection)
  let frames: Uint8Array[] = []
  let size = 0
  const flush = (): boolean => {
    waiting.delete(flush)
    const bytes = frames.length === 1 ? frames[0]! : concat(...frames)
    frames = []
    size = 0
    return send(bytes)
  }
  connection.send = data => {
    const frame = data.subarray()
    frames.push(frame)
    size += frame.length
    if (size >= MAX_COALESCED_BYTES || frame[1] === GO_AWAY) return flush()
    if (waiting.size === 0) afterThisTask(flushWrites)
    waiting.add(flush)
    return !connection.writableNeedsDrain
  }
}
