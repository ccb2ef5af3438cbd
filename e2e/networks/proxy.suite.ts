/** A class behind nginx, below a path. */
import { resolve } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { waitForStatus } from '../support/node.ts'
import { waitFor } from '../support/wait.ts'
import { PUBLIC_NAME, removeAllHosts } from './support/host.ts'
import { Lan } from './support/lan.ts'
import { documentedSite, startNginx, startServerOn } from './support/programs.ts'
import {
  classLink,
  expectHealthyRoom,
  expectPaymentWorks,
  joinClass,
  projectorUrl,
  readProjector,
  reported,
  SETTLE_MS,
  waitForDirectLinks
} from './support/room.ts'

const ROOM_URL = `https://${PUBLIC_NAME}/quorumble/`
/**
 * A second site with the least that a WebSocket needs, so that nginx hides the client's Host and
 * scheme. It also serves a static copy of the page, without adding the closing slash to /copy.
 */
const SPARE_SITE = `server {
  listen 8200;
  location /room/ {
    proxy_pass http://127.0.0.1:8080/;
    proxy_http_version 1.1;
    proxy_set_header Upgrade $http_upgrade;
    proxy_set_header Connection upgrade;
  }
  location = /copy { default_type text/html; alias ${resolve('dist/index.html')}; }
  location /copy/ { alias ${resolve('dist')}/; }
  location / { return 404; }
}`
const SPARE_ORIGIN = 'http://203.0.113.10:8200'

let lan, box, server, students
beforeAll(async () => {
  lan = new Lan('203.0.113')
  box = lan.add(10)
  server = await startServerOn(box)
  await startNginx(box, documentedSite(box, '/quorumble/') + SPARE_SITE)
  await server.openClass()
})
afterAll(removeAllHosts)

it('runs a class below a path, with the documented configuration and with a minimal one', () =>
  reported('proxy-class', async () => {
    const join = async (number, pageUrl, name) => joinClass(lan.add(number), await classLink(server, pageUrl), name)
    students = await Promise.all([
      join(20, ROOM_URL, 'Anna'),
      join(21, ROOM_URL.slice(0, -1), 'Ben'),
      join(22, `${SPARE_ORIGIN}/room/`, 'Cleo')
    ])
    await expectHealthyRoom(server, students)
    await waitForDirectLinks(students)
    await expectPaymentWorks(students[0], students[2])
  }))

it('shows the public address on the projector view, and lets the teacher act through the proxy', () =>
  reported('proxy-teacher', async () => {
    const { host } = students[0]
    const projector = await host.open(await projectorUrl(server, ROOM_URL))
    expect(await readProjector(projector)).toMatchObject({ qr: await classLink(server, ROOM_URL) })
    const teacher = await host.open(ROOM_URL + new URL(await server.teacherUrl()).hash)
    await teacher.getByLabel('Close the class to new students').check()
    await waitFor(
      'the class to close',
      () => server.api('class'),
      ({ board }) => board.isClosed,
      SETTLE_MS
    )
    await teacher.getByLabel('Close the class to new students').uncheck()
    await waitFor(
      'the class to open',
      () => server.api('class'),
      ({ board }) => !board.isClosed,
      SETTLE_MS
    )
    await Promise.all([projector.close(), teacher.close()])
  }))

it('waits through 502 responses while the server restarts, instead of opening another network', () =>
  reported('proxy-restart', async () => {
    const { networkId } = await server.status()
    const visitor = await students[1].host.open(await classLink(server, ROOM_URL))
    await visitor.getByLabel('Your name, shown to the class').fill('Dev')
    server.signal('SIGTERM')
    await server.exited
    await visitor.getByRole('button', { name: /^Join as/ }).click()
    await visitor.getByText('is restarting or stopped (HTTP 502)').waitFor()
    server = await startServerOn(box)
    const node = await waitForStatus(visitor, 'a final block', ({ finalHeight }) => finalHeight > 0, SETTLE_MS)
    expect(node.networkId).toBe(networkId)
    await visitor.close()
    await expectHealthyRoom(server, students)
  }))

it('answers a client that offers to upgrade to HTTP/2', async () => {
  for (const base of ['http://127.0.0.1:8080', `${SPARE_ORIGIN}/room`])
    expect(JSON.parse(await box.get(`${base}/healthz`, '--http2'))).toMatchObject({ ok: true })
})

it('opens a static copy whose address lacks the closing slash', () =>
  reported('proxy-copy', async () => {
    const page = await students[0].host.open(`${SPARE_ORIGIN}/copy`)
    await page.getByRole('button', { name: 'Take part' }).first().waitFor()
    expect(new URL(page.url()).pathname).toBe('/copy/')
  }))
