import { expect, it } from 'vitest'
import { animatedWebp } from './animation.ts'

/** Builds a WebP file in the form that Chromium produces: a header followed by one image chunk. */
function stillImage(data: string): Buffer {
  const file = Buffer.from(`RIFF....WEBPVP8 ....${data}`, 'latin1')
  file.writeUInt32LE(file.length - 8, 4)
  file.writeUInt32LE(data.length, 16)
  return file
}

it('combines frames into one animated WebP file that records the canvas size and each frame’s position and duration', () => {
  const first = { x: 0, y: 0, width: 640, height: 480, durationMs: 150, webp: stillImage('odd') }
  const second = { x: 20, y: 42, width: 3, height: 5, durationMs: 400, webp: stillImage('even') }
  const file = animatedWebp(640, 480, [first, second])
  expect(file.toString('latin1', 0, 4) + file.toString('latin1', 8, 12)).toBe('RIFFWEBP')
  expect(file.readUInt32LE(4)).toBe(file.length - 8)
  const chunks: { name: string; data: Buffer }[] = []
  for (let at = 12; at < file.length;) {
    const size = file.readUInt32LE(at + 4)
    chunks.push({ name: file.toString('latin1', at, at + 4), data: file.subarray(at + 8, at + 8 + size) })
    at += 8 + size + (size % 2)
  }
  expect(chunks.map(({ name }) => name)).toEqual(['VP8X', 'ANIM', 'ANMF', 'ANMF'])
  const readUint24 = (data: Buffer, at: number) => data.readUIntLE(at, 3)
  expect([readUint24(chunks[0]!.data, 4), readUint24(chunks[0]!.data, 7)]).toEqual([639, 479])
  const frame = chunks[3]!.data
  expect([0, 3, 6, 9, 12].map(at => readUint24(frame, at))).toEqual([10, 21, 2, 4, 400])
  expect(frame.toString('latin1', 16, 20) + frame.toString('latin1', 24)).toBe('VP8 even')
})
