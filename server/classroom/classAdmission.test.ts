import { beforeEach, describe, expect, it } from 'vitest'
import type { ClassUpdate, TeacherCommand } from '#shared/classroom/classroom'
import { classMessageHash } from '#core/classroom/classSigning'
import { toHex } from '#core/encoding/bytes'
import { signerAt } from '#core/testing/network'
import { MAX_STUDENTS, NODE_START_MS } from '#classHost/roster'
import { ClassHost } from '#classHost/runtime/classHost'
import { parseClassRecord, createClassRecordWriter } from '#classHost/runtime/classRecord'
import { FakeNode, fakeSlices } from '../testing/fakeNode'

let host: ClassHost, node: FakeNode, poll: () => void
let [now, writes, signatures, savedText] = [0, 0, 0, '']
const signer = { ...signerAt(1), sign: (message: Uint8Array) => (signatures++, signerAt(1).sign(message)) }

/** Starts the class host. Calling it again simulates a server restart. */
function start(): void {
  const write = createClassRecordWriter(
    async (_, text) => (savedText = text),
    () => undefined
  )
  host = new ClassHost({
    node: () => node,
    controls: () => ({ signer, setSuspended: () => undefined, submit: () => Promise.reject(new Error()) }),
    isProjectorKey: () => false,
    isTeacher: secret => secret === 'secret',
    address: () => '',
    now: () => now,
    every: (_, callback) => ((poll = callback), () => undefined),
    draw: () => 0,
    token: () => crypto.randomUUID(),
    file: {
      readPast: () => [],
      read: () => parseClassRecord(savedText).value ?? null,
      write: record => (writes++, void write(record))
    },
    next: async () => undefined
  })
}

async function post(body: object): Promise<ClassUpdate & { code?: string }> {
  return (await host.handle({ ask: 'message', text: JSON.stringify(body) }, node)).body as ClassUpdate
}
const teach = (command?: TeacherCommand) => post({ teacher: 'secret', do: command })
const keyOf = (student: number): string => toHex(signerAt(student).publicKey)

function greet(student: number, brief?: boolean) {
  const text = JSON.stringify({ at: ++now })
  const signature = toHex(signerAt(student).sign(classMessageHash(node.networkId, text)))
  return post({ text, publicKey: keyOf(student), signature, brief })
}

function connectNode(student: number): void {
  const peer = { peerId: 'p', transport: 'websocket', name: null, finalHeight: null, sinceS: 0, cut: false } as const
  node.slicesNow = { ...fakeSlices, peers: [{ ...peer, publicKey: keyOf(student) }] }
  poll()
}

beforeEach(async () => {
  node = new FakeNode()
  now = 1_000_000
  savedText = ''
  start()
  await teach()
})

describe('a class that one device floods with throw-away keys', () => {
  it('admits a student whose node connects, even while the host’s node is suspended', { tags: 'slow' }, async () => {
    for (let i = 0; i < MAX_STUDENTS; i++) await greet(10 + i)
    await teach({ kind: 'begin', name: 'pause' })
    expect([host.isSuspended, (await greet(5)).code]).toEqual([true, 'class-full'])
    connectNode(5)
    expect((await greet(5)).board!.pupils.map(({ publicKey }) => publicKey)).toContain(keyOf(5))
  })

  it('stays clear once the teacher has closed it and removed the entries, also after a restart', async () => {
    connectNode(5)
    const [, { token }] = [await greet(5), await greet(10), await greet(11)]
    now += NODE_START_MS
    await teach({ kind: 'close', back: false })
    expect((await teach({ kind: 'prune' })).board).toMatchObject({ pupils: [{ publicKey: keyOf(5) }], removed: [] })
    expect((await post({ token })).code).toBe('unknown-pupil')
    await expect.poll(() => savedText).not.toContain(keyOf(10))
    start()
    expect([(await greet(10)).code, (await greet(5)).board!.isClosed]).toEqual(['class-closed', true])
    await teach({ kind: 'close', back: true })
    expect((await greet(10)).board!.pupils).toHaveLength(2)
  })

  it('is saved once per poll, however many requests students send', async () => {
    writes = 0
    for (let i = 0; i < 5; i++) await post({ token: (await greet(10 + i)).token, name: `Name ${i}` })
    poll()
    expect(writes).toBe(1)
    await expect.poll(() => savedText).toContain('Name 4')
  })
})

it(
  'serves 300 students who answer at once with small replies, one signature and one write',
  { tags: 'slow' },
  async () => {
    const tokens: string[] = []
    for (let i = 0; i < 300; i++) {
      const { board, token } = await greet(10 + i, true)
      expect(board!.pupils.map(({ publicKey }) => publicKey)).toContain(keyOf(10 + i))
      tokens.push(token!)
    }
    await teach({ kind: 'remove', who: keyOf(10), back: false })
    const { board } = await teach({ kind: 'ask', about: null, text: 'Which?', options: ['A', 'B'] })
    ;[now, writes, signatures] = [now + 1000, 0, 0]
    const answer = { question: board!.question!.id, option: 1 }
    for (const token of tokens.slice(1)) {
      const update = await post({ token, brief: true, answer })
      expect([update.answer, update.board!.serial]).toEqual([answer, board!.serial])
      expect(JSON.stringify(update).length).toBeLessThan(2500)
    }
    expect(signatures).toBe(1)
    for (let i = 0; i < 6; i++, now += 500) poll()
    expect([writes, (await teach()).board!.question!.answers]).toEqual([1, 299])
    expect((await post({ token: tokens[1] })).board!.pupils, 'without `brief`').toHaveLength(299)
  }
)
