/**
 * Sends values of every JSON type to every field of the class's messages and of its saved file.
 * @module-tag slow
 */
import * as fc from 'fast-check'
import { beforeEach, expect, it, vi } from 'vitest'
import { ClassFrames, ClassUpdateSchema } from '#shared/classroom/classReplies'
import type { StudentMessage, TeacherCommand } from '#shared/classroom/classroom'
import { parse } from '#shared/parse'
import { classMessageHash } from '#classHost/classSigning'
import { toHex } from '#core/encoding/bytes'
import { signerAt } from '#core/testing/network'
import { parseClassRecord } from '#classHost/runtime/classRecord'
import { HostedClass } from '../testing/hostedClass.ts'

const student = signerAt(5)
const KEY = toHex(student.publicKey)
/** It fits in a message and `JSON.parse` reads it, but `JSON.stringify` overflows the stack. */
const DEEP = '['.repeat(7000) + ']'.repeat(7000)
const AWKWARD = [
  ...['null', 'true', '-1', '0.5', '1e999', '""', '"__proto__"', '"length"', '"\\ud800"'],
  ...['[]', '[null]', '{}', '{"toString":1}', DEEP]
]

const COMMANDS: { [Kind in TeacherCommand['kind']]: Required<Omit<Extract<TeacherCommand, { kind: Kind }>, 'kind'>> } =
  {
    begin: { name: 'pause', who: [KEY] },
    normal: {},
    ask: { about: 'out', text: 'Which?', options: ['a', 'b'], correct: 0 },
    save: { upload: 'a', from: 0, total: 1, questions: [{ text: 'Which?', options: ['a', 'b'], correct: 1 }] },
    invite: { back: false },
    reveal: {},
    clear: {},
    results: {},
    rename: { who: KEY, name: 'Ada' },
    remove: { who: KEY, back: true },
    merge: { who: KEY, into: KEY },
    separate: { who: KEY },
    close: { back: true },
    prune: {},
    hide: { meme: KEY, back: false },
    order: { studioLocked: false, namesHidden: false },
    wind: { to: 1 },
    end: { back: true },
    rules: { family: 'midnight', blockIntervalMs: 2000 },
    simulate: { count: 0 },
    volunteer: {},
    address: { address: 'here' },
    'withdraw-question': { question: 1, back: false },
    term: { id: 'a' },
    erase: { who: 'ab'.repeat(32) },
    'forget-keys': { who: KEY },
    'replace-code': {},
    lesson: {},
    next: {},
    restart: {}
  }
const STUDENT_MESSAGE: Required<StudentMessage> = {
  token: 'token',
  since: 0,
  report: {
    finalHeight: 1,
    blocks: [{ height: 2, hash: KEY, maker: KEY, final: false }],
    proof: { header: '00', certificate: '00' }
  },
  blocked: 'cut'
}
const STUDENT_COMMANDS = [
  { kind: 'answer', question: 1, option: 0 },
  { kind: 'name', name: 'Ada' },
  { kind: 'follow', follows: true },
  { kind: 'claim', isReturning: true },
  { kind: 'vouch', who: KEY, isOwn: true }
]

const onError = vi.fn()
const controls = () => ({
  signer: signerAt(1),
  setSuspended: () => undefined,
  submit: async () => ({ ok: true, value: { id: '' } })
})
const newRoom = () => new HostedClass({ controls, onError, token: () => 'token' })
let room = newRoom()

const send = (text: string) => room.post(text)
const teach = (command?: object) => room.teach(command)
const poll = () => room.poll()
const sign = (text: string) => ({
  text,
  publicKey: KEY,
  signature: toHex(student.sign(classMessageHash(room.node.networkId, text)))
})

/** Returns each field's path, with a function that writes the message with other JSON in that field. */
function fieldsOf(message: unknown): { path: string; replace: (json: string) => string }[] {
  const text = JSON.stringify(message)
  const below = (value: unknown, path: string[]): string[][] =>
    typeof value === 'object' && value !== null
      ? Object.entries(value).flatMap(([key, part]) => [[...path, key], ...below(part, [...path, key])])
      : []
  return below(JSON.parse(text), []).map(path => {
    const copy = JSON.parse(text)
    path.slice(0, -1).reduce((part, key) => part[key], copy)[path.at(-1)!] = '?'
    return { path: path.join('.'), replace: json => JSON.stringify(copy).replace('"?"', () => json) }
  })
}

const MESSAGE_FIELDS = [
  STUDENT_MESSAGE,
  ...STUDENT_COMMANDS.map(command => ({ token: 'token', do: command })),
  sign('{"at":0}'),
  ...Object.entries(COMMANDS).map(([kind, fields]) => ({ teacher: 'secret', since: 0, do: { kind, ...fields } }))
].flatMap(fieldsOf)

/** Checks that the host's timer still runs, and that a page and a restarted host can read the class. */
async function expectIntactClass(): Promise<void> {
  poll()
  expect(onError).not.toHaveBeenCalled()
  const update = JSON.parse(JSON.stringify(await teach({ kind: 'results' })))
  expect([parse(ClassUpdateSchema, update), parseClassRecord(room.file.texts.class)]).toMatchObject([
    { ok: true },
    { ok: true }
  ])
}

beforeEach(async () => {
  onError.mockClear()
  room = newRoom()
  const { board } = await teach({ kind: 'ask', ...COMMANDS.ask })
  await room.greet(5)
  await room.send(5, { kind: 'answer', question: board.question.id, option: 1 })
  await teach({ kind: 'hide', ...COMMANDS.hide })
})

it('refuses a nested value in any field by name, and changes nothing', async () => {
  const before = [await teach(), room.file.texts.class]
  for (const { path, replace } of MESSAGE_FIELDS)
    expect(await send(replace(DEEP))).toEqual({
      status: 400,
      code: 'malformed',
      message: expect.stringContaining(`"${path}`)
    })
  poll()
  expect([await teach(), room.file.texts.class]).toEqual(before)
})

it('does not acknowledge an input that it does not know', async () => {
  expect(await room.post({ token: 'token', answer: { question: 1, option: 0 } })).toMatchObject({ status: 400 })
})

it.each([
  [{ kind: 'remove' }, '"do.who" is missing'],
  [{ kind: 'remove', who: 'ab' }, '"do.who" must be 64 hex digits'],
  [{ kind: 'ask', text: '?', options: ['a', 7] }, '"do.options.1" must be string, but is 7']
])('says what is wrong with %j', async (command, problem) => {
  expect(await teach(command)).toMatchObject({ message: `The message is malformed: ${problem}.` })
})

it('stays intact after each awkward value in each field', async () => {
  for (const json of AWKWARD) {
    for (const { replace } of fieldsOf({ at: ++room.now, name: 'Ada', code: room.code, usesCookie: true }))
      await send(JSON.stringify(sign(replace(json))))
    for (const { replace } of MESSAGE_FIELDS) {
      await teach({ kind: 'normal' })
      await send(replace(json))
      await expectIntactClass()
    }
  }
})

const anyJson = fc.oneof(fc.constantFrom(...AWKWARD), fc.json({ maxDepth: 2 }))

it('stays intact after any sequence of messages with a wrong field', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...MESSAGE_FIELDS), anyJson, async ({ replace }, json) => {
      room.now += 100
      await send(replace(json))
      await expectIntactClass()
    }),
    { numRuns: 300 }
  )
  expect(parse(ClassFrames, (await room.host.handle({ kind: 'history', after: 0 }, room.node)).body).ok).toBe(true)
})

it('starts with an intact class whatever a field of the saved file holds', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...fieldsOf(JSON.parse(room.file.texts.class))), anyJson, async ({ replace }, json) => {
      const text = replace(json)
      // A server refuses to start with such a file.
      if (!parseClassRecord(text).ok) return
      room.file.texts.class = text
      room.restart()
      await teach()
      await expectIntactClass()
    }),
    { numRuns: 300 }
  )
})

it('reports an exception in its timer once, and continues', async () => {
  const broken = vi.spyOn(room.node, 'slices').mockImplementation(() => {
    throw new Error('a bug')
  })
  poll()
  poll()
  broken.mockRestore()
  expect(onError.mock.calls).toEqual([[new Error('a bug')]])
  onError.mockClear()
  await expectIntactClass()
})
