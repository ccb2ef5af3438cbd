/** Sends values of every JSON type to every field of the class's messages and of its saved file. */
import * as fc from 'fast-check'
import { beforeEach, expect, it, vi } from 'vitest'
import { ClassFrames, ClassUpdateSchema } from '#shared/classroom/classReplies'
import type { ClassUpdate, StudentMessage, TeacherCommand } from '#shared/classroom/classroom'
import { parse } from '#shared/parse'
import { classMessageHash } from '#core/classroom/classSigning'
import { toHex } from '#core/encoding/bytes'
import { signerAt } from '#core/testing/network'
import { ClassHost } from '#classHost/runtime/classHost'
import { parseClassRecord } from '#classHost/runtime/classRecord'
import { FakeNode } from '../testing/fakeNode'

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
  blocked: 'cut',
  name: 'Ada',
  answer: { question: 1, option: 0 },
  follows: true
}

const node = new FakeNode()
const onError = vi.fn()
let host: ClassHost, poll: () => void
let [now, savedText] = [0, '']

function start(): void {
  host = new ClassHost({
    node: () => node,
    controls: () => ({
      signer: signerAt(1),
      setSuspended: () => undefined,
      submit: async () => ({ ok: true, value: { id: '' } })
    }),
    isProjectorKey: () => false,
    isTeacher: secret => secret === 'secret',
    address: () => '',
    now: () => now,
    every: (_, callback) => ((poll = callback), () => undefined),
    draw: () => 0,
    token: () => 'token',
    file: {
      readPast: () => [],
      read: () => {
        const record = parseClassRecord(savedText)
        return record.ok ? record.value : null
      },
      write: record => (savedText = JSON.stringify({ version: 1, ...record }))
    },
    next: async () => undefined,
    onError
  })
}

const send = (text: string) => host.handle({ ask: 'message', text }, node)
const teach = (command?: object) => send(JSON.stringify({ teacher: 'secret', do: command }))
const sign = (text: string) => ({
  text,
  publicKey: KEY,
  signature: toHex(student.sign(classMessageHash(node.networkId, text)))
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
  sign('{"at":0}'),
  ...Object.entries(COMMANDS).map(([kind, fields]) => ({ teacher: 'secret', since: 0, do: { kind, ...fields } }))
].flatMap(fieldsOf)

/** Checks that the host's timer still runs, and that a page and a restarted host can read the class. */
async function expectIntactClass(): Promise<void> {
  poll()
  expect(onError).not.toHaveBeenCalled()
  const update = JSON.parse(JSON.stringify((await teach({ kind: 'results' })).body))
  expect([parse(ClassUpdateSchema, update), parseClassRecord(savedText)]).toMatchObject([{ ok: true }, { ok: true }])
}

beforeEach(async () => {
  onError.mockClear()
  savedText = ''
  start()
  const { board } = (await teach({ kind: 'ask', ...COMMANDS.ask })).body as ClassUpdate
  await send(JSON.stringify(sign(JSON.stringify({ at: ++now }))))
  await send(JSON.stringify({ token: 'token', answer: { question: board!.question!.id, option: 1 } }))
  await teach({ kind: 'hide', ...COMMANDS.hide })
})

it('refuses a nested value in any field by name, and changes nothing', async () => {
  const before = [await teach(), savedText]
  for (const { path, replace } of MESSAGE_FIELDS.filter(field => field.path !== 'teacher'))
    expect(await send(replace(DEEP))).toEqual({
      status: 400,
      body: { code: 'malformed', message: expect.stringContaining(`"${path}`) }
    })
  poll()
  expect([await teach(), savedText]).toEqual(before)
})

it.each([
  [{ kind: 'remove' }, '"do.who" is missing'],
  [{ kind: 'remove', who: 'ab' }, '"do.who" must be 64 hex digits'],
  [{ kind: 'ask', text: '?', options: ['a', 7] }, '"do.options.1" must be string, but is 7']
])('says what is wrong with %j', async (command, problem) => {
  expect((await teach(command)).body).toMatchObject({ message: `The message is malformed: ${problem}.` })
})

it('stays intact after each awkward value in each field', { tags: 'slow' }, async () => {
  for (const json of AWKWARD) {
    for (const { replace } of fieldsOf({ at: ++now, name: 'Ada', replaces: KEY }))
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
      now += 100
      await send(replace(json))
      await expectIntactClass()
    }),
    { numRuns: 300 }
  )
  expect(parse(ClassFrames, (await host.handle({ ask: 'past', after: 0 }, node)).body).ok).toBe(true)
})

it('starts with an intact class whatever a field of the saved file holds', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...fieldsOf(JSON.parse(savedText))), anyJson, async ({ replace }, json) => {
      savedText = replace(json)
      start()
      await teach()
      await expectIntactClass()
    }),
    { numRuns: 300 }
  )
})

it('reports an exception in its timer once, and continues', async () => {
  const broken = vi.spyOn(node, 'slices').mockImplementation(() => {
    throw new Error('a bug')
  })
  poll()
  poll()
  broken.mockRestore()
  expect(onError.mock.calls).toEqual([[new Error('a bug')]])
  onError.mockClear()
  await expectIntactClass()
})
