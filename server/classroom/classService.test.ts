import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { toHex } from '#core/encoding/bytes'
import { classMessageHash } from '#classHost/classSigning'
import { verifyZip215 } from '#core/crypto/ed25519'
import { signerAt } from '#core/testing/network'
import { MAX_STUDENTS } from '#classHost/roster'
import { AdvertisedAddress } from '../address/advertisedAddress.ts'
import { ClassService } from './classService.ts'
import { FrontServer } from '../listener/frontServer.ts'
import { createHttpApi } from '../api/httpApi.ts'
import { createMetrics } from '../api/metrics.ts'
import { RelayGate } from '../http/relayGate.ts'
import { FakeNode, fakeSlices, fakeStatus } from '../testing/fakeNode.ts'
import { MemoryClassFile } from '../testing/hostedClass.ts'
import { consoleReporter } from '#platform/server/output'

const SECRET = 'a'.repeat(22)
const server = signerAt(1)
let front, service, node, suspendCalls, next, file, code
let base = ''
let now = 1_000_000
/** Starts the class service. Calling it again simulates a server restart. */
function start() {
  file = new MemoryClassFile(file?.texts)
  const controls = {
    signer: server,
    setSuspended: on => suspendCalls.push(on),
    submit: async () => ({ ok: false, code: 'no', message: 'Not now.' })
  }
  service = new ClassService({
    node: () => node,
    controls: () => controls,
    secret: SECRET,
    address: new AdvertisedAddress({ host: 'here', port: 80, dataDirectory: '' }),
    now: () => now,
    file,
    next: async () => {
      next++
    },
    report: consoleReporter
  })
}

beforeAll(async () => {
  const classroom = { answer: (...args) => service.answer(...args), isSuspended: false }
  const current = () => node
  const handler = createHttpApi({
    node: current,
    metrics: createMetrics(current, new RelayGate(() => null)),
    now: () => now,
    classroom,
    report: consoleReporter
  })
  front = new FrontServer({ files: new Map(), gate: new RelayGate(() => null), handler })
  base = `http://127.0.0.1:${await front.listen('127.0.0.1', 0)}/api/class`
})
afterAll(() => front.close())
beforeEach(() => {
  node = new FakeNode()
  suspendCalls = []
  next = 0
  now = 1_000_000
  file = null
  start()
  return () => service.end()
})

const get = async (query = '') => (await fetch(base + query)).json()
async function post(body) {
  const response = await fetch(base, { method: 'POST', body: typeof body === 'string' ? body : JSON.stringify(body) })
  const update = await response.json()
  code = update.invitation?.code ?? code
  return { status: response.status, ...update }
}
const openClass = () => post({ teacher: SECRET })
function signedGreeting(signer, at = now, networkId = fakeStatus.networkId, name) {
  const text = JSON.stringify({ at, name, code })
  return { text, publicKey: toHex(signer.publicKey), signature: toHex(signer.sign(classMessageHash(networkId, text))) }
}

describe('/api/class', () => {
  it('reports that no class exists until the teacher opens one', async () => {
    expect(await get()).toEqual({ now, board: null, signedCommand: null })
    expect(await post(signedGreeting(signerAt(5)))).toMatchObject({ status: 409, code: 'no-class' })
    expect((await get('?wall')).board).toBeNull()
    const { board } = await openClass()
    expect(board).toMatchObject({ networkId: fakeStatus.networkId, pupils: [], experiment: null })
    expect((await get(`?since=${board.serial}`)).board).toBeNull()
  })

  it('accepts teacher commands only with the teacher secret', async () => {
    const split = { kind: 'begin', name: 'pause' }
    for (const teacher of ['', 'a'.repeat(21), 'b'.repeat(22)])
      expect(await post({ teacher, do: split })).toMatchObject({ status: 403, code: 'not-teacher' })
    for (const teacher of [null, 7, { length: 22 }])
      expect(await post({ teacher, do: split })).toMatchObject({ status: 400 })
    expect((await get()).board).toBeNull()
    expect(await post({ teacher: SECRET, do: split })).toMatchObject({ status: 200 })
    expect(suspendCalls, 'the node of the server is suspended too').toEqual([true])
    await post({ teacher: SECRET, do: { kind: 'normal' } })
    expect(suspendCalls).toEqual([true, false])
  })

  it('authenticates a student once by signature and afterwards by token', async () => {
    await openClass()
    const ada = signerAt(5)
    const invalidGreetings = [
      { ...signedGreeting(ada), signature: toHex(signerAt(6).sign(new Uint8Array(3))) },
      signedGreeting(ada, now - 120_000),
      signedGreeting(ada, now, 'b'.repeat(64))
    ]
    for (const wrong of invalidGreetings)
      expect(await post(wrong)).toMatchObject({ status: 403, code: 'bad-signature' })
    const { token, board } = await post(signedGreeting(ada, now, fakeStatus.networkId, 'Moth'))
    expect(board.pupils, 'the student is not registered on the chain yet').toMatchObject([
      { publicKey: toHex(ada.publicKey), name: 'Moth' }
    ])
    expect(await post({ token: 'x', since: 0 })).toMatchObject({ status: 403, code: 'unknown-pupil' })
    expect((await post({ token, since: 0, do: { kind: 'name', name: 'Ada' } })).board.pupils[0].name).toBe('Ada')
    expect(await post({ token, since: 0, do: { kind: 'name', name: '\u0000' } })).toMatchObject({
      status: 400,
      code: 'bad-name'
    })
  })

  it('signs the teacher’s commands with the server key, and the signature is not valid for another room', async () => {
    await post({ teacher: SECRET, do: { kind: 'begin', name: 'pause' } })
    const { signedCommand: command } = await get()
    const [publicKey, signature] = [command.publicKey, command.signature].map(hex =>
      Uint8Array.from(Buffer.from(hex, 'hex'))
    )
    const verifiesFor = network =>
      verifyZip215({ publicKey, message: classMessageHash(network, command.text), signature })
    expect([command.publicKey, verifiesFor(fakeStatus.networkId), verifiesFor('b'.repeat(64))]).toEqual([
      toHex(server.publicKey),
      true,
      false
    ])
    expect(JSON.parse(command.text)).toMatchObject({ pause: true, networkId: fakeStatus.networkId })
  })

  it('explains why it rejects malformed JSON, an oversized body or a command that the room does not accept', async () => {
    expect(await post('{')).toMatchObject({ status: 400, code: 'malformed' })
    expect(await post('[]')).toMatchObject({ status: 400, code: 'malformed' })
    expect(await post(JSON.stringify({ token: 'x'.repeat(40_000) }))).toMatchObject({
      status: 413,
      code: 'body-too-large'
    })
    expect(await post({ teacher: SECRET, do: { kind: 'rules', blockIntervalMs: 1000 } })).toMatchObject({
      status: 409,
      message: 'Not now.'
    })
    expect(await post({ teacher: SECRET, do: { kind: 'begin', name: 'split' } })).toMatchObject({
      status: 409,
      message: 'This experiment needs at least two students to be present.'
    })
  })

  it('rejects malformed commands and student messages without disturbing the class', async () => {
    const greeted = await (await openClass(), post(signedGreeting(signerAt(5))))
    const commands = [
      null,
      7,
      [],
      {},
      { kind: 'begin' },
      { kind: 'begin', name: 'toString' },
      { kind: 'ask', text: 'x', options: 3 },
      { kind: 'rename', who: 3 }
    ]
    for (const command of commands) {
      const { code, message, status } = await post({ teacher: SECRET, do: command })
      expect([400, 409], JSON.stringify(command)).toContain(status)
      expect([code, message], JSON.stringify(command)).toEqual([
        expect.stringMatching(/^[a-z-]+$/),
        expect.stringMatching(/\.$/)
      ])
    }
    const malformed = {
      token: greeted.token,
      since: null,
      do: { kind: 'name', name: 3 },
      report: { finalHeight: 1, blocks: [null, 3, { height: 'x' }] }
    }
    expect(await post(malformed)).toMatchObject({ status: 400, code: 'malformed' })
    expect((await get()).board).toMatchObject({ experiment: null, question: null, pupils: [{ state: 'here' }] })
  })

  it('resumes the class and ends the running classroom experiment after a server restart', async () => {
    const teach = command => post({ teacher: SECRET, do: command })
    await openClass()
    const [ada, ben, eve] = [5, 6, 7].map(signerAt)
    for (const [each, name] of [
      [ada, 'Ada'],
      [ben, 'Ben'],
      [eve, 'Eve']
    ])
      await post({ token: (await post(signedGreeting(each))).token, since: 0, do: { kind: 'name', name } })
    node.slicesNow = { ...fakeSlices, peers: [{ publicKey: toHex(eve.publicKey) }] }
    await teach({ kind: 'remove', who: toHex(eve.publicKey), back: false })
    await teach({ kind: 'order', studioLocked: true })
    await teach({ kind: 'ask', about: 'pause', text: 'And now?', options: ['This', 'That'] })
    const { token, board } = await post(signedGreeting(ada, ++now))
    await post({ token, since: 0, do: { kind: 'answer', question: board.question.id, option: 1 } })
    const before = (await teach({ kind: 'begin', name: 'split' })).board
    expect([before.experiment.name, suspendCalls]).toEqual(['split', [true]])

    await service.end()
    start()
    now += 5000
    // A student sends the first request, before the projector or the teacher has reconnected.
    expect(await post({ token, since: before.serial })).toMatchObject({ status: 403, code: 'unknown-pupil' })
    const after = (await post(signedGreeting(ada))).board
    expect(after.serial, 'clients must not mistake the new board for their cached one').toBeGreaterThan(before.serial)
    expect(after).toMatchObject({
      experiment: null,
      studioLocked: true,
      question: { id: board.question.id, answers: 1 }
    })
    expect(after.pupils.map(({ name, state }) => [name, state])).toEqual([
      ['Ada', 'here'],
      ['Ben', 'asleep']
    ])
    expect(
      JSON.parse((await get()).signedCommand.text),
      'the removed student stays removed, and the others are unrestricted'
    ).toMatchObject({
      groups: [],
      pause: false,
      out: [toHex(eve.publicKey)]
    })

    await service.end()
    start()
    now += 3_600_000
    expect((await get()).board, 'the saved class has expired').toBeNull()
  })

  it('ends a classroom experiment when the teacher stops it from another device, or after a timeout if the teacher stays offline', async () => {
    await openClass()
    const { token } = await post(signedGreeting(signerAt(5)))
    await post({ teacher: SECRET, do: { kind: 'begin', name: 'pause' } })
    now += 200_000
    expect(
      (await post({ token, since: 0 })).board.experiment,
      'the experiment continues without the teacher'
    ).toMatchObject({ name: 'pause' })
    expect(await post({ teacher: SECRET, do: { kind: 'normal' } })).toMatchObject({
      board: { experiment: null, outcome: { name: 'pause' } },
      signedCommand: null
    })
    await post({ teacher: SECRET, do: { kind: 'clear' } })
    await post({ teacher: SECRET, do: { kind: 'begin', name: 'pause' } })
    now += 300_001
    await vi.waitFor(
      async () =>
        expect(await post({ token, since: 0 })).toMatchObject({ board: { experiment: null }, signedCommand: null }),
      scaledTimeout(5000)
    )
    expect(suspendCalls).toEqual([true, false, true, false])
  })

  it('gives the individual answers to the teacher only', async () => {
    const ask = { kind: 'ask', about: null, text: 'Which?', options: ['a', 'b'] }
    const { question } = (await post({ teacher: SECRET, do: ask })).board
    const { token } = await post(signedGreeting(signerAt(5)))
    const update = await post({ token, do: { kind: 'answer', question: question.id, option: 1 } })
    for (const reply of [
      update,
      await post({ token, do: { kind: 'results' } }),
      await get('?wall'),
      await post({ teacher: 'b'.repeat(22), do: { kind: 'results' } })
    ])
      expect(reply).not.toHaveProperty('results')
    expect((await post({ teacher: SECRET, do: { kind: 'results' } })).results.questions).toMatchObject([
      { text: 'Which?', correct: null, answers: [[toHex(signerAt(5).publicKey), 1]] }
    ])
  })

  it('tells only the teacher that the class cannot be saved', async () => {
    file.beforeWrite = () => Promise.reject(new Error('The disk is full.'))
    expect(await post({ teacher: SECRET })).toMatchObject({ status: 200, saveFailure: 'The disk is full.' })
    expect(await get('?wall')).not.toHaveProperty('saveFailure')
  })

  it('starts a new room for the next class', async () => {
    await post({ teacher: SECRET, do: { kind: 'next' } })
    expect(next).toBe(1)
  })
})

describe('a mischievous student', () => {
  const teach = command => post({ teacher: SECRET, do: command })
  const enter = async number => {
    const greeting = signedGreeting(signerAt(number), ++now)
    return { greeting, key: greeting.publicKey, ...(await post(greeting)) }
  }
  const names = async () => (await post({ teacher: SECRET })).board.pupils.map(({ name }) => name)
  beforeEach(async () => {
    await openClass()
  })

  it('cannot use a copy of another student’s greeting, even with the key in upper case', async () => {
    const { greeting, key, token } = await enter(5)
    for (const publicKey of [key, key.toUpperCase()])
      expect(await post({ ...greeting, publicKey })).toMatchObject({ status: 403, code: 'bad-signature' })
    expect(await post({ token })).toMatchObject({ status: 200 })
  })

  it('cannot sign others out by greeting again and again', { tags: 'slow' }, async () => {
    const { token } = await enter(5)
    for (let i = 0; i < 260; i++) await enter(6)
    expect(await post({ token })).toMatchObject({ status: 200 })
  })

  it('cannot undo a name that the teacher has set, even after a restart', async () => {
    const { key } = await enter(5)
    await teach({ kind: 'rename', who: key, name: 'Polite' })
    await service.end()
    start()
    expect(await post({ token: (await enter(5)).token, do: { kind: 'name', name: 'Rude' } })).toMatchObject({
      status: 400,
      code: 'name-locked'
    })
    await teach({ kind: 'rename', who: key, name: 'Ben' })
    expect(await names()).toEqual(['Ben'])
  })

  it('cannot answer, volunteer, report blocks or return once removed', async () => {
    const [ben, anna] = [await enter(5), await enter(6)]
    const { question } = (await teach({ kind: 'ask', about: null, text: 'Which?', options: ['a', 'b'] })).board
    await post({ token: ben.token, do: { kind: 'answer', question: question.id, option: 0 } })
    await teach({ kind: 'remove', who: ben.key, back: false })
    await post({ token: ben.token, do: { kind: 'answer', question: question.id, option: 1 } })
    expect((await teach({ kind: 'reveal' })).board.question.counts).toEqual([0, 0])

    await teach({ kind: 'begin', name: 'lie' })
    const madeUp = { height: 5000, hash: 'ab'.repeat(32), maker: ben.key, final: true }
    await post({
      token: ben.token,
      do: { kind: 'follow', follows: true },
      report: { finalHeight: 5000, blocks: [madeUp] }
    })
    const { board, signedCommand: command } = await post({ token: anna.token, do: { kind: 'follow', follows: true } })
    expect(JSON.parse(command.text).liars).toEqual([anna.key])
    expect(board.blocks).not.toContainEqual(madeUp)

    await post({ ...signedGreeting(signerAt(5), ++now), publicKey: ben.key.toUpperCase() })
    expect((await get()).board.pupils.map(({ publicKey }) => publicKey)).toEqual([anna.key])
  })

  it(
    'gives up a place in a full class when removed, and stays removed after a long absence',
    { tags: 'slow' },
    async () => {
      const members = []
      for (let i = 0; i < MAX_STUDENTS; i++) members.push(await enter(10 + i))
      expect(await enter(5)).toMatchObject({ status: 429, code: 'class-full' })
      const who = members[0].key
      await teach({ kind: 'remove', who, back: false })
      expect(await enter(5)).toMatchObject({ status: 200 })
      for (let minute = 0; minute < 10; minute++, now += 60_000) await get()
      await enter(6)
      expect((await openClass()).board.removed).toMatchObject([{ publicKey: who }])
    }
  )
})

it('serves the history of the class, whole or after a given time', async () => {
  expect(await get('/past')).toEqual([])
  await openClass()
  now += 1000
  await post(signedGreeting(signerAt(5)))
  const frames = await get('/past')
  expect(frames.map(({ board }) => board.pupils.length)).toEqual([0, 1])
  expect(await get(`/past?after=${frames[0].at}`)).toEqual([frames[1]])
})
