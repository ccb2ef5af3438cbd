/**
 * Tests the miner end to end, from its settings file to its blocks, in a real room with two
 * servers.
 */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { mine, missingPlotWarnings, formatStats, serverUrls, unusedPlotsWarning } from './miner.ts'
import { openNode } from '../../room/openNode.ts'
import { readOptions } from '../options/options.ts'
import { findSharedRoom } from '../../node/roomDiscovery.ts'
import { startServer } from '../../listener/server.ts'

let folder = ''
const cleanups: (() => Promise<unknown>)[] = []
const output: string[] = []
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorumble-miner-'))
  for (const level of ['log', 'error'] as const)
    vi.spyOn(console, level).mockImplementation(text => void output.push(String(text)))
})
afterAll(async () => {
  for (const end of cleanups.reverse()) await end()
  vi.restoreAllMocks()
  await rm(folder, { recursive: true, force: true })
})

async function serve(name, ...args) {
  const options = readOptions(['--data', join(folder, name), ...args], {})
  const server = await startServer({ ...options, port: 0 }, openNode, join(folder, 'no page'))
  cleanups.push(() => server.stop())
  return { address: `127.0.0.1:${server.port}`, server }
}

async function until(read, accept) {
  for (;;) {
    const value = await read()
    if (accept(value)) return value
    await new Promise(resolve => setTimeout(resolve, 50))
  }
}

it('parses a comma-separated list of servers', () => {
  expect(serverUrls({ nodeAddress: 'https://class.example/q, lab/q', nodePort: 81 })).toEqual([
    'https://class.example/q',
    'http://lab:81/q'
  ])
  expect(serverUrls({ nodeAddress: '10.0.0.1, ::1,relay.example:81', nodePort: 8080 })).toEqual([
    'http://10.0.0.1:8080',
    'http://[::1]:8080',
    'http://relay.example:81'
  ])
})

it('warns when plot files have disappeared since the last start, and when the miner has no plot at all', async () => {
  const list = join(folder, 'known.json')
  await writeFile(list, JSON.stringify({ plots: [{ name: 'a.plot' }, { name: 'b.plot' }] }))
  expect(await missingPlotWarnings(list, { plots: [{ name: 'a.plot' }] }, false)).toEqual([
    'Plots missing since the last start: b.plot. Restore them, or create new ones with --plot.'
  ])
  for (const damaged of ['{"plots":7}', '{"plots":[null]}']) {
    await writeFile(list, damaged)
    expect(await missingPlotWarnings(list, { plots: [{ name: 'a.plot' }] }, false)).toEqual([])
  }
  expect(await missingPlotWarnings(join(folder, 'no list'), { plots: [] }, false)).toEqual([
    expect.stringMatching(/^No plot was found, .* --plot 64\.$/)
  ])
  expect(
    await missingPlotWarnings(join(folder, 'no list'), { plots: [] }, true),
    'a plot is about to be created'
  ).toEqual([])
})

it('warns when plots win no blocks in the room’s family', () => {
  expect(unusedPlotsWarning({ counts: true, votes: false }, 'spacetime')).toBeNull()
  expect(unusedPlotsWarning({ counts: false, votes: false }, 'midnight')).toMatch(/^Plots do not count .* midnight/)
  expect(unusedPlotsWarning({ counts: false, votes: true }, 'midnight')).toMatch(/^Plots only add voting weight/)
})

it('formats statistics only when performance monitoring is enabled', () => {
  const view = { challenges: 9, answers: 8, late: 1, share: 0.25 }
  expect(formatStats({ enablePerformanceMonitoring: true }, view, 2)).toBe(
    '9 challenges, 8 answered, 1 too late, 2 blocks sent; 25.0 % of the space.'
  )
  expect(formatStats({ enablePerformanceMonitoring: false }, view, 2)).toBeNull()
})

it(
  'a proof-of-space miner joins its room, wins blocks, survives the loss of one server, and tolerates repeated stop calls',
  { tags: 'slow' },
  async () => {
    const first = await serve('first', '--family', 'spacetime,maturity=3', '--block-interval', '500')
    const second = await serve('second', '--join', `http://${first.address}`)
    const { networkId } = await findSharedRoom([`http://${second.address}`, 'http://127.0.0.1:1'])
    const file = join(folder, 'miner.json')
    const settings = {
      PlotDirectory: 'plots',
      PlotMetadataPath: 'plots.json',
      NodeAddress: `${second.address}, ${first.address}`,
      NodePort: 8080,
      PrivateKeyPath: 'miner.key',
      NetworkId: networkId.slice(0, 8)
    }
    await writeFile(file, JSON.stringify(settings))
    const miner = await mine({ file, plotBytes: 1 << 20, scan: 'adaptive' })
    cleanups.push(() => miner.stop())
    const space = async () => (await miner.node.space(null)).value
    await until(
      space,
      ({ plots, answers }) => plots[0]?.registeredAt !== null && plots[0]?.state === 'whole' && answers > 0
    )
    await second.server.stop()
    const { answers } = await space()
    const { finalHeight } = miner.node.status()
    await until(space, view => view.answers >= Number(answers) + 4)
    await until(
      () => miner.node.status(),
      status => status.finalHeight > finalHeight + 3
    )
    await until(
      () => miner.node.mining(),
      ({ blocks_produced }) => blocks_produced > 0
    )
    await until(
      () => readFile(join(folder, 'plots.json'), 'utf8').catch(() => ''),
      text => text.includes('"whole"')
    )
    await until(
      () => miner.node.mining(),
      ({ recent_claims }) => recent_claims.some(([, { status }]) => status === 'accepted')
    )
    await expect(
      mine({ file, plotBytes: null, scan: 'whole' }),
      'a second miner cannot use the same folder'
    ).rejects.toThrow()
    await writeFile(file, JSON.stringify({ ...settings, MaxConcurrentProofs: 2, EnablePerformanceMonitoring: false }))
    await until(space, ({ threads }) => threads === 2)
    await Promise.all([miner.stop(), miner.stop()])
    await miner.stop()
    for (const expected of ['is mining in room', 'Settings reloaded'])
      expect(
        output.some(text => text.includes(expected)),
        expected
      ).toBe(true)
    const log = miner.node.log.lines().flatMap(({ scope, text }) => (scope === 'mining' ? [text] : []))
    expect(log).toContain('Registering a plot with 32768 leaves.')
    expect(log.length).toBeGreaterThan(3)
    // After a restart, the miner has the same plot and key and connects through the remaining
    // server.
    const again = await mine({ file, plotBytes: null, scan: 'whole' })
    cleanups.push(() => again.stop())
    expect((await again.node.space(null)).value.plots).toMatchObject([{ state: 'whole', leaves: 1 << 15 }])
    expect(again.node.status().publicKey).toBe(miner.node.status().publicKey)
  },
  120_000
)
