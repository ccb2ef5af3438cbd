/** Captures a class of five phones for `npm run screenshots`: an experiment and the pixel wall. */
import type { Page } from 'playwright-core'
import { appIn } from '#e2e/support/apps'
import { INSECURE_HOST, launchBrowser } from '#e2e/support/chromium'
import { openPage } from '#e2e/support/page'
import { startServer } from '#e2e/support/server'
import { teacherUrlOf } from '#e2e/support/teacherUrl'
import type { Camera } from './camera'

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

interface Screens {
  teacher: Page
  projector: Page
  phones: { page: Page; colour: string }[]
}

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().click()

async function showResult({ teacher, projector }: Screens): Promise<void> {
  await teacher.getByText('You can end the experiment now.').waitFor()
  await press(teacher, 'Back to normal')
  await press(teacher, 'Compare')
  await projector.getByText('Your predictions').waitFor()
}

async function captureSplit(camera: Camera, screens: Screens): Promise<void> {
  const { teacher, projector, phones } = screens
  await press(teacher, /^Split the room/)
  await press(teacher, 'Ask the class')
  for (const [i, { page }] of phones.entries()) {
    if (i === 0) await camera.take(page, 'class-question', '.options')
    await press(page, /Neither half/)
  }
  await teacher.evaluate(() => scrollTo(0, 0))
  await camera.take(teacher, 'class-teacher', '.teacher h1')
  await press(teacher, 'Run it now')
  await projector.locator('.halves ol li:not(.all)').nth(3).waitFor()
  await camera.take(projector, 'class-split', '.halves')
  await showResult(screens)
  await camera.take(projector, 'class-result', '.result')
  await press(teacher, 'Done')
}

async function paint(page: Page, colour: string): Promise<void> {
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

async function captureWall(camera: Camera, { teacher, projector, phones }: Screens): Promise<void> {
  await press(teacher, 'Show: Pixel wall')
  for (const { page, colour } of phones) await paint(page, colour)
  const pixels = PICTURE.join('').replaceAll(' ', '').length
  await appIn(projector)
    .locator('#wall div[style*="background-color: rgb"]')
    .nth(pixels - 1)
    .waitFor()
  await camera.take(projector, 'class-wall', 'iframe')
}

async function captureTrial(camera: Camera, page: Page): Promise<void> {
  const player = (name: string) => appIn(page.getByRole('region', { name, exact: true }))
  await press(page, 'Try: Fair dice')
  for (const name of ['Ada', 'Ben']) await player(name).getByRole('button', { name: 'Commit' }).click()
  await player('Ada').getByRole('button', { name: 'Close the round' }).click()
  await page.getByText('5 final').waitFor()
  await camera.take(page, 'class-trial', 'iframe')
}

/** The class has its own server, which the pages reach by a name, as they would on a school's network. */
export async function captureClass(camera: Camera): Promise<void> {
  if (camera.only?.some(name => name.startsWith('class')) === false) return
  const server = await startServer()
  const browser = await launchBrowser([`--host-resolver-rules=MAP ${INSECURE_HOST} 127.0.0.1`])
  async function open(url: string, device = {}): Promise<Page> {
    const page = await openPage(await browser.newContext(device), url.replace('127.0.0.1', INSECURE_HOST))
    page.setDefaultTimeout(TIMEOUT_MS)
    return page
  }
  try {
    const teacher = await open(await teacherUrlOf(server))
    const projector = await open(`${server.url}/#/class`)
    const screens: Screens = { teacher, projector, phones: [] }
    for (const { name, colour } of STUDENTS) {
      const page = await open(server.url, PHONE)
      await page.getByLabel('Your name, shown to the class').fill(name)
      await press(page, `Join as ${name}`)
      screens.phones.push({ page, colour })
    }
    await projector
      .locator('.projector .state', { hasText: /^\W*voting/ })
      .nth(STUDENTS.length - 1)
      .waitFor()
    await camera.take(projector, 'class', '.projector h1')
    await captureSplit(camera, screens)
    await captureWall(camera, screens)
    for (const { page } of screens.phones) await page.context().close()
    await captureTrial(camera, await open(`${server.url}/#/apps`))
  } finally {
    await browser.close()
    await server.stop()
  }
}
