import { beforeEach, describe, expect, it } from 'vitest'
import type { TeacherCommand } from '#shared/classroom/classroom'
import type { AgentView } from '#shared/views/agents'
import type { PeerView } from '#shared/views/network'
import { signerAt } from '#core/testing/network'
import { ASLEEP_AFTER_MS, MAX_KEYS_PER_PLACE, MAX_STUDENTS, Roster } from '#classHost/roster'
import { fakeSlices, fakeStatus } from '../testing/fakeNode.ts'
import { HostedClass, keyOf } from '../testing/hostedClass.ts'

const [ANNA, BEN, NEW, NEWER] = [2, 3, 4, 5]
let room, node, greet, poll, post, send, teach, tokens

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
  room.now += ASLEEP_AFTER_MS + 1
  poll()
}

async function ask(): Promise<(student: number, option: number) => Promise<unknown>> {
  const { board } = await teach({ kind: 'ask', about: null, text: 'Tea?', options: ['a', 'b', 'c'] })
  return (student, option) => send(student, { kind: 'answer', question: board!.question!.id, option })
}

/** Returns each student's answers by name, with a dash for an unanswered question. */
async function rows(): Promise<Record<string, string>> {
  const { questions, students } = (await teach({ kind: 'results' })).results!
  const answersOf = (key: string) => questions.map(({ answers }) => new Map(answers).get(key) ?? '-').join('')
  return Object.fromEntries(students.map(({ name, publicKey }) => [name, answersOf(publicKey)]))
}

const holderOf = async (name: string) => (await teach()).board!.pupils.find(each => each.name === name)?.publicKey

beforeEach(async () => {
  room = new HostedClass({ controls: () => ({ signer: signerAt(1) }) })
  ;({ node, greet, poll, post, send, teach, tokens } = room)
  const agents = [ANNA, BEN].map(n => ({ publicKey: keyOf(n), name: `Moth-${n}`, online: false }))
  node.slicesNow = { ...fakeSlices, agents: agents as AgentView[] }
  await teach()
  await greet(ANNA, 'Anna')
  await greet(BEN, 'Ben')
})

describe('a student whose page replaces its key', () => {
  it('keeps one name and one score, while present and in a closed class', async () => {
    const answerRightly = async (student: number) => {
      const { board } = await teach({ kind: 'ask', about: null, text: 'Tea?', options: ['a', 'b'], correct: 1 })
      await send(student, { kind: 'answer', question: board!.question!.id, option: 1 })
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
    expect((await send(NEW, { kind: 'claim', isReturning: false })).ownReturn).toBeUndefined()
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
    const text = JSON.stringify({ at: room.now, name: 'Anna', code: room.code, isReturning: true })
    expect((await post({ text, publicKey: keyOf(NEW), signature: '0'.repeat(128) })).code).toBe('bad-signature')
    expect((await teach()).returns).toBeUndefined()
  })

  it('leaves the student’s answer behind when the teacher undoes a wrong approval, also after a restart', async () => {
    await annaReturns()
    await answer(NEW, 0)
    room.restart()
    await teach({ kind: 'separate', who: keyOf(NEW) })
    expect(await rows()).toEqual({ Anna: '1', Ben: '-', 'Anna 2': '0' })
  })

  it('does so too if the teacher notices only at a later question', async () => {
    await annaReturns()
    await answer(NEW, 0)
    await ask()
    await teach({ kind: 'reveal' })
    expect(await rows()).toEqual({ Anna: '0-', Ben: '--' })
    await teach({ kind: 'separate', who: keyOf(NEW) })
    expect(await rows()).toEqual({ Anna: '1-', Ben: '--', 'Anna 2': '0-' })
  })
})

describe('a student’s first device', () => {
  const vouch = (student: number, isOwn: boolean) => send(student, { kind: 'vouch', who: keyOf(NEW), isOwn })
  beforeEach(async () => {
    await greet(NEW, 'anna')
    await send(NEW, { kind: 'claim', isReturning: true })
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
    expect((await send(NEW, { kind: 'name', name: 'Other' })).code).toBe('name-locked')
    await (
      await ask()
    )(NEW, 2)
    room.restart()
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
    expect((await send(NEW, { kind: 'name', name: 'Anna' })).ownReturn).toBe('offered')
    expect((await send(NEW, { kind: 'claim', isReturning: true })).ownReturn).toBe('waiting')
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
    const answerOnce = async (student: number, correct: number | null) => {
      const { board } = await teach({ kind: 'ask', text: '?', options: ['a', 'b'], correct })
      await send(student, { kind: 'answer', question: board.question.id, option: 0 })
    }
    await answerOnce(ANNA, 0)
    await annaReturns()
    await answerOnce(NEW, 1)
    await answerOnce(NEW, null)
    await answerOnce(BEN, 0)
    expect((await send(NEW)).score).toBeUndefined()
    await teach({ kind: 'end', back: false })
    expect((await send(NEW)).score).toEqual({ right: 1, all: 2, missed: 1 })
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
    await send(NEW, { kind: 'name', name: 'Anna B' })
    await teach({ kind: 'separate', who: keyOf(NEW) })
    expect([await holderOf('Anna'), await holderOf('Anna B')]).toEqual([keyOf(ANNA), keyOf(NEW)])
  })

  it('brings a removed student back with the name and the answers, after a restart and from any screen', async () => {
    await (
      await ask()
    )(ANNA, 1)
    await teach({ kind: 'remove', who: keyOf(ANNA), back: false })
    room.restart()
    expect([await rows(), (await teach()).board.removed]).toEqual([
      { Ben: '-' },
      [{ publicKey: keyOf(ANNA), name: 'Anna' }]
    ])
    await teach({ kind: 'remove', who: keyOf(ANNA), back: true })
    expect(await rows()).toEqual({ Anna: '1', Ben: '-' })
  })

  it('frees a removed student’s name, and numbers it if the student is brought back', async () => {
    await teach({ kind: 'remove', who: keyOf(ANNA), back: false })
    await greet(NEW, 'Anna')
    expect([await holderOf('Anna'), (await send(NEW)).ownReturn]).toEqual([keyOf(NEW), undefined])
    await teach({ kind: 'remove', who: keyOf(ANNA), back: true })
    expect(await holderOf('Anna 2')).toBe(keyOf(ANNA))
  })

  it('still sees a request for a place after a kill, and approves it without a second row', async () => {
    await askForPlace(NEW, 'Anna')
    room.restart()
    expect((await teach()).returns).toMatchObject([{ publicKey: keyOf(NEW), places: [keyOf(ANNA)] }])
    await approve(NEW, ANNA)
    room.restart()
    expect([Object.keys(await rows()), await holderOf('Anna')]).toEqual([['Anna', 'Ben'], keyOf(NEW)])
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
