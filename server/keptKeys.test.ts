/**
 * Damages each file that a server, a miner and a library node store, and commits their folders to git.
 * @module-tag slow
 */
import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { exportOrImport } from './backup/exportImport.ts'
import { mine } from './cli/mine/miner.ts'
import { readOptions } from './cli/options/options.ts'
import { startNode } from './library/library.ts'
import { contentsOfFolder, FILE_FAULTS, filesIn } from '#scripts/test/fixtures/fileFaults'
import { serve } from './testing/inProcessServer.ts'
import { scratchFolder } from './testing/released.ts'
import { testnet } from './testing/testnet.ts'

const LONG = { timeout: scaledTimeout(240_000) }

beforeEach(() => {
  for (const level of ['log', 'error'] as const) vi.spyOn(console, level).mockReturnValue()
})
afterEach(() => vi.restoreAllMocks())

const serverOptions = (home: string, ...args: string[]) =>
  readOptions(['--data', join(home, 'data'), '--block-interval', '200', ...args], {})!

/** Starts and stops a program that keeps its files in `home`, and returns its public key. */
type Run = (home: string) => Promise<string>

const runServer: Run = async home => {
  const server = await serve(serverOptions(home))
  await server.stop()
  return server.node.status().publicKey
}

async function libraryNode(role: 'light' | 'full'): Promise<Run> {
  const { url } = await testnet({ nodes: 1, blockIntervalMs: 2000 })
  return async home => {
    const node = await startNode({ join: url, role, data: join(home, 'data') } as Parameters<typeof startNode>[0])
    await node.stop()
    return node.status().publicKey
  }
}

async function miner(): Promise<Run> {
  const { url, networkId } = await testnet({ nodes: 1, blockIntervalMs: 2000 })
  const paths = { PlotDirectory: 'plots', PlotMetadataPath: 'plots.json', PrivateKeyPath: 'miner.key' }
  const file = 'miner.json'
  return async home => {
    writeFileSync(join(home, file), JSON.stringify({ ...paths, NodeAddress: url, NetworkId: networkId }))
    const running = await mine({ file: join(home, file), plotBytes: null, scan: 'whole' })
    await running.stop()
    return running.node.status().publicKey
  }
}

const PROGRAMS: [string, () => Promise<Run>][] = [
  ['a server', async () => runServer],
  ['a miner', miner],
  ['a light node', () => libraryNode('light')],
  ['a full node', () => libraryNode('full')]
]

/** The lock's own database holds no data, and every start rewrites it. */
const dataIn = (home: string) => Object.entries(contentsOfFolder(home)).filter(([name]) => !/^data.lock./.test(name))

function putBack(home: string, backup: string): void {
  rmSync(home, { recursive: true })
  cpSync(backup, home, { recursive: true })
}

describe.each(PROGRAMS)('%s', (_, prepare) => {
  it('keeps its key, or names the file and changes nothing, whichever file is lost or broken', LONG, async () => {
    const [run, home, backup] = [await prepare(), scratchFolder(), scratchFolder()]
    const key = await run(home)
    expect(await run(home)).toBe(key)
    cpSync(home, backup, { recursive: true })
    const refused = new Set<string>()
    for (const name of filesIn(backup))
      for (const fault of ['missing', 'changed in one byte']) {
        putBack(home, backup)
        FILE_FAULTS[fault]!(join(home, name))
        const before = dataIn(home)
        const outcome = await run(home).catch((error: unknown) => (error as Error).message)
        if (outcome === key) continue
        expect(outcome, `${name} is ${fault}`).toContain(join(home, name))
        expect(dataIn(home), `${name} is ${fault}`).toEqual(before)
        refused.add(name)
      }
    for (const kind of [/CURRENT$/, /MANIFEST/, /\.log$/, /\.ldb$/])
      expect([...refused]).toContainEqual(expect.stringMatching(kind))
  })

  it('gives git none of its data', LONG, async () => {
    const [run, home] = [await prepare(), scratchFolder()]
    await run(home)
    expect(addedByGit(home).filter(name => /^data\/|chain\/|\.key$/.test(name))).toEqual([])
  })
})

function addedByGit(project: string): string[] {
  const git = (...args: string[]) =>
    execFileSync('git', ['-C', project, '-c', 'core.excludesFile=', ...args]).toString()
  git('init', '--quiet')
  git('add', '.')
  return git('ls-files').trim().split('\n')
}

it(
  'git takes the user’s files, but no secret, from a data folder that existed, and no export with a key',
  LONG,
  async () => {
    const home = scratchFolder()
    mkdirSync(join(home, 'data'))
    writeFileSync(join(home, 'data', 'notes.txt'), '')
    writeFileSync(join(home, '.gitignore'), 'node_modules')
    await runServer(home)
    await exportOrImport(serverOptions(home, '--export', join(home, 'with [key]'), '--with-key'))
    await exportOrImport(serverOptions(home, '--export', join(home, 'chain')))
    const added = addedByGit(home)
    expect(added).toEqual(expect.arrayContaining(['chain', 'data/notes.txt']))
    expect(added.filter(name => /^data\/(node|teacher)|key/.test(name))).toEqual([])
    expect(readFileSync(join(home, '.gitignore'), 'utf8')).toMatch(/^node_modules\n/)
  }
)

it.each(['apps.json', 'class.json', 'teacher'])('a server names a broken %s, and changes nothing', LONG, async name => {
  const home = scratchFolder()
  await runServer(home)
  writeFileSync(join(home, 'data', name), '{"version":1')
  const before = dataIn(home)
  await expect(runServer(home)).rejects.toThrow(join(home, 'data', name))
  expect(dataIn(home)).toEqual(before)
})

it('--reopen leaves the present room in place if the other one is damaged', LONG, async () => {
  const home = scratchFolder()
  await runServer(home)
  rmSync(join(home, 'data', 'node', 'CURRENT'))
  await (await serve(serverOptions(home, '--new-network'))).stop()
  const damaged = readdirSync(join(home, 'data')).find(name => name.startsWith('node-until-'))!
  const before = dataIn(home)
  await expect(serve(serverOptions(home, '--reopen', damaged))).rejects.toThrow(
    `${join(damaged, 'CURRENT')} is missing`
  )
  expect(dataIn(home)).toEqual(before)
})

describe('without its whole database', () => {
  it('a server starts a new room only with --new-network', LONG, async () => {
    const home = scratchFolder()
    const key = await runServer(home)
    rmSync(join(home, 'data', 'node'), { recursive: true })
    await expect(runServer(home)).rejects.toThrow(/data.node is missing.*--new-network/)
    const server = await serve(serverOptions(home, '--new-network'))
    expect(server.node.status().publicKey).not.toBe(key)
  })

  it.each(['light', 'full'] as const)('a %s node does not start', LONG, async role => {
    const [run, home] = [await libraryNode(role), scratchFolder()]
    await run(home)
    const store = join(
      home,
      'data',
      readdirSync(join(home, 'data')).find(name => /^[0-9a-f]{16}$/.test(name))!
    )
    rmSync(store, { recursive: true })
    await expect(run(home)).rejects.toMatchObject({
      code: 'bad-data',
      message: expect.stringContaining(`${store} is missing`)
    })
  })
})

it('a testnet without its manifest does not start another chain', LONG, async () => {
  const data = scratchFolder()
  await (await testnet({ nodes: 1, data })).stop()
  rmSync(join(data, 'testnet.json'))
  await expect(testnet({ nodes: 1, data })).rejects.toThrow('testnet.json is missing')
})
