/**
 * Tests how an open tab copes with its environment: a new build on the host, an unreachable host,
 * browser translation, a wrong clock, suspension and an old browser.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import type { BrowserContext, Page } from 'playwright-core'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { typeOver } from '../support/codeEditor.ts'
import { freezeWorkers } from '../support/tabFaults.ts'
import { join, status, waitForStatus } from '../support/node.ts'
import { REMOVE_NEWER_APIS } from '../support/oldBrowser.ts'
import { openPage, showScreen } from '../support/page.ts'
import { allowPageError } from '../support/pageErrors.ts'
import { reporter } from '../support/report.ts'
import { startStaticServer } from '../support/staticServer.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import type { StaticServer } from '../support/staticServer.ts'
import { translate, untranslate } from '../support/translator.ts'
import { waitFor } from '../support/wait.ts'

let host: StaticServer
const pages: Page[] = []

beforeAll(async () => {
  host = await startStaticServer()
})
afterAll(async () => {
  await Promise.all(pages.map(page => page.context().close()))
  await host?.stop()
})
// Close each test's pages, because their simulations would keep running and take CPU time from
// later tests.
afterEach(async () => {
  const [own, shared] = [
    pages.filter(page => page.url().startsWith(host.url)),
    pages.filter(page => !page.url().startsWith(host.url))
  ]
  await Promise.all(own.map(page => page.context().close()))
  pages.splice(0, pages.length, ...shared)
})

const report = reporter(
  () => pages,
  () => host.missed.join('\n')
)

async function visit(
  hash: string,
  url = host.url,
  prepare?: (context: BrowserContext) => Promise<void>
): Promise<Page> {
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
  await prepare?.(context)
  const page = await openPage(context, url + hash)
  pages.push(page)
  return page
}

/** The timeout for steps that take several blocks. */
const BLOCKS_MS = 60_000

const reloadButton = (page: Page) => page.getByRole('button', { name: 'Reload the page' })

describe('a tab that has not joined and has not loaded all of its code', () => {
  it('reports that a newer version of the page exists, and keeps the user’s drafts when it reloads', () =>
    report('another build', async () => {
      const page = await visit('#/agent')
      await page.getByRole('group', { name: 'Edit as' }).getByText('TOML', { exact: true }).click()
      const draft = page.locator('.cm-content').first()
      await typeOver(draft, 'name = "Kept"')
      await page.evaluate(() => document.fonts.ready)
      host.deployNewBuild()
      await showScreen(page, '#/chain')
      await page.getByRole('heading', { name: 'There is a newer version of this page' }).waitFor()
      expect(await audit(page, 'another build')).toEqual([])
      await showScreen(page, '#/')
      await page.getByRole('button', { name: 'Take part' }).click()
      await reloadButton(page).click()
      await page.getByRole('button', { name: 'Take part' }).waitFor()
      await showScreen(page, '#/agent')
      await page.getByRole('group', { name: 'Edit as' }).getByText('TOML', { exact: true }).click()
      await page.locator('.cm-content').first().getByText('Kept').waitFor()
      await showScreen(page, '#/chain')
      await page.getByRole('heading', { name: 'Blocks', exact: true, level: 1 }).waitFor()
    }))

  it('reports that the server is unreachable, and loads the screen once the server is back', () =>
    report('server unreachable', async () => {
      const page = await visit('')
      await page.getByRole('button', { name: 'Take part' }).waitFor()
      await page.waitForLoadState('networkidle')
      await page.context().setOffline(true)
      await showScreen(page, '#/learn')
      await page.getByText('The server is not responding. The parts that have already loaded').waitFor()
      await page.context().setOffline(false)
      await page.getByText('Part of this page did not load').waitFor({ state: 'detached' })
      await page.getByRole('heading', { level: 1 }).waitFor()
      expect(await page.getByRole('heading', { level: 1 }).innerText()).not.toMatch(/^$|could not be loaded/)
    }))
})

it('loads a screen’s styles and code even if the first request for each file fails', () =>
  report('first requests fail', async () => {
    const missed = new Set<string>()
    const page = await visit('', host.url, context =>
      context.route(/\/(?:ChainScreen|ProposerRankingTable|Field)-[^/]+\.(?:css|js)$/, route => {
        const isFirst = !missed.has(route.request().url())
        missed.add(route.request().url())
        return isFirst ? route.abort() : route.continue()
      })
    )
    await showScreen(page, '#/chain')
    await page.getByRole('heading', { name: 'Blocks', exact: true, level: 1 }).waitFor()
    const styles = [...missed].filter(address => address.endsWith('.css'))
    expect(styles.length).toBeGreaterThan(0)
    expect(await page.evaluate(() => [...document.styleSheets].map(({ href }) => href))).toEqual(
      expect.arrayContaining(styles)
    )
    expect(await reloadButton(page).count()).toBe(0)
  }))

it('suggests a remedy when the page’s script fails to run', () =>
  report('not started', async () => {
    allowPageError(/SyntaxError/)
    const page = await visit('', host.url, context =>
      context.route(/\/index-[^/]+\.js$/, route =>
        route.fulfill({ contentType: 'text/javascript', body: 'newer syntax' })
      )
    )
    await page.getByText('open it in a newer browser').waitFor()
  }))

it('restarts a worker if the download of its script never finishes', () =>
  report('a file that never arrives', async () => {
    let requests = 0
    const page = await visit('', host.url, async context => {
      await context.clock.install()
      await context.route(/\/sim\.worker-[^/]+\.js$/, route => (requests++ === 0 ? undefined : route.continue()))
    })
    await waitFor('the request for the worker’s script', async () => requests, Boolean, BLOCKS_MS)
    expect(await page.locator('main').innerText()).toContain('is loading')
    await page.clock.runFor(20_000)
    await page.locator('.strip a[data-status="final"]').first().waitFor({ timeout: BLOCKS_MS })
    expect(requests).toBe(2)
  }))

describe('a page that the browser translates', () => {
  const textOf = (page: Page, where = 'main') => page.locator(where).innerText()
  const finalHeight = async (page: Page) => Number(/#(\d+)/.exec(await textOf(page, '.beside'))![1])
  /** Matches the winner's name, followed by translated (upper-case) text. */
  const WINNER = /(Fern|Moth|Otter|Quartz|Wren) [A-Z ]{8,}/

  it('keeps updating, leaves names untranslated and shows no stale text', () =>
    report('translated', async () => {
      const page = await visit('')
      const plain = await visit('#/proof')
      await waitFor(
        'the first winner',
        () => textOf(page),
        text => /(Fern|Moth|Otter|Quartz|Wren) [a-z ]{8,}/.test(text),
        BLOCKS_MS
      )
      await page.waitForLoadState('networkidle')
      await translate(page)
      const first = await waitFor(
        'translated text',
        () => textOf(page),
        text => WINNER.test(text),
        BLOCKS_MS
      )
      const height = await finalHeight(page)
      await waitFor(
        'more blocks and a different winner',
        async () => ({ height: await finalHeight(page), text: await textOf(page) }),
        now => now.height > height + 1 && WINNER.exec(now.text)?.[0] !== WINNER.exec(first)![0],
        BLOCKS_MS
      )

      // Opening and closing dialogs and screens must also remove their translated text.
      await page.getByRole('button', { name: 'Help' }).click()
      await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click()
      await showScreen(page, '#/chain')
      await page.getByRole('heading', { name: 'BLOCKS', exact: true }).waitFor()
      await showScreen(page, '#/proof')
      const proofs = await textOf(plain)
      await waitFor(
        'the same text as on an untranslated page',
        () => textOf(page),
        text => text.toLowerCase() === proofs.toLowerCase() && text !== proofs,
        BLOCKS_MS
      )
      await untranslate(page)
      await waitFor(
        'the original text',
        () => textOf(page),
        text => text === proofs,
        BLOCKS_MS
      )
    }))
})

/** A Node.js option that puts the server's clock ten minutes ahead of the tabs' clocks. */
const TEN_MINUTES_AHEAD = `--import=data:text/javascript,${encodeURIComponent('const { now } = Date; Date.now = () => now() + 600_000')}`
/** The block interval, long enough for the on-screen countdown to show whole seconds. */
const BLOCK_INTERVAL_MS = 2000
/**
 * How long the tab is suspended, like a phone in a pocket. Its peers ping it twice in this time.
 */
const SUSPEND_MS = 12_000
const LINKED_MS = 30_000

describe('a tab in a room', () => {
  let server: RunningServer
  let oldHost: StaticServer
  beforeAll(async () => {
    oldHost = await startStaticServer({ workerPrelude: REMOVE_NEWER_APIS })
    server = await startServer({ intervalMs: BLOCK_INTERVAL_MS, env: { NODE_OPTIONS: TEN_MINUTES_AHEAD } })
  })
  afterAll(async () => {
    await oldHost?.stop()
    await server?.stop()
  })

  const members: Page[] = []
  const joinMember = async () => {
    const page = await visit('', `${server.url}/`)
    members.push(page)
    return { page, ...(await join(page)) }
  }
  /**
   * Joins through a room link, from a host that makes the browser behave like one from early 2023.
   */
  const joinWithOldBrowser = async () => {
    const { networkId, relays } = (await (await fetch(`${server.url}/api/bootstrap`)).json()) as {
      networkId: string
      relays: string[]
    }
    const page = await visit(`#/room/${networkId}?relay=${encodeURIComponent(relays[0]!)}`, oldHost.url, context =>
      context.addInitScript({ content: REMOVE_NEWER_APIS })
    )
    members.push(page)
    await page.getByRole('button', { name: /^Join as / }).click()
    return {
      page,
      ...(await waitForStatus(page, 'the tab to become a node', ({ agentId }) => agentId !== '', LINKED_MS))
    }
  }
  /** Returns the age of each link in seconds, keyed by transport and peer ID. */
  const linkAges = (page: Page) =>
    page.evaluate(
      () =>
        new Promise<Record<string, number>>(resolve => {
          const stop = window.quorumble!.subscribe(({ slices }) => {
            if (slices.peers === undefined) return
            resolve(
              Object.fromEntries(
                slices.peers.map(({ peerId, transport, sinceS }) => [`${transport} ${peerId}`, sinceS])
              )
            )
            stop()
          })
        })
    )

  it('proposes blocks, shows a correct countdown and warns the user when its clock is ten minutes behind', () =>
    report('ten minutes behind', async () => {
      const watcher = await visit('', `${server.url}/`)
      await watcher.getByRole('button', { name: 'Just watch' }).click()
      const { page, name } = await joinMember()
      await page.getByText('This computer’s clock is 10 minutes behind').waitFor()
      const finalProposer = async () =>
        ((await (await fetch(`${server.url}/api/blocks/final`)).json()) as { proposerName: string }).proposerName
      await waitFor('a final block proposed by this tab', finalProposer, found => found === name, BLOCKS_MS)
      expect(await page.locator('.time').first().innerText()).toMatch(/^0:0\d$/)
      // The tab that only watches must also detect its wrong clock, although it receives only final
      // blocks and no votes.
      await watcher.getByText('This computer’s clock is 10 minutes behind').waitFor()
      expect(await watcher.locator('.time').first().innerText()).toMatch(/^0:0\d$/)
      await watcher.close()
    }))

  it('opens direct peer connections in a browser from early 2023, and keeps them while the tab is suspended', () =>
    report('old browser', async () => {
      const [old, other] = [await joinWithOldBrowser(), await joinMember()]
      expect(await old.page.evaluate(() => 'withResolvers' in Promise)).toBe(false)
      const waitForDirectLink = (from: typeof old, to: typeof old) =>
        waitFor(
          'a direct link',
          () => linkAges(from.page),
          links => `webrtc ${to.peerId}` in links,
          LINKED_MS
        )
      await Promise.all([waitForDirectLink(old, other), waitForDirectLink(other, old)])
      // Relayed links are left out of the comparison, because they close once a direct link exists.
      const before = await linkAges(old.page)
      const wake = await freezeWorkers(old.page)
      await sleep(SUSPEND_MS)
      await wake()
      const { height } = await status(other.page)
      await waitForStatus(
        old.page,
        'the blocks that the tab missed while suspended',
        ({ finalHeight }) => finalHeight >= height,
        BLOCKS_MS
      )
      const after = await linkAges(old.page)
      const isNew = (link: string) => !((after[link] ?? 0) >= SUSPEND_MS / 1000)
      expect(
        Object.keys(before).filter(link => !link.startsWith('relayed') && isNew(link)),
        `links that were re-established: ${JSON.stringify({ before, after })}`
      ).toEqual([])
      expect((await linkAges(other.page))[`webrtc ${old.peerId}`]).toBeGreaterThanOrEqual(SUSPEND_MS / 1000)
    }))

  it('keeps finalising blocks when most clocks disagree with the server’s', () =>
    report('most clocks are right', async () => {
      while (members.length < 3) await joinMember()
      const { finalHeight } = await waitForStatus(
        members[0]!,
        'all members to be validators',
        ({ quorum }) => quorum.validators > members.length,
        BLOCKS_MS
      )
      await waitForStatus(
        members[0]!,
        'ten more final blocks',
        status => status.finalHeight >= finalHeight + 10,
        BLOCKS_MS
      )
    }))
})
