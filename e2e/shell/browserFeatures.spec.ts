/** Tests the page when a browser feature is missing or denied. */
import { createServer } from 'node:http'
import type { Browser, BrowserContext, BrowserContextOptions } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { launchBrowser, sharedBrowser } from '../support/chromium.ts'
import { join, waitForStatus } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { allowPageError } from '../support/pageErrors.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { invitationHashOf } from '../support/teacherUrl.ts'
import { waitFor } from '../support/wait.ts'

const SOON_MS = 40_000

let server: RunningServer
const contexts: BrowserContext[] = []

beforeAll(async () => {
  server = await startServer({ intervalMs: 1000 })
})
afterEach(async () => {
  for (const context of contexts.splice(0)) await context.close()
})
afterAll(() => server?.stop())

async function newContext(options: BrowserContextOptions = {}, browser?: Browser): Promise<BrowserContext> {
  const context = await (browser ?? (await sharedBrowser())).newContext({ reducedMotion: 'reduce', ...options })
  contexts.push(context)
  return context
}

describe('without WebAssembly', () => {
  it('every screen that needs WebAssembly says that it is switched off, and the Learn screen still works', async () => {
    const browser = await launchBrowser(['--js-flags=--jitless'])
    try {
      const context = await newContext({}, browser)
      for (const hash of ['#/', '#/lab/lesson/1', '#/proof']) {
        const page = await openPage(context, `${server.url}/${hash}`)
        await page.getByRole('heading', { name: 'WebAssembly is switched off' }).waitFor()
        expect(await page.locator('main').innerText()).toContain('Lockdown Mode')
        expect(await page.evaluate(() => window.quorumble.checkProof('{}'))).toMatchObject({
          ok: false,
          message: expect.stringContaining('WebAssembly')
        })
        await page.getByRole('link', { name: 'Read the concepts' }).click()
        await page.locator('.screen h1').waitFor()
      }
    } finally {
      contexts.length = 0
      await browser.close()
    }
  })

  it('the page blames the site’s security policy when that policy blocks WebAssembly, and the tab keeps its identity', async () => {
    allowPageError(/Policy violation: script-src/)
    const page = await openPage(await newContext(), server.url)
    const { publicKey } = await join(page)
    await page.route(`${server.url}/`, async route => {
      const response = await route.fetch()
      await route.fulfill({
        response,
        headers: { ...response.headers(), 'content-security-policy': "script-src 'self'" }
      })
    })
    await page.reload()
    await page.getByRole('heading', { name: 'This site blocks WebAssembly' }).waitFor()
    await page.evaluate(() => window.quorumble.join().catch(() => null))
    await page.unroute(`${server.url}/`)
    await page.getByRole('button', { name: 'Reload' }).click()
    await page.locator('h1.live').waitFor()
    expect((await join(page)).publicKey).toBe(publicKey)
  })
})

describe('the page', () => {
  it('joins through the relay when the browser lacks WebRTC, and reports the missing feature', async () => {
    const context = await newContext()
    await context.addInitScript(() => delete window.RTCPeerConnection)
    const page = await openPage(context, `${server.url}/?role=light`)
    await join(page)
    await waitForStatus(page, 'a final block', ({ finalHeight }) => finalHeight > 0, SOON_MS)
    await showScreen(page, '#/node')
    await page.getByText('This browser has no WebRTC').waitFor({ state: 'attached' })
  })

  it('throws no error when a light node’s user navigates away from the block screen', async () => {
    const page = await openPage(await newContext(), `${server.url}/?role=light#/chain/block/1`)
    await join(page)
    await page.getByText('Check it without the state').waitFor()
    await showScreen(page, '#/proof')
    await page.locator('input[type=file]').waitFor({ state: 'attached' })
  })

  it('shows a lesson inside a frame of another site', async () => {
    const html = `<iframe width="800" height="580" src="${server.url}/#/lab/lesson/5"></iframe>`
    const course = createServer((_, response) => response.writeHead(200, { 'content-type': 'text/html' }).end(html))
    await new Promise(resolve => course.listen(0, '127.0.0.1', resolve))
    try {
      const page = await openPage(await newContext(), `http://localhost:${course.address().port}/`)
      await page.frameLocator('iframe').getByRole('button', { name: 'Run the simulation' }).waitFor()
    } finally {
      course.close()
    }
  })
})

describe('a class', () => {
  it('requests a screen wake lock in the projector and student views, and still works if the browser denies the lock', async () => {
    const open = async (hash: string) => {
      const context = await newContext()
      await context.addInitScript(() => {
        WakeLock.prototype.request = async () => {
          window.askedForWakeLock = true
          throw new DOMException('power saving', 'NotAllowedError')
        }
      })
      return openPage(context, `${server.url}/${hash}`)
    }
    const invitation = await invitationHashOf(server)
    const projector = await open('#/class')
    await projector.locator('.projector').waitFor()
    const student = await open(invitation)
    await student.getByLabel('Your name, shown to the class').fill('Anna')
    await student.getByRole('button', { name: /^Join as/ }).click()
    for (const page of [projector, student]) {
      await waitFor('a wake lock request', () => page.evaluate(() => window.askedForWakeLock), Boolean, SOON_MS)
    }
  })
})

describe('as iOS requires', () => {
  const IPHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true }
  const openOnPhone = async (hash: string) => openPage(await newContext(IPHONE), `${server.url}/${hash}`)

  it('a finger drags an invisible slider from any point, and a vertical swipe leaves it alone', async () => {
    const page = await openOnPhone('#/lab/longest-chain')
    const slider = page.getByRole('slider', { name: 'Time' })
    await slider.press('Home')
    const start = await slider.getAttribute('aria-valuetext')
    const { x, y, width } = (await slider.boundingBox())!
    // The native control ignores synthetic events, as that of iOS ignores a drag beside its thumb.
    async function swipe(right: number, down: number): Promise<void> {
      const from = { pointerType: 'touch', isPrimary: true, clientX: x + width / 4, clientY: y }
      await slider.dispatchEvent('pointerdown', from)
      await slider.dispatchEvent('pointermove', { ...from, clientX: from.clientX + right, clientY: y + down })
      await slider.dispatchEvent('pointerup', from)
    }
    await swipe(10, 40)
    expect(await slider.getAttribute('aria-valuetext')).toBe(start)
    await swipe(width / 4, 5)
    expect(await slider.getAttribute('aria-valuetext')).not.toBe(start)
    expect(Number(await slider.inputValue()) / Number(await slider.getAttribute('max'))).toBeCloseTo(0.5, 1)
  })

  it.each([
    ['#/proof', 'textarea'],
    ['#/lab/workbench', '.cm-content']
  ])('no field of %s has text below 16 px, which would zoom the page', async (hash, awaited) => {
    const page = await openOnPhone(hash)
    await page.locator(awaited).first().waitFor({ state: 'attached' })
    const sizes = await page
      .locator('input, select, textarea, .cm-content')
      .evaluateAll(fields => fields.map(field => Number.parseFloat(getComputedStyle(field).fontSize)))
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(16)
  })

  it('the page keeps clear of the camera, and the lab’s controls of a navigation bar that has grown', async () => {
    const page = await openOnPhone('#/lab')
    const devTools = await page.context().newCDPSession(page)
    const edgeOf = (selector: string, edge: 'left' | 'right' | 'top' | 'bottom') =>
      page.locator(selector).evaluate((element, name) => element.getBoundingClientRect()[name], edge)
    await devTools.send('Emulation.setSafeAreaInsetsOverride', { insets: { bottom: 34 } })
    expect(await edgeOf('.lab-deck', 'bottom')).toBeLessThanOrEqual(await edgeOf('nav[aria-label="Screens"]', 'top'))

    await page.setViewportSize({ width: 844, height: 340 })
    await devTools.send('Emulation.setSafeAreaInsetsOverride', { insets: { left: 47, right: 47 } })
    expect(await edgeOf('main', 'left')).toBeGreaterThanOrEqual(47)
    expect(await edgeOf('main', 'right')).toBeLessThanOrEqual(844 - 47)
  })

  it('an agent with a script is exported as one file for each tap', async () => {
    const page = await openOnPhone('#/agent')
    const script = { name: 'mine.js', mimeType: 'text/javascript', buffer: Buffer.from('function decide() {}') }
    await page.getByLabel('Import…').setInputFiles(script)
    const saved: string[] = []
    page.on('download', download => saved.push(download.suggestedFilename()))
    for (const name of ['Export configuration', 'Export script'])
      await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).tap()])
    expect(saved).toEqual(['agent.toml', 'agent.js'])
  })
})
