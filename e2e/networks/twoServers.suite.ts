/** Two servers behind one address, with deploy/nginx-two-servers.conf. */
import { once } from 'node:events'
import { cp, mkdtemp, readFile, rename, rm } from 'node:fs/promises'
import { get } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setDefaultCACertificates } from 'node:tls'
import { pathToFileURL } from 'node:url'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { programFile } from '#scripts/build/testPrograms'
import { launchBrowser } from '../support/chromium.ts'
import { FINAL_MS, press } from '../support/classroom.ts'
import { startLocalNginx } from '../support/nginx.ts'
import type { Nginx } from '../support/nginx.ts'
import { waitForStatus } from '../support/node.ts'
import { openPage } from '../support/page.ts'
import { operatorUrlOf } from '../support/roomScreens.ts'
import { probePort, startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const NEXT_SERVER = { 'x-quorumble-next-server': '1' }
/** More students than one address has wrong codes. */
const HALL_SIZE = 700
const UNKNOWN = 'r/unknown-bcdfghjk/'

interface Room {
  name: string
  secret: string
  /** Relative to the shared address. */
  path: string
  /** Its class's code. */
  code: string
}

let folder: string, address: string, nginx: Nginx, browser: Browser
let first: Server, second: Server

const fetchPath = (path: string, headers = {}) => fetch(address + path, { headers })
const read = async (path: string) => (await fetchPath(path)).json()

async function post(path: string, call: object, credential = '') {
  const headers = { 'x-quorumble-credential': credential }
  const response = await fetch(address + path, { method: 'POST', body: JSON.stringify(call), headers })
  return { status: response.status, body: await response.json().catch(() => null) }
}

const teach = async ({ path, secret }: Pick<Room, 'path' | 'secret'>) =>
  (await post(`${path}api/class`, { teacher: secret })).body
const find = ({ code }: Pick<Room, 'code'>) => post('api/rooms', { kind: 'find', code })

/** Resolves to the status with which a WebSocket to the relay below this path is answered. */
async function upgradeStatus(path: string): Promise<number> {
  const key = 'dGhlIHNhbXBsZSBub25jZQ=='
  const headers = { connection: 'upgrade', upgrade: 'websocket', 'sec-websocket-key': key, 'sec-websocket-version': 13 }
  const request = get(address + path, { headers, agent: false })
  const [response] = await Promise.race([once(request, 'upgrade'), once(request, 'response')])
  response.socket.destroy()
  return response.statusCode
}

/** One of the two servers. Every request to it goes through nginx. */
class Server {
  readonly data: string
  readonly #state: string
  process!: RunningServer
  operator = ''
  room!: Room

  constructor(name: string) {
    this.data = join(folder, name)
    this.#state = join(folder, `${name}-state`)
  }

  async start(): Promise<void> {
    const args = ['--public-url', address, '--sleep-after', '3']
    const port = (this.process as RunningServer | undefined)?.port ?? 0
    this.process = await startServer({ port, dataDir: this.data, args, env: { XDG_STATE_HOME: this.#state } })
    this.operator = (await operatorUrlOf(this.process)).split('operator=')[1]!
  }

  /** Kills the server until the test ends. */
  async fail(): Promise<void> {
    await this.process.kill()
    onTestFinished(() => this.start())
  }

  operate(call: object) {
    return post('api/rooms', call, this.operator)
  }

  async listing({ name }: Room) {
    return (await this.operate({ kind: 'list' })).body.rooms.find((room: Room) => room.name === name)
  }

  async make(title: string, credential = this.operator): Promise<Room> {
    const call = { kind: 'make', settings: { title, blockIntervalMs: 1000 }, requestId: crypto.randomUUID() }
    const { body } = await post('api/rooms', call, credential)
    const room = { ...body, path: `r/${body.name}/` }
    return { ...room, code: (await teach(room)).invitation.code }
  }
}

/** Reads a block from the room's event stream, and another with a node of the library. */
async function expectRoomWorks({ name, path }: Room): Promise<void> {
  expect(await read(`${path}api/room`)).toMatchObject({ name })
  expect(await (await fetchPath(path)).text()).toContain('<meta name="quorumble-server"')
  const stream = (await fetchPath(`${path}api/blocks/stream`)).body!.pipeThrough(new TextDecoderStream())
  let events = ''
  for await (const text of stream) if ((events += text).includes('"height"')) break
  expect(events).toContain('"height"')

  const { startNode } = await import(pathToFileURL(await programFile('library')).href)
  const node = await startNode({ join: address + path, role: 'light' })
  try {
    const { finalHeight, networkId } = await read(`${path}api/status`)
    const isLater = (status: { finalHeight: number }) => status.finalHeight > finalHeight
    expect(await waitFor('a new final block', async () => node.status(), isLater, FINAL_MS)).toMatchObject({
      networkId
    })
  } finally {
    await node.stop()
  }
}

async function expectUnavailable(path: string): Promise<void> {
  for (const route of ['api/room', 'api/bootstrap', 'healthz', ''])
    expect((await fetchPath(path + route, NEXT_SERVER)).status, route).toBe(502)
  expect((await post(`${path}api/class`, {})).status).toBe(502)
  expect(await upgradeStatus(`${path}relay`)).toBe(502)
}

const metrics = (token: string) => fetchPath('metrics', { authorization: `Bearer ${token}` })
const tokenOf = async (server: Server) => (await server.operate({ kind: 'list' })).body.metricsToken

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorumble-two-'))
  const port = await probePort(0)
  address = `https://127.0.0.1:${port}/`
  ;[first, second] = [new Server('first'), new Server('second')]
  await first.start()
  await second.start()
  nginx = await startLocalNginx('nginx-two-servers.conf', port, [first.process, second.process])
  setDefaultCACertificates([await readFile(nginx.certificate, 'utf8')])
  browser = await launchBrowser(['--ignore-certificate-errors'])
})
afterAll(async () => {
  await browser?.close()
  await Promise.all([nginx?.stop(), first?.process.stop(), second?.process.stop()])
  await rm(folder, { recursive: true, force: true })
})

it('tells the front page of other rooms while the first server has none', async () => {
  expect(await (await fetch(`${first.process.url}/api/room`)).json()).toMatchObject({ hasOtherRooms: false })
  expect(await read('api/room')).toMatchObject({ name: null, hasOtherRooms: true })
})

describe('with a room on each server', () => {
  beforeAll(async () => {
    for (const server of [first, second]) {
      const { body: link } = await server.operate({ kind: 'add-maker-link', label: 'A lecturer' })
      server.room = await server.make('Lecture', link.secret)
    }
  })

  it('makes each room on the server whose link was used, and serves both', async () => {
    for (const server of [first, second]) {
      const { room } = server
      const { rooms, metricsToken } = (await server.operate({ kind: 'list' })).body
      expect(rooms).toMatchObject([{ name: null }, { name: room.name }])
      await expectRoomWorks(room)
      expect((await find(room)).body).toEqual({ name: room.name })
      expect(await (await metrics(metricsToken)).text()).toContain(`room="${room.name}"`)
    }
  })

  it('refuses what neither server knows in the usual way, even if the client sends the proxy’s header', async () => {
    for (const headers of [{}, NEXT_SERVER]) {
      const response = await fetchPath(`${UNKNOWN}api/room`, headers)
      expect([response.status, (await response.json()).code]).toEqual([404, 'no-such-room'])
      expect((await fetchPath(`${second.room.path}api/room`, headers)).status).toBe(200)
    }
    expect(await upgradeStatus(`${UNKNOWN}relay`)).toBe(404)
    expect((await find({ code: 'BBBBBBBB' })).body.code).toBe('unknown-code')
    expect((await post('api/rooms', { kind: 'list' }, 'wrong')).status).toBe(403)
    expect((await metrics('wrong')).status).toBe(401)
  })

  it('does not count a hall that types the second server’s code as guessing on the first', async () => {
    for (let student = 0; student < HALL_SIZE; student++) expect((await find(second.room)).status).toBe(200)
    expect((await find(first.room)).status).toBe(200)
  })

  it('passes a large request on to the second server', async () => {
    const { path, secret } = second.room
    const file = { fileName: 'large.html', html: `<title>Large</title><script></script>${'"'.repeat(1_000_000)}` }
    const { body } = await post(`${path}api/class/apps`, { kind: 'add', file }, secret)
    expect(body).toMatchObject({ hosted: expect.arrayContaining([expect.objectContaining({ title: 'Large' })]) })
  })

  it('keeps the second’s rooms working while the first is down, and never calls the first’s deleted', async () => {
    const [firstToken, secondToken] = [await tokenOf(first), await tokenOf(second)]
    await first.fail()
    await expectRoomWorks(second.room)
    expect((await find(second.room)).status).toBe(200)
    expect(await second.listing(second.room)).toMatchObject({ title: 'Lecture' })
    expect((await metrics(secondToken)).status).toBe(200)
    expect((await fetchPath('')).status).toBe(200)
    expect(await read('api/room')).toMatchObject({ hasOtherRooms: true })

    await expectUnavailable(first.room.path)
    const others = [find(first.room), first.operate({ kind: 'list' }), metrics(firstToken), post('api/room', {})]
    const ofMainRoom = ['api/bootstrap', 'api/class', 'healthz', 'metrics'].map(path => fetchPath(path))
    for (const { status } of await Promise.all([...others, ...ofMainRoom])) expect(status).toBe(502)
    expect([await upgradeStatus(''), await upgradeStatus('relay')]).toEqual([502, 502])
  })

  it('keeps the first’s rooms working while the second is down, and never calls the second’s deleted', async () => {
    await second.fail()
    await expectRoomWorks(first.room)
    expect((await find(first.room)).status).toBe(200)
    expect(await upgradeStatus('')).toBe(101)
    await expectUnavailable(second.room.path)
    expect([(await find(second.room)).status, (await second.operate({ kind: 'list' })).status]).toEqual([502, 502])
  })
})

it('moves a room there and back while both run, with its address, its owner’s link and its student', async () => {
  const room = await first.make('Moving')
  const context = await browser.newContext({ reducedMotion: 'reduce' })
  onTestFinished(() => context.close())
  const isBeyond = (page: Page, height: number) =>
    waitForStatus(page, 'a new final block', ({ finalHeight }) => finalHeight > height, FINAL_MS)

  const student = await openPage(context, `${address}${room.path}#/?class=${(await teach(room)).invitation.secret}`)
  await student.getByLabel('Your name, shown to the class').fill('Ada')
  await press(student, /^Join as/)
  await student.getByRole('region', { name: 'Class', exact: true }).waitFor()
  const { networkId, publicKey } = await isBeyond(student, 0)

  for (const [from, to] of [
    [first, second],
    [second, first]
  ] as const) {
    await student.goto('about:blank')
    const isAsleep = ({ state }: { state: string }) => state === 'asleep'
    await waitFor('the room to sleep', () => from.listing(room), isAsleep, FINAL_MS)
    const { finalHeight } = await read(`${room.path}healthz`)

    const [leaving, arriving] = [join(from.data, 'leaving'), join(to.data, 'arriving')]
    await rename(join(from.data, 'rooms', room.name), leaving)
    expect(await from.listing(room)).toBeUndefined()
    await cp(leaving, arriving, { recursive: true })
    await rename(arriving, join(to.data, 'rooms', room.name))

    expect(await read(`${room.path}api/status`)).toMatchObject({ networkId, finalHeight })
    expect(await to.listing(room)).toMatchObject({ title: 'Moving', halt: 'restored' })
    expect((await to.operate({ kind: 'continue', name: room.name, how: 'restart' })).status).toBe(200)
    await rm(leaving, { recursive: true })

    expect((await teach(room)).board.pupils).toMatchObject([{ name: 'Ada' }])
    await student.goto(address + room.path)
    await student.getByRole('region', { name: 'Class', exact: true }).waitFor()
    expect(await isBeyond(student, finalHeight + 2)).toMatchObject({ networkId, publicKey })
  }
})

it('moves a room by its backup, which keeps the address and gives a new owner’s link', async () => {
  let room = await second.make('Backed up')
  for (const [from, to] of [
    [second, first],
    [first, second]
  ] as const) {
    const { name } = room
    const { body: ticket } = await from.operate({ kind: 'download', name })
    const backup = await (await fetchPath(ticket.path)).bytes()
    await from.operate({ kind: 'delete', name })

    const { id } = (await to.operate({ kind: 'begin-upload', bytes: backup.length })).body
    const part = { method: 'POST', body: backup, headers: { 'x-quorumble-credential': to.operator } }
    expect((await fetch(`${address}api/rooms/upload?id=${id}&offset=0`, part)).status).toBe(200)
    await to.operate({ kind: 'restore', id })
    const progress = async () => (await to.operate({ kind: 'restore-progress', id })).body.room
    const restored = await waitFor('the restored room', progress, Boolean, FINAL_MS)
    expect([restored.name === name, restored.secret === room.secret]).toEqual([true, false])
    room = { ...room, secret: restored.secret }

    expect((await to.operate({ kind: 'continue', name, how: 'restart' })).status).toBe(200)
    expect((await teach(room)).invitation.code).toBe(room.code)
    await expectRoomWorks(room)
  }
})
