/** @module-tag slow */
import { afterEach, expect, it, vi } from 'vitest'
import { Transaction } from '#core/schema'
import { newKey, signTransaction, startNode } from './library.ts'

const peer = vi.hoisted(() => ({ height: 0, listeners: new Set<(update) => void>() }))

vi.mock('../peer/peer.ts', () => ({
  openPeer: async () => ({
    node: {
      status: () => ({ finalHeight: peer.height }),
      subscribe(listener) {
        peer.listeners.add(listener)
        listener({ slices: {} })
        return listener
      },
      unsubscribe: listener => peer.listeners.delete(listener)
    },
    stop: async () => peer.listeners.clear()
  })
}))

afterEach(() => {
  peer.height = 0
  vi.restoreAllMocks()
})

it('until() rejects if the node has already stopped, or stops before the awaited condition holds', async () => {
  const node = await startNode({ join: 'unused' })
  await Promise.all([expect(node.until(() => false)).rejects.toThrow('The node has stopped.'), node.stop()])
  await expect(node.until(() => false)).rejects.toThrow('The node has stopped.')
  expect(peer.listeners.size).toBe(0)
})

it('until() leaves no listener behind, whether it resolves at once, resolves later or its condition throws', async () => {
  const node = await startNode({ join: 'unused' })
  expect(await node.until(() => true)).toEqual({ finalHeight: 0 })
  const later = node.until(({ finalHeight }) => finalHeight === 1)
  expect(peer.listeners.size).toBe(1)
  peer.height = 1
  for (const listener of peer.listeners) listener({ slices: {} })
  expect(await later).toEqual({ finalHeight: 1 })
  await expect(node.until(({ room }) => room.rules > 0)).rejects.toThrow(TypeError)
  expect(peer.listeners.size).toBe(0)
})

it('reports the error of a listener, and keeps the listener', async () => {
  const printed = vi.spyOn(console, 'error').mockImplementation(() => undefined)
  const node = await startNode({ join: 'unused' })
  node.subscribe(() => {
    throw new Error('a typo')
  })
  for (const listener of peer.listeners) listener({ slices: {} })
  expect(printed.mock.calls).toEqual(Array(2).fill([expect.stringContaining('a typo')]))
  await node.stop()
})

it('starts a node with unknown options, and warns about each once', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
  const options = { join: 'unused', dat: '.', unset: undefined, agent: { js: '', toml: '' } }
  for (let count = 0; count < 2; count++) await (await startNode(options)).stop()
  expect(warn.mock.calls.map(([message]) => message)).toEqual([
    "startNode() ignores the unknown option 'dat'. Did you mean data? It takes join, role, name, data, agent.",
    "The agent of startNode() ignores the unknown option 'js'. It takes toml, script, onMessage."
  ])
})

it('signs the same transaction with and without an unknown field', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
  const networkId = '00'.repeat(32)
  const { value: key } = await newKey({ name: 'Ada', networkId })
  const intent = { kind: 'transfer', to: 'cd'.repeat(32), amount: '1' } as const
  async function signed(extra: object) {
    const { value } = await signTransaction({ key, networkId, nonce: 0, intent: { ...intent, ...extra } })
    const { signature: _, ...fields } = Transaction.deserialize(Buffer.from(value, 'hex'))
    return fields
  }
  expect(await signed({ fees: '3' })).toEqual(await signed({}))
  expect(warn).toHaveBeenCalledExactlyOnceWith(
    "The transfer transaction ignores the unknown field 'fees'. Did you mean fee? It takes kind, to, amount, fee.",
    { code: 'QUORUMBLE_UNKNOWN_OPTION' }
  )
})

it('signs for a spread account, as earlier releases did', async () => {
  const account = { name: 'Ada', publicKey: 'unused', networkId: '00'.repeat(32) }
  const { value: key } = await newKey(account)
  expect(await signTransaction({ ...account, key, nonce: 0, intent: { kind: 'leave' } })).toMatchObject({ ok: true })
})

it('newKey() without an argument resolves with a failure instead of throwing', async () => {
  expect(await newKey()).toMatchObject({ ok: false, code: 'bad-name' })
})
