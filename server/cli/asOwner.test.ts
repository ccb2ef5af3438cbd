/** @module-tag slow */
/** Runs the command in one data folder as a service's user and as root, who has another home. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, chownSync, cpSync, globSync, linkSync, lstatSync, mkdirSync, renameSync } from 'node:fs'
import { symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { findFreePort } from '#platform/server/freePort'
import { scaledTimeout } from '#scripts/test/timeouts'
import { rootProblem } from '#scripts/test/requirements'
import { EVENTUALLY } from '../testing/fullDisk.ts'
import { scratchFolder } from '../testing/released.ts'

vi.setConfig({ testTimeout: scaledTimeout(240_000) })

const COMMAND = fileURLToPath(new URL('command.ts', import.meta.url))
const SERVICE = 61234
const ROOT = 0

let top = ''
const path = name => join(top, name)

async function launch(uid, ...args) {
  const port = await findFreePort()
  const home = path(uid === ROOT ? 'root' : 'service')
  const env = { PATH: process.env.PATH, HOME: home, PORT: String(port), QUORUMBLE_DATA: path('service/data') }
  const child = spawn(process.execPath, [COMMAND, ...args], { env, uid, gid: uid })
  const ended = once(child, 'close').then(([code]) => code)
  const status = async () => (await fetch(`http://127.0.0.1:${port}/api/status`)).json()
  const command = { output: '', ended, status, stop: (signal = 'SIGTERM') => (child.kill(signal), ended) }
  for (const stream of [child.stdout, child.stderr]) stream.on('data', chunk => (command.output += chunk))
  onTestFinished(() => command.stop('SIGKILL'))
  return command
}

/** Starts a server, and waits until it has finalised some blocks. */
async function serve(uid, blocks, ...args) {
  const server = await launch(uid, '--block-interval', '200', ...args)
  const height = async () => {
    const { finalHeight, paused } = await server.status().catch(() => ({}))
    expect([finalHeight, paused], server.output).toEqual([expect.any(Number), null])
    return finalHeight
  }
  const first = await vi.waitFor(height, EVENTUALLY)
  await expect.poll(height, EVENTUALLY).toBeGreaterThanOrEqual(first + blocks)
  return server
}

const run = async (...args) => (await serve(...args)).stop()
const filesOfRoot = () =>
  globSync(['service/**', 'service/data/**/.*', 'service/.local/**'], { cwd: top }).filter(
    name => lstatSync(path(name), { throwIfNoEntry: false })?.uid === ROOT
  )

describe.skipIf(rootProblem() !== null)('root in a service’s data folder', () => {
  beforeEach(async () => {
    top = scratchFolder()
    chmodSync(top, 0o755)
    for (const name of ['root', 'service']) mkdirSync(path(name), { mode: 0o700 })
    chownSync(path('service'), SERVICE, SERVICE)
    await run(SERVICE, 2)
  })

  it('restores a backup, which the service continues in place of the folder that was given up', async () => {
    cpSync(path('service/data'), path('service/backup'), { recursive: true })
    chownSync(path('service/backup'), SERVICE, SERVICE)
    await run(SERVICE, 20)
    renameSync(path('service/data'), path('service/old'))
    renameSync(path('service/backup'), path('service/data'))
    const forced = await serve(ROOT, 1, '--re-anchor')
    expect(filesOfRoot()).toEqual([])
    await forced.stop('SIGKILL')

    const old = await launch(SERVICE, '--data', path('service/old'))
    await expect.poll(() => old.output, EVENTUALLY).toContain('continued from another copy')
    await old.stop()
    await run(SERVICE, 1)
  })

  it('exports and imports a file that only root can reach, and forces the restart with its own state folder', async () => {
    const file = path('root/backup')
    expect(await (await launch(ROOT, '--export', file, '--with-key')).ended).toBe(0)
    expect([filesOfRoot(), lstatSync(file).uid]).toEqual([[], ROOT])
    await run(SERVICE, 20)
    expect(await (await launch(ROOT, '--import', file, '--new-network')).ended).toBe(0)
    await run(ROOT, 1, '--re-anchor')
    expect(filesOfRoot()).toEqual([])
    await run(SERVICE, 1)
  })

  it('backs the service up while it runs and while it is stopped, and restores it into its empty folder', async () => {
    const folder = path('root/backup')
    const server = await serve(SERVICE, 1)
    const online = await launch(ROOT, '--backup', folder)
    expect(await online.ended, online.output).toBe(0)
    await server.stop()
    expect(await (await launch(ROOT, '--backup', folder)).ended).toBe(0)
    expect([filesOfRoot(), lstatSync(join(folder, 'main.node')).uid]).toEqual([[], ROOT])
    renameSync(path('service/data'), path('root/old'))
    mkdirSync(path('service/data'))
    chownSync(path('service/data'), SERVICE, SERVICE)
    expect(await (await launch(ROOT, '--import', folder)).ended).toBe(0)
    expect(filesOfRoot()).toEqual([])
    await run(SERVICE, 1, '--re-anchor')
  })

  it('gives back the files of a folder that is hidden from its owner, even after a kill, and no others', async () => {
    for (const name of ['linked', 'named twice']) writeFileSync(path(`root/${name}`), '')
    symlinkSync(path('root'), path('service/data/link'))
    linkSync(path('root/named twice'), path('service/data/second name'))
    chmodSync(top, 0o700)
    await (await serve(ROOT, 1, '--new-network')).stop('SIGKILL')
    chmodSync(top, 0o755)
    await expect
      .poll(() => filesOfRoot().filter(name => !name.includes('link/')), EVENTUALLY)
      .toEqual(['service/data/second name'])
    expect(lstatSync(path('root/linked')).uid).toBe(ROOT)
    await run(SERVICE, 1)
  })

  it('leaves a file by hand, which the service names with its remedy and does not take for a copy', async () => {
    const [count] = globSync('service/.local/state/quorumble/watermarks/*', { cwd: top })
    const inData = ['', 'node/origin', 'node/CURRENT', 'lock/LOCK', 'promises', 'teacher']
    for (const file of [...inData.map(name => path(join('service/data', name))), path(count)]) {
      chownSync(file, ROOT, ROOT)
      chmodSync(file, 0o700)
      const service = await launch(SERVICE)
      expect(await service.ended).toBe(1)
      expect(service.output).toContain(`${file} cannot be used: permission denied. It belongs to root.`)
      expect(service.output).toMatch(/sudo chown -R|change the owner/)
      chownSync(file, SERVICE, SERVICE)
    }
    await run(SERVICE, 1)
  })
})
