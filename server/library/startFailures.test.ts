/** @module-tag slow */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { startNode, startTestnet } from './library.ts'

let testnet
beforeAll(async () => {
  testnet = await startTestnet({ nodes: 1 })
})
afterAll(() => testnet?.stop())

it.each([
  ['bad-option', { data: 5 }],
  ['bad-option', { role: 'light', agent: { toml: '' } }],
  ['bad-key', { role: 'light', key: 'not a key' }],
  ['bad-name', { role: 'light', name: 'x'.repeat(200) }],
  ['bad-name', { name: 'x'.repeat(200) }]
])('startNode rejects with the code %s (case %#)', async (code, options) => {
  await expect(startNode({ join: testnet.url, ...options })).rejects.toMatchObject({ code })
})
