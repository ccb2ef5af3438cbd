/** Tests what the members of an anchored room see while its server is away (R23). */
import { cp, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { BrowserContextOptions, Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { auditView } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { hashAt, joinTab, serverStatus, status, waitForStatus } from '../support/node.ts'
import { hideTab, showScreen, showTab } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { FAST_INTERVAL_MS, startServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

/** Enough to take a quorum without the server, if it were not the anchor. */
const VOTERS = 4
/** Enough for a change of the validator set, or for every tab to find a restarted server. */
const SETTLE_MS = 90_000
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true }
const WAITS = 'Finality waits for the server'

async function openTab(url: string, device: BrowserContextOptions = {}): Promise<Page> {
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce', ...device })
  onTestFinished(() => context.close())
  return joinTab(context, url, 'unseen')
}

const banner = (page: Page) => page.locator('.banner')

/** Sends a transfer through the form on the Account screen, and returns the form. */
async function pay(page: Page, recipient: string) {
  await showScreen(page, '#/you')
  const form = page.getByRole('region', { name: 'Send units' })
  await form.getByRole('radio', { name: 'A public key' }).check()
  await form.getByLabel('Their public key').fill(recipient)
  await form.getByLabel('Amount').fill('1')
  await form.getByRole('button', { name: 'Send' }).click()
  return form
}

it('says that finality waits for a server that is killed or interrupted, and keeps the payments', async () => {
  const first = await startServer({ intervalMs: FAST_INTERVAL_MS })
  const { url, port, dataDir } = first
  let server = first
  onTestFinished(async () => {
    await server.stop()
    await first.stop()
  })
  const voters = await Promise.all(Array.from({ length: VOTERS }, () => openTab(url)))
  const laptop = voters[0]!
  const phone = await openTab(url, PHONE)
  const watchers = [laptop, phone]
  const allVote = () =>
    waitFor(
      'the tabs and the server to vote, over direct links',
      () => Promise.all(voters.map(page => status(page))),
      all =>
        all.every(
          ({ anchor, peers, quorum }) =>
            anchor === 'seated' &&
            quorum.present === VOTERS + 1 &&
            peers.filter(({ transport }) => transport === 'webrtc').length >= VOTERS - 1
        ),
      SETTLE_MS
    )

  await withReport(
    'anchor',
    () => [...voters, phone],
    () => server.output(),
    async () => {
      // A page can load its screens only while the server runs.
      for (const page of watchers) {
        await showTab(page)
        await showScreen(page, '#/you')
        await page.getByRole('region', { name: 'Send units' }).waitFor()
        await page.locator('link[href*="WhyPanel"]').waitFor({ state: 'attached' })
      }
      await allVote()
      const light = await waitForStatus(
        phone,
        'its registration',
        each => each.registration.registeredAt !== null,
        SETTLE_MS
      )
      expect(light.role).toBe('light')
      const { networkId, publicKey } = await serverStatus(url)

      await server.kill()
      for (const page of watchers) await banner(page).getByText(WAITS).waitFor()
      const before = await status(laptop)
      const forms = [await pay(laptop, publicKey), await pay(phone, publicKey)]
      for (const [i, page] of watchers.entries()) {
        await forms[i]!.getByText(/Pending\..*Finality waits for the server/s).waitFor()
        await waitForStatus(page, 'the node to miss the anchor', each => each.anchor === 'awaited', SETTLE_MS)
        expect(await banner(page).innerText()).not.toMatch(/missing|validators|continues/)
        await banner(page).getByRole('button', { name: /^Why/ }).click()
        await page.getByRole('dialog').getByText('No block is final without the server’s vote.').waitFor()
        expect(await auditView(page, 'the wait for the server')).toEqual([])
        await page.keyboard.press('Escape')
      }
      expect((await status(laptop)).finalHeight).toBe(before.finalHeight)

      server = await startServer({ port, dataDir })
      for (const form of forms) await form.getByText('Final in block').waitFor()
      for (const page of watchers) await banner(page).getByText(WAITS).waitFor({ state: 'detached' })
      expect((await serverStatus(url)).networkId).toBe(networkId)
      expect(await hashAt(laptop, before.finalHeight)).toBe(before.finalHash)

      await hideTab(phone)
      await allVote()
      await server.kill('SIGINT')
      await banner(laptop).getByText(WAITS).waitFor()
      await waitForStatus(laptop, 'the node to miss the anchor', each => each.anchor === 'awaited', SETTLE_MS)
    }
  )
})

it('tells a laptop and a phone that their server runs from a backup', async () => {
  const first = await startServer({ intervalMs: FAST_INTERVAL_MS })
  const backup = await mkdtemp(join(tmpdir(), 'quorumble-backup-'))
  let server = first
  onTestFinished(async () => {
    await server.stop()
    await first.stop()
    await rm(backup, { recursive: true, force: true })
  })
  const pages = [await openTab(first.url), await openTab(first.url, PHONE)]

  await withReport(
    'restored anchor',
    () => pages,
    () => server.output(),
    async () => {
      for (const page of pages) {
        await showTab(page)
        await waitForStatus(page, 'its registration', each => each.registration.registeredAt !== null, SETTLE_MS)
      }
      await first.kill('SIGTERM')
      await cp(first.dataDir, backup, { recursive: true })
      server = await startServer({ port: first.port, dataDir: backup })
      for (const page of pages) {
        await banner(page).getByText('The server’s data may be a backup').waitFor()
        await banner(page).getByRole('button', { name: /^Why/ }).click()
        await page.getByRole('dialog').getByText('The operator brings back the newest data').waitFor()
        expect(await auditView(page, 'a restored server')).toEqual([])
      }
    }
  )
})
