/** Finds the nodes of closed tabs without which a stalled room cannot continue. */
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import { databasePrefix } from '#platform/browser/databaseName'
import { isSlotInUse } from '#platform/browser/slotPresence'

/** Implements `NodeApi.awaitedPlaces`. A validator beyond a partition still holds its slot, and is not listed. */
export async function awaitedPlaces(runtime: NodeRuntime, stored: Record<string, unknown>): Promise<string[]> {
  const { stalledSince, divergence, networkId, room } = runtime.status()
  if (stalledSince === null || divergence !== null) return []
  const { agents, peers } = runtime.slices()
  const validators = agents.flatMap(({ validator, publicKey }) => (validator ? [publicKey] : []))
  const keys = new Set(room.authority === null ? validators : [room.authority.publicKey, ...validators])
  const ownPlaces = Object.keys(stored).filter(place => place.startsWith(databasePrefix(networkId)))
  const places = [...keys].flatMap(key => {
    const copies = ownPlaces.filter(place => stored[place] === key)
    // If the user has imported the key elsewhere, the vote records of this copy may be out of date.
    const hasOtherCopy = copies.length > 1 || peers.some(({ publicKey }) => publicKey === key)
    return hasOtherCopy ? [] : copies
  })
  const isInUse = await Promise.all(places.map(isSlotInUse))
  return places.filter((_, index) => !isInUse[index])
}
