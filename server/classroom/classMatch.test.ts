import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { serveClass, textOfFolder } from '../testing/servedClass.ts'

const WEEK_MS = 7 * 24 * 3_600_000

afterEach(() => void vi.useRealTimers())

/** Sends a request in pieces of this length. Returns the reply, or the code of the refusal. */
async function request(room, role: string, credential: string, body: object, pieceLength = 5000) {
  const text = JSON.stringify(body)
  const total = Math.ceil(text.length / pieceLength)
  for (let index = 0; ; index++) {
    const match = { upload: 'a', index, total, text: text.slice(index * pieceLength, (index + 1) * pieceLength) }
    const reply = await room.call('class', { role, credential, match })
    if (reply.status !== 200) return reply.code
    if (index === total - 1) return JSON.parse(reply.matchReply)
  }
}

const asTeacher = (room, body: object) => request(room, 'teacher', room.secret, body)
const step = (room, name: string) => room.teach({ kind: 'match', step: name })
const entryOf = (script: string) => ({ label: 'mine.js', program: { toml: '', script } })
const handIn = (room, { token }, script: string) =>
  request(room, 'student', token, { kind: 'hand-in', ...entryOf(script) })
const resultsFor = (room, role: string, credential = '') => request(room, role, credential, { kind: 'results' })

async function openMatch() {
  const room = await serveClass()
  const [ada, ben] = [await room.enter(5, 'Ada Quill'), await room.enter(6, 'Ben Ostrow')]
  await step(room, 'open')
  await handIn(room, ada, 'code of A')
  await handIn(room, ben, 'code of B')
  return { room, ada, ben }
}

async function close(room) {
  await step(room, 'close')
  return (await asTeacher(room, { kind: 'list' })).draw
}

function publish(room, { firstSeed, field }) {
  const ranking = field.map(({ name }, i) => ({ name, rank: i + 1, score: 2 - i }))
  const parts = field.map(({ name }, i) => ({ name, text: `part ${i}` }))
  return asTeacher(room, { kind: 'publish', firstSeed, ranking, results: { shared: 'shared', parts } })
}

it('keeps one entry for each student until the teacher closes them, and only then draws the seeds', async () => {
  const { room, ada } = await openMatch()
  const longest = '“'.repeat(32_768)
  expect(await handIn(room, ada, `${longest} `)).toBe('entry-too-long')
  expect(await handIn(room, ada, longest)).toBeNull()
  await asTeacher(room, { kind: 'tried', trials: [1, 2].map(entry => ({ entry, problem: 'broken' })) })
  expect((await ada.send()).ownEntry).toEqual({ label: 'mine.js', isTried: false })
  expect(await asTeacher(room, { kind: 'list' })).toMatchObject({
    entries: [{ name: 'Ben Ostrow', problem: 'broken' }, { name: 'Ada Quill' }],
    draw: null
  })
  const [kept] = await asTeacher(room, { kind: 'programs', entries: [1, 3] })
  expect(kept).toEqual({ entry: 3, program: { toml: '', script: longest } })

  const draw = await close(room)
  expect(JSON.stringify(draw)).not.toMatch(/Ada|Ben/)
  expect(await handIn(room, ada, 'late')).toBe('match-closed')
  expect(await close(room)).toEqual(draw)
})

it('gives code only to the teacher, and each student only their own part of the results', async () => {
  const { room, ada, ben } = await openMatch()
  for (const body of [{ kind: 'list' }, { kind: 'programs', entries: [1, 2] }, { kind: 'tried', trials: [] }]) {
    expect(await request(room, 'student', ada.token, body)).toBe('not-allowed')
    expect(await request(room, 'projector', '', body)).toBe('not-allowed')
    expect(await request(room, 'teacher', ada.token, body)).toBe('not-teacher')
  }
  await publish(room, await close(room))
  expect(JSON.stringify([await ben.send(), await room.call('class?wall')])).not.toContain('code of')

  const { projectorKey } = await room.teach()
  const readers = [
    ['teacher', room.secret],
    ['student', ben.token],
    ['projector', projectorKey],
    ['projector', '']
  ]
  const readAll = async () => {
    const rounds = await Promise.all(readers.map(([role, credential]) => resultsFor(room, role, credential)))
    return rounds.map(({ parts, typedNames }) =>
      String([parts.map(({ text }) => text), typedNames.map(pair => pair[1])].flat())
    )
  }
  const names = 'Ada Quill,Ben Ostrow'
  expect(await readAll()).toEqual([`part 0,part 1,${names}`, `part 1,${names}`, names, ''])
  await room.teach({ kind: 'order', namesHidden: true })
  expect(await readAll()).toEqual([`part 0,part 1,${names}`, 'part 1,Ben Ostrow', '', ''])
})

it('follows a student to a new key, and leaves out one who is removed', async () => {
  const { room, ada, ben } = await openMatch()
  const again = await room.enter(7, 'Ada')
  await room.teach({ kind: 'merge', who: again.publicKey, into: ada.publicKey })
  expect((await again.send()).ownEntry).toMatchObject({ label: 'mine.js' })
  await handIn(room, again, 'newer')
  await room.teach({ kind: 'remove', who: ben.publicKey })
  expect(await handIn(room, ben, 'removed')).toBe('unknown-pupil')
  expect((await close(room)).field).toMatchObject([{ entry: 3 }])
})

it('takes a hundred entries under distinct names, and refuses one more until the teacher withdraws one', async () => {
  const { room, ada } = await openMatch()
  const add = (name: string) => asTeacher(room, { kind: 'add', name, ...entryOf('') })
  await Promise.all(Array.from({ length: 96 }, (_, i) => add(`file ${i}`)))
  expect([await add('copier'), await add('copier 2'), await add('extra')]).toEqual([null, null, 'match-full'])
  expect([await add('copier'), await handIn(room, ada, 'newer')]).toEqual([null, null])
  await room.teach({ kind: 'withdraw', entry: 2 })
  expect(await add('extra')).toBeNull()
  const names = (await close(room)).field.map(({ name }) => name)
  expect([new Set(names).size, names.includes('copier')]).toEqual([100, false])
})

it('ignores results of a draw that was given up, and a second delivery', async () => {
  const { room } = await openMatch()
  const givenUp = await close(room)
  await step(room, 'open')
  const draw = await close(room)
  await publish(room, givenUp)
  expect((await room.teach()).board.match).toMatchObject({ phase: 'playing', round: 1 })
  await publish(room, draw)
  await publish(room, draw)
  expect((await step(room, 'open')).board.match).toMatchObject({ phase: 'open', round: 2, entries: 2 })
})

it('refuses a piece without its predecessor, and an upload past the limit', async () => {
  const { room, ada } = await openMatch()
  const match = { upload: 'b', index: 1, total: 2, text: '}' }
  expect((await room.call('class', { role: 'student', credential: ada.token, match })).code).toBe('upload-interrupted')
  expect(await handIn(room, ada, 'x'.repeat(300_000))).toBe('upload-too-large')
})

it('continues through restarts, and keeps the places of a past class but not its code', async () => {
  let { room } = await openMatch()
  const restart = async () => {
    await room.stop()
    room = await serveClass(room.data)
  }
  const draw = await close(room)
  await restart()
  expect((await asTeacher(room, { kind: 'list' })).draw).toEqual(draw)
  await publish(room, draw)
  await restart()
  const { token } = await room.enter(6, 'Ben Ostrow')
  expect((await resultsFor(room, 'student', token)).parts).toMatchObject([{ text: 'part 1' }])
  const { results } = await room.teach({ kind: 'results' })
  expect(results.rounds).toMatchObject([[{ rank: 1 }, { rank: 2, publicKey: results.students[1].publicKey }]])

  await room.stop()
  vi.useFakeTimers({ toFake: ['Date'], shouldAdvanceTime: true, now: Date.now() + WEEK_MS })
  await restart()
  const { board, past } = await room.teach()
  expect([board.match, past.classes]).toMatchObject([undefined, [{ rounds: 1 }]])
  expect((await room.teach({ kind: 'results', id: past.classes[0].id })).results).toEqual(results)
  await room.stop()
  expect(textOfFolder(room.data)).not.toMatch(/code of|part 1/)
})

it('keeps the teacher’s level through rounds and restarts, and has the entries tried on it', async () => {
  const { room, ada } = await openMatch()
  const tried = (level: number) => asTeacher(room, { kind: 'tried', level, trials: [{ entry: 1, problem: null }] })
  await tried(1)
  expect(await ada.send()).toMatchObject({ board: { match: { level: 1 } }, ownEntry: { isTried: true } })
  await room.teach({ kind: 'match', step: 'open', level: 2 })
  await tried(1)
  expect(await ada.send()).toMatchObject({ board: { match: { level: 2 } }, ownEntry: { isTried: false } })
  await tried(2)
  const draw = await close(room)
  expect(JSON.stringify([await ada.send(), await room.call('class?wall')])).not.toContain(String(draw.firstSeed))
  await publish(room, draw)
  await step(room, 'open')
  await room.stop()
  const next = await serveClass(room.data)
  expect(await asTeacher(next, { kind: 'list' })).toMatchObject({ level: 2, entries: [{ problem: null }, {}] })
})

it('does not take the stored match of another class, and names a damaged one', async () => {
  const { room } = await openMatch()
  await room.stop()
  const path = join(room.data, 'class-match.json')
  writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, 'utf8')), startedAt: 1 }))
  const next = await serveClass(room.data)
  const { board } = await next.teach()
  expect([board.match, board.pupils.length]).toEqual([undefined, 2])
  await next.stop()
  writeFileSync(path, '{')
  await expect(serveClass(room.data)).rejects.toThrow('class-match.json')
})
