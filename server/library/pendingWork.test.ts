/**
 * Checks that what a node in Node.js has accepted for sending takes effect exactly once.
 * @module-tag slow
 */
import { mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { testnet, TESTNET_TEST } from '../testing/testnet.ts'
import { startNode } from './library.ts'
import type { NodeOptions, RunningNode } from './library.ts'

const LIST = { channel: 'list', initial: [] as unknown[], apply: (list: unknown[], item: unknown) => [...list, item] }
/** The files whose change makes nodemon restart a program. */
const WATCHED = /\.(json|[cm]?js)$/
const range = (length: number) => Array.from({ length }, (_, i) => i)

async function start(options: object): Promise<RunningNode> {
  const node = await startNode(options as NodeOptions)
  onTestFinished(() => node.stop())
  return node
}

async function folder(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), 'quorumble-outbox-'))
  onTestFinished(() => rm(path, { recursive: true, force: true }))
  return path
}

async function stoppedWithUnsentAction(role: string) {
  const options = { data: await folder(), role, join: (await testnet({ nodes: 1 })).url }
  const node = await start(options)
  const app = await node.app(LIST)
  await app.send('final')
  void app.send('unsent')
  await node.stop()
  const name = (await readdir(options.data)).find(each => each.startsWith('outbox-'))
  return { options, outbox: join(options.data, name!) }
}

describe.each(['light', 'full'])('a %s node with a data folder', role => {
  it('sends the actions that were queued when it stopped, once and in order', TESTNET_TEST, async () => {
    const options = { data: await folder(), role, join: (await testnet({ nodes: 1 })).url }
    const first = await start(options)
    const app = await first.app(LIST)
    const sent = range(100).map(i => app.send(i))
    await sent[0]
    const late = app.send('just before the stop')
    await first.stop()
    expect(await late).toMatchObject({ code: 'stopped' })

    const again = await (await start(options)).app(LIST)
    expect(await again.send('after the start')).toMatchObject({ ok: true })
    expect(again.state).toEqual([...range(100), 'just before the stop', 'after the start'])
    expect(again.pending).toEqual([])
  })

  it('writes no file that nodemon watches, and sends what an earlier release has queued', TESTNET_TEST, async () => {
    const { options, outbox } = await stoppedWithUnsentAction(role)
    const watched = async () => (await readdir(options.data, { recursive: true })).filter(name => WATCHED.test(name))
    expect(await watched()).toEqual([])
    await rename(outbox, `${outbox}.json`)
    const app = await (await start(options)).app(LIST)
    await app.send('new')
    expect([app.state, await watched()]).toEqual([['final', 'unsent', 'new'], []])
  })

  it('refuses to start with a damaged outbox, and starts once it is repaired', TESTNET_TEST, async () => {
    const { options, outbox } = await stoppedWithUnsentAction(role)
    const whole = await readFile(outbox, 'utf8')
    await writeFile(outbox, whole.slice(0, 20))
    await expect(start(options)).rejects.toMatchObject({ code: 'bad-data', message: expect.stringContaining(outbox) })
    expect(await readFile(outbox, 'utf8')).toBe(whole.slice(0, 20))
    await writeFile(outbox, whole)
    const app = await (await start(options)).app(LIST)
    await app.send('new')
    expect(app.state).toEqual(['final', 'unsent', 'new'])
  })
})

it('lets each run with a key and no data folder pay once during a partition', TESTNET_TEST, async () => {
  const net = await testnet()
  const [ada, ben] = net.accounts
  await net.waitForHeight(2)
  await net.partition([0, 1], [2, 3])
  const ids = new Set<string>()
  for (let run = 0; run < 2; run++) {
    const node = await start({ join: net.url, role: 'light', key: ada.key })
    const sent = await node.submit({ kind: 'transfer', to: ben.publicKey, amount: '5' })
    if (!sent.ok) throw new Error(sent.message)
    ids.add(sent.value.id)
    await expect.poll(() => net.nodes[0]!.transaction(sent.value.id), TESTNET_TEST).toMatchObject({ ok: true })
    if (run === 0) await node.stop()
  }
  expect(ids.size).toBe(2)
  await net.heal()
  await expect.poll(() => net.balance(ben), TESTNET_TEST).toBe('1010')
})
