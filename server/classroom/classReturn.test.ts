import { beforeEach, describe, expect, it } from 'vitest'
import type { ClassUpdate, TeacherCommand } from '#bridge/classroom/classroom'
import type { AgentView } from '#bridge/views/agents'
import type { PeerView } from '#bridge/views/network'
import { classMessageHash } from '#core/classroom/classSigning'
import { toHex } from '#core/encoding/bytes'
import { signerAt } from '#core/testing/network'
import { QuestionHistory } from '#node/classroom/questionHistory'
import { ASLEEP_AFTER_MS, MAX_KEYS_PER_PLACE, MAX_STUDENTS, Roster } from '#node/classroom/roster'
import { ClassHost } from '#node/runtime/classroom/classHost'
import { parseClassRecord } from '#node/runtime/classroom/classRecord'
import { FakeNode, fakeSlices, fakeStatus } from '../testing/fakeNode'

const [ANNA, BEN, NEW, NEWER] = [2, 3, 4, 5]
let host: ClassHost, node: FakeNode, poll: () => void
let [now, savedText] = [0, '']
const tokens = new Map<number, string | undefined>()

/** Starts the class host. Calling it again simulates a server restart. */
function start(): void {
  host = new ClassHost({
    node: () => node,
    controls: () => ({ signer: signerAt(1), setSuspended: () => undefined, submit: () => Promise.reject(new Error()) }),
    isTeacher: secret => secret === 'secret',
    address: () => '',
    now: () => now,
    every: (_, callback) => ((poll = callback), () => undefined),
    draw: () => 0,
    token: () => crypto.randomUUID(),
    file: {
      read: () => parseClassRecord(savedText).value ?? null,
      write: record => (savedText = JSON.stringify({ version: 1, ...record }))
    },
    next: async () => undefined
  })
}

async function post(body: object): Promise<ClassUpdate & { code?: string }> {
  return (await host.handle({ ask: 'message', text: JSON.stringify(body) }, node)).body as ClassUpdate
}
const teach = (command?: TeacherCommand) => post({ teacher: 'secret', do: command })
const keyOf = (student: number): string => toHex(signerAt(student).publicKey)
const send = (student: number, message = {}) => post({ token: tokens.get(student), ...message })

async function greet(student: number, name: string, replaces?: number, formerToken?: string) {
  const text = JSON.stringify({ at: ++now, name, replaces: replaces && keyOf(replaces), formerToken })
  const signature = toHex(signerAt(student).sign(classMessageHash(node.networkId, text)))
  const update = await post({ text, publicKey: keyOf(student), signature })
  tokens.set(student, update.token ?? tokens.get(student))
  return update
}

function everyoneFallsSilent(): void {
  now += ASLEEP_AFTER_MS + 1
  poll()
}

async function ask(): Promise<(student: number, option: number) => Promise<unknown>> {
  const { board } = await teach({ kind: 'ask', about: null, text: 'Tea?', options: ['a', 'b', 'c'] })
  return (student, option) => send(student, { answer: { question: board!.question!.id, option } })
}

/** Returns each student's answers by name, with a dash for an unanswered question. */
async function rows(): Promise<Record<string, string>> {
  const { questions, students } = (await teach({ kind: 'results' })).results!
  const answersOf = (key: string) => questions.map(({ answers }) => new Map(answers).get(key) ?? '-').join('')
  return Object.fromEntries(students.map(({ name, publicKey }) => [name, answersOf(publicKey)]))
}

const holderOf = async (name: string) => (await teach()).board!.pupils.find(each => each.name === name)?.publicKey

beforeEach(async () => {
  node = new FakeNode()
  now = 1_000_000
  savedText = ''
  const agents = [ANNA, BEN].map(n => ({ publicKey: keyOf(n), name: n === ANNA ? 'Anna' : 'Ben', online: false }))
  node.slicesNow = { ...fakeSlices, agents: agents as AgentView[] }
  start()
  await teach()
  await greet(ANNA, 'Anna')
  await greet(BEN, 'Ben')
})

describe('a student whose page replaces its key', () => {
  it('keeps one name and one score, while present and in a closed class', async () => {
    const answerRightly = async (student: number) => {
      const { board } = await teach({ kind: 'ask', about: null, text: 'Tea?', options: ['a', 'b'], correct: 1 })
      await send(student, { answer: { question: board!.question!.id, option: 1 } })
    }
    await answerRightly(ANNA)
    await teach({ kind: 'close', back: false })
    expect((await greet(NEW, 'Anna', ANNA, tokens.get(ANNA))).board!.pupils).toMatchObject([
      { name: 'Anna', publicKey: keyOf(NEW), isSameDevice: true },
      { name: 'Ben' }
    ])
    await answerRightly(NEW)
    await teach({ kind: 'end', back: false })
    expect(await rows()).toEqual({ Anna: '11', Ben: '--' })
    expect((await send(NEW)).score).toEqual({ right: 2, all: 2 })
    expect((await send(ANNA)).code).toBe('unknown-pupil')
  })

  it('needs the token of that place, and cannot undo a removal', async () => {
    await greet(NEW, 'Anna', ANNA, tokens.get(BEN))
    expect(await holderOf('Anna')).toBe(keyOf(ANNA))
    await teach({ kind: 'remove', who: keyOf(BEN), back: false })
    await teach({ kind: 'close', back: false })
    expect((await greet(NEWER, 'Ben', BEN, tokens.get(BEN))).code).toBe('class-closed')
  })

  it('cannot hide from the teacher that the place was claimed by name before', async () => {
    everyoneFallsSilent()
    await greet(NEW, 'Anna', ANNA)
    const [anna] = (await greet(NEWER, 'Anna', NEW, tokens.get(NEW))).board!.pupils
    expect([anna!.publicKey, anna!.isSameDevice]).toEqual([keyOf(NEWER), undefined])
  })
})

describe('a student with a new key', () => {
  it('gets the name, place and answers back in a closed class, and keeps them over a restart', async () => {
    await (
      await ask()
    )(ANNA, 1)
    await teach({ kind: 'rename', who: keyOf(ANNA), name: 'Anna B' })
    await teach({ kind: 'close', back: false })
    everyoneFallsSilent()
    expect((await greet(NEW, 'anna b', ANNA)).board!.pupils).toMatchObject([
      { name: 'Anna B', place: 0, publicKey: keyOf(NEW), otherKeys: [keyOf(ANNA)], state: 'here', answered: true },
      { name: 'Ben', canReturn: true }
    ])
    expect((await send(NEW, { name: 'Other' })).code).toBe('name-locked')
    await (
      await ask()
    )(NEW, 2)
    poll()
    start()
    expect(await rows()).toEqual({ 'Anna B': '12', Ben: '--' })
  })

  it('cannot take the place of a student whose page reports or whose node is connected', async () => {
    await greet(NEW, 'Anna', ANNA)
    const link = (online: boolean) => ({
      ...fakeSlices,
      agents: [{ publicKey: keyOf(ANNA), name: 'Anna', online } as AgentView],
      peers: [{ publicKey: keyOf(ANNA) } as PeerView]
    })
    node.slicesNow = link(true)
    everyoneFallsSilent()
    await greet(NEWER, 'Anna', ANNA)
    expect(await holderOf('Anna')).toBe(keyOf(ANNA))

    node.slicesNow = link(false)
    poll()
    await greet(6, 'Anna', ANNA)
    expect(await holderOf('Anna'), 'a link that has gone silent does not count').toBe(keyOf(6))
  })

  it('cannot take a removed student’s place, and no key of a removed student returns', async () => {
    everyoneFallsSilent()
    await greet(NEW, 'Anna', ANNA)
    await teach({ kind: 'remove', who: keyOf(NEW), back: false })
    const { signedCommand } = await teach({ kind: 'close', back: false })
    expect(JSON.parse(signedCommand!.text)).toMatchObject({ out: [keyOf(ANNA), keyOf(NEW)] })
    everyoneFallsSilent()
    expect((await greet(NEWER, 'Anna', NEW)).code).toBe('class-closed')
    expect((await greet(ANNA, 'Anna')).code).toBe('place-removed')
    await greet(NEW, 'Ben', BEN)
    expect([await holderOf('Anna'), await holderOf('Ben')]).toEqual([undefined, keyOf(BEN)])
  })

  it('shuts out the earlier key until the new one is absent in turn', async () => {
    everyoneFallsSilent()
    await greet(NEW, 'Anna', ANNA)
    expect([(await send(ANNA)).code, (await greet(ANNA, 'Anna')).code]).toEqual(['unknown-pupil', 'place-in-use'])
    everyoneFallsSilent()
    await greet(ANNA, 'Anna')
    expect([await holderOf('Anna'), (await greet(NEW, 'Anna')).code]).toEqual([keyOf(ANNA), 'place-in-use'])
  })

  it('can claim a place after joining automatically, but not once it has chosen a name', async () => {
    await greet(NEW, 'Moth-1')
    await greet(NEWER, 'Moth-2')
    await send(NEWER, { name: 'Cleo' })
    everyoneFallsSilent()
    await greet(NEW, 'Moth-1', ANNA)
    await greet(NEWER, 'Moth-2', BEN)
    expect(Object.keys(await rows())).toEqual(['Anna', 'Ben', 'Cleo'])
    expect([await holderOf('Anna'), await holderOf('Ben')]).toEqual([keyOf(NEW), keyOf(BEN)])
  })

  it('is reported as back while the room waits for the earlier key', async () => {
    const missing = [ANNA, BEN].map(n => ({ publicKey: keyOf(n), name: 'on chain' }))
    node.status = () => ({ ...fakeStatus, paused: { since: 0, missing, newcomers: 0 } })
    everyoneFallsSilent()
    expect((await greet(NEW, 'Anna', ANNA)).board!.paused).toEqual({
      missing: ['Anna', 'Ben'],
      returned: ['Anna'],
      votesToResume: 1
    })
  })

  it('gets a place in a full class, a limited number of times', () => {
    const roster = new Roster(0)
    for (let i = 0; i < MAX_STUDENTS; i++) roster.checkIn(`key ${i}`, 0)
    roster.recordNodes(roster.members.keys())
    const returns = Array.from({ length: MAX_KEYS_PER_PLACE }, (_, i) =>
      roster.checkIn(`new ${i}`, (i + 1) * 2 * ASLEEP_AFTER_MS, { replaces: roster.holderOf('key 0') })
    )
    expect([returns.indexOf(false), roster.members.size]).toEqual([MAX_KEYS_PER_PLACE - 1, MAX_STUDENTS])
  })

  it('is scored over all of the student’s keys, and told the score when the class ends', async () => {
    const question = (id: number, correct: number | null, key: string) => {
      return { id, text: '?', options: ['a', 'b'], correct, answers: [[key, 0]] as [string, number][] }
    }
    const history = [question(1, 0, 'old'), question(2, 1, 'new'), question(3, null, 'new'), question(4, 0, 'other')]
    expect(new QuestionHistory(history).scoreOf(['old', 'new'])).toEqual({ right: 1, all: 2, missed: 1 })
    expect((await send(ANNA)).score).toBeUndefined()
    await teach({ kind: 'end', back: false })
    expect((await send(ANNA)).score).toEqual({ right: 0, all: 0 })
  })
})

describe('the teacher', () => {
  it('undoes a wrong return, and each student keeps the answers that they gave', async () => {
    await (
      await ask()
    )(ANNA, 1)
    everyoneFallsSilent()
    await greet(NEW, 'Anna', ANNA)
    await (
      await ask()
    )(NEW, 2)
    await teach({ kind: 'separate', who: keyOf(NEW) })
    expect(await rows()).toEqual({ Anna: '1-', Ben: '--', 'Anna 2': '-2' })
    expect([(await greet(ANNA, 'Anna')).code, await holderOf('Anna')]).toEqual([undefined, keyOf(ANNA)])
  })

  it('gives the name back that a wrong claimant had changed', async () => {
    everyoneFallsSilent()
    await greet(NEW, 'Anna', ANNA)
    await send(NEW, { name: 'Anna B' })
    await teach({ kind: 'separate', who: keyOf(NEW) })
    expect([await holderOf('Anna'), await holderOf('Anna B')]).toEqual([keyOf(ANNA), keyOf(NEW)])
  })

  it('is not needed for a student whose WebSocket is blocked, because that place is not vacant', async () => {
    await send(ANNA, { blocked: 'refused' })
    poll()
    expect((await teach()).board!.pupils[0]).toMatchObject({ name: 'Anna', blocked: 'refused' })
    await greet(NEW, 'Anna', ANNA)
    expect(await holderOf('Anna')).toBe(keyOf(ANNA))
  })

  it('merges two entries of one student', async () => {
    await (
      await ask()
    )(ANNA, 1)
    await greet(NEW, 'Anna')
    await (
      await ask()
    )(NEW, 2)
    await teach({ kind: 'merge', who: keyOf(NEW), into: keyOf(ANNA) })
    expect([await rows(), await holderOf('Anna')]).toEqual([{ Anna: '12', Ben: '--' }, keyOf(NEW)])
  })

  it.each<[TeacherCommand, string]>([
    [{ kind: 'merge', who: keyOf(ANNA), into: keyOf(ANNA) }, 'cannot-merge'],
    [{ kind: 'merge', who: keyOf(ANNA), into: keyOf(NEW) }, 'unknown-agent'],
    [{ kind: 'separate', who: keyOf(ANNA) }, 'cannot-separate']
  ])('is refused %j', async (command, code) => {
    expect((await teach(command)).code).toBe(code)
  })
})
