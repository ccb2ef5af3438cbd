import { randomBytes } from 'node:crypto'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { concat } from '#core/encoding/bytes'
import { GossipCompressor, GossipDecompressor, MalformedGossipError, MAX_EXPANSION } from './gossipCodec.ts'

/** Sends the writes through one stream in chunks of this size, and returns the size of each. */
function roundTrip(writes, chunkBytes = Infinity) {
  const [compressor, decompressor] = [new GossipCompressor(), new GossipDecompressor()]
  return writes.map(data => {
    const sent = compressor.compress(data)
    const received = []
    for (let at = 0; at < sent.length; at += chunkBytes)
      received.push(...decompressor.decompress(sent.subarray(at, at + chunkBytes)))
    expect(Buffer.concat(received).equals(data), `a write of ${data.length} bytes arrives unchanged`).toBe(true)
    return sent.length
  })
}

const frame = (contentBytes, ...body) => Uint8Array.of(0, body.length, contentBytes >> 8, contentBytes, ...body)

describe('the compression of gossip streams', () => {
  it('delivers every write at once and unchanged, however the stream is cut into chunks', async () => {
    const pieces = fc.array(fc.uint8Array({ maxLength: 300, size: 'max' }), { minLength: 1, maxLength: 6 })
    const picks = fc.array(fc.array(fc.nat(), { maxLength: 12 }), { maxLength: 8 })
    await fc.assert(
      fc.property(pieces, picks, fc.integer({ min: 1, max: 400 }), (known, writes, chunkBytes) => {
        roundTrip(
          writes.map(write => concat(...write.map(pick => known[pick % known.length]))),
          chunkBytes
        )
      })
    )
  })

  it('keeps both ends in step over many windows', () => {
    const keys = Array.from({ length: 100 }, () => randomBytes(32))
    const record = (_, i) => concat(keys[(7 * i) % keys.length], randomBytes(i % 90))
    const writes = Array.from({ length: 30 }, (_, i) => concat(...Array.from({ length: 23 * i }, record)))
    const sent = roundTrip(writes, 1400)
    expect(sent.at(-1)).toBeLessThan(0.7 * writes.at(-1).length)
  })

  it.each([1, 255, 256, 16_383, 16_384, 16_385, 200_000])(
    'adds under one per cent and a header to %i random bytes',
    length => {
      expect(roundTrip([randomBytes(length)])[0]).toBeLessThan(1.01 * length + 7)
    }
  )

  it.each([65_535, 65_536, 65_537])('handles bytes that repeat after %i bytes, at the edge of the window', distance => {
    const first = randomBytes(distance)
    const [, sent] = roundTrip([first, first.subarray(0, 4000)])
    expect(sent < 4000).toBe(distance === 65_535)
  })

  it('pads a frame that would expand by more than the limit', () => {
    expect(roundTrip([new Uint8Array(8000)])).toEqual([4 + 8000 / MAX_EXPANSION])
  })

  it('reads the documented format', () => {
    const contents = new GossipDecompressor().decompress(concat(frame(7, 2, 5, 6, 5, 0, 2), frame(3, 1, 9, 2, 0, 8, 0)))
    expect(contents.map(content => [...content])).toEqual([
      [5, 6, 5, 6, 5, 6, 5],
      [9, 5, 6]
    ])
  })

  it.each([
    ['no content', frame(0, 0, 0)],
    ['an oversized body', Uint8Array.of(0xff, 0xff, 0, 1)],
    ['oversized content', Uint8Array.of(0x40, 0, 0x40, 1)],
    ['too much expansion', frame(41, 1, 7, 40, 0, 1)],
    ['a truncated step', frame(3, 3, 1, 2)],
    ['more content than stated', frame(1, 2, 1, 2, 0)],
    ['a copy from before the stream', frame(5, 1, 7, 4, 0, 2)],
    ['a copy from distance 0', frame(5, 1, 7, 4, 0, 0)]
  ])('rejects a frame with %s', (_, bytes) => {
    expect(() => new GossipDecompressor().decompress(bytes)).toThrow(MalformedGossipError)
  })
})
