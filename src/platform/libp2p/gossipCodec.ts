/**
 * Compresses a gossip stream by referring to the bytes that it has already carried (LZ77).
 *
 * Little in a vote is new but its signature: the topic, the block's hash and the voter's key have
 * all been sent before, and so has every signature in a certificate. `CompressionStream` cannot
 * exploit that, because it cannot flush a message and continue. Gossip is public, so the size of a
 * frame reveals no secret.
 *
 *     frame = length of the body (uint16), length of the content (uint16), body
 *     body  = steps until the content is complete, padding
 *     step  = n (uint8), n new bytes, m (uint8), and if m > 0 a distance (uint16)
 *
 * A step adds its new bytes to the content, and then copies m bytes from that far back. Integers
 * are big-endian.
 */

/** How far back a step can refer. With 30 validators, that is more than two blocks of gossip. */
const WINDOW_BYTES = 0xffff
/** The most content in one frame. Both ends keep this much memory in addition to the window. */
const MAX_CONTENT_BYTES = 16 * 1024
/** The two lengths that start a frame. */
const HEADER_BYTES = 4
/** The most new bytes, and the most copied bytes, in one step. */
const MAX_RUN_BYTES = 0xff
/** The shortest copy that is worth the four bytes of a step. */
const MIN_COPY_BYTES = 6
/** The longest body: content without repetition takes two more bytes per step. */
const MAX_BODY_BYTES = MAX_CONTENT_BYTES + 2 * Math.ceil(MAX_CONTENT_BYTES / MAX_RUN_BYTES)
/**
 * The most content per byte of a body. It bounds the work that a peer can cause within the relay's
 * limit on bandwidth. A sender pads a body that would be shorter.
 */
export const MAX_EXPANSION = 8
/** The compressor finds repetitions by hashing this many bytes, at every position divisible by it. */
const HASHED_BYTES = 4
/** The bits of that hash. A key of 32 bytes has several entries, so losing some costs nothing. */
const HASH_BITS = 13
/** The multiplier of that hash, a prime close to 2^32 divided by the golden ratio. */
const HASH_FACTOR = 0x9e3779b1

/** The most recent content of a stream. */
class History {
  readonly bytes = new Uint8Array(WINDOW_BYTES + MAX_CONTENT_BYTES)
  /** The position of `bytes[0]` in the stream, modulo 2^16. */
  offset = 0
  #end = 0

  /** Makes room for the content of a frame, and returns its index in `bytes`. */
  extend(length: number): number {
    if (this.#end + length > this.bytes.length) {
      const dropped = this.#end - WINDOW_BYTES
      this.bytes.copyWithin(0, dropped, this.#end)
      this.offset = (this.offset + dropped) & WINDOW_BYTES
      this.#end = WINDOW_BYTES
    }
    this.#end += length
    return this.#end - length
  }
}

export class GossipCompressor {
  readonly #history = new History()
  readonly #words = new DataView(this.#history.bytes.buffer)
  /** For each hash, the latest position in the stream that has it, modulo 2^16. */
  readonly #positions = new Uint16Array(1 << HASH_BITS)

  /** Returns the frames for the next bytes of the stream. They must all be sent, in order. */
  compress(data: Uint8Array): Uint8Array {
    const frames = Math.ceil(data.length / MAX_CONTENT_BYTES)
    const output = new Uint8Array(
      data.length + 2 * Math.ceil(data.length / MAX_RUN_BYTES) + frames * (HEADER_BYTES + 2)
    )
    const header = new DataView(output.buffer)
    let size = 0
    for (let from = 0; from < data.length; from += MAX_CONTENT_BYTES) {
      const content = data.subarray(from, from + MAX_CONTENT_BYTES)
      const stepBytes = this.#writeSteps(content, output.subarray(size + HEADER_BYTES))
      const bodyBytes = Math.max(stepBytes, Math.ceil(content.length / MAX_EXPANSION))
      header.setUint16(size, bodyBytes)
      header.setUint16(size + 2, content.length)
      size += HEADER_BYTES + bodyBytes
    }
    return output.subarray(0, size)
  }

  /** @returns the number of bytes written to `body` */
  #writeSteps(content: Uint8Array, body: Uint8Array): number {
    const start = this.#history.extend(content.length)
    const end = start + content.length
    const { bytes, offset } = this.#history
    bytes.set(content, start)
    let size = 0
    let unwritten = start
    /** Writes the new bytes up to `until`, followed by a copy. */
    const write = (until: number, copied: number, distance: number): void => {
      do {
        const count = Math.min(until - unwritten, MAX_RUN_BYTES)
        body[size++] = count
        for (let i = 0; i < count; i++) body[size++] = bytes[unwritten++]!
        body[size++] = unwritten === until ? copied : 0
      } while (unwritten < until)
      if (copied === 0) return
      body[size++] = distance >> 8
      body[size++] = distance
      unwritten += copied
    }
    for (let at = start; at + HASHED_BYTES <= end; at++) {
      const hash = Math.imul(this.#words.getUint32(at), HASH_FACTOR) >>> (32 - HASH_BITS)
      const distance = (offset + at - this.#positions[hash]!) & WINDOW_BYTES
      if (at % HASHED_BYTES === 0) this.#positions[hash] = offset + at
      if (at < unwritten || distance === 0 || distance > at) continue
      // The entry may be stale or belong to other bytes with the same hash, so compare the bytes.
      let from = at
      let to = at
      while (to < end && to - from < MAX_RUN_BYTES && bytes[to] === bytes[to - distance]) to++
      const earliest = Math.max(unwritten, distance, to - MAX_RUN_BYTES)
      while (from > earliest && bytes[from - 1] === bytes[from - 1 - distance]) from--
      if (to - from >= MIN_COPY_BYTES) write(from, to - from, distance)
    }
    if (unwritten < end) write(end, 0, 0)
    return size
  }
}

/** Thrown for a frame that no compressor would write. The stream cannot be read any further. */
export class MalformedGossipError extends Error {
  constructor(fault: string) {
    super(`a compressed gossip frame is malformed: ${fault}`)
  }
}

export class GossipDecompressor {
  readonly #history = new History()
  /** The part of the current frame that has arrived. */
  readonly #frame = new Uint8Array(HEADER_BYTES + MAX_BODY_BYTES)
  readonly #fields = new DataView(this.#frame.buffer)
  #received = 0

  /**
   * Takes the next bytes of the stream, and returns the content of each frame that they complete.
   * @throws MalformedGossipError
   */
  decompress(chunk: Uint8Array): Uint8Array[] {
    const contents: Uint8Array[] = []
    for (let at = 0; at < chunk.length;) {
      const wanted = this.#received < HEADER_BYTES ? HEADER_BYTES : this.#frameBytes()
      const part = chunk.subarray(at, at + wanted - this.#received)
      this.#frame.set(part, this.#received)
      this.#received += part.length
      at += part.length
      if (this.#received < HEADER_BYTES || this.#received < this.#frameBytes()) continue
      contents.push(this.#readSteps())
      this.#received = 0
    }
    return contents
  }

  /** Checks the header of the current frame, and returns the size of the whole frame. */
  #frameBytes(): number {
    const bodyBytes = this.#fields.getUint16(0)
    const contentBytes = this.#fields.getUint16(2)
    const maxContentBytes = Math.min(MAX_CONTENT_BYTES, MAX_EXPANSION * bodyBytes)
    if (bodyBytes > MAX_BODY_BYTES || contentBytes === 0 || contentBytes > maxContentBytes)
      throw new MalformedGossipError(`a body of ${bodyBytes} bytes cannot hold ${contentBytes} bytes of content`)
    return HEADER_BYTES + bodyBytes
  }

  #readSteps(): Uint8Array {
    const contentBytes = this.#fields.getUint16(2)
    const start = this.#history.extend(contentBytes)
    const end = start + contentBytes
    const { bytes } = this.#history
    let read = HEADER_BYTES
    const next = (): number => {
      if (read === this.#received) throw new MalformedGossipError('its body ends before its content')
      return this.#frame[read++]!
    }
    let at = start
    while (at < end) {
      for (let count = next(); count > 0; count--) bytes[at++] = next()
      const copied = next()
      const distance = copied === 0 ? 0 : (next() << 8) | next()
      if (copied > 0 && (distance === 0 || distance > at))
        throw new MalformedGossipError('it refers to bytes that the stream has not carried')
      for (const until = at + copied; at < until; at++) bytes[at] = bytes[at - distance]!
    }
    if (at > end) throw new MalformedGossipError('its content is longer than its header states')
    return bytes.slice(start, end)
  }
}
