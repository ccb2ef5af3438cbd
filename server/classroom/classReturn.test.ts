import { beforeEach, describe, expect, it } from 'vitest'
import type { ClassUpdate, TeacherCommand } from '#shared/classroom/classroom'
import type { AgentView } from '#shared/views/agents'
import type { PeerView } from '#shared/views/network'
import { classMessageHash } from '#core/classroom/classSigning'
import { toHex } from '#core/encoding/bytes'
import { signerAt } from '#core/testing/network'
import { QuestionHistory } from '#classHost/questionHistory'
import { ASLEEP_AFTER_MS, MAX_KEYS_PER_PLACE, MAX_STUDENTS, Roster } from '#classHost/roster'
import { ClassHost } from '#classHost/runtime/classHost'
import { parseClassRecord } from '#classHost/runtime/classRecord'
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

async function greet(student: number, name: string, claim = {}) {
  const text = JSON.stringify({ at: ++now, name, ...claim })
  const signature = toHex(signerAt(student).sign(classMessageHash(node.networkId, text)))
  const update = await post({ text, publicKey: keyOf(student), signature })
  tokens.set(student, update.token ?? tokens.get(student))
  return update
}

const proofOf = (student: number) => ({ formerToken: tokens.get(student) })
const askForPlace = (student: number, name: string) => greet(student, name, { isReturning: true })
const approve = (student: number, into: number) =>
  teach({ kind: 'approve', returns: [{ who: keyOf(student), into: keyOf(into) }] })

/** Moves Anna to a new key with the teacher's approval, and returns the reply to that key's next greeting. */
async function annaReturns(student = NEW) {
  await askForPlace(student, 'Anna')
  await approve(student, ANNA)
  return greet(student, 'Anna')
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
  const agents = [ANNA, BEN].map(n => ({ publicKey: keyOf(n), name: `Moth-${n}`, online: false }))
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
    expect((await greet(NEW, 'Anna', proofOf(ANNA))).board!.pupils).toMatchObject([
      { name: 'Anna', publicKey: keyOf(NEW), isSameDevice: true },
      { name: 'Ben' }
    ])
    await answerRightly(NEW)
    await teach({ kind: 'end', back: false })
    expect(await rows()).toEqual({ Anna: '11', Ben: '--' })
    expect((await send(NEW)).score).toEqual({ right: 2, all: 2 })
    expect((await send(ANNA)).code).toBe('unknown-pupil')
  })

  it('needs a token that is still valid, and cannot undo a removal', async () => {
    await teach({ kind: 'remove', who: keyOf(BEN), back: false })
    await teach({ kind: 'close', back: false })
    expect((await greet(NEW, 'Ben', proofOf(BEN))).code).toBe('class-closed')
    const proof = proofOf(ANNA)
    await greet(NEW, 'Anna', proof)
    expect((await greet(NEWER, 'Anna', proof)).code).toBe('class-closed')
    expect((await greet(NEWER, 'Anna', { ...proof, isReturning: true })).code).toBe('return-waiting')
  })

  it('cannot hide from the teacher that the place has changed device before', async () => {
    await annaReturns()
    const [anna] = (await greet(NEWER, 'Anna', proofOf(NEW))).board!.pupils
    expect([anna!.publicKey, anna!.isSameDevice]).toEqual([keyOf(NEWER), undefined])
  })
})

describe('someone who types an absent student’s name', () => {
  let answer
  beforeEach(async () => {
    answer = await ask()
    await answer(ANNA, 1)
    everyoneFallsSilent()
  })

  it('is a second student, and is only offered to ask for the place', async () => {
    await greet(NEW, 'Anna', { replaces: keyOf(ANNA) })
    expect(await send(NEW)).toMatchObject({ ownReturn: 'offered', answer: undefined })
    await answer(NEW, 2)
    expect((await teach()).returns).toBeUndefined()
    expect((await approve(NEW, ANNA)).code).toBe('no-request')
    expect((await send(NEW, { isReturning: false })).ownReturn).toBeUndefined()
    expect(await rows()).toEqual({ Anna: '1', Ben: '-', 'Anna 2': '2' })
  })

  it('waits outside a closed class, learns nothing about the list, and locks nobody out', async () => {
    await teach({ kind: 'close', back: false })
    const reply = await askForPlace(NEW, 'Anna')
    expect([reply.code, reply.token, reply.board]).toEqual(['return-waiting', undefined, undefined])
    expect(await askForPlace(NEWER, 'Nobody')).toEqual(reply)
    expect((await send(ANNA)).answer).toMatchObject({ option: 1 })
    expect((await teach()).returns).toMatchObject([
      { publicKey: keyOf(NEW), name: 'Anna', places: [keyOf(ANNA)] },
      { name: 'Nobody', places: [] }
    ])
    expect((await teach({ kind: 'refuse', who: [keyOf(NEW), keyOf(NEWER)] })).returns).toBeUndefined()
    expect([(await askForPlace(NEW, 'Anna')).code, await rows()]).toEqual(['return-refused', { Anna: '1', Ben: '-' }])
  })

  it('cannot ask in the name of a key that is not theirs', async () => {
    await teach({ kind: 'close', back: false })
    const text = JSON.stringify({ at: now, name: 'Anna', isReturning: true })
    expect((await post({ text, publicKey: keyOf(NEW), signature: '0'.repeat(128) })).code).toBe('bad-signature')
    expect((await teach()).returns).toBeUndefined()
  })

  it('leaves the student’s answer behind when the teacher undoes a wrong approval, also after a restart', async () => {
    await annaReturns()
    await answer(NEW, 0)
    poll()
    start()
    await teach({ kind: 'separate', who: keyOf(NEW) })
    expect(await rows()).toEqual({ Anna: '1', Ben: '-', 'Anna 2': '0' })
  })

  it('does so too if the teacher notices only at a later question', async () => {
    await annaReturns()
    await answer(NEW, 0)
    await ask()
    expect(await rows()).toEqual({ Anna: '0-', Ben: '--' })
    await teach({ kind: 'separate', who: keyOf(NEW) })
    expect(await rows()).toEqual({ Anna: '1-', Ben: '--', 'Anna 2': '0-' })
  })
})

describe('a student’s first device', () => {
  const vouch = (student: number, isOwn: boolean) => send(student, { vouch: { who: keyOf(NEW), isOwn } })
  beforeEach(async () => {
    await greet(NEW, 'anna')
    await send(NEW, { isReturning: true })
  })

  it('hands the place to the device that asks for it', async () => {
    expect((await send(ANNA)).otherDevice).toEqual({ publicKey: keyOf(NEW), device: (await teach()).returns[0].device })
    expect((await vouch(ANNA, true)).code).toBe('unknown-pupil')
    expect([await holderOf('Anna'), (await send(NEW)).ownReturn]).toEqual([keyOf(NEW), undefined])
    expect(Object.keys(await rows())).toEqual(['Anna', 'Ben'])
  })

  it('is the only one that can, and is not asked again after a denial', async () => {
    for (const other of [BEN, NEW]) expect((await vouch(other, true)).otherDevice).toBeUndefined()
    expect((await vouch(ANNA, false)).otherDevice).toBeUndefined()
    await askForPlace(NEW, 'anna')
    await vouch(ANNA, true)
    expect([await holderOf('Anna'), (await teach()).returns[0].places]).toEqual([keyOf(ANNA), []])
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
    expect((await annaReturns()).board!.pupils).toMatchObject([
      { name: 'Anna B', place: 0, publicKey: keyOf(NEW), otherKeys: [keyOf(ANNA)], state: 'here', answered: true },
      { name: 'Ben' }
    ])
    expect((await send(NEW, { name: 'Other' })).code).toBe('name-locked')
    await (
      await ask()
    )(NEW, 2)
    poll()
    start()
    expect(await rows()).toEqual({ 'Anna B': '12', Ben: '--' })
  })

  it('cannot take a removed student’s place, and no key of a removed student returns', async () => {
    await annaReturns()
    await teach({ kind: 'remove', who: keyOf(NEW), back: false })
    const { signedCommand } = await teach({ kind: 'close', back: false })
    expect(JSON.parse(signedCommand!.text)).toMatchObject({ out: [keyOf(ANNA), keyOf(NEW)] })
    everyoneFallsSilent()
    await askForPlace(NEWER, 'Anna')
    expect((await approve(NEWER, NEW)).code).toBe('cannot-merge')
    expect((await askForPlace(ANNA, 'Ben')).code).toBe('place-removed')
  })

  it('shuts out the earlier key until the new one’s page and node are both silent', async () => {
    await annaReturns()
    expect([(await send(ANNA)).code, (await greet(ANNA, 'Anna')).code]).toEqual(['unknown-pupil', 'place-in-use'])
    const link = (online: boolean) => ({
      ...fakeSlices,
      agents: [{ publicKey: keyOf(NEW), name: 'Moth', online } as AgentView],
      peers: [{ publicKey: keyOf(NEW) } as PeerView]
    })
    node.slicesNow = link(true)
    everyoneFallsSilent()
    expect((await greet(ANNA, 'Anna')).code).toBe('place-in-use')
    node.slicesNow = link(false)
    poll()
    await greet(ANNA, 'Anna')
    expect([await holderOf('Anna'), (await greet(NEW, 'Anna')).code]).toEqual([keyOf(ANNA), 'place-in-use'])
  })

  it('can ask for a place after joining automatically, and keeps what was answered meanwhile', async () => {
    await greet(NEW, 'Moth-1')
    expect((await send(NEW, { name: 'Anna' })).ownReturn).toBe('offered')
    expect((await send(NEW, { isReturning: true })).ownReturn).toBe('waiting')
    await (
      await ask()
    )(NEW, 2)
    await approve(NEW, ANNA)
    expect([await rows(), await holderOf('Anna')]).toEqual([{ Anna: '2', Ben: '-' }, keyOf(NEW)])
  })

  it('is reported as back while the room waits for the earlier key', async () => {
    const missing = [ANNA, BEN].map(n => ({ publicKey: keyOf(n), name: 'on chain' }))
    node.status = () => ({ ...fakeStatus, paused: { since: 0, missing, newcomers: 0 } })
    everyoneFallsSilent()
    expect((await annaReturns()).board!.paused).toEqual({
      missing: ['Anna', 'Ben'],
      returned: ['Anna'],
      votesToResume: 1
    })
  })

  it('gets a place in a full class, a limited number of times', () => {
    const roster = new Roster(0)
    for (let i = 0; i < MAX_STUDENTS; i++) roster.checkIn(`key ${i}`, 0)
    const returns = Array.from(
      { length: MAX_KEYS_PER_PLACE },
      (_, i) => roster.merge(`new ${i}`, roster.holderOf('key 0'), true).ok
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
    await annaReturns()
    await (
      await ask()
    )(NEW, 2)
    await teach({ kind: 'separate', who: keyOf(NEW) })
    expect(await rows()).toEqual({ Anna: '1-', Ben: '--', 'Anna 2': '-2' })
    expect([(await greet(ANNA, 'Anna')).code, await holderOf('Anna')]).toEqual([undefined, keyOf(ANNA)])
  })

  it('gives the name back that a wrong claimant had changed', async () => {
    await annaReturns()
    await send(NEW, { name: 'Anna B' })
    await teach({ kind: 'separate', who: keyOf(NEW) })
    expect([await holderOf('Anna'), await holderOf('Anna B')]).toEqual([keyOf(ANNA), keyOf(NEW)])
  })

  it('brings a removed student back with the name from their own page, or from the student’s', async () => {
    for (const student of [ANNA, BEN]) await teach({ kind: 'remove', who: keyOf(student), back: false })
    expect(savedText).not.toMatch(/Anna|Ben/)
    await teach({ kind: 'remove', who: keyOf(ANNA), back: true, name: 'Anna' })
    await teach({ kind: 'remove', who: keyOf(BEN), back: true })
    expect([(await send(ANNA)).lacksName, (await send(BEN)).lacksName]).toEqual([undefined, true])
    await send(BEN, { name: 'Ben' })
    expect(Object.keys(await rows())).toEqual(['Anna', 'Ben'])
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
