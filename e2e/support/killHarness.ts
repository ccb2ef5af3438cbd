/**
 * Repeatedly injects faults into a running room and checks what survives. It crashes renderers,
 * kills the browser and the server with SIGKILL during writes, erases databases, fills the storage
 * quota and the server's disk, and runs two tabs with the same key.
 *
 * No write may be torn, no final block lost and no vote signed twice. Every node must catch up
 * again with its old identity, unless its database was erased.
 */
import type { BrowserContext, Page } from 'playwright-core'
import type { SmallDisk } from '#scripts/test/fixtures/smallDisk'
import { fillQuota, inspectDatabase, freeQuota, wipeDatabase } from './database.ts'
import { crashTab } from './tabFaults.ts'
import { serverStatus, status, waitForStatus } from './node.ts'
import { openPage } from './page.ts'
import { ProfileBrowser } from './profile.ts'
import { startServer, type RunningServer } from './server.ts'
import { waitFor } from './wait.ts'

/**
 * The number of tabs. With the server they make four validators, the smallest room in which all
 * members vote.
 */
const TABS = 3
/** A short interval makes a kill more likely to interrupt a write. */
const BLOCK_INTERVAL_MS = 500
const TIMEOUT_MS = 180_000
/**
 * The longest random delay before a kill. It spans several blocks, so that a kill can land at any
 * point in a round.
 */
const MAX_PAUSE_MS = 1500
const QUOTA_BYTES = 20 * 1024 * 1024
/** The most space that a filled disk has left, so that any of the next few writes may be the one that fails. */
const MAX_LEFT_BYTES = 16 * 1024
/** The number of blocks that the server finalises between a full disk and the kill. */
const BLOCKS_AFTER_FULL_DISK = 10
/**
 * The number of blocks between two reads of the logs of the tabs that share a key. Each log covers
 * more blocks than this, so no entry is missed.
 */
const LOG_CHECK_INTERVAL_BLOCKS = 10

export interface KillStats {
  kills: number
  /** The number of databases found to be inconsistent. */
  torn: number
  /** The number of final blocks that changed or disappeared after a kill. */
  lost: number
  /** The number of conflicting signatures that any node has seen. */
  doubleVotes: number
  /**
   * The number of tabs whose database the browser discarded. Each such tab returned with a new
   * identity.
   */
  thrownAway: number
  /** The number of kills after which all nodes caught up again. */
  back: number
  /**
   * The longest time that all nodes needed to pass their previous final height after a fault. The
   * time starts when a tab crashes, the server restarts, a new browser opens its first tab, or
   * storage is freed.
   */
  slowestReturnMs: number
}

/** The results of running two tabs with the same key. */
export interface SharedKeyStats {
  /** The number of blocks finalised during the run. */
  heights: number
  doubleVotes: number
  /**
   * For each of the two tabs, the number of heights at which it did not vote because the other had
   * already signed. This shows that both were trying to vote.
   */
  heldBack: [number, number]
  /** The number of final blocks that differ between the tabs and the server at the end. */
  forks: number
}

const EMPTY_STATS: KillStats = {
  kills: 0,
  torn: 0,
  lost: 0,
  doubleVotes: 0,
  thrownAway: 0,
  back: 0,
  slowestReturnMs: 0
}

export class KillHarness {
  private server: RunningServer
  private readonly profile: ProfileBrowser
  private context: BrowserContext
  /** A seeded random source that chooses when to kill and which tab. */
  private readonly random: () => number
  readonly #finals = new Map<number, string>()
  #agents: string[] = []
  #pages: Page[] = []
  #networkId = ''
  /** The height of the newest state snapshot that any tab has stored. */
  #snapshotHeight = 0

  private constructor(server: RunningServer, profile: ProfileBrowser, context: BrowserContext, random: () => number) {
    this.server = server
    this.profile = profile
    this.context = context
    this.random = random
  }

  /**
   * Starts a server and three tabs of one browser, and waits until all four are validators.
   * @param dataDir the server's data folder, which the caller then removes
   */
  static async open(seed: number, dataDir?: string): Promise<KillHarness> {
    const server = await startServer({ intervalMs: BLOCK_INTERVAL_MS, dataDir })
    const profile = await ProfileBrowser.create()
    const harness = new KillHarness(server, profile, await profile.start(), seededRandom(seed))
    await harness.#openTabs()
    for (const page of harness.#pages)
      await waitForStatus(
        page,
        'all nodes to be validators',
        each => each.validator && each.quorum.validators === TABS + 1,
        TIMEOUT_MS
      )
    const all = await Promise.all(harness.#pages.map(page => status(page)))
    harness.#agents = all.map(each => each.agentId)
    harness.#networkId = all[0]!.networkId
    return harness
  }

  async close(): Promise<void> {
    await this.profile.remove()
    await this.server.stop()
  }

  pages(): readonly Page[] {
    return this.#pages
  }

  serverOutput(): string {
    return this.server.output()
  }

  async crashRenderers(kills: number): Promise<KillStats> {
    return this.#repeat(kills, async () => {
      const tab = Math.floor(this.random() * TABS)
      await crashTab(this.#pages[tab]!)
      const since = Date.now()
      this.#pages[tab] = await this.#openTab()
      return since
    })
  }

  async killBrowsers(kills: number): Promise<KillStats> {
    return this.#repeat(kills, async () => {
      await this.profile.kill()
      this.context = await this.profile.start()
      return this.#openTabs()
    })
  }

  async killServers(kills: number): Promise<KillStats> {
    return this.#repeat(kills, async () => {
      const { port, dataDir } = this.server
      await this.server.kill()
      const since = Date.now()
      this.server = await startServer({ port, dataDir })
      return since
    })
  }

  /**
   * Fills the server's disk until its writes fail, frees it, and kills the server some blocks later. The
   * database is read before the restart, because the tabs would supply any blocks that it has lost.
   * @param storedHeight reads the final height from a data folder
   */
  async fillServerDisk(
    disk: SmallDisk,
    times: number,
    storedHeight: (dataDir: string) => Promise<number>
  ): Promise<KillStats> {
    let lost = 0
    const stats = await this.#repeat(times, async () => {
      const { dataDir, port, url } = this.server
      const read = () => serverStatus(url)
      disk.fill(Math.floor(this.random() * MAX_LEFT_BYTES))
      await waitFor('the server to report a full disk', read, ({ storage }) => storage?.state === 'full', TIMEOUT_MS)
      disk.free()
      const freed = await waitFor('the server to write', read, ({ storage }) => storage?.state !== 'full', TIMEOUT_MS)
      const required = freed.finalHeight + BLOCKS_AFTER_FULL_DISK
      // The newest final blocks may still be on their way to the disk.
      await waitFor('the room to continue', read, ({ finalHeight }) => finalHeight > required + 2, TIMEOUT_MS)
      await this.server.kill()
      lost += Math.max(0, required - (await storedHeight(dataDir)))
      const since = Date.now()
      this.server = await startServer({ port, dataDir })
      return since
    })
    return { ...stats, lost: stats.lost + lost }
  }

  /**
   * Kills the browser and erases one database before restarting it, as "delete site data" would.
   * The affected tab becomes a new agent, which the room must admit.
   */
  async wipeDatabases(kills: number): Promise<KillStats> {
    return this.#repeat(kills, async () => {
      await this.profile.kill()
      this.context = await this.profile.start()
      const bystander = await openPage(this.context, `${this.server.url}/healthz`)
      await wipeDatabase(bystander, this.#networkId, Math.floor(this.random() * TABS))
      await bystander.close()
      const since = await this.#openTabs()
      for (const page of this.#pages)
        await waitForStatus(
          page,
          'the new agent to replace the erased one as a validator',
          each => each.validator && each.quorum.validators === TABS + 1,
          TIMEOUT_MS
        )
      return since
    })
  }

  /**
   * Fills the origin's 20 MiB quota with unrelated data until a node reports failing writes, and
   * then frees it.
   */
  async exhaustQuota(times: number): Promise<KillStats> {
    return this.#repeat(times, async () => {
      const page = this.#pages[0]!
      const cdp = await this.context.newCDPSession(page)
      const origin = new URL(this.server.url).origin
      await cdp.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: QUOTA_BYTES })
      await fillQuota(page, QUOTA_BYTES)
      await waitFor(
        'a tab to report failing writes',
        () => Promise.all(this.#pages.map(each => status(each))),
        all => all.some(({ reasonCode }) => reasonCode === 'store-doubtful'),
        TIMEOUT_MS
      )
      await freeQuota(page)
      const since = Date.now()
      await cdp.send('Storage.overrideQuotaForOrigin', { origin })
      await cdp.detach()
      return since
    })
  }

  /**
   * Opens another tab with the first tab's key, a separate database and no lock between them, and
   * runs both for `heights` final blocks.
   */
  async runWithSharedKey(heights: number): Promise<SharedKeyStats> {
    const first = this.#pages[0]!
    // The server would make one of the two stop, so this tab links only to the other tabs.
    const duplicate = await this.#openTab('?transports=tab')
    const key = await first.evaluate(() => window.quorumble!.exportKey())
    if (!key.ok) throw new Error(key.message)
    const taken = await duplicate.evaluate(text => window.quorumble!.importKey(text), key.value)
    if (!taken.ok) throw new Error(taken.message)
    await duplicate.evaluate(() => window.quorumble!.restart())
    const { agentId, finalHeight: from } = await status(first)
    await waitForStatus(
      duplicate,
      'the second tab to run as the same agent',
      each => each.agentId === agentId,
      TIMEOUT_MS
    )
    const both = [first, duplicate] as const
    const heldBack: [Set<number>, Set<number>] = [new Set(), new Set()]
    const evidenceLines = new Set<string>()
    let doubleVotes = 0
    let last = from
    while (last < from + heights) {
      const next = Math.min(last + LOG_CHECK_INTERVAL_BLOCKS, from + heights)
      const all = await waitFor(
        `both tabs with the same key to reach height ${next}`,
        () => Promise.all(both.map(page => status(page))),
        found => found.every(({ finalHeight }) => finalHeight >= next),
        TIMEOUT_MS
      )
      last = Math.max(next, ...all.map(({ finalHeight }) => finalHeight))
      for (const [i, page] of both.entries())
        for (const { text } of (await page.evaluate(() => window.quorumble!.log())) as { text: string }[]) {
          const at = /^Abstained at #(\d+)/.exec(text)?.[1]
          if (at !== undefined) heldBack[i]!.add(Number(at))
          if (text.includes('That is evidence')) evidenceLines.add(text)
        }
      doubleVotes = Math.max(doubleVotes, await this.#countEvidence())
    }
    for (const text of evidenceLines) console.log(text)
    await this.#recordFinalBlocks()
    const forks = await this.#countLostFinalBlocks()
    await duplicate.close()
    return { heights: last - from, doubleVotes, heldBack: [heldBack[0].size, heldBack[1].size], forks }
  }

  /**
   * Injects a fault `kills` times and checks the room after each.
   * @param kill injects the fault and returns the time at which recovery began, in Unix
   *   milliseconds
   */
  async #repeat(kills: number, kill: () => Promise<number>): Promise<KillStats> {
    const stats = { ...EMPTY_STATS }
    for (let i = 0; i < kills; i++) {
      await this.#recordFinalBlocks()
      await new Promise(resolve => setTimeout(resolve, this.random() * MAX_PAUSE_MS))
      const since = await kill()
      stats.kills++
      for (let slot = 0; slot < TABS; slot++) {
        const { torn, from } = await inspectDatabase(this.#pages[0]!, this.#networkId, slot)
        this.#snapshotHeight = Math.max(this.#snapshotHeight, from)
        if (torn.length > 0) stats.torn++
        for (const what of torn) console.log(`kill ${i}, slot ${slot}: ${what}`)
      }
      await this.#waitForRecovery()
      stats.back++
      stats.slowestReturnMs = Math.max(stats.slowestReturnMs, Date.now() - since)
      stats.lost += await this.#countLostFinalBlocks()
      stats.thrownAway += await this.#countReplacedAgents()
      stats.doubleVotes = Math.max(stats.doubleVotes, await this.#countEvidence())
    }
    return stats
  }

  /**
   * Opens all tabs.
   * @returns the time at which the first was opened, in Unix milliseconds
   */
  async #openTabs(): Promise<number> {
    const since = Date.now()
    this.#pages = await Promise.all(Array.from({ length: TABS }, () => this.#openTab()))
    return since
  }

  /** A tab whose database is gone asks its user, who chooses a new agent. `thrownAway` counts those. */
  async #openTab(search = ''): Promise<Page> {
    const page = await openPage(this.context, this.server.url + search, 'unseen')
    if ((await page.evaluate(() => window.quorumble!.join())) === null)
      await page.getByRole('button', { name: 'Start as a new agent' }).click()
    await waitForStatus(page, 'a node with an identity', each => each.agentId !== '', TIMEOUT_MS)
    return page
  }

  /** Records each node's latest final block, which must never change afterwards. */
  async #recordFinalBlocks(): Promise<void> {
    for (const each of await Promise.all([...this.#pages.map(page => status(page)), serverStatus(this.server.url)]))
      this.#finals.set(each.finalHeight, each.finalHash)
  }

  /**
   * Waits until all nodes are past every recorded final block and within two blocks of each other.
   */
  async #waitForRecovery(): Promise<void> {
    const before = Math.max(0, ...this.#finals.keys())
    await waitFor(
      `all nodes to catch up past height ${before}`,
      async () => {
        const all = await Promise.all([...this.#pages.map(page => status(page)), serverStatus(this.server.url)])
        return all.map(({ finalHeight }) => finalHeight)
      },
      heights => Math.min(...heights) > before && Math.max(...heights) - Math.min(...heights) <= 2,
      TIMEOUT_MS
    )
  }

  async #countLostFinalBlocks(): Promise<number> {
    let lost = 0
    const newest = [...this.#finals].sort((a, b) => b[0] - a[0]).slice(0, 8)
    for (const [height, hash] of newest) {
      for (const page of this.#pages) {
        const found = await page.evaluate(async at => window.quorumble!.block(at), height)
        // A missing block below the snapshot height may just have been pruned. A block with a
        // different hash always counts as lost.
        const gone = found.ok ? found.value.hash !== hash : height >= this.#snapshotHeight
        if (gone)
          console.log(
            `final block ${height} is ${found.ok ? 'different' : 'missing'}; the newest snapshot is at height ${this.#snapshotHeight}`
          )
        if (gone) lost++
      }
    }
    return lost
  }

  async #countReplacedAgents(): Promise<number> {
    const now = await Promise.all(this.#pages.map(async page => (await status(page)).agentId))
    const fresh = now.filter(agentId => !this.#agents.includes(agentId))
    this.#agents = now
    return fresh.length
  }

  /**
   * Counts the evidence of equivocation in the tabs' logs and in the server's metrics, which
   * include what the server counted before a restart.
   */
  async #countEvidence(): Promise<number> {
    const metrics = await (await fetch(`${this.server.url}/metrics`)).text()
    let seen = Number(/quorumble_events_total\{event="evidence"\} (\d+)/.exec(metrics)?.[1] ?? 0)
    for (const page of this.#pages) {
      const log = (await page.evaluate(() => window.quorumble!.log())) as { text: string }[]
      seen += log.filter(({ text }) => text.includes('That is evidence')).length
    }
    return seen
  }
}

/** Returns a mulberry32 generator, which is small and gives the same sequence on every platform. */
function seededRandom(seed: number): () => number {
  let state = seed >>> 0
  return () => {
    state = (state + 0x6d2b79f5) >>> 0
    let mixed = Math.imul(state ^ (state >>> 15), state | 1)
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
  }
}
