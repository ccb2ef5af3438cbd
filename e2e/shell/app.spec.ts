/**
 * End-to-end tests of everyday use: a first visit, keyboard navigation, accessibility of every
 * screen, keys, transfers, room links, reloading and cleared storage. They use the built page, real
 * workers and the real server.
 */
import { readFile } from 'node:fs/promises'
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { openDisclosure } from '../support/disclosure.ts'
import { status, waitForStatus } from '../support/node.ts'
import { consoleOf, openPage, showScreen, watchRequests } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import type { NodeStatus } from '../support/node.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { blockMainThread } from '../support/tabFaults.ts'
import { waitFor } from '../support/wait.ts'

const BLOCK_INTERVAL_MS = 1000
const JOIN_MS = 30_000
/**
 * The timeout for registering, proposing a first block and finalising it. It is several times the
 * usual duration, to allow for a busy machine.
 */
const SOON_MS = 20_000
/**
 * How long a test blocks the main thread. This far exceeds the half second that a worker may wait
 * for a CPU while other tests run.
 */
const BLOCKED_MS = 2000
/** The most Tab presses that a test may need to reach the main button of a first screen. */
const MAX_TAB_PRESSES = 20

let server: RunningServer
const contexts: BrowserContext[] = []
/** The pages of all tests, including closed ones. The last test checks their console output. */
const pages: Page[] = []
const foreignRequests: string[] = []

/**
 * Starts a separate server for the enclosing `describe` block. Once a room has four members, all of
 * them vote (R9). With a shared server, the tabs that one group of tests closes would leave the
 * next group without a quorum.
 */
function useOwnServer(): void {
  beforeAll(async () => {
    server = await startServer({ intervalMs: BLOCK_INTERVAL_MS })
  })
  afterAll(async () => {
    await Promise.all(contexts.splice(0).map(context => context.close()))
    await server?.stop()
  })
}

async function newContext(): Promise<BrowserContext> {
  const context = await (
    await sharedBrowser()
  ).newContext({ viewport: { width: 1280, height: 900 }, reducedMotion: 'reduce', acceptDownloads: true })
  contexts.push(context)
  watchRequests(context, server.url, foreignRequests)
  return context
}

async function visit(path = '', context?: BrowserContext): Promise<Page> {
  const page = await openPage(context ?? (await newContext()), `${server.url}/${path}`)
  pages.push(page)
  return page
}

const joinButton = (page: Page) => page.getByRole('button', { name: 'Take part' })
const liveStatus = (page: Page, what = 'a running node') =>
  waitForStatus(page, what, each => each !== null && each.agentId !== '', JOIN_MS)

async function visitAsNode(context?: BrowserContext): Promise<Page> {
  const page = await visit('', context)
  await joinButton(page).click()
  await liveStatus(page)
  return page
}

const report = reporter(
  () => pages,
  () => server.output()
)

async function shownFinalHeight(page: Page): Promise<number> {
  const blocks = await page.locator('.strip a[data-status="final"]').allInnerTexts()
  return Math.max(-1, ...blocks.map(text => Number(/#(\d+)/.exec(text)![1])))
}

async function tabTo(
  page: Page,
  what: string,
  found: (focused: { text: string; href: string }) => boolean
): Promise<void> {
  for (let i = 0; i < MAX_TAB_PRESSES; i++) {
    await page.keyboard.press('Tab')
    const focused = await page.evaluate(() => ({
      text: document.activeElement?.textContent ?? '',
      href: document.activeElement?.getAttribute('href') ?? ''
    }))
    if (found(focused)) return
  }
  throw new Error(`Pressing Tab ${MAX_TAB_PRESSES} times did not reach ${what}.`)
}

const waitForFocusedHeading = (page: Page, text: RegExp) =>
  waitFor(
    `focus on a heading that matches ${text}`,
    () => page.evaluate(() => (document.activeElement?.tagName === 'H1' ? document.activeElement.textContent : '')),
    found => text.test(found ?? ''),
    SOON_MS
  )

const deleteDatabases = () =>
  indexedDB.databases().then(all =>
    Promise.all(
      all.map(
        ({ name }) =>
          new Promise<void>((resolve, reject) => {
            const request = indexedDB.deleteDatabase(name!)
            request.onsuccess = () => resolve()
            request.onerror = () => reject(new Error(`Could not delete the database ${name}.`))
          })
      )
    )
  )

describe('one visitor', () => {
  useOwnServer()
  /** A tab that first watches the simulation and then joins. */
  let visitor: Page
  /** The tab that joins in the keyboard test. Later tests reuse it. */
  let main: Page

  it('sees the simulation on the first screen finalise blocks, and sees no node labelled "you"', () =>
    report('simulation runs', async () => {
      const page = (visitor = await visit())
      const before = await waitFor(
        'a final block on arrival',
        () => shownFinalHeight(page),
        height => height > 0,
        SOON_MS
      )
      await waitFor(
        'another final block',
        () => shownFinalHeight(page),
        height => height > before,
        SOON_MS
      )
      expect(await page.getByRole('region', { name: 'Latest block' }).innerText()).not.toMatch(/\byour?\b/i)
      expect(await page.locator('main').innerText()).not.toMatch(/you were|your block/i)
      expect(await page.locator('button.mine, [data-mine="true"]').count()).toBe(0)
      // On a phone, the newest block must be centred above the countdown clock, because the page
      // draws a line between the two.
      const { width, height } = page.viewportSize()!
      await page.setViewportSize({ width: 390, height: 844 })
      const middleOf = async (what: string) =>
        page
          .locator(what)
          .first()
          .evaluate(element => (({ left, right }) => (left + right) / 2)(element.getBoundingClientRect()))
      await waitFor(
        'the newest block above the clock',
        () => Promise.all([middleOf('.strip a'), middleOf('.ring')]),
        ([block, clock]) => Math.abs(block! - clock!) < 2,
        SOON_MS
      )
      await page.setViewportSize({ width, height })
    }))

  it('sees the consensus family that a simulation link names, or that an earlier release stored', () =>
    report('families', async () => {
      const page = await visit()
      const explanation = async () => {
        await page.getByRole('region', { name: 'Latest block' }).getByRole('button', { name: 'Why?' }).click()
        await page.getByRole('dialog').getByRole('listitem').first().waitFor()
        return page.getByRole('dialog').innerText()
      }
      await page.evaluate(() =>
        localStorage.setItem('quorumble.settings', '{"simulated":{"family":"spacetime","mode":"proofOfSpace"}}')
      )
      await page.reload()
      expect(await explanation()).toMatch(/proof/)
      await page.goto(`${server.url}/?seed=7f3&family=vision&mode=adaptive`)
      expect(await explanation()).toMatch(/leader|draw|backup/)
      await page.close()
    }))

  it('joins with one tap, sees their own block highlighted, and can read why a block won over competing proposals', () =>
    report('one tap', async () => {
      const page = visitor
      await joinButton(page).click()
      const started = performance.now()
      await page.locator('[data-mine="true"]').first().waitFor()
      const seconds = (performance.now() - started) / 1000
      console.log(
        `own block on screen ${seconds.toFixed(1)} s after the tap (blocks every ${server.intervalMs! / 1000} s)`
      )
      await page.getByRole('region', { name: 'Latest block' }).getByRole('button', { name: 'Why?' }).click()
      await page
        .getByRole('dialog')
        .getByText(/won the (lottery|vote)|won because|only proposer/)
        .first()
        .waitFor()
      await page.close()
    }))

  it('joins and browses blocks with only the keyboard', () =>
    report('keyboard', async () => {
      const page = await visit()
      main = page
      await tabTo(page, 'the main button', ({ text }) => text.includes('Take part'))
      await page.keyboard.press('Enter')
      await liveStatus(page)
      await page.keyboard.press('3')
      await waitForFocusedHeading(page, /^Node$/)
      await page.keyboard.press('?')
      await page.getByRole('dialog', { name: 'Help' }).waitFor()
      await page.keyboard.press('Escape')
      await page.getByRole('dialog', { name: 'Help' }).waitFor({ state: 'detached' })
      await page.keyboard.press('2')
      await waitForFocusedHeading(page, /^Blocks$/)
      await waitFor(
        'three blocks on the screen',
        () => page.locator('a[href^="#/chain/block/"]').count(),
        count => count > 3,
        SOON_MS
      )
      await tabTo(page, 'a block', ({ href }) => /^#\/chain\/block\//.test(href))
      await page.keyboard.press('Enter')
      await waitForFocusedHeading(page, /^Block #\d+$/)
      const height = async () => Number(/#(\d+)/.exec(await page.locator('h1').innerText())?.[1] ?? -1)
      const opened = await height()
      await page.getByRole('link', { name: 'Older' }).waitFor()
      await page.keyboard.press('j')
      await waitFor('the older block', height, at => at === opened - 1, SOON_MS)
      await page.getByRole('link', { name: 'Newer' }).waitFor()
      await page.keyboard.press('k')
      await waitFor('the newer block', height, at => at === opened, SOON_MS)
      await page.keyboard.press('1')
      await waitForFocusedHeading(page, /You|block/)
    }))

  it('finds a block by height and sees its transactions, certificates and roots', () =>
    report('chain search', async () => {
      const page = main
      const { name } = await waitForStatus(
        page,
        'a registration on the chain',
        each => each.reasonCode === 'eligible' && each.finalHeight > 2,
        SOON_MS
      )
      const registered = await page.evaluate(async () => {
        const found = await window.quorumble!.status()
        return (found as unknown as { registration: { registeredAt: number } }).registration.registeredAt
      })
      await showScreen(page, '#/chain')
      await page.getByLabel('Find a block').fill(String(registered))
      await page.getByRole('button', { name: 'Find', exact: true }).click()
      await page.getByRole('heading', { name: `Block #${registered}` }).waitFor()
      await openDisclosure(page, 'Certificates')
      await openDisclosure(page, 'Hashes and header')
      const text = await page.locator('main').innerText()
      expect(text).toContain(`registers as ${name}`)
      expect(text).toMatch(/\(commit votes\): (1 of 1 vote|\d+ of \d+ votes)\n/)
      expect(text).not.toContain('Your node has not seen a quorum of votes')
      expect(text).toMatch(/State root\s+[0-9a-f]{64}/)
      expect(text).toMatch(/Transactions root\s+[0-9a-f]{64}/)
      await showScreen(page, '#/chain')
      await page.getByLabel('Find a block').fill('no such proposer')
      await page.getByRole('button', { name: 'Find', exact: true }).click()
      await page.getByText('No block here matches “no such proposer”').waitFor()
    }))

  // disclosures.spec.ts audits the Allies, Agent, Node and Proof screens.
  it('finds no accessibility violation or horizontal scrolling on any screen, in both themes at 1280, 390 and 320 px', () =>
    report('axe', async () => {
      const found: string[] = []
      const watching = await visit()
      await waitFor(
        'the simulation',
        () => shownFinalHeight(watching),
        height => height > 0,
        JOIN_MS
      )
      found.push(...(await audit(watching, 'Live, simulation')))
      await showScreen(watching, `#/room/${'ab'.repeat(32)}`)
      await watching.getByRole('heading', { name: 'Join a room' }).waitFor()
      found.push(...(await audit(watching, 'Room')))
      await watching.close()
      const page = main
      await showScreen(page, '#/')
      await page.locator('[data-mine="true"]').first().waitFor()
      found.push(...(await audit(page, 'Live, joined')))
      await page.keyboard.press('?')
      await page.getByRole('dialog', { name: 'Help' }).waitFor()
      found.push(...(await audit(page, 'Help')))
      await page.keyboard.press('Escape')
      await showScreen(page, '#/chain')
      await page.getByRole('heading', { name: 'Blocks', exact: true, level: 1 }).waitFor()
      found.push(...(await audit(page, 'Blocks')))
      await showScreen(page, '#/chain/block/1')
      await page.getByRole('heading', { name: 'Block #1' }).waitFor()
      found.push(...(await audit(page, 'Block')))
      await showScreen(page, '#/chain?open=turns')
      await page.getByRole('heading', { name: 'Who proposed the last' }).waitFor()
      found.push(...(await audit(page, 'Turns')))
      await showScreen(page, '#/memes')
      await page.getByTestId('recipe-id').waitFor()
      await page.getByRole('button', { name: '“When the clock says midnight”', exact: true }).click()
      found.push(...(await audit(page, 'Studio')))
      await page.getByRole('button', { name: 'Publish' }).click()
      await showScreen(page, '#/memes/gallery')
      await page.locator('[data-meme]').first().waitFor()
      found.push(...(await audit(page, 'Gallery')))
      await page.locator('[data-meme] a.picture').first().click()
      await page.getByRole('link', { name: 'Remix' }).waitFor()
      found.push(...(await audit(page, 'Meme')))
      await showScreen(page, '#/learn/concepts')
      await page.getByRole('region', { name: 'What a Byzantine node can do' }).waitFor()
      found.push(...(await audit(page, 'Concepts')))
      await showScreen(page, '#/learn/messages/announce')
      await page.getByRole('heading', { name: 'A real example, byte by byte' }).waitFor()
      found.push(...(await audit(page, 'Message')))
      expect(found).toEqual([])
    }))

  it('keeps its node responsive while the main thread is blocked for two seconds', () =>
    report('blocked page', async () => {
      const page = main
      await showScreen(page, '#/node')
      await page.getByRole('region', { name: 'Health' }).waitFor()
      const diagnostics = await openDisclosure(page, 'Diagnostics')
      // The node holds its updates back while the page is busy, but each event keeps its own time.
      const readAt = await page.evaluateHandle(() => {
        const times: number[] = []
        const stop = window.quorumble!.subscribe(({ events }) => void times.push(...events.map(event => event.at)))
        return { times, stop }
      })
      const blocks: { from: number; to: number }[] = []
      await waitFor(
        'an event that the node recorded while the page was blocked',
        async () => {
          const times = await readAt.evaluate(each => each.times)
          // An event from the first half could have been under way when the block began.
          const found = times.some(at => blocks.some(({ from, to }) => at > (from + to) / 2 && at < to))
          if (!found) blocks.push(await blockMainThread(page, BLOCKED_MS))
          return found
        },
        found => found,
        SOON_MS
      )
      await readAt.evaluate(({ stop }) => stop())
      const gaps = async () =>
        /node (\d+) ms, this page (\d+) ms/
          .exec(await diagnostics.innerText())
          ?.slice(1)
          .map(Number) ?? [0, 0]
      const [worker, own] = await waitFor(
        'the page’s pause to be reported',
        gaps,
        ([, each]) => each! >= BLOCKED_MS * 0.8,
        SOON_MS
      )
      console.log(`longest pause with the page blocked for ${BLOCKED_MS} ms: worker ${worker} ms, page ${own} ms`)
    }))

  it('reports a deleted database at each visit, and gets a new identity only when asked', () =>
    report('refresh and wipe', async () => {
      const page = main
      const before = await waitForStatus(
        page,
        'an eligible member with several final blocks',
        each => each.reasonCode === 'eligible' && each.finalHeight > 3,
        SOON_MS
      )
      const atTip = (each: NodeStatus | null) =>
        each !== null && each.agentId !== '' && each.finalHeight >= before.finalHeight
      await page.goto(`${server.url}/healthz`)
      await page.evaluate(deleteDatabases)
      const newAgent = page.getByRole('button', { name: 'Start as a new agent' })
      for (let visit = 0; visit < 2; visit++) {
        await page.goto(`${server.url}/healthz`)
        await page.goto(`${server.url}/`)
        await page.getByText('The browser has deleted this agent’s database').waitFor()
      }
      await newAgent.click()
      const fresh = await waitForStatus(page, 'a new agent at the previous height', atTip, JOIN_MS)
      expect(fresh.agentId).not.toBe(before.agentId)
      expect(fresh.networkId).toBe(before.networkId)
    }))
})

describe('an agent’s key', () => {
  useOwnServer()

  it('restores an erased agent when imported from a saved key file, and is not imported from an invalid file', () =>
    report('keys', async () => {
      const page = await visitAsNode()
      const first = await status(page)
      await showScreen(page, '#/node')
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('button', { name: 'Save key' }).click()
      ])
      const key = await readFile(await download.path(), 'utf8')

      await openDisclosure(page, 'Stop or erase')
      await page.getByRole('button', { name: 'Erase this agent' }).click()
      await page.getByRole('button', { name: 'Erase permanently' }).click()
      await showScreen(page, '#/')
      await joinButton(page).click()
      const second = await liveStatus(page)
      expect(second.agentId).not.toBe(first.agentId)

      await showScreen(page, '#/node')
      await page.getByRole('button', { name: 'Use another key' }).click()
      const dialog = page.getByRole('dialog')
      const wrong = { ...(JSON.parse(key) as Record<string, string>), secretKey: '00'.repeat(32) }
      for (const [text, message] of [
        ['a shopping list', 'not JSON'],
        ['{"format":"other"}', 'format'],
        [JSON.stringify(wrong), 'does not belong to its key']
      ] as const) {
        await dialog.getByLabel('Key text').fill(text)
        await dialog.getByRole('button', { name: 'Continue' }).click()
        await waitFor(
          `"${message}"`,
          () => dialog.getByRole('alert').innerText(),
          shown => shown.includes(message),
          SOON_MS
        )
      }
      const file = dialog.getByLabel('Open a key file')
      await file.setInputFiles({ name: 'good.json', mimeType: 'application/json', buffer: Buffer.from(key) })
      await waitFor(
        'the file’s key in the text field',
        () => dialog.getByLabel('Key text').inputValue(),
        Boolean,
        SOON_MS
      )
      await file.setInputFiles({
        name: 'old.json',
        mimeType: 'application/json',
        buffer: Buffer.from(key.replace('"name": "', '"name": "Zoë '), 'latin1')
      })
      await dialog.getByText('old.json is saved in an old encoding').waitFor()
      expect(
        await dialog.getByLabel('Key text').inputValue(),
        'a rejected file must clear the previous file’s key'
      ).toBe('')
      await dialog.getByLabel('Key text').fill(`Here it is:\n\`\`\`\n${key}\n\`\`\``)
      await dialog.getByRole('button', { name: 'Continue' }).click()
      await dialog.getByRole('button', { name: 'Replace the key' }).click()
      await waitForStatus(page, 'the first agent to be restored', each => each?.agentId === first.agentId, JOIN_MS)
      const isOwnBlockFinal = () =>
        page.evaluate(async () => {
          const { finalHeight, name } = (await window.quorumble!.status())!
          const block = await window.quorumble!.block(finalHeight)
          return block.ok && (block.value as unknown as { proposerName: string }).proposerName === name
        })
      await waitFor('a final block from the restored agent', isOwnBlockFinal, Boolean, JOIN_MS)
    }))
})

it('the tests above cause no console errors, warnings or third-party requests', () => {
  const problems = pages.flatMap(page => consoleOf(page).filter(line => /^(error|warning)/.test(line)))
  expect(problems).toEqual([])
  expect(foreignRequests).toEqual([])
  expect(pages.length).toBeGreaterThanOrEqual(5)
})
