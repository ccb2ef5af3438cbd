/** @module-tag slow */
import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { describe, expect, it } from 'vitest'
import { advance, testnet, TESTNET_TEST } from '../testing/testnet.ts'
import { signTransaction } from './library.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))

describe('custom transaction kinds', TESTNET_TEST, () => {
  it('can be sent and read through the library and the HTTP API', async () => {
    const net = await testnet({ nodes: 1 })
    const [alice, bob] = net.accounts
    const intentOf = (name: string) => ({ kind: 'custom', name: 'lease', values: { name, blocks: 1000 } }) as const
    const { height, fields } = await net.submit(alice, intentOf('printer'))
    expect(fields).toEqual({ action: 'custom', name: 'lease', values: { name: 'printer', blocks: 1000 } })
    const leases = [{ name: 'printer', holder: alice.publicKey, until: height + 999 }]
    expect(await net.nodes[0]!.custom('lease')).toMatchObject({ value: { name: 'lease', memory: { leases } } })
    await expect(net.submit(bob, intentOf('printer'))).rejects.toThrow(`holds this lease until block ${height + 999}`)

    const { value: account } = await net.nodes[0]!.account(bob.publicKey)
    const unsigned = { key: bob.key, networkId: net.networkId, nonce: account.nextNonce, intent: intentOf('door') }
    const { value: body } = await signTransaction(unsigned)
    expect((await fetch(`${net.url}/api/transactions`, { method: 'POST', body })).status).toBe(202)
    await expect
      .poll(async () => (await fetch(`${net.url}/api/custom/lease`)).json(), TESTNET_TEST)
      .toMatchObject({ memory: { leases: [...leases, { name: 'door', holder: bob.publicKey }] } })

    const unknown = await fetch(`${net.url}/api/custom/toString`)
    expect([unknown.status, await unknown.json()]).toEqual([
      404,
      { code: 'unknown-custom-kind', message: expect.stringContaining('one of poll, lease') }
    ])
  })

  it('let the program in docs/examples/drive.mjs take the chair, ask, vote and release the chair', async () => {
    const net = await testnet({ nodes: 1 })
    const source = JSON.stringify(new URL('library.ts', import.meta.url).href)
    const packageFromSource = `import { registerHooks } from 'node:module'
      registerHooks({ resolve: (name, context, next) => next(name === 'quorumble' ? ${source} : name, context) })`
    const { stdout } = await promisify(execFile)(
      process.execPath,
      ['--import', `data:text/javascript,${encodeURIComponent(packageFromSource)}`, 'docs/examples/drive.mjs', net.url],
      { cwd: root, ...TESTNET_TEST }
    )
    expect(stdout.match(/(?<="kind":")\w+/g)).toEqual(['custom', 'poll', 'answer', 'custom'])
    await advance(net, 1)
    const { memory } = (await net.nodes[0]!.custom('poll')).value
    expect(memory).toMatchObject({ question: 'A break at ten?', answers: [{ agent: memory.askedBy, option: 1 }] })
    expect(await net.nodes[0]!.account(memory.askedBy)).toMatchObject({ value: { name: 'Chair' } })
    expect(await net.nodes[0]!.custom('lease')).toMatchObject({ value: { memory: { leases: [] } } })
  })
})
