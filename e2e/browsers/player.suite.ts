/**
 * The player's journey, with Chromium, Firefox, WebKit and the server in one room: vote, reload, pay, publish a meme,
 * form an alliance and use two tabs at once. Each test continues from the previous one.
 */
import { describe, expect, it } from 'vitest'
import { serverStatus, waitForAgreement } from '../support/node.ts'
import { waitFor } from '../support/wait.ts'
import type { Browser } from './support/browser.ts'
import { ENGINES } from './support/driver.ts'
import { movesDuring } from './support/movesDuring.ts'
import { INSECURE_HOST, SECURE_HOST } from './support/proxy.ts'
import { useRoom, type Room } from './support/room.ts'
import type { Tab } from './support/tab.ts'

/**
 * The timeout for consensus progress on a quiet machine. It covers the two epochs before a new node
 * votes, and several more.
 */
const CONSENSUS_MS = 150_000

interface Block {
  finalisation: { signatures: { voter: string }[] } | null
  transactionList: { kind: string; sender: string }[]
}
interface MemeApi {
  memes(): Promise<{ value: { memes: { id: string; creator: string; final: boolean }[] } }>
}

/** Waits until the server has seen each tab's signature in the certificate of a new final block. */
async function waitForSignatures({ server, tabs }: Room): Promise<void> {
  const statuses = await Promise.all(tabs.map(tab => tab.status()))
  const missing = new Map(statuses.map(({ publicKey }, index) => [publicKey, tabs[index]!.engine]))
  const start = await serverStatus(server.url)
  // Skip the block in progress, because its votes may have been signed before this call.
  let next = start.height + 2
  const readNewBlocks = async () => {
    for (const { finalHeight } = await serverStatus(server.url); next <= finalHeight; next++) {
      const block = (await (await fetch(`${server.url}/api/blocks/${next}`)).json()) as Block
      for (const { voter } of block.finalisation?.signatures ?? []) missing.delete(voter)
    }
    return [...missing.values()]
  }
  const slow = await waitFor(
    'a certificate with votes from two engines',
    readNewBlocks,
    engines => engines.length <= 1,
    CONSENSUS_MS
  )
  if (slow.length === 0) return

  // A certificate holds only the first three votes of four, so the slowest browser may never appear
  // in one. Disconnect another tab, so that the quorum needs the slowest browser's vote.
  const other = tabs.find(tab => tab.engine !== slow[0])!
  const peerIds = [start, ...statuses].map(({ peerId }) => peerId)
  await other.run(ids => window.quorumble!.cut(ids), peerIds)
  await waitFor(`a commit vote from ${slow[0]}`, readNewBlocks, engines => engines.length === 0, CONSENSUS_MS)
  await other.run(() => window.quorumble!.cut([]))
  await waitFor(
    `${other.engine} to catch up`,
    () => other.status(),
    status => status.finalHeight >= next,
    CONSENSUS_MS
  )
}

async function waitForFullValidatorSet({ server, tabs }: Room): Promise<void> {
  const read = async () =>
    (await Promise.all([serverStatus(server.url), ...tabs.map(tab => tab.status())])).map(({ validator, quorum }) => ({
      validator,
      ...quorum
    }))
  await waitFor(
    'the server and all engines in the validator set',
    read,
    all => all.every(node => node.validator && node.validators === all.length),
    CONSENSUS_MS
  )
}

/** Runs in the gallery, which paints only the memes near the viewport. It scrolls in search of the meme. */
function isPainted(caption: string): boolean {
  const meme = document.querySelector(`[role=img][aria-label*="${caption}"]`)
  const isAtEnd = scrollY + innerHeight >= document.documentElement.scrollHeight - 1
  if (meme === null) scrollTo({ top: isAtEnd ? 0 : scrollY + innerHeight / 2, behavior: 'instant' })
  else meme.scrollIntoView({ block: 'center', behavior: 'instant' })
  return meme?.querySelector('canvas[data-painted]') != null
}

/** Pays through the form on the Account screen, and waits until the form says that the payment is final. */
async function pay(sender: Tab, recipientName: string): Promise<void> {
  // A light node that has just started cannot pay before a peer has proved its account.
  await sender.until('its account', async () => (await window.quorumble!.status())?.registration.registeredAt != null)
  await sender.show('#/you')
  const moves = await movesDuring([sender], '.recipients, form .button.primary', async () => {
    await sender.click(new RegExp(`^${recipientName}`))
    await sender.fill(/^Amount/, '1.5')
    await sender.click(/^Send$/)
  })
  expect(moves).toEqual([])
  await sender.waitForText(/Final in block/, CONSENSUS_MS)
}

async function joinInNewTab(browser: Browser, url: string): Promise<Tab> {
  const tab = await browser.newTab()
  await tab.open(url)
  await tab.until('the console', () => 'quorumble' in window)
  await tab.run(() => window.quorumble!.join())
  return tab
}

/** Returns the senders of the transfers in all final blocks. */
async function finalPayers({ server }: Room): Promise<string[]> {
  const payers: string[] = []
  for (let height = (await serverStatus(server.url)).finalHeight; height > 0; height--) {
    const { transactionList } = (await (await fetch(`${server.url}/api/blocks/${height}`)).json()) as Block
    payers.push(...transactionList.filter(({ kind }) => kind === 'transfer').map(({ sender }) => sender))
  }
  return payers
}

describe.each([
  ['laptop', 'secure', SECURE_HOST],
  ['phone', 'plain-http', INSECURE_HOST]
] as const)('a room with a %s of each engine on a %s origin', (device, _, host) => {
  const isSecure = host === SECURE_HOST
  /** Outside a class, a phone runs a light node. The phones of student.suite.ts vote. */
  const isVoting = device === 'laptop'
  const room = useRoom(ENGINES, host, { device })
  const { tabs } = room
  const inEveryTab = (act: (tab: Tab, index: number) => Promise<void>) => Promise.all(tabs.map(act))
  const nextTo = (tab: Tab) => tabs[(tabs.indexOf(tab) + 1) % tabs.length]!

  it('lets a tab of every browser engine join by clicking the join button', async () => {
    const { networkId } = await serverStatus(room.server.url)
    await inEveryTab(async tab => {
      await tab.open(room.url)
      expect(await tab.run(() => isSecureContext), tab.engine).toBe(isSecure)
      await tab.click(/^Take part$/)
      expect((await tab.status()).networkId, tab.engine).toBe(networkId)
    })
  })

  it.runIf(isVoting)('finalises blocks with votes from every browser engine', async () => {
    await waitForFullValidatorSet(room)
    await waitForSignatures(room)
  })

  it('lets each running node export its key, which fails if a second copy of the worker answers', async () => {
    for (const tab of tabs)
      expect(await tab.run(() => window.quorumble!.exportKey()), tab.engine).toMatchObject({ ok: true })
  })

  it('lets each tab keep its identity across a reload, and a validator vote again', async () => {
    // Reload one tab at a time, so that the other three nodes remain a quorum.
    for (const tab of tabs) {
      const { agentId, name, networkId, finalHeight } = await tab.status()
      await tab.reload()
      expect((await tab.status()).agentId, tab.engine).toBe(agentId)
      const later = await waitFor(
        `a new final block in ${tab.engine}`,
        () => tab.status(),
        now => now.finalHeight > finalHeight + 1,
        CONSENSUS_MS
      )
      expect(later, tab.engine).toMatchObject({ agentId, name, networkId })
    }
    if (!isVoting) return
    await waitForFullValidatorSet(room)
    await waitForSignatures(room)
  })

  it('lets each tab keep its identity when the user leaves the page and returns', async () => {
    for (const tab of tabs) {
      const { agentId } = await tab.status()
      const byBackButton = () => tab.run(() => void setTimeout(() => history.back()))
      const byUrl = () => tab.open(room.url)
      // leaveAndReturn.suite.ts uses the Back button on a secure origin.
      for (const goBack of isSecure ? [byUrl] : [byBackButton, byUrl]) {
        const { finalHeight } = await tab.status()
        await tab.driver.goto(`${room.url}favicon.svg`)
        await goBack()
        const read = () => tab.status().catch(() => null)
        const later = await waitFor(
          `a new final block in ${tab.engine}`,
          read,
          now => now !== null && now.finalHeight > finalHeight,
          CONSENSUS_MS
        )
        expect(later?.agentId, tab.engine).toBe(agentId)
      }
    }
  })

  it('takes a payment from every engine once', async () => {
    await inEveryTab(async tab => pay(tab, (await nextTo(tab).status()).name))
    const keys = await Promise.all(tabs.map(async tab => (await tab.status()).publicKey))
    expect((await finalPayers(room)).sort()).toEqual(keys.sort())
  })

  it('lets every engine form an alliance', async () => {
    const showsAlly = (ally: string) =>
      [...document.querySelectorAll<HTMLElement>('[data-alliance][data-status=active]')].some(({ innerText }) =>
        innerText.includes(ally)
      )
    for (const tab of tabs) await tab.show('#/alliances')
    for (const tab of tabs) {
      // The screen suggests no light nodes, so a phone asks the server, which answers by itself.
      const partner = isVoting ? nextTo(tab) : null
      const { name } = await (partner?.status() ?? serverStatus(room.server.url))
      await tab.click(new RegExp(`^Propose to ${name}`))
      await partner?.click(/^Accept/)
      await tab.until(`the alliance with ${name}`, showsAlly, name)
    }
  })

  it('shows a meme published in one browser engine in all the others', async () => {
    const captionOf = (engine: string) => `Hello from ${engine}`
    for (const tab of tabs) {
      await tab.show('#/memes')
      await tab.click(/^Text$/)
      await tab.waitForElement('.studio .side > textarea')
      await tab.run(() => document.querySelector<HTMLTextAreaElement>('.studio .side > textarea')!.select())
      await tab.run(() => document.querySelector<HTMLTextAreaElement>('.studio .side > textarea')!.focus())
      await tab.type(captionOf(tab.engine))
      await tab.click(/^Publish/)
      await tab.waitForElement('[data-testid=progress]')
    }
    const authors = await Promise.all(tabs.map(async tab => (await tab.status()).publicKey))
    for (const tab of tabs) {
      // A light node fetches memes only while a screen shows them.
      await tab.show('#/memes/gallery')
      const finalMemes = () =>
        tab.run(async () =>
          (await (window.quorumble as unknown as MemeApi).memes()).value.memes.filter(meme => meme.final)
        )
      const hasAll = (memes: { creator: string }[]) =>
        authors.every(author => memes.some(meme => meme.creator === author))
      await waitFor(`a final meme from every engine in ${tab.engine}`, finalMemes, hasAll, CONSENSUS_MS)
      // An open gallery holds back new memes, so open it again.
      await tab.show('#/memes')
      await tab.waitForElement('.studio')
      await tab.show('#/memes/gallery')
      for (const engine of ENGINES) await tab.until(`the meme from ${engine}`, isPainted, captionOf(engine))
    }
  })

  it('runs a second tab of each browser as another agent, and keeps both through a reload', async () => {
    const seconds = await Promise.all(room.browsers.map(browser => joinInNewTab(browser, room.url)))
    await inEveryTab(async (first, index) => {
      const second = seconds[index]!
      const agents = await Promise.all([first, second].map(tab => tab.status()))
      expect(agents[1]!.agentId, first.engine).not.toBe(agents[0]!.agentId)
      await pay(second, agents[0]!.name)
      await Promise.all([first.reload(), second.reload()])
      const returned = await Promise.all([first, second].map(async tab => (await tab.status()).agentId))
      expect(returned, first.engine).toEqual(agents.map(({ agentId }) => agentId))
      await first.bringToFront()
    })
  })

  it('leaves every node with the same final block hash and state root', async () => {
    const server = () => serverStatus(room.server.url)
    const statuses = await waitForAgreement(
      [server, ...tabs.map(tab => () => tab.status())],
      (await server()).finalHeight + 1,
      CONSENSUS_MS
    )
    expect(statuses[0]!.finalHash).toMatch(/^[0-9a-f]{64}$/)
  })
})
