/** Tests one browser among a server's rooms: it is a separate agent in each, and finds them by a code or in its list. */
import { join as joinPath } from 'node:path'
import type { BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { auditView } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { CODE_FIELD, press, VOTES_MS } from '../support/classroom.ts'
import { askAsOperator, askAsOwner, hostRoom, invitationOf, type HostedRoom } from '../support/hostedRoom.ts'
import { serverStatus, status, waitForStatus } from '../support/node.ts'
import { openPage } from '../support/page.ts'
import { scanQrCode } from '../support/qrScanner.ts'
import { startServer, type RunningServer } from '../support/server.ts'
import { projectorHashOn, teacherUrlOf } from '../support/teacherUrl.ts'
import { waitFor } from '../support/wait.ts'

const NAME_FIELD = 'Your name, shown to the class'
const PUBLIC_NAME_FIELD = 'Your name (public and permanent)'
const FRONT_FIELD = 'Joining a class? Enter its code'
const GONE = 'This room no longer exists'
const VIEWPORTS = [
  { width: 390, height: 664 },
  { width: 1280, height: 720 }
]

let server: RunningServer
let a: HostedRoom
let b: HostedRoom

beforeEach(async () => {
  server = await startServer({ args: ['--visitor-rooms'] })
  a = await hostRoom(server, 'Distributed Systems <b>2027</b>, Tuesday’s group in the old hall')
  b = await hostRoom(server, 'מערכות מבוזרות 2', 'visitor')
})
afterEach(() => server.stop())

async function newBrowser(options: BrowserContextOptions = {}): Promise<BrowserContext> {
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce', ...options })
  onTestFinished(() => context.close())
  return context
}

/** Checks a screen on a phone and a laptop in both themes, and saves it if the run takes screenshots. */
async function inspect(page: Page, screen: string): Promise<void> {
  const folder = process.env.QUORUMBLE_SCREENSHOTS
  for (const viewport of VIEWPORTS)
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.setViewportSize(viewport)
      await page.emulateMedia({ colorScheme })
      const name = `${screen}.${viewport.width}.${colorScheme}`
      expect(await auditView(page, name)).toEqual([])
      if (folder) await page.screenshot({ path: joinPath(folder, 'rooms', `${name}.png`) })
    }
}

const runningAgent = (page: Page) => waitForStatus(page, 'a running node', ({ agentId }) => agentId !== '', VOTES_MS)
const teacherUrl = ({ url, secret }: HostedRoom) => `${url}#/class/teacher=${secret}`
const rowOf = (page: Page, { title }: { title: string }) =>
  page.getByRole('region', { name: 'Your rooms' }).getByRole('listitem').filter({ hasText: title })
const storedValues = (page: Page) => page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))

async function joinInPublic(page: Page, name: string) {
  await page.getByLabel(PUBLIC_NAME_FIELD).fill(name)
  await page.keyboard.press('Enter')
  return runningAgent(page)
}

async function joinClass(page: Page, name: string): Promise<void> {
  await page.getByLabel(NAME_FIELD).fill(name)
  await press(page, `Join as ${name}`)
  await page.locator('.me').getByText(name, { exact: true }).waitFor()
}

async function keepOwnersLink(context: BrowserContext, room: HostedRoom): Promise<Page> {
  const page = await openPage(context, teacherUrl(room))
  await press(page, 'Keep it here')
  await page.getByText('This browser keeps the owner’s link').waitFor()
  return page
}

describe('one browser in several rooms', () => {
  it('is another agent in each, joins none unasked, and has its old agent back on return', async () => {
    const page = await openPage(await newBrowser(), `${server.url}/`)
    await press(page, /^Theme/)
    const agents = new Map<string, string>()
    for (const [url, name] of [
      [`${server.url}/`, 'Ada'],
      [a.url, 'Bao'],
      [b.url, 'Cem']
    ] as const) {
      await page.goto(url)
      await page.getByLabel(PUBLIC_NAME_FIELD).waitFor()
      expect(await page.evaluate('quorumble.status()')).toBeNull()
      expect(await page.locator('html').getAttribute('data-theme')).toBe('light')
      if (url !== `${server.url}/`) await inspect(page, `arriving-${name}`)
      const agent = await joinInPublic(page, name)
      expect(agent.name).toBe(name)
      agents.set(url, agent.publicKey)
    }
    expect(new Set(agents.values()).size).toBe(3)

    for (const [url, publicKey] of agents) {
      await page.goto(url)
      expect((await runningAgent(page)).publicKey).toBe(publicKey)
      await page.getByRole('button', { name: 'Invite' }).waitFor()
      expect(await page.locator('main').innerText()).not.toMatch(/new room|new agent/i)
    }
    await page
      .getByRole('banner')
      .getByRole('link', { name: /^Room “.*מערכות/ })
      .waitFor()
    await inspect(page, 'joined')
    await press(page, 'Invite')
    expect(await page.getByRole('dialog').locator('code').innerText()).toContain(`${b.url}#/room`)

    await page.goto(`${server.url}/`)
    await rowOf(page, a).getByText('Joined').waitFor()
    await inspect(page, 'front-joined')
  })

  it('asks before an example’s page joins another room', async () => {
    const page = await openPage(await newBrowser(), `${a.url}examples/dice.html`)
    await page.getByLabel('Your name').fill('Ada')
    await page.keyboard.press('Enter')
    await page.getByText('You are Ada').waitFor()
    await page.goto(`${b.url}examples/dice.html`)
    expect(await page.getByLabel('Your name').inputValue()).toBe('')
    expect(await page.getByRole('button', { name: 'Join', exact: true }).isEnabled()).toBe(true)
  })

  it('sends no secret, token, name or key of one room to another', async () => {
    const context = await newBrowser()
    const sent = new Map<string, Promise<string>[]>([a, b].map(({ url }) => [url, []]))
    context.on('request', request => {
      const describe = async () => JSON.stringify([request.url(), await request.allHeaders(), request.postData()])
      const room = [a, b].find(({ url }) => request.url().startsWith(url))
      if (room) sent.get(room.url)!.push(describe().catch(() => JSON.stringify([request.url(), request.postData()])))
    })
    const tokens = new Set<string>()
    context.on('response', async response => {
      if (!response.url().startsWith(`${a.url}api/class`)) return
      const { token } = (await response.json().catch(() => ({}))) as { token?: string }
      if (token) tokens.add(token)
    })
    const [inA, inB] = [await invitationOf(a), await invitationOf(b)]

    // One tab does everything, so that its sessionStorage is tested too.
    const page = await keepOwnersLink(context, a)
    const projectorHash = await projectorHashOn(page)
    await page.goto(a.url + projectorHash)
    await page.locator('.join-code').waitFor()
    await page.goto(`${a.url}#/`)
    await page.getByLabel(CODE_FIELD).fill(inA.code)
    await joinClass(page, 'Erika Example')
    const { publicKey } = await status(page)
    const cookies = (await context.cookies()).map(({ value }) => value)

    await page.goto(`${b.url}#/class/teacher`)
    await page.getByText('This is not the owner’s link of this room').waitFor()
    await page.goto(`${b.url}#/class`)
    await page.getByText('For the class code and the typed names').waitFor()
    await page.goto(`${b.url}#/`)
    await page.getByLabel(CODE_FIELD).fill(inB.code)
    expect(await page.getByLabel(NAME_FIELD).inputValue()).toBe('')
    await joinClass(page, 'Other Name')

    const secrets = [a.secret, projectorHash.split('=')[1]!, inA.code, 'Erika', publicKey, ...tokens, ...cookies]
    const [toA, toB] = await Promise.all([a, b].map(async ({ url }) => (await Promise.all(sent.get(url)!)).join()))
    expect([tokens.size > 0, cookies.length > 0]).toEqual([true, true])
    expect(secrets.filter(secret => !toA!.includes(secret))).toEqual([])
    expect([...secrets, a.name].filter(secret => toB!.includes(secret))).toEqual([])
  })

  it('keeps one offline copy for all rooms, and opens a room from it', async () => {
    const context = await newBrowser({ serviceWorkers: 'allow' })
    const page = await openPage(context, a.url)
    const isControlled = () => page.evaluate(() => navigator.serviceWorker.controller !== null)
    await waitFor('the offline copy', isControlled, Boolean, VOTES_MS)
    await page.goto(b.url)
    await joinInPublic(page, 'Ada')
    const scopes = await page.evaluate(async () =>
      (await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope)
    )
    expect(scopes).toEqual([`${server.url}/`])
    expect(await page.evaluate(() => caches.keys())).toHaveLength(1)

    await askAsOwner(a, { kind: 'delete' })
    expect((await page.goto(a.url))?.status()).toBe(404)
    await server.stop()
    // Routing turns the HTTP cache off, so only the service worker can supply the files.
    await context.route('**/unused', route => route.abort())
    await page.goto(`${b.url}#/lab/lesson/1`)
    await page.getByRole('radio').first().waitFor()
  })
})

describe('a class’s code', () => {
  it('leads from the address on the projector to its room, and is typed once', async () => {
    const teacher = await openPage(await newBrowser(), teacherUrl(b))
    const projector = await openPage(teacher.context(), b.url + (await projectorHashOn(teacher)))
    const { code, secret } = await invitationOf(b)
    await expect.poll(() => projector.locator('.address').innerText(), { timeout: VOTES_MS }).not.toContain('/r/')
    expect(await scanQrCode(projector)).toMatch(new RegExp(`/r/${b.name}/#/\\?class=${secret}$`))
    await projector.getByText(b.title).waitFor()
    await inspect(projector, 'projector')

    const page = await openPage(await newBrowser(), `${server.url}/`)
    await page.getByLabel(FRONT_FIELD).waitFor()
    await inspect(page, 'front')
    await page.getByLabel(FRONT_FIELD).fill('BBBB-BBBB')
    await page.keyboard.press('Enter')
    await page.getByRole('alert').getByText(/code/).waitFor()
    await page.getByLabel(FRONT_FIELD).fill(`${code.slice(0, 4)}-${code.slice(4)}`.toLowerCase())
    await page.keyboard.press('Enter')
    await page.getByText('This room is temporary').waitFor()
    await page.getByLabel(NAME_FIELD).waitFor()
    expect(page.url()).toBe(`${b.url}#/`)
    expect(await page.title()).toBe(`\u2068${b.title}\u2069 · Quorumble`)
    await inspect(page, 'join-form')
    await joinClass(page, 'Ada')
    await projector.getByText('Ada').first().waitFor()
    await inspect(projector, 'projector-with-student')
  })

  it('has its field on the front page before any answer about rooms has arrived', async () => {
    const context = await newBrowser()
    await context.route('**/api/room', () => undefined)
    const page = await openPage(context, `${server.url}/`)
    await page.getByRole('button', { name: 'Take part' }).waitFor()
    expect(await page.getByLabel('Joining a class? Enter its code').count()).toBe(1)
  })

  it('leads out of the wrong room, whose class never sees it', async () => {
    await invitationOf({ url: `${server.url}/`, secret: (await teacherUrlOf(server)).split('teacher=')[1]! })
    const { code } = await invitationOf(a)
    const page = await openPage(await newBrowser(), `${server.url}/`)
    const toMainClass: string[] = []
    page.on('request', request => {
      if (request.url().startsWith(`${server.url}/api/class`)) toMainClass.push(JSON.stringify(request.headers()))
    })
    await page.getByRole('button', { name: 'I have the code of another class' }).waitFor()
    await inspect(page, 'front-with-class')
    await page.getByLabel(CODE_FIELD).fill(code)
    await page.getByLabel(NAME_FIELD).fill('Erika Example')
    await press(page, /^Join as/)
    await page.getByRole('main').getByText(a.title).waitFor()
    await inspect(page, 'join-form-long')
    await press(page, 'Join as Erika Example')
    await page.locator('.me').getByText('Erika Example').waitFor()
    expect(page.url()).toBe(`${a.url}#/`)
    expect(toMainClass.join()).not.toContain(code)
  })
})

describe('the list of rooms', () => {
  it('keeps an owner’s link only when asked, opens the teacher’s screen with it, and forgets it', async () => {
    const context = await newBrowser()
    const declining = await openPage(context, teacherUrl(a))
    await declining.getByText('Keep this room in this browser?').waitFor()
    await inspect(declining, 'offer')
    await press(declining, 'No, thanks')
    await declining.close()
    await (await keepOwnersLink(context, b)).close()

    const page = await openPage(context, `${server.url}/`)
    await rowOf(page, b).waitFor()
    expect(await storedValues(page)).not.toContain(a.secret)
    await rowOf(page, b).getByRole('link').click()
    await page.getByText('This browser keeps the owner’s link').waitFor()
    await inspect(page, 'kept')
    await page.getByRole('link', { name: 'Forget it under Your rooms' }).click()
    await press(page, /^Forget .*מערכות/)
    await page.getByText('may hold the only copy').waitFor()
    await inspect(page, 'forgetting')
    await press(page, 'Forget the room')
    await page.getByText('has not joined or made a room').waitFor()
    expect(await storedValues(page)).not.toContain(b.secret)
  })

  it('shows a new title without waking a room, and drops a replaced owner’s link', async () => {
    const context = await newBrowser()
    await (await keepOwnersLink(context, a)).close()
    await askAsOwner(a, { kind: 'rename', title: 'Renamed' })
    await askAsOperator(server, { kind: 'replace-owner-link', name: a.name })
    await server.kill('SIGTERM')
    await using restarted = await startServer({ port: server.port, dataDir: server.dataDir })

    const page = await openPage(context, `${server.url}/#/rooms`)
    const row = rowOf(page, { title: 'Renamed' })
    await row.waitFor()
    const { rooms } = await askAsOperator<{ rooms: { name: string; state: string }[] }>(restarted, { kind: 'list' })
    expect(rooms.find(({ name }) => name === a.name)?.state).toBe('asleep')
    await row.getByRole('link', { name: 'Renamed', exact: true }).click()
    await page.getByText('this browser has forgotten the old one').waitFor()
    await page.goto(`${server.url}/#/rooms`)
    await row.getByText('The owner’s link was replaced').waitFor()
    expect(await storedValues(page)).not.toContain(a.secret)
  })
})

it('shows no warning in a room that wakes after a month', async () => {
  await server.kill('SIGTERM')
  const place = { port: server.port, dataDir: server.dataDir }
  const monthAgo = `const now = Date.now; Date.now = () => now() - ${30 * 24 * 3600_000}`
  const env = { NODE_OPTIONS: `--import data:text/javascript,${encodeURIComponent(monthAgo)}` }
  await using earlier = await startServer({ ...place, env })
  const old = await hostRoom(earlier, 'Last month')
  const before = await waitFor(
    'final blocks',
    () => serverStatus(old.url.slice(0, -1)),
    ({ finalHeight }) => finalHeight >= 2,
    VOTES_MS
  )
  await earlier.kill('SIGTERM')
  await using _today = await startServer(place)

  const page = await openPage(await newBrowser(), old.url)
  const banners = await page.evaluateHandle(() => {
    const seen = new Set<string>()
    const note = () => document.querySelectorAll('.banner, .caution').forEach(each => seen.add(each.textContent))
    new MutationObserver(note).observe(document.body, { childList: true, subtree: true })
    return seen
  })
  await joinInPublic(page, 'Ada')
  await waitForStatus(page, 'new blocks', ({ finalHeight }) => finalHeight >= before.finalHeight + 6, VOTES_MS)
  expect(await banners.evaluate(seen => [...seen])).toEqual([])
})

describe('a room that does not serve its page', () => {
  it('tells a student and a teacher that it is gone, ends their requests, and is marked in the list', async () => {
    const context = await newBrowser()
    const teacher = await keepOwnersLink(context, a)
    await (await keepOwnersLink(context, b)).close()
    const student = await openPage(await newBrowser(), `${a.url}#/?class=${(await invitationOf(a)).secret}`)
    await joinClass(student, 'Ada')
    await askAsOperator(server, { kind: 'delete', name: a.name })
    for (const page of [teacher, student]) await page.getByRole('heading', { name: GONE }).waitFor()
    await expect.poll(() => student.workers(), { timeout: VOTES_MS }).toEqual([])

    const requests: string[] = []
    for (const page of [teacher, student]) page.on('request', request => requests.push(request.url()))
    await inspect(student, 'gone')
    await inspect(teacher, 'gone-teacher')
    expect(requests.filter(url => url.includes('/api/'))).toEqual([])

    await teacher.getByRole('link', { name: 'Go to the front page' }).click()
    await teacher.getByRole('banner').getByRole('link', { name: 'Your rooms' }).click()
    await rowOf(teacher, a)
      .getByRole('button', { name: /^Forget/ })
      .waitFor()
    await rowOf(teacher, a).getByText('Deleted or expired').waitFor()
    await inspect(teacher, 'list')
  })

  it.each([429, 503, 507])('shows the server’s reason for status %i, and joins once it has passed', async code => {
    const context = await newBrowser()
    const message = 'The server has no space for another room. Try again in a few minutes.'
    await context.route(/\/api\/(bootstrap|class)/, route =>
      route.fulfill({ status: code, json: { code: 'full', message } })
    )
    const teacher = await openPage(context, teacherUrl(a))
    await teacher.getByRole('alert').getByText(message).waitFor()
    await teacher.close()
    const page = await openPage(context, a.url)
    await page.evaluate('void quorumble.join()')
    await page.getByText('The room cannot be joined now').waitFor()
    await page.getByRole('alert').getByText(message).waitFor()
    await inspect(page, 'refused')
    await context.unrouteAll()
    await runningAgent(page)
    await page.getByText(message).waitFor({ state: 'detached' })
  })
})
