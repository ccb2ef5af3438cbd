/** Tests applications in the class that `npm start` serves, with four voting phones and a light one on plain http. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { expectInView, SHORT_PHONE, statusLineOf } from '../support/appOnPhone.ts'
import { appIn, openFile } from '../support/apps.ts'
import { auditView } from '../support/axe.ts'
import { INSECURE_HOST } from '../support/chromium.ts'
import { Classroom, FINAL_MS, press, VOTES_MS } from '../support/classroom.ts'
import { firstApplication } from '../support/libraryGuide.ts'
import { serverStatus, status } from '../support/node.ts'
import { showScreen } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitForResult } from '../support/teacher.ts'
import { waitFor } from '../support/wait.ts'

const NAMES = ['Anna', 'Ben', 'Mira', 'Omar', 'Lea']
const COLOURS = ['Red', 'Blue', 'Green', 'Orange', 'Violet']
const SIZE = 24

const pictureOn = (page: Page): Promise<string[]> =>
  appIn(page)
    .locator('#wall div')
    .evaluateAll(pixels => pixels.map(pixel => pixel.style.backgroundColor))

async function paint(phone: Page, column: number, row: number): Promise<void> {
  const wall = appIn(phone).locator('#wall')
  const centre = async (index: number) => ((index + 0.5) * (await wall.boundingBox())!.width) / SIZE
  await wall.tap({ position: { x: await centre(column), y: await centre(row) } })
}

describe('a class with applications', () => {
  let server: RunningServer
  let room: Classroom
  const phones: Page[] = []

  async function join(name: string, isLight = false): Promise<Page> {
    const phone = await room.visit(await room.link(`http://${INSECURE_HOST}:${server.port}/`), SHORT_PHONE)
    phones.push(phone)
    await phone.getByLabel('Your name, shown to the class').fill(name)
    if (isLight) await phone.getByLabel('Only watch, without voting').check()
    await press(phone, `Join as ${name}`)
    return phone
  }
  const teach = (name: string | RegExp) => room.teacher.getByRole('button', { name }).first().click()

  async function expectSamePicture(pixels: number): Promise<void> {
    const isComplete = (picture: string[]) =>
      picture.length === SIZE * SIZE && picture.filter(colour => colour.startsWith('rgb')).length === pixels
    const areEqual = (pictures: string[][]) => pictures.every(isComplete) && new Set(pictures.map(String)).size === 1
    const readPictures = () => Promise.all([room.projector, ...phones].map(pictureOn))
    await waitFor(`the same ${pixels} final pixels everywhere`, readPictures, areEqual, VOTES_MS)
  }

  beforeAll(async () => {
    server = await startServer({ by: 'npm start' })
    room = await Classroom.open(server)
    for (const name of NAMES.slice(0, -1)) await join(name)
    await room.waitForStates('voting', 4)
  })
  afterAll(async () => {
    await room?.close()
    await server?.stop()
  })
  const report = reporter(
    () => [...room.pages, ...phones],
    () => server.output()
  )

  it('opens the wall on every phone and on a late light node, and the painters vote on its blocks', () =>
    report('painting', async () => {
      await press(room.teacher, 'Show: Pixel wall')
      const latecomer = await join('Lea', true)
      for (const [i, phone] of phones.entries()) {
        await expectInView(phone, ['#wall', '#palette'])
        await appIn(phone).getByRole('radio', { name: COLOURS[i] }).check()
        await paint(phone, 4 * i + 2, 2)
      }
      await expectSamePicture(5)
      // An application knows only the names on the chain.
      const painters = (await Promise.all(phones.map(status))).map(({ name }) => name)
      await appIn(phones[0]!)
        .getByText(new RegExp(`^.(${painters.join('|')}). painted`))
        .waitFor()
      await appIn(latecomer)
        .getByText(/^[45] of 5 validators made block/)
        .waitFor()
      expect((await status(latecomer)).role).toBe('light')
      await room.waitForStates('voting', 4)
      expect(await auditView(room.projector, 'projector, wall')).toEqual([])
      expect(await auditView(latecomer, 'phone, wall')).toEqual([])
    }))

  /** Presses a button while the lesson card is out of sight, and expects the page to return to the card. */
  async function teachFromBelow(name: string): Promise<void> {
    const onTile = room.teacher.getByRole('region', { name: 'Experiments' }).getByRole('button', { name })
    await onTile.evaluate(button => button.scrollIntoView())
    const cardTop = async () => (await room.teacher.locator('.lesson').boundingBox())!.y
    expect(await cardTop()).toBeLessThan(0)
    await onTile.click()
    await waitFor('the lesson card to come into view', cardTop, top => top >= 0, FINAL_MS)
  }

  it('asks a question, counts the waiting actions of each half, and ends with one picture', () =>
    report('painting through a split', async () => {
      await teach(/^Split the room/)
      await teachFromBelow('Ask the class')
      await press(phones[0]!, /Neither half/)
      await room.waitForProjector('the answer', '1 of 5 have answered')
      await teachFromBelow('Run it now')
      const headings = await Promise.all(
        phones.map(phone => statusLineOf(phone).filter({ hasText: 'half' }).innerText())
      )
      // All but the first paint the same pixel, so only the chain's order can make the pictures agree.
      await Promise.all(phones.map((phone, i) => paint(phone, i === 0 ? 6 : 12, 4)))
      const expected = ['Left', 'Right'].map(half => headings.filter(text => text.startsWith(half)).length)
      await waitFor(
        'the waiting actions',
        async () => (await room.projector.locator('.halves .waiting').allInnerTexts()).map(text => parseInt(text)),
        counts => String(counts) === String(expected),
        FINAL_MS
      )
      await waitForResult(room.teacher)
      await teach('Back to normal')
      const readChannel = async () => (await fetch(`${server.url}/api/channels/pixels.pixels-1`)).json()
      await waitFor('all ten strokes', readChannel, ({ length }) => length === 10, VOTES_MS)
      await expectSamePicture(7)
      await room.waitForProjector('the result', 'Neither half finalised a block.')
      await teach('Compare')
      await room.waitForProjector('the correct answer', /✓\scorrect/)
      await teach('Done')
    }))

  it('tells the teacher who sent what, and starts again after a reset', () =>
    report('reset', async () => {
      await teach('Who sent what: Pixel wall')
      const log = room.teacher.getByRole('region', { name: 'Actions' })
      await log.getByLabel('Sender').selectOption({ label: 'Anna (2 actions)' })
      await log.getByText('Accepted').nth(1).waitFor()
      expect(await log.locator('code').allInnerTexts()).toEqual([102, 50].map(at => `{"colour":2,"pixels":[${at}]}`))
      expect(await auditView(room.teacher, 'teacher, who sent what')).toEqual([])
      await teach('Reset: Pixel wall')
      await teach('Yes, reset')
      await expectSamePicture(0)
      await teach('Stop showing')
      for (const phone of phones) await phone.waitForURL('**/#/')
    }))

  it('takes a student’s file from an offer to every phone, until the teacher withdraws it', () =>
    report('offer', async () => {
      const [author, bidder] = phones as [Page, Page]
      await showScreen(author, '#/apps')
      await openFile(author, `${firstApplication('http://127.0.0.1:8080')}<title>&lt;b&gt;Bids</title>`)
      await press(author, 'Offer to the teacher')
      await author.getByText('Offered.').waitFor()
      await showScreen(author, '#/apps')
      await teach('See 1 offered application')
      await teach('Try: <b>Bids')
      await appIn(room.teacher.getByRole('region', { name: 'Ada', exact: true }))
        .getByText('0 from nobody')
        .waitFor()
      await teach('Show: <b>Bids')
      await room.waitForProjector('the credit', '<b>Bids, by Anna')
      await appIn(bidder).getByRole('button').tap()
      const bid = `1 from ${(await status(bidder)).name}`
      for (const page of [room.projector, ...phones]) await appIn(page).getByText(bid).waitFor()

      await teach('Withdraw: <b>Bids')
      await teach('Yes, withdraw')
      for (const page of [room.projector, ...phones]) await page.locator('iframe').waitFor({ state: 'detached' })
      await waitFor(
        'five validators',
        () => serverStatus(server.url),
        ({ quorum }) => quorum.validators === 5,
        VOTES_MS
      )
    }))
})
