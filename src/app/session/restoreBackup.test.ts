/** @module-tag slow */
/**
 * Tests restoring a node through the page's session and a real node service, with no worker in
 * between.
 */
import 'fake-indexeddb/auto'
import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { NO_SERVER } from './bootstrap.ts'
import { AgentPrograms } from './node/agentPrograms.ts'
import { TabNode } from './node/tabNode.svelte.ts'
import { Settings } from './settings.svelte.ts'
import { fakeStorage } from '../testing/fakeStorage.ts'
import { exportNode } from '#node/runtime/storage/nodeFile'
import { storedIdentity } from '#node/storage/storedIdentity'
import { createNodeService } from '#tab/nodeService'
import { openSlotStore } from '#tab/storage/openStore'

const POLL = { timeout: scaledTimeout(45_000), interval: 100 }

function newTab() {
  const storage = fakeStorage()
  const environment = {
    backend: {
      openNode: () => ({
        api: createNodeService(Promise.resolve(null)),
        onFailure: () => undefined,
        close: () => undefined
      })
    },
    bootstrap: async () => NO_SERVER,
    rtcWire: async () => null,
    programs: async () => new AgentPrograms(storage),
    page: { secureContext: true, origin: 'http://localhost' },
    settings: new Settings(storage, '')
  }
  return new TabNode(environment, { open: async () => undefined, close: () => undefined })
}

/**
 * Builds a backup in the format of earlier releases. That format has the highest height at which
 * the key had signed, but not the votes themselves.
 */
async function oldMidBlockExport(networkId) {
  const { store, slot } = await openSlotStore(networkId)
  const { final } = await store.load()
  await store.replaceIdentity(await storedIdentity(store), { height: Number(final.height) + 1, promises: 99 })
  const file = await exportNode(store, { kind: 'plain' })
  await store.erase()
  await store.close()
  await slot.release()
  return file.value
}

it(
  'a node restored from an old-format backup taken mid-round finalises blocks again after a forced restart',
  { timeout: scaledTimeout(120_000) },
  async () => {
    vi.stubGlobal('navigator', {})
    vi.stubGlobal('__APP_VERSION__', 'test')
    const tab = newTab()
    onTestFinished(() => tab.stop())
    const status = () => tab.api.status()
    await tab.join()
    expect(tab.failure).toBeNull()
    await expect.poll(async () => (await status()).finalHeight, POLL).toBeGreaterThan(0)
    const { networkId, publicKey } = await status()
    await tab.stop()

    const imported = await createNodeService(Promise.resolve(null)).importNode(await oldMidBlockExport(networkId), null)
    await tab.join()
    await expect.poll(async () => (await status()).paused, POLL).not.toBeNull()
    expect(await status()).toMatchObject({ publicKey, finalHeight: imported.value.finalHeight })

    expect(await tab.forceRestart()).toMatchObject({ ok: true })
    await expect
      .poll(async () => (await status()).finalHeight, POLL)
      .toBeGreaterThan(Number(imported.value.finalHeight) + 1)
  }
)
