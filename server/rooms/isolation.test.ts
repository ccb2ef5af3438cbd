/**
 * Tries each room's secrets, tokens and names on every route of the others.
 * @module-tag slow
 */
import { get } from 'node:http'
import { text } from 'node:stream/consumers'
import { expect, it, vi } from 'vitest'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { scaledTimeout } from '#scripts/test/timeouts'
import { ENDPOINTS } from '../http/endpoints.ts'
import { serveRooms } from '../testing/manyRooms.ts'
import { OwnerCall } from './api/ownerRequests.ts'
import { ServerCall } from './api/serverRequests.ts'

vi.setConfig({ testTimeout: scaledTimeout(240_000) })

const CLASS_QUERIES = ['wall', 'arrival', 'own-results', 'brief'].map(query => `/api/class?${query}`)
const PAGES = ['/', '/healthz', '/metrics', '/api/room', ...CLASS_QUERIES]

/** Gives a room a title, a student, a question and an application, and returns all that is private to it. */
async function furnish(room, mark: string, keyNumber: number) {
  await room.own({ kind: 'rename', title: `Title of ${mark}` })
  const student = await room.enter(keyNumber, `Student of ${mark}`)
  await room.teach({ kind: 'ask', text: `Question of ${mark}?`, options: ['a', 'b'] })
  await room.teach({ kind: 'match', step: 'open' })
  const file = { fileName: 'app.html', html: `<title>Application of ${mark}</title><script type="module"></script>` }
  expect((await room.call('class/apps', { kind: 'add', file }, { [CREDENTIAL_HEADER]: room.secret })).status).toBe(200)
  const [app] = (await (await room.get('api/apps')).json()).items
  const { invitation, projectorKey } = await room.teach()
  const { networkId, publicKey, peerId } = await room.status()
  const cookie = student.cookie.split(';')[0]
  const credentials = [room.secret, projectorKey, student.token, invitation.code, invitation.secret]
  const names = [
    `of ${mark}`,
    networkId,
    publicKey,
    peerId,
    student.publicKey,
    app.id,
    ...(room.name ? [room.name] : [])
  ]
  const parameters = { '<key>': publicKey, '<id>': networkId, '<app>': app.id }
  return { ...room, mark, cookie, credentials, parameters, markers: [...credentials, ...names] }
}

/** Every kind of a call that needs a secret, with all the fields that any kind needs. */
const kindsOf = (schema): string[] =>
  schema.options.flatMap(option => (option.type === 'variant' ? kindsOf(option) : option.entries.kind.literal))
const callsOf = (schema, name: string | null) =>
  kindsOf(schema)
    .filter(kind => kind !== 'find' && kind !== 'identify')
    .map(kind => ({
      kind,
      name: name ?? 'main',
      title: 'Taken',
      label: 'Taken',
      id: 'x',
      bytes: 1,
      how: 'new-chain',
      settings: { title: 'Taken' },
      requestId: 'a long request id'
    }))

/** The requests that a credential authorises in its own room. */
function privilegedPosts(credential: string, name: string | null): [string, object][] {
  const match = { upload: 'a', index: 0, total: 1, text: '{"kind":"list"}' }
  return [
    ['/api/class', { teacher: credential }],
    ['/api/class', { token: credential }],
    ['/api/class', { role: 'teacher', credential, match }],
    ['/api/class', { role: 'student', credential, match }],
    ['/api/class/apps', { kind: 'list' }],
    ...callsOf(OwnerCall, name).map(call => ['/api/room', call]),
    ...callsOf(ServerCall, name).map(call => ['/api/rooms', call])
  ]
}

async function ask(room, path: string, headers: object, body?: object) {
  const init = body && { method: 'POST', body: JSON.stringify(body) }
  const response = await fetch(room.url + path, { ...init, headers })
  const isStream = response.headers.get('content-type') === 'text/event-stream'
  if (isStream) await response.body.cancel()
  const content = isStream ? '' : await response.text()
  return { status: response.status, text: `${[...response.headers].join()} ${content}` }
}

it('lets nothing of one room open another, or appear in its answers', async () => {
  const server = await serveRooms()
  const { body: link } = await server.operate({ kind: 'add-maker-link', label: 'Colleague' })
  const { metricsToken } = await server.list()
  const rooms = [
    await furnish(server.main, 'Main', 1),
    await furnish(await server.make({}, link.secret), 'North', 2),
    await furnish(await server.make({}, link.secret), 'South', 3)
  ]
  for (const target of rooms)
    for (const other of rooms.filter(room => room !== target)) {
      const examples = ENDPOINTS.filter(({ method }) => method === 'GET').map(({ example }) =>
        example.replace(/<.*>/, name => other.parameters[name])
      )
      for (const credential of other.credentials) {
        const headers = { [CREDENTIAL_HEADER]: credential, cookie: other.cookie, authorization: `Bearer ${credential}` }
        for (const path of [...examples, ...PAGES]) {
          const reply = await ask(target, path, headers)
          // A refusal may repeat what the request has named, and the target's own class is private too.
          const hidden = [
            ...other.markers,
            ...target.credentials,
            `Student of ${target.mark}`,
            `Question of ${target.mark}`
          ]
          expect(
            hidden.filter(marker => !path.includes(marker) && reply.text.includes(marker)),
            path
          ).toEqual([])
        }
        expect((await ask(target, '/api/class?arrival', headers)).text).not.toContain('accepted')
        for (const [path, body] of privilegedPosts(credential, target.name)) {
          const { status, text: answer } = await ask(target, path, headers, body)
          const isElsewhere = path === '/api/rooms' && target.name !== null
          expect(isElsewhere ? [404] : [401, 403, 410], `${path} ${JSON.stringify(body)} ${answer}`).toContain(status)
        }
      }
      expect((await target.get(`api/apps/${other.parameters['<app>']}`)).status).toBe(404)
    }

  // The secrets of the server itself open no room, and each room is as it was.
  for (const room of rooms) {
    for (const credential of [server.operatorSecret, link.secret, metricsToken])
      for (const [path, body] of privilegedPosts(credential, room.name).filter(([each]) => each !== '/api/rooms'))
        expect([401, 403, 410]).toContain((await ask(room, path, { [CREDENTIAL_HEADER]: credential }, body)).status)
    expect((await room.listing()).title).toBe(`Title of ${room.mark}`)
    expect((await room.teach()).group.students).toMatchObject([{ name: `Student of ${room.mark}` }])
  }
  expect((await server.ask(metricsToken, { kind: 'list' })).status).toBe(403)
  expect(await (await server.main.get('metrics')).text()).not.toContain('room=')
  for (const secret of rooms.flatMap(({ credentials }) => credentials))
    expect(server.lines.join()).not.toContain(secret)
})

it('serves no file of a data folder, and no room through the address of another', async () => {
  const server = await serveRooms()
  const [own, other] = [await server.make(), await server.make({ title: 'Private' })]
  const paths = [
    `/rooms/${other.name}/teacher`,
    `/r/${own.name}/teacher`,
    `/r/${own.name}/room.json`,
    `/r/${own.name}/../${other.name}/api/room`,
    `/r/${own.name}%2F..%2F${other.name}/api/room`,
    `/r/${own.name}/r/${other.name}/api/room`,
    '/r/../api/room',
    '/r/./api/room',
    '/r/%00/api/room',
    `/r/${own.name}/metrics`,
    '/operator'
  ]
  for (const path of paths) {
    // Unlike `fetch`, this sends dot segments as they are.
    const response = await new Promise(resolve => get({ host: '127.0.0.1', port: server.port, path }, resolve))
    expect(response.statusCode, `${path} ${await text(response)}`).toBe(404)
  }
})

it('leads a code to its room, awake or asleep, and rations wrong ones for each address', async () => {
  const server = await serveRooms()
  const room = await server.make()
  const find = (code: string, address = '192.0.2.1') =>
    server.ask('', { kind: 'find', code }, { 'x-forwarded-for': address })
  const old = (await room.teach()).invitation.code
  expect((await find(`${old.slice(0, 4)}-${old.slice(4)}`.toLowerCase())).body).toEqual({ name: room.name })
  expect((await find((await server.main.teach()).invitation.code)).body).toEqual({ name: null })

  const { code } = (await room.teach({ kind: 'replace-code' })).invitation
  expect((await find(old)).body.code).toBe('unknown-code')
  await server.rooms.find(room.name).sleepIfUnusedFor(0)
  expect((await find(code)).body).toEqual({ name: room.name })
  expect(await room.listing()).toMatchObject({ state: 'asleep' })

  // A whole hall may type one code that belongs to another server.
  for (let student = 0; student < 700; student++) expect((await find(old)).status).toBe(404)
  let wrong = 0
  while ((await find(String(10_000_000 + wrong))).status === 404) wrong++
  expect(wrong).toBeGreaterThan(600)
  expect(wrong).toBeLessThanOrEqual(640)
  expect((await find(code)).body.code).toBe('too-many-codes')
  expect((await find(code, '192.0.2.2')).body).toEqual({ name: room.name })
})
