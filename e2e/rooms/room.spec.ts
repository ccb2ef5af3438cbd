/**
 * Tests the powers of a room's authority (its administrator key), in tabs of one browser without a
 * server. The authority can change the consensus family of a running chain, and restart the chain
 * after the quorum is lost. The founder's tab is the authority. Once it is closed, the next tab
 * that opens takes over.
 */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { openDisclosure } from '../support/disclosure.ts'
import { hashAt, join, joinTab, status, waitForAgreement, waitForStatus } from '../support/node.ts'
import { showTab, hideTab, openPage, showScreen } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import type { NodeStatus } from '../support/node.ts'
import { startServer } from '../support/server.ts'
import { startStaticServer } from '../support/staticServer.ts'
import type { StaticServer } from '../support/staticServer.ts'
import { waitFor } from '../support/wait.ts'

/**
 * The number of tabs. All members vote only in a room of four or more, and five tabs leave four
 * after the founder has gone. Five tabs also ensure that two validators alone are not a quorum.
 */
const TABS = 5
const JOIN_MS = 30_000
/**
 * The timeout for a rule change to take effect. A change is scheduled a few epochs ahead, and this
 * allows many times that for a busy machine.
 */
const CHANGE_MS = 150_000
const SOON_MS = 20_000
/** The epoch length in a room founded by a browser. */
const EPOCH_BLOCKS = 2
/**
 * The timeout for a node to notice that silent validators have cost the room its quorum. That takes
 * a few missed proposer turns.
 */
const STALL_MS = 60_000

type RoomStatus = NodeStatus & {
  family: string
  room: { scheduled: { fromHeight: number } | null; authority: { name: string; mine: boolean } | null }
}

describe('a room without an authority (administrator key)', () => {
  it('tells the user that it drops inactive validators (inactivity leak), and warns that a long partition can break finality (R12)', async () => {
    const server = await startServer({ env: { QUORUMBLE_LEAK: '36' } })
    const context = await (await sharedBrowser()).newContext()
    try {
      const page = await openPage(context, server.url)
      await join(page)
      await showScreen(page, '#/chain')
      await openDisclosure(page, 'Room rules')
      await page.getByText('inactivity leak after 36 non-final blocks').waitFor()
      await page.getByText('No guarantee once a partition outlasts the leak').waitFor()
    } finally {
      await context.close()
      await server.stop()
    }
  })
})

describe('a room with an authority (administrator key)', () => {
  let host: StaticServer
  let context: BrowserContext
  const pages: Page[] = []
  const founder = () => pages[0]!

  beforeAll(async () => {
    // Serve the page from a subfolder, as personal static hosts often do.
    host = await startStaticServer({ folder: '/~class/quorumble/', isBare: true })
    context = await (
      await sharedBrowser()
    ).newContext({ viewport: { width: 1280, height: 900 }, reducedMotion: 'reduce' })
  })
  afterAll(async () => {
    await context?.close()
    await host?.stop()
  })

  const report = reporter(
    () => pages,
    () => host.missed.join('\n')
  )
  const roomOf = async (page: Page) => (await status(page)) as RoomStatus
  const waitForRoom = (page: Page, what: string, predicate: (each: RoomStatus) => boolean, ms: number) =>
    waitForStatus(page, what, each => predicate(each as RoomStatus), ms) as Promise<RoomStatus>

  /**
   * Returns this tab's blocks at heights `first - 1` and `first`, on either side of an epoch
   * boundary.
   */
  const blocksAround = (page: Page, first: number) =>
    page.evaluate(async height => {
      const found = await Promise.all([height - 1, height].map(each => window.quorumble!.block(each)))
      return found.map(each => {
        if (!each.ok) throw new Error(each.message)
        return { hash: each.value.hash, stateRoot: each.value.stateRoot, family: each.value.rules?.family }
      })
    }, first)

  it('lets the authority change the consensus family in a dialog, and shows the change as scheduled until it takes effect', () =>
    report('change of family', async () => {
      const page = await openPage(context, host.url, 'unseen')
      pages.push(page)
      await join(page)
      const before = await waitForRoom(page, 'the first final block', each => each.finalHeight > 0, JOIN_MS)
      expect(before.family).toBe('midnight')
      expect(before.room.authority).toMatchObject({ name: before.name, mine: true })
      pages.push(...(await Promise.all(Array.from({ length: TABS - 1 }, () => joinTab(context, host.url, 'unseen')))))
      await showScreen(page, '#/chain')
      await showTab(page)
      const card = await openDisclosure(page, 'Room rules')
      await card.getByRole('button', { name: 'Change the family…' }).click()
      const dialog = page.getByRole('dialog', { name: 'Change the family' })
      await dialog.getByRole('button', { name: 'Change it' }).click()
      await dialog.getByRole('alert').getByText('The room already uses these rules').waitFor()
      const pace = dialog.getByLabel('Seconds between blocks')
      const old = await pace.inputValue()
      await pace.fill('86400')
      await dialog
        .getByText(
          /the next block is due within about 24 h\.\s+Changing back will take one block, which can be up to 24 h/
        )
        .waitFor()
      await dialog.getByText('Parameters of this family').click()
      await dialog.getByLabel('daily').fill('1')
      await dialog.getByText(/the next block is due at 00:00 UTC on \w+,? \d+ \w+, in about \d+ (h|min|s)\b/).waitFor()
      await dialog.getByLabel('daily').fill('')
      await pace.fill(old)
      // Arrow keys move between radio buttons, and the option "Chaos" is to the left of "Midnight".
      await dialog.getByRole('radio', { name: 'Midnight' }).focus()
      await page.keyboard.press('ArrowLeft')
      await dialog.getByText('Nodes take turns to propose blocks').waitFor()
      // The change is scheduled for only a few blocks, so everything that shows it is watched at once.
      const [{ room, height }, notice] = await Promise.all([
        waitForRoom(page, 'the scheduled change', each => each.room.scheduled !== null, CHANGE_MS),
        card.getByText('The room switches to Chaos').textContent(),
        dialog.getByText(/Takes effect at block #\d+, in \d+ blocks?\./).waitFor(),
        dialog.getByRole('button', { name: 'Change it' }).click()
      ])
      expect(room.scheduled!.fromHeight).toBeGreaterThan(height)
      expect(notice).toContain(`The room switches to Chaos at block #${room.scheduled!.fromHeight},`)
      await dialog.getByRole('button', { name: 'Close' }).last().click()

      const after = await waitForRoom(page, 'the new family', each => each.family === 'chaos', CHANGE_MS)
      expect(after.networkId).toBe(before.networkId)
      const further = await waitForRoom(
        page,
        'final blocks of the new family',
        each => each.finalHeight > room.scheduled!.fromHeight + 2,
        CHANGE_MS
      )
      for (const other of pages)
        await waitForRoom(
          other,
          'the same family in every tab',
          each => each.family === 'chaos' && each.finalHeight >= further.finalHeight,
          SOON_MS
        )
      const all = await Promise.all(pages.map(roomOf))
      expect(new Set(all.map(each => each.agentId)).size, 'each tab must be a different agent').toBe(TABS)
      for (const { peers } of all) expect(peers.map(({ transport }) => transport)).toEqual(Array(TABS - 1).fill('tab'))
      // Every tab switches at the same block, which is the first of an epoch.
      const { fromHeight } = room.scheduled!
      expect((fromHeight - 1) % EPOCH_BLOCKS).toBe(0)
      const boundaries = await Promise.all(pages.map(each => blocksAround(each, fromHeight)))
      expect(boundaries[0]!.map(({ family }) => family)).toEqual(['midnight', 'chaos'])
      for (const boundary of boundaries) expect(boundary).toEqual(boundaries[0])
      await waitFor(
        'the new family on the room card',
        () => card.innerText(),
        text => /Taking turns/.test(text),
        SOON_MS
      )
      await hideTab(page)
    }))

  /** Counts the distinct proposers of the latest `2 * TABS` final blocks. */
  const countProposers = async (finalHeight: number): Promise<number> => {
    const found = await founder().evaluate(
      ([last, count]) => Promise.all(Array.from({ length: count }, (_, i) => window.quorumble!.block(last - i))),
      [finalHeight, 2 * TABS] as const
    )
    return new Set(found.map(each => (each.ok ? (each.value as { proposer?: string }).proposer : undefined))).size
  }

  /**
   * Waits until every tab votes and proposes. A tab that rejoins signs nothing until the new chain
   * passes the last height at which it voted on the old one.
   */
  const waitForAllValidators = () =>
    waitFor(
      'every tab to be a validator and to propose a final block',
      async () => {
        const { finalHeight, quorum, reasonCode } = await status(founder())
        return { finalHeight, quorum, reasonCode, proposers: await countProposers(finalHeight) }
      },
      each =>
        each.quorum.validators === TABS &&
        each.quorum.present === TABS &&
        each.reasonCode !== 'no-quorum' &&
        each.proposers === TABS,
      CHANGE_MS
    )

  it('restarts the chain without the unreachable validators after the authority confirms the restart, and lets those validators rejoin with one tap', () =>
    report('forced restart', async () => {
      await waitForAllValidators()
      await showTab(founder())
      const cut = (peerIds: string[]) => founder().evaluate(each => window.quorumble!.cut(each), peerIds)
      const { peers } = await roomOf(founder())
      await cut(peers.map(({ peerId }) => peerId))
      const { finalHeight } = await waitForRoom(
        founder(),
        'the loss of the quorum',
        each => each.reasonCode === 'no-quorum',
        STALL_MS
      )

      const card = founder().getByRole('region', { name: 'Room rules' })
      await card.getByRole('button', { name: 'Force a restart…' }).click()
      const dialog = founder().getByRole('dialog', { name: 'Force a restart with those present?' })
      await dialog.getByText('are missing').waitFor()
      await dialog.getByRole('button', { name: 'Wait' }).click()
      expect((await roomOf(founder())).quorum.validators).toBe(TABS)

      await card.getByRole('button', { name: 'Force a restart…' }).click()
      await dialog.getByRole('button', { name: 'Force the restart' }).click()
      await dialog.getByText('Done. The room continues with those present.').waitFor()
      await hideTab(founder())
      await waitForRoom(
        founder(),
        'blocks finalised by the authority alone',
        each => each.finalHeight > finalHeight + 2 && each.quorum.validators === 1,
        STALL_MS
      )

      await cut([])
      const others = pages.slice(1)
      await Promise.all(
        others.map(async each => {
          await showTab(each)
          await each.getByRole('heading', { name: 'The room has continued without you' }).waitFor()
          await each.getByRole('button', { name: 'Join the room again' }).click()
          await hideTab(each)
        })
      )
      const { finalHeight: joined } = await waitForAllValidators()
      const all = await waitForAgreement(
        pages.map(each => () => status(each)),
        joined,
        SOON_MS
      )
      expect(all).toHaveLength(TABS)
    }))

  it('makes the next tab that opens the authority, once the founder’s tab and all other tabs have closed', () =>
    report('succession', async () => {
      await waitForAllValidators()
      const { agentId } = await roomOf(founder())
      await pages.shift()!.close()
      const last = pages.at(-1)!
      const { finalHeight } = await status(last)
      await waitForRoom(
        last,
        'final blocks without the founder',
        each => each.finalHeight > finalHeight + 2 && each.quorum.validators === TABS - 1,
        STALL_MS
      )
      const before = await status(last)
      await Promise.all(pages.splice(0).map(each => each.close()))

      const next = await openPage(context, host.url)
      pages.push(next)
      // The closed tabs have finalised blocks without the founder. Their stand-ins bring the votes to continue.
      const after = await waitForRoom(
        next,
        'new final blocks',
        each => each.finalHeight > before.finalHeight + 2,
        STALL_MS
      )
      expect(after).toMatchObject({ agentId, networkId: before.networkId })
      expect(await hashAt(next, before.finalHeight)).toBe(before.finalHash)
    }))
})
