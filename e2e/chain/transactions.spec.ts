/**
 * Tests that the page tells the sender the fate of a transaction, in a room with the default
 * settings. The server and four tabs vote. Payments go to a light node, which earns no rewards, so
 * its balance shows how often it was paid.
 */
import type { BrowserContext, Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { auditView } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { joinTab, serverStatus, status, waitForStatus } from '../support/node.ts'
import type { NodeStatus } from '../support/node.ts'
import { hideTab, showScreen, showTab } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const TABS = 4
/** The timeout for the validator set to change, or for a room to recover from a partition. */
const SETTLE_MS = 120_000

interface Wallet {
  submit(intent: object): Promise<{ ok: boolean }>
  transactions(): Promise<{ value: { id: string; status: string; height?: number; transaction: { kind: string } }[] }>
}

let server: RunningServer
let context: BrowserContext
let tabs: Page[] = []
let light: Page
const pages = () => [...tabs, light].filter(Boolean)
const report = reporter(pages, () => server.output())

const keyOf = async (page: Page) => ((await status(page)) as NodeStatus & { publicKey: string }).publicKey
const showOnly = (...shown: Page[]) =>
  Promise.all(pages().map(page => (shown.includes(page) ? showTab : hideTab)(page)))
const toast = (page: Page) => page.locator('.toast')
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true })
const fateIn = (form: Locator) => form.locator('[role="status"][data-transaction]')

async function balanceOf(page: Page): Promise<number> {
  const response = await fetch(`${server.url}/api/agents/${await keyOf(page)}`)
  return Number(((await response.json()) as { balance: string }).balance)
}

/** Returns the tab's newest transaction of this kind. */
async function newest(page: Page, kind: string) {
  const { value } = await page.evaluate(() => (window.quorumble as unknown as Wallet).transactions())
  return value.find(({ transaction }) => transaction.kind === kind)
}

const waitForAllToVote = () =>
  waitFor(
    'the server and all tabs to vote',
    () => Promise.all(tabs.map(page => status(page))),
    all =>
      all.every(({ validator, quorum }) => validator && quorum.validators === TABS + 1 && quorum.present === TABS + 1),
    SETTLE_MS
  )

/** Cuts the groups off from each other and from the server, and waits until none has a quorum. */
async function split(...groups: Page[][]): Promise<void> {
  await waitForAllToVote()
  const peerIds = await Promise.all(tabs.map(async page => (await status(page)).peerId))
  const { peerId: serverId } = await serverStatus(server.url)
  await Promise.all(
    groups.flatMap(group => {
      const others = [serverId, ...peerIds.filter((_, i) => !group.includes(tabs[i]!))]
      return group.map(page => page.evaluate(ids => window.quorumble!.cut(ids), others))
    })
  )
  for (const page of tabs)
    await waitForStatus(page, 'no quorum', each => each.quorum.present < each.quorum.needed, SETTLE_MS)
}

const heal = () => Promise.all(tabs.map(page => page.evaluate(() => window.quorumble!.cut([]))))

/** Gives a repeated payment the time to become final too. */
async function waitForMoreBlocks(page: Page): Promise<void> {
  const { height } = await status(page)
  const read = () => serverStatus(server.url)
  await waitFor('more final blocks', read, each => each.finalHeight >= height + 4, SETTLE_MS)
}

/** @param cutPeers the peers to cut off again, because a reload ends a cut */
async function reload(page: Page, cutPeers: string[] = []): Promise<void> {
  await page.reload()
  await page.evaluate(ids => window.quorumble!.join().then(() => window.quorumble!.cut(ids)), cutPeers)
  await showOnly(page)
}

/** Sends a transfer through the form on the Account screen, and returns the form's fate. */
async function pay(sender: Page, recipient: Page, amount: string): Promise<Locator> {
  await showScreen(sender, '#/you')
  const form = region(sender, 'Send units')
  await form.getByRole('radio', { name: 'A public key' }).check()
  await form.getByLabel('Their public key').fill(await keyOf(recipient))
  await form.getByLabel('Amount').fill(amount)
  await form.getByRole('button', { name: 'Send' }).dblclick()
  return fateIn(form)
}

beforeAll(async () => {
  // These splits leave no side a quorum, whereas an anchor would go on alone.
  server = await startServer({ by: 'npm start', args: ['--recovery', 'proven'] })
  context = await (
    await sharedBrowser()
  ).newContext({ viewport: { width: 1280, height: 900 }, reducedMotion: 'reduce' })
  tabs = await Promise.all(Array.from({ length: TABS }, () => joinTab(context, server.url, 'unseen')))
  light = await joinTab(context, `${server.url}/?role=light`, 'unseen')
  await waitForStatus(light, 'its registration', ({ registration }) => registration.registeredAt !== null, SETTLE_MS)
})
afterEach(heal)
afterAll(async () => {
  await context?.close()
  await server?.stop()
})

describe('the fate of a transaction', () => {
  it('shows a light node’s transfer as final, in the form and in the list', () =>
    report('light transfer', async () => {
      await waitForAllToVote()
      await showOnly(light)
      await showScreen(light, '#/you')
      const list = region(light, 'Your transactions')
      await list.getByText('that you send from this browser appear here.').waitFor()
      const fate = await pay(light, tabs[0]!, '1.5')
      await fate.getByText('Final in block').waitFor()
      const { height } = (await newest(light, 'transfer'))!
      expect(await fate.getByRole('link').allInnerTexts()).toEqual(['Prove it'])
      expect(await list.getByRole('listitem').allInnerTexts()).toEqual([
        expect.stringMatching(new RegExp(`sends 1\\.5 to [^]*Final in block #${height}\\.`))
      ])
      await waitForMoreBlocks(light)
    }))

  it('shows a transfer as pending during a split and as final after it, and pays once', () =>
    report('transfer in a split', async () => {
      const sender = tabs[0]!
      const before = await balanceOf(light)
      await showOnly(sender)
      await split(tabs.slice(0, 2), tabs.slice(2))
      const fate = await pay(sender, light, '2.5')
      await fate.getByText(/Pending\.\s+In block #\d+, not final yet\.\s+Too few validators/).waitFor()
      expect(await auditView(sender, 'a pending transfer')).toEqual([])
      expect(await balanceOf(light)).toBe(before)

      await heal()
      await fate.getByText('Final in block').waitFor()
      const { height } = (await newest(sender, 'transfer'))!
      await fate.getByRole('link', { name: `block #${height}` }).click()
      await sender.getByRole('heading', { level: 1, name: `#${height}` }).waitFor()
      await sender
        .getByRole('main')
        .getByText(/sends 2\.5 to/)
        .waitFor()
      await waitForMoreBlocks(sender)
      expect(await balanceOf(light)).toBe(before + 2500)
    }))

  it('finds that transfer’s block by its id, in another tab too', () =>
    report('search for a transfer', async () => {
      const { id, height } = (await newest(tabs[0]!, 'transfer'))!
      for (const [page, query] of [
        [tabs[0]!, id.slice(0, 16)],
        [tabs[2]!, id]
      ] as const) {
        await showOnly(page)
        await showScreen(page, '#/chain')
        await page.getByLabel('Find a block').fill(query)
        await page.getByRole('button', { name: 'Find', exact: true }).click()
        await page.getByRole('heading', { level: 1, name: `#${height}` }).waitFor()
      }
    }))

  it('lets the whole of the newest block on Live take clicks', () =>
    report('newest block', async () => {
      const page = tabs[0]!
      await showOnly(page)
      await page.setViewportSize({ width: 1360, height: 800 })
      await showScreen(page, '#/')
      await page.locator('.ring li').first().waitFor()
      const covered = await page.evaluate(() => {
        const blocks = [...document.querySelectorAll('.chain a[href^="#/chain/block/"]')]
        const last = blocks.reduce((a, b) => (a.getBoundingClientRect().x > b.getBoundingClientRect().x ? a : b))
        const { x, y, width, height } = last.getBoundingClientRect()
        return [0.1, 0.5, 0.9].filter(
          share => !last.contains(document.elementFromPoint(x + share * width, y + height / 2))
        )
      })
      expect(covered).toEqual([])
    }))

  it('shows why a poll has failed, in its form and in a notice', () =>
    report('failed poll', async () => {
      const rivals = [tabs[0]!, tabs[2]!]
      const formOf = (page: Page) => page.getByRole('dialog', { name: 'Start a poll' })
      await split(tabs.slice(0, 2), tabs.slice(2))
      for (const [i, page] of rivals.entries()) {
        await showOnly(page)
        await showScreen(page, '#/')
        await page.getByRole('button', { name: 'Start a poll' }).click()
        for (const [field, input] of (await formOf(page).getByRole('textbox').all()).entries())
          await input.fill([`Break ${i}?`, 'Yes', 'No'][field]!)
        await formOf(page).locator('[type="submit"]').click()
        await fateIn(formOf(page)).getByText('Pending.').waitFor()
      }
      await showOnly()
      await heal()
      // Only one poll can be open, and either side's branch may win.
      const outcomes = await waitFor(
        'both polls to have an outcome',
        () => Promise.all(rivals.map(async page => (await newest(page, 'custom'))?.status)),
        all => !all.includes('pending'),
        SETTLE_MS
      )
      expect(outcomes.toSorted()).toEqual(['dropped', 'final'])
      const loser = rivals[outcomes.indexOf('dropped')]!
      await showOnly(loser)
      await formOf(loser)
        .getByText(/^Failed: .+ asks the room: .+ It had no effect and never will\.$/)
        .waitFor()
      await fateIn(formOf(loser))
        .getByText(/Failed\..+It had no effect/)
        .waitFor()
      expect(await auditView(loser, 'a failed poll')).toEqual([])
      await loser.keyboard.press('Escape')
    }))

  it('follows a pending transfer through a reload, and announces it on another screen', () =>
    report('reload while pending', async () => {
      const sender = tabs[1]!
      const before = await balanceOf(light)
      await showOnly(sender)
      await split(...tabs.map(page => [page]))
      await (await pay(sender, light, '4')).getByText('Pending.').waitFor()
      await reload(sender, [(await serverStatus(server.url)).peerId])
      const form = region(sender, 'Send units')
      await fateIn(form)
        .filter({ hasText: /sends 4 to.*Pending\./s })
        .waitFor()

      await showScreen(sender, '#/chain')
      await heal()
      await toast(sender)
        .getByText(/^Final in block #\d+: .+ sends 4 to/)
        .waitFor()
      await waitForMoreBlocks(sender)
      expect(await balanceOf(light)).toBe(before + 4000)
    }))

  it('announces a failure that the user first sees after a reload, and only once', () =>
    report('failure after a reload', async () => {
      const author = tabs[3]!
      await showOnly()
      // The second meme takes the place of the first in the author's next block.
      await author.evaluate(() =>
        Promise.all(
          ['First', 'Second'].map(text => {
            const draft = { content: { format: 'text', text }, caption: '', tags: [], references: [], targets: [] }
            return (window.quorumble as unknown as Wallet).submit({ kind: 'meme', draft, attach: true })
          })
        )
      )
      await reload(author)
      await toast(author)
        .getByText(/^Failed: .+ A newer meme was attached/)
        .waitFor()

      await showScreen(author, '#/you')
      await reload(author)
      const list = region(author, 'Your transactions')
      await list.getByText(/Failed\.\s+A newer meme was attached/).waitFor()
      expect(await toast(author).innerText()).not.toContain('Failed')
    }))

  it('makes a payment final that is sent straight after a reload', () =>
    report('payment after a reload', async () => {
      const sender = tabs[2]!
      const payment = { kind: 'transfer', to: await keyOf(light), amount: '1' }
      // About every second reload loses the write of its leave.
      for (let attempt = 0; attempt < 4; attempt++) {
        await reload(sender)
        const sent = await sender.evaluate(intent => (window.quorumble as unknown as Wallet).submit(intent), payment)
        expect(sent).toMatchObject({ ok: true })
        const read = () => newest(sender, 'transfer')
        const outcome = await waitFor('the outcome', read, each => each?.status !== 'pending', SETTLE_MS)
        expect(outcome).toMatchObject({ status: 'final' })
      }
    }))
})
