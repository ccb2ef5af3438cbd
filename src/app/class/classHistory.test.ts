import { readFileSync } from 'node:fs'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'

const RELEASED = new URL('../../../vectors/released/9675733/class/quorumble-class.json', import.meta.url)
const { board } = JSON.parse(readFileSync(RELEASED, 'utf8')).frames.findLast(each => each.board.pupils.length > 0)
const withCurrentNames = ({ woundTo, ...old }) => ({ ...old, rewoundTo: woundTo })
const frame = (at, networkId) => ({ at, board: { ...withCurrentNames(board), networkId } })
const LIVE = [frame(1000, 'live'), frame(2000, 'live')]

let ClassHistory

beforeEach(async () => {
  // The transport remembers whether the page has a server.
  vi.resetModules()
  ;({ ClassHistory } = await import('./classHistory.svelte.ts'))
  vi.stubGlobal('document', { baseURI: 'http://class.test/', querySelector: () => null })
  vi.stubGlobal('fetch', async () => Response.json(LIVE))
})
afterEach(() => vi.unstubAllGlobals())

it('keeps each frame once when requests overlap', async () => {
  const history = new ClassHistory()
  await Promise.all([history.fetch(), history.fetch()])
  expect(history.frames).toEqual(LIVE)
})

it('offers only the frames that a restarted host has, and still saves the earlier ones', async () => {
  const history = new ClassHistory()
  await history.fetch()
  const later = [frame(9000, 'live'), frame(10_000, 'live')]
  for (const reply of [later.slice(0, 1), later]) {
    vi.stubGlobal('fetch', async () => Response.json(reply))
    await history.fetch()
    expect(history.frames).toEqual(reply)
  }
  const reopened = new ClassHistory()
  await reopened.open(new File([history.toText()], 'class.json'))
  expect(reopened.frames).toEqual([...LIVE, ...later])
})

it('opens every frame of a released class under the current names of its fields', async () => {
  const text = readFileSync(RELEASED, 'utf8')
  const history = new ClassHistory()
  expect(await history.open(new File([text], 'class.json'))).toBe('opened')
  expect(history.frames).toEqual(
    JSON.parse(text).frames.map(each => ({ ...each, board: withCurrentNames(each.board) }))
  )
})

it('opens a class that release 0.10.0 saved around a split, for which its server had given up its seat', async () => {
  const half = { voters: 2, sharedHeight: 7, blocks: [], finals: 0, dropped: 0 }
  const times = { hit: 0, finals: 0, lastedMs: 9000, usualMs: 2000, longestMs: 9000, afterMs: 1000, convicted: 0 }
  const outcome = { ...times, name: 'split', halves: [half, half], anchor: 'handed-over', voters: 4, needed: 3 }
  const changes = [
    { anchor: 'seated', handoverVotes: 1, handover: 'leaving' },
    { anchor: 'handed-over', outcome }
  ]
  const frames = changes.map((change, at) => ({ at, board: { ...frame(at, 'saved').board, ...change } }))
  const file = new File([JSON.stringify({ format: 'quorumble-class', version: 2, packedFrames: frames })], 'class.json')
  const history = new ClassHistory()
  expect(await history.open(file)).toBe('opened')
  expect(history.frames).toEqual(frames)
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

const hallFrames = (count: number) =>
  Array.from({ length: count }, (_, second) => {
    const pupils = Array.from({ length: 300 }, (_each, i) => ({
      ...board.pupils[0],
      publicKey: `key ${i}`,
      answered: i < second
    }))
    return { at: 1000 * second, board: { ...frame(0, 'hall').board, pupils: pupils.toSpliced(7 * second, 1) } }
  })

it('saves a class of 300 without repeating its students, and opens it unchanged', async () => {
  const [history, reopened, frames] = [new ClassHistory(), new ClassHistory(), hallFrames(20)]
  history.frames = frames
  expect(history.toText().length).toBeLessThan(JSON.stringify(frames).length / 8)
  expect(await reopened.open(new File([history.toText()], 'class.json'))).toBe('opened')
  expect(reopened.frames).toEqual(frames)
})

it('refuses a packed frame that refers to students who do not exist', async () => {
  const [first, second] = hallFrames(2)
  const packedFrames = [first, { ...second, unchanged: [{ from: 200, to: 0, count: 200 }] }]
  const file = new File([JSON.stringify({ format: 'quorumble-class', packedFrames })], 'class.json')
  expect(await new ClassHistory().open(file)).toBe('not-a-class')
})

it('lists the experiments that have ended, also if one follows another at once', () => {
  const [split, out, lie] = ['split', 'out', 'lie'].map((name, since) => ({ name, since }))
  const history = new ClassHistory()
  history.frames = [null, split, split, out, null, lie, lie].map((experiment, at) => ({ at, board: { experiment } }))
  expect(history.experiments).toEqual([
    { name: 'split', from: 1, to: 2 },
    { name: 'out', from: 3, to: 3 }
  ])
})
