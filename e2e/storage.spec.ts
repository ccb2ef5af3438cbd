/**
 * Tests a tab's storage when it is restored from an old copy, runs full, is killed during a write
 * or moves to another device. No key may sign twice, no final block may be lost, and the page must
 * report the problem.
 */
import { describe, expect, it } from 'vitest'
import { sharedBrowser } from './support/chromium'
import { copyDisk, hoardDisk, inspectDisk, releaseDisk, restoreDisk } from './support/disk'
import { KillRange } from './support/kills'
import { hashAt, joinTab, logOf, status, waitForAgreement, waitForStatus } from './support/node'
import { look, openPage, showScreen } from './support/page'
import { cardTimes, MIB, plots, plotsWhen } from './support/plots'
import { withReport } from './support/report'
import { waitFor } from './support/wait'
import { withoutServer } from './support/withoutServer'

/** Long enough for several blocks at the default block interval. */
const BLOCKS_MS = 90_000

// A founder proposes a block every two seconds and votes alone, so these rooms are cheap enough to
// run concurrently.
describe.concurrent('a tab’s storage', () => {
  const visit = withoutServer()

  it('never signs twice after an old copy of its database is restored, reports it, and votes again above its watermark (R6)', () =>
    visit('restored database', async ({ url, context, pages }) => {
      // The founder votes alone, and the other tab only stores the chain.
      const founder = await joinTab(context, url, 'unseen')
      const witness = await joinTab(context, url, 'unseen')
      pages.push(founder, witness)
      await waitForAgreement([() => status(founder), () => status(witness)], 2, BLOCKS_MS)
      const { networkId, agentId } = await status(founder)
      const copied = await copyDisk(witness, networkId, 0)
      const later = await waitForStatus(witness, 'blocks after the copy', each => each.finalHeight >= copied + 4, BLOCKS_MS)
      const held = await hashAt(witness, copied + 1)
      await founder.close()
      await restoreDisk(witness, networkId, 0)
      expect((await inspectDisk(witness, networkId, 0)).finalHeight).toBe(copied)

      const back = await joinTab(context, url, 'unseen')
      pages[0] = back
      expect((await status(back)).agentId).toBe(agentId)
      const [again] = await waitForAgreement([() => status(back), () => status(witness)], later.finalHeight + 3, BLOCKS_MS)
      expect(again!.agentId).toBe(agentId)
      expect(await hashAt(back, copied + 1)).toBe(held)
      expect(await logOf(back)).toMatch(/abstains up to height \d+/)
      expect(await logOf(witness)).not.toContain('That is evidence')
      await showScreen(back, '#/node')
      await look(back)
      await back.getByText('Outdated database').waitFor()
    }))

  it('moves a node’s chain and encrypted key to another browser as a file, and rejects a corrupted file', () =>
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
      const there = await (await sharedBrowser()).newContext()
      const to = await openPage(there, url)
      pages[0] = to
      const importing = (bytes: number[], passphrase?: string) =>
        to.evaluate(async ([content, secret]) => window.quorumble!.importNode(Uint8Array.from(content), secret), [bytes, passphrase] as const)
      expect(await importing(file)).toMatchObject({ ok: false, code: 'needs-passphrase' })
      expect(await importing(file, 'wrong horse')).toMatchObject({ ok: false, code: 'wrong-passphrase' })
      expect(
        await importing(
          file.map((byte, i) => (i === file.length >> 1 ? byte ^ 1 : byte)),
          'correct horse'
        )
      ).toMatchObject({ ok: false })
      expect(await importing(file, 'correct horse')).toMatchObject({ ok: true, value: { networkId: before.networkId, agentId: before.agentId } })
      await to.goto(`${url}#/room/${before.networkId}`)
      await to.reload()
      await to.locator('.room .button.primary').click()
      const after = await waitForStatus(to, 'the imported node to finalise new blocks', each => each.agentId === before.agentId && each.finalHeight > before.finalHeight + 1, BLOCKS_MS)
      expect(after.networkId).toBe(before.networkId)
      expect(await hashAt(to, before.finalHeight)).toBe(before.finalHash)
      await there.close()
    }))

  it('reports a full quota and abstains, then resumes within 10 s of space being freed, with no torn writes', () =>
    visit(
      'quota',
      async ({ url, context, pages }) => {
        const page = await joinTab(context, url, 'unseen')
        pages.push(page)
        const { networkId } = await waitForStatus(page, 'the first final block', each => each.finalHeight >= 1, BLOCKS_MS)
        const cdp = await context.newCDPSession(page)
        const { origin } = new URL(url)
        await cdp.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 20 * MIB })
        await hoardDisk(page, 20 * MIB)
        await showScreen(page, '#/node')
        await look(page)
        await page.getByText('Storage writes are failing').waitFor()
        const stuck = await status(page)
        expect(stuck.reasonCode).toBe('store-doubtful')
        await expect(plots(page, { kind: 'make', bytes: 2 * MIB })).rejects.toThrow('no more room')
        await releaseDisk(page)
        // Deleted data counts against the quota until the browser compacts it, which some versions
        // delay for minutes. Lift the quota too, so that space is free now.
        await cdp.send('Storage.overrideQuotaForOrigin', { origin })
        const freed = Date.now()
        await waitFor(
          'new final blocks',
          () => status(page),
          each => each.finalHeight > stuck.finalHeight && each.reasonCode !== 'store-doubtful',
          10_000
        )
        console.log(`resumed ${Date.now() - freed} ms after space was freed`)
        await plots(page, { kind: 'make', bytes: 2 * MIB })
        const [plot] = await plotsWhen(page, 'that are complete', ({ state }) => state === 'whole')
        // The node stops using a GPU whose plot pages differ from the CPU's, so this shows that
        // they match.
        expect(plot!.onCard).toBe(true)
        // The GPU's search results also match the CPU's, however slow this emulated GPU is.
        expect(await cardTimes(page)).toBeGreaterThan(0)
        expect((await inspectDisk(page, networkId, 0)).torn).toEqual([])
      },
      { hasCard: true }
    ))

  it('never signs conflicting votes when two tabs share a key but have separate databases and no lock (R6)', () =>
    visit('one key twice', async ({ url, context, pages }) => {
      for (let i = 0; i < 3; i++) pages.push(await joinTab(context, url, 'unseen'))
      const [founder, twin] = pages
      await waitForStatus(founder!, 'the first final block', each => each.finalHeight >= 1, BLOCKS_MS)
      const key = await founder!.evaluate(() => window.quorumble!.exportKey())
      if (!key.ok) throw new Error(key.message)
      expect(await twin!.evaluate(text => window.quorumble!.importKey(text), key.value)).toMatchObject({ ok: true })
      await twin!.evaluate(() => window.quorumble!.restart())
      const { agentId, finalHeight } = await status(founder!)
      await waitForStatus(twin!, 'the second tab to run as the same agent', each => each.agentId === agentId, BLOCKS_MS)
      const all = await waitForAgreement(
        pages.map(page => () => status(page)),
        finalHeight + 8,
        2 * BLOCKS_MS
      )
      expect(new Set(all.map(each => each.finalHash)).size).toBe(1)
      for (const page of pages) expect(await logOf(page)).not.toContain('That is evidence')
      // Both tabs were really voting: one abstained because the other had already signed.
      expect((await logOf(founder!)) + (await logOf(twin!))).toMatch(/Abstained at #\d+/)
    }))
})

describe('killed processes', () => {
  it('recover from renderer, browser and server kills with no torn writes, lost blocks or double votes', async () => {
    const seeds = [1, 2, 3]
    const range = await KillRange.open(seeds[0]!)
    try {
      await withReport(
        'kills',
        () => range.pages(),
        () => range.serverOutput(),
        async () => {
          await plots(range.pages()[0]!, { kind: 'make', bytes: 8 * MIB })
          for (const figures of [await range.crashRenderers(seeds.length), await range.killBrowsers(1), await range.killServers(1)]) {
            expect(figures).toMatchObject({ torn: 0, lost: 0, doubleVotes: 0, back: figures.kills })
          }
          // Any tab may own the plot now, because tabs that reopen together take whichever identity
          // slot is free.
          const kept = await waitFor(
            'the interrupted plot to be complete',
            async () => (await Promise.all(range.pages().map(page => plots(page)))).flat(),
            all => all.length === 1 && all[0]!.state === 'whole',
            60_000
          )
          expect(kept[0]!.mended).toBe(0)
        }
      )
    } finally {
      await range.close()
    }
  })
})
