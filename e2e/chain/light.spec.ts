/**
 * Tests a light node on a phone: verifying the head, proving a balance, sending a transfer,
 * checking a proof offline, and switching to a full node. The server and three full tabs are the
 * validators.
 */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { openDisclosure } from '../support/disclosure.ts'
import { join, serverStatus, status, waitForAgreement, waitForStatus } from '../support/node.ts'
import { showTab, hideTab, openPage, showScreen } from '../support/page.ts'
import type { TabVisibility } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import type { NodeStatus } from '../support/node.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { startStaticServer } from '../support/staticServer.ts'
import { waitFor } from '../support/wait.ts'

const BLOCK_INTERVAL_MS = 500
const FULL_TABS = 3
const JOIN_MS = 40_000
/** The timeout for a node to register and enter the validator set four epochs later. */
const BECOME_VALIDATOR_MS = 90_000
const SOON_MS = 40_000
/** For how many final blocks the light node's lag is sampled. */
const FOLLOWED_BLOCKS = 20
/**
 * The most final blocks by which a light node typically trails the server, which pushes each header to
 * it: two for the delivery and the verification on a busy machine.
 */
const MAX_MEDIAN_LAG = 2
const PHONE = {
  viewport: { width: 390, height: 844 },
  hasTouch: true,
  isMobile: true,
  reducedMotion: 'reduce'
} as const

interface ProofApi {
  prove(subject: string): Promise<{ ok: true; value: string } | { ok: false; code: string }>
  checkProof(
    text: string
  ): Promise<
    | { ok: true; value: { ok: boolean; height: number; proved: { value: Record<string, unknown> } } }
    | { ok: false; code: string }
  >
  submit(intent: object): Promise<{ ok: boolean; code?: string }>
}
type LightStatus = NodeStatus & { role: string; publicKey: string }

describe('a tab that runs a light node', () => {
  let server: RunningServer
  let desktop: BrowserContext
  let phone: BrowserContext
  const pages: Page[] = []
  let light: Page
  let file = ''

  beforeAll(async () => {
    server = await startServer({ intervalMs: BLOCK_INTERVAL_MS })
    const browser = await sharedBrowser()
    desktop = await browser.newContext({ viewport: { width: 1280, height: 900 }, reducedMotion: 'reduce' })
    phone = await browser.newContext(PHONE)
  })
  afterAll(async () => {
    await Promise.all([desktop, phone].map(context => context?.close()))
    await server?.stop()
  })

  const report = reporter(
    () => pages,
    () => server.output()
  )
  const lightStatus = async () => (await status(light)) as LightStatus

  async function joinNewTab(context: BrowserContext, gaze?: TabVisibility): Promise<Page> {
    const page = await openPage(context, server.url, gaze)
    pages.push(page)
    await join(page)
    return page
  }

  /** Requests a proof in `page`, verifies it there and returns the proved balance. */
  const provedBalance = (page: Page, subject: string) =>
    page.evaluate(async asked => {
      const api = window.quorumble as unknown as ProofApi
      const text = await api.prove(asked)
      if (!text.ok) return { balance: null, code: text.code }
      const checked = await api.checkProof(text.value)
      if (!checked.ok || !checked.value.ok) return { balance: null, code: 'invalid-proof' }
      return { balance: String(checked.value.proved.value.balance), code: '' }
    }, subject)

  it('syncs to the newest final block on a phone without storing blocks, and shows its balance with a proof', () =>
    report('light head', async () => {
      await Promise.all(Array.from({ length: FULL_TABS }, () => joinNewTab(desktop, 'unseen')))
      await waitFor(
        'four validators',
        () => serverStatus(server.url),
        each => each.quorum.validators >= FULL_TABS + 1,
        BECOME_VALIDATOR_MS
      )
      light = await joinNewTab(phone)
      expect(await lightStatus()).toMatchObject({ role: 'light', eligible: false })
      const { finalHeight } = await serverStatus(server.url)
      const own = await waitFor(
        'a verified head at the server’s final height',
        lightStatus,
        each => each.finalHeight >= finalHeight && each.reasonCode === 'light',
        JOIN_MS
      )
      expect(own.reason).toContain('This light node does not vote')
      // Its only link is to the server, and it still sees the quorum.
      const { peerId } = await serverStatus(server.url)
      expect(own).toMatchObject({ peers: [{ peerId }] })
      await waitForStatus(
        light,
        'a quorum of the four validators',
        ({ quorum }) => quorum.validators === FULL_TABS + 1 && quorum.present >= quorum.needed,
        SOON_MS
      )
      await waitFor(
        'a proof of its registration',
        () => provedBalance(light, `agent/${own.publicKey}`),
        each => each.balance === '100000',
        SOON_MS
      )
      file = await light.evaluate(async key => {
        const text = await (window.quorumble as unknown as ProofApi).prove(`agent/${key}`)
        return text.ok ? text.value : ''
      }, own.publicKey)
      await showScreen(light, '#/you')
      await light.getByRole('region', { name: 'Account' }).getByText('100 units').waitFor()
      await showScreen(light, '#/')
      expect((await light.evaluate(() => window.quorumble!.block(1))) as object).toMatchObject({
        ok: true,
        value: { height: 1, status: 'final' }
      })
    }))

  it('stays within a few blocks of the server’s final height', () =>
    report('light lag', async () => {
      // Keep the worst lag at each of the server's heights. The server is read first, so that a slow
      // reading cannot add to the lag.
      const lags = new Map<number, number>()
      const sample = async () => {
        const { finalHeight } = await serverStatus(server.url)
        const lag = finalHeight - (await lightStatus()).finalHeight
        return lags.set(finalHeight, Math.max(lag, lags.get(finalHeight) ?? lag)).size
      }
      await waitFor(
        `${FOLLOWED_BLOCKS} final blocks`,
        sample,
        heights => heights >= FOLLOWED_BLOCKS,
        BECOME_VALIDATOR_MS
      )
      // A busy machine can hold up one tab for several blocks, so this bounds the median.
      // lightCrowd.test.ts bounds the maximum in virtual time.
      const median = [...lags.values()].sort((a, b) => a - b)[FOLLOWED_BLOCKS / 2]
      expect(median, `the lags ${[...lags.values()].join(', ')}`).toBeLessThanOrEqual(MAX_MEDIAN_LAG)
    }))

  it('verifies a final block from a peer’s excerpt of the state (a witness), and gets the same result as the server', () =>
    report('block without state', async () => {
      const { finalHeight } = await serverStatus(server.url)
      await light.goto(`${server.url}#/chain/block/${finalHeight - 2}`)
      const card = await openDisclosure(light, 'Check it without the state')
      await card.getByRole('button', { name: 'Check this block without the state' }).click()
      await card.getByText('The block is valid: executing it turns the previous state root into the new one').waitFor()
      const answer = (await (await fetch(`${server.url}/api/witness/${finalHeight - 2}`)).json()) as {
        check: { hash: string; newRoot: string; finding: null }
      }
      expect(answer.check.finding).toBeNull()
      await card.getByText(answer.check.hash).waitFor()
      await card.getByText(answer.check.newRoot).waitFor()
      await card.getByRole('link', { name: 'its position in the chain' }).click()
      await light.getByRole('heading', { name: 'This proof is valid' }).waitFor()
      // The server rate-limits witness requests, so it may answer `busy` at first.
      const unknown = await waitFor(
        'a response for an unknown block',
        async () => (await (await fetch(`${server.url}/api/witness/999999999`)).json()) as { code: string },
        each => each.code !== 'busy',
        SOON_MS
      )
      expect(unknown).toMatchObject({ code: 'unknown-block' })
    }))

  it('syncs from the trusted checkpoint in a room link, but rejects a link that is damaged or contradicts the tab’s stored chain', () =>
    report('light checkpoint', async () => {
      const [sharer] = pages
      await showTab(sharer!)
      await sharer!.getByRole('button', { name: 'Invite' }).first().click()
      const dialog = sharer!.getByRole('dialog', { name: 'Invite' })
      await dialog.getByLabel('With a checkpoint').check()
      await dialog.getByText(/^The checkpoint is block #\d+/).waitFor()
      const link = await dialog.locator('.link code').innerText()
      await sharer!.keyboard.press('Escape')
      await hideTab(sharer!)
      const [, height, hash] = /checkpoint=(\d+)-([0-9a-f]{64})$/.exec(link)!
      expect((await sharer!.evaluate(at => window.quorumble!.block(at), Number(height))) as object).toMatchObject({
        ok: true,
        value: { hash }
      })

      const context = await (await sharedBrowser()).newContext(PHONE)
      const guest = await openPage(context, link)
      pages.push(guest)
      await guest.getByText('It trusts the sender of the link that the block is final').waitFor()
      await guest.getByRole('button', { name: /^Join as / }).tap()
      await guest.waitForURL(url => !url.hash.includes('checkpoint'))
      await showScreen(guest, '#/node')
      const note = guest.getByRole('region', { name: 'Health' })
      await note
        .getByText(`Verification starts at the link’s checkpoint, block #${height} (${hash!.slice(0, 16)}`)
        .waitFor()
      const own = await waitForStatus(
        guest,
        'a head above the checkpoint',
        each => each.finalHeight > Number(height),
        SOON_MS
      )
      const file = await guest.evaluate(async () => {
        const text = await (window.quorumble as unknown as ProofApi).prove('head')
        return text.ok ? text.value : text.code
      })
      expect(JSON.parse(file)).toMatchObject({ checkpoint: { height: Number(height), hash } })

      // The tab stores the checkpoint and uses it again after a reload.
      await guest.reload()
      await note.getByText(`block #${height} (${hash!.slice(0, 16)}`).waitFor()
      expect(
        (await waitForStatus(guest, 'the previous head', each => each.finalHeight >= own.finalHeight, JOIN_MS)).agentId
      ).toBe(own.agentId)

      // A link must never replace the chain that the tab already has.
      await guest.goto(`${server.url}#/node`)
      await openDisclosure(guest, 'Stop or erase')
      await guest.getByRole('button', { name: 'Stop being a node' }).click()
      await guest.goto(link.replace(hash!, `${hash!.slice(0, -2)}${hash!.endsWith('00') ? '11' : '00'}`))
      await guest.getByRole('button', { name: /^Join as / }).tap()
      await guest.getByText(`but this node has ${hash!.slice(0, 16)}`).waitFor()
      await guest.goto(link.slice(0, -1))
      await guest.getByText('The checkpoint in this link is damaged').waitFor()
      expect(await guest.getByRole('link', { name: 'Join without the checkpoint' }).getAttribute('href')).not.toContain(
        'checkpoint'
      )
      await context.close()
    }))

  it('sends a transfer that becomes final', () =>
    report('light transfer', async () => {
      const to = ((await status(pages[0]!)) as LightStatus).publicKey
      const key = (await lightStatus()).publicKey
      const before = await provedBalance(pages[0]!, `agent/${to}`)
      const sent = await light.evaluate(
        target => (window.quorumble as unknown as ProofApi).submit({ kind: 'transfer', to: target, amount: '1500' }),
        to
      )
      expect(sent).toMatchObject({ ok: true })
      await waitFor(
        'a proof of its new balance',
        () => provedBalance(light, `agent/${key}`),
        each => each.balance === '98500',
        SOON_MS
      )
      const after = await provedBalance(pages[0]!, `agent/${to}`)
      expect(Number(after.balance) - Number(before.balance)).toBeGreaterThanOrEqual(1500)
      for (const each of [pages[0]!, pages[1]!])
        await waitForStatus(
          each,
          'a validator set of only full nodes',
          ({ quorum }) => quorum.validators === FULL_TABS + 1,
          SOON_MS
        )
    }))

  it('produces a proof that can be verified and inspected offline on a static host', () =>
    report('proof offline', async () => {
      const host = await startStaticServer()
      const context = await (await sharedBrowser()).newContext(PHONE)
      const page = await openPage(context, `${host.url}#/proof`)
      pages.push(page)
      await page.getByLabel('Paste a proof file').fill(file)
      await page.getByRole('button', { name: 'Check it' }).click()
      await page.getByRole('heading', { name: 'This proof is valid' }).waitFor()
      await page.getByText(/which [34] of 4 validators made final\.$/).waitFor()
      // The remaining steps need no network.
      await context.setOffline(true)
      await page.keyboard.press('.')
      await page.getByText(/^Step 2 of/).waitFor()
      await page.getByRole('button', { name: 'Tamper with a byte' }).click()
      await page.getByRole('heading', { name: 'This proof is invalid' }).waitFor()
      await page
        .getByText(/Verification fails at step 2 of \d+/)
        .first()
        .waitFor()
      await page.getByRole('button', { name: 'Undo' }).click()
      await page.getByRole('heading', { name: 'This proof is valid' }).waitFor()
      await context.close()
      await host.stop()
    }))

  it('becomes a full node with one click, catches up and finalises blocks as a validator', () =>
    report('light promoted', async () => {
      const before = await lightStatus()
      await light.goto(`${server.url}#/`)
      await light.getByRole('button', { name: 'Vote, too' }).first().click()
      const after = await waitFor('a full node', lightStatus, each => each.role === 'full', JOIN_MS)
      expect(after.agentId).toBe(before.agentId)
      await waitForStatus(light, 'membership of the validator set', each => each.validator, BECOME_VALIDATOR_MS)
      const { finalHeight } = await serverStatus(server.url)
      await waitForAgreement(
        [() => status(light), () => status(pages[0]!), () => serverStatus(server.url)],
        finalHeight + 4,
        SOON_MS
      )
    }))
})
