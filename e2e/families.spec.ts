/**
 * The families in real tabs: a room begins with one and changes to another while it runs. All tabs hold the same blocks with equal roots, and the server's
 * life can be lived again. And the same simulation in Node and in a Chromium worker: one history, to the bit.
 */
import { execFile } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { programFile } from '../scripts/lib/programs.mjs'
import { sharedBrowser } from './support/chromium'
import { joinTab, status, waitForStatus } from './support/node'
import { openPage } from './support/page'
import { reporter } from './support/report'
import { startServer } from './support/server'
import type { RunningServer } from './support/server'
import { startStaticServer } from './support/staticServer'
import { waitFor } from './support/wait'

const run = promisify(execFile)

const TABS = 4
const INTERVAL_MS = 500
/** Some twenty blocks, and as many where plots have to ripen. */
const CHAIN_MS = 40_000
/** Final blocks that all tabs hold and compare. */
const COMPARED = 20
/** What a room begins with, and what it changes to while it runs; as `--family` takes them. */
const ROOMS = [
  ['chaos', 'vision'],
  ['vision', 'midnight:lowestHash'],
  ['midnight:lowestHash', 'midnight:leader'],
  ['midnight:leader', 'midnight:vrf'],
  ['midnight:vrf', 'midnight:firstToQuorum'],
  ['midnight:firstToQuorum', 'spacetime'],
  ['spacetime', 'chaos']
] as const
/** Blocks until a plot counts; a room has 32 unless told. */
const QUICK_PLOTS = 'spacetime,maturity=6'
const written = (rules: string): string => (rules === 'spacetime' ? QUICK_PLOTS : rules)

/** What the server takes in, written down. */
const LIFE = 'life.jsonl'

interface Place {
  hash: string
  stateRoot: string
  proposer: string
  rules: { family: string; mode: string } | null
}

/** A server that writes its life down, and tabs that nobody looks at. */
class Room {
  readonly pages: Page[] = []
  #contexts: BrowserContext[] = []

  private constructor(
    readonly server: RunningServer,
    private readonly folder: string
  ) {}

  get life(): string {
    return join(this.folder, LIFE)
  }

  static async open(rules: string): Promise<Room> {
    const folder = await mkdtemp(join(tmpdir(), 'quorumble-record-'))
    const env = { QUORUMBLE_FAMILY: rules, QUORUMBLE_RECORD: join(folder, LIFE) }
    const room = new Room(await startServer({ by: 'changingServer', intervalMs: INTERVAL_MS, env }), folder)
    const browser = await sharedBrowser()
    room.#contexts = await Promise.all(Array.from({ length: TABS }, () => browser.newContext()))
    room.pages.push(...(await Promise.all(room.#contexts.map(context => joinTab(context, room.server.url, 'unseen')))))
    return room
  }

  /** Every tab votes and may be the next to make a block; where space decides, plots are old enough and nobody can tell beforehand who has the best proof. */
  async allTakePart(family: string): Promise<void> {
    for (const page of this.pages) {
      await waitForStatus(page, 'everybody in the set', each => each.quorum.validators === TABS + 1, CHAIN_MS)
      await waitFor(
        'a tab that may make blocks',
        () => page.evaluate(() => window.quorumble!.mining()),
        told => told?.in_pool === true && (family !== 'spacetime' || told.current_winner === null),
        CHAIN_MS
      )
    }
  }

  /** All take part by these rules, and have the next blocks alike: hashes, state roots, makers and rules. */
  async compare(rules: string): Promise<void> {
    const [family = '', mode] = rules.split(':')
    await this.allTakePart(family)
    const from = Math.max(...(await Promise.all(this.pages.map(status))).map(each => each.finalHeight))
    for (const page of this.pages) await waitForStatus(page, `${COMPARED} more final blocks`, each => each.finalHeight >= from + COMPARED, CHAIN_MS)
    const [first, ...others] = await Promise.all(this.pages.map(page => chainOf(page, from + 1, COMPARED)))
    expect(first).toHaveLength(COMPARED)
    for (const other of others) expect(other).toEqual(first)
    for (const each of first!) expect(each.rules).toMatchObject({ family, ...(mode === undefined ? {} : { mode }) })
    const makers = new Set(first!.map(({ proposer }) => proposer))
    console.log(`${rules}: ${COMPARED} blocks from height ${from + 1} on, by ${makers.size} of ${TABS + 1}`)
    // Where the first to be heard wins, beside four busy tabs that may be the server every time.
    if (rules !== 'midnight:firstToQuorum') expect(makers.size, 'not the server alone').toBeGreaterThan(1)
  }

  /** What the server has lived through with real tabs can be lived again, to the bit. */
  async relive(): Promise<void> {
    const seen = (await (await fetch(`${this.server.url}/api/status`)).json()) as { finalHeight: number }
    await this.#leave()
    await this.server.kill('SIGTERM')
    const { stdout } = await run(process.execPath, [await programFile('server'), '--data', this.server.dataDir, '--relive', this.life])
    expect(stdout).toMatch(/^\d+ steps lived again, and every one came out the same/)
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

/** The final blocks of these heights as one tab has them. */
async function chainOf(page: Page, from: number, count: number): Promise<Place[]> {
  return page.evaluate(
    async ([first, length]) => {
      const places = []
      for (let height = first!; height < first! + length!; height++) {
        const found = await window.quorumble!.block(height)
        if (!found.ok) throw new Error(`height ${height}: ${found.message}`)
        const { hash, stateRoot, proposer, rules } = found.value
        places.push({ hash, stateRoot, proposer, rules })
      }
      return places
    },
    [from, count]
  )
}

describe.each(ROOMS)('a room that begins with %s and changes to %s', (...rules) => {
  let room: Room
  beforeAll(async () => {
    room = await Room.open(written(rules[0]))
  })
  afterAll(() => room?.close())
  const report = reporter(
    () => room.pages,
    () => room.server.output(),
    // With the server's key: what it has lived through can be lived again.
    () => [room.life, room.server.dataDir]
  )

  it.each(rules)(`%s: four tabs and a server, all voting and making blocks, have ${COMPARED} final blocks with equal hashes and roots`, each =>
    report(`family ${each}`, async () => {
      if (each !== rules[0]) {
        const [family, mode] = each.split(':')
        room.server.changeRules(written(each))
        for (const page of room.pages)
          await waitForStatus(page, `the rules of ${each}`, now => now.family === family && (mode === undefined || now.mode === mode), CHAIN_MS)
      }
      await room.compare(each)
    })
  )

  it('has a server whose life with real tabs can be lived again, to the bit', () => report('relive', () => room.relive()))
})

describe('one seed, one history', () => {
  it('a Chromium worker comes to the same event-log hash as Node, with faults, a liar, real signatures and real random numbers', async () => {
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
        const settings = { family, seed, nodes: 4, byzantine: 1, faults: true, virtualSeconds: 120, blockIntervalMs: 2000 }
        const said = ['--mix', 'fixed', '--family', family, '--nodes', '4', '--byzantine', '1', '--seeds', '1', '--seed-start', String(seed), '--minutes', '2']
        const [inTab, { stdout }] = await Promise.all([
          page.evaluate(each => window.quorumble!.simulate(each), settings),
          run(process.execPath, [simulator, ...said, ...(family === 'spacetime' ? ['--plots'] : []), '--real-vrf', '--verbose'])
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
