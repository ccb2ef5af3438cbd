/**
 * Tests a tab's storage when it is restored from an old copy, runs full, is killed during a write
 * or moves to another device. No key may sign twice, no final block may be lost, and the page must
 * report the problem.
 */
import { describe, expect, it } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { copyDatabase, fillQuota, inspectDatabase, freeQuota, restoreDatabase } from '../support/database.ts'
import { KillHarness } from '../support/killHarness.ts'
import { hashAt, joinTab, logOf, status, waitForAgreement, waitForStatus } from '../support/node.ts'
import { showTab, openPage, showScreen } from '../support/page.ts'
import { gpuSpeedup, MIB, plots, waitForPlots } from '../support/plots.ts'
import { withReport } from '../support/report.ts'
import { waitFor } from '../support/wait.ts'
import { withoutServer } from '../support/withoutServer.ts'

/** The timeout for steps that take several blocks at the default block interval. */
const BLOCKS_MS = 90_000

// These tests are cheap enough to run concurrently, because each room has a single validator and
// one block every two seconds.
describe.concurrent('a tab', () => {
  const visit = withoutServer()

  it('reports that its database was restored from an old copy, and votes again only above the last height that it signed (R6)', () =>
    visit('restored database', async ({ url, context, pages }) => {
      // The founder votes alone, and the other tab only stores the chain.
      let founder = await joinTab(context, url, 'unseen')
      const witness = await joinTab(context, url, 'unseen')
      pages.push(founder, witness)
      await waitForAgreement([() => status(founder), () => status(witness)], 2, BLOCKS_MS)
      const { networkId, agentId } = await status(founder)
      const copied = await copyDatabase(witness, networkId, 0)
      const later = await waitForStatus(
        witness,
        'blocks after the copy',
        each => each.finalHeight >= copied + 4,
        BLOCKS_MS
      )
      const expectedHash = await hashAt(witness, copied + 1)
      // If the only validator forgets a round that is still open, the room must pause (restoredAuthority.test.ts).
      const closeBetweenRounds = async () => {
        await founder.close()
        // The witness must not stand in for the founder while its database is being replaced.
        await witness.evaluate(() => localStorage.removeItem('quorumble.extraNodes'))
        const { signedUpTo } = await inspectDatabase(witness, networkId, 0)
        if ((await status(witness)).finalHeight >= signedUpTo) return true
        founder = pages[0] = await joinTab(context, url, 'unseen')
        await waitForStatus(witness, 'the open round to end', each => each.finalHeight > signedUpTo, BLOCKS_MS)
        return false
      }
      await waitFor('the founder to close between two rounds', closeBetweenRounds, Boolean, BLOCKS_MS)
      await restoreDatabase(witness, networkId, 0)
      expect((await inspectDatabase(witness, networkId, 0)).finalHeight).toBe(copied)

      const reopened = await joinTab(context, url, 'unseen')
      pages[0] = reopened
      expect((await status(reopened)).agentId).toBe(agentId)
      const [again] = await waitForAgreement(
        [() => status(reopened), () => status(witness)],
        later.finalHeight + 3,
        BLOCKS_MS
      )
      expect(again!.agentId).toBe(agentId)
      expect(await hashAt(reopened, copied + 1)).toBe(expectedHash)
      expect(await logOf(reopened)).toMatch(/abstains up to height \d+/)
      expect(await logOf(witness)).not.toContain('That is evidence')
      await showScreen(reopened, '#/node')
      await showTab(reopened)
      await reopened.getByText('Outdated database').waitFor()
    }))

  it('exports its chain and encrypted key to a file, which another browser imports only if the file is intact', () =>
    visit('moved node', async ({ url, context, pages }) => {
      const from = await joinTab(context, url, 'unseen')
      pages.push(from)
      const before = await waitForStatus(from, 'a few final blocks', each => each.finalHeight >= 3, BLOCKS_MS)
      const file = await from.evaluate(async () => {
        const exported = await window.quorumble!.exportNode({ withKey: true, passphrase: 'correct horse' })
        return exported.ok ? [...exported.value] : exported.code
      })
      if (typeof file === 'string') throw new Error(file)
      await from.close()
      const otherContext = await (await sharedBrowser()).newContext()
      const to = await openPage(otherContext, url)
      pages[0] = to
      const importFile = (bytes: number[], passphrase?: string) =>
        to.evaluate(async ([content, secret]) => window.quorumble!.importNode(Uint8Array.from(content), secret), [
          bytes,
          passphrase
        ] as const)
      expect(await importFile(file)).toMatchObject({ ok: false, code: 'needs-passphrase' })
      expect(await importFile(file, 'wrong horse')).toMatchObject({ ok: false, code: 'wrong-passphrase' })
      expect(
        await importFile(
          file.map((byte, i) => (i === file.length >> 1 ? byte ^ 1 : byte)),
          'correct horse'
        )
      ).toMatchObject({ ok: false })
      const imported = await importFile(file, 'correct horse')
      expect(imported).toMatchObject({
        ok: true,
        value: { networkId: before.networkId, agentId: before.agentId, isRestoredAuthority: true }
      })
      await to.goto(`${url}#/room/${before.networkId}`)
      await to.reload()
      await to.locator('.room .button.primary').click()
      // The key is as well protected as it was in the file.
      await to.getByLabel('Passphrase', { exact: true }).fill('correct horse')
      await to.keyboard.press('Enter')
      // The room may have gone on elsewhere, so its authority finalises nothing unasked.
      const paused = await waitForStatus(to, 'the imported room to pause', each => each.paused !== null, BLOCKS_MS)
      expect(paused.finalHeight).toBe(imported.value.finalHeight)
      await showScreen(to, '#/')
      await to.getByRole('button', { name: 'Force a restart…' }).click()
      await to.getByRole('dialog').locator('.button.danger').click()
      const after = await waitForStatus(
        to,
        'the imported node to finalise new blocks',
        each => each.agentId === before.agentId && each.finalHeight > before.finalHeight + 1,
        BLOCKS_MS
      )
      expect(after.networkId).toBe(before.networkId)
      expect(await hashAt(to, before.finalHeight)).toBe(before.finalHash)
      await otherContext.close()
    }))

  it('stops voting and warns the user when its storage quota is full, and resumes with an intact database after space is freed', () =>
    visit(
      'quota',
      async ({ url, context, pages }) => {
        const page = await joinTab(context, url, 'unseen')
        pages.push(page)
        const { networkId } = await waitForStatus(
          page,
          'the first final block',
          each => each.finalHeight >= 1,
          BLOCKS_MS
        )
        const cdp = await context.newCDPSession(page)
        const { origin } = new URL(url)
        await cdp.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 20 * MIB })
        await fillQuota(page, 20 * MIB)
        await showScreen(page, '#/node')
        await showTab(page)
        await page.getByText('Storage writes are failing').waitFor()
        const stuck = await status(page)
        expect(stuck.reasonCode).toBe('store-doubtful')
        await expect(plots(page, { kind: 'make', bytes: 2 * MIB })).rejects.toThrow('no more room')
        await freeQuota(page)
        // Deleted data counts against the quota until the browser compacts it, which some versions
        // delay for minutes. Lift the quota too, so that space is free now.
        await cdp.send('Storage.overrideQuotaForOrigin', { origin })
        const freed = Date.now()
        await waitFor(
          'new final blocks',
          () => status(page),
          each => each.finalHeight > stuck.finalHeight && each.reasonCode !== 'store-doubtful',
          BLOCKS_MS
        )
        console.log(`resumed ${Date.now() - freed} ms after space was freed`)
        await plots(page, { kind: 'make', bytes: 2 * MIB })
        const [plot] = await waitForPlots(page, 'that are complete', ({ state }) => state === 'whole')
        // The node stops using the GPU if it computes different plot data than the CPU. The GPU is
        // still in use, so the data matched.
        expect(plot!.onCard).toBe(true)
        // A positive speed-up means that the GPU and the CPU found the same results. The emulated
        // GPU does not have to be faster.
        expect(await gpuSpeedup(page)).toBeGreaterThan(0)
        expect((await inspectDatabase(page, networkId, 0)).torn).toEqual([])
      },
      { hasGpu: true }
    ))

  it('never signs conflicting votes when two tabs share a key but have separate databases and no lock (R6)', () =>
    visit('one key twice', async ({ url, context, pages }) => {
      for (let i = 0; i < 3; i++) pages.push(await joinTab(context, url, 'unseen'))
      const [founder, duplicate] = pages
      await waitForStatus(founder!, 'the first final block', each => each.finalHeight >= 1, BLOCKS_MS)
      const key = await founder!.evaluate(() => window.quorumble!.exportKey())
      if (!key.ok) throw new Error(key.message)
      expect(await duplicate!.evaluate(text => window.quorumble!.importKey(text), key.value)).toMatchObject({
        ok: true
      })
      await duplicate!.evaluate(() => window.quorumble!.restart())
      const { agentId, finalHeight } = await status(founder!)
      await waitForStatus(
        duplicate!,
        'the second tab to run as the same agent',
        each => each.agentId === agentId,
        BLOCKS_MS
      )
      const all = await waitForAgreement(
        pages.map(page => () => status(page)),
        finalHeight + 8,
        2 * BLOCKS_MS
      )
      expect(new Set(all.map(each => each.finalHash)).size).toBe(1)
      for (const page of pages) expect(await logOf(page)).not.toContain('That is evidence')
      // Both tabs were really voting: one abstained because the other had already signed.
      expect((await logOf(founder!)) + (await logOf(duplicate!))).toMatch(/Abstained at #\d+/)
    }))
})

describe('a room whose processes are killed', () => {
  it('recovers from killed renderers, browsers and servers without torn writes, lost blocks or double votes', async () => {
    const seeds = [1, 2, 3]
    const harness = await KillHarness.open(seeds[0]!)
    try {
      await withReport(
        'kills',
        () => harness.pages(),
        () => harness.serverOutput(),
        async () => {
          await plots(harness.pages()[0]!, { kind: 'make', bytes: 8 * MIB })
          for (const stats of [
            await harness.crashRenderers(seeds.length),
            await harness.killBrowsers(1),
            await harness.killServers(1)
          ]) {
            expect(stats).toMatchObject({ torn: 0, lost: 0, doubleVotes: 0, back: stats.kills })
          }
          // Look for the proof-of-space plot in every tab, because tabs that reopen together may
          // swap their stored identities.
          const survivingPlots = await waitFor(
            'the interrupted plot to be complete',
            async () => (await Promise.all(harness.pages().map(page => plots(page)))).flat(),
            all => all.length === 1 && all[0]!.state === 'whole',
            60_000
          )
          expect(survivingPlots[0]!.repairedParts).toBe(0)
        }
      )
    } finally {
      await harness.close()
    }
  })
})
