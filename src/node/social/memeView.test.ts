import { describe, expect, it } from 'vitest'
import { MAX_MEMES } from '#core/limits'
import { pageBelow } from './memeView.ts'

describe('a page of memes', () => {
  it('is empty in a room without memes', () => {
    expect(pageBelow(0, null, 3)).toEqual({ numbers: [], next: null })
  })

  it('runs from the newest meme to the oldest that the state still holds', () => {
    const total = MAX_MEMES + 100
    expect(pageBelow(total, null, 2)).toEqual({ numbers: [total - 1, total - 2], next: total - 2 })
    expect(pageBelow(total, 102, 3)).toEqual({ numbers: [101, 100], next: null })
  })
})
