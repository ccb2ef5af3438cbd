/** @module-tag slow */
/** Checks that a real single-validator server continues from a backup taken at any moment. */
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readOptions } from '../cli/options/options.ts'
import { openStore } from '../data/openStore.ts'
import { freshServerIdentity } from '../data/serverKey.ts'
import { POLL, serve } from '../testing/inProcessServer.ts'
import { scratchFolder } from '../testing/released.ts'
import { exportOrImport } from '../backup/exportImport.ts'
import { consoleReporter } from '#platform/server/output'

const SLOW = { timeout: scaledTimeout(120_000) }

let output = ''
let folder = ''
beforeEach(() => {
  output = ''
  folder = scratchFolder()
  for (const level of ['log', 'error']) vi.spyOn(console, level).mockImplementation(text => (output += `${text}\n`))
})
afterEach(() => vi.restoreAllMocks())

const options = (name, ...args) => ({
  ...readOptions(['--data', join(folder, name), '--block-interval', '200', ...args], {}),
  port: 0
})
const backUp = name => exportOrImport(options(name, '--export', join(folder, 'backup'), '--with-key'))
const restore = (name, ...args) => exportOrImport(options(name, '--import', join(folder, 'backup'), ...args))

/**
 * Runs a server until a store write satisfies `isLast`, drops all later writes, and stops the
 * server.
 */
async function stopAfter(isLast, act = async () => undefined) {
  let isOver = false
  const server = await serve(options('first'), store => {
    for (const method of ['castVote', 'commit']) {
      const write = store[method].bind(store)
      store[method] = async (written, ...otherArgs) => {
        if (isOver) return method === 'castVote' ? { ok: false, code: 'key-in-use', existing: null } : undefined
        isOver = isLast(written)
        return write(written, ...otherArgs)
      }
    }
  })
  await act(server)
  await expect.poll(() => isOver, POLL).toBe(true)
  await server.stop()
}

it.each(['propose', 'notarise', 'finalise'])(
  'a server finalises the block that it had already signed, when restored from a backup taken just after its "%s" step',
  SLOW,
  async kind => {
    let signed
    await stopAfter(row => (signed = row).kind === kind && row.height === 3)
    expect(await backUp('first')).not.toContain('--re-anchor')
    await restore('second')
    const server = await serve(options('second', '--re-anchor'))
    expect(output).not.toContain('vote again at heights')
    await server.finalises(3)
    expect((await server.node.block(3)).value.hash).toBe(signed.hash)
  }
)

it(
  'a server continues from a backup taken before its newest recovery checkpoint was included in a block',
  SLOW,
  async () => {
    await stopAfter(
      batch => batch.final?.anchor !== undefined,
      async ({ node, finalises }) => {
        await finalises(2)
        // The store confirms nothing after the checkpoint, so this request is never answered.
        void node.submit({ kind: 'reanchor' })
      }
    )
    await backUp('first')
    await restore('second')
    const store = await openStore(options('second'), consoleReporter)
    expect((await store.load()).final.anchor).toBeDefined()
    await store.close()
    await (await serve(options('second', '--re-anchor'))).finalises(3)
  }
)

it(
  'a restored server reports a pause when its key may already have signed the next height, and continues after a forced restart (--re-anchor)',
  SLOW,
  async () => {
    await stopAfter(batch => batch.final?.height === 2)
    // Earlier releases exported only the height up to which the key had signed.
    const store = await openStore(options('first'), consoleReporter)
    await store.replaceIdentity(await store.identity(freshServerIdentity), { height: 3, promises: 9 })
    await store.close()
    await backUp('first')
    expect(await restore('second')).toMatch(/signs nothing .* --new-network .* --re-anchor/)

    const silent = await serve(options('second'))
    await expect.poll(() => output, POLL).toContain('The room is paused at final block 2.')
    const health = await silent.get('/healthz')
    expect([health.status, await health.json()]).toMatchObject([200, { ok: true, paused: true }])
    expect(await (await silent.get('/metrics')).text()).toContain('quorumble_paused 1\n')
    await silent.stop()

    const forced = await serve(options('second', '--re-anchor'))
    expect(output).toContain('vote again at heights 3 to 3')
    await expect.poll(() => output, POLL).toContain('The room continues from this server’s blocks')
    expect(await (await forced.get('/healthz')).json()).toMatchObject({ paused: false })
  }
)

it(
  'a server whose data folder is rolled back to an old backup needs one forced restart (--re-anchor), and starts normally afterwards',
  SLOW,
  async () => {
    await stopAfter(batch => batch.final?.height === 2)
    await backUp('first')
    const later = await serve(options('first'))
    await later.finalises(12)
    await later.stop()
    expect(await restore('first', '--new-network')).toContain('--re-anchor')
    for (const args of [['--re-anchor'], []]) {
      const server = await serve(options('first', ...args))
      await server.finalises(2)
      await server.stop()
    }
  }
)
