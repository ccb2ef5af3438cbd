/**
 * Runs the real server process as `npm start` does, and checks what the operator sees after a
 * mistake.
 */
import { spawn } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { createServer } from 'node:net'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { toHex } from '#core/encoding/bytes'
import { signerAt } from '#core/testing/network'
import { findFreePort } from '#platform/server/freePort'
import { version } from '../packageFiles.ts'

const main = fileURLToPath(new URL('main.ts', import.meta.url))
let data = ''
beforeAll(async () => {
  data = await mkdtemp(join(tmpdir(), 'quorumble-main-'))
})
afterAll(() => rm(data, { recursive: true, force: true }))

function runMain(
  env: Record<string, string>,
  args: string[] = []
): Promise<{ code: number | null; out: string; err: string }> {
  const child = spawn(process.execPath, [main, ...args], {
    env: { ...process.env, QUORUMBLE_DATA: data, ...env }
  })
  let [out, err] = ['', '']
  child.stdout.on('data', (chunk: Buffer) => (out += chunk.toString()))
  child.stderr.on('data', (chunk: Buffer) => (err += chunk.toString()))
  return new Promise(resolve => child.once('close', code => resolve({ code, out, err })))
}

/** Asserts that the error is a single line without a stack trace or other internals. */
function expectOneLineError(err: string): void {
  expect(err.trim().split('\n')).toHaveLength(1)
  expect(err).not.toMatch(/\bat .*:\d+|Error:|node:/)
}

describe('npm start: command line and errors', () => {
  it.each([
    ['a PORT that is not a number', { PORT: 'eighty' }, /not a number/],
    ['a PORT out of range', { PORT: '70000' }, /out of range/],
    ['a HOST that is not on this machine', { PORT: '18099', HOST: '203.0.113.7' }, /not an address of this machine/],
    ['a data folder that is a file', { PORT: '18098', QUORUMBLE_DATA: main }, /not a directory/]
  ])('reports %s in one line and exits with code 1', { tags: 'slow' }, async (_, env, message) => {
    const { code, out, err } = await runMain(env)
    expect(err).toMatch(message)
    expectOneLineError(err)
    expect([code, out]).toEqual([1, ''])
  })

  it('reports a PORT that is in use in one line and exits with code 1', { tags: 'slow' }, async () => {
    const other = createServer()
    await new Promise<void>(resolve => other.listen(0, '127.0.0.1', resolve))
    const { code, err } = await runMain({ PORT: String((other.address() as AddressInfo).port) })
    await new Promise(resolve => other.close(resolve))
    expect(err).toMatch(/taken by another program.*--port \d+/)
    expectOneLineError(err)
    expect(code).toBe(1)
  })

  it('prints the options with --help', async () => {
    const { code, out, err } = await runMain({}, ['--help'])
    expect([code, err]).toEqual([0, ''])
    for (const name of ['PORT', 'HOST', 'QUORUMBLE_DATA', '--new-network', '--block-interval'])
      expect(out).toContain(name)
  })

  it('prints the version with --version and exits', { tags: 'slow' }, async () =>
    expect(await runMain({}, ['--version'])).toMatchObject({
      code: 0,
      out: `${version}\n`,
      err: ''
    })
  )
})

describe('npm start with --invite', () => {
  it(
    'registers the listed guests in an invitation-only room that the server administers',
    { tags: 'slow', timeout: scaledTimeout(60_000) },
    async () => {
      const port = await findFreePort()
      const folder = await mkdtemp(join(tmpdir(), 'quorumble-guests-'))
      const ada = toHex(signerAt(1).publicKey)
      const args = [
        '--membership',
        'invited',
        '--invite',
        `${ada}=Ada`,
        '--data',
        folder,
        '--port',
        String(port),
        '--block-interval',
        '500'
      ]
      const child = spawn(process.execPath, [main, ...args], {
        env: { ...process.env, HOST: '127.0.0.1' }
      })
      let output = ''
      const invitationLogged = new Promise<void>((resolve, reject) => {
        child.once('exit', () => reject(new Error(`The server exited early: ${output}`)))
        for (const stream of [child.stdout, child.stderr])
          stream.on('data', (chunk: Buffer) => {
            output += chunk.toString()
            if (/Ada is (not )?invited/.test(output)) resolve()
          })
      })
      try {
        await invitationLogged
        expect(output).toContain('Ada is invited.')
        // Poll until the guest's on-chain record can be proved. In an invitation-only room, only
        // the server and its guests have such a record.
        while ((await fetch(`http://127.0.0.1:${port}/api/proof/agent/${ada}`)).status !== 200)
          await new Promise(resolve => setTimeout(resolve, 100))
      } finally {
        const closed = new Promise(resolve => child.once('close', resolve))
        child.kill('SIGTERM')
        await closed
        await rm(folder, { recursive: true, force: true })
      }
    }
  )
})
