/** Holds a class in which requests and replies get lost, and a network or a proxy gets in the way. */
import type { Page, Request } from 'playwright-core'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { appIn } from '../support/apps.ts'
import { Classroom, FINAL_MS, press } from '../support/classroom.ts'
import { startFilterProxy } from '../support/filterProxy.ts'
import { showScreen } from '../support/page.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { askPrepared, downloadResults, prepareQuestions, showPreparedQuestions } from '../support/teacher.ts'
import { scaleTimeout } from '../support/wait.ts'

const PHONE = {
  viewport: { width: 390, height: 664 },
  hasTouch: true,
  isMobile: true,
  serviceWorkers: 'block'
} as const
const question = (n: number) => `Is ${n} a quorum of twenty?\nYes\n* No`
const questions = (count: number) => Array.from({ length: count }, (_, at) => question(at + 1)).join('\n\n')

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

const shows = (page: Page, text: string | RegExp) =>
  page
    .getByText(text)
    .first()
    .waitFor({ timeout: scaleTimeout(FINAL_MS) })
const showsWall = (page: Page) =>
  appIn(page)
    .locator('#wall')
    .waitFor({ timeout: scaleTimeout(FINAL_MS) })

async function visit(url: string, options = {}): Promise<Page> {
  const page = await room.visit(url, options)
  onTestFinished(() => page.context().close())
  return page
}

async function join(phone: Page, name: string): Promise<void> {
  await phone.getByLabel('Your name, shown to the class').fill(name)
  await press(phone, /^Join as/)
  await phone.getByRole('region', { name: 'Class', exact: true }).waitFor()
}

/** Names a request by its path and by what it asks for. Each part of a save is a kind of its own. */
function kindOf(request: Request): string {
  const body = request.postDataJSON() ?? {}
  const path = new URL(request.url()).pathname
  return [path, body.do?.kind ?? body.kind, body.do?.from].filter(part => part !== undefined).join(' ')
}

/**
 * Cuts each kind of request once before the server has handled it, and once after.
 * @returns how often each kind has been sent
 */
async function cutEachKindTwice(page: Page): Promise<Map<string, number>> {
  const counts = new Map<string, number>()
  await page.route(/\/api\/(?:class|apps)|\/examples\//, async route => {
    const kind = kindOf(route.request())
    const earlier = counts.get(kind) ?? 0
    counts.set(kind, earlier + 1)
    if (earlier === 1) await route.fetch()
    await (earlier <= 1 ? route.abort('connectionreset') : route.continue())
  })
  return counts
}

it('loses and repeats nothing, although each kind of request is cut before and after the server', async () => {
  const teacher = await visit(room.address)
  const phone = await visit(await room.link(), PHONE)
  await phone.getByLabel('Your name, shown to the class').waitFor()
  const [fromTeacher, fromPhone] = await Promise.all([teacher, phone].map(cutEachKindTwice))
  await join(phone, 'Ada')

  await prepareQuestions(teacher, questions(12))
  await shows(teacher, '0 of 12 asked')
  await askPrepared(teacher, 2)
  await press(phone, /No$/)
  await shows(phone, '✓ your answer')
  await press(teacher, 'Show the results')
  await shows(phone, /Your answer was right/)
  const results = await downloadResults(teacher)
  expect([results.match(/"[^"]*: Is \d+/g), results.match(/Ada/g)]).toEqual([['"Q2: Is 2'], ['Ada']])

  await press(teacher, 'Show: Pixel wall')
  await showsWall(phone)
  expect(await teacher.getByText('did not respond').count()).toBe(0)
  const repeated = [...fromTeacher!, ...fromPhone!].filter(([, count]) => count > 2).map(([kind]) => kind)
  const commands = ['save 0', 'save 5', 'save 10', 'ask', 'reveal', 'results', 'greeting', 'answer']
  const others = ['/api/class/apps show', '/examples/pixels.html']
  expect(repeated).toEqual(expect.arrayContaining([...commands.map(kind => `/api/class ${kind}`), ...others]))
  await press(teacher, /^Stop showing/)
  await phone.locator('.app-frame').waitFor({ state: 'detached' })
})

it('keeps typed questions through a reload, and another screen’s through an edit', async () => {
  const laptop = await visit(room.address)
  await showPreparedQuestions(laptop)
  await laptop.getByLabel('New questions').fill(question(20))
  await press(laptop, 'Edit the questions')
  await laptop.getByLabel('Saved questions').fill(question(30))
  await laptop.reload()
  expect(await laptop.getByLabel('Saved questions').inputValue()).toBe(question(30))

  await prepareQuestions(room.teacher, question(40))
  await shows(room.teacher, /of 13 asked/)
  await press(laptop, /^Save the question/)
  await shows(laptop, /Another screen has changed the saved questions/)
  await press(laptop, /^Save the question/)
  await shows(room.teacher, '0 of 2 asked')
  await shows(room.teacher, '2. Is 40 a quorum')
  expect(await laptop.getByLabel('New questions').inputValue()).toBe(question(20))
})

it('leaves the focus alone if the teacher has moved on before a save is confirmed', async () => {
  const laptop = await visit(room.address)
  await prepareQuestions(laptop, question(50))
  await laptop.locator('button:focus', { hasText: 'Edit the questions' }).waitFor()

  await laptop.getByLabel('New questions').fill(question(51))
  const ask = laptop.getByLabel('Ask question 1', { exact: true })
  await laptop.route('**/api/class', async route => {
    if (route.request().postDataJSON()?.do?.kind === 'save') await ask.focus()
    await route.continue()
  })
  await press(laptop, /^Save the question/)
  await expect.poll(() => laptop.getByLabel('New questions').inputValue(), { timeout: scaleTimeout(FINAL_MS) }).toBe('')
  expect(await ask.evaluate(button => button === document.activeElement)).toBe(true)
  await laptop.unrouteAll({ behavior: 'ignoreErrors' })
})

it('loads a screen once a sign-in page has gone, and does not take that for a new version', async () => {
  // `page.route` would turn off the HTTP cache, from which the page imports what it has just downloaded.
  const network = await startFilterProxy(server.port)
  onTestFinished(() => network.stop())
  const phone = await visit(await room.link(new URL(network.url).href), PHONE)
  await join(phone, 'Ben')
  network.setMode('portal')
  await showScreen(phone, '#/apps')
  await shows(phone, /the network probably wants you to sign in/)
  await phone.getByRole('button', { name: 'Try again' }).waitFor()
  network.setMode('pass')
  await shows(phone, 'Fair dice')
  // Parts of the previous screen may have failed later, and are forgotten at the next check.
  const notices = phone.getByText(/did not load|could not be loaded/)
  await expect.poll(() => notices.count(), { timeout: scaleTimeout(FINAL_MS) }).toBe(0)
})

it('names the header with which a proxy forbids applications', async () => {
  const phone = await visit(await room.link(), PHONE)
  await phone.route('**/app-frame.html', async route => {
    const response = await route.fetch()
    await route.fulfill({ response, headers: { ...response.headers(), 'x-frame-options': 'DENY' } })
  })
  await join(phone, 'Cem')
  await press(room.teacher, 'Show: Pixel wall')
  await shows(phone, /adds the header “X-Frame-Options: DENY”/)
})

it('keeps the answers if the teacher asks again because no reply came, and takes back the warning', async () => {
  const teacher = await visit(room.address)
  await showPreparedQuestions(teacher)
  await teacher.getByLabel('New questions').fill(question(77))
  await teacher.route('**/api/class', route => route.fetch().then(() => route.abort()))
  await press(teacher, 'Ask it now')
  await shows(teacher, 'The class did not respond')
  await teacher.unrouteAll({ behavior: 'ignoreErrors' })
  await teacher.getByText('The class did not respond').waitFor({ state: 'detached' })
  await press(teacher, 'Ask it now')
  await expect.poll(() => teacher.getByLabel('New questions').inputValue()).toBe('')
  await press(teacher, 'Show the results')
  expect((await downloadResults(teacher)).match(/Is 77/g)).toHaveLength(1)
  await press(teacher, 'Done')
})

it('shows what the server holds in every control whose change fails', async () => {
  const teacher = await visit(room.address)
  const boxes = ['Hide names on the projector', 'No new memes', 'Close the class to new students']
  const pace = teacher.getByLabel('A block every')
  await teacher.getByText('Who proposes blocks?').click()
  const paceInForce = await pace.inputValue()
  const isCommand = (request: Request) => request.postDataJSON()?.do !== undefined
  const soon = { timeout: scaleTimeout(FINAL_MS) }

  await teacher.route('**/api/class', route => (isCommand(route.request()) ? route.abort() : route.continue()))
  for (const label of boxes) await teacher.getByLabel(label).click()
  await pace.selectOption({ label: '8 s' })
  await press(teacher, /^Change$/)
  await shows(teacher, 'Your last command got no reply')
  for (const label of boxes) await expect.poll(() => teacher.getByLabel(label).isChecked(), soon).toBe(false)
  await expect.poll(() => pace.inputValue(), soon).toBe(paceInForce)

  // The boxes still follow the server, whichever screen changes it.
  const hidesNames = () => teacher.getByLabel(boxes[0]!).isChecked()
  await room.teacher.getByLabel(boxes[0]!).click()
  await expect.poll(hidesNames, soon).toBe(true)
  await room.teach({ kind: 'order', namesHidden: false })
  await expect.poll(hidesNames, soon).toBe(false)
})

it('reloads a page whose styles were lost twice', async () => {
  const phone = await visit(`${server.url}/healthz`, PHONE)
  let loads = 0
  phone.on('domcontentloaded', () => loads++)
  await phone.route('**/*.css', route =>
    route.request().method() === 'GET' && loads < 2 ? route.abort() : route.continue()
  )
  await phone.goto(server.url, { waitUntil: 'commit' })
  await expect.poll(() => loads, { timeout: scaleTimeout(FINAL_MS) }).toBe(3)
  await phone.getByLabel('Your name, shown to the class').waitFor()
})

// This ends the lesson, so it comes last.
it('runs an experiment once, although each of its commands is cut twice', async () => {
  const teacher = await visit(room.address)
  await teacher.getByRole('button', { name: /^Split the room/ }).waitFor()
  const counts = await cutEachKindTwice(teacher)

  for (const button of [/^Pause all/, 'Run it now', 'Back to normal', 'Done', 'End the class'])
    await press(teacher, button)
  await expect.poll(() => counts.get('/api/class end'), { timeout: scaleTimeout(FINAL_MS) }).toBe(3)
  await teacher.getByRole('button', { name: 'Start the next lesson' }).waitFor()

  const commands = ['begin', 'normal', 'clear', 'end']
  expect(commands.map(kind => counts.get(`/api/class ${kind}`))).toEqual(commands.map(() => 3))
  expect(await teacher.getByText(/did not respond|still running/).count()).toBe(0)
})
