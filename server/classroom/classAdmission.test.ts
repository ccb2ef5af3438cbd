import { beforeEach, describe, expect, it } from 'vitest'
import { signerAt } from '#core/testing/network'
import { MAX_STUDENTS, NODE_START_MS } from '#classHost/roster'
import { fakeSlices } from '../testing/fakeNode.ts'
import { HostedClass, keyOf } from '../testing/hostedClass.ts'

let room, node, poll, post, teach
let signatures = 0
const signer = { ...signerAt(1), sign: (message: Uint8Array) => (signatures++, signerAt(1).sign(message)) }
const greet = (student: number, brief?: boolean) => room.greet(student, undefined, { brief })

function connectNode(student: number): void {
  const peer = { peerId: 'p', transport: 'websocket', name: null, finalHeight: null, sinceS: 0, cut: false } as const
  node.slicesNow = { ...fakeSlices, peers: [{ ...peer, publicKey: keyOf(student) }] }
  poll()
}

beforeEach(async () => {
  room = new HostedClass({ controls: () => ({ signer, setSuspended: () => undefined }) })
  ;({ node, poll, post, teach } = room)
  await teach()
})

describe('a class that one device floods with throw-away keys', () => {
  it('admits a student whose node connects, even while the host’s node is suspended', { tags: 'slow' }, async () => {
    for (let i = 0; i < MAX_STUDENTS; i++) await greet(10 + i)
    await teach({ kind: 'begin', name: 'pause' })
    expect([room.host.isSuspended, (await greet(5)).code]).toEqual([true, 'class-full'])
    connectNode(5)
    expect((await greet(5)).board!.pupils.map(({ publicKey }) => publicKey)).toContain(keyOf(5))
  })

  it('stays clear once the teacher has closed it and removed the entries, also after a restart', async () => {
    connectNode(5)
    for (const student of [5, 10, 11]) await greet(student)
    room.now += NODE_START_MS
    await teach({ kind: 'close', back: false })
    const { board, signedCommand } = await teach({ kind: 'prune' })
    expect(board).toMatchObject({ pupils: [{ publicKey: keyOf(5) }], removed: { length: 2 } })
    expect(signedCommand, 'there is no node to cut off').toBeNull()
    room.restart()
    expect([(await greet(10)).board.pupils.length, (await greet(12)).code]).toEqual([1, 'class-closed'])
    await teach({ kind: 'close', back: true })
    expect((await greet(12)).board!.pupils).toHaveLength(2)
  })

  it('loses no answer of a student whose network only blocks her node', async () => {
    await room.greet(5, 'Ada')
    const question = (await teach({ kind: 'ask', text: 'Which?', options: ['A', 'B'] })).board.question.id
    await room.send(5, { kind: 'answer', question, option: 1 }, { blocked: 'refused' })
    room.now += NODE_START_MS
    expect((await teach({ kind: 'prune' })).board.pupils).toEqual([])
    room.restart()
    await teach({ kind: 'remove', who: keyOf(5), back: true })
    expect((await teach({ kind: 'results' })).results).toMatchObject({
      students: [{ name: 'Ada' }],
      questions: [{ answers: [[keyOf(5), 1]] }]
    })
  })
})

it(
  'serves 300 students who answer at once with small replies, one signature and few writes',
  { tags: 'slow' },
  async () => {
    const tokens: string[] = []
    for (let i = 0; i < 300; i++) {
      const { board, token } = await greet(10 + i, true)
      expect(board!.pupils.map(({ publicKey }) => publicKey)).toContain(keyOf(10 + i))
      tokens.push(token!)
    }
    connectNode(10)
    await teach({ kind: 'remove', who: keyOf(10), back: false })
    const { board } = await teach({ kind: 'ask', about: null, text: 'Which?', options: ['A', 'B'] })
    ;[room.now, room.file.writes, signatures] = [room.now + 1000, 0, 0]
    const answer = { question: board!.question!.id, option: 1 }
    const replies = tokens.slice(1).map(token => post({ token, brief: true, do: { kind: 'answer', ...answer } }))
    for (const update of await Promise.all(replies)) {
      expect([update.answer, update.board!.serial]).toEqual([answer, board!.serial])
      expect(JSON.stringify(update).length).toBeLessThan(2500)
    }
    expect([signatures, room.file.writes]).toEqual([1, 1])
    poll()
    expect((await teach()).board!.question!.answers).toBe(299)
    expect((await post({ token: tokens[1] })).board!.pupils, 'without `brief`').toHaveLength(299)
  }
)
