/** Tests what a page says when the server refuses its WebSocket because of a room's limits. */
import { once } from 'node:events'
import { truncate, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { VOTES_MS } from '../support/classroom.ts'
import { hostRoom, type HostedRoom } from '../support/hostedRoom.ts'
import { waitForStatus } from '../support/node.ts'
import { openPage } from '../support/page.ts'
import { startServer, type RunningServer } from '../support/server.ts'

let server: RunningServer

beforeEach(async () => {
  server = await startServer({ args: ['--visitor-rooms', '--room-disk', '20'] })
})
afterEach(() => server.stop())

async function joinRoom({ url }: HostedRoom): Promise<Page> {
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
  onTestFinished(() => context.close())
  const page = await openPage(context, url)
  await page.getByLabel('Your name (public and permanent)').fill('Ada')
  await page.keyboard.press('Enter')
  return page
}

/** The relay closes a socket that stays silent, so each is replaced until the test frees them. */
async function takeAllPlaces({ url }: HostedRoom): Promise<() => void> {
  const sockets = new Set<WebSocket>()
  let isFreed = false
  function open(): WebSocket {
    const socket = new WebSocket(`${url.replace('http', 'ws')}relay`)
    sockets.add(socket)
    socket.addEventListener('close', () => sockets.delete(socket) && !isFreed && open())
    return socket
  }
  function free(): void {
    isFreed = true
    for (const socket of sockets) socket.close()
  }
  onTestFinished(free)
  await Promise.all(Array.from({ length: 60 }, () => once(open(), 'open')))
  return free
}

it('tells a visitor that the room is full, and joins when there is a place', async () => {
  const room = await hostRoom(server, 'Full', 'visitor')
  const free = await takeAllPlaces(room)
  const page = await joinRoom(room)
  await page.getByText('The server has no place for another device in this room.').first().waitFor()
  free()
  await waitForStatus(page, 'a link to the server', ({ peers }) => peers.length > 0, VOTES_MS)
})

it('tells a visitor that the room has no disk space, and does not blame the network', async () => {
  const room = await hostRoom(server, 'Large')
  const ballast = join(server.dataDir, 'rooms', room.name, 'ballast')
  await writeFile(ballast, '')
  await truncate(ballast, 20_000_000)
  const page = await joinRoom(room)
  await page.getByText('the server has no more disk space for it').first().waitFor()
  expect(await page.getByText('filter or proxy').count()).toBe(0)
})
