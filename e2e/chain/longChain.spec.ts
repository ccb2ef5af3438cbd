/**
 * Tests a new light tab against a long, pre-generated chain with real blocks and certificates,
 * served by an archive node. `npm run bench -- --only tab` times the same scenario with 10,000
 * blocks.
 */
import { rm } from 'node:fs/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { openDisclosure } from '../support/disclosure.ts'
import { LightTab } from '../support/lightTab.ts'
import type { LightSyncStats } from '../support/lightTab.ts'
import { longChain } from '../support/longChain.ts'
import type { GeneratedChain } from '#scripts/test/fixtures/makeChain'
import { serverStatus } from '../support/node.ts'
import { tap } from '../support/pace.ts'
import { showScreen } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { startWireMeter } from '../support/wireMeter.ts'
import type { WireMeter } from '../support/wireMeter.ts'

const CHAIN = { blocks: 301, agents: 120, validators: 30, changes: 4, replaced: 8 }
/**
 * The height of an old block that the state no longer lists individually. The state has individual
 * records only for the newest 256 blocks.
 */
const OLD_BLOCK = 5
const CAP_BYTES = 64 * 1024
/** The number of signatures in a quorum of 30 validators. */
const QUORUM = 21

describe('a long chain', () => {
  let chain: GeneratedChain
  let server: RunningServer
  let meter: WireMeter
  let tab: LightTab
  /** Measurements from the tab's first visit. */
  let first: LightSyncStats
  beforeAll(async () => {
    chain = await longChain(CHAIN)
    server = await startServer({ dataDir: chain.dataDir })
    meter = await startWireMeter(server.port)
    tab = await LightTab.openShared(meter, chain.height)
    first = await tab.visit()
  })
  afterAll(async () => {
    await tab?.close()
    await meter?.stop()
    await server?.stop()
    await rm(chain.dataDir, { recursive: true, force: true })
  })
  const report = reporter(
    () => [tab.page],
    () => server.output()
  )

  it('is verified on the tab’s helper thread, and the Node screen reports that thread’s signature checks', () =>
    report('compute worker', async () => {
      const { here, elsewhere } = first
      if ((await tab.page.evaluate(() => navigator.hardwareConcurrency)) < 2) return expect(elsewhere).toBe(0)
      expect(elsewhere).toBeGreaterThanOrEqual(QUORUM)
      expect(here).toBeLessThan(QUORUM)
      await showScreen(tab.page, '#/node')
      await openDisclosure(tab.page, 'Diagnostics')
      await tab.page.getByText(/by the node, \d+ by its helper thread, and \d+ found in the cache/).waitFor()
    }))

  it('costs a light node at most 64 KiB to verify across four validator set changes, on both a first and a repeat visit', () =>
    report('light over a long chain', async () => {
      expect(await serverStatus(server.url)).toMatchObject({ finalHeight: chain.height, finalHash: chain.hash })
      expect(first.hash).toBe(chain.hash)
      expect(first.wireBytes).toBeLessThanOrEqual(CAP_BYTES)
      expect(first.answerBytes).toBeLessThan(first.wireBytes)
      await tab.leave()
      const again = await tab.visit()
      expect(again.hash).toBe(chain.hash)
      expect(again.wireBytes).toBeLessThanOrEqual(CAP_BYTES)
    }))

  it('lets a light node create a self-contained proof file for an old block, using the Merkle root of the block’s 256-block range', () =>
    report('proof of an old block', async () => {
      const { page } = tab
      await page.goto(`${meter.url}#/proof`)
      await page.getByLabel('Prove a block by its height').fill(String(OLD_BLOCK))
      await tap(page.getByRole('button', { name: 'Prove it' }))
      await page.getByRole('heading', { name: 'This proof is valid' }).waitFor()
      await page.getByText(`Block #${OLD_BLOCK} is in the final chain as of final block #${chain.height}.`).waitFor()
      await openDisclosure(page, 'Every step and byte')
      await page.getByRole('button', { name: /Up the era’s tree/ }).waitFor()
      const file = await page.evaluate(async subject => {
        const api = window.quorumble as unknown as {
          prove(subject: string): Promise<{ ok: true; value: string } | { ok: false; code: string }>
        }
        const proved = await api.prove(subject)
        return proved.ok ? proved.value : proved.code
      }, `block/${OLD_BLOCK}`)
      const answer = await fetch(`${server.url}/api/blocks/${OLD_BLOCK}`)
      expect(file).toContain(((await answer.json()) as { hash: string }).hash)
      await tap(page.getByRole('button', { name: 'Another proof' }))
      await page.getByLabel('Paste a proof file').fill(file.replace(/"path": "5"/, '"path": "6"'))
      await tap(page.getByRole('button', { name: 'Check it' }))
      await page.getByRole('heading', { name: 'This proof is invalid' }).waitFor()
    }))
})
