/**
 * Tests the network layer alone in real tabs, with libp2p in a worker, peer connections in the page
 * and a relay in a separate process. The tests use the small page in src/platform/contract/harness
 * instead of the app, so any failure here is a network failure.
 */
import { spawn, type ChildProcess } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdtemp, rm } from 'node:fs/promises'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import type { Browser, Page } from 'playwright-core'
import { build, preview, type PreviewServer } from 'vite'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { programFile } from '#scripts/build/testPrograms'
import { INSECURE_HOST, launchBrowser, sharedBrowser } from '../support/chromium.ts'
import { blockMainThread } from '../support/tabFaults.ts'
import { waitFor } from '../support/wait.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const HARNESS = 'src/platform/contract/harness'

/**
 * The timeout for all tabs to connect. Four tabs that start together on two cores need about a
 * second. A failed dial would add ten seconds and fail the test.
 */
const LINKED_MS = 10_000
/**
 * The timeout for noticing that a tab has left. The relay reports it immediately, and the tab's
 * link then has two seconds to respond.
 */
const LEFT_MS = 6_000
const DELIVERED_MS = 10_000
const BLOCK_MS = 1_000

type Transport = 'webrtc' | 'websocket' | 'tab' | 'relayed'
interface State {
  peerId: string
  links: { peerId: string; transport: Transport }[]
  info: { dataPath: string; peerConnectionsMade: number; relays: { state: string }[] }
  texts: string[]
  arrivals: { text: string; at: number }[]
  secure: boolean
}
interface Harness {
  started: Promise<unknown>
  call(command: object): Promise<unknown>
}
interface RoomOptions {
  tabs: number
  transports?: Partial<{ webrtc: boolean; relay: boolean; tab: boolean }>
  forwardOnly?: boolean
  host?: string
  /** A browser to use instead of the one that all specs share. */
  browser?: Browser
}

describe('the network in real tabs', () => {
  let dist: string
  let server: PreviewServer | undefined
  let port: number
  let relay: ChildProcess | null = null
  let pages: Page[] = []

  beforeAll(async () => {
    dist = await mkdtemp(join(tmpdir(), 'quorumble-network-'))
    const config = {
      configFile: false,
      root: join(root, HARNESS),
      base: './',
      logLevel: 'error',
      worker: { format: 'es' }
    } as const
    await build({ ...config, build: { outDir: dist, emptyOutDir: true, target: 'es2023' } })
    server = await preview({
      ...config,
      build: { outDir: dist },
      preview: { host: '127.0.0.1', port: 0, allowedHosts: [INSECURE_HOST] }
    })
    port = (server.httpServer.address() as AddressInfo).port
  })

  async function closeRoom(): Promise<void> {
    await Promise.all(pages.map(page => page.context().close()))
    pages = []
    relay?.kill('SIGKILL')
    relay = null
  }

  afterAll(async () => {
    await server?.close()
    await rm(dist, { recursive: true, force: true })
  })

  /**
   * Opens a tab that runs the network layer, in a new browser context or in the context of
   * `neighbour`.
   */
  async function openTab(
    options: RoomOptions,
    relays: string[],
    seed = [...randomBytes(32)],
    neighbour?: Page
  ): Promise<Page> {
    const page = await (
      neighbour?.context() ?? (await (options.browser ?? (await sharedBrowser())).newContext())
    ).newPage()
    const hash = {
      networkId: 'harness',
      relays,
      seed,
      transports: { webrtc: true, relay: true, tab: false, ...options.transports },
      forwardOnly: options.forwardOnly ?? false
    }
    await page.goto(
      `http://${options.host ?? '127.0.0.1'}:${port}/index.html#${encodeURIComponent(JSON.stringify(hash))}`
    )
    const started = await page.evaluate(() => (globalThis as unknown as { harness: Harness }).harness.started)
    expect(started).toEqual(expect.stringMatching(/^12D3KooW/))
    pages.push(page)
    return page
  }

  async function openRoom(options: RoomOptions): Promise<string[]> {
    const address = await startRelay()
    const relays = [options.host ? address.replace('/ip4/127.0.0.1/', `/dns4/${options.host}/`) : address]
    await Promise.all(Array.from({ length: options.tabs }, () => openTab(options, relays)))
    return relays
  }

  async function startRelay(): Promise<string> {
    const child = spawn(process.execPath, [await programFile('relay'), 'harness'], {
      stdio: ['pipe', 'pipe', 'inherit']
    })
    relay = child
    for await (const line of createInterface(child.stdout)) return line
    throw new Error('The relay exited before it printed its address.')
  }

  const call = <T = void>(page: Page, command: object): Promise<T> =>
    page.evaluate(each => (globalThis as unknown as { harness: Harness }).harness.call(each), command) as Promise<T>
  const states = () => Promise.all(pages.map(page => call<State>(page, { op: 'state' })))

  const everyPairHas = (transport: Transport) => (all: State[]) =>
    all.every(({ peerId, links }) =>
      all.every(
        other =>
          other.peerId === peerId || links.some(link => link.peerId === other.peerId && link.transport === transport)
      )
    )
  const waitForLinks = (transport: Transport) =>
    waitFor(`${transport} links between all pairs of tabs`, states, everyPairHas(transport), LINKED_MS)

  /** Publishes ten messages from each tab and checks that every other tab receives them. */
  async function expectGossip(tag: string): Promise<void> {
    const sent = pages.map((_page, index) => Array.from({ length: 10 }, (_, count) => `${tag} ${index}.${count}`))
    for (const [index, page] of pages.entries())
      for (const text of sent[index]!) await call(page, { op: 'publish', text })
    const complete = (all: State[]) =>
      all.every(({ texts }, index) =>
        sent.every((list, author) => author === index || list.every(text => texts.includes(text)))
      )
    await waitFor(`every "${tag}" message in every tab`, states, complete, DELIVERED_MS)
  }

  /**
   * Publishes repeatedly from the first and the last tab until `isReceived` holds. One attempt is
   * not enough, because newly connected peers may not have exchanged subscriptions yet, and
   * indirect routes may be partitioned.
   */
  const publishUntilReceived = (what: string, first: string, last: string, isReceived: (all: State[]) => boolean) =>
    waitFor(
      what,
      async () => {
        await call(pages[0]!, { op: 'publish', text: first })
        await call(pages.at(-1)!, { op: 'publish', text: last })
        return states()
      },
      isReceived,
      DELIVERED_MS
    )

  async function expectRequests(): Promise<void> {
    const all = await states()
    for (const [index, page] of pages.entries()) {
      const peer = all[(index + 1) % all.length]!.peerId
      expect(await call(page, { op: 'request', peer, bytes: 60_000 })).toMatchObject({ bytes: 60_000 })
    }
  }

  async function killRelay(): Promise<void> {
    relay!.kill('SIGKILL')
    await waitFor(
      'all tabs to notice that the relay is gone',
      states,
      all => all.every(({ info }) => info.relays[0]!.state !== 'connected'),
      LINKED_MS
    )
  }

  // These tests must run in order, because each leaves the room in the state that the next one
  // needs.
  describe('a room of four tabs', () => {
    let relays: string[]
    beforeAll(async () => {
      relays = await openRoom({ tabs: 4 })
    })
    afterAll(closeRoom)

    it('connects every pair of tabs by one WebRTC peer connection, and transfers the data channels to the worker', async () => {
      await waitForLinks('webrtc')
      const all = await waitFor(
        'relayed links to be closed',
        states,
        each => each.every(({ links }) => links.every(({ transport }) => transport !== 'relayed')),
        LINKED_MS
      )
      expect(all.map(({ info }) => info.dataPath)).toEqual(Array(4).fill('transferred'))
      expect(all.map(({ info }) => info.peerConnectionsMade)).toEqual(Array(4).fill(3))
      await expectGossip('direct')
      await expectRequests()
    })

    it('drops traffic across a partition even if only one side enforces the partition, and reconnects afterwards', async () => {
      const all = await states()
      const ids = all.map(({ peerId }) => peerId)
      const relayId = all[0]!.links.find(({ transport }) => transport === 'websocket')!.peerId
      // The relay also forwards gossip, so a partition must cut it off too.
      for (const page of pages.slice(0, 2)) await call(page, { op: 'cut', peers: [ids[2], ids[3], relayId] })
      await publishUntilReceived(
        'gossip within each side of the partition',
        'left',
        'right',
        ([, left, right]) => left!.texts.includes('left') && right!.texts.includes('right')
      )
      expect(await call(pages[0]!, { op: 'request', peer: ids[2], bytes: 10 })).toMatchObject({
        error: expect.any(String) as string
      })
      expect(await call(pages[2]!, { op: 'request', peer: ids[0], bytes: 10 })).toMatchObject({
        error: expect.any(String) as string
      })
      const cut = await states()
      expect(cut.map(({ texts }) => [texts.includes('left'), texts.includes('right')])).toEqual([
        [false, false],
        [true, false],
        [false, true],
        [false, false]
      ])
      for (const page of pages.slice(0, 2)) await call(page, { op: 'cut', peers: [] })
      const hasCrossed = ([, left, right]: State[]) =>
        right!.texts.includes('healed left') && left!.texts.includes('healed right')
      await publishUntilReceived('gossip across the healed partition', 'healed left', 'healed right', hasCrossed)
      await expectRequests()
    })

    it('notices that a tab has closed, and reconnects when the tab reopens with the same peer ID', async () => {
      // Replace one tab with a tab whose secret key this test knows.
      await pages.pop()!.context().close()
      const seed = [...randomBytes(32)]
      const lost = await openTab({ tabs: 1 }, relays, seed)
      const { peerId } = (await waitForLinks('webrtc')).at(-1)!
      pages.pop()
      await lost.context().close()
      await waitFor(
        'the closed tab to disappear from every peer list',
        states,
        all => all.every(({ links }) => links.every(link => link.peerId !== peerId)),
        LEFT_MS
      )
      await openTab({ tabs: 1 }, relays, seed)
      expect((await waitForLinks('webrtc')).at(-1)!.peerId).toBe(peerId)
      await expectGossip('returned')
    })

    it('keeps working without the relay, and receives messages in the worker while the page is blocked', async () => {
      await killRelay()
      await expectGossip('orphaned')
      await expectRequests()
      const [sender, receiver] = pages as [Page, Page]
      /** Returns the messages that were both sent and received while the receiver's page was blocked. */
      async function publishWhileBlocked(): Promise<State['arrivals']> {
        const [{ from, to }] = await Promise.all([
          blockMainThread(receiver, BLOCK_MS),
          sender.evaluate(async ms => {
            const { harness } = globalThis as unknown as { harness: Harness }
            for (const end = Date.now() + ms; Date.now() < end;) {
              await harness.call({ op: 'publish', text: `sent at ${Date.now()}` })
              await new Promise(resolve => setTimeout(resolve, 20))
            }
          }, BLOCK_MS)
        ])
        const { arrivals } = await call<State>(receiver, { op: 'state' })
        return arrivals.filter(({ text, at }) => Number(text.replace('sent at ', '')) > from && at < to)
      }
      await waitFor(
        'a message to reach the worker of a blocked page',
        publishWhileBlocked,
        found => found.length > 0,
        LINKED_MS
      )
    })
  })

  describe('restricted environments', () => {
    afterEach(closeRoom)

    const rooms: Record<string, () => Promise<void>> = {
      'forwards data over the message port when channels cannot be transferred': async () => {
        await openRoom({ tabs: 3, forwardOnly: true })
        const all = await waitForLinks('webrtc')
        expect(all.map(({ info }) => info.dataPath)).toEqual(Array(3).fill('forwarded'))
        await killRelay()
        await expectGossip('forwarded')
        await expectRequests()
      },
      'sends all traffic through the relay when WebRTC is switched off': async () => {
        await openRoom({ tabs: 4, transports: { webrtc: false } })
        await waitForLinks('relayed')
        await expectGossip('relayed')
        await expectRequests()
      },
      'sends all traffic through the relay when the network blocks WebRTC, as many schools do': async () => {
        const blocked = await launchBrowser(['--webrtc-ip-handling-policy=disable_non_proxied_udp'])
        try {
          await openRoom({ tabs: 3, browser: blocked })
          await waitForLinks('relayed')
          await expectGossip('blocked')
          await expectRequests()
          const all = await states()
          expect(all.every(({ info }) => info.peerConnectionsMade > 0)).toBe(true)
          expect(all.flatMap(({ links }) => links).filter(({ transport }) => transport === 'webrtc')).toEqual([])
        } finally {
          await Promise.all(pages.splice(0).map(page => page.context().close()))
          await blocked.close()
        }
      },
      'works on an insecure origin, which has no WebCrypto': async () => {
        await openRoom({ tabs: 3, host: INSECURE_HOST })
        const all = await waitForLinks('webrtc')
        expect(all.map(({ secure }) => secure)).toEqual([false, false, false])
        await expectGossip('insecure')
        await expectRequests()
      }
    }
    it.each(Object.keys(rooms))('%s', name => rooms[name]!())

    it('connects the tabs of one browser without a server', async () => {
      const options: RoomOptions = { tabs: 3, transports: { webrtc: false, relay: false, tab: true } }
      const first = await openTab(options, [])
      for (let index = 1; index < options.tabs; index++) await openTab(options, [], undefined, first)
      await waitForLinks('tab')
      await expectGossip('tabs')
      await expectRequests()
    })
  })
})
