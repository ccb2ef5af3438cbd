/** Checks that a tab of a class still reads what release 3deaa5f0 left in its `sessionStorage`. */
import { readFileSync } from 'node:fs'
import { afterEach, expect, it, vi } from 'vitest'
import { fakeStorage } from '#app/testing/fakeStorage'
import { loadUnsaved } from './questions/unsavedText'
import { BlocksAtEnd } from './student/blocksAtEnd'
import { loadArrangedHalves } from './teacher/arrangedHalves'

/** Fills `sessionStorage`, and returns a function that gives an item as the release stored it. */
function restoreSession(role) {
  const items = JSON.parse(readFileSync(`vectors/released/3deaa5f0/browser/${role}-session-storage.json`, 'utf8'))
  vi.stubGlobal('sessionStorage', fakeStorage())
  for (const [key, value] of Object.entries(items)) sessionStorage.setItem(key, value)
  return name => JSON.parse(items[`quorumble.${name}`])
}

afterEach(() => vi.unstubAllGlobals())

it('restores the teacher’s drafts, with the questions from which they started', () => {
  const stored = restoreSession('teacher')
  expect(loadUnsaved(false)).toEqual(stored('questions.new'))
  const { text, base } = stored('questions.edited')
  // The release stored `isAsked` too, but did not read it back.
  const questions = base.questions.map(({ isAsked: _isAsked, ...question }) => question)
  expect(loadUnsaved(true)).toEqual({ text, base: { revision: base.revision, questions } })
})

it('restores the halves that the teacher arranged', () => {
  const stored = restoreSession('teacher')
  expect([...loadArrangedHalves()]).toEqual(stored('class.halves'))
})

it('restores a student’s count of blocks at the end of the class', () => {
  const stored = restoreSession('student')
  expect(new BlocksAtEnd(sessionStorage).settle({ ...stored('class.blocksAtEnd'), blocks: 25 })).toBe(10)
})
