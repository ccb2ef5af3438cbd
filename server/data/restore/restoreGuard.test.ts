/** @module-tag slow */
/** Restores, moves and restarts the data folder of a real server. */
import { cpSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { exportOrImport } from '../../backup/exportImport.ts'
import { readOptions } from '../../cli/options/options.ts'
import { startNode } from '../../library/library.ts'
import { POLL, serve } from '../../testing/inProcessServer.ts'
import { scratchFolder } from '../../testing/released.ts'

vi.setConfig({ testTimeout: scaledTimeout(180_000) })

let output = ''
let folder = ''
/** Names the state folder. A new container or another machine has a new one. */
let machine = ''
beforeEach(() => {
  output = ''
  folder = scratchFolder()
  machine = 'first machine'
  for (const level of ['log', 'error']) vi.spyOn(console, level).mockImplementation(text => (output += `${text}\n`))
})
afterEach(() => vi.restoreAllMocks())

const path = name => join(folder, name)
const options = (...args) =>
  readOptions(['--data', path('data'), '--block-interval', '200', ...args], { XDG_STATE_HOME: path(machine) })
const copy = (from, to) => cpSync(path(from), path(to), { recursive: true, preserveTimestamps: true })
const remove = name => rmSync(path(name), { recursive: true })
const statusOf = async server => (await server.get('/api/status')).json()

/** Runs the server for some blocks, which fails if it waits for its operator. */
async function run(blocks, ...args) {
  const server = await serve(options(...args))
  expect(server.node.status().paused).toBeNull()
  await server.finalises(blocks)
  await server.stop()
  return server.node.status()
}

/** Makes a backup of the folder and an export, and then lets the room go on. */
async function runPastBackup() {
  const backedUp = await run(3)
  copy('data', 'backup')
  await exportOrImport(options('--export', path('file'), '--with-key'))
  await run(5)
  return backedUp
}

function restoreFolder() {
  remove('data')
  copy('backup', 'data')
}

async function serveRestored(...args) {
  output = ''
  const server = await serve(options(...args))
  expect(output).toMatch(/signs nothing .* --new-network .* --re-anchor/)
  expect((await statusOf(server)).paused).toMatchObject({ cause: 'restored' })
  return server
}

async function command(server, kind) {
  const teacher = readFileSync(join(path('data'), 'teacher'), 'utf8').trim()
  const body = JSON.stringify({ teacher, since: 0, do: { kind } })
  const headers = { 'content-type': 'application/json' }
  expect((await fetch(`${server.url}/api/class`, { method: 'POST', headers, body })).status).toBe(200)
}

describe('a restored authority', () => {
  it.each([
    ['a copy of its folder', async () => restoreFolder()],
    [
      'a copy that is written over its folder, in a new container',
      async () => {
        machine = 'new container'
        for (const name of readdirSync(path('data/node'))) if (name !== 'origin') remove(`data/node/${name}`)
        copy('backup', 'data')
      }
    ],
    [
      'a copy of its database alone, on another machine',
      async () => {
        machine = 'other machine'
        remove('data')
        copy('backup/node', 'data/node')
      }
    ],
    [
      'an exported file',
      async () => {
        machine = 'other machine'
        remove('data')
        await exportOrImport(options('--import', path('file')))
      }
    ]
  ])('serves the chain from %s, and continues it only after --re-anchor', async (_, restore) => {
    const { finalHeight, finalHash } = await runPastBackup()
    await restore()
    for (let start = 0; start < 2; start++) {
      const server = await serveRestored()
      await expect.poll(() => output, POLL).toContain('The room is paused')
      const block = await (await server.get(`/api/blocks/${finalHeight}`)).json()
      expect(block).toMatchObject({ hash: finalHash })
      expect(await server.node.submit({ kind: 'heartbeat' })).toMatchObject({ ok: false, code: 'restored' })
      expect(server.node.counters).not.toHaveProperty('proposalsStored')
      await server.stop()
    }
    await run(2, '--re-anchor')
    await run(2)
  })

  it('gets a new room with --new-network, and still waits when the old one is reopened', async () => {
    const { networkId } = await runPastBackup()
    restoreFolder()
    expect((await run(2, '--new-network')).networkId).not.toBe(networkId)
    const aside = readdirSync(path('data')).find(name => name.startsWith('node-until-'))
    await serveRestored('--reopen', aside)
  })

  it.each([
    ['restart', true],
    ['next', false]
  ])('follows the teacher’s command "%s"', async (kind, isSameRoom) => {
    const { networkId, finalHeight } = await runPastBackup()
    restoreFolder()
    const server = await serveRestored()
    await command(server, kind)
    await expect.poll(async () => (await statusOf(server)).finalHeight, POLL).toBeGreaterThan(finalHeight + 2)
    expect((await statusOf(server)).networkId === networkId).toBe(isSameRoom)
    await server.stop()
    await run(2)
  })

  it('fetches the lost blocks from a full node, and still waits', async () => {
    await run(3)
    copy('data', 'backup')
    const original = await serve(options())
    const first = await startNode({ join: original.url, data: path('member') })
    onTestFinished(() => first.stop())
    await original.finalises(20)
    await first.waitUntilCurrent()
    await original.stop()
    await first.stop()
    const { finalHeight } = original.node.status()
    restoreFolder()

    const restored = await serveRestored()
    const member = await startNode({ join: restored.url, data: path('member') })
    onTestFinished(() => member.stop())
    await expect.poll(() => restored.node.status().finalHeight, POLL).toBeGreaterThanOrEqual(finalHeight - 1)
    expect(restored.node.status().paused).toMatchObject({ cause: 'restored' })
    expect(restored.node.counters).not.toHaveProperty('votesCast')
    const reached = restored.node.status().finalHeight
    const [own, members] = await Promise.all([restored.node.block(reached), member.block(reached)])
    expect(own.value.hash).toBe(members.value.hash)
    await member.stop()
    await restored.stop()
    await run(2, '--re-anchor')
  })

  it('makes the nodes of the lost blocks fail once it finalises others, while it is still below them', async () => {
    await run(3)
    copy('data', 'backup')
    const original = await serve(options())
    const roles = ['light', 'full']
    const join = (server, role) => startNode({ join: server.url, role, data: path(role) })
    await original.finalises(30)
    for (const role of roles) {
      const node = await join(original, role)
      await node.waitUntilCurrent()
      await node.stop()
    }
    await original.stop()
    restoreFolder()

    const held = await serveRestored()
    const ahead = await join(held, 'light')
    onTestFinished(() => ahead.stop())
    await expect.poll(() => ahead.status(), POLL).toMatchObject({ reasonCode: 'ahead-of-peers', isCurrent: false })
    await ahead.stop()
    await held.stop()

    const forced = await serve(options('--re-anchor'))
    await forced.finalises(3)
    await forced.stop()
    // A copy that waits for its operator stays at its height.
    machine = 'other machine'
    renameSync(path('data'), path('forced'))
    copy('forced', 'data')
    const below = await serveRestored()
    for (const role of roles) {
      const node = await join(below, role)
      onTestFinished(() => node.stop())
      await expect.poll(() => node.status(), POLL).toMatchObject({ divergence: 'chain', isCurrent: false })
      expect(node.status().finalHeight).toBeGreaterThan(below.node.status().finalHeight)
      const diverged = { ok: false, code: 'diverged' }
      expect(await node.waitUntilCurrent()).toMatchObject(diverged)
      expect(await node.account(node.status().publicKey)).toMatchObject(diverged)
      expect(await node.submit({ kind: 'heartbeat' })).toMatchObject(diverged)
    }
  })
})

describe('a folder that was given up for another copy', () => {
  const at = name => ['--data', path(name)]
  const GIVEN_UP =
    /has been continued from another copy of its data.* give --data the folder in which the room last ran/

  async function expectSilent(name, ...args) {
    const server = await serveRestored(...at(name), ...args)
    expect(output).toMatch(GIVEN_UP)
    expect(await server.node.submit({ kind: 'heartbeat' })).toMatchObject({ ok: false, code: 'restored' })
    await server.stop()
    expect(server.node.counters).not.toHaveProperty('votesCast')
  }

  it.each([
    ['a copy', async () => undefined],
    ['an import', () => (remove('backup'), exportOrImport(options(...at('backup'), '--import', path('file'))))]
  ])('signs nothing after a forced restart of %s, which continues', async (_, restore) => {
    await runPastBackup()
    await run(20)
    await restore()
    await run(1, ...at('backup'), '--re-anchor')
    await expectSilent('data')
    await run(1, ...at('backup'))
    machine = 'new container'
    await expectSilent('data')
  })

  it('signs nothing beside the running copy, after an import of its own past, or when it is reopened', async () => {
    await runPastBackup()
    const chosen = await serve(options(...at('backup'), '--re-anchor'))
    await exportOrImport(options('--import', path('file')))
    await run(1, '--new-network')
    const aside = readdirSync(path('data')).find(name => name.startsWith('node-until-'))
    await expectSilent('data', '--reopen', aside)
    await chosen.finalises(15)
    await chosen.stop()
    await expectSilent('data')
    await run(1, ...at('backup'))
  })

  it('follows each later choice, also one that returns to the first folder', async () => {
    await runPastBackup()
    copy('backup', 'second backup')
    await run(8, ...at('backup'), '--re-anchor')
    await run(1, ...at('second backup'), '--re-anchor')
    for (const name of ['data', 'backup']) await expectSilent(name)
    await run(1, '--re-anchor')
    await expectSilent('second backup')
    await run(1)
  })

  it('stops signing if it is still running', async () => {
    await runPastBackup()
    const forgotten = await serve(options())
    const chosen = await serve(options(...at('backup'), '--re-anchor'))
    await expect.poll(async () => (await statusOf(forgotten)).paused, POLL).toMatchObject({ cause: 'restored' })
    expect(output).toMatch(GIVEN_UP)
    await chosen.stop()
    await forgotten.stop()
    await run(1, ...at('backup'))
  })

  it('signs nothing as soon as a move by copying has been started', async () => {
    await run(2)
    copy('data', 'new disk')
    await serve(options(...at('new disk')))
    await expectSilent('data')
  })
})

it('continues after a new container, a rename, a move to another disk, --reopen and an import of its own past', async () => {
  await runPastBackup()
  machine = 'new container'
  await run(2)

  machine = 'third container'
  renameSync(folder, (folder = join(scratchFolder(), 'renamed')))
  await run(2)

  renameSync(path('data'), path('old disk'))
  copy('old disk', 'data')
  await run(2)

  await run(2, '--new-network')
  await run(
    2,
    '--reopen',
    readdirSync(path('data')).find(name => name.startsWith('node-until-'))
  )

  await exportOrImport(options('--import', path('file')))
  await run(2)
  expect(output).not.toContain('signs nothing')
})

it('lets a server that is not the authority continue from a copy', async () => {
  const founder = await serve({ ...options(), dataDirectory: path('founder') })
  await run(3, '--join', founder.url)
  copy('data', 'backup')
  await run(3, '--join', founder.url)
  restoreFolder()
  await run(3, '--join', founder.url)
})
