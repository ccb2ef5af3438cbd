/**
 * Checks that what a node reports of a payment is what the chain has done.
 * @module-tag slow
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { advance, testnet, TESTNET_TEST } from '../testing/testnet.ts'
import { newKey, signTransaction, startNode } from './library.ts'
import type { NodeOptions, Result, RunningNode, Testnet } from './library.ts'

function valueOf<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.message)
  return result.value
}

async function temporaryFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorumble-outcomes-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  return folder
}

async function start(net: Testnet, options: object): Promise<RunningNode> {
  const node = await startNode({ join: net.url, ...options } as NodeOptions)
  onTestFinished(() => node.stop())
  valueOf(await node.account())
  return node
}

it('reports as final only the equal payments of two nodes with one key that are paid', TESTNET_TEST, async () => {
  const net = await testnet({ nodes: 1, blockIntervalMs: 300 })
  const to = net.accounts[0].publicKey
  const key = valueOf(await newKey({ name: 'Shop', networkId: net.networkId }))
  const startWorker = async () => start(net, { role: 'light', key, data: await temporaryFolder() })
  const nodes = [await startWorker(), await startWorker()]
  await advance(net, 5)
  const sent = await Promise.all(nodes.map(node => node.submit({ kind: 'transfer', to, amount: '1' })))
  const ids = sent.map(each => valueOf(each).id)
  const results = await Promise.all(nodes.map((node, i) => node.waitForTransaction(ids[i]!)))
  const outcomes = results.map(result => (result.ok ? 'final' : result.code))
  expect(ids[0]).not.toBe(ids[1])
  expect(outcomes.toSorted()).toEqual(['dropped', 'final'])
  expect(await net.balance(to)).toBe('1001')
})

it('accepts only one of two equal actions that two nodes with one key send with one nonce', TESTNET_TEST, async () => {
  const net = await testnet({ nodes: 1, blockIntervalMs: 300 })
  const key = valueOf(await newKey({ name: 'Kiosk', networkId: net.networkId }))
  const openCounter = async () => {
    const node = await start(net, { role: 'light', key, data: await temporaryFolder() })
    return node.app({ channel: 'clicks', initial: 0, apply: count => count + 1 })
  }
  const counters = [await openCounter(), await openCounter()]
  await advance(net, 5)
  const results = await Promise.all(counters.map(counter => counter.send('click')))
  expect(results.map(result => (result.ok ? 'accepted' : result.code)).toSorted()).toEqual(['accepted', 'dropped'])
})

it('refuses the second of two equal payments that one key sends over HTTP', TESTNET_TEST, async () => {
  const net = await testnet({ nodes: 1 })
  const [ada, ben] = net.accounts
  const { nonce } = valueOf(await net.nodes[0]!.account(ada.publicKey))
  const intent = { kind: 'transfer', to: ben.publicKey, amount: '1' } as const
  const sign = async () => valueOf(await signTransaction({ key: ada.key, networkId: net.networkId, nonce, intent }))
  const post = async (body: string) =>
    (await (await fetch(`${net.url}/api/transactions`, { method: 'POST', body })).json()) as { id: string }
  const [first, second] = [await sign(), await sign()]
  valueOf(await net.nodes[0]!.waitForTransaction((await post(first)).id))
  expect(await post(second)).toMatchObject({ code: 'nonce-used' })
  expect(await post(first)).toMatchObject({ code: 'duplicate' })
})

it.each(['light', 'full'])(
  'knows the outcome of each of 300 payments of a %s node, also after a restart',
  TESTNET_TEST,
  async role => {
    const data = await temporaryFolder()
    const net = await testnet({ nodes: 1, blockIntervalMs: 100 })
    const to = net.accounts[0].publicKey
    const node = await start(net, { role, data })
    const ids: string[] = []
    while (ids.length < 300) {
      const sent = await node.submit({ kind: 'transfer', to, amount: '1' })
      if (!sent.ok && sent.code === 'mempool-sender-full') await pause(10)
      else ids.push(valueOf(sent).id)
    }
    const results = await Promise.all(ids.map(id => node.waitForTransaction(id)))
    expect(results.map(result => valueOf(result).id)).toEqual(ids)
    expect(await net.balance(to)).toBe('1300')

    await node.stop()
    const restarted = await start(net, { role, data })
    const recalled = await Promise.all(ids.map(id => restarted.waitForTransaction(id)))
    const placeOf = (result: (typeof results)[number]): string =>
      `${valueOf(result).blockHash}/${valueOf(result).index}`
    expect(recalled.map(placeOf)).toEqual(results.map(placeOf))
  }
)

it('holds a script to its spend limit across restarts, until the limit is raised', TESTNET_TEST, async () => {
  const data = await temporaryFolder()
  const net = await testnet({ nodes: 1, blockIntervalMs: 200 })
  const to = net.accounts[0].publicKey
  const script = `function decide({ limits: { spendLeft }, me }) {
    if (spendLeft === 0) console.log('spent')
    return { produce: true, transfers: spendLeft > 0 && me.balance > 0 ? [{ to: '${to}', amount: 100 }] : [] }
  }`
  const balances: string[] = []
  for (const limit of [0.2, 0.2, 0.1, 0.3]) {
    const lines: string[] = []
    const onMessage = ({ text }: { text: string }): void => void lines.push(text)
    const node = await start(net, {
      data,
      agent: { toml: `[script_config]\nspend_limit = ${limit}`, script, onMessage }
    })
    await expect.poll(() => lines.filter(line => line === 'spent').length, TESTNET_TEST).toBeGreaterThan(1)
    for (const { id, transaction } of node.transactions())
      if (transaction.kind === 'transfer') valueOf(await node.waitForTransaction(id))
    await advance(net, 1)
    await node.stop()
    balances.push(await net.balance(to))
  }
  expect(balances).toEqual(['1200', '1200', '1200', '1300'])
})
