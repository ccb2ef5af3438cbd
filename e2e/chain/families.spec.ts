/**
 * Tests each consensus family (a rule for ranking proposers) in real tabs. A room starts with one
 * family and switches to others while running. All tabs must hold the same blocks and state roots,
 * and the server's recorded inputs must replay exactly. A final test checks that a simulation
 * produces the same history in Node and in a Chromium worker.
 */
import { execFile } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { programFile } from '#scripts/build/testPrograms'
import { sharedBrowser } from '../support/chromium.ts'
import { joinTab, status, waitForStatus } from '../support/node.ts'
import { openPage } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { startStaticServer } from '../support/staticServer.ts'
import { waitFor } from '../support/wait.ts'

const run = promisify(execFile)

const TABS = 4
const INTERVAL_MS = 500
/**
 * The timeout for the chain to advance. It allows about forty blocks: twenty for a test, and twenty
 * for new proof-of-space plots to become eligible.
 */
const CHAIN_MS = 40_000
/** How many final blocks are compared across the tabs. */
const COMPARED_BLOCKS = 20
/**
 * The rules that each room starts with and then switches to, in the syntax of `--family`. The room
 * of turns.spec.ts starts with vision, and those of most other specs with midnight.
 */
const ROOMS = [
  ['chaos', 'vision', 'midnight:lowestHash', 'midnight:leader', 'midnight:vrf', 'midnight:firstToQuorum', 'spacetime'],
  ['spacetime', 'chaos']
] as const
/**
 * The proof-of-space (spacetime) rules with a shorter waiting period: a new plot becomes eligible
 * after 6 blocks instead of the default 32.
 */
const QUICK_PLOTS = 'spacetime,maturity=6'
const familyOption = (rules: string): string => (rules === 'spacetime' ? QUICK_PLOTS : rules)

/** The file in which the server records its inputs. */
const RECORDING_FILE = 'life.jsonl'

interface BlockSummary {
  hash: string
  stateRoot: string
  proposer: string
  rules: { family: string; mode: string } | null
}

/** A server that records its inputs, and several background tabs. */
class Room {
  readonly server: RunningServer
  private readonly folder: string
  readonly pages: Page[] = []
  #contexts: BrowserContext[] = []

  private constructor(server: RunningServer, folder: string) {
    this.server = server
    this.folder = folder
  }

  get recordingPath(): string {
    return join(this.folder, RECORDING_FILE)
  }

  static async open(rules: string): Promise<Room> {
    const folder = await mkdtemp(join(tmpdir(), 'quorumble-record-'))
    const env = { QUORUMBLE_FAMILY: rules, QUORUMBLE_RECORD: join(folder, RECORDING_FILE) }
    const room = new Room(await startServer({ by: 'changingServer', intervalMs: INTERVAL_MS, env }), folder)
    const browser = await sharedBrowser()
    room.#contexts = await Promise.all(Array.from({ length: TABS }, () => browser.newContext()))
    room.pages.push(...(await Promise.all(room.#contexts.map(context => joinTab(context, room.server.url, 'unseen')))))
    return room
  }

  /**
   * Waits until every tab is a validator and may propose. In the spacetime family, it also waits
   * until the plots count towards proof of space, after which the next proposer is no longer known
   * in advance.
   */
  async waitForAllEligible(family: string): Promise<void> {
    for (const page of this.pages) {
      await waitForStatus(page, 'all nodes in the validator set', each => each.quorum.validators === TABS + 1, CHAIN_MS)
      await waitFor(
        'the tab to be eligible to propose',
        () => page.evaluate(() => window.quorumble!.mining()),
        mining => mining?.in_pool === true && (family !== 'spacetime' || mining.current_winner === null),
        CHAIN_MS
      )
    }
  }

  /**
   * Checks that all tabs run these rules and agree on the hash, state root, proposer and rules of
   * the next blocks.
   */
  async compare(rules: string): Promise<void> {
    const [family = '', mode] = rules.split(':')
    await this.waitForAllEligible(family)
    // A status names the rules of the next block, so the tentative blocks may still follow the previous rules.
    const from = Math.max(...(await Promise.all(this.pages.map(status))).map(each => each.height))
    for (const page of this.pages)
      await waitForStatus(
        page,
        `${COMPARED_BLOCKS} more final blocks`,
        each => each.finalHeight >= from + COMPARED_BLOCKS,
        CHAIN_MS
      )
    const [first, ...others] = await Promise.all(this.pages.map(page => chainOf(page, from + 1, COMPARED_BLOCKS)))
    expect(first).toHaveLength(COMPARED_BLOCKS)
    for (const other of others) expect(other).toEqual(first)
    for (const each of first!) expect(each.rules).toMatchObject({ family, ...(mode === undefined ? {} : { mode }) })
    const proposers = new Set(first!.map(({ proposer }) => proposer))
    console.log(
      `${rules}: ${COMPARED_BLOCKS} blocks from height ${from + 1}, proposed by ${proposers.size} of ${TABS + 1} nodes`
    )
    // Under the `firstToQuorum` rule the fastest block wins, so the server may beat four busy tabs
    // every time.
    if (rules === 'midnight:firstToQuorum' || proposers.size > 1) return
    // On a starved machine the tabs may have stalled, and the server then made these blocks alone.
    const page = this.pages[0]!
    await waitFor(
      'a second node to win a block',
      async () => chainOf(page, from + 1, (await status(page)).finalHeight - from),
      blocks => blocks.some(({ proposer }) => !proposers.has(proposer)),
      CHAIN_MS
    )
  }

  /** Stops the room and checks that replaying the server's recording gives identical results. */
  async checkReplay(): Promise<void> {
    const seen = (await (await fetch(`${this.server.url}/api/status`)).json()) as { finalHeight: number }
    await this.#leave()
    await this.server.kill('SIGTERM')
    const { stdout } = await run(process.execPath, [
      await programFile('server'),
      '--data',
      this.server.dataDir,
      '--replay',
      this.recordingPath
    ])
    expect(stdout).toMatch(/^\d+ steps replayed, and all of them match the recording/)
    expect(Number(/Final block #(\d+)/.exec(stdout)?.[1])).toBeGreaterThanOrEqual(seen.finalHeight)
  }

  async close(): Promise<void> {
    await this.#leave()
    await this.server.stop()
    await rm(this.folder, { recursive: true, force: true })
  }

  async #leave(): Promise<void> {
    await Promise.all(this.#contexts.splice(0).map(context => context.close()))
  }
}

/** Returns `count` final blocks from one tab, starting at height `from`. */
async function chainOf(page: Page, from: number, count: number): Promise<BlockSummary[]> {
  return page.evaluate(
    async ([first, length]) => {
      const blocks = []
      for (let height = first!; height < first! + length!; height++) {
        const found = await window.quorumble!.block(height)
        if (!found.ok) throw new Error(`height ${height}: ${found.message}`)
        const { hash, stateRoot, proposer, rules } = found.value
        blocks.push({ hash, stateRoot, proposer, rules })
      }
      return blocks
    },
    [from, count]
  )
}

describe.each(ROOMS)('a room that starts with the consensus rules %s and then switches', (...rules) => {
  let room: Room
  beforeAll(async () => {
    room = await Room.open(familyOption(rules[0]))
  })
  afterAll(() => room?.close())
  const report = reporter(
    () => room.pages,
    () => room.server.output(),
    // Save the data directory too, because replaying the recording needs the server's key.
    () => [room.recordingPath, room.server.dataDir]
  )

  it.each(rules)(
    `under the rules %s, four tabs and a server agree on the hashes and state roots of ${COMPARED_BLOCKS} final blocks`,
    each =>
      report(`family ${each}`, async () => {
        if (each !== rules[0]) {
          const [family, mode] = each.split(':')
          room.server.changeRules(familyOption(each))
          for (const page of room.pages)
            await waitForStatus(
              page,
              `the switch to ${each}`,
              now => now.family === family && (mode === undefined || now.mode === mode),
              CHAIN_MS
            )
        }
        await room.compare(each)
      })
  )

  it('gives identical results when the server’s recorded inputs are replayed', () =>
    report('replay', () => room.checkReplay()))
})

describe('simulator determinism', () => {
  it('gives the same event log hash in Chromium and in Node.js for a run that includes faults, a Byzantine node and real cryptography', async () => {
    const host = await startStaticServer()
    const context = await (await sharedBrowser()).newContext()
    const simulator = await programFile('simulator')
    try {
      const page = await openPage(context, host.url, 'unseen')
      const SEEDS = [
        ['chaos', 4],
        ['midnight', 5],
        ['vision', 6],
        ['spacetime', 7]
      ] as const
      for (const [family, seed] of SEEDS) {
        const settings = {
          family,
          seed,
          nodes: 4,
          byzantine: 1,
          faults: true,
          virtualSeconds: 120,
          blockIntervalMs: 2000
        }
        const args = [
          '--mix',
          'fixed',
          '--family',
          family,
          '--nodes',
          '4',
          '--byzantine',
          '1',
          '--seeds',
          '1',
          '--seed-start',
          String(seed),
          '--minutes',
          '2'
        ]
        const [inTab, { stdout }] = await Promise.all([
          page.evaluate(each => window.quorumble!.simulate(each), settings),
          run(process.execPath, [
            simulator,
            ...args,
            ...(family === 'spacetime' ? ['--plots'] : []),
            '--real-vrf',
            '--verbose'
          ])
        ])
        const inNode = /log ([0-9a-f]{16})/.exec(stdout)?.[1]
        expect(inTab).toMatchObject({ ok: true })
        expect(inTab.ok && inTab.value.logHash).toBe(inNode)
        expect(inTab.ok && inTab.value.finalHeight).toBeGreaterThan(10)
      }
    } finally {
      await context.close()
      await host.stop()
    }
  })
})
