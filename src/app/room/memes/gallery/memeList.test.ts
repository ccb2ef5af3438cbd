import { expect, it } from 'vitest'
import type { MemePage, MemeView } from '#shared/social/memes'
import { continuationOf, unlistedOf, updatedInPlace } from './memeList.ts'

const meme = (number: number, id = `meme ${number}`) => ({ id, number, final: false }) as MemeView
const pageOf = (...memes: MemeView[]) => ({ memes }) as MemePage
const listed = [meme(2), meme(1), meme(0)]

it('keeps every meme in its place when a rival block gives its number to another', () => {
  const finalised = { ...meme(1), final: true }
  const page = pageOf(meme(3), meme(2, 'rival'), finalised)
  expect(updatedInPlace(listed, page)).toEqual([meme(2), finalised, meme(0)])
  expect(unlistedOf(listed, page)).toEqual([meme(3), meme(2, 'rival')])
})

it('keeps older memes only if they follow the newest page without a gap', () => {
  expect(continuationOf(listed, pageOf(meme(3), meme(2)))).toEqual([meme(1), meme(0)])
  expect(continuationOf(listed, pageOf(meme(4), meme(3)))).toEqual(listed)
  expect(continuationOf(listed, pageOf(meme(5), meme(4)))).toEqual([])
})
