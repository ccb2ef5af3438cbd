import type { Connection, Stream } from '@libp2p/interface'
import { concat } from '../../core/bytes'
import { GATHER_MS } from './limits'

/**
 * Batches gossip writes. Forwarded messages wait briefly and are then sent to each peer in a single
 * write. Publishing a message of the node's own flushes everything that is waiting.
 *
 * A node forwards many small messages to each peer, and every separate write must be encrypted and
 * acknowledged and wakes the receiver. Batching is invisible to the receiver, because a stream is a
 * sequence of bytes.
 */
export class Gathering {
  /** The flush function of each stream that has buffered data. */
  readonly #waiting = new Set<() => void>()
  #timer: ReturnType<typeof setTimeout> | undefined

  /** Returns a view of the connection whose new streams batch their writes. */
  over(connection: Connection): Connection {
    const newStream: Connection['newStream'] = async (...wanted) => this.#gather(await connection.newStream(...wanted))
    return Object.create(connection, { newStream: { value: newStream } }) as Connection
  }

  /**
   * Flushes all streams right after the current task, so that the writes still being made in this
   * task are included.
   */
  hurry(): void {
    if (this.#waiting.size > 0) this.#leaveIn(0)
  }

  #leaveIn(ms: number): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => {
      this.#timer = undefined
      for (const leave of this.#waiting) leave()
    }, ms)
  }

  #gather(stream: Stream): Stream {
    const send = stream.send.bind(stream)
    const close = stream.close.bind(stream)
    let pieces: Uint8Array[] = []
    const leave = (): void => {
      if (!this.#waiting.delete(leave)) return
      const whole = concat(...pieces)
      pieces = []
      try {
        send(whole)
      } catch {
        // The stream has closed in the meantime and reports that through its own events.
      }
    }
    stream.send = data => {
      // Let the original `send` throw its usual error for a closed stream.
      if (stream.writeStatus !== 'writable') return send(data)
      pieces.push(data.subarray())
      this.#waiting.add(leave)
      if (this.#timer === undefined) this.#leaveIn(GATHER_MS)
      return true
    }
    stream.close = options => {
      leave()
      return close(options)
    }
    return stream
  }
}
