/** Joins students to a class on a test host, and checks that their room works. */
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { PHONE } from '../../support/classroom.ts'
import { hashAt, status } from '../../support/node.ts'
import type { NodeStatus } from '../../support/node.ts'
import { stopDrawing, showTab } from '../../support/page.ts'
import { scanQrCode } from '../../support/qrScanner.ts'
import { reporter } from '../../support/report.ts'
import { waitFor } from '../../support/wait.ts'
import { allHosts } from './host.ts'
import type { Host } from './host.ts'
import { Lan } from './lan.ts'
import { startServerOn } from './programs.ts'
import type { Server } from './programs.ts'

/** The timeout for a room to recover, which covers the longest delay between two dials. */
export const SETTLE_MS = 120_000
export const LAPTOP_URL = 'http://192.168.50.7:8080/'

/** Runs a test's body, and saves the state of every page and program if it fails. */
export const reported = reporter(
  () => allHosts().flatMap(host => host.pages),
  () =>
    allHosts()
      .map(host => host.output)
      .join('\n')
)

export interface Student {
  name: string
  host: Host
  page: Page
}

/** Opens the class, and returns the link with which a student joins it at `pageUrl`. */
export const classLink = async (server: Server, pageUrl: string): Promise<string> =>
  `${pageUrl}#/?class=${(await server.openClass()).invitation.secret}`

/** Opens the class, and returns the address of the projector view that shows its code. */
export const projectorUrl = async (server: Server, pageUrl = 'http://127.0.0.1:8080/'): Promise<string> =>
  `${pageUrl}#/class/projector=${(await server.openClass()).projectorKey}`

/** Opens the class's link on a phone and joins the class. Its screen then stays on. */
export async function joinClass(host: Host, url: string, name: string): Promise<Student> {
  const page = await host.open(url, 'unseen', PHONE)
  await showTab(page)
  await page.getByLabel('Your name, shown to the class').fill(name)
  await page.getByRole('button', { name: /^Join as/ }).tap()
  await waitFor(
    `the node of ${name} to start`,
    () => status(page),
    ({ agentId }) => agentId !== '',
    SETTLE_MS
  )
  await stopDrawing(page)
  return { name, host, page }
}

/** Builds a Wi-Fi with the teacher's laptop and a phone for each name, and waits until all vote. */
export async function startClass(
  names: string[],
  { isolated = false, hasSlowRadios = false, flags = [] as string[] } = {}
) {
  const wifi = new Lan()
  const connect = async (number: number) => (hasSlowRadios ? wifi.addWithSlowRadio(number) : wifi.add(number))
  const laptop = await connect(7)
  const server = await startServerOn(laptop, ['--host', '0.0.0.0', ...flags])
  const link = await classLink(server, LAPTOP_URL)
  const phones = await Promise.all(names.map((_, index) => connect(20 + index)))
  if (isolated) for (const phone of phones) wifi.isolate(phone)
  const students = await Promise.all(names.map((name, index) => joinClass(phones[index]!, link, name)))
  await expectHealthyRoom(server, students)
  return { wifi, laptop, server, link, students }
}

export const statuses = (students: Student[]): Promise<NodeStatus[]> =>
  Promise.all(students.map(({ page }) => status(page)))

export const directLinks = ({ peers }: NodeStatus): number =>
  peers.filter(({ transport }) => transport === 'webrtc').length

/** Waits until every student has a WebRTC link to each of the others. */
export async function waitForDirectLinks(students: Student[]): Promise<void> {
  const counts = async () => (await statuses(students)).map(directLinks)
  const isMesh = (all: number[]) => all.every(count => count >= students.length - 1)
  await waitFor('direct links between all students', counts, isMesh, SETTLE_MS)
}

/** Waits until each student has finalised `count` more blocks, and returns the height reached. */
export async function waitForFinalBlocks(students: Student[], count: number): Promise<number> {
  const heights = async () => (await statuses(students)).map(({ finalHeight }) => finalHeight)
  const target = Math.max(...(await heights())) + count
  await waitFor(`final block ${target}`, heights, all => Math.min(...all) >= target, SETTLE_MS + count * 5000)
  return target
}

/** Checks that the server and all students vote, finalise new blocks, and have the same chain. */
export async function expectHealthyRoom(server: Server, students: Student[]): Promise<void> {
  const voting = async () => [await server.status(), ...(await statuses(students))].map(node => node.validator)
  await waitFor('the server and all students to vote', voting, all => all.every(Boolean), SETTLE_MS)
  const height = await waitForFinalBlocks(students, 2)
  await waitFor(
    'the server to catch up',
    () => server.status(),
    own => own.finalHeight >= height,
    SETTLE_MS
  )
  const { hash } = await server.api<{ hash: string }>(`blocks/${height}`)
  for (const { page } of students) expect(await hashAt(page, height)).toBe(hash)
}

/** The parts of the console API that a payment needs. */
interface Wallet {
  status(): Promise<{ publicKey: string }>
  submit(intent: object): Promise<{ ok: boolean; value: { id: string } }>
  block(height: number): Promise<{ value: { transactionList: { id: string }[] } }>
}

/**
 * Submits a transfer.
 * @returns a function that waits until the transfer is in a final block of the recipient's chain
 */
export async function pay(from: Student, to: Student): Promise<() => Promise<unknown>> {
  let height = (await status(to.page)).finalHeight
  const { publicKey } = await to.page.evaluate(() => (window.quorumble as unknown as Wallet).status())
  const intent = { kind: 'transfer', to: publicKey, amount: '1000' }
  const sent = await from.page.evaluate(own => (window.quorumble as unknown as Wallet).submit(own), intent)
  expect(sent).toMatchObject({ ok: true })
  const isFinal = async () => {
    for (const { finalHeight } = await status(to.page); height <= finalHeight; height++) {
      const block = await to.page.evaluate(at => (window.quorumble as unknown as Wallet).block(at), height)
      if (block.value.transactionList.some(({ id }) => id === sent.value.id)) return true
    }
    return false
  }
  return () => waitFor(`the transfer from ${from.name} to become final`, isFinal, Boolean, SETTLE_MS)
}

export async function expectPaymentWorks(from: Student, to: Student): Promise<void> {
  const waitUntilFinal = await pay(from, to)
  await waitUntilFinal()
}

/** Returns the address, the QR code's content and the class code that a projector view shows. */
export async function readProjector(projector: Page) {
  const address = await projector.locator('.address').innerText()
  await projector.locator('.qr').waitFor()
  return { address, qr: await scanQrCode(projector), code: await projector.locator('.join-code').innerText() }
}
