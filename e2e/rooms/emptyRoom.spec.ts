/**
 * Tests that a visitor in an empty room gets company and a vote with one press, and that no way of
 * leaving harms the room. The server runs with its default settings.
 */
import type { BrowserContextOptions, Locator, Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { joinTab, serverStatus, waitForStatus } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import { crashTab } from '../support/tabFaults.ts'
import { waitFor } from '../support/wait.ts'
import { withoutServer } from '../support/withoutServer.ts'

/** The timeout for joining, registering and entering the validator set. */
const VOTE_MS = 60_000
/** The timeout for the bots to leave, which they do a minute after the last visitor. */
const LEAVE_MS = 100_000
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true }

const visit = withoutServer()
const card = (page: Page) => page.getByRole('region', { name: 'Next step' })

async function addBots(page: Page, label: string): Promise<void> {
  await card(page).getByRole('button', { name: label, exact: true }).click()
  await card(page).getByText('You vote now.').waitFor()
}

/** Waits until the tab votes in a set of at least four, and three more blocks are final. */
async function keepsVoting(page: Page): Promise<void> {
  const { height } = await waitForStatus(page, 'a vote', each => each.validator && each.quorum.validators >= 4, VOTE_MS)
  await waitForStatus(page, 'more final blocks', each => each.validator && each.finalHeight >= height + 3, VOTE_MS)
}

it('gives a phone a vote, and keeps the room running after a crash, for the next visitor and after all have left', async () => {
  const server = await startServer()
  onTestFinished(() => server.stop())
  const pages: Page[] = []
  const room = () => serverStatus(server.url)
  async function takePart(options: BrowserContextOptions): Promise<Page> {
    const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce', ...options })
    onTestFinished(() => context.close())
    const page = await openPage(context, server.url)
    pages.push(page)
    await page.getByRole('button', { name: 'Take part' }).click()
    return page
  }
  async function keepsFinalising(): Promise<void> {
    const { height } = await room()
    await waitFor('more final blocks', room, each => each.finalHeight >= height + 3, VOTE_MS)
  }
  await withReport(
    'empty room',
    () => pages.filter(page => !page.isClosed()),
    () => server.output(),
    async () => {
      const { networkId } = await room()
      const phone = await takePart(PHONE)
      await phone.getByRole('button', { name: /^Lighthouse, online.*, the server$/ }).waitFor()
      await addBots(phone, 'Add bots and vote')
      expect(await phone.getByRole('button', { name: /, bot$/ }).count()).toBe(2)
      await phone.reload()
      await keepsVoting(phone)
      await crashTab(phone)
      await keepsFinalising()

      const next = await takePart({})
      await keepsVoting(next)
      // A program that stays connected is a validator too, but must not keep the bots.
      const second = await startServer({ args: ['--join', server.url] })
      onTestFinished(() => second.stop())
      await waitFor(
        'the second server to vote',
        () => serverStatus(second.url),
        each => each.validator,
        VOTE_MS
      )
      await next.close()
      await waitFor('the server to be alone', room, each => each.quorum.validators === 1, LEAVE_MS)
      await keepsFinalising()
      expect((await room()).networkId).toBe(networkId)
      expect(server.output()).not.toContain('The room is paused')
    }
  )
})

it('brings the same bots back after a restart, a kill and an absence, and offers only what the server runs', async () => {
  const first = await startServer({ intervalMs: 1000 })
  const { url, port, dataDir } = first
  let server = first
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
  onTestFinished(async () => {
    await context.close()
    await server.stop()
    await first.stop()
  })
  const page = await joinTab(context, url)
  async function restart(signal: NodeJS.Signals, args: string[]): Promise<void> {
    await server.kill(signal)
    expect(server.output()).not.toContain('Shutdown did not finish')
    server = await startServer({ port, dataDir, args })
  }
  /** Waits until the server has finalised new blocks with this many validators. */
  async function runsWith(validators: number): Promise<void> {
    const room = () => serverStatus(url)
    const { height } = await room()
    const hasResumed = (each: Awaited<ReturnType<typeof room>>) =>
      each.quorum.validators === validators && each.finalHeight >= height + 8
    await waitFor(`final blocks with ${validators} validators`, room, hasResumed, LEAVE_MS)
  }
  const agents = async () => {
    const { items } = await (await fetch(new URL('api/agents', url))).json()
    return (items as { publicKey: string }[]).map(({ publicKey }) => publicKey)
  }
  async function askGiggleBot(action: (dialog: Locator) => Promise<void>): Promise<void> {
    await page.getByRole('button', { name: /^GiggleBot, .*, bot$/ }).click()
    const dialog = page.getByRole('dialog')
    await action(dialog)
    await dialog.getByText('You are allies.').waitFor()
    await dialog.getByRole('button', { name: 'Close' }).click()
  }
  await withReport(
    'bots and restarts',
    () => [page],
    () => server.output(),
    async () => {
      await addBots(page, 'Add bots and vote')
      await keepsVoting(page)
      await askGiggleBot(dialog => dialog.getByRole('button', { name: /^(Propose an alliance|Accept)$/ }).click())
      const before = await agents()
      expect(before).toHaveLength(4)
      for (const signal of ['SIGINT', 'SIGKILL'] as const) {
        await restart(signal, [])
        await runsWith(4)
      }
      await page.goto('about:blank')
      await runsWith(1)
      await page.goto(url)
      await runsWith(4)
      expect(await agents()).toEqual(before)
      await askGiggleBot(async () => undefined)
      expect(server.output()).not.toContain('A simulated student stopped')
      // The flag must not stop the server from recalling the nodes that hold half of the votes.
      await restart('SIGKILL', ['--no-practice-nodes'])
      await runsWith(1)
      await card(page).getByText('This server runs no bots. Invite 2 more people').waitFor()
      expect(
        await card(page)
          .getByRole('button', { name: /^Add bots/ })
          .count()
      ).toBe(0)
    }
  )
})

it('runs the bots in the tab on a static host, and after a reload restarts all but the stopped ones', () =>
  visit(
    'empty room without a server',
    async ({ url, context, pages }) => {
      const page = await openPage(context, url)
      pages.push(page)
      await page.getByRole('button', { name: 'Take part' }).click()
      await addBots(page, 'Add bots')
      expect(await page.getByRole('button', { name: /, bot$/ }).count()).toBe(3)
      const botKeys = () =>
        page.evaluate(() => Object.values(JSON.parse(localStorage.getItem('quorumble.extraNodes')!)).sort())
      const keys = await botKeys()
      await page.reload()
      await keepsVoting(page)

      await showScreen(page, '#/node?open=bots')
      const nodes = page.getByRole('region', { name: 'Bots in this tab' })
      const names = () => nodes.locator('li[data-phase="live"] strong').allInnerTexts()
      async function stopAndReload(stopped: string[], remaining: string[]): Promise<void> {
        for (const name of stopped) await nodes.getByRole('button', { name: `Stop ${name}` }).click()
        await page.reload()
        const { height } = await waitForStatus(page, 'the node to restart', () => true, VOTE_MS)
        await waitForStatus(
          page,
          'the room to finalise blocks without the stopped nodes',
          // Nodes that restart in time are a quorum with the founder, and need no recovery.
          each => (remaining.length > 0 || each.quorum.validators === 1) && each.finalHeight >= height + 3,
          LEAVE_MS
        )
        await waitFor('the remaining nodes', names, found => found.length >= remaining.length, VOTE_MS)
        expect(await names()).toEqual(remaining)
        expect(await nodes.locator('li').count()).toBe(remaining.length)
      }
      // The reload comes at once, while the room still needs the votes of the other two.
      await stopAndReload(['GiggleBot'], ['DivaBot', 'BaronBot'])
      await stopAndReload(['DivaBot', 'BaronBot'], [])

      await showScreen(page, '#/')
      await addBots(page, 'Add bots')
      expect(await botKeys()).toEqual(keys)
    },
    { ...PHONE, reducedMotion: 'reduce' }
  ))

/** Visits the chaos testnet, reloads there, and checks that the way back leads to the same agent. */
async function visitsChaosRoom(page: Page): Promise<void> {
  const before = await waitForStatus(page, 'the node to start', () => true, VOTE_MS)
  await card(page)
    .getByRole('button', { name: /goals$/ })
    .click()
  await page.getByRole('dialog', { name: 'Goals' }).getByRole('button', { name: /chaos/ }).click()
  const place = page.getByRole('link', { name: 'Chaos testnet' })
  await place.waitFor()
  await keepsVoting(page)
  await page.reload()
  await keepsVoting(page)
  const inside = await waitForStatus(page, 'the chaos testnet', () => true, VOTE_MS)
  expect(inside).toMatchObject({ name: before.name, family: 'chaos', quorum: { validators: 4 } })
  await place.click()
  await page.getByRole('button', { name: 'Back to your room' }).click()
  const after = await waitForStatus(page, 'the first room', each => each.networkId === before.networkId, VOTE_MS)
  expect(after.publicKey).toBe(before.publicKey)
  await page.getByRole('region', { name: 'Latest block' }).waitFor()
}

it('gives a static host’s room backing, and keeps its goals in that room', () =>
  visit(
    'goals without a server',
    async ({ url, context, pages }) => {
      const page = await openPage(context, url)
      pages.push(page)
      await page.getByRole('button', { name: 'Take part' }).click()
      expect(await waitForStatus(page, 'the node to start', () => true, VOTE_MS)).toMatchObject({ mode: 'backed' })
      await card(page)
        .getByRole('button', { name: /goals$/ })
        .click()
      const goals = page.getByRole('dialog', { name: 'Goals' })
      await goals.getByText('Win a block with an ally’s ticket').waitFor()
      expect(await goals.innerText()).not.toMatch(/chaos/i)
    },
    { ...PHONE, reducedMotion: 'reduce' }
  ))

it('takes a phone from a room without backing to a chaos testnet and back', async () => {
  const server = await startServer({ args: ['--family', 'midnight'] })
  onTestFinished(() => server.stop())
  const context = await (await sharedBrowser()).newContext({ ...PHONE, reducedMotion: 'reduce' })
  onTestFinished(() => context.close())
  const page = await joinTab(context, server.url)
  await withReport(
    'chaos testnet with a server',
    () => [page],
    () => server.output(),
    () => visitsChaosRoom(page)
  )
})
