import { gunzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { ClassBoard, ClassUpdate } from '#shared/classroom/classroom'
import { updateParts } from '../classroom/updateParts.ts'
import { RELEASE_A177DE3B } from '../testing/released.ts'
import { bodyPart, gzipOf } from './compression.ts'
import type { BodyPart } from './compression.ts'

const gunzip = (parts: BodyPart[]): string => gunzipSync(Buffer.concat(gzipOf(parts))).toString()

it('joins parts of any size into one gzip stream', async () => {
  const text = fc.tuple(fc.string({ unit: 'grapheme' }), fc.constantFrom(1, 50, 400)).map(([unit, n]) => unit.repeat(n))
  await fc.assert(fc.property(fc.array(text), texts => gunzip(texts.map(bodyPart)) === texts.join('')))
  expect(gunzip([bodyPart('é'.repeat(300_000))])).toHaveLength(300_000)
})

it('forgets the parts that have not been sent for longest', () => {
  const textOf = (index: number) => String(index).padEnd(1000)
  const [kept, dropped] = [bodyPart(textOf(0)), bodyPart(textOf(1))]
  for (let index = 2; index < 100; index++) {
    bodyPart(textOf(index))
    expect(bodyPart(textOf(0))).toBe(kept)
  }
  expect(bodyPart(textOf(1))).not.toBe(dropped)
})

const { board } = JSON.parse(RELEASE_A177DE3B.text('http/api-class.json')) as { board: ClassBoard }
const excerptFor = (phone: number): ClassBoard => ({
  ...board,
  serial: phone,
  excerpt: { here: 300, asked: 300, awakeVotes: 32 },
  pupils: [{ ...board.pupils[0]!, name: `Student ${phone}` }]
})

it.each([
  ['a board', () => ({ ...board })],
  ['the excerpts of a board', excerptFor]
])('compresses %s once for 300 phones', (_, boardFor) => {
  const compressed = new Set<Buffer>()
  for (let phone = 0; phone < 300; phone++) {
    const update: ClassUpdate = {
      now: phone,
      board: boardFor(phone),
      signedCommand: null,
      token: `t${phone}`
    }
    const parts = updateParts(update)
    expect(JSON.parse(gunzip(parts))).toEqual(update)
    for (const { bytes, deflated } of parts) if (deflated.length < bytes.length) compressed.add(deflated)
  }
  expect(compressed.size).toBe(1)
})
