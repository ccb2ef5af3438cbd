/** A group over many lessons: who keeps a place, what the term's results hold, and what the teacher can delete. */
import { beforeEach, describe, expect, it } from 'vitest'
import { MAX_FORMER_KEYS } from '#classHost/formerKeys'
import { ASLEEP_AFTER_MS } from '#classHost/roster'
import { HostedClass, keyOf } from '../testing/hostedClass.ts'

const WEEK_MS = 7 * 24 * 3_600_000
const [ADA, BEN, NEW, NEWER] = [2, 3, 4, 5]
const [FIRST_ROOM, SECOND_ROOM] = [new HostedClass().node.networkId, 'b'.repeat(64)]
const NO_CODE = { code: '' }
let room, greet, send, teach

function enterRoom(networkId: string) {
  const status = { ...room.node.status(), networkId }
  Object.assign(room.node, { networkId, status: () => status })
}

/** Asks a question, whose correct answer is the second. */
async function ask(text: string, answers: Record<number, number>) {
  const question = (await teach({ kind: 'ask', text, options: ['a', 'b', 'c'], correct: 1 })).board.question.id
  for (const [student, option] of Object.entries(answers))
    await send(Number(student), { kind: 'answer', question, option })
}

async function nextWeek() {
  await teach({ kind: 'end' })
  room.now += WEEK_MS
  room.restart()
  await teach()
}

/** Returns each student's answers in the term by name, with a dash for none, and a space for each lesson missed. */
async function termRows(id?: string) {
  const { lessons, students } = (await teach({ kind: 'term', id })).term
  const answersIn = ({ questions, students: attended }, key: string) => {
    const row = attended.findIndex(({ publicKey }) => publicKey === key)
    return row < 0 ? ' ' : questions.map(({ choices }) => choices[row] ?? '-').join('')
  }
  return Object.fromEntries(
    students.map(({ name, publicKey }) => [name, lessons.map(each => answersIn(each, publicKey)).join('|')])
  )
}

const withCookie = (student: number) => ({ ...NO_CODE, usesCookie: true, cookieKey: keyOf(student) })
const storedText = () => Object.values(room.file.texts).join()
const ownResults = (student: number) => room.call({ kind: 'own-results', token: '' }, keyOf(student))

beforeEach(async () => {
  room = new HostedClass({ next: async () => enterRoom(SECOND_ROOM) })
  ;({ greet, send, teach } = room)
  await teach()
  await greet(ADA, 'Ada Quill')
  await greet(BEN, 'Ben Ostrow')
  await ask('First?', { [ADA]: 1, [BEN]: 0 })
})

describe('next week', () => {
  it('lists only those who have come, and needs neither the code nor the name of them', async () => {
    await teach({ kind: 'close' })
    await teach({ kind: 'replace-code' })
    await nextWeek()
    expect((await teach()).board).toMatchObject({ pupils: [], question: null, isOver: false, isClosed: true })
    expect((await greet(ADA, 'Moth-7', NO_CODE)).board.pupils).toMatchObject([{ name: 'Ada Quill' }])
    await ask('Second?', { [ADA]: 2 })
    expect(await termRows()).toEqual({ 'Ada Quill': '1|2', 'Ben Ostrow': '0| ' })
    expect((await teach()).group.students.map(({ isAbsent }) => isAbsent)).toEqual([false, true])
  })

  it('starts on request, but only after the end', async () => {
    expect((await teach({ kind: 'lesson' })).code).toBe('not-over')
    await teach({ kind: 'end' })
    const { board, invitation, past } = await teach({ kind: 'lesson' })
    expect([board.isOver, past.classes.length, (await send(ADA)).code]).toEqual([false, 1, 'unknown-pupil'])
    room.restart()
    expect((await teach()).invitation).toEqual(invitation)
  })

  it('starts by itself on a laptop that has only slept', async () => {
    room.poll()
    room.now += WEEK_MS
    await teach()
    await greet(ADA)
    await ask('Second?', { [ADA]: 2 })
    expect(await termRows()).toEqual({ 'Ada Quill': '1|2', 'Ben Ostrow': '0| ' })
  })

  it('starts by itself if the screen of an ended lesson stays open', async () => {
    await teach({ kind: 'end' })
    const hours = []
    for (let minute = 0; minute < 13 * 60; minute++, room.now += 60_000) {
      room.poll()
      if (minute % 20 === 0 && (await teach()).board.isOver) hours.push(Math.floor(minute / 60))
    }
    expect([hours.at(-1), (await teach()).past.classes.length]).toEqual([11, 1])
  })

  it.each([false, true])('undoes a wrong merge whole, with a restart between: %s', async restarts => {
    await nextWeek()
    await greet(ADA)
    await greet(NEW, undefined, withCookie(BEN))
    await ask('Second?', { [ADA]: 1, [NEW]: 2 })
    const before = [await termRows(), (await teach()).group.students]
    await teach({ kind: 'merge', who: keyOf(NEW), into: keyOf(ADA) })
    if (restarts) room.restart()
    await teach({ kind: 'separate', who: keyOf(NEW) })
    expect([await termRows(), (await teach()).group.students]).toEqual(before)
    await nextWeek()
    expect(await termRows()).toEqual({ 'Ada Quill': '1|1', 'Ben Ostrow': '0|2' })
  })

  it('keeps a refusal, but not the refused name', async () => {
    await teach({ kind: 'close' })
    await greet(NEW, 'Cleo Marsh', { isReturning: true })
    await teach({ kind: 'refuse', who: [keyOf(NEW)] })
    await nextWeek()
    expect(storedText()).not.toContain('Marsh')
    expect((await greet(NEW, 'Cleo Marsh', { isReturning: true })).code).toBe('return-refused')
  })

  it('keeps hidden memes hidden, and a removed student removed, with all that they had', async () => {
    await teach({ kind: 'hide', meme: keyOf(9) })
    await teach({ kind: 'remove', who: keyOf(BEN) })
    await nextWeek()
    expect((await greet(BEN, 'Ben')).board).toMatchObject({ pupils: [], hidden: [keyOf(9)] })
    expect([await termRows(), (await teach()).past.classes[0].students]).toEqual([{ 'Ada Quill': '1' }, 1])
    await teach({ kind: 'remove', who: keyOf(BEN), back: true })
    expect([await termRows(), (await teach()).past.classes[0].students]).toEqual([
      { 'Ada Quill': '1', 'Ben Ostrow': '0' },
      2
    ])
  })

  it('still has a request that waits, whose approval joins both rows of the term until it is undone', async () => {
    await greet(NEW, 'ada quill', { isReturning: true })
    await ask('Second?', { [NEW]: 2 })
    await nextWeek()
    expect((await teach()).returns).toMatchObject([{ publicKey: keyOf(NEW), places: [keyOf(ADA)] }])
    await teach({ kind: 'approve', returns: [{ who: keyOf(NEW), into: keyOf(ADA) }] })
    expect(await termRows()).toEqual({ 'Ada Quill': '12', 'Ben Ostrow': '0-' })
    await teach({ kind: 'separate', who: keyOf(NEW) })
    expect(Object.values(await termRows()).toSorted()).toEqual(['-2', '0-', '1-'])
  })

  it('takes an approved device back without a tap, until the teacher forgets it', async () => {
    await greet(NEW, 'Ada Quill', { isReturning: true })
    await teach({ kind: 'approve', returns: [{ who: keyOf(NEW), into: keyOf(ADA) }] })
    await nextWeek()
    await nextWeek()
    expect((await greet(ADA, undefined, NO_CODE)).board.pupils).toMatchObject([{ name: 'Ada Quill' }])
    await nextWeek()
    expect((await teach()).group.students).toContainEqual(expect.objectContaining({ name: 'Ada Quill', formerKeys: 1 }))
    await teach({ kind: 'forget-keys', who: keyOf(ADA) })
    expect([(await greet(NEW, undefined, NO_CODE)).code, (await ownResults(NEW)).status]).toEqual(['needs-code', 403])
    expect(await termRows()).toEqual({ 'Ada Quill': '1', 'Ben Ostrow': '0' })
  })
})

describe('a browser that has lost its key', () => {
  it('gets its place through the cookie, even in a closed class', async () => {
    await teach({ kind: 'close' })
    await nextWeek()
    const { arrival } = await room.call({ kind: 'arrival', code: '' }, keyOf(ADA))
    expect(arrival).toEqual({ code: 'missing', student: { name: 'Ada Quill', isPresent: false } })
    expect((await greet(NEW, undefined, withCookie(ADA))).board.pupils).toMatchObject([
      { name: 'Ada Quill', publicKey: keyOf(NEW), isSameDevice: true }
    ])
  })

  it('takes the place from no other tab, and from no removed student', async () => {
    expect((await greet(NEW, 'Eve', withCookie(ADA))).code).toBe('place-in-use')
    room.now += ASLEEP_AFTER_MS + 1
    expect((await greet(NEW, 'Eve', { ...withCookie(ADA), usesCookie: false })).code).toBe('needs-code')
    await teach({ kind: 'remove', who: keyOf(ADA) })
    expect((await greet(NEW, 'Eve', withCookie(ADA))).code).toBe('needs-code')
    expect((await room.call({ kind: 'arrival', code: '' }, keyOf(ADA))).arrival).toEqual({ code: 'missing' })
  })

  it('can lose it every week for longer than the roster remembers keys', { tags: 'slow' }, async () => {
    const weeks = MAX_FORMER_KEYS + 5
    for (let week = 0, key = ADA; week < weeks; key = 100 + week++) {
      await nextWeek()
      await greet(100 + week, undefined, withCookie(key))
      await ask('Again?', { [100 + week]: 1 })
    }
    expect((await termRows())['Ada Quill'].split('|')).toEqual(Array(weeks + 1).fill('1'))
    expect(JSON.parse(room.file.texts.class).class.formerKeys[0][1]).toHaveLength(MAX_FORMER_KEYS)
  })
})

describe('a student’s own results', () => {
  it('have only that student’s answers, and no lesson that can still continue', async () => {
    expect((await ownResults(BEN)).ownResults).toEqual([])
    await nextWeek()
    await greet(ADA)
    await ask('Second?', { [ADA]: 2 })
    const first = { questions: [{ text: 'First?', options: ['a', 'b', 'c'], chosen: 1, correct: 1 }], rounds: [] }
    const own = await room.call({ kind: 'own-results', token: room.tokens.get(ADA) })
    expect(own.ownResults).toMatchObject([first])
    expect(JSON.stringify(own)).not.toMatch(/Ostrow|Second/)
    await teach({ kind: 'end' })
    expect((await ownResults(ADA)).ownResults).toMatchObject([{ questions: [{ text: 'Second?', chosen: 2 }] }, first])
    expect((await ownResults(BEN)).ownResults).toMatchObject([{ questions: [{ text: 'First?', chosen: 0 }] }])
  })

  it('can be read between lessons, which opens none', async () => {
    room.now += 3_600_000
    room.restart()
    expect((await ownResults(ADA)).ownResults, 'during a break').toEqual([])
    room.now += WEEK_MS
    expect((await ownResults(ADA)).ownResults).toHaveLength(1)
    expect([(await room.call({ kind: 'board', since: 0 })).board, room.file.writes]).toEqual([null, 0])
  })
})

describe('a student whom the teacher erases', () => {
  const handIn = (student: number, script: string) => {
    const text = JSON.stringify({ kind: 'hand-in', label: 'mine.js', program: { toml: '', script } })
    return room.post({
      role: 'student',
      credential: room.tokens.get(student),
      match: { upload: 'a', index: 0, total: 1, text }
    })
  }

  it('is in no document, under any key', async () => {
    await nextWeek()
    await greet(NEW, undefined, withCookie(ADA))
    await greet(NEWER, 'Ada Quill', { isReturning: true })
    await teach({ kind: 'approve', returns: [{ who: keyOf(NEWER), into: keyOf(NEW) }] })
    await greet(BEN)
    await ask('Second?', { [NEWER]: 2, [BEN]: 1 })
    await teach({ kind: 'reveal' })
    await teach({ kind: 'match', step: 'open' })
    await handIn(NEWER, 'code by Quill')
    await teach({ kind: 'close' })
    await greet(6, 'Ada Quill', { isReturning: true })
    expect(storedText()).toContain('code by Quill')

    await teach({ kind: 'erase', who: keyOf(NEWER) })
    for (const trace of ['Quill', ...[ADA, NEW, NEWER].map(keyOf)]) expect(storedText()).not.toContain(trace)
    expect(await termRows()).toEqual({ 'Ben Ostrow': '0|1' })
    for (const device of [ADA, NEW, NEWER, 6]) expect((await greet(device, 'Ada Quill')).code).toBe('place-erased')
  })

  it('does not return with the results of a round that was being played', async () => {
    const askMatch = async (request: object) => {
      const match = { upload: 'a', index: 0, total: 1, text: JSON.stringify(request) }
      return JSON.parse((await room.post({ role: 'teacher', credential: 'secret', match })).matchReply)
    }
    await teach({ kind: 'reveal' })
    await teach({ kind: 'match', step: 'open' })
    await handIn(ADA, 'code by Quill')
    await teach({ kind: 'match', step: 'close' })
    const { field, firstSeed } = (await askMatch({ kind: 'list' })).draw
    await teach({ kind: 'erase', who: keyOf(ADA) })
    const parts = [{ name: field[0].name, text: 'code by Quill' }]
    await askMatch({ kind: 'publish', firstSeed, ranking: [], results: { shared: '', parts } })
    room.poll()
    expect([(await teach()).board.match.phase, storedText().includes('Quill')]).toEqual(['replay', false])
  })

  it('is gone although another screen starts the next lesson meanwhile', async () => {
    await teach({ kind: 'end' })
    room.host.init.eraseOffers = () => teach({ kind: 'lesson' }).then(() => null)
    expect((await teach({ kind: 'erase', who: keyOf(ADA) })).status).toBe(200)
    expect(storedText()).not.toContain('Quill')
  })

  it('is told once, so that an open page does not join again under the name', async () => {
    await teach({ kind: 'erase', who: keyOf(ADA) })
    expect([(await send(ADA)).code, (await greet(ADA, 'Ada Quill')).code]).toEqual(['unknown-pupil', 'place-erased'])
    expect([(await greet(ADA, 'Ada', NO_CODE)).code, (await ownResults(ADA)).status]).toEqual(['needs-code', 403])
    await greet(ADA, 'Ada')
    expect(await termRows()).toEqual({ Ada: '-', 'Ben Ostrow': '0' })
  })

  it('can belong to an earlier group', async () => {
    await teach({ kind: 'close' })
    await greet(NEW, 'Ada Quill', { isReturning: true })
    const [{ id }] = (await teach({ kind: 'next' })).past.classes
    await teach({ kind: 'erase', who: keyOf(ADA) })
    expect([await termRows(id), storedText().includes('Quill')]).toEqual([{ 'Ben Ostrow': '0' }, false])
  })
})

it('gives a new room a new group and code, and a reopened room its own again', async () => {
  const firstCode = room.code
  const { group, invitation, past } = await teach({ kind: 'next' })
  expect([group.students, invitation.code === firstCode, await termRows()]).toEqual([[], false, {}])
  expect((await greet(ADA, 'Ada', { code: firstCode })).code).toBe('wrong-code')
  expect(await termRows(past.classes[0].id)).toEqual({ 'Ada Quill': '1', 'Ben Ostrow': '0' })

  enterRoom(FIRST_ROOM)
  room.restart()
  expect((await teach()).invitation.code).toBe(firstCode)
  expect((await greet(ADA, undefined, NO_CODE)).board.pupils).toMatchObject([{ name: 'Ada Quill' }])
  await teach({ kind: 'rename', who: keyOf(ADA), name: 'Ada' })
  expect(storedText()).not.toContain('Quill')
})

it('carries no student into a new room if the projector asks while the room is being replaced', async () => {
  room.host.init.next = async () => {
    await room.call({ kind: 'projector', since: 0, key: 'projector' })
    enterRoom(SECOND_ROOM)
    room.poll()
  }
  const { group, past } = await teach({ kind: 'next' })
  expect([group.students, past.classes.length]).toEqual([[], 1])
})
