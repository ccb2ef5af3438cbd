/** Tests that a laptop and a phone agree on who is in the room, as members arrive, change their role and leave. */
import type { BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { openDisclosure } from '../support/disclosure.ts'
import { openPage, showScreen } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { FAST_INTERVAL_MS, startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { scaleTimeout, waitFor } from '../support/wait.ts'

const SOON_MS = 60_000
const LAPTOP = { viewport: { width: 1280, height: 800 } }
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true }
const LONG_NAME = 'Annabella Wolkenschieber'

const onRing = (page: Page, name: string) =>
  page.locator('.ring').getByRole('button', { name: new RegExp(`^\\W?${name}`) })
const allyRow = (page: Page, name: string) =>
  page.getByRole('region', { name: 'Your allies' }).getByRole('listitem').filter({ hasText: name })
const proposeTo = (page: Page, name: string, isDisabled = false) =>
  allyRow(page, name).getByRole('button', { name: /^Propose to/, disabled: isDisabled })
const recipient = (page: Page, name: string) => page.getByRole('radio', { name: new RegExp(`^${name}$`) })

/** Runs in the page, and lists the labels that reach into the clock. */
function labelsOnClock(): string[] {
  const rim = document.querySelector('.ring circle')!.getBoundingClientRect()
  const [x, y] = [rim.left + rim.width / 2, rim.top + rim.height / 2]
  return [...document.querySelectorAll('.ring li :is(.name, .kind)')].flatMap(label => {
    const { left, right, top, bottom } = label.getBoundingClientRect()
    const distance = Math.hypot(Math.max(0, left - x, x - right), Math.max(0, top - y, y - bottom))
    return distance < rim.width / 2 ? [label.textContent] : []
  })
}

describe('the members of a room', () => {
  let server: RunningServer
  const contexts: BrowserContext[] = []
  let [anna, pia, dana]: Page[] = []
  const report = reporter(
    () => contexts.flatMap(context => context.pages()),
    () => server.output()
  )

  async function arrive(name: string, device: BrowserContextOptions, button: string): Promise<Page> {
    const context = await (await sharedBrowser()).newContext({ ...device, reducedMotion: 'reduce' })
    contexts.push(context)
    const page = await openPage(context, server.url)
    page.setDefaultTimeout(scaleTimeout(SOON_MS))
    await page.getByRole('textbox', { name: /Your name/ }).fill(name)
    await page.getByRole('button', { name: button }).click()
    return page
  }

  beforeAll(async () => {
    server = await startServer({ intervalMs: FAST_INTERVAL_MS })
    anna = await arrive(LONG_NAME, LAPTOP, 'Take part')
    pia = await arrive('Pia', PHONE, 'Just watch')
  })
  afterAll(async () => {
    await Promise.all(contexts.map(context => context.close()))
    await server?.stop()
  })

  it('have labels that clear the clock in a room of three', () =>
    report('long name', async () => {
      await onRing(anna, 'Pia').waitFor()
      await onRing(pia, 'Annabella').waitFor()
      await anna.mouse.move(0, 0)
      for (const page of [anna, pia]) {
        expect(await page.locator('.ring li').count()).toBe(3)
        expect(await page.evaluate(labelsOnClock)).toEqual([])
      }
    }))

  it('stay in place under the pointer when another arrives', () =>
    report('still ring', async () => {
      await onRing(anna, 'Pia').hover()
      const before = await onRing(anna, 'Pia').boundingBox()
      dana = await arrive('Dana', LAPTOP, 'Take part')
      await onRing(anna, 'Dana').waitFor()
      expect(await onRing(anna, 'Pia').boundingBox()).toEqual(before)
    }))

  it('form one alliance from two crossed offers', () =>
    report('crossed offers', async () => {
      const pairs = [
        [anna, 'Pia'],
        [pia, 'Annabella']
      ] as const
      for (const [page, name] of pairs) {
        await showScreen(page, '#/alliances')
        await proposeTo(page, name).waitFor()
      }
      await Promise.all(pairs.map(([page, name]) => proposeTo(page, name).click()))
      for (const [page, name] of pairs) await allyRow(page, name).getByText('Allied.').waitFor()
      const statuses = async () => {
        const social = await anna.evaluate(
          () =>
            new Promise<string[]>(resolve => {
              const stop = window.quorumble!.subscribe(({ slices }) => {
                if (slices.social == null) return
                resolve(slices.social.alliances.map(({ status }) => status))
                stop()
              })
            })
        )
        return social.sort().join()
      }
      await waitFor('the end of the spare offer', statuses, found => found === 'active,lapsed', SOON_MS)
      for (const [page, name] of pairs) expect(await allyRow(page, name).count()).toBe(1)
    }))

  it('still see one that has become a light node', () =>
    report('become light', async () => {
      await proposeTo(anna, 'Dana').waitFor()
      await showScreen(dana, '#/node')
      await openDisclosure(dana, 'Membership')
      await dana.getByRole('button', { name: 'Become a light node' }).click()
      for (const page of [anna, pia]) {
        await showScreen(page, '#/')
        await onRing(page, 'Dana\\W?, light node').waitFor()
        await showScreen(page, '#/you')
        await recipient(page, 'Dana').waitFor()
        expect(await page.getByRole('radio').last().getAttribute('value')).toBe('other')
        await showScreen(page, '#/alliances')
        await proposeTo(page, 'Dana').waitFor()
      }
    }))

  it('mark a light node that has gone, and no longer recommend it', () =>
    report('light node gone', async () => {
      await dana.context().close()
      for (const page of [anna, pia]) {
        await allyRow(page, 'Dana').getByText('Away from the room.').waitFor()
        await proposeTo(page, 'Dana', true).waitFor()
        await showScreen(page, '#/you')
        await recipient(page, 'Dana away').waitFor()
        await showScreen(page, '#/alliances')
        await allyRow(page, 'Allied.').waitFor()
        expect(await allyRow(page, 'Dana').count()).toBe(0)
      }
    }))

  it('recommend a phone, but not a full node that has vanished', () =>
    report('full node gone', async () => {
      const eve = await arrive('Eve', LAPTOP, 'Take part')
      await arrive('Finn', PHONE, 'Just watch')
      for (const page of [anna, pia]) await proposeTo(page, 'Eve').waitFor()
      // A crash leaves no time for a goodbye.
      const session = await eve.context().newCDPSession(eve)
      session.send('Page.crash').catch(() => undefined)
      for (const page of [anna, pia]) {
        await proposeTo(page, 'Eve', true).waitFor()
        await proposeTo(page, 'Finn').waitFor()
      }
    }))
})
