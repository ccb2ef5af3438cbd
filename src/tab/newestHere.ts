/**
 * The founder of a network that is in this browser alone comes back to its own disk, and the others may have gone on and left since. All their disks are here: the newest final chain of them counts, for
 * nothing else can be final anywhere.
 */
import { databaseExists } from '../platform/browser/idbOpen'
import { databaseName, openIdbStore } from '../platform/browser/idbStore'
import { NO_NOTE } from '../node/store/mediumStore'
import type { Identity, NodeStore } from '../node/ports'
import { exportFrom, keepIn, readFile } from './nodeFiles'

/** Without their marks: nothing is promised here, and their own tabs may run. */
const openToRead = (networkId: string, slot: number): Promise<NodeStore> => openIdbStore(networkId, slot, { openMark: null, maker: NO_NOTE })

/**
 * Takes the newest final chain of this browser's other agents into the store, if it is newer than what is there.
 * @param founder the key of an empty store
 * @param tell what has come of it
 */
export async function takeNewestHere(networkId: string, store: NodeStore, founder: Identity | null, tell: (sentence: string) => void): Promise<void> {
  const own = (await store.load())?.final ?? { height: 0, hash: '' }
  let newest: { height: number; file: Uint8Array } | null = null
  for (const slot of await otherSlots(networkId)) {
    const other = await openToRead(networkId, slot)
    try {
      const height = await heightAbove(other, own, newest?.height ?? own.height)
      const file = height === null ? null : await exportFrom(other, false, null, () => false)
      if (height !== null && file?.ok === true) newest = { height, file: file.value }
    } finally {
      await other.close()
    }
  }
  if (newest === null) return
  const contents = await readFile(newest.file, null)
  if (!contents.ok) return tell(`The newest chain of this browser cannot be read: ${contents.message}`)
  await keepIn(store, contents.value, null, founder)
  tell(`Gone on from block #${newest.height}, the newest that this browser’s other agents have.`)
}

/** Its final height, if that is above `least` and its chain leads on from the own final block. A block that it has let go of is none that it could contradict. */
async function heightAbove(other: NodeStore, own: { height: number; hash: string }, least: number): Promise<number | null> {
  const [next] = await other.range(least + 1, 1)
  if (next === undefined) return null
  const there = own.height === 0 ? [] : await other.range(own.height, 1)
  if (there[0]?.height === own.height && there[0].hash !== own.hash) return null
  return (await other.load())?.final.height ?? null
}

/** Slots are given out lowest first, so the first one without a database ends the search. */
async function otherSlots(networkId: string): Promise<number[]> {
  const slots: number[] = []
  for (let slot = 1; await databaseExists(databaseName(networkId, slot)); slot++) slots.push(slot)
  return slots
}
