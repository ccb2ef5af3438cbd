import { mkdir, mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { StartError } from './startError.ts'
import { exportOrImport } from './backup/exportImport.ts'
import { replayRecording } from './cli/replay.ts'
import { startServer } from './listener/server.ts'
import { openStore } from './data/openStore.ts'
import type { OpenNode } from './room/roomHost.ts'
import { isSameSecret } from './data/secretFile.ts'
import { FakeNode } from './testing/fakeNode.ts'
import { consoleReporter } from '#platform/server/output'

let root = ''
beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'quorumble-server-'))
  // These hooks run in reverse order, so the folder goes last. Windows cannot delete an open database.
  onTestFinished(() => rm(root, { recursive: true, force: true }))
})

const options = (parts: { newNetwork?: boolean; port?: number } = {}) => ({
  host: '127.0.0.1',
  port: parts.port ?? 0,
  dataDirectory: join(root, 'data'),
  newNetwork: parts.newNetwork ?? false,
  blockIntervalMs: null,
  family: null,
  membership: 'open' as const,
  authority: null,
  leakAfter: null,
  role: 'archive' as const,
  forcesRestart: false,
  invited: [],
  transfer: null,
  record: null,
  replay: null,
  passphrase: null,
  openKey: false
})

/**
 * Opens a fake node that, like a real one, stores a genesis on its first start and closes the store
 * when it stops.
 */
const openWith =
  (genesis: number, seen: (Uint8Array | undefined)[] = []): OpenNode =>
  async store => {
    seen.push((await store.load())?.genesis)
    if (seen.at(-1) === undefined) await store.init(Uint8Array.of(genesis))
    const node = new FakeNode()
    node.lastTickAt = Date.now()
    node.stop = () => store.close()
    return { node, acceptWebSocket: ({ socket }) => socket.destroy() }
  }

const dist = (): string => join(root, 'dist')

describe('startServer', () => {
  it('reports healthy once started, and stops listening once stopped', async () => {
    const server = await startServer(options(), openWith(1), dist())
    expect((await fetch(`http://127.0.0.1:${server.port}/healthz`)).status).toBe(200)
    expect(server.pageIsBuilt).toBe(false)
    await server.stop()
    await expect(fetch(`http://127.0.0.1:${server.port}/healthz`)).rejects.toThrow()
  })

  it('rejects an empty teacher secret even while the server is still starting', async () => {
    const probe = await startServer(options(), openWith(1), dist())
    await probe.stop()
    const body = JSON.stringify({ teacher: '', do: { kind: 'end', back: false } })
    const statuses = new Set()
    const poll = async () => {
      while (!statuses.has(403) && !statuses.has(200)) {
        const response = await fetch(`http://127.0.0.1:${probe.port}/api/class`, { method: 'POST', body }).catch(
          () => null
        )
        await response?.arrayBuffer()
        statuses.add(response?.status)
      }
    }
    const withClassControls = async (...args) => ({
      ...(await openWith(1)(...args)),
      controls: { setSuspended: () => undefined }
    })
    const [server] = await Promise.all([
      startServer(options({ port: probe.port }), withClassControls, dist()),
      poll(),
      poll(),
      poll(),
      poll()
    ])
    await server.stop()
    expect(statuses).toContain(403)
    expect(statuses).not.toContain(200)
    for (const secret of [null, '']) expect(isSameSecret(secret, '')).toBe(false)
  })

  it('returns 503 while the node starts', async () => {
    let port = 0
    const first = await startServer(options(), openWith(1), dist())
    await first.stop()
    port = first.port
    let statusDuringStart = 0
    const server = await startServer(
      options({ port }),
      async (store, given) => {
        statusDuringStart = (await fetch(`http://127.0.0.1:${port}/healthz`)).status
        return openWith(1)(store, given)
      },
      dist()
    )
    expect(statusDuringStart).toBe(503)
    await server.stop()
  })

  it('reopens its data after a restart, and archives that data when asked for a new network', async () => {
    const seen: (Uint8Array | undefined)[] = []
    for (const newNetwork of [false, false, true]) {
      const server = await startServer(options({ newNetwork }), openWith(7, seen), dist())
      await server.stop()
    }
    expect(seen).toEqual([undefined, Uint8Array.of(7), undefined])
    expect((await readdir(join(root, 'data'))).filter(name => name.startsWith('node-until-'))).toHaveLength(1)
  })

  it('throws a helpful StartError when another server is using the data folder', async () => {
    const first = await startServer(options(), openWith(1), dist())
    const second = startServer(options(), openWith(1), dist())
    await expect(second).rejects.toThrow(StartError)
    await expect(second).rejects.toThrow(/in use by another process.*--data/)
    await first.stop()
  })

  const ASIDE = 'node-until-2026'
  const entries = async () => (await readdir(join(root, 'data'))).sort()
  const intruders = {
    'a server with --new-network': () => startServer(options({ newNetwork: true }), openWith(2), dist()),
    'a server with --reopen': () => startServer({ ...options(), reopen: ASIDE }, openWith(2), dist()),
    '--export with --reopen': () =>
      exportOrImport({ ...options(), reopen: ASIDE, transfer: { kind: 'export', file: join(root, 'node.file') } }),
    '--replay with --reopen': () => replayRecording({ ...options(), reopen: ASIDE }, join(root, 'recording'))
  }

  describe.each(Object.entries(intruders))('refuses %s and moves nothing', (_, intrude) => {
    beforeEach(() => mkdir(join(root, 'data', ASIDE), { recursive: true }))

    it('while a server is running', async () => {
      const first = await startServer(options(), openWith(1), dist())
      onTestFinished(() => first.stop())
      const before = await entries()
      await expect(intrude()).rejects.toThrow(/in use by another process.*--data/)
      expect(await entries()).toEqual(before)
    })

    it('while a server has closed its store, as it does between two rooms', async () => {
      let store
      const first = await startServer(options(), (given, more) => openWith(1)((store = given), more), dist())
      onTestFinished(() => first.stop())
      await store.close()
      const before = await entries()
      await expect(intrude()).rejects.toThrow(/in use by another process/)
      expect(await entries()).toEqual(before)
    })

    it('while a testnet’s validator holds only the lock of the store', async () => {
      const store = await openStore(options(), consoleReporter)
      onTestFinished(() => store.close())
      await expect(intrude()).rejects.toThrow(/in use by another process/)
      expect(await entries()).toEqual(['lock', 'node', ASIDE])
    })
  })

  it('releases the port and the folder when the node fails to start', async () => {
    const first = await startServer(options(), openWith(1), dist())
    await first.stop()
    const failing = startServer(options({ port: first.port }), () => Promise.reject(new Error('no node')), dist())
    await expect(failing).rejects.toThrow('no node')
    await expect(fetch(`http://127.0.0.1:${first.port}/healthz`)).rejects.toThrow()
    await (await startServer(options(), openWith(1), dist())).stop()
  })
})
