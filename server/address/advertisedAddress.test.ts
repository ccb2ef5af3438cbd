import { mkdir, mkdtemp, readFile, rm } from 'node:fs/promises'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { PAGE_URL_HEADER } from '#shared/classroom/classAddress'
import type { ClassUpdate } from '#shared/classroom/classroom'
import { ClassService } from '../classroom/classService.ts'
import { FrontServer } from '../listener/frontServer.ts'
import { RelayGate } from '../http/relayGate.ts'
import type { ServerNode } from '../node/serverNode.ts'
import { adapter } from '../testing/adapters.ts'
import { FakeNode } from '../testing/fakeNode.ts'
import { MemoryClassFile } from '../testing/hostedClass.ts'
import { printedErrors } from '../testing/fullDisk.ts'
import { AdvertisedAddress } from './advertisedAddress.ts'
import type { AddressOptions } from './advertisedAddress.ts'
import type { Adapters } from './systemNetwork.ts'
import { consoleReporter } from '#platform/server/output'

const docker0 = adapter('172.17.0.1')
const AT_SCHOOL = { docker0, wlan0: adapter('192.168.50.7') }
const ON_HOTSPOT = { docker0, wlan0: adapter('192.168.60.7') }
let adapters: Adapters, defaults: string[], dataDirectory: string

beforeEach(async () => {
  adapters = AT_SCHOOL
  defaults = ['wlan0']
  dataDirectory = await mkdtemp(join(tmpdir(), 'quorumble-address-'))
  return () => rm(dataDirectory, { recursive: true, force: true })
})

async function start(options: Partial<AddressOptions> = {}) {
  const address = new AdvertisedAddress(
    { host: '0.0.0.0', port: 0, dataDirectory, ...options },
    { adapters: () => adapters, routing: async () => ({ defaults, shortLived: [] }) }
  )
  await address.start(8080)
  onTestFinished(() => address.stop())
  const changes: string[] = []
  address.onChange(({ url, offline, isGone }) => changes.push(isGone ? 'gone' : (offline ?? url)))
  const moveTo = (next: Adapters): Promise<void> => {
    adapters = next
    return address.refresh()
  }
  return { address, changes, moveTo }
}

describe('when the network changes', () => {
  it('reports each change once, and keeps the teacher’s first URL', async () => {
    const { address, changes, moveTo } = await start()
    for (const next of [AT_SCHOOL, {}, { wlan0: adapter('fd00::7') }, ON_HOTSPOT, ON_HOTSPOT]) await moveTo(next)
    expect(changes).toEqual(['no-network', 'ipv6-only', 'http://192.168.60.7:8080/'])
    expect(address.teacherUrls).toEqual(['http://127.0.0.1:8080/', 'http://192.168.60.7:8080/'])
  })

  it('keeps a working address when a cable is plugged in', async () => {
    const { changes, moveTo } = await start()
    defaults = ['eth0', 'wlan0']
    await moveTo({ eth0: adapter('10.0.0.7'), ...AT_SCHOOL })
    expect(changes).toEqual([])
  })

  it('notices a default route that appears after its address', async () => {
    const { changes, moveTo } = await start()
    defaults = []
    await moveTo({ eth0: adapter('10.0.0.7'), eth1: adapter('10.1.0.7') })
    defaults = ['eth1']
    await moveTo(adapters)
    expect(changes.at(-1)).toBe('http://10.1.0.7:8080/')
  })

  it('reports that the one address it listens on is gone, and that it is back', async () => {
    const { changes, moveTo } = await start({ host: '192.168.50.7' })
    for (const next of [ON_HOTSPOT, AT_SCHOOL]) await moveTo(next)
    expect(changes).toEqual(['gone', 'http://192.168.50.7:8080/'])
  })

  it('keeps the public URL, and offers no choice', async () => {
    const { address, changes, moveTo } = await start({ publicUrl: 'https://class.example/a/' })
    await moveTo(ON_HOTSPOT)
    expect([changes, address.choices, address.teacherUrls]).toEqual([[], [], ['https://class.example/a/']])
    expect(address.seenFrom('https://other.example/').address).toBe('https://class.example/a/')
  })
})

it('applies the teacher’s choice whenever the machine has that address, also after a restart', async () => {
  expect(await (await start()).address.choose('172.17.0.1:8080')).toBeNull()
  const { address, changes, moveTo } = await start()
  expect(address.current).toEqual({ url: 'http://172.17.0.1:8080/', kind: 'virtual', source: 'teacher' })
  for (const next of [{ wlan0: AT_SCHOOL.wlan0 }, AT_SCHOOL]) await moveTo(next)
  await address.choose(null)
  expect(changes).toEqual(['192.168.50.7', '172.17.0.1', '192.168.50.7'].map(host => `http://${host}:8080/`))
  expect((await start()).address.current.source).toBe('automatic')
})

it('stores simultaneous choices in their order', async () => {
  const { address } = await start()
  const choices = ['192.168.50.7:8080', null, '172.17.0.1:8080']
  expect(await Promise.all(choices.map(choice => address.choose(choice)))).toEqual([null, null, null])
  expect(await readFile(join(dataDirectory, 'address'), 'utf8')).toBe('172.17.0.1\n')
})

it('neither acknowledges nor applies a choice that it cannot store', async () => {
  printedErrors()
  const { address, changes } = await start()
  await mkdir(join(dataDirectory, 'address'))
  for (const choice of ['172.17.0.1:8080', null])
    expect(await address.choose(choice)).toMatchObject({ code: 'not-saved' })
  expect([address.current.source, changes]).toEqual(['automatic', []])
})

it.each([
  ['http://127.0.0.1:8080/', '192.168.50.7:8080'],
  ['http://localhost:9000/', '192.168.50.7:8080'],
  ['http://0.0.0.0:8080/', '192.168.50.7:8080'],
  ['http://172.17.0.1:8080/', '192.168.50.7:8080'],
  [`http://${hostname().split('.')[0]}.local:8080/`, '192.168.50.7:8080'],
  ['nonsense', '192.168.50.7:8080'],
  ['http://192.168.50.7/', '192.168.50.7'],
  ['http://10.0.0.9:8080/', '10.0.0.9:8080'],
  ['http://lab.school.example:8080/', 'lab.school.example:8080'],
  ['https://localhost:8443/', '192.168.50.7:8080'],
  ['https://school.example/class/', 'https://school.example/class/']
])('has a page that was opened at %s offer %s', async (page, offered) => {
  expect((await start()).address.seenFrom(page).address).toBe(offered)
})

describe('/api/class', () => {
  const SECRET = 'a'.repeat(22)

  async function startClass() {
    const { address, moveTo } = await start()
    const node = new FakeNode() as unknown as ServerNode
    const service = new ClassService({
      node: () => node,
      controls: () => null,
      secret: SECRET,
      address,
      now: () => 1_000_000,
      file: new MemoryClassFile(),
      next: async () => undefined,
      report: consoleReporter
    })
    const front = new FrontServer({
      files: new Map(),
      gate: new RelayGate(() => null),
      handler: (request, response, path) => service.answer(request, response, path, node).then(() => true)
    })
    const url = `http://127.0.0.1:${await front.listen('127.0.0.1', 0)}/api/class`
    onTestFinished(() => (service.end(), front.close()))
    const get = async (query: string, page = 'http://127.0.0.1:8080/') =>
      (await (await fetch(url + query, { headers: { [PAGE_URL_HEADER]: page } })).json()) as ClassUpdate
    const choose = (choice: unknown, teacher = SECRET) =>
      fetch(url, { method: 'POST', body: JSON.stringify({ teacher, do: { kind: 'address', address: choice } }) })
    await choose(null)
    return { get, choose, moveTo }
  }

  it('gives the projector and the students the current address', async () => {
    const { get, moveTo } = await startClass()
    const opened = await get('?wall', 'http://192.168.50.7:8080/')
    expect(opened.advertised!.localUrl).toBe('http://127.0.0.1:8080/')
    await moveTo(ON_HOTSPOT)
    const { advertised } = await get(`?wall&since=${opened.board!.serial}`)
    expect([advertised!.address, (await get('')).board!.address]).toEqual(['192.168.60.7:8080', '192.168.60.7:8080'])
  })

  it('gives pages behind a proxy the proxy’s address, without affecting other pages', async () => {
    const { get } = await startClass()
    const { advertised } = await get('?wall', 'https://school.example/class/')
    expect(advertised!.address).toBe('https://school.example/class/')
    expect((await get('', 'https://school.example/class/')).board!.address).toBe(advertised!.address)
    expect((await get('?wall')).advertised!.address).toBe('192.168.50.7:8080')
  })

  it('lets only the teacher see and choose among the machine’s addresses', async () => {
    const { get, choose } = await startClass()
    expect((await choose('172.17.0.1:8080', 'b'.repeat(22))).status).toBe(403)
    expect((await choose('other.example')).status).toBe(409)
    for (const malformed of [7, undefined]) expect((await choose(malformed)).status).toBe(400)
    expect(JSON.stringify(await get('?wall'))).not.toContain('172.17')
    const { advertised } = (await (await choose('172.17.0.1:8080')).json()) as ClassUpdate
    expect(advertised!.choices!.map(choice => choice.adapter)).toEqual(['wlan0', 'docker0'])
    expect((await get('?wall')).advertised).toMatchObject({ address: '172.17.0.1:8080', source: 'teacher' })
  })
})
