/**
 * Calls that version 0.3.0 accepted.
 * @module-tag slow
 */
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import type { Testnet } from '../library/library.ts'
import { advance, balances, testnet, TESTNET_TEST } from '../testing/testnet.ts'

/** Calls a method as a JavaScript program can, whatever its declared parameters. */
const call = (net: Testnet, method: keyof Testnet, ...args: unknown[]): unknown =>
  Reflect.apply(net[method] as () => unknown, net, args)

function captureWarnings(): () => unknown[] {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
  onTestFinished(() => warn.mockRestore())
  return () => warn.mock.calls.map(([message]) => message)
}

describe('a testnet', TESTNET_TEST, () => {
  it('ignores extra arguments without a warning', async () => {
    const warnings = captureWarnings()
    const net = await testnet({ nodes: 1 })
    const [from, to] = net.accounts
    await call(net, 'transfer', { from, to, amount: 1 }, { via: 7 })
    expect(await Promise.all(net.accounts.map(net.balance.bind(net)))).toEqual(['999', '1001', '1000'])
    await net.waitForHeight(1).then(net.heal.bind(net))
    await call(net, 'setLatency', 0, [0], 'extra')
    await call(net, 'crash', 0, 1)
    expect(net.nodes[0]!.running).toBe(false)
    await call(net, 'restart', 0, { timeoutMs: 9000 })
    await call(net, 'equivocate', 0, 1)
    await call(net, 'equivocate', 0, null)
    await advance(net, 2)
    expect(warnings()).toEqual([])
  })

  it('ignores unknown options and fields, and warns about each once', async () => {
    const warnings = captureWarnings()
    const net = await testnet({ nodes: 1, acounts: 1 } as object)
    const [from, to] = net.accounts
    const row = { label: 'small', from, to, amount: 5, fees: 3 }
    const shared = { via: 0, timeoutMs: TESTNET_TEST.timeout }
    const intent = { kind: 'transfer', to: to.publicKey, amount: '5', memo: 'rent' } as const
    for (let count = 0; count < 2; count++) {
      await net.transfer(row)
      await call(net, 'submit', from, intent, { node: 0 })
      await net.waitForHeight(1, shared)
      await net.checkAgreement(shared)
    }
    expect(await balances(net)).toEqual(['980', '1020', '1000'])
    expect(await net.nodes[0]!.submit({ kind: 'heartbeat', fee: '1' } as never)).toMatchObject({ ok: true })
    await call(net, 'attach', { plot: 1, agent: { config: '' } })
    expect(warnings()).toEqual([
      expect.stringContaining("startTestnet() ignores the unknown option 'acounts'. Did you mean accounts?"),
      "transfer() ignores the unknown options 'label', 'fees'. Did you mean fee? It takes from, to, amount, fee, via, timeoutMs.",
      "submit() ignores the unknown option 'node'. It takes via, timeoutMs.",
      "The transfer transaction ignores the unknown field 'memo'. It takes kind, to, amount, fee.",
      "waitForHeight() ignores the unknown option 'via'. It takes node, timeoutMs.",
      "checkAgreement() ignores the unknown option 'via'. It takes timeoutMs.",
      "The heartbeat transaction ignores the unknown field 'fee'. It takes kind.",
      expect.stringContaining("attach() ignores the unknown option 'plot'. Did you mean plotBytes?"),
      "The agent of attach() ignores the unknown option 'config'. It takes toml, script."
    ])
  })

  it('sends a new transfer for a spread receipt', async () => {
    captureWarnings()
    const net = await testnet({ nodes: 1 })
    const [from, to] = net.accounts
    const first = await net.transfer({ from, to, amount: 1 })
    expect(await net.transfer({ ...first, from, to, amount: 5 })).toMatchObject({ nonce: first.nonce + 1 })
    expect(await net.balance(to)).toBe('1006')
  })

  it('answers the calls that do not wait while process.nextTick is faked', async () => {
    const net = await testnet({ nodes: 2 })
    // Vitest refuses to fake nextTick in a child process, so this marks it as Sinon does.
    Reflect.set(process.nextTick, 'clock', {})
    const calls = [net.balance(net.accounts[0]), net.partition([0]), net.heal(), net.setLatency(0)]
    const waiting = net.checkAgreement()
    Reflect.deleteProperty(process.nextTick, 'clock')
    await expect(waiting).rejects.toMatchObject({ code: 'fake-timers' })
    expect(await Promise.all(calls)).toEqual(['1000', undefined, undefined, undefined])
  })
})
