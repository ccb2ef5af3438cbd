import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { serveClass, textOfFolder } from '../testing/servedClass.ts'

const MINUTE_MS = 60_000
const WEEK_MS = 7 * 24 * 60 * MINUTE_MS
const QUORUM = { text: 'How many of 7 votes are a quorum?', options: ['Four', 'Five'], correct: 1 }
const POLL = { text: 'Tea?', options: ['Yes', 'No'], correct: null }

afterEach(() => void vi.useRealTimers())

async function restart(room, stoppedMs: number, ...args: string[]) {
  await room.stop()
  const later = Date.now() + stoppedMs
  vi.useFakeTimers({ toFake: ['Date'], shouldAdvanceTime: true, now: later })
  return serveClass(room.data, ...args)
}

/** Asks a question, which these students answer with 0, 1 and so on. */
async function ask(room, question, ...students) {
  const { board } = await room.teach({ kind: 'ask', ...question })
  for (const [option, student] of students.entries())
    await student.send({ do: { kind: 'answer', question: board.question.id, option } })
}

const resultsOf = async (room, id?: string) => (await room.teach({ kind: 'results', id })).results
const pastOf = async room => (await room.teach()).past.classes

async function holdClass() {
  const room = await serveClass()
  await room.teach({ kind: 'save', upload: 'a', from: 0, total: 2, questions: [POLL, QUORUM] })
  const students = [await room.enter(5, 'Ada Quill'), await room.enter(6, 'Ben Ostrow')]
  await ask(room, { ...POLL, text: 'Will it halt?', about: 'split' }, students[1])
  await ask(room, QUORUM, ...students)
  const results = await resultsOf(room)
  expect(results.questions).toMatchObject([{ isPrediction: true }, { number: 2, answers: { length: 2 } }])
  return { room, results }
}

it('has the results of two classes whole, although the server was stopped for a week after each', async () => {
  const first = await holdClass()
  let room = await restart(first.room, WEEK_MS)
  expect((await room.teach()).board).toMatchObject({ pupils: [], question: null })
  await room.teach({ kind: 'next' })
  await ask(room, POLL, await room.enter(7, 'Cleo Vance'))
  const second = await resultsOf(room)
  expect(second).toMatchObject({ students: [{ name: 'Cleo Vance' }], questions: [{ number: 1 }] })

  room = await restart(room, WEEK_MS)
  const past = await pastOf(room)
  expect(past).toMatchObject([
    { students: 1, questions: 1 },
    { students: 2, questions: 2 }
  ])
  expect(past[0].startedAt - past[1].startedAt).toBeGreaterThanOrEqual(WEEK_MS)
  expect([await resultsOf(room, past[1].id), await resultsOf(room, past[0].id)]).toEqual([first.results, second])
})

it('continues a class after a long break, which only its teacher can end', async () => {
  const before = await holdClass()
  const room = await restart(before.room, 90 * MINUTE_MS)
  expect((await room.call('class?wall')).board).toBeNull()
  expect([await resultsOf(room), await pastOf(room)]).toEqual([before.results, []])
  expect((await (await room.enter(6, 'Ben Ostrow')).send()).answer).toMatchObject({ option: 1 })
})

it.each([
  ['“New group”', async room => (await room.teach({ kind: 'next' }), room)],
  ['--new-network', room => restart(room, 0, '--new-network')]
])('keeps a class after %s, and deletes every name of it on request', async (_, leave) => {
  const before = await holdClass()
  const room = await leave(before.room)
  const [{ id }, ...others] = await pastOf(room)
  expect([await resultsOf(room, id), others, (await resultsOf(room)).questions]).toEqual([before.results, [], []])
  expect((await room.teach({ kind: 'delete', id })).past.classes).toEqual([])
  await room.stop()
  expect(textOfFolder(room.data)).not.toMatch(/Quill|Ostrow/)
})

it('starts the group’s next lesson when the teacher returns after the end and a break', async () => {
  const before = await holdClass()
  await before.room.teach({ kind: 'end' })
  const room = await restart(before.room, 35 * MINUTE_MS)
  const { board, group, past } = await room.teach()
  expect([board.pupils, board.isOver, await resultsOf(room, past.classes[0].id)]).toEqual([[], false, before.results])
  expect(group.students).toMatchObject([
    { name: 'Ada Quill', isAbsent: true },
    { name: 'Ben Ostrow', isAbsent: true }
  ])
})

it('lists a class once if the server crashed between its two writes', async () => {
  const before = await holdClass()
  await before.room.stop()
  const path = join(before.room.data, 'class.json')
  const replaced = readFileSync(path)
  const first = await restart(before.room, WEEK_MS)
  await first.teach()
  await first.stop()
  writeFileSync(path, replaced)
  expect(await pastOf(await restart(first, 0))).toHaveLength(1)
})

it('keeps no names of a class in which nobody has answered', async () => {
  const room = await serveClass()
  await room.enter(5, 'Ada Quill')
  await room.teach({ kind: 'next' })
  expect(await pastOf(room)).toEqual([])
  await room.stop()
  expect(textOfFolder(room.data)).not.toContain('Quill')
})
