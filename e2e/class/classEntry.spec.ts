/** Tests how a student gets into a class: too early, with the code, next week, and on a computer that others use. */
import { mkdir, rmdir } from 'node:fs/promises'
import { join as joinPath } from 'node:path'
import type { Page, Route } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { auditView } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { Classroom, CODE_FIELD, PHONE, press, VOTES_MS } from '../support/classroom.ts'
import { serverStatus, status, waitForStatus } from '../support/node.ts'
import { openPage } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const NAME = 'Erika Example'
const NAME_FIELD = 'Your name, shown to the class'
const PUBLIC_FIELD = 'Your name (public and permanent)'
const NOT_SENT = 'Your name was not sent'
const CLASS_API = /\/api\/class/

let server: RunningServer
let room: Classroom
const phones: Page[] = []
const report = reporter(
  () => phones.filter(page => !page.isClosed()),
  () => server.output()
)

const panelOf = (page: Page) => page.getByRole('region', { name: 'Class', exact: true })
const waitForName = (page: Page, name: string) => page.locator('.me').getByText(name, { exact: true }).waitFor()
const students = async () => (await room.teach()).board.pupils.map(({ name }) => name)
const agents = async () => (await fetch(`${server.url}/api/agents`)).text()

async function openPhone(url: string, onClassRequest?: (route: Route) => unknown): Promise<Page> {
  const viewport = { width: 390, height: 664 }
  const context = await (await sharedBrowser()).newContext({ ...PHONE, viewport, reducedMotion: 'reduce' })
  if (onClassRequest) await context.route(CLASS_API, onClassRequest)
  phones.push(await openPage(context, url))
  return phones.at(-1)!
}

/** Checks a screen in both themes, and saves it if the run takes screenshots. */
async function inspect(page: Page, screen: string): Promise<void> {
  const folder = process.env.QUORUMBLE_SCREENSHOTS
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme })
    expect(await auditView(page, `${screen}, ${colorScheme}`)).toEqual([])
    if (folder) await page.screenshot({ path: joinPath(folder, 'entry', `${screen}.${colorScheme}.png`), scale: 'css' })
  }
}

async function joinAs(page: Page, name: string): Promise<void> {
  await page.getByLabel(NAME_FIELD).fill(name)
  await press(page, `Join as ${name}`)
  await waitForName(page, name)
}

async function expectRegisteredWithout(page: Page, name: string): Promise<void> {
  await waitForStatus(page, 'a running node', each => each.agentId !== '', VOTES_MS)
  const { publicKey } = await status(page)
  expect(await waitFor('the node on the chain', agents, text => text.includes(publicKey), VOTES_MS)).not.toContain(name)
}

async function closePhones(): Promise<void> {
  for (const page of phones.splice(0)) await page.context().close()
}

async function stopClass(): Promise<void> {
  await closePhones()
  await room?.close()
  await server?.stop()
}

describe('a student who comes before the class', () => {
  let early: Page, invited: Page

  beforeAll(async () => {
    server = await startServer({ intervalMs: 1000 })
    early = await openPhone(server.url)
    invited = await openPhone(`${server.url}/#/room/${(await serverStatus(server.url)).networkId}`)
    await early.getByLabel(PUBLIC_FIELD).fill(NAME)
    await invited.getByLabel('Your name in this room').fill(NAME)
    await inspect(early, 'public-form')
    room = await Classroom.open(server)
    await room.projector.close()
  })
  afterAll(stopClass)

  it('finds the name that she has typed in the class’s form, and it stays off the chain', () =>
    report('early student', async () => {
      await press(early, 'Take part')
      await press(invited, /^Join as/)
      for (const page of [early, invited]) expect(await page.getByLabel(NAME_FIELD).inputValue()).toBe(NAME)
      await early.getByLabel(CODE_FIELD).fill((await room.teach()).invitation.code)
      await press(early, `Join as ${NAME}`)
      await waitForName(early, NAME)
      await expectRegisteredWithout(early, NAME)
      await closePhones()
    }))

  it('sends no name while her requests fail, and can join under a generated one', () =>
    report('failed requests', async () => {
      const phone = await openPhone(server.url, route => route.abort())
      await phone.getByLabel(PUBLIC_FIELD).fill(NAME)
      await press(phone, 'Just watch')
      await phone.getByText(NOT_SENT).waitFor()
      await inspect(phone, 'name-not-sent')
      expect(await phone.evaluate(() => window.quorumble!.status())).toBeNull()
      await press(phone, 'Join under a generated name')
      await phone.context().unrouteAll()
      await expectRegisteredWithout(phone, NAME)
      await phone.getByText('A class is meeting in this room.').waitFor()
      await inspect(phone, 'visitor')
      expect(await students()).toEqual([NAME])
      await closePhones()
    }))

  it('waits for a slow reply before her name goes anywhere', () =>
    report('slow requests', async () => {
      const { promise: released, resolve: release } = Promise.withResolvers<null>()
      const phone = await openPhone(server.url, route => released.then(() => route.continue()))
      await phone.getByLabel(PUBLIC_FIELD).fill(NAME)
      await press(phone, 'Take part')
      await phone.getByText('Asking the server whether a class is meeting').waitFor()
      release(null)
      await phone.getByRole('button', { name: `Join as ${NAME}` }).waitFor()
      expect(await phone.evaluate(() => window.quorumble!.status())).toBeNull()
    }))
})

describe('a class with a code', () => {
  beforeAll(async () => {
    server = await startServer({ intervalMs: 1000 })
    room = await Classroom.open(server)
    await room.projector.close()
  })
  afterEach(closePhones)
  afterAll(stopClass)

  it('explains an incomplete and a wrong code, sends the wrong one once, and starts no node for it', () =>
    report('typed code', async () => {
      const sent: string[] = []
      const phone = await openPhone(server.url, route => {
        sent.push(route.request().headers()['x-quorumble-credential'] ?? '')
        return route.continue()
      })
      const field = phone.getByLabel(CODE_FIELD)
      await phone.getByLabel(NAME_FIELD).fill('Ada')
      await inspect(phone, 'code-form')
      for (const [typed, error] of Object.entries({ bcd: 'The code has 8 letters.', 'bcdf-ghjk': 'not the class’s' })) {
        await field.fill(typed)
        await field.press('Enter')
        await phone.getByRole('alert').filter({ hasText: error }).waitFor()
      }
      await inspect(phone, 'wrong-code')
      await phone.waitForResponse(CLASS_API)
      expect(sent.filter(Boolean)).toEqual(['BCDFGHJK'])
      expect(await phone.evaluate(() => window.quorumble!.status())).toBeNull()
      await field.fill((await room.teach()).invitation.code.toLowerCase())
      await joinAs(phone, 'Ada')
      await inspect(phone, 'joined')
    }))

  it('takes the secret out of the address, and asks a second tab for the code once it is replaced', () =>
    report('replaced code', async () => {
      const phone = await openPhone(await room.link())
      await phone.getByLabel(NAME_FIELD).waitFor()
      expect([phone.url(), await phone.getByLabel(CODE_FIELD).count()]).toEqual([`${server.url}/#/`, 0])
      await inspect(phone, 'scanned')
      await joinAs(phone, 'Ben')
      const { code } = (await room.teach({ kind: 'replace-code' })).invitation
      const second = await openPage(phone.context(), server.url)
      await second.getByLabel(NAME_FIELD).fill('Bea')
      await press(second, 'Join as Bea')
      await second.getByText('The class has a new code.').waitFor()
      await inspect(second, 'second-tab')
      await second.getByLabel(CODE_FIELD).fill(code)
      await joinAs(second, 'Bea')
      await waitForName(phone, 'Ben')
    }))

  it('keeps an erased student out until she types the code and a name again', () =>
    report('erased', async () => {
      const phone = await openPhone(await room.link())
      await joinAs(phone, 'Cleopatra')
      await room.teach({ kind: 'erase', who: (await status(phone)).publicKey })
      await phone.getByText('The teacher has erased your name').waitFor()
      await inspect(phone, 'erased')
      await phone.reload()
      await press(phone, 'Join the class')
      expect(await students()).not.toContain('Cleopatra')
      expect(await phone.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain('Cleopatra')
      await phone.getByLabel(CODE_FIELD).fill((await room.teach()).invitation.code)
      await joinAs(phone, 'Cleo')
    }))

  it('says that an answer is not saved while the disk refuses it, and follows the lesson', () =>
    report('not stored', async () => {
      const phone = await openPhone(await room.link())
      await joinAs(phone, 'Dev')
      await room.teach({ kind: 'ask', text: 'Tea?', options: ['Yes', 'No'] })
      // The server writes this draft and renames it, which a folder of that name prevents.
      const draft = joinPath(server.dataDir, 'class.json.new')
      await waitFor(
        'the end of a write',
        () =>
          mkdir(draft).then(
            () => true,
            () => false
          ),
        Boolean,
        VOTES_MS
      )
      try {
        await press(phone, /Yes$/)
        await phone.getByText('not saved yet').waitFor()
        await phone.getByText('The server cannot save what you sent').waitFor()
        await panelOf(phone)
          .getByText(/^1 of \d+ ha/)
          .waitFor()
        await inspect(phone, 'not-stored')
      } finally {
        await rmdir(draft)
      }
      await phone.getByText('✓ your answer').waitFor()
      expect(await phone.getByText('The server cannot save').count()).toBe(0)
      await room.teach({ kind: 'clear' })
    }))

  it('asks for the next room’s code, and keeps the name', () =>
    report('next room', async () => {
      const phone = await openPhone(await room.link())
      await joinAs(phone, 'Eve')
      // A node that has not seen its own registration follows the server without asking.
      await waitForStatus(phone, 'its registration', each => each.registration.registeredAt !== null, VOTES_MS)
      await room.teach({ kind: 'next' })
      await press(phone, 'Join the new room')
      await phone.getByLabel(CODE_FIELD).fill((await room.teach()).invitation.code)
      await press(phone, 'Join as Eve')
      await waitForName(phone, 'Eve')
      await expectRegisteredWithout(phone, 'Eve')
      expect(await students()).toEqual(['Eve'])
    }))
})

describe('next week', () => {
  let phone: Page
  let link: string
  /** Makes the host seem to have no lesson, as it has once the teacher has been away for hours. */
  const withoutLesson = async (route: Route) => {
    const response = await route.fetch()
    await route.fulfill({ response, json: { ...(await response.json()), board: null } })
  }

  async function askAndAnswer(text: string, option: RegExp): Promise<void> {
    await room.teach({ kind: 'ask', text, options: ['Four', 'Five'], correct: 1 })
    await phone.getByRole('heading', { name: text }).waitFor()
    expect(await panelOf(phone).getByRole('button', { pressed: true }).count()).toBe(0)
    await press(phone, option)
    await phone.getByText('✓ your answer').waitFor()
    await room.teach({ kind: 'reveal' })
  }

  async function readResults(expected: string): Promise<void> {
    await press(phone, 'My earlier results')
    await phone.getByRole('dialog').getByText(expected).waitFor()
  }

  /** Closes the page and opens it again. */
  async function comeBack({ isWiped }: { isWiped: boolean }): Promise<void> {
    await phone.goto('about:blank')
    const devTools = await phone.context().newCDPSession(phone)
    const storageTypes = 'local_storage,indexeddb,file_systems,cache_storage,service_workers'
    if (isWiped) await devTools.send('Storage.clearDataForOrigin', { origin: server.url, storageTypes })
    await phone.close()
    const readBoard = async () => (await room.teach()).board
    await waitFor('a vacant place', readBoard, board => board.pupils.every(each => each.state !== 'here'), VOTES_MS)
    phones.push((phone = await openPage(phone.context(), server.url)))
  }

  beforeAll(async () => {
    server = await startServer({ intervalMs: 1000 })
    room = await Classroom.open(server)
    await room.projector.close()
    link = await room.link()
    phone = await openPhone(link)
    await joinAs(phone, NAME)
  })
  afterAll(stopClass)

  it('takes an open page into the next lesson, and shows the results of the last one', () =>
    report('open page', async () => {
      await readResults('You have no results yet.')
      await press(phone, 'Close')
      await askAndAnswer('How many of seven votes are a quorum?', /Four$/)
      await room.teach({ kind: 'end' })
      await phone.getByText('What I did in class').waitFor()
      await room.teach({ kind: 'lesson' })
      await askAndAnswer('How many of six votes are a quorum?', /Five$/)
      await room.teach({ kind: 'clear' })
      await readResults('0 of 1 right')
      await phone.getByText('The right answer is “Five”.').waitFor()
      await inspect(phone, 'results')
      await press(phone, 'Close')

      await phone.route(/own-results/, route => route.abort())
      await readResults('which does not respond')
      await phone.unrouteAll()
      await press(phone, 'Try again')
      await phone.getByText('0 of 1 right').waitFor()
    }))

  it('recognises the stored key without a tap', () =>
    report('stored key', async () => {
      const { publicKey } = await status(phone)
      await comeBack({ isWiped: false })
      await phone.getByText(`You have joined as ${NAME}.`).waitFor()
      expect(await status(phone)).toMatchObject({ publicKey })
      await inspect(phone, 'recognised')
    }))

  it('lets a phone with the link wait for the lesson', () =>
    report('link before the lesson', async () => {
      const waiting = await openPhone(link, withoutLesson)
      await waiting.getByText('No lesson is open yet.').waitFor()
      expect(await waiting.getByLabel(/Your name/).count()).toBe(0)
      await waiting.context().unrouteAll({ behavior: 'wait' })
      await waiting.getByLabel(NAME_FIELD).waitFor()
      await waiting.context().close()
    }))

  it('lets a wiped phone read its results while it waits, and gives it its place by the cookie', () =>
    report('wiped phone', async () => {
      const { publicKey } = await status(phone)
      await room.teach({ kind: 'end' })
      await comeBack({ isWiped: true })
      await phone.getByText(`The class knows you as ${NAME}.`).waitFor()
      expect(await phone.getByLabel(/Your name/).count()).toBe(0)
      await inspect(phone, 'waiting')
      await readResults('1 of 1 right')
      await press(phone, 'Close')
      await room.teach({ kind: 'lesson' })
      await phone.getByText(`You have joined as ${NAME}.`).waitFor()
      expect((await status(phone)).publicKey).not.toBe(publicKey)
      expect(await students()).toEqual([NAME])
    }))

  it('gives the next user of the browser a place of his own', () =>
    report('shared computer', async () => {
      await press(phone, 'I am someone else')
      await inspect(phone, 'someone-else')
      await press(phone, 'Erase the key and continue')
      await phone.getByLabel(CODE_FIELD).fill((await room.teach()).invitation.code)
      expect(await phone.getByLabel(NAME_FIELD).inputValue()).toBe('')
      await joinAs(phone, 'Max')
      expect((await students()).toSorted()).toEqual([NAME, 'Max'])
      await readResults('You have no results yet.')
    }))
})
