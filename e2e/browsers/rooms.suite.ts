/**
 * Takes two lecturers from their links to simultaneous lessons behind nginx with TLS, and back a week later. One
 * student is in both rooms, on a phone. Every step is taken in WebKit, and each test continues from the previous one.
 */
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { startLocalNginx, type Nginx } from '../support/nginx.ts'
import { operatorUrlOf } from '../support/roomScreens.ts'
import { probePort, startServer, type RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'
import { Browser } from './support/browser.ts'
import type { Device } from './support/driver.ts'
import { reportFailure } from './support/failureReport.ts'
import { layoutFaults, waitForStableLayout } from './support/layout.ts'
import { MovableClock } from './support/movableClock.ts'
import { CLASS_MS } from './support/phoneClass.ts'
import { startProxy, type Proxy } from './support/proxy.ts'
import type { Tab } from './support/tab.ts'

/** Longer than the pauses between the requests of an open page. */
const SLEEP_AFTER_S = 15
const STUDENT = 'Priya'

interface Course {
  lecturer: string
  title: string
  question: string
  answer: string
  makersLink?: string
  url?: string
  /** The student's agent in this room. */
  publicKey?: string
}

const systems: Course = { lecturer: 'Okafor', title: 'Distributed Systems', question: 'Quorum of 7?', answer: 'Five' }
const ledgers: Course = { lecturer: 'Lindqvist', title: 'Ledgers', question: 'Faults among 4?', answer: 'One' }
const COURSES = [systems, ledgers]

let clock: MovableClock, server: RunningServer, nginx: Nginx, proxy: Proxy
let address: string, operatorUrl: string
const browsers: Browser[] = []
const tabs: Record<string, Tab> = {}
let operator: Tab, phone: Tab

const screenOf = ({ lecturer }: Course): Tab => tabs[lecturer]!
const inBothCourses = (act: (course: Course, screen: Tab) => Promise<unknown>) =>
  Promise.all(COURSES.map(course => act(course, screenOf(course))))

async function visit(person: string, device: Device, url: string): Promise<Tab> {
  const browser = await Browser.launch('WebKit', proxy.port, { device, certificate: nginx.certificate, env: clock.env })
  browsers.push(browser)
  const tab = (tabs[person] = await browser.newTab())
  await tab.open(url)
  return tab
}

/** Returns the link that is shown under this label. */
const shownLink = (tab: Tab, label: string): Promise<string> =>
  tab.until(
    `the link "${label}"`,
    wanted =>
      [...document.querySelectorAll('[role=group]')]
        .find(group => new RegExp(wanted).test(group.querySelector('strong')?.textContent ?? ''))
        ?.querySelector('code')?.textContent,
    label
  )

/** Checks the phone's layout, and saves its screen if the run takes screenshots. */
async function inspectPhone(moment: string): Promise<void> {
  await waitForStableLayout(phone)
  const folder = process.env.QUORUMBLE_SCREENSHOTS
  if (folder) await phone.screenshot(join(folder, 'rooms', `${moment}.png`))
  expect(await phone.run(layoutFaults)).toEqual([])
}

async function enterName(course: Course): Promise<void> {
  await phone.waitForText(new RegExp(course.title))
  await phone.fill(/^Your name/, STUDENT)
  await inspectPhone(`join-${course.lecturer}`)
  await phone.click(new RegExp(`^Join as ${STUDENT}`))
  await screenOf(course).waitForText(new RegExp(STUDENT), CLASS_MS)
  course.publicKey = (await phone.status()).publicKey
}

async function openFromList(tab: Tab, { title }: Course): Promise<void> {
  await tab.open(address)
  await tab.click(new RegExp(`^\\W?${title}\\W?$`))
}

/** Waits until the student's own node has seen two more blocks become final. */
async function waitForFinalBlocks(): Promise<void> {
  const { finalHeight } = await phone.status()
  const isLater = (status: { finalHeight: number }) => status.finalHeight >= finalHeight + 2
  await waitFor('two more final blocks', () => phone.status(), isLater, CLASS_MS)
}

beforeAll(async () => {
  const port = await probePort(0)
  address = `https://127.0.0.1:${port}/`
  clock = new MovableClock()
  const args = ['--public-url', address, '--sleep-after', String(SLEEP_AFTER_S)]
  server = await startServer({ args, env: clock.env })
  nginx = await startLocalNginx('nginx.conf', port, [server])
  proxy = await startProxy(port)
  operatorUrl = address + new URL(await operatorUrlOf(server)).hash
})
afterEach(({ task }) => reportFailure(task, server, tabs))
afterAll(async () => {
  await Promise.allSettled(browsers.map(browser => browser.close()))
  await Promise.all([proxy?.stop(), nginx?.stop(), server?.stop()])
  clock?.remove()
})

describe('two courses on a department’s server', () => {
  it('lets the operator give each lecturer a link', async () => {
    operator = await visit('operator', 'laptop', operatorUrl)
    for (const course of COURSES) {
      await operator.fill(/^Who is the link for/, course.lecturer)
      await operator.click(/^Add a link/)
      await operator.click(new RegExp(`^Show: Link for .?${course.lecturer}`))
      course.makersLink = await shownLink(operator, course.lecturer)
    }
    await operator.open('about:blank')
  })

  it('lets each lecturer make a room and prepare a question', () =>
    inBothCourses(async course => {
      const screen = await visit(course.lecturer, 'laptop', course.makersLink!)
      await screen.fill(/^Title$/, course.title)
      await screen.click(/^Make the room/)
      course.url = await shownLink(screen, 'Link to share')
      expect(course.url.replace(address, '')).toMatch(/^r\/[\w-]+\/$/)
      await screen.click(/^Open the teacher’s screen/)
      await screen.click(/^Your own questions/)
      await screen.fill(/^New questions/, `${course.question}\n*${course.answer}\nNone`)
      await screen.click(/^Save the question/)
      await screen.waitForText(/0 of 1 asked/)
    }))

  it('admits the student to one room by its code on the front page, and to the other by its address', async () => {
    phone = await visit('student', 'phone', address)
    await phone.fill(/^Joining a class/, await screenOf(systems).text('.class-code'))
    await inspectPhone('front')
    await phone.click(/^Find my class/)
    await enterName(systems)

    await phone.open(ledgers.url!)
    await phone.fill(/^Class code/, await screenOf(ledgers).text('.class-code'))
    await enterName(ledgers)
    expect(ledgers.publicKey).not.toBe(systems.publicKey)
  })

  it('holds both lessons at once, and finalises blocks in each', async () => {
    await inBothCourses((_, screen) => screen.click(/^Ask question 1/))
    for (const course of COURSES) {
      await openFromList(phone, course)
      await phone.click(new RegExp(`${course.answer}$`))
      await phone.waitForText(/✓ your answer/)
      await inspectPhone(`answered-${course.lecturer}`)
      await waitForFinalBlocks()
      expect((await phone.status()).publicKey).toBe(course.publicKey)
    }
    await inBothCourses(async ({ question }, screen) => {
      await screen.click(/^Show the results/)
      await screen.waitForText(/1 of 1 asked/)
      const shown = await screen.text()
      expect(COURSES.filter(each => shown.includes(each.question))).toMatchObject([{ question }])
    })
  })

  it('lets both rooms sleep once everyone has left', async () => {
    await Promise.all([phone, ...COURSES.map(screenOf)].map(tab => tab.open('about:blank')))
    await operator.open(operatorUrl)
    await operator.waitForText(/3 rooms, 0 awake/, CLASS_MS)
  })

  it('gives the lecturers their rooms back a week later', async () => {
    clock.setDaysAhead(7)
    await operator.waitForText(/7 days ago/)
    await operator.open('about:blank')
    await inBothCourses(async (course, screen) => {
      await openFromList(screen, course)
      await screen.waitForElement('.class-code')
      await screen.waitForText(new RegExp(course.title))
    })
  })

  it('gives the student her place and her name in both, and warns nobody of a clock', async () => {
    await phone.open(address)
    await phone.waitForText(/Your rooms/)
    await inspectPhone('front-next-week')
    for (const course of COURSES) {
      await openFromList(phone, course)
      await phone.waitForText(new RegExp(`1 student here[^]*${STUDENT}`), CLASS_MS)
      await screenOf(course).waitForText(new RegExp(STUDENT), CLASS_MS)
      await waitForFinalBlocks()
      await inspectPhone(`next-week-${course.lecturer}`)
      const status = await phone.status()
      expect(status.publicKey).toBe(course.publicKey)
      for (const tab of [phone, screenOf(course)]) expect(await tab.text()).not.toMatch(/clock|are dated/i)
      await phone.click(/^My earlier results/)
      await phone.waitForText(/1 of 1 right/)
    }
    expect(server.output()).not.toMatch(/clock|are dated|error/i)
  })
})
