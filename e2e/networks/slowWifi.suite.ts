/**
 * A class with default settings on Wi-Fi that delays every packet by 200 to 1,500 ms, from the phones' first request
 * on. During the lesson it also loses 3 % of them.
 */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { appIn } from '../support/apps.ts'
import { press } from '../support/classroom.ts'
import { showTab } from '../support/page.ts'
import { askPrepared, downloadResults, prepareQuestions, waitForResult } from '../support/teacher.ts'
import { waitFor } from '../support/wait.ts'
import { removeAllHosts } from './support/host.ts'
import { expectHealthyRoom, LAPTOP_URL, projectorUrl, reported, SETTLE_MS, startClass } from './support/room.ts'

const NAMES = ['Anna', 'Ben', 'Cleo', 'Dev']
const LESSON_MS = 15 * 60_000

let room
let teacher: Page
let projector: Page

beforeAll(() =>
  reported('slow-wifi-start', async () => {
    room = await startClass(NAMES, { hasSlowRadios: true })
    teacher = await room.laptop.open(await room.server.teacherUrl())
    projector = await room.laptop.open(await projectorUrl(room.server))
    for (const { page } of room.students) {
      page.setDefaultTimeout(SETTLE_MS)
      await showTab(page)
    }
    for (const page of [teacher, projector]) page.setDefaultTimeout(SETTLE_MS)
  })
)
afterAll(removeAllHosts)

const everyone = (step: (page: Page, index: number) => Promise<unknown>) =>
  Promise.all(room.students.map(({ page }, index) => step(page, index)))
const wallOn = (page: Page) => appIn(page).locator('#wall')
const pictureOn = (page: Page) =>
  wallOn(page).evaluate(wall => [...wall.children].map(pixel => (pixel as HTMLElement).style.backgroundColor))

/** Each student paints in a colour of their own, so only the chain's order can make the pictures agree. */
async function paint(page: Page, colour: number, x: number): Promise<void> {
  await appIn(page).locator('#palette input').nth(colour).check()
  await wallOn(page).tap({ position: { x, y: 20 } })
}

async function expectOnePicture(pixels: number): Promise<void> {
  await everyone(page => appIn(page).getByText('Every pixel that you see is final').waitFor())
  const pictures = () => Promise.all([projector, ...room.students.map(({ page }) => page)].map(pictureOn))
  const isComplete = ([first, ...others]: string[][]) =>
    first!.filter(colour => colour.startsWith('rgb')).length === pixels &&
    others.every(other => String(other) === String(first))
  await waitFor(`one picture of ${pixels} pixels`, pictures, isComplete, SETTLE_MS)
}

it(
  'holds a question, an application and a split, and everyone ends with their answers and the same picture',
  () =>
    reported('slow-wifi', async () => {
      // A connection and a request make four trips of at least 200 ms each. curl exits with 28 when it gives up.
      await expect(room.students[0].host.get(`${LAPTOP_URL}healthz`, '--max-time', '0.7')).rejects.toMatchObject({
        code: 28
      })
      const dropped = await room.wifi.withPacketLoss(3, async () => {
        await prepareQuestions(teacher, 'Two and two?\n*Four\nFive')
        await askPrepared(teacher, 1)
        await everyone((page, index) => press(page, index === 0 ? /Five/ : /Four/))
        await projector.getByText('4 of 4 have answered').waitFor()
        await press(teacher, 'Show the results')
        await everyone((page, index) =>
          page.getByText(index === 0 ? /You answered “Five”/ : /Your answer was right/).waitFor()
        )
        await press(teacher, 'Done')

        await press(teacher, 'Show: Pixel wall')
        await everyone((page, index) => paint(page, 1 + index, 20 + 30 * index))
        await expectOnePicture(NAMES.length)

        await press(teacher, /^Split the room/)
        await press(teacher, 'Run it now')
        await everyone(async (page, index) => {
          await page.getByText(/^(Left|Right) half: no quorum$/).waitFor()
          await paint(page, 1 + index, 200)
          await paint(page, 1 + index, 230 + 20 * index)
        })
        await waitForResult(teacher, SETTLE_MS)
        await press(teacher, 'Back to normal')
        await expectOnePicture(2 * NAMES.length + 1)
        await projector.getByText('Neither half finalised a block').first().waitFor()
        await expectHealthyRoom(room.server, room.students)
      })
      expect(dropped).toBeGreaterThan(100)
      const rows = (await downloadResults(teacher)).split('\r\n')
      const answerOf = (name: string) => /"(Four|Five)"/.exec(rows.find(row => row.startsWith(`"${name}"`))!)?.[1]
      expect(NAMES.map(answerOf)).toEqual(['Five', 'Four', 'Four', 'Four'])
    }),
  LESSON_MS
)
