import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { StudioState } from './studioState.svelte.ts'
import { fakeStorage } from '#app/testing/fakeStorage'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

describe('StudioState', () => {
  it('starts with a picture based on the first template', () => {
    const { content } = new StudioState(fakeStorage())
    expect(content).toMatchObject({ format: 'picture', picture: { template: 1 } })
  })

  it('undoes and redoes all the changes from one user gesture as a single step', () => {
    const studio = new StudioState(fakeStorage())
    const before = studio.draft
    studio.addSticker(3)
    const index = studio.selected
    for (let i = 0; i < 10; i++) studio.nudge(index, { x: 5 })
    const after = studio.draft
    studio.undo()
    expect(studio.picture.layers[index]).toMatchObject({ kind: 'sticker', x: after.picture.layers[index]!.x - 50 })
    studio.undo()
    expect(studio.draft).toBe(before)
    expect(studio.canUndo).toBe(false)
    studio.redo()
    studio.redo()
    expect(studio.draft).toBe(after)
    expect(studio.canRedo).toBe(false)
  })

  it('undoes typed text one word at a time', () => {
    const studio = new StudioState(fakeStorage())
    const type = (text: string, put: (written: string) => void) => {
      for (let i = 1; i <= text.length; i++) put(text.slice(0, i))
    }
    type('one two three', caption => studio.change({ caption }, 'caption'))
    const steps = Array.from({ length: 3 }, () => (studio.undo(), studio.draft.caption))
    expect(steps).toEqual(['one two ', 'one ', ''])
    studio.addText()
    const index = studio.selected
    const before = studio.picture.layers[index]
    type('so be it', text => studio.changeLayer(index, { text }, `text ${index}`))
    studio.undo()
    expect(studio.picture.layers[index]).toMatchObject({ text: 'so be ' })
    studio.undo()
    studio.undo()
    expect(studio.picture.layers[index]).toEqual(before)
  })

  it('restores its draft after a reload, and starts a new one if the stored draft is damaged', () => {
    const storage = fakeStorage()
    const studio = new StudioState(storage)
    studio.change({ caption: 'gm' })
    studio.addText()
    vi.runAllTimers()
    expect(new StudioState(storage).draft).toEqual(studio.draft)
    for (const damaged of [
      '{',
      'null',
      '{"kind":"picture"}',
      JSON.stringify({ ...studio.draft, picture: { template: 1, ground: 0, layers: [{ kind: 'sticker' }] } })
    ]) {
      storage.setItem('quorumble.meme-draft', damaged)
      expect(new StudioState(storage).draft.caption).toBe('')
    }
  })

  it('keeps the user’s draft beyond a reload, however many remixes and fresh starts replace it', () => {
    const storage = fakeStorage()
    const visit = (act: (studio: StudioState) => void) => {
      const studio = new StudioState(storage)
      act(studio)
      studio.flush()
    }
    visit(studio => studio.change({ caption: 'mine' }))
    for (let count = 0; count < 200; count++)
      visit(studio => studio.remix({ format: 'text', text: 'theirs' }, `meme ${count}`, []))
    visit(studio => studio.change({ caption: 'my remix' }))
    visit(studio => studio.remix({ format: 'text', text: 'theirs' }, 'meme 199', []))
    expect(new StudioState(storage).draft.caption).toBe('my remix')
    visit(studio => studio.startOver())
    expect(new StudioState(storage).earlier.map(({ value }) => value.caption)).toEqual(['my remix', 'mine'])
  })

  it('starts a remix from the original meme’s content and references the original', () => {
    const studio = new StudioState(fakeStorage())
    studio.remix({ format: 'text', text: 'hello' }, 'ab'.repeat(32), ['fork'])
    expect(studio.memeDraft).toEqual({
      content: { format: 'text', text: 'hello' },
      caption: '',
      tags: ['fork'],
      targets: [],
      references: ['ab'.repeat(32)]
    })
  })
})

it('keeps the photo while the user visits another screen, but not for a remix', () => {
  const photo = { bitmap: {}, bytes: 1 }
  const storage = fakeStorage()
  new StudioState(storage).backdrop = photo
  const reopened = new StudioState(storage)
  expect(reopened.backdrop).toBe(photo)
  reopened.remix({ format: 'text', text: 'Theirs' }, 'ab', [])
  expect(reopened.backdrop).toBeNull()
})
