import { afterEach, describe, expect, it, vi } from 'vitest'
import { fakeStorage } from '../../testing/fakeStorage.ts'
import { SavedDraft } from './savedDraft.svelte.ts'

const open = (storage: Storage) => {
  const draft = new SavedDraft(storage, 'draft', stored => (typeof stored === 'string' ? stored : null), '')
  draft.load()
  return draft
}
const earlierIn = (storage: Storage) => open(storage).history.versions.map(({ value }) => value)

afterEach(() => void vi.unstubAllGlobals())

describe('a saved draft', () => {
  it('keeps a change of another tab that it has missed', () => {
    const storage = fakeStorage()
    const [frozen, other] = [open(storage), open(storage)]
    other.save('theirs')
    for (const text of ['m', 'mine']) frozen.save(text)
    expect([open(storage).load(), earlierIn(storage)]).toEqual(['mine', ['theirs']])
  })

  it('keeps neither a blank draft nor an unedited copy', () => {
    const storage = fakeStorage()
    const draft = open(storage)
    draft.makeWayFor('first preset', '')
    draft.makeWayFor('second preset', 'first preset')
    expect(earlierIn(storage)).toEqual([])
  })

  it('outlives its screen in a full storage, asks before the page closes, and saves once there is room', () => {
    const listen = vi.fn<(type: string, listener: (event: object) => void) => void>()
    vi.stubGlobal('addEventListener', listen)
    const storage = fakeStorage()
    storage.isFull = true
    open(storage).save('mine')
    const reopened = open(storage)
    expect([reopened.load(), reopened.isSaved]).toEqual(['mine', false])
    const [type, listener] = listen.mock.calls[0]!
    const preventDefault = vi.fn()
    listener({ preventDefault })
    expect([type, preventDefault.mock.calls.length > 0]).toEqual(['beforeunload', true])
    storage.isFull = false
    reopened.save('mine again')
    expect([open(fakeStorage(storage.items)).load(), reopened.isSaved]).toEqual(['mine again', true])
  })

  it('is not overwritten while its earlier version does not fit', () => {
    const storage = fakeStorage()
    const draft = open(storage)
    draft.save('mine')
    const write = storage.setItem.bind(storage)
    storage.setItem = (key, value) => {
      if (key !== 'draft') throw new Error('QuotaExceededError')
      write(key, value)
    }
    draft.makeWayFor('preset', 'mine')
    draft.save('preset')
    expect([open(fakeStorage(storage.items)).load(), draft.isSaved]).toEqual(['mine', false])
    storage.setItem = write
    draft.save('preset, edited')
    expect([earlierIn(fakeStorage(storage.items)), draft.isSaved]).toEqual([['mine'], true])
  })

  it.each([
    [1, 20],
    [200_000, 3],
    [1_000_000, 1]
  ])('limits earlier versions of %i characters to the newest %i', (length, count) => {
    const storage = fakeStorage()
    for (const letter of 'abcdefghijklmnopqrstuvwxyz'.slice(-count - 1))
      open(storage).history.keep(letter.repeat(length))
    expect(earlierIn(storage).map(text => text[0])).toEqual('zyxwvutsrqponmlkjihg'.slice(0, count).split(''))
  })

  it.each(['{', '7', '{"versions":[null,{"value":1,"at":1},{"value":"x"}]}'])('ignores the history %s', stored => {
    expect(earlierIn(fakeStorage(new Map([['draft.earlier', stored]])))).toEqual([])
  })
})
