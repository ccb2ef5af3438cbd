/** @module-tag slow */
/** Runs the `quorumble` command as a process, under the conditions of a service or a terminal. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { findFreePort } from '#platform/server/freePort'
import { startNode } from '../library/library.ts'
import { askToStop } from './process/stopSignals.ts'

const COMMAND = [process.execPath, fileURLToPath(new URL('command.ts', import.meta.url))]
/** Runs a command under a user id that has no entry in the password database. It needs no root. */
const AS_UNKNOWN_USER = ['unshare', '--user', '--map-user=61999']
const eventually = { timeout: scaledTimeout(90_000), interval: 100 }

/** Starts a command with an IPC channel, as `npm start` does, and with only these variables. */
function start([file, ...args]: string[], env: Record<string, string> = {}) {
  const child = spawn(file!, args, {
    env: { PATH: process.env.PATH, ...env },
    stdio: ['ignore', 'pipe', 'pipe', 'ipc']
  })
  const output = { out: '', err: '' }
  child.stdout!.on('data', (chunk: Buffer) => (output.out += chunk.toString()))
  child.stderr!.on('data', (chunk: Buffer) => (output.err += chunk.toString()))
  const ended = Promise.all([once(child, 'exit'), once(child.stderr!, 'close')]).then(() => ({
    code: child.exitCode,
    err: output.err
  }))
  onTestFinished(async () => {
    child.kill('SIGKILL')
    await ended
  })
  const prints = (text: string) => vi.waitFor(() => expect(output.out, output.err).toContain(text), eventually)
  return { child, ended, prints }
}

async function serverSettings() {
  const folder = await mkdtemp(join(tmpdir(), 'quorumble-command-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  return { PORT: String(await findFreePort()), QUORUMBLE_DATA: folder }
}

describe.skipIf(process.platform === 'win32')('quorumble', { timeout: scaledTimeout(180_000) }, () => {
  it('runs for a user without a home directory, and asks for a data folder if none is named', async ({ skip }) => {
    if (spawnSync(AS_UNKNOWN_USER[0]!, [...AS_UNKNOWN_USER.slice(1), 'true']).status !== 0)
      skip('This system does not allow user namespaces.')
    const server = start([...AS_UNKNOWN_USER, ...COMMAND], await serverSettings())
    await server.prints('Quorumble is running')
    server.child.kill('SIGTERM')
    expect(await server.ended).toMatchObject({ code: 0 })

    expect(await start([...AS_UNKNOWN_USER, ...COMMAND]).ended).toEqual({
      code: 1,
      err: expect.stringMatching(/^This user has no home directory.*QUORUMBLE_DATA\.\n$/)
    })
  })

  it('resumes the same room after Ctrl-C, although all its voters have left, and agrees with them when they return', async () => {
    const settings = await serverSettings()
    const startStudents = async () => {
      const url = `http://127.0.0.1:${settings.PORT}`
      const folders = ['ada', 'ben', 'cleo', 'dev'].map(name => join(settings.QUORUMBLE_DATA, 'students', name))
      const students = await Promise.all(folders.map(data => startNode({ join: url, data })))
      for (const student of students) onTestFinished(() => student.stop())
      return students
    }
    const serverStatus = async () => (await fetch(`http://127.0.0.1:${settings.PORT}/api/status`)).json()
    const allVoteBeyond = (students, height: number) =>
      vi.waitFor(() => {
        for (const student of students) {
          expect(student.status()).toMatchObject({ validator: true, anchor: 'seated', quorum: { present: 5 } })
          expect(student.status().finalHeight).toBeGreaterThan(height + 4)
        }
      }, eventually)

    const evening = start([...COMMAND, '--block-interval', '500'], settings)
    await evening.prints('Quorumble is running')
    const leaving = await startStudents()
    await allVoteBeyond(leaving, 0)
    await allVoteBeyond(leaving, (await serverStatus()).finalHeight)
    evening.child.kill('SIGINT')
    await evening.prints('Finality now waits for this server.')
    expect(await evening.ended).toMatchObject({ code: 0 })
    const { networkId, finalHeight, finalHash } = leaving[0].status()
    await Promise.all(leaving.map(student => student.stop()))

    const morning = start(COMMAND, settings)
    await morning.prints('Quorumble is running')
    await vi.waitFor(
      async () => expect((await serverStatus()).finalHeight).toBeGreaterThan(finalHeight + 4),
      eventually
    )
    expect(await serverStatus()).toMatchObject({ networkId, paused: null })

    const returning = await startStudents()
    await allVoteBeyond(returning, (await serverStatus()).finalHeight)
    for (const student of returning) {
      expect(student.status()).toMatchObject({ networkId, divergence: null, conflictingPeers: 0 })
      expect((await student.block(finalHeight)).value.hash).toBe(finalHash)
    }
  })

  it('survives the end of its output, and stops cleanly on a closed terminal or channel', async () => {
    const settings = await serverSettings()
    const url = `http://127.0.0.1:${settings.PORT}`
    const server = start(COMMAND, settings)
    server.child.stdout!.destroy()
    await vi.waitFor(async () => expect((await fetch(`${url}/healthz`)).status).toBe(200), eventually)

    const agent = start([...COMMAND, 'agent', '--join', url, '--data', join(settings.QUORUMBLE_DATA, 'agent')])
    await agent.prints('Press Ctrl-C to stop')
    agent.child.kill('SIGHUP')
    expect(await agent.ended).toMatchObject({ code: 0 })

    askToStop(server.child)
    expect(await server.ended).toMatchObject({ code: 0 })
  })

  it('refuses a second server with --new-network, and frees the folder when the first is killed', async () => {
    const settings = await serverSettings()
    const first = start(COMMAND, settings)
    await first.prints('Quorumble is running')
    const before = await readdir(settings.QUORUMBLE_DATA)
    const second = [...COMMAND, '--new-network', '--port', String(await findFreePort())]
    expect(await start(second, settings).ended).toEqual({
      code: 1,
      err: expect.stringMatching(/^\S+ is in use by another process\..*--data\.\n$/)
    })
    expect(await readdir(settings.QUORUMBLE_DATA)).toEqual(before)

    first.child.kill('SIGKILL')
    await first.ended
    await start(second, settings).prints('Quorumble is running')
  })

  it('stops if the channel is closed before the program has loaded', async () => {
    const server = start(COMMAND, await serverSettings())
    askToStop(server.child)
    expect(await server.ended).toEqual({ code: 0, err: '' })
  })
})
