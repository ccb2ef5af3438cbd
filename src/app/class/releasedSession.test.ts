/** Checks that a tab of a class still reads what releases left in its `sessionStorage` and `localStorage`. */
import { readFileSync } from 'node:fs'
import { afterEach, expect, it, vi } from 'vitest'
import { fakeStorage } from '#app/testing/fakeStorage'
import { isNamedKey } from './joining/namedKeys.ts'
import { loadUnsaved } from './questions/unsavedText.ts'
import { BlocksAtEnd } from './student/blocksAtEnd.ts'
import { loadArrangedHalves } from './teacher/arrangedHalves.ts'

/** Fills a storage, and returns a function that gives an item as the release stored it. */
function restore(release, role, kind = 'session') {
  const items = JSON.parse(readFileSync(`vectors/released/${release}/browser/${role}-${kind}-storage.json`, 'utf8'))
  vi.stubGlobal(`${kind}Storage`, fakeStorage(new Map(Object.entries(items))))
  return name => JSON.parse(items[`quorumble.${name}`])
}

afterEach(() => vi.unstubAllGlobals())

it('restores the teacher’s drafts, with the questions from which they started', () => {
  const stored = restore('3deaa5f0', 'teacher')
  expect(loadUnsaved(false)).toEqual(stored('questions.new'))
  const { text, base } = stored('questions.edited')
  // The release stored `isAsked` too, but did not read it back.
  const questions = base.questions.map(({ isAsked: _isAsked, ...question }) => question)
  expect(loadUnsaved(true)).toEqual({ text, base: { revision: base.revision, questions } })
})

it('restores the halves that the teacher arranged', () => {
  const stored = restore('3deaa5f0', 'teacher')
  expect([...loadArrangedHalves()]).toEqual(stored('class.halves'))
})

it('restores a student’s count of blocks at the end of the class', () => {
  const stored = restore('3deaa5f0', 'student')
  expect(new BlocksAtEnd(sessionStorage).settle({ ...stored('class.blocksAtEnd'), blocks: 25 })).toBe(10)
})

it('knows that a student has entered her name, and how high her card was', { tags: 'slow' }, async () => {
  restore('6670d1e3', 'student')
  restore('6670d1e3', 'student', 'local')
  // These modules keep in memory what an earlier test has stored.
  vi.resetModules()
  const { getNamedRoom } = await import('#app/session/namedRoom.svelte.js')
  const { classCardSpace } = await import('./classCardSpace.svelte.ts')
  expect(getNamedRoom()).toBe('a321feb981218c9c483116abc4ee8c9e9209513d53e15730781434fe14c2b6ea')
  expect(isNamedKey(localStorage, '0dc3ebbed2e6fd0ac9676a0d5a75686f0315db5f2c18715c396030d1e0479856')).toBe(true)
  expect(classCardSpace.reserved).toBe(580)
})
