/** Tests that a phone's light node shows the memes and blocks from before the blocks that it holds. */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { join, serverStatus, waitForStatus } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const BLOCK_INTERVAL_MS = 100
/** More than a light node's page holds. */
const MEMES = 14
/** More than the 256 blocks that a light node reads back. */
const AGE_BLOCKS = 300
const SOON_MS = 40_000
const AGEING_MS = 120_000
const PHONE = {
  viewport: { width: 390, height: 664 },
  hasTouch: true,
  isMobile: true,
  reducedMotion: 'reduce'
} as const

interface MemeApi {
  submit(intent: object): Promise<{ ok: boolean }>
  memes(): Promise<{ value?: { total: number } }>
}

describe('a phone in a room that is older than its recent blocks', () => {
  let server: RunningServer
  let context: BrowserContext
  let phone: Page
  const report = reporter(
    () => [phone],
    () => server.output()
  )

  const publish = (text: string) =>
    phone.evaluate(draft => (window.quorumble as unknown as MemeApi).submit({ kind: 'meme', attach: false, draft }), {
      content: { format: 'text', text },
      caption: `About ${text}`,
      tags: [],
      references: [],
      targets: []
    })
  const countMemes = () =>
    phone.evaluate(async () => (await (window.quorumble as unknown as MemeApi).memes()).value?.total)
  const search = async (query: string) => {
    await showScreen(phone, '#/chain')
    await phone.getByLabel('Find a block or a transaction').fill(query)
    await phone.getByRole('button', { name: 'Find', exact: true }).tap()
  }

  beforeAll(async () => {
    server = await startServer({ intervalMs: BLOCK_INTERVAL_MS })
    context = await (await sharedBrowser()).newContext(PHONE)
    phone = await openPage(context, server.url)
    await join(phone)
    await waitForStatus(phone, 'its registration', ({ registration }) => registration.registeredAt !== null, SOON_MS)
    for (let number = 1; number <= MEMES; number++) {
      expect(await publish(`meme ${number}.`)).toMatchObject({ ok: true })
      await waitFor(`meme ${number}`, countMemes, total => total === number, SOON_MS)
    }
    const { finalHeight } = await serverStatus(server.url)
    await waitFor(
      'an old room',
      () => serverStatus(server.url),
      each => each.finalHeight > finalHeight + AGE_BLOCKS,
      AGEING_MS
    )
  }, 2 * AGEING_MS)
  afterAll(async () => {
    await context?.close()
    await server?.stop()
  })

  it('counts and lists every meme after a reload, and opens the oldest by its link', () =>
    report('old memes', async () => {
      await showScreen(phone, '#/memes/gallery')
      await phone.reload()
      await phone.getByText(`${MEMES} memes on this chain`).waitFor()
      const oldest = phone.getByRole('article').filter({ hasText: 'About meme 1.' })
      const scrollOn = async () => {
        await phone.evaluate(() => scrollTo(0, document.documentElement.scrollHeight))
        return oldest.count()
      }
      await waitFor('the oldest meme', scrollOn, count => count === 1, SOON_MS)
      await phone.goto(`${server.url}#/memes/meme/${await oldest.getAttribute('data-meme')}`)
      await phone.reload()
      await phone.getByText('About meme 1.', { exact: true }).waitFor()
    }))

  it('finds block 5, also after a reload, and says what it cannot search for', () =>
    report('old block', async () => {
      const { hash } = (await (await fetch(`${server.url}/api/blocks/5`)).json()) as { hash: string }
      await search('5')
      await phone.getByRole('heading', { name: 'Block #5', exact: true }).waitFor()
      await phone.reload()
      await phone.getByText('verified that it is in the final chain').waitFor()
      expect(await phone.locator('.block-page').textContent()).toContain(hash)
      await phone.getByRole('link', { name: 'Older' }).tap()
      await phone.getByRole('heading', { name: 'Block #4', exact: true }).waitFor()
      await search('ab'.repeat(32))
      await phone.getByText('It finds any block by its height').waitFor()
    }))

  it('is no better off than a full node that has just joined, which finds block 5 too', () =>
    report('old block on a laptop', async () => {
      const laptop = await openPage(await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' }), server.url)
      onTestFinished(() => laptop.context().close())
      await join(laptop)
      await waitForStatus(laptop, 'the state', ({ finalHeight }) => finalHeight > AGE_BLOCKS, SOON_MS)
      await showScreen(laptop, '#/chain')
      await laptop.getByLabel('Find a block or a transaction').fill('5')
      await laptop.getByRole('button', { name: 'Find', exact: true }).click()
      await laptop.getByRole('heading', { name: 'Block #5', exact: true }).waitFor()
      await laptop.getByRole('link', { name: 'Older' }).click()
      await laptop.getByRole('heading', { name: 'Block #4', exact: true }).waitFor()
    }))

  it('says why it cannot find a block while it has no peer', () =>
    report('no peer', async () => {
      await server.stop()
      await search('9')
      await phone.getByText('Searching…').waitFor()
      await phone
        .getByRole('alert')
        .getByText(/no peer to ask/)
        .waitFor({ timeout: SOON_MS })
    }))
})
