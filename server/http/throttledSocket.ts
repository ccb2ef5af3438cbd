import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'

export interface RateLimit {
  bytesPerSecond: number
  burstBytes: number
  /** Runs jobs in order, each when the socket's room may use the thread. By default they run at once. */
  inTurn?: (job: () => void) => void
}

/**
 * Wraps a socket in a stream that limits the rate of incoming data with a token bucket. A client
 * that exceeds the rate is paused, and no data is dropped.
 */
export function throttledSocket(socket: Socket, limit: RateLimit): Duplex {
  const { bytesPerSecond, burstBytes, inTurn = job => job() } = limit
  let tokens = burstBytes
  let refilledAt = performance.now()
  let penalty: NodeJS.Timeout | null = null
  let wantsData = true
  let isWaiting = false
  const mayRead = (): boolean => wantsData && !isWaiting && penalty === null
  const resumeIfAllowed = (): void => {
    if (mayRead()) socket.resume()
  }
  const stream = new Duplex({
    read() {
      wantsData = true
      resumeIfAllowed()
    },
    // A WebSocket frame is written as a header and a payload, which should share one packet.
    writev: (chunks, done) => void socket.write(Buffer.concat(chunks.map(({ chunk }) => chunk as Buffer)), done),
    final: done => void socket.end(done),
    destroy(error, done) {
      if (penalty !== null) clearTimeout(penalty)
      socket.destroy()
      done(error)
    }
  })
  socket.on('data', (chunk: Buffer) => {
    const now = performance.now()
    tokens = Math.min(burstBytes, tokens + ((now - refilledAt) / 1000) * bytesPerSecond) - chunk.length
    refilledAt = now
    if (tokens < 0)
      penalty = setTimeout(
        () => {
          penalty = null
          resumeIfAllowed()
        },
        (-tokens / bytesPerSecond) * 1000
      )
    isWaiting = true
    inTurn(() => {
      isWaiting = false
      wantsData = stream.push(chunk)
      resumeIfAllowed()
    })
    if (!mayRead()) socket.pause()
  })
  // A node's goodbye may still be waiting.
  socket.once('end', () => inTurn(() => stream.push(null)))
  socket.once('close', () => inTurn(() => stream.destroy()))
  stream.on('error', () => socket.destroy())
  return stream
}
