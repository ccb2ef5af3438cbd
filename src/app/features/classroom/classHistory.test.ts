import { readFileSync } from 'node:fs'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'

const RELEASED = new URL('../../../../vectors/released/9675733/class/quorumble-class.json', import.meta.url)
const { board } = JSON.parse(readFileSync(RELEASED, 'utf8')).frames.findLast(each => each.board.pupils.length > 0)
const withCurrentNames = old => ({ ...old, joinCode: old.letters, rewoundTo: old.woundTo })
const frame = (at, networkId) => ({ at, board: { ...withCurrentNames(board), networkId } })
const LIVE = [frame(1000, 'live'), frame(2000, 'live')]

let ClassHistory

beforeEach(async () => {
  // The transport remembers whether the page has a server.
  vi.resetModules()
  ;({ ClassHistory } = await import('./classHistory.svelte'))
  vi.stubGlobal('document', { baseURI: 'http://class.test/', querySelector: () => null })
  vi.stubGlobal('fetch', async () => Response.json(LIVE))
})
afterEach(() => vi.unstubAllGlobals())

it('keeps each frame once when requests overlap', async () => {
  const history = new ClassHistory()
  await Promise.all([history.fetch(), history.fetch()])
  expect(history.frames).toEqual(LIVE)
})

it('opens every frame of a released class unchanged, and adds the current names of its fields', async () => {
  const text = readFileSync(RELEASED, 'utf8')
  const history = new ClassHistory()
  expect(await history.open(new File([text], 'class.json'))).toBe('opened')
  expect(history.frames).toEqual(
    JSON.parse(text).frames.map(each => ({ ...each, board: withCurrentNames(each.board) }))
  )
})

it('does not replace an opened file with the class that is running on the server', async () => {
  const history = new ClassHistory()
  const frames = [frame(5, 'saved')]
  await history.open(new File([JSON.stringify({ format: 'quorumble-class', frames })], 'class.json'))
  await history.fetch()
  expect(history.frames).toEqual(frames)
})

const SAVED = [{ at: 5, board: { ...frame(5, 'saved').board, pupils: [{ ...board.pupils[0], name: 'Zoë' }] } }]
const SAVED_TEXT = JSON.stringify({ format: 'quorumble-class', frames: SAVED })

it.each([
  ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${SAVED_TEXT}`)],
  ['UTF-16', Buffer.from(`\uFEFF${SAVED_TEXT}\r\n`, 'utf16le')]
])('reads the names in a class that was saved as %s', async (_, bytes) => {
  const history = new ClassHistory()
  expect(await history.open(new File([bytes], 'class.json'))).toBe('opened')
  expect(history.frames).toEqual(SAVED)
})

it.each([
  ['a class in a legacy code page', Buffer.from(SAVED_TEXT, 'latin1'), 'not-unicode'],
  ['a picture', Buffer.from([0x89, 0x50, 0x4e, 0x47]), 'not-a-class'],
  ['a class with a student that is null', SAVED_TEXT.replace('"pupils":[', '"pupils":[null,'), 'not-a-class'],
  ['a class without frames', '{"format":"quorumble-class","frames":[]}', 'not-a-class']
])('refuses %s, and keeps the frames that it has', async (_, bytes, outcome) => {
  const history = new ClassHistory()
  await history.fetch()
  expect(await history.open(new File([bytes], 'class.json'))).toBe(outcome)
  expect(history.frames).toEqual(LIVE)
})
