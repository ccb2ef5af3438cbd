/**
 * Tests the product's main features end to end, with default settings. These are the browser specs
 * that `npm test` runs.
 */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { sharedBrowser } from './support/chromium.ts'
import { Classroom, press } from './support/classroom.ts'
import { openDisclosure } from './support/disclosure.ts'
import { hashAt, serverStatus, status, waitForStatus } from './support/node.ts'
import { showTab, hideTab, openPage, showScreen } from './support/page.ts'
import { reporter } from './support/report.ts'
import { startServer } from './support/server.ts'
import type { RunningServer } from './support/server.ts'
import { waitFor } from './support/wait.ts'
import { withoutServer } from './support/withoutServer.ts'

/** The timeout for anything that takes a few blocks. */
const BLOCKS_MS = 60_000

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name })

describe('a room of three tabs and a server', () => {
  let server: RunningServer
  const contexts: BrowserContext[] = []
  const tabs: Page[] = []

  beforeAll(async () => {
    server = await startServer()
  })
  afterAll(async () => {
    await Promise.all(contexts.map(context => context.close()))
    await server?.stop()
  })

  const report = reporter(
    () => tabs,
    () => server.output()
  )

  /** Tabs stay in the background except while they are used, because drawing costs the most CPU. */
  async function inForeground(tab: Page, action: () => Promise<unknown>): Promise<void> {
    await showTab(tab)
    await action()
    await hideTab(tab)
  }

  /** Waits for two more final blocks and checks that every node has the same final hash. */
  async function expectProgress(): Promise<void> {
    const target = (await serverStatus(server.url)).height + 2
    const reached = (each: { finalHeight: number }) => each.finalHeight >= target
    const { finalHeight, finalHash } = await waitFor(
      `final block ${target}`,
      () => serverStatus(server.url),
      reached,
      BLOCKS_MS
    )
    for (const tab of tabs) {
      await waitForStatus(
        tab,
        `final block ${finalHeight} in a tab`,
        each => each.finalHeight >= finalHeight,
        BLOCKS_MS
      )
      expect(await hashAt(tab, finalHeight)).toBe(finalHash)
    }
  }

  it('turns each tab into a node with one click', () =>
    report('main job join', async () => {
      for (let count = 0; count < 3; count++) {
        const context = await (
          await sharedBrowser()
        ).newContext({ viewport: { width: 1280, height: 900 }, reducedMotion: 'reduce' })
        contexts.push(context)
        const tab = await openPage(context, server.url, 'unseen')
        tabs.push(tab)
        await inForeground(tab, async () => {
          await button(tab, 'Take part').click()
          await waitForStatus(tab, 'an identity', each => each.agentId !== '', BLOCKS_MS)
        })
      }
      const nodes = await Promise.all(tabs.map(status))
      const { networkId } = await serverStatus(server.url)
      expect(nodes.map(node => node.networkId)).toEqual([networkId, networkId, networkId])
      expect(new Set(nodes.map(node => node.agentId)).size).toBe(3)
    }))

  it('makes all four nodes validators, which then finalise the same blocks', () =>
    report('main job vote', async () => {
      for (const tab of tabs)
        await waitForStatus(
          tab,
          'a set of four validators',
          each => each.validator && each.quorum.validators === 4,
          BLOCKS_MS
        )
      await expectProgress()
    }))

  it('keeps a tab’s identity and chain across a reload, and lets it vote again', () =>
    report('main job reload', async () => {
      const tab = tabs[0]!
      const before = await status(tab)
      await tab.reload()
      await inForeground(tab, () =>
        waitForStatus(
          tab,
          'the restarted validator',
          each => each.validator && each.finalHeight >= before.finalHeight,
          BLOCKS_MS
        )
      )
      expect((await status(tab)).agentId).toBe(before.agentId)
      expect(await hashAt(tab, before.finalHeight)).toBe(before.finalHash)
      await expectProgress()
    }))

  it('shows a meme from one tab in another tab', () =>
    report('main job meme', async () => {
      const [author, viewer] = tabs as [Page, Page]
      await inForeground(author, async () => {
        await author.getByRole('link', { name: 'Memes', exact: true }).click()
        await button(author, /^Finish line/).click()
        await author.getByTestId('recipe-size').filter({ hasText: /\d/ }).waitFor()
        await button(author, 'Publish').click()
        await author.getByTestId('progress').filter({ hasText: 'Final in block' }).waitFor()
      })
      await inForeground(viewer, async () => {
        await showScreen(viewer, '#/memes/gallery')
        await viewer.locator('[data-meme] canvas[data-painted]').first().waitFor()
        expect(await viewer.locator('[data-meme] [role="img"]').first().getAttribute('aria-label')).toContain(
          'Finish line'
        )
      })
    }))

  it('shows an alliance in a third tab after one tab has proposed it and another has accepted it', () =>
    report('main job alliance', async () => {
      const [proposer, partner, observer] = tabs as [Page, Page, Page]
      const { name } = await status(partner)
      for (const tab of tabs) await showScreen(tab, '#/alliances')
      // One generated name can be the start of another.
      const propose = proposer.getByRole('button', { name: `Propose to ${name}`, exact: true })
      await inForeground(proposer, () => propose.click())
      await inForeground(partner, () => button(partner, 'Accept').click())
      await inForeground(observer, async () => {
        await openDisclosure(observer, 'Other alliances')
        expect(await observer.locator('[data-alliance][data-status="active"]').innerText()).toContain(name)
      })
    }))

  it('runs an example agent script in the sandbox and gets decisions from it', () =>
    report('main job agent', async () => {
      const tab = tabs[2]!
      const script = () =>
        tab.evaluate(
          () =>
            new Promise<{ decisions: number } | null>(resolve => {
              const stop = window.quorumble!.subscribe(({ slices }) => {
                if (slices.agent === undefined) return
                stop()
                resolve(slices.agent.script)
              })
            })
        )
      await inForeground(tab, async () => {
        await showScreen(tab, '#/agent')
        await tab.getByRole('group', { name: 'Edit as' }).getByText('Script').click()
        await button(tab, 'Attentive').click()
        await tab
          .locator('.cm-content')
          .getByText(/attentive/i)
          .first()
          .waitFor()
        await button(tab, 'Run in the room').click()
        const running = await waitFor(
          'a decision by the script',
          script,
          each => each !== null && each.decisions > 0,
          BLOCKS_MS
        )
        expect(running).toMatchObject({ state: 'running', problem: null })
      })
      await expectProgress()
    }))
})

describe('a class', () => {
  let server: RunningServer
  let room: Classroom | undefined

  beforeAll(async () => {
    server = await startServer()
  })
  afterAll(async () => {
    await room?.close()
    await server?.stop()
  })

  const report = reporter(
    () => room?.pages ?? [],
    () => server.output()
  )

  it('lets students join by URL or QR code, and counts their answers to a question on the projector view', () =>
    report('main job class', async () => {
      room = await Classroom.open(server)
      await room.enter('Anna')
      await room.enter('Ben', { phone: true })
      await press(room.teacher, /^Split the room/)
      await press(room.teacher, 'Ask the class')
      await room.teacher.getByText(/0 of 2 have answered\.\s+Still thinking: (Anna, Ben|Ben, Anna)\./).waitFor()
      for (const student of room.students) await room.asStudent(student, () => press(student, /Neither half/))
      expect(await room.waitForProjector('both answers', /2 of \d+ have answered/)).toContain('2 of 2 have answered')
    }))
})

describe('the lab', () => {
  const visit = withoutServer()

  it('runs from a static host, and simulates a network partition in which neither side has a quorum', () =>
    visit(
      'main job lab',
      async ({ url, context, pages }) => {
        const page = await openPage(context, `${url}#/lab?r=midnight.lowestHash&n=5&s=7&t=5000`)
        pages.push(page)
        await button(page, 'Split').click()
        await button(page, 'Reconnect').waitFor()
        for (let block = 0; block < 2; block++) await page.keyboard.press('k')
        await page.getByRole('heading', { name: 'the sides have 3 and 2, so neither can finalise' }).waitFor()
      },
      { reducedMotion: 'reduce' }
    ))
})
