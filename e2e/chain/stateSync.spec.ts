/**
 * Tests state sync over libp2p. A new tab downloads a state with thousands of agents from four
 * servers: two are honest but delay their replies, one sends corrupt data and one never replies.
 * The tab must show its progress and the time left, resume after a reload, and end with the
 * certified state.
 */
import { cp, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { countStoredChunks } from '../support/database.ts'
import { longChain } from '../support/longChain.ts'
import type { GeneratedChain } from '#scripts/test/fixtures/makeChain'
import { logOf, serverStatus, status } from '../support/node.ts'
import { openPage } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import type { NodeStatus } from '../support/node.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

/**
 * The chain that the servers hold. A new tab is more than two snapshots behind it, and therefore
 * downloads the state instead of blocks. The state is large enough that all four peers are asked
 * for chunks.
 */
const CHAIN = { blocks: 133, agents: 4_000, validators: 30, changes: 2, replaced: 3 }
const FAULTS = ['holds', 'holds', 'corrupts', 'stalls']
const START_MS = 60_000
const SYNC_MS = 90_000

type Syncing = NodeStatus & {
  syncing: { phase: string; done: number; total: number; bytes: number; etaMs: number | null } | null
}

describe('state sync from four peers', () => {
  let chain: GeneratedChain
  const servers: RunningServer[] = []
  const folders: string[] = []
  const pages: Page[] = []

  beforeAll(async () => {
    chain = await longChain(CHAIN)
    folders.push(chain.dataDir)
    for (let i = 1; i < FAULTS.length; i++) {
      const copy = await mkdtemp(join(tmpdir(), 'quorumble-chain-'))
      await cp(chain.dataDir, copy, { recursive: true })
      folders.push(copy)
    }
    const starting = FAULTS.map((fault, i) =>
      startServer({ by: 'faultyServer', dataDir: folders[i]!, env: { QUORUMBLE_FAULT: fault } })
    )
    servers.push(...(await Promise.all(starting)))
  })
  afterAll(async () => {
    await Promise.all(servers.map(server => server.stop()))
    for (const folder of folders) await rm(folder, { recursive: true, force: true })
  })

  const syncing = async (page: Page): Promise<Syncing> => (await status(page)) as Syncing
  const relayOf = async ({ url }: RunningServer): Promise<string> =>
    ((await (await fetch(`${url}/api/bootstrap`)).json()) as { relays: string[] }).relays[0]!

  it('completes despite one Byzantine peer and one silent peer, shows the remaining time, and resumes after a page reload', () =>
    withReport(
      'state from four peers',
      () => pages,
      () => servers.map(server => server.output()).join('\n'),
      async () => {
        const [first] = servers
        const relays = await Promise.all(servers.map(relayOf))
        const names = relays.map(relay => relay.slice(-8))
        const context = await (await sharedBrowser()).newContext()
        const query = relays.map(relay => `relay=${encodeURIComponent(relay)}`).join('&')
        const page = await openPage(context, `${first!.url}/#/room/${chain.networkId}?${query}`)
        pages.push(page)
        await page.locator('.room .button.primary').click()
        const partial = await waitFor(
          'part of the state',
          () => syncing(page),
          each =>
            each.syncing !== null &&
            each.syncing.done > 0 &&
            each.syncing.done < each.syncing.total &&
            each.syncing.etaMs !== null,
          START_MS
        )
        await page
          .getByText(/Fetching a snapshot of block #\d+ from \d+ peers?: \d+ of \d+ parts checked against .* left/)
          .waitFor()
        const byzantineLog = new RegExp(
          `invalid snapshot data and will not be asked again: ${names[FAULTS.indexOf('corrupts')]}: chunk`
        )
        const timeoutLog = new RegExp(
          `Peer ${names[FAULTS.indexOf('stalls')]} did not respond in time\\. Requesting its part of the snapshot from other peers`
        )
        await waitFor(
          'log entries about the Byzantine peer and the silent peer',
          () => logOf(page),
          log => byzantineLog.test(log) && timeoutLog.test(log),
          SYNC_MS
        )
        const storedChunks = await waitFor(
          'the downloaded chunks to be stored',
          () => countStoredChunks(page, chain.networkId, 0),
          count => count >= partial.syncing!.done,
          START_MS
        )
        await page.reload()
        for (const { pid } of servers.slice(0, 2)) process.kill(pid, 'SIGUSR2')
        const done = await waitFor(
          'the tab to reach the final head',
          () => syncing(page),
          each => each.finalHeight === chain.height && each.syncing === null,
          SYNC_MS
        )
        const serverState = await serverStatus(first!.url)
        expect(done).toMatchObject({ finalHash: chain.hash, stateRoot: serverState.stateRoot })
        const [logLine, reusedChunks] =
          /Loaded the snapshot of the room at #\d+[^"]*? already had (\d+) of its \d+ parts/.exec(await logOf(page))!
        console.log(logLine)
        // The chunks from the first attempt were not downloaded again.
        expect(Number(reusedChunks)).toBeGreaterThanOrEqual(storedChunks)
        await context.close()
      }
    ))
})
