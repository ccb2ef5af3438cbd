/** Checks what a student's phone downloads on plain http, where a whole class shares one Wi-Fi. */
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { INSECURE_HOST } from '../support/chromium.ts'
import { Classroom, FINAL_MS, PHONE } from '../support/classroom.ts'
import { status, waitForStatus } from '../support/node.ts'
import { showScreen } from '../support/page.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { startWireMeter } from '../support/wireMeter.ts'

/** Everything up to the join form, with the node's worker and all headers. */
const JOIN_FORM_BUDGET_BYTES = 786_000
/**
 * The same up to a running node. The rest is the class panel, the Live screen and the class's replies,
 * whose number depends on how long the blocks take.
 */
const FIRST_VISIT_BUDGET_BYTES = 936_000

let server: RunningServer
let room: Classroom

beforeAll(async () => {
  server = await startServer()
  room = await Classroom.open(server)
})
afterAll(async () => {
  await room?.close()
  await server?.stop()
})

/** Opens the page on a new phone with an empty cache, and counts only that phone's downloads. */
async function openJoinForm() {
  const meter = await startWireMeter(server.port)
  onTestFinished(() => meter.stop())
  const phone = await room.visit(await room.link(new URL(meter.url.replace('127.0.0.1', INSECURE_HOST)).href), PHONE)
  onTestFinished(() => phone.context().close())
  await phone.getByLabel('Your name, shown to the class').fill('Ada')
  const hasWorker = (name: string) => phone.workers().some(worker => worker.url().includes(`${name}.worker`))
  await expect.poll(() => hasWorker('node'), { timeout: 30_000 }).toBe(true)
  return { meter, phone, hasWorker }
}

it('gives a student the join form without the simulator, until a screen shows one', async () => {
  const { meter, phone, hasWorker } = await openJoinForm()
  expect(meter.requests().filter(path => path.includes('sim.worker'))).toEqual([])
  expect(meter.httpBytes()).toBeLessThan(JOIN_FORM_BUDGET_BYTES)

  await showScreen(phone, '#/chain')
  await expect.poll(() => hasWorker('sim'), { timeout: 30_000 }).toBe(true)
})

it('prefetches no screens while the class is arriving', async () => {
  const { meter, phone } = await openJoinForm()
  await phone.getByRole('button', { name: /^Join as/ }).tap()
  await phone.getByRole('region', { name: 'Class', exact: true }).waitFor()
  const joined = await status(phone)
  await waitForStatus(phone, 'three more blocks', ({ finalHeight }) => finalHeight >= joined.finalHeight + 3, FINAL_MS)
  expect(meter.requests().filter(path => /sim\.worker|Dialog|(?<!JoinClass)Screen/.test(path))).toEqual([])
  expect(meter.httpBytes()).toBeLessThan(FIRST_VISIT_BUDGET_BYTES)
})
