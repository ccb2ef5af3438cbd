/**
 * Updates the founder's chain in a network that exists only in this browser. The browser's other
 * agents may have extended the chain and then left. All databases of such a network are in this
 * browser, so the highest final chain among them is authoritative.
 */
import { databaseExists } from '#platform/browser/idbOpen'
import { databaseName, MAX_SLOTS } from '#platform/browser/databaseName'
import { openIdbStore } from '#platform/browser/idbStore'
import { NO_OWNER_RECORD } from '#node/storage/store/backendStore'
import type { Identity, NodeStore } from '#node/ports'
import { exportStore, importIntoStore, verifyNodeFile } from './nodeFiles.ts'

/**
 * Opens another agent's store for reading. Its signing watermark file is not opened, because
 * nothing is signed here and that agent's own tab may be running.
 */
const openForReading = (networkId: string, slot: number): Promise<NodeStore> =>
  openIdbStore(networkId, slot, { openWatermark: null, ownerRecord: NO_OWNER_RECORD })

/**
 * Imports the highest final chain held by this browser's other agents, if it is ahead of `store`.
 * @param founder the identity to use if the store has none
 * @param onProgress receives a message that describes the outcome
 */
export async function adoptNewestChain(
  networkId: string,
  store: NodeStore,
  founder: Identity | null,
  onProgress: (message: string) => void
): Promise<void> {
  const own = (await store.load())?.final ?? { height: 0, hash: '' }
  let newest: { height: number; file: Uint8Array } | null = null
  for (const slot of await otherSlots(networkId)) {
    const other = await openForReading(networkId, slot)
    try {
      const height = await finalHeightIfAhead(other, own, newest?.height ?? own.height)
      const file = height === null ? null : await exportStore(other, false, null, () => false)
      if (height !== null && file?.ok === true) newest = { height, file: file.value }
    } finally {
      await other.close()
    }
  }
  if (newest === null) return
  const contents = await verifyNodeFile(newest.file, null)
  if (!contents.ok) return onProgress(`The newest chain stored in this browser cannot be read: ${contents.message}`)
  await importIntoStore(store, contents.value, null, founder)
  onProgress(`Continuing from block #${newest.height}, the newest block held by this browser’s other agents.`)
}

/**
 * Returns the final height of the store `other`, or null if its chain is not worth adopting. The
 * chain must be higher than `minHeight` and must extend our own final block. If `other` has pruned
 * its block at our final height, the chains are assumed to agree.
 */
async function finalHeightIfAhead(
  other: NodeStore,
  own: { height: number; hash: string },
  minHeight: number
): Promise<number | null> {
  const [next] = await other.range(minHeight + 1, 1)
  if (next === undefined) return null
  const atOwnHeight = own.height === 0 ? [] : await other.range(own.height, 1)
  if (atOwnHeight[0]?.height === own.height && atOwnHeight[0].hash !== own.hash) return null
  return (await other.load())?.final.height ?? null
}

/**
 * Lists the numbers (slots) of the browser's stored identities, except the first. Tabs take them in
 * ascending order and bots in descending order, so each search ends at the first one without a database.
 */
async function otherSlots(networkId: string): Promise<number[]> {
  const slots: number[] = []
  for (let slot = 1; await databaseExists(databaseName(networkId, slot)); slot++) slots.push(slot)
  const lastOfTabs = slots.length
  for (let slot = MAX_SLOTS - 1; slot > lastOfTabs && (await databaseExists(databaseName(networkId, slot))); slot--)
    slots.push(slot)
  return slots
}
