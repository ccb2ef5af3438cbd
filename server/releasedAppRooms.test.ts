/**
 * Checks that the server and the library open what the releases since 7d81f30b wrote: hosted applications, classes
 * with their questions and answers, and outboxes with pending work.
 * @module-tag slow
 */
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { classMessageHash } from '#classHost/classSigning'
import { toHex } from '#core/encoding/bytes'
import { signerAt } from '#core/testing/network'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readOptions } from './cli/options/options.ts'
import { replayRecording } from './cli/replay.ts'
import { verifyProofFile } from './cli/verifyCommand.ts'
import { startNode } from './library/library.ts'
import { openNode } from './room/openNode.ts'
import { startServer } from './listener/server.ts'
import { expectFields, fieldsOf, RELEASE_3DEAA5F0, RELEASE_6670D1E3, RELEASE_7D81F30B } from './testing/released.ts'

const POLL = { timeout: scaledTimeout(60_000), interval: 50 }
const LONG = { timeout: scaledTimeout(120_000) }
/** The last final block of each release's data folders. */
const ROOMS = {
  '7d81f30b': {
    'midnight-apps': { height: 16, hash: 'd04ea740a8882a4b21bc0f0ee263e3f8c8467131b27db264827c277c43f436c2' },
    'midnight-class-offer': { height: 51, hash: '3fadbe9f4d30910be37ff38a846a4a1a1242dee6a6c1b1dceac080fa887372b9' },
    'midnight-outbox': { height: 29, hash: 'e6d1808bd936932cc6c3ac859855a91059c65dc8147051f641e8e3451712e540' }
  },
  '3deaa5f0': {
    'midnight-apps': { height: 107, hash: '20057dded94a850075130871d62f9fbbb90e270a1a280637291d216b6d23f98d' },
    'midnight-class-code': { height: 128, hash: 'e417aee202c80e672f9d62c70ee0a2b449bef4e6628b286846422c09aaf66765' },
    'midnight-cancelled': { height: 43, hash: '184283a3d4147ca238591467365fb19e5a3a4513c66c73acd2a99d199b990802' }
  },
  '6670d1e3': {
    'backed-apps-outbox': { height: 16, hash: '27007ef8fb98d45516d59989a59bff7171b2ed1cd3e5c034d760b734871fdd87' },
    'backed-class': { height: 35, hash: '529b011d97b0555a813030317e01e3148c469ccc77ec006bcdcdafe90690cf53' }
  }
}
const TALLY = { initial: 0, apply: (sum, { add }) => sum + Math.max(0, add) }

/** @param prepare may change the data folder before the server starts */
async function resume(samples, room, prepare) {
  const final = ROOMS[samples.release][room]
  const folder = samples.unpack(`server/${room}.tar.gz`)
  prepare?.(join(folder, 'data'))
  const options = { ...readOptions(['--data', join(folder, 'data'), '--host', '127.0.0.1'], {}), port: 0 }
  const server = await startServer(options, openNode, join(folder, 'no page'))
  onTestFinished(() => server.stop())
  const url = `http://127.0.0.1:${server.port}`
  const get = async path => (await fetch(new URL(path, url))).json()
  const post = async (path, body, headers) =>
    (await fetch(new URL(path, url), { method: 'POST', body: JSON.stringify(body), headers })).json()
  expect(await get(`/api/blocks/${final.height}`)).toMatchObject({ ...final, status: 'final' })
  const { finalHeight } = await get('/api/status')
  await expect.poll(async () => (await get('/api/status')).finalHeight, POLL).toBeGreaterThan(finalHeight)
  return { folder, url, secret: server.secret, get, post }
}

async function joinLight(options) {
  const node = await startNode({ role: 'light', ...options })
  onTestFinished(() => node.stop())
  return node
}

const topLevelFields = answer => fieldsOf(answer).filter(field => /^\.\w+$/.test(field))

/** Returns the routes and fields of a released OpenAPI description that the current one lacks. */
function lostFrom(released, current) {
  const namesOf = ({ paths, components }) => [
    ...Object.entries(paths).flatMap(([path, methods]) => Object.keys(methods).map(method => `${method} ${path}`)),
    ...fieldsOf(components.schemas).flatMap(
      field => /^\.(\w+).*\.properties\.(\w+)$/.exec(field)?.slice(1).join('.') ?? []
    )
  ]
  const names = new Set(namesOf(current))
  return namesOf(released).filter(name => !names.has(name))
}

/** Returns the fields of a released answer, at any depth, that the current one lacks. */
function missingFields(released, current) {
  const fields = new Set(fieldsOf(current))
  return fieldsOf(released).filter(field => !fields.has(field))
}

describe('the data of release 7d81f30b', () => {
  const samples = RELEASE_7D81F30B
  const json = name => JSON.parse(samples.text(`http/${name}.json`))
  beforeAll(() => samples.setClock())

  it('serves the same applications, launches and messages, and every field of the release', LONG, async () => {
    const { url, get } = await resume(samples, 'midnight-apps')
    expect(await get('/api/apps')).toMatchObject(json('api-apps'))
    expect(await get('/api/apps/378d49f5718c')).toMatchObject(json('api-apps-id'))
    const { height: _height, ...launch } = json('api-channels-launch')
    expect(await get(`/api/channels/${launch.channel}`)).toMatchObject(launch)
    expect(fieldsOf(await get('/api/status'))).toEqual(expect.arrayContaining(topLevelFields(json('api-status'))))
    expect(lostFrom(json('openapi'), await get('/api/openapi.json'))).toEqual([])

    const reader = await joinLight({ join: url })
    expect(await reader.app({ channel: launch.channel, ...TALLY })).toMatchObject({ state: 42, length: 3 })
    expect(fieldsOf(reader.status())).toEqual(expect.arrayContaining(topLevelFields(json('library-status-light'))))
  })

  it('resumes the class with the student’s application on show', LONG, async () => {
    const { get } = await resume(samples, 'midnight-class-offer')
    expect((await get('/api/class')).board.app).toMatchObject({
      id: 'e0c2fd904c25',
      author: 'Zoë',
      launch: 'eb2c287bd90b'
    })
    expect((await get('/api/apps/e0c2fd904c25')).html).toBe(samples.text('apps/tally.html'))
  })

  it('sends each action of a program’s outbox once, and completes its payment', LONG, async () => {
    const { folder, url } = await resume(samples, 'midnight-outbox')
    const zoe = await joinLight({ join: url, data: join(folder, 'zoe') })
    const tally = await zoe.app({ channel: 'tally', ...TALLY })
    await expect.poll(() => [tally.state, tally.length, tally.pending.length], POLL).toEqual([920, 41, 0])
    const payment = '8cf777be75a7a52384f7b0888a6aa1fec75082363060f04870b4edbc2e254d14'
    await expect.poll(() => zoe.transaction(payment), POLL).toMatchObject({ value: { status: 'final' } })
    expect(await zoe.account()).toMatchObject({ value: { balance: '98500' } })
  })

  it('replays the recording of the room with applications', async () => {
    const data = join(samples.unpack('server/midnight-apps.tar.gz'), 'data')
    const file = join(data, '..', 'recording.jsonl')
    writeFileSync(file, samples.text('recording/midnight-apps.jsonl.gz'))
    expect(await replayRecording(readOptions(['--data', data], {}), file)).toContain(
      '108 steps replayed, and all of them match'
    )
  })

  it.each([
    ['payment.json', /4aabad16.* paid .*9dad7206.* 1\.5 in final block #15/s],
    ['action.json', /9dad7206.* posted .* in final block #13/s],
    ['agent.json', /Zoë Ångström.* has a balance of 98\.5 as of final block #15/]
  ])('verifies the proof %s', async (name, claim) => {
    const verdict = await verifyProofFile([samples.path(`proofs/${name}`)])
    expect(verdict).toMatchObject({ exitCode: 0, output: expect.stringMatching(claim) })
  })

  it('gives the same verdict on a proof as JSON', async () => {
    const { output } = await verifyProofFile([samples.path('proofs/payment.json'), '--json'])
    expect(JSON.parse(output)).toMatchObject(JSON.parse(samples.text('proofs/payment-verdict.json')))
  })
})

describe('the data of release 3deaa5f0', () => {
  const samples = RELEASE_3DEAA5F0
  const json = name => JSON.parse(samples.text(`http/${name}.json`))
  beforeAll(() => samples.setClock())

  it('serves the same applications and messages, and every field of the release', LONG, async () => {
    const { url, get } = await resume(samples, 'midnight-apps')
    expect(await get('/api/apps')).toMatchObject(json('api-apps'))
    expect((await get('/api/apps/536fdfd93961')).html).toBe(samples.text('apps/notes.html'))
    const { html } = await get('/api/apps/0fde7f0a0c8c')
    expect([Buffer.byteLength(html), createHash('sha256').update(html).digest('hex')]).toEqual([
      1_048_576,
      'e133f19c013c1e4c5eab9cfc69179d00794bbb7b9f01696676946740758fd774'
    ])
    const games = await Promise.all(['4348dc0564b9', 'b05001ffa458'].map(id => get(`/api/apps/${id}`)))
    expect(games[0].html).not.toBe(games[1].html)

    const status = await get('/api/status')
    expect(status).toMatchObject({ networkId: json('api-status').networkId, room: { rules: 9 } })
    expect(missingFields(json('api-status'), status)).toEqual([])
    expect(lostFrom(json('openapi'), await get('/api/openapi.json'))).toEqual([])
    const reader = await joinLight({ join: url })
    expect(await reader.app({ channel: '43de8de64a01.notes', ...TALLY })).toMatchObject({ state: 2, length: 2 })
  })

  it('gives the teacher the same list of applications while a file is staged', LONG, async () => {
    const { secret, get, post } = await resume(samples, 'midnight-apps')
    const html = '<!doctype html><title>Game</title><script>// A third game</script>'
    const list = await post(
      '/api/class/apps',
      { kind: 'stage', file: { fileName: 'index.html', html } },
      { [CREDENTIAL_HEADER]: secret }
    )
    const released = json('api-class-apps-staged')
    expect(missingFields(released, list)).toEqual([])
    expect(list.hosted).toMatchObject((await get('/api/apps')).items)
    expect(list.offers).toMatchObject([{ title: 'Game', replaces: 'Game (2)' }])
  })

  it('resumes the class with its prepared questions and its application', LONG, async () => {
    const { secret, get, post } = await resume(samples, 'midnight-class-code')
    const update = await post('/api/class', { teacher: secret })
    const released = json('api-class-teacher')
    const { revision, questions } = released.prepared
    expect(update.prepared).toMatchObject({ revision, questions })
    expect(update.board).toMatchObject({ networkId: released.board.networkId, pupils: [{ name: 'Zoë' }] })
    expect((await get(`/api/apps/${released.board.app.id}`)).html).toBe(samples.text('apps/failing.html'))

    // The release gave its update while that application was on show, and had failed for a student.
    await post('/api/class/apps', { kind: 'show', id: released.board.app.id }, { [CREDENTIAL_HEADER]: secret })
    const [signer, text] = [signerAt(5), JSON.stringify({ at: Date.now(), name: 'Ben', code: update.invitation.code })]
    const signature = toHex(signer.sign(classMessageHash(update.board.networkId, text)))
    const { token } = await post('/api/class', { text, publicKey: toHex(signer.publicKey), signature })
    await post('/api/class', { token, appError: { launch: released.board.app.launch, text: released.appErrors.first } })
    const later = await post('/api/class', { teacher: secret })
    expect(later).toMatchObject({ board: { app: released.board.app }, appErrors: released.appErrors })
    // Only a student whose node is registering has `votesSoon`.
    expect(missingFields(released, later).filter(field => !field.includes('.votesSoon'))).toEqual([])
  })

  it('keeps a light node’s cancelled payment, drops the next one and completes the one behind it', LONG, async () => {
    const { folder, url } = await resume(samples, 'midnight-cancelled')
    const zoe = await joinLight({ join: url, data: join(folder, 'zoe') })
    const entryOf = id => zoe.transactions().find(each => each.id === id)
    const [unregistered, behind] = [
      'd48248645348ae3bd4bd21d3138ff5337d28fe7ed2db4658eda21bc602a10ccb',
      'c044208a8f21b1f938af6822acd13b30a420c57941cd8f85027cd7000b64d0a2'
    ]
    await expect
      .poll(() => [entryOf(unregistered)?.status, entryOf(behind)?.status], POLL)
      .toEqual(['dropped', 'final'])
    await expect.poll(() => zoe.account(), POLL).toMatchObject({ value: { balance: '98000' } })
    const released = json('library-transactions')
    expect(released.map(({ id }) => entryOf(id))).toMatchObject(released)
    expect(missingFields(json('library-status-light'), zoe.status())).toEqual([])
  })

  it('replays the recording of the room with cancelled payments', async () => {
    const data = join(samples.unpack('server/midnight-cancelled.tar.gz'), 'data')
    const file = join(data, '..', 'recording.jsonl')
    writeFileSync(file, samples.text('recording/midnight-cancelled.jsonl.gz'))
    expect(await replayRecording(readOptions(['--data', data], {}), file)).toContain(
      '271 steps replayed, and all of them match'
    )
  })
})

describe('the data of release 6670d1e3', () => {
  const samples = RELEASE_6670D1E3
  const json = name => JSON.parse(samples.text(`http/${name}.json`))

  it('serves the same application and its messages, and describes every route and field', LONG, async () => {
    onTestFinished(samples.setClock())
    const { get } = await resume(samples, 'backed-apps-outbox')
    expect(await get('/api/status')).toMatchObject({
      networkId: '8dbb43346a2ade9047776c0f25bab3764174e63ec4c1a06261dc294f83ec84b3',
      room: { rules: 10 }
    })
    expect(await get('/api/apps')).toMatchObject(json('api-apps'))
    expect((await get('/api/apps/bb9aac628a61')).html).toBe(samples.text('apps/words.html'))
    const { messages } = await get('/api/channels/e77910ff591a.words')
    const words = messages.map(({ text }) => JSON.parse(text).word)
    expect(words).toEqual(['constructor', 'tea', 'coffee', 'toString', 'constructor'])
    expect(lostFrom(json('openapi'), await get('/api/openapi.json'))).toEqual([])
  })

  it('sends each action of a light node’s outbox once and in order, and completes its payment', LONG, async () => {
    onTestFinished(samples.setClock())
    const { folder, url, get } = await resume(samples, 'backed-apps-outbox')
    const zoe = await joinLight({ join: url, data: join(folder, 'zoe') })
    const released = json('library-transactions')
    expect(missingFields(released, zoe.transactions())).toEqual([])
    const tally = await zoe.app({ channel: 'tally', ...TALLY })
    await expect.poll(() => [tally.state, tally.length, tally.pending.length], POLL).toEqual([920, 41, 0])
    const { messages } = await get('/api/channels/tally')
    expect(messages.map(({ text }) => JSON.parse(text).add)).toEqual([
      100,
      ...Array.from({ length: 40 }, (_, i) => i + 1)
    ])

    const payment = '4168ad52114917016d89591fdb22884602fb7960ebb9d2d5f91cb83800aaf646'
    await expect.poll(() => zoe.transaction(payment), POLL).toMatchObject({ value: { status: 'final' } })
    expect(await zoe.account()).toMatchObject({ value: { balance: '98500' } })
    await expect
      .poll(() => released.map(({ id }) => zoe.transactions().find(each => each.id === id)), POLL)
      .toMatchObject(released.map(({ submittedAt, transaction }) => ({ status: 'final', submittedAt, transaction })))
  })

  it('resumes the class with its prepared questions and its answers', LONG, async () => {
    // Simulated students run in threads that read the real clock, so the class moves to the present instead.
    const { secret, post } = await resume(samples, 'backed-class', data => {
      const file = join(data, 'class.json')
      writeFileSync(file, readFileSync(file, 'utf8').replace(/"taughtAt":\d+/, `"taughtAt":${Date.now()}`))
    })
    const teach = command => post('/api/class', { teacher: secret, do: command })
    const released = json('api-class-teacher')
    const { board, prepared } = await teach()
    expect(board.networkId).toBe('a321feb981218c9c483116abc4ee8c9e9209513d53e15730781434fe14c2b6ea')
    expect(prepared).toMatchObject({
      revision: 'c76abd7b39eb26ba2b1eed4d5bdcb6fca410dd44c9028cdbbd71c937f44c81e8',
      questions: released.prepared.questions
    })

    const { students, questions } = (await teach({ kind: 'results' })).results
    const correctAnswersOf = key => questions.filter(({ answers, correct }) => new Map(answers).get(key) === correct)
    expect(questions).toMatchObject([
      { number: 1 },
      { number: 2 },
      { text: expect.stringMatching(/^Memes and allies/) }
    ])
    expect(students.map(({ name, publicKey }) => [name, correctAnswersOf(publicKey).length])).toEqual([
      ['Zoë', 3],
      ['=Ben <b>', 1]
    ])

    // The release gave its update while a question was open and students voted, which takes four members.
    const { text, options, correct } = prepared.questions[1]
    await teach({ kind: 'ask', text, options, correct })
    await teach({ kind: 'simulate', count: 3 })
    await expectFields(teach, fieldsOf(released), 'the teacher’s update')
  })
})
