/**
 * Gives each tab its own identity slot: an agent with its own key and database. The first tab takes
 * slot 0 and each further tab the next free one. Runs in the worker, so that a slot is held for as
 * long as the node lives.
 *
 * A slot is held by a Web Lock, or by a lease where there are none (slotLease.ts). It is never
 * taken from a tab that still exists. A tab that was just reloaded or killed keeps its slot for a
 * moment, so a held slot is retried until it becomes free or its holder answers a probe. A node that
 * has only borrowed a slot does not answer, but stops, so that the tab which asks gets the slot.
 */
import { StoreError } from '#node/ports'
import { toStoreError } from './idbErrors.ts'
import { databaseName, MAX_SLOTS } from './databaseName.ts'
import { SlotLease } from './slotLease.ts'
import { SlotPresence } from './slotPresence.ts'
import { hasWebLocks, tryLock } from './webLocks.ts'

/**
 * The number of unanswered liveness probes after which a tab skips a stored identity (slot) that
 * another tab holds. The slot of a killed tab becomes free within a second.
 */
const MAX_PROBES = 8

/**
 * The number of unanswered liveness probes (about 30 s) after which a reloaded tab gives up on its
 * previous identity (slot). The tab waits longer for this slot, because any other would make it a
 * different agent.
 */
const MAX_OWN_SLOT_PROBES = 100

/** The pause between attempts to take a specific slot whose holder has not stopped yet. */
const RETRY_MS = 300

/** Returns a slot that no tab takes by itself, so that it stays free while its node is stopped. */
export const reservedSlot = (index: number): number => MAX_SLOTS + index

/** The stored identity (a key and its database) that this tab has reserved. */
export interface HeldSlot {
  slot: number
  /** How the slot is held. Insecure origins use 'lease'. */
  by: 'lock' | 'lease'
  /**
   * The slot's name, unique across networks. A tab that passes it as `own` gets the slot back if it
   * is free.
   */
  name: string
  release(): Promise<void>
}

export interface SlotRequest {
  /** The name of the slot that this tab had before a reload. It is tried first. */
  own?: string | null
  /** Takes this slot and no other, and waits for its holder to release it. */
  only?: number
  /** Takes `own` and no other slot, and only if it is free. `onLost` is called as soon as another node wants it. */
  isBorrowed?: boolean
  /** Chooses among the slots of this agent, whose tabs share a key but not a database. */
  agentId?: string
  /**
   * Called when another tab has taken over this tab's leased identity, or wants a borrowed one. The
   * node must then stop.
   */
  onLost?: () => void
  /**
   * Called when this tab has waited a while for an unresponsive tab to release the identity named
   * by `own`. The wait continues.
   */
  onWaiting?: () => void
}

/**
 * Takes this tab's previous slot, or else the lowest free one. If a running tab holds the previous
 * slot, this tab is a duplicate of it and becomes another agent.
 * @throws StoreError 'unavailable' if all slots are held or an unresponsive tab holds the previous
 *   one, or any other code if a lease cannot be stored
 */
export async function takeSlot(networkId: string, request: SlotRequest = {}): Promise<HeldSlot> {
  const { own, only, isBorrowed = false, agentId, onLost, onWaiting } = request
  const names = Array.from({ length: MAX_SLOTS }, (_, slot) => databaseName(networkId, slot, agentId))
  const presence = new SlotPresence()
  const lost = (): void => {
    presence.close()
    onLost?.()
  }
  const lease = (await hasWebLocks()) ? null : new SlotLease(presence.token, lost)

  const tryTake = (name: string) => (lease === null ? tryLock(name) : lease.tryTake(name))

  const acquire = async (name: string): Promise<(() => Promise<void>) | null> => {
    // Where all slots belong to one agent, any other will do.
    const isNeeded = name === own && agentId === undefined && !isBorrowed
    for (let probes = 0; probes < (isNeeded ? MAX_OWN_SLOT_PROBES : MAX_PROBES); probes++) {
      if (probes === MAX_PROBES) onWaiting?.()
      const unlock = await tryTake(name)
      if (unlock !== null || (await presence.probe(name, isBorrowed ? 'borrow' : 'take'))) return unlock
    }
    if (!isNeeded) return null
    throw new StoreError(
      'unavailable',
      'Another tab of this site holds this agent and does not respond. Switch to that tab or close it, then try again.'
    )
  }

  const waitFor = async (name: string): Promise<() => Promise<void>> => {
    for (let attempts = 0; attempts < MAX_OWN_SLOT_PROBES; attempts++) {
      const unlock = await tryTake(name)
      if (unlock !== null) return unlock
      await new Promise(resolve => setTimeout(resolve, RETRY_MS))
    }
    throw new StoreError(
      'unavailable',
      'Another tab of this site still runs this node. Close that tab, then try again.'
    )
  }

  const hold = (slot: number, unlock: () => Promise<void>): HeldSlot => {
    const name = databaseName(networkId, slot, agentId)
    presence.hold(name, isBorrowed ? lost : undefined)
    const release = async (): Promise<void> => {
      presence.close()
      await unlock()
    }
    return { slot, name, by: lease === null ? 'lock' : 'lease', release }
  }

  try {
    if (only !== undefined) return hold(only, await waitFor(databaseName(networkId, only, agentId)))
    const ownFirst = names.toSorted((a, b) => Number(b === own) - Number(a === own))
    for (const name of isBorrowed ? names.filter(each => each === own) : ownFirst) {
      const unlock = await acquire(name)
      if (unlock !== null) return hold(names.indexOf(name), unlock)
    }
    if (isBorrowed) throw new StoreError('unavailable', 'Another tab of this site runs this node.')
    throw new StoreError(
      'unavailable',
      `${MAX_SLOTS} tabs of this site are already open in this network. Close some of them, then try again.`
    )
  } catch (error) {
    presence.close()
    lease?.close()
    throw toStoreError(error)
  }
}
