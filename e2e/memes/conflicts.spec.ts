/**
 * Tests disputes from start to finish, among three tabs and with bots, and the resubmission of
 * transfers after a forced restart discards a tab's history.
 */
import { cp, rm } from 'node:fs/promises'
import type { BrowserContext, Page } from 'playwright-core'
import { afterEach, describe, expect, it, onTestFinished } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { openDisclosure } from '../support/disclosure.ts'
import { serverStatus, status, waitForFinalEvent, waitForStatus } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const BLOCK_INTERVAL_MS = 500
const JOIN_MS = 40_000
const SOON_MS = 30_000
const TERMS = {
  durationBlocks: 5000,
  supportVote: false,
  exclusive: true,
  memeBoost: 0,
  rewardShare: 0,
  breakPenalty: 100
}

let server: RunningServer
let pages: Page[] = []
const contexts: BrowserContext[] = []

const report = reporter(
  () => pages,
  () => server.output()
)

async function joinNewTab(): Promise<Page> {
  const context = await (
    await sharedBrowser()
  ).newContext({ viewport: { width: 1280, height: 900 }, reducedMotion: 'reduce' })
  contexts.push(context)
  const page = await openPage(context, `${server.url}/`)
  await page.getByRole('button', { name: 'Take part' }).click()
  await waitForStatus(
    page,
    'a registered node',
    each => each !== null && (each.reasonCode === 'eligible' || each.reasonCode === 'no-quorum'),
    JOIN_MS
  )
  return page
}

afterEach(async () => {
  await Promise.all(contexts.splice(0).map(context => context.close()))
  await server?.stop()
})

describe('a dispute between agents', () => {
  it('can be opened in one tab and decided by a keyboard user’s vote, after which the accused agent’s tab shows a proof of the outcome', () =>
    report('conflict', async () => {
      server = await startServer({ intervalMs: BLOCK_INTERVAL_MS })
      pages = await Promise.all([joinNewTab(), joinNewTab(), joinNewTab()])
      const [accused, voter, accuser] = pages as [Page, Page, Page]
      const { name } = await status(accused)
      const conflicts = (page: Page) => page.getByRole('region', { name: 'Conflicts' })
      for (const page of pages) await showScreen(page, '#/alliances')
      await openDisclosure(accused, 'Conflicts')
      await conflicts(accused).getByText('There are no conflicts in this room').waitFor()

      // Give the accuser a real offence to report: the accused agent joins two alliances that
      // exclude each other. Both of its partners are honest.
      for (const other of [voter, accuser]) {
        const { publicKey } = (await status(other)) as unknown as { publicKey: string }
        const sent = await accused.evaluate(
          intent =>
            (window.quorumble as unknown as { submit(intent: object): Promise<{ ok: boolean }> }).submit(intent),
          {
            kind: 'propose-alliance',
            members: [publicKey],
            purpose: 'defence',
            label: '',
            terms: TERMS
          }
        )
        expect(sent).toMatchObject({ ok: true })
        await other.getByRole('button', { name: 'Accept' }).click()
        await waitForFinalEvent(other, 'You formed an alliance')
      }

      const disputeButton = conflicts(accuser).getByRole('button', { name: `Dispute: ${name}` })
      await disputeButton.waitFor()
      await disputeButton.press('Enter')
      const dialog = accuser.getByRole('dialog', { name: 'Open a dispute?' })
      expect(await dialog.innerText()).toContain('no dispute reverses a final block')
      await dialog.getByRole('button', { name: 'Open the dispute' }).press('Enter')

      const card = (page: Page, decided: boolean) =>
        conflicts(page).locator(`[data-conflict][data-decided="${decided}"]`)
      for (const page of [voter, accuser]) {
        await card(page, false)
          .getByText(/blocks? left/)
          .waitFor()
        await card(page, false)
          .getByRole('radio', { name: /Keep the first/ })
          .press('Space')
        await card(page, false).getByRole('button', { name: 'Submit' }).press('Enter')
      }
      await card(accused, false).getByText('This dispute is about you, so you cannot give an opinion.').waitFor()
      expect(await card(accused, false).getByRole('radio').count()).toBe(0)

      await card(accused, true)
        .getByText(/“Keep the first” has more than half of the weight \(2 of 2\)/)
        .waitFor()
      expect(await card(accused, true).innerText()).toContain(
        `The second alliance ends, and ${name} pays the penalty for breaking it`
      )
      await accused.locator('[data-alliance][data-status="broken"]').waitFor()
      expect(await accused.locator('[data-alliance][data-status="active"]').count()).toBe(1)

      const { height } = await status(accused)
      await waitForStatus(accused, 'the outcome to be in a final state', each => each.finalHeight > height, SOON_MS)
      await card(accused, true)
        .getByRole('link', { name: /this conflict/ })
        .click()
      await accused.getByRole('heading', { name: 'This proof is valid' }).waitFor()
    }))
})

describe('a visitor who is alone with the default bots', () => {
  it('stages a dispute about a false statement, and sees the bots uphold the proof', () =>
    report('staged dispute', async () => {
      server = await startServer({ intervalMs: BLOCK_INTERVAL_MS })
      const page = await joinNewTab()
      pages = [page]
      await page.getByRole('button', { name: /^Add bots/ }).click()
      await page.getByRole('button', { name: /^DivaBot, .*, bot$/ }).waitFor({ timeout: JOIN_MS })
      await showScreen(page, '#/alliances')
      await openDisclosure(page, 'Conflicts')
      await page.getByRole('button', { name: 'Stage a dispute…' }).click()
      const dialog = page.getByRole('dialog', { name: 'Stage a dispute about yourself?' })
      await dialog.getByText('Bots answer at once').waitFor()
      await dialog.getByRole('button', { name: 'Lie and report it' }).click()
      await dialog.waitFor({ state: 'hidden' })

      const card = page.locator('[data-conflict][data-decided="true"]')
      await card.getByText(/“Uphold the proof” has more than half of the weight/).waitFor({ timeout: SOON_MS })
      const text = await card.innerText()
      for (const part of ['GiggleBot', 'DivaBot', 'loses 150 reputation points']) expect(text).toContain(part)
    }))
})

describe('a tab whose blocks were discarded', () => {
  it('lets the user resubmit the transfers from those blocks in one step', () =>
    report('resubmission', async () => {
      server = await startServer({ intervalMs: BLOCK_INTERVAL_MS })
      const { port, dataDir } = server
      const backup = `${dataDir}-backup`
      onTestFinished(async () => {
        for (const folder of [dataDir, backup]) await rm(folder, { recursive: true, force: true })
      })
      await server.kill('SIGTERM')
      await cp(dataDir, backup, { recursive: true })
      server = await startServer({ port, dataDir })
      const page = await joinNewTab()
      pages = [page]
      const { publicKey: to } = await serverStatus(server.url)
      expect(
        await page.evaluate(intent => window.quorumble.submit(intent), { kind: 'transfer', to, amount: '7' })
      ).toMatchObject({ ok: true })
      await waitForStatus(page, 'a final transfer', each => each.mempool === 0, SOON_MS)
      const { height } = await status(page)
      await waitForStatus(page, 'a final transfer', each => each.finalHeight >= height, SOON_MS)

      // The operator restores the backup on a port that the tab does not know. The restored
      // server's chain then grows longer than the tab's.
      await server.kill('SIGTERM')
      server = await startServer({ dataDir: backup, args: ['--re-anchor'] })
      await waitFor(
        'a longer history',
        () => serverStatus(server.url),
        each => each.finalHeight > height + 4,
        SOON_MS
      )
      await server.kill('SIGTERM')
      server = await startServer({ port, dataDir: backup })

      await page.setViewportSize({ width: 390, height: 844 })
      await page.getByRole('button', { name: 'Join and resubmit my transfers' }).click({ timeout: JOIN_MS })
      await page.getByText('Resubmitted: 1. Already in the room’s chain: 0. Not resubmitted: 0.').waitFor()
      const transfers = async () => {
        const { finalHeight } = await serverStatus(server.url)
        const blocks = await page.evaluate(
          count => Promise.all(Array.from({ length: count }, (_, i) => window.quorumble.block(i + 1))),
          finalHeight
        )
        return blocks.flatMap(block => block.value?.transactionList ?? []).filter(({ kind }) => kind === 'transfer')
      }
      await waitFor('one transfer in the surviving chain', transfers, found => found.length === 1, SOON_MS)
    }))
})
