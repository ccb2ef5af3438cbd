/** Tests the options of `quorumble testnet`, and runs it as a process. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { signTransaction } from '../../library/library.ts'
import { readTestnetArguments } from './testnetCommand.ts'
import { exposureWarning } from './testnetOutput.ts'
import type { TestnetSummary } from './testnetOutput.ts'

const COMMAND = fileURLToPath(new URL('../command.ts', import.meta.url))
const eventually = { timeout: scaledTimeout(60_000), interval: 100 }
const read = (line: string) => readTestnetArguments(line.split(' ').filter(Boolean))

describe('the options of quorumble testnet', () => {
  it('default to port 8080 on loopback, and leave the rest to the library', () => {
    expect(read('')).toStrictEqual({ options: { host: '127.0.0.1', port: 8080 }, json: false })
    expect(read('--help')).toBeNull()
  })

  it('map to the options of startTestnet', () => {
    const line =
      '--nodes 7 --accounts 0 --balance 5 --seed demo --block-interval 500 --family midnight:vrf,slotMs=50 ' +
      '--recovery --no-anchor --conflicts influence --log warn --data chain --port 0 --host [::1] --json'
    expect(read(line)).toEqual({
      json: true,
      options: {
        nodes: 7,
        accounts: 0,
        balance: '5',
        seed: 'demo',
        blockIntervalMs: 500,
        family: 'midnight',
        mode: 'vrf',
        parameters: { slotMs: 50 },
        recovery: true,
        anchor: false,
        conflicts: 'influence',
        log: 'warn',
        data: 'chain',
        port: 0,
        host: '::1'
      }
    })
  })

  it.each([
    ['--nodes four', '--nodes is "four". Give a whole number.'],
    ['--port 0x50', '--port is "0x50"'],
    ['--data=', '--data is empty'],
    ['--node 4', 'Did you mean --nodes?'],
    ['4', 'testnet --help']
  ])('reject %s', (line, message) => expect(() => read(line)).toThrow(message))

  it('cause a warning about the keys unless the host is loopback', () => {
    for (const host of ['127.0.0.1', 'localhost', '::1']) expect(exposureWarning(host)).toBeNull()
    for (const host of ['0.0.0.0', '::', '192.168.0.7']) expect(exposureWarning(host)).toContain('keys as public')
  })
})

function start(...args: string[]) {
  const child = spawn(process.execPath, [COMMAND, 'testnet', ...args])
  const output = { out: '', err: '' }
  child.stdout.on('data', (chunk: Buffer) => (output.out += chunk.toString()))
  child.stderr.on('data', (chunk: Buffer) => (output.err += chunk.toString()))
  const ended = once(child, 'close').then(() => ({ code: child.exitCode, ...output }))
  onTestFinished(async () => {
    child.kill('SIGKILL')
    await ended
  })
  const prints = async (text: string): Promise<string> => {
    await vi.waitFor(() => expect(output.out, output.err).toContain(text), eventually)
    return output.out
  }
  return { child, ended, prints }
}

describe.skipIf(process.platform === 'win32')('quorumble testnet', { tags: 'slow' }, () => {
  const timeout = scaledTimeout(180_000)

  it('prints usable keys as JSON, stops on Ctrl-C, and resumes from its data folder', { timeout }, async () => {
    const data = await mkdtemp(join(tmpdir(), 'quorumble-testnet-command-'))
    onTestFinished(() => rm(data, { recursive: true, force: true }))
    const args = ['--accounts', '2', '--balance', '9000', '--data', data]
    const first = start(...args, '--port', '0', '--json')
    const line = await first.prints('\n')
    const { url, port, pid, networkId, accounts, validators, resumed } = JSON.parse(line) as TestnetSummary
    expect({ pid, resumed, validators: validators.length }).toEqual({
      pid: first.child.pid,
      resumed: false,
      validators: 4
    })

    const [alice, bob] = [accounts[0]!, accounts[1]!]
    const intent = { kind: 'transfer', to: bob.publicKey, amount: '500' } as const
    const signed = await signTransaction({ key: alice.key, networkId, nonce: alice.nonce, intent })
    if (!signed.ok) throw new Error(signed.message)
    const posted = await fetch(`${url}/api/transactions`, { method: 'POST', body: signed.value })
    expect(posted.status).toBe(202)
    const { id } = (await posted.json()) as { id: string }
    const lookUp = async () => (await fetch(`${url}/api/transactions/${id}`)).json()
    await vi.waitFor(async () => expect(await lookUp()).toMatchObject({ status: 'final' }), eventually)

    expect(await start('--port', String(port), '--json').ended).toEqual({
      code: 1,
      out: '',
      err: expect.stringMatching(new RegExp(`^Port ${port} is taken.* --port \\d+\\.\\n$`))
    })

    first.child.kill('SIGINT')
    expect(await first.ended).toEqual({ code: 0, out: line, err: '' })

    const second = start(...args, '--port', String(port))
    const summary = await second.prints('Press Ctrl-C to stop')
    for (const text of [`running at ${url}`, `resumed from ${data}`, alice.key, `${bob.publicKey}  9500`])
      expect(summary).toContain(text)
    for (const { publicKey } of validators) expect(summary).toContain(publicKey)
    second.child.kill('SIGTERM')
    expect(await second.ended).toMatchObject({ code: 0, err: '' })
  })

  it('stays on loopback under the variables of the container image, and says so', { timeout }, async () => {
    const data = await mkdtemp(join(tmpdir(), 'quorumble-testnet-command-'))
    onTestFinished(() => rm(data, { recursive: true, force: true }))
    onTestFinished(() => void vi.unstubAllEnvs())
    vi.stubEnv('HOST', '127.0.0.2')
    vi.stubEnv('QUORUMBLE_DATA', data)
    const testnet = start('--nodes', '1', '--accounts', '0', '--port', '0', '--json')
    const line = await testnet.prints('\n')
    const { port, networkUrl } = JSON.parse(line) as TestnetSummary
    expect(networkUrl).toBeNull()
    expect((await fetch(`http://127.0.0.1:${port}/healthz`)).ok).toBe(true)
    await expect(fetch(`http://127.0.0.2:${port}/healthz`)).rejects.toThrow('fetch failed')
    testnet.child.kill('SIGTERM')
    const { out, err } = await testnet.ended
    expect(out).toBe(line)
    expect(err).toMatch(/ignores HOST and listens on 127.0.0.1 only.* give --host 0.0.0.0/)
    expect(err).toContain('ignores QUORUMBLE_DATA. Give --data instead.')
  })

  it('names the flag whose value the library refuses', { timeout }, async () => {
    expect(await start('--block-interval', '5', '--port', '0').ended).toEqual({
      code: 1,
      out: '',
      err: expect.stringMatching(/^--block-interval .*100.*\n$/)
    })
  })
})
