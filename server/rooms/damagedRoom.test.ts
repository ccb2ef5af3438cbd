/** @module-tag slow */
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { POLL } from '../testing/inProcessServer.ts'
import { serveRooms } from '../testing/manyRooms.ts'

vi.setConfig({ testTimeout: scaledTimeout(120_000) })

const overwrite = (pattern: string) => (folder: string) =>
  globSync(pattern, { cwd: folder }).forEach(name => writeFileSync(join(folder, name), '{"damaged'))

const DAMAGES = {
  'class.json': overwrite('class.json'),
  'room.json': overwrite('room.json'),
  teacher: overwrite('teacher'),
  'its database': overwrite('node/{CURRENT,MANIFEST-*}'),
  'a lost database': (folder: string) => rmSync(join(folder, 'node'), { recursive: true })
}

/** Returns a stopped server with two further rooms. All three have had a class. */
async function threeRooms() {
  const server = await serveRooms(['--block-interval', '300'])
  const [first, second] = [await server.make(), await server.make()]
  for (const room of [server.main, first, second]) {
    await room.own({ kind: 'rename', title: 'Named' })
    await room.enter(1, 'Ada')
  }
  await Promise.all([server.main, first].map(room => room.finalises()))
  await server.stop()
  return { server, first, second }
}

it.each(Object.keys(DAMAGES))('fails alone, and tells only the operator why: %s', async kind => {
  const { server, first, second } = await threeRooms()
  for (const folder of [server.data, server.folderOf(first.name)]) DAMAGES[kind](folder)

  const again = await serveRooms([], server.data)
  for (const room of [again.main, again.room(first)]) {
    const refused = await room.get('api/status')
    expect(refused.status).toBe(503)
    expect(await refused.json()).toEqual({ code: 'room-damaged', message: expect.not.stringContaining(server.data) })
    expect(await room.listing()).toMatchObject({ state: 'damaged', problem: expect.stringContaining(server.data) })
  }
  expect((await again.room(first).get('healthz')).status).toBe(503)
  expect(await (await again.main.get('healthz')).json()).toMatchObject({ ok: true, damaged: true })
  expect(again.lines.filter(line => line.startsWith(`[${first.name}] The room cannot be opened.`))).toHaveLength(1)
  await again.room(second).finalises()
  expect((await again.operate({ kind: 'delete', name: first.name })).status).toBe(200)
})

it('opens again by itself once the file has been put back', async () => {
  const { server, first } = await threeRooms()
  const path = join(server.folderOf(first.name), 'class.json')
  const whole = readFileSync(path)
  writeFileSync(path, '')
  const room = (await serveRooms([], server.data)).room(first)
  expect((await room.get('api/status')).status).toBe(503)
  writeFileSync(path, whole)
  await expect.poll(async () => (await room.teach()).group?.students, POLL).toHaveLength(1)
  expect(await room.listing()).toMatchObject({ state: 'awake', problem: null })
})

it('does not start with an option that the main room cannot follow, however many rooms there are', async () => {
  const { server } = await threeRooms()
  await expect(serveRooms(['--reopen', 'node-until-never'], server.data)).rejects.toThrow('has no room named')
})
