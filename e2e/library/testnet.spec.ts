/** Tests the Testnet screen: starting nodes, faults, a reload, a second tab and removal. */
import type { Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { hashAt, joinTab, status, waitForStatus } from '../support/node.ts'
import { openPage } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import { scaleTimeout, waitFor, withinMs } from '../support/wait.ts'
import { withoutServer } from '../support/withoutServer.ts'

const SOON_MS = 30_000
const FINAL = /^Blocks are becoming final/

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
const column = (page: Page, selector: string) => page.locator(`tbody ${selector}`).allInnerTexts()
const finalHeights = async (page: Page) => (await column(page, '.final')).map(Number)
const ANSWER_MS = 3000

const nodeWorkers = (page: Page) => page.workers().filter(worker => worker.url().includes('node.worker')).length

/** Playwright sometimes keeps listing a worker that has been terminated. Such a worker runs no code. */
async function runningNodeWorkers(page: Page): Promise<string[]> {
  const listed = page.workers().filter(worker => worker.url().includes('node.worker'))
  const answers = listed.map(worker =>
    withinMs(
      scaleTimeout(ANSWER_MS),
      worker.evaluate(() => [self.name])
    ).catch(() => [])
  )
  return (await Promise.all(answers)).flat()
}

const waitForSummary = (page: Page, expected: RegExp) =>
  waitFor(
    `the summary ${expected}`,
    () => page.locator('[data-finality]').innerText(),
    text => expected.test(text),
    SOON_MS
  )

const waitForColumn = (page: Page, selector: string, expected: RegExp) =>
  waitFor(
    `${expected} in ${selector}`,
    () => column(page, selector),
    cells => expected.test(cells.join()),
    SOON_MS
  )

const waitForAllBeyond = (page: Page, height: number) =>
  waitFor(
    `all nodes to finalise beyond ${height}`,
    () => finalHeights(page),
    all => all.length > 0 && all.every(each => each > height),
    SOON_MS
  )

async function startTestnet(page: Page): Promise<void> {
  await page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: 'Testnet' }).click()
  await press(page, 'Start 4 nodes')
  await waitForSummary(page, /^Blocks are becoming final: 4 of 4 votes; 3 are needed/)
}

async function removeTestnet(page: Page): Promise<void> {
  await press(page, 'Remove the testnet')
  await press(page, 'Remove')
  await page.getByRole('button', { name: 'Start 4 nodes' }).waitFor()
}

/** The names of this origin's databases, files and locks. */
const storedNames = (page: Page) =>
  page.evaluate(async () => {
    const names = [...(await indexedDB.databases()), ...((await navigator.locks.query()).held ?? [])].map(
      ({ name }) => name ?? ''
    )
    for await (const name of (await navigator.storage.getDirectory()).keys()) names.push(name)
    return names
  })

describe('the Testnet screen', () => {
  const visit = withoutServer()

  it('runs validators that can be partitioned and stopped, survive a reload, move to another tab and leave nothing behind', () =>
    visit('testnet', async ({ url, context, pages }) => {
      const page = await openPage(context, url)
      pages.push(page)
      await startTestnet(page)
      await waitForColumn(page, '.voting', /^Yes,Yes,Yes,Yes$/)
      await waitForColumn(page, '.peers', /^3,3,3,3$/)
      const names = await column(page, 'strong')
      const { networkId, agentId } = await status(page)

      await press(page, 'Split in half')
      await waitForSummary(page, /^No block can become final: 2 of 4 votes on each side; 3 are needed/)
      await waitForStatus(page, 'a stall', each => each.reasonCode === 'no-quorum', SOON_MS)
      const halted = await status(page)
      const haltedAt = Math.max(...(await finalHeights(page)))

      await page.reload()
      await waitForSummary(page, /2 of 4 votes on each side/)
      await waitForColumn(page, '.peers', /^1,1,1,1$/)
      expect(await column(page, 'strong')).toEqual(names)
      expect((await status(page)).agentId).toBe(agentId)
      await waitForStatus(page, 'tentative blocks', each => each.height > haltedAt + 1, SOON_MS)
      expect(Math.max(...(await finalHeights(page))), 'the partition must outlast a reload').toBe(haltedAt)

      await press(page, 'Reconnect')
      await waitForAllBeyond(page, haltedAt + 1)
      await waitForSummary(page, FINAL)
      expect(await hashAt(page, halted.finalHeight)).toBe(halted.finalHash)

      await press(page, `Stop: ${names[3]}`)
      await waitForColumn(page, '.voting', /,Stopped$/)
      const second = await openPage(context, `${url}#/testnet`)
      pages.push(second)
      await press(second, 'Take part')
      await waitForColumn(second, '.peers', /^3,3,3,–,3$/)
      const joined = await waitForStatus(
        second,
        'a registration',
        each => each.registration.registeredAt !== null,
        SOON_MS
      )
      expect(names, 'a new tab must not take over a stopped node').not.toContain(joined.name)
      expect([nodeWorkers(page), nodeWorkers(second)]).toEqual([3, 1])

      // The second tab takes the nodes over, and the first one still controls them.
      await page.reload()
      await waitForColumn(page, '.peers', /^3,3,3,–,3$/)
      await press(page, `Start: ${names[3]}`)
      await waitForAllBeyond(page, (await status(second)).finalHeight)
      expect([nodeWorkers(page), nodeWorkers(second)]).toEqual([1, 4])
      expect((await column(page, 'strong')).slice(0, 4)).toEqual(names)

      await removeTestnet(page)
      expect((await storedNames(page)).filter(name => name.includes(networkId.slice(0, 12)))).toEqual([])
      await second.getByRole('button', { name: 'Start 4 nodes' }).waitFor()
      await waitFor(
        'all node workers to end',
        async () => (await Promise.all([page, second].map(runningNodeWorkers))).flat().length,
        count => count === 0,
        SOON_MS
      )
    }))

  it('keeps the rows of closed tabs, reopens the chosen one, and invites no other device', () =>
    visit('closed tabs', async ({ url, context, pages }) => {
      const page = await openPage(context, url)
      pages.push(page)
      await startTestnet(page)
      const openTab = async (name: string, clickCount = 1) => {
        const link = page.getByRole('link', { name })
        const [tab] = await Promise.all([context.waitForEvent('page'), link.click({ clickCount })])
        await waitForColumn(tab, 'tr:first-child .peers', /^\d+$/)
        return { tab, ...(await status(tab)) }
      }
      const first = await openTab('Add a tab')
      const second = await openTab('Add a tab')
      await waitForColumn(page, '.below', /Background,Another tab,Another tab$/)
      const names = await column(page, 'strong')
      await Promise.all([first.tab.close(), second.tab.close()])
      await page.reload()
      await waitForColumn(page, '.below', /Background,Tab closed or away,Tab closed or away$/)
      expect(await column(page, 'strong')).toEqual(names)

      const reopened = await openTab(`Reopen: ${second.name}`, 2)
      expect(reopened.agentId).toBe(second.agentId)
      expect(context.pages()).toEqual([page, reopened.tab])
      await waitForColumn(page, '.below', /Background,Tab closed or away,Another tab$/)

      await page.getByRole('link', { name: 'Watch it on Live' }).click()
      await page.getByRole('button', { name: 'Invite' }).first().click()
      const dialog = page.getByRole('dialog', { name: 'Invite' })
      await dialog.getByText('other devices cannot join').waitFor()
      expect(await dialog.innerText()).not.toContain('Anyone who opens this link')
      expect(await dialog.getByRole('img', { name: /QR code/ }).count()).toBe(0)
    }))

  it('finalises blocks under every family and mode, under one name and face, and keeps each testnet', () =>
    visit('testnet rules', async ({ url, context, pages }) => {
      const page = await openPage(context, `${url}#/testnet`)
      pages.push(page)
      const choices = Object.entries({
        chaos: ['rotation'],
        midnight: ['lowestHash', 'vrf', 'firstToQuorum', 'leader'],
        spacetime: ['proofOfSpace'],
        vision: ['fixed', 'adaptive']
      }).flatMap(([family, modes]) => modes.map(mode => ({ family, mode })))
      const users = new Set<string>()
      for (const [index, { family, mode }] of choices.entries()) {
        if (index > 0) await press(page, 'Start another testnet')
        await page.locator(`input[type=radio][value=${family}]`).check()
        if (await page.getByLabel('Mode').isEnabled()) await page.getByLabel('Mode').selectOption(mode)
        const hasBots = index % 2 === 0
        await page.getByRole('checkbox', { name: 'The other nodes are bots' }).setChecked(hasBots)
        await press(page, 'Start 4 nodes')
        await page.getByRole('heading', { level: 2, name: `(${family})` }).waitFor()
        await waitForAllBeyond(page, 1)
        expect(await status(page)).toMatchObject({ family, mode })
        const [name, ...others] = await column(page, 'strong')
        expect(others.join() === 'GiggleBot,DivaBot,BaronBot').toBe(hasBots)
        users.add(`${name} ${await page.locator('tbody svg').first().innerHTML()}`)
      }
      expect(users.size).toBe(1)
      expect(await page.getByRole('button', { name: 'Open', exact: true }).count()).toBe(choices.length - 1)
    }))

  it('keeps a testnet apart from the server’s room, and returns the tab to that room as the same agent', async () => {
    const server = await startServer()
    const context = await (await sharedBrowser()).newContext()
    const run = async () => {
      const page = await joinTab(context, server.url)
      const before = await status(page)
      await startTestnet(page)
      const during = await status(page)
      expect(during.networkId).not.toBe(before.networkId)
      expect(during.peers.map(({ transport }) => transport)).toEqual(['tab', 'tab', 'tab'])
      await press(page, `Cut off: ${during.name}`)
      await waitForSummary(page, /side A has 3 of 4 votes/)
      expect(await audit(page, 'Testnet')).toEqual([])
      await removeTestnet(page)
      await waitForStatus(
        page,
        'the same agent in the server’s room',
        each => each.agentId === before.agentId && each.peers.length > 0,
        SOON_MS
      )
    }
    try {
      await withReport('testnet with a server', () => context.pages(), server.output, run)
    } finally {
      await context.close()
      await server.stop()
    }
  })
})
