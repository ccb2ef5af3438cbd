/** Follows one tab through a turn on the committee, in a room with more members than seats. */
import { pathToFileURL } from 'node:url'
import { describe, expect, it, onTestFinished } from 'vitest'
import { programFile } from '#scripts/build/testPrograms'
import { auditView } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { joinTab, serverStatus } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import { scaleTimeout, waitFor } from '../support/wait.ts'

const SEATS = 4
/** The members besides the server and the tab. */
const GUESTS = 9
/** The timeout for a turn to come or to end. Everybody has had one after 40 blocks. */
const TURN_MS = 120_000

interface Library {
  startNode: (options: { join: string; name: string }) => Promise<{ stop(): Promise<void> }>
}

describe('a room with more members than seats', () => {
  it('shows a tab waiting, taking its seat and leaving it, and never claims that anyone is missing', async () => {
    const server = await startServer({ intervalMs: 1000, args: ['--committee', `${SEATS}`] })
    onTestFinished(() => server.stop())
    const browser = await sharedBrowser()
    const context = await browser.newContext({ viewport: { width: 1360, height: 800 } })
    onTestFinished(() => context.close())
    context.setDefaultTimeout(scaleTimeout(TURN_MS))

    const takeTurn = async () => {
      const { startNode } = (await import(pathToFileURL(await programFile('library')).href)) as Library
      for (let i = 1; i <= GUESTS; i++) {
        const guest = await startNode({ join: server.url, name: `Guest ${i}` })
        onTestFinished(() => guest.stop())
      }
      const hasCommittee = ({ quorum }: { quorum: { validators: number } }) => quorum.validators === SEATS
      await waitFor('a full committee', () => serverStatus(server.url), hasCommittee, TURN_MS)
      const page = await joinTab(context, server.url)
      const header = page.getByRole('region', { name: 'Status' })
      const ring = page.getByRole('region', { name: 'Nodes', exact: true })
      const crowd = page.getByRole('region', { name: 'Members without a seat' })
      const activity = page.getByRole('region', { name: 'Activity' })

      await header.getByText(/^Your turn/).waitFor()
      await ring.getByText(/^\d of \d validators$/).waitFor()
      await crowd.getByRole('button', { name: `${GUESTS + 2 - SEATS} waiting` }).waitFor()
      expect(await ring.getByRole('button').count()).toBe(SEATS)
      // The claims last for moments, so the page itself watches for them.
      const claims = await page.evaluateHandle(() => {
        const seen = new Set<string>()
        new MutationObserver(() => {
          const labels = [...document.querySelectorAll('main [aria-label]')].map(({ ariaLabel }) => ariaLabel)
          const text = [document.body.innerText, ...labels].join('\n')
          for (const [line] of text.matchAll(/^.*(offline|missing|paused|no peers|no other node|fewer than).*$/gm))
            seen.add(line)
        }).observe(document.body, {
          subtree: true,
          childList: true,
          characterData: true,
          attributeFilter: ['aria-label']
        })
        return seen
      })

      await activity.getByText('It is your turn on the committee').waitFor()
      await header.getByText('You vote', { exact: true }).waitFor()
      await ring.getByRole('button', { name: /, you$/ }).waitFor()

      await activity.getByText('Your turn on the committee is over').waitFor()
      await header.getByText(/^(Your turn|You wait for a seat)/).waitFor()
      await ring.getByText(/^\d of \d validators$/).waitFor()
      expect(await claims.evaluate(seen => [...seen])).toEqual([])
      expect(await auditView(page, 'Live')).toEqual([])
      await showScreen(page, '#/node')
      await page.getByText('Your node is healthy').waitFor()
      await page.close()

      const phone = await browser.newContext({ viewport: { width: 390, height: 760 }, hasTouch: true, isMobile: true })
      onTestFinished(() => phone.close())
      phone.setDefaultTimeout(scaleTimeout(TURN_MS))
      const light = await openPage(phone, server.url)
      await light.getByRole('button', { name: 'Take part' }).click()
      await light.getByText('You check blocks').waitFor()
      await light.getByText(/^\d of \d validators$/).waitFor()
      await light
        .getByRole('button', { name: /^Guest \d, validator$/ })
        .first()
        .waitFor()
      await light.getByRole('region', { name: 'Activity' }).waitFor()
      expect(await auditView(light, 'Live on a light node')).toEqual([])
    }
    await withReport(
      'committee',
      () => context.pages(),
      () => server.output(),
      takeTurn
    )
  })
})
