/** Tests a class against a flood of throw-away keys and against the pages of other sites. */
import { createHash, generateKeyPairSync, sign } from 'node:crypto'
import { expect, it, onTestFinished } from 'vitest'
import { launchBrowser } from '../support/chromium.ts'
import { Classroom } from '../support/classroom.ts'
import { startServer } from '../support/server.ts'

/** The number of places in a class, as docs/guides/teaching.md states it. */
const MAX_STUDENTS = 320

async function openClass(): Promise<Classroom> {
  const server = await startServer({ intervalMs: 2000 })
  onTestFinished(() => server.stop())
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  return room
}

const boardOf = async (room: Classroom) => (await room.teach()).board

/** Signs a greeting with a new key that belongs to no node. */
function greeting(networkId: string, code: string, number: number): string {
  const { privateKey, publicKey } = generateKeyPairSync('ed25519')
  const text = JSON.stringify({ at: Date.now(), name: `Fake ${number}`, code })
  const hash = createHash('sha256').update('\x05class').update(networkId, 'hex').update(text).digest()
  return JSON.stringify({
    text,
    publicKey: Buffer.from(publicKey.export({ format: 'jwk' }).x!, 'base64url').toString('hex'),
    signature: sign(null, hash, privateKey).toString('hex')
  })
}

it('admits a student to a class full of throw-away keys, and lets the teacher clear them out', async () => {
  const room = await openClass()
  const { board, invitation } = await room.teach()
  const greet = async (number: number) => {
    const body = greeting(board.networkId, invitation.code, number)
    return (await fetch(`${room.server.url}/api/class`, { method: 'POST', body })).status
  }
  for (let i = 0; i < MAX_STUDENTS; i++) expect(await greet(i)).toBe(200)
  await room.enter('Anna', { isListed: false })

  const remove = room.teacher.getByRole('button', { name: `Remove these ${MAX_STUDENTS - 1} entries` })
  await remove.waitFor()
  await room.teacher.getByLabel('Close the class to new students').check()
  await room.teacher.getByText('Students on this list can still return').waitFor()
  await remove.click()
  await remove.waitFor({ state: 'detached' })
  expect(await greet(1)).toBe(403)
  expect((await boardOf(room)).pupils.map(({ name }) => name)).toEqual(['Anna'])
})

it('refuses another site’s page, and serves a domain name once the teacher has used it', async () => {
  const room = await openClass()
  const browser = await launchBrowser(['--host-resolver-rules=MAP *.example 127.0.0.1'])
  onTestFinished(() => browser.close())
  const page = await browser.newPage()
  const under = (name: string, url = room.server.url): string => url.replace('127.0.0.1', name)

  // After DNS rebinding, another site’s page has the same origin as the server.
  await page.goto(`${under('other.example')}/#/class`)
  await page.getByText('--allow-host other.example').waitFor()
  const forged = { 'x-forwarded-proto': 'https', 'accept-language': '', 'sec-fetch-mode': 'cors' }
  expect(await page.evaluate(async headers => (await fetch('/api/class', { headers })).status, forged)).toBe(403)

  const otherSite = await browser.newPage({ bypassCSP: true })
  await otherSite.goto(`${under('other.example')}/healthz`)
  const { board, invitation } = await room.teach()
  const body = greeting(board.networkId, invitation.code, 1)
  const url = `${under('school.example')}/api/class`
  const teacher = await browser.newPage()
  await teacher.goto(under('school.example', room.address))
  await teacher.getByRole('heading', { name: 'Class', exact: true }).waitFor()
  await otherSite.evaluate(
    async sent => (await fetch(sent.url, { method: 'POST', mode: 'no-cors', body: sent.body })).type,
    { url, body }
  )
  expect((await boardOf(room)).pupils).toEqual([])

  await page.goto(`${under('school.example')}/#/class`)
  await page.locator('.projector').waitFor()
  await page.evaluate(async sent => (await fetch(sent.url, { method: 'POST', body: sent.body })).status, { url, body })
  expect((await boardOf(room)).pupils, 'the same greeting works from the server’s own page').toHaveLength(1)
})
