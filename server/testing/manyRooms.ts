/** Runs a server with several rooms, and acts as its operator, its makers and its owners. */
import { join } from 'node:path'
import { expect, onTestFinished, vi } from 'vitest'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { roomPath } from '#shared/rooms/roomAddress'
import type { RoomSettings } from '#shared/rooms/roomSettings'
import type { MadeRoom, RoomListing, ServerListing } from '#shared/rooms/roomsApi'
import type { Status } from '#shared/views/status'
import { readOptions } from '../cli/options/options.ts'
import { startServer } from '../listener/server.ts'
import { openNode } from '../room/openNode.ts'
import { POLL } from './inProcessServer.ts'
import { scratchFolder } from './released.ts'
import { classAt } from './servedClass.ts'

export async function post(url: string, credential: string, call: object, headers = {}) {
  const init = { method: 'POST', body: JSON.stringify(call), headers: { [CREDENTIAL_HEADER]: credential, ...headers } }
  const response = await fetch(url, init)
  return { status: response.status, body: await response.json() }
}

/** Acts on the server at this port, which may run in another process. */
export function roomsAt(port: number, operatorSecret: string) {
  const url = `http://127.0.0.1:${port}/`
  const ask = (credential: string, call: object, headers = {}) => post(`${url}api/rooms`, credential, call, headers)
  const operate = (call: object) => ask(operatorSecret, call)
  const list = async () => (await operate({ kind: 'list' })).body as ServerListing

  function room({ name, secret }: { name: string | null; secret: string }) {
    const address = url + roomPath(name)
    const get = (path: string, headers = {}) => fetch(address + path, { headers })
    const status = async () => (await (await get('api/status')).json()) as Status
    const listing = async (): Promise<RoomListing | undefined> => (await list()).rooms.find(each => each.name === name)
    return {
      ...classAt(port, secret, roomPath(name)),
      name,
      address,
      get,
      status,
      listing,
      own: (call: object) => post(`${address}api/room`, secret, call),
      /** Waits until one more block is final. */
      async finalises(): Promise<void> {
        const { finalHeight } = await status()
        await expect.poll(async () => (await status()).finalHeight, POLL).toBeGreaterThan(finalHeight)
      },
      fallsAsleep: () => expect.poll(async () => (await listing())?.state, POLL).toBe('asleep')
    }
  }

  const order = (settings: Partial<RoomSettings> = {}, credential = operatorSecret, headers = {}) =>
    ask(
      credential,
      { kind: 'make', settings: { title: 'Test', blockIntervalMs: 1000, ...settings }, requestId: crypto.randomUUID() },
      headers
    )

  async function make(settings: Partial<RoomSettings> = {}, credential = operatorSecret) {
    const { body, status } = await order(settings, credential)
    expect(status, JSON.stringify(body)).toBe(200)
    return { ...room(body as MadeRoom), name: (body as MadeRoom).name }
  }
  return { url, ask, operate, list, room, order, make }
}

/** Runs the server in the test's process, and collects what it prints. */
export async function serveRooms(args: string[] = [], data = scratchFolder(), env = {}) {
  const lines: string[] = []
  for (const level of ['log', 'error'] as const) {
    const spy = vi.spyOn(console, level).mockImplementation((...parts: unknown[]) => void lines.push(parts.join(' ')))
    onTestFinished(() => spy.mockRestore())
  }
  const options = readOptions(['--data', data, ...args], env)!
  const server = await startServer({ ...options, port: 0 }, openNode, join(data, 'no page'))
  let stopping: Promise<void> | undefined
  const stop = () => (stopping ??= server.stop())
  onTestFinished(stop)
  const actors = roomsAt(server.port, server.operatorSecret)
  const folderOf = (name: string) => server.rooms.folders.pathOf(name)
  return {
    ...server,
    ...actors,
    main: actors.room({ name: null, secret: server.secret! }),
    data,
    folderOf,
    lines,
    stop
  }
}
