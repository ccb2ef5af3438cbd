import type { MessageStream } from '@libp2p/interface'
import { asError } from '../frames.ts'

/**
 * Makes a write to a closed connection abort its multiplexer instead of throwing. Frames are written
 * from microtasks, timers and event listeners. No caller can catch an exception there, so it would
 * end the process or the worker. Such writes are common when many peers leave together.
 */
export function containWrites(connection: MessageStream, abort: (error: Error) => void): void {
  const send = connection.send.bind(connection)
  connection.send = data => {
    try {
      return send(data)
    } catch (error) {
      // Let the multiplexer first deliver the frames that it has already received.
      queueMicrotask(() => abort(asError(error)))
      return false
    }
  }
}
