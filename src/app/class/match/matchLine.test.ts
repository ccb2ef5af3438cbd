import { expect, it } from 'vitest'
import { piecesOf } from './matchLine.ts'

it.each(['a', '"', '語', '😀', '\u0001'])(
  'cuts a long request of %j into pieces that fit a class’s message',
  character => {
    const text = character.repeat(40_000)
    const pieces = piecesOf(text).map(piece => JSON.stringify(piece))
    expect(Math.max(...pieces.map(piece => Buffer.byteLength(piece)))).toBeLessThanOrEqual(15_000)
    expect(pieces.map(piece => JSON.parse(Buffer.from(piece).toString())).join('')).toBe(text)
  }
)
