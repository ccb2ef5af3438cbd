import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'

export interface RateLimit {
  bytesPerSecond: number
  burstBytes: number
}

/**
 * Wraps a socket in a stream that limits the rate of incoming data with a token bucket. A client
 * that exceeds the rate is paused, and no data is dropped.
 */
export function throttledSocket(socket: Socket, { bytesPerSecond, burstBytes }: RateLimit): Duplex {
  let tokens = burstBytes
  let refilledAt = performance.now()
  let penalty: NodeJS.Timeout | null = null
  let wantsData = true
  const resumeIfAllowed = (): void => {
    if (wantsData && penalty === null) socket.resume()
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
    wantsData = stream.push(chunk)
    if (!wantsData || penalty !== null) socket.pause()
  })
  socket.once('end', () => stream.push(null))
  socket.once('close', () => stream.destroy())
  stream.on('error', () => socket.destroy())
  return stream
}
