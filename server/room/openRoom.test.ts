/** Opens rooms side by side, each behind a bare HTTP server of the test's own. */
import { createHook } from 'node:async_hooks'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readOptions } from '../cli/options/options.ts'
import { requireDataFiles } from '../data/dataFile.ts'
import { RELAY_LIMITS } from '../http/relayGate.ts'
import { POLL } from '../testing/inProcessServer.ts'
import { scratchFolder } from '../testing/released.ts'
import { createServerComputeThread } from '../threads/computeThread.ts'
import { openNode } from './openNode.ts'
import { openRoom } from './openRoom.ts'

vi.mock('../data/dataFile.ts', { spy: true })
vi.mock('../threads/computeThread.ts', { spy: true })

async function open(folder: string, ...flags: string[]) {
  const reports: unknown[] = []
  const report = (line: unknown) => void reports.push(line)
  await using opening = new AsyncDisposableStack()
  const server = opening.use(createServer().listen(0, '127.0.0.1'))
  await once(server, 'listening')
  const { port } = server.address()
  const relay = `/ip4/127.0.0.1/tcp/${port}/ws`
  const room = await openRoom(readOptions(['--data', folder, '--block-interval', '500', ...flags], {}), {
    openNode,
    report: { info: report, warn: report, fault: report, isAttended: false },
    address: { seenFrom: () => ({ address: 'example.org' }), choices: [], choose: async () => null },
    hostNames: [],
    publicRelays: () => [relay],
    localRelay: relay,
    relayLimits: RELAY_LIMITS,
    teacherHosts: new Set(),
    mayReplaceChain: () => true,
    holdsLock: false
  })
  opening.defer(room.close)
  server.on('request', (request, response) => {
    // Node caches this header with a timer of its own.
    response.sendDate = false
    void room.answer(request, response, request.url)
  })
  server.on('upgrade', room.upgrade)
  const resources = opening.move()
  const close = () => resources.disposeAsync()
  onTestFinished(close)
  const ask = (path: string, init?: RequestInit) =>
    fetch(`http://127.0.0.1:${port}${path}`, { ...init, headers: { connection: 'close' } })
  const status = async () => (await ask('/api/status')).json()
  return { ...room, port, reports, close, ask, status }
}

/** @returns a function that lists the threads, timers, listeners and ports that have appeared since, and still exist */
function watchProcess() {
  const threads = []
  const timers = new Map()
  const hook = createHook({
    init(_id, type, _trigger, resource) {
      if (type === 'Timeout') timers.set(resource, new Error().stack)
    }
  }).enable()
  const onThread = thread => threads.push(thread)
  process.on('worker', onThread)
  const { stackTraceLimit } = Error
  Error.stackTraceLimit = 30
  onTestFinished(() => {
    hook.disable()
    process.off('worker', onThread)
    Error.stackTraceLimit = stackTraceLimit
  })
  const listeners = () => process.eventNames().flatMap(name => process.listeners(name))
  const before = listeners()
  // The test's own `fetch` and the test runner have timers too.
  const isOurs = (stack: string) => !/undici|node:timers.*\n.*node_modules.@?vitest/.test(stack)
  return () => ({
    threads: threads.filter(({ threadId }) => threadId !== -1).length,
    timers: [...timers].flatMap(([timer, stack]) => (!timer._destroyed && isOurs(stack) ? [stack] : [])),
    listeners: listeners().filter(listener => !before.includes(listener)),
    ports: process.getActiveResourcesInfo().filter(kind => kind === 'TCPServerWrap').length
  })
}

/** Threads and ports take a moment to end. Only libp2p may leave timeouts to run out, such as a handshake's. */
async function expectNothing(remains: ReturnType<typeof watchProcess>) {
  expect(
    remains().timers.filter(stack => !/node:timers.*\n(.*abort_controller.*\n)*.*node_modules.@?libp2p/.test(stack))
  ).toEqual([])
  await expect.poll(remains, POLL).toEqual({ threads: 0, timers: [], listeners: [], ports: 0 })
}

it(
  'runs two rooms in one process, opens one again, and leaves nothing behind',
  { tags: 'slow', timeout: scaledTimeout(120_000) },
  async () => {
    const printed = ['log', 'error'].map(level => vi.spyOn(console, level))
    onTestFinished(() => printed.forEach(spy => spy.mockRestore()))
    const remains = watchProcess()
    const [firstFolder, secondFolder] = [scratchFolder(), scratchFolder()]
    const [first, second] = await Promise.all([
      open(firstFolder, '--record', join(scratchFolder(), 'steps')),
      open(secondFolder, '--plot', '1')
    ])
    // A quiet room has too few signatures to start its compute thread.
    for (const { value: thread } of vi.mocked(createServerComputeThread).mock.results)
      await thread?.verifyBatch([]).catch(() => undefined)
    await expect.poll(() => remains().threads, POLL).toBeGreaterThan(0)
    expect(remains().timers).not.toEqual([])

    expect(first.networkId).not.toBe(second.networkId)
    for (const room of [first, second]) {
      expect((await room.status()).networkId).toBe(room.networkId)
      await expect.poll(async () => (await room.status()).finalHeight, POLL).toBeGreaterThan(0)
    }
    const asTeacher = { method: 'POST', body: JSON.stringify({ teacher: first.secret }) }
    expect((await first.ask('/api/class', asTeacher)).status).toBe(200)
    expect((await second.ask('/api/class', asTeacher)).status).toBe(403)

    const socket = new WebSocket(`ws://127.0.0.1:${first.port}/`)
    await once(socket, 'open')
    const metricsOf = async room => (await room.ask('/metrics')).text()
    expect(await metricsOf(first)).toContain('quorumble_relay_sockets 1\n')
    expect(await metricsOf(second)).toContain('quorumble_relay_sockets 0\n')
    const stream = await first.ask('/api/blocks/stream')
    const { finalHeight } = await first.status()
    await Promise.all([first.close(), once(socket, 'close')])
    expect(await stream.text()).toContain('"code":"stopped"')

    const secondHeight = (await second.status()).finalHeight
    const again = await open(firstFolder, '--membership', 'invited')
    expect(again).toMatchObject({ networkId: first.networkId, secret: first.secret })
    await expect.poll(async () => (await again.status()).finalHeight, POLL).toBeGreaterThan(finalHeight)
    await expect.poll(async () => (await second.status()).finalHeight, POLL).toBeGreaterThan(secondHeight)
    const warning = expect.stringContaining('ignores --membership')
    expect(again.reports).toContainEqual(warning)
    expect(second.reports).not.toContainEqual(warning)

    await Promise.all([again.close(), second.close()])
    await expectNothing(remains)
    for (const spy of printed) expect(spy).not.toHaveBeenCalled()
  }
)

it(
  'stops its node and unlocks its folder if a late step of opening fails',
  { timeout: scaledTimeout(60_000) },
  async () => {
    const remains = watchProcess()
    const folder = scratchFolder()
    vi.mocked(requireDataFiles).mockRejectedValueOnce(new Error('The disk has failed.'))
    await expect(open(folder)).rejects.toThrow('The disk has failed.')
    await expectNothing(remains)
    expect((await (await open(folder)).ask('/healthz')).status).toBe(200)
  }
)

it.each([
  [[], true],
  [['--no-practice-nodes'], undefined]
])('with the flags %j, tells a page whether it offers bots', async (flags, practiceNodes) => {
  const room = await open(scratchFolder(), ...flags)
  expect((await (await room.ask('/api/bootstrap')).json()).practiceNodes).toBe(practiceNodes)
})
