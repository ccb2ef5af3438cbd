/** A class replies to a change only once it is stored. classKill.test.ts shows the same with a real process and disk. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { beforeEach, expect, it } from 'vitest'
import { HostedClass, keyOf } from '../testing/hostedClass.ts'

const [ADA, BEN, NEW] = [2, 3, 4]
let room, question

const answer = (student: number, option: number) => room.send(student, { kind: 'answer', question, option })
const askMatch = (role: string, credential: string, request: object) =>
  room.post({ role, credential, match: { upload: 'a', index: 0, total: 1, text: JSON.stringify(request) } })
const PROGRAM = { label: 'a.js', program: { toml: '', script: '' } }

const CHANGES = {
  'an answer': () => answer(ADA, 1),
  'a name': () => room.send(ADA, { kind: 'name', name: 'Ada B' }),
  'a hand-in': () => askMatch('student', room.tokens.get(ADA), { kind: 'hand-in', ...PROGRAM }),
  'the teacher’s entry': () => askMatch('teacher', 'secret', { kind: 'add', name: 'mine', ...PROGRAM }),
  'the teacher’s approval': () => room.teach({ kind: 'approve', returns: [{ who: keyOf(NEW), into: keyOf(BEN) }] }),
  'a student’s approval': () => room.send(BEN, { kind: 'vouch', who: keyOf(NEW), isOwn: true }),
  'a command': () => room.teach({ kind: 'order', namesHidden: true }),
  'a new code': () => room.teach({ kind: 'replace-code' }),
  'an erasure': () => room.teach({ kind: 'erase', who: keyOf(ADA) })
}

/** Makes the next writes wait. Returns a function that lets them continue. */
function holdWrites() {
  const { promise, resolve } = Promise.withResolvers()
  room.file.beforeWrite = () => promise
  return resolve
}

beforeEach(async () => {
  room = new HostedClass()
  await room.teach({ kind: 'match', step: 'open' })
  await room.greet(ADA, 'Ada')
  await room.greet(BEN, 'Ben')
  await room.greet(NEW, 'Ben', { isReturning: true })
  question = (await room.teach({ kind: 'ask', text: 'Which?', options: ['a', 'b'] })).board.question.id
})

it.each(Object.keys(CHANGES))('replies to %s only after its write', async name => {
  const before = { ...room.file.texts }
  const release = holdWrites()
  const reply = CHANGES[name]()
  expect(await Promise.race([reply, nextTurn('waiting')])).toBe('waiting')
  release()
  await reply
  expect(room.file.texts).not.toEqual(before)
})

it.each(Object.keys(CHANGES))('does not acknowledge %s on a full disk', async name => {
  room.file.beforeWrite = () => Promise.reject(new Error('The disk is full.'))
  expect(await CHANGES[name]()).toMatchObject({ status: 507, code: 'not-stored' })
})

it('lets the changes that arrive during one write share the next', async () => {
  const release = holdWrites()
  room.file.writes = 0
  const replies = [answer(ADA, 0)]
  await nextTurn()
  replies.push(answer(BEN, 1), answer(NEW, 1), room.teach({ kind: 'reveal' }))
  release()
  await Promise.all(replies)
  expect(room.file.writes).toBe(2)
  room.restart()
  expect((await room.teach()).board.question.counts).toEqual([1, 2])
})

it('gives no other request a receipt for an answer that is still being written', async () => {
  const release = holdWrites()
  const reply = answer(ADA, 1)
  expect(await room.send(ADA)).toMatchObject({ status: 200, answer: undefined })
  release()
  expect([(await reply).answer.option, (await room.send(ADA)).answer.option]).toEqual([1, 1])
})

it('makes a repeated command wait for the write of the first', async () => {
  const release = holdWrites()
  const request = { teacher: 'secret', requestId: '1', do: { kind: 'reveal' } }
  const replies = [room.post(request), room.post(request)]
  expect(await Promise.race([...replies, nextTurn('waiting')])).toBe('waiting')
  release()
  await Promise.all(replies)
})

it('continues the lesson on a full disk, offers the download, and stores everything once there is space', async () => {
  room.file.beforeWrite = () => Promise.reject(new Error('The disk is full.'))
  await answer(ADA, 1)
  expect(await room.send(ADA)).toMatchObject({ status: 200, answer: undefined })
  expect((await room.teach({ kind: 'reveal' })).message).toContain('is not saved. The disk is full.')
  const download = await room.teach({ kind: 'results' })
  expect(download).toMatchObject({
    saveFailure: 'The disk is full.',
    results: { questions: [{ answers: { length: 1 } }] }
  })

  room.file.beforeWrite = async () => undefined
  room.now += 2000
  room.poll()
  await nextTurn()
  expect([(await room.send(ADA)).answer.option, (await room.teach()).saveFailure]).toEqual([1, undefined])
  room.restart()
  expect((await room.teach()).board.question.counts).toEqual([0, 1])
})
