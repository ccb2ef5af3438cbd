/** Tests that a payment, a meme and a light node each report their outcome in a sentence, in a room with namesakes. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { openDisclosure } from '../support/disclosure.ts'
import { waitForStatus } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'

const SOON_MS = 60_000

let server: RunningServer
let maya: Page
const pages: Page[] = []
const report = reporter(
  () => pages,
  () => server.output()
)

async function joinAs(name: string, query: string): Promise<Page> {
  const context = await (await sharedBrowser()).newContext({ viewport: { width: 1280, height: 800 } })
  const page = await openPage(context, `${server.url}/${query}`)
  pages.push(page)
  page.setDefaultTimeout(SOON_MS)
  await page.locator('input[autocomplete="nickname"]').fill(name)
  await page.locator('input[autocomplete="nickname"]').press('Enter')
  await waitForStatus(page, 'the registration', ({ registration }) => registration.registeredAt !== null, SOON_MS)
  return page
}

beforeAll(async () => {
  // A meme earns fame only without backing. backing.spec.ts tests what it earns with it.
  server = await startServer({ intervalMs: 1000, args: ['--family', 'midnight'] })
  for (const name of ['Anna', 'Anna']) await joinAs(name, '?role=light')
  maya = await joinAs('Maya', '')
})
afterAll(async () => {
  await Promise.all(pages.map(page => page.context().close()))
  await server?.stop()
})

async function payAndProve(amount: string): Promise<void> {
  await showScreen(maya, '#/you')
  const form = maya.getByRole('region', { name: 'Send units', exact: true })
  const annas = form.locator('label', { hasText: /Anna\s+\([\da-f]{4,}\)/ })
  await annas.nth(1).waitFor()
  expect(new Set(await annas.allInnerTexts()).size).toBe(2)
  await annas.first().click()
  await form.getByLabel('Amount').fill(amount)
  await form.getByRole('button', { name: 'Send' }).click()
  await form.getByText(new RegExp(`Maya sends ${amount} to Anna \\([\\da-f]{4,}\\)`)).waitFor()
  await form.getByRole('link', { name: 'Prove it' }).click()
  await maya.getByText(new RegExp(`^Maya paid Anna ${amount} in final block #\\d+\\.$`)).waitFor()
}

describe('outcomes in sentences', () => {
  it('proves a payment to one of two namesakes to a friend who has no node', () =>
    report('payment proof', async () => {
      await payAndProve('5')
      const [saved] = await Promise.all([
        maya.waitForEvent('download'),
        maya.getByRole('button', { name: 'Save file' }).click()
      ])
      const friend = await openPage(maya.context(), `${server.url}/#/proof`)
      await friend.locator('input[type="file"]').setInputFiles(await saved.path())
      await friend.getByText(/^Maya paid Anna 5 in final block/).waitFor()
      await friend.getByText(/^It is from (this site’s room|the room that you are in)/).waitFor()
      await showScreen(friend, '#/proof/example')
      await friend.getByText(/^But it is from another network than this site’s room/).waitFor()
      await friend.close()
    }))

  it('keeps the tool tabs in place when text is selected, and says what a meme earned', () =>
    report('meme earnings', async () => {
      await showScreen(maya, '#/memes')
      const tab = maya.getByRole('radio', { name: 'Sticker', exact: true })
      const top = () => tab.evaluate(element => element.getBoundingClientRect().top + scrollY)
      const before = await top()
      await maya.getByRole('button', { name: /^“/ }).first().click()
      await maya.getByRole('textbox', { name: 'Text', exact: true }).fill('A quorum of one')
      expect(await top()).toBe(before)
      await maya.getByRole('button', { name: 'Publish' }).click()
      await maya.getByText(/^Worth \d+ fame to you/).waitFor()
      await maya.locator('.stage').getByText('reactions can take away more').waitFor()
      await maya.getByText('This meme is published. Change its picture or text to publish another.').waitFor()
    }))

  it('brings up the field when a meme’s text is tapped on a phone, and has Publish below the picture', () =>
    report('meme on a phone', async () => {
      await maya.setViewportSize({ width: 390, height: 760 })
      const canvas = maya.locator('.stage canvas')
      await maya.locator('.publish .commands').waitFor()
      const picture = (await canvas.boundingBox())!
      const publish = (await maya.getByRole('button', { name: 'Publish' }).boundingBox())!
      expect(publish.y).toBeGreaterThanOrEqual(picture.y + picture.height)
      await canvas.click({ position: { x: picture.width / 2, y: picture.height / 9 } })
      const field = (await maya.locator('.side textarea:focus').boundingBox())!
      const stuck = (await canvas.boundingBox())!
      expect(field.y).toBeGreaterThanOrEqual(stuck.y + stuck.height)
      expect(field.y + field.height).toBeLessThan(760)
    }))

  it('says what a light node saves, and proves names from it too', () =>
    report('light saving', async () => {
      await showScreen(maya, '#/node')
      await openDisclosure(maya, 'Membership')
      await maya.getByText(/^This full node receives [\d,]+ kB a minute/).waitFor()
      await maya.getByRole('button', { name: 'Become a light node' }).click()
      await maya.getByText(/^Adds no blocks; keeps \d+ from its time as a full node/).waitFor()
      await openDisclosure(maya, 'Membership')
      await maya.getByText(/As a full node it received [\d,]+ kB/).waitFor()
      await payAndProve('2')
    }))
})
