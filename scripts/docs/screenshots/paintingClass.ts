/** A real class of five phones for the manual's pictures, and the picture that its students paint. */
import type { Page } from 'playwright-core'
import { appIn } from '#e2e/support/apps'
import { INSECURE_HOST, launchBrowser } from '#e2e/support/chromium'
import { openPage } from '#e2e/support/page'
import { startServer } from '#e2e/support/server'
import { invitationHashOf, projectorHashOn, teacherUrlOf } from '#e2e/support/teacherUrl'
import { waitFor } from '#e2e/support/wait'

/** The timeout for each wait. It covers a whole experiment on a busy machine. */
const TIMEOUT_MS = 120_000
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }
/** The number of pixels along each side of the wall. */
const WALL_SIZE = 24
/** The first column and row of the picture on the wall. */
const PICTURE_OFFSET = 6

/** Each student paints the pixels that have the first letter of their colour. */
const STUDENTS = [
  { name: 'Anna', colour: 'Red' },
  { name: 'Ben', colour: 'Blue' },
  { name: 'Mira', colour: 'Green' },
  { name: 'Omar', colour: 'Orange' },
  { name: 'Lea', colour: 'Violet' }
]
// oxfmt-ignore
const PICTURE = [
  '          OO',
  '    R     OO',
  '   R R      ',
  '  R   R     ',
  ' RRRRRRR    ',
  '  B   B     ',
  '  B V B     ',
  '  B V B     ',
  'GGGGGGGGGG  '
]

export interface Screens {
  teacher: Page
  projector: Page
  phones: { page: Page; colour: string }[]
  /** Opens another address of the class's server on a laptop. */
  open(path: string): Promise<Page>
}

export const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().click()

export async function paint(page: Page, colour: string): Promise<void> {
  const app = appIn(page)
  await app.getByRole('radio', { name: colour }).check()
  const wall = app.locator('#wall')
  const pixelWidth = (await wall.evaluate(element => element.clientWidth)) / WALL_SIZE
  const centreOf = (index: number): number => (PICTURE_OFFSET + index + 0.5) * pixelWidth
  for (const [row, letters] of PICTURE.entries()) {
    for (const [column, letter] of letters.split('').entries())
      if (colour.startsWith(letter)) await wall.tap({ position: { x: centreOf(column), y: centreOf(row) } })
  }
}

function pixelsOf(colours: readonly string[]): number {
  const letters = PICTURE.join('').split('')
  return letters.filter(letter => colours.some(colour => colour.startsWith(letter))).length
}

/** Waits until the two walls of a split room together show the picture's pixels of these colours as dots. */
export async function waitForDots(projector: Page, colours: readonly string[]): Promise<void> {
  const dotsIn = (half: number) =>
    appIn(projector.locator('.halves section').nth(half)).locator('#wall .pending').count()
  const countDots = async () => (await dotsIn(0)) + (await dotsIn(1))
  await waitFor('the dots of both halves', countDots, dots => dots === pixelsOf(colours), TIMEOUT_MS)
}

/** Waits until the picture's pixels of these colours are final on a screen. */
export async function waitForPicture(page: Page, colours = STUDENTS.map(({ colour }) => colour)): Promise<void> {
  await appIn(page)
    .locator('#wall div[style*="background-color: rgb"]')
    .nth(pixelsOf(colours) - 1)
    .waitFor()
}

/** The class has its own server, which the pages reach by a name, as they would on a school's network. */
export async function withClass(use: (screens: Screens) => Promise<void>): Promise<void> {
  await using server = await startServer()
  await using browser = await launchBrowser([`--host-resolver-rules=MAP ${INSECURE_HOST} 127.0.0.1`])
  async function open(url: string, device = {}): Promise<Page> {
    const page = await openPage(await browser.newContext(device), url.replace('127.0.0.1', INSECURE_HOST))
    page.setDefaultTimeout(TIMEOUT_MS)
    return page
  }
  const teacher = await open(await teacherUrlOf(server))
  const projector = await open(`${server.url}/${await projectorHashOn(teacher)}`)
  const screens: Screens = { teacher, projector, phones: [], open: path => open(server.url + path) }
  const invitationHash = await invitationHashOf(server)
  for (const { name, colour } of STUDENTS) {
    const page = await open(`${server.url}/${invitationHash}`, PHONE)
    await page.getByLabel('Your name, shown to the class').fill(name)
    await press(page, `Join as ${name}`)
    screens.phones.push({ page, colour })
  }
  await projector
    .locator('.projector .state', { hasText: /^\W*voting/ })
    .nth(STUDENTS.length - 1)
    .waitFor()
  await use(screens)
}
