/**
 * Opens the store of a tab's node. It is either the database of one of the browser's stored
 * identities (an identity slot) or an in-memory store.
 */
import type { StartOptions } from '#shared/api'
import type { Limitation } from '#shared/views/diagnostics'
import { unlockStore } from '#node/storage/keyLock'
import { findingText } from '#node/storage/storageWarnings'
import { storedIdentity } from '#node/storage/storedIdentity'
import type { OwnerRecord } from '#node/storage/store/backendStore'
import { agentIdText, watermarkFileName } from '#node/storage/watermarkFileName'
import type { NodeStore } from '#node/ports'
import { databasePrefix } from '#platform/browser/databaseName'
import { isDenied } from '#platform/browser/idbErrors'
import { examineDatabase } from '#platform/browser/idbLosses'
import { openIdbStore } from '#platform/browser/idbStore'
import { takeSlot } from '#platform/browser/identitySlots'
import type { HeldSlot, SlotRequest } from '#platform/browser/identitySlots'
import { opfsWatermarks, opfsOwnerRecord } from '#platform/browser/externalFiles'
import { MemoryStore } from '#platform/memoryStore'
import { AgentInUseError, LockedKeyError, StartFailure } from '../startFailure.ts'

const LOST_ON_RELOAD =
  'This agent exists in memory only and is lost when you reload or close the tab or restart the node.'

const DENIED: Limitation = {
  what: 'Storage',
  effect: `The browser does not let this site store data. ${LOST_ON_RELOAD}`,
  remedy: 'Export the key on this screen to keep the agent. Then allow site data for this address and reload.'
}

const TEMPORARY: Limitation = {
  what: 'Storage',
  effect: `You joined as a temporary agent. ${LOST_ON_RELOAD}`,
  remedy: 'Export the key on this screen to keep the agent. Reload to try this browser’s storage again.'
}

const ownerRecordOf = ({ name }: HeldSlot): OwnerRecord => opfsOwnerRecord(name.replaceAll('/', '-'), agentIdText)

/** @throws StoreError */
export async function openSlotStore(
  networkId: string,
  request?: SlotRequest
): Promise<{ store: NodeStore; slot: HeldSlot }> {
  const slot = await takeSlot(networkId, request)
  try {
    return {
      store: await openIdbStore(networkId, slot.slot, {
        openWatermark: opfsWatermarks(watermarkFileName),
        ownerRecord: ownerRecordOf(slot)
      }),
      slot
    }
  } catch (error) {
    await slot.release()
    throw error
  }
}

/**
 * Opens the node's store. An in-memory store is used only if the user asked for one or the browser
 * blocks storage for this site. Any other failure is thrown, because a stored identity may exist
 * and a new one must not take its place.
 * @param limitations receives a notice for the user if the store is in memory or has lost votes
 * @returns a null `slot` for a store in memory
 * @throws StoreError, AgentInUseError, or StartFailure 'key-lost'
 */
export async function openStore(
  networkId: string,
  limitations: Limitation[],
  {
    temporary = false,
    replacesLostKey = false,
    onlyResumes = false,
    ...request
  }: SlotRequest & Pick<StartOptions, 'temporary' | 'replacesLostKey' | 'onlyResumes'>
): Promise<{ store: NodeStore; slot: HeldSlot | null }> {
  try {
    if (!temporary) {
      const { store, slot } = await openSlotStore(networkId, request)
      try {
        if (onlyResumes && !isFirstChoice(slot, networkId, request.own)) throw new AgentInUseError(await nameIn(store))
        await checkForLosses(store, slot, limitations, replacesLostKey)
      } catch (error) {
        await store.close()
        await slot.release()
        throw error
      }
      return { store, slot }
    }
  } catch (error) {
    if (!isDenied(error)) throw error
  }
  limitations.push(temporary ? TEMPORARY : DENIED)
  return { store: new MemoryStore(), slot: null }
}

/** A tab prefers the slot that it had in this network, and otherwise the browser's first one. */
const isFirstChoice = ({ name, slot }: HeldSlot, networkId: string, own: SlotRequest['own']): boolean =>
  own?.startsWith(databasePrefix(networkId)) === true ? name === own : slot === 0

/** Returns the name of the stored agent, or null if there is none. */
async function nameIn(store: NodeStore): Promise<string | null> {
  const agent = (await store.sealedKey()) ?? (await storedIdentity(store).catch(() => null))
  return agent?.name ?? null
}

/** Chromium silently replaces an unreadable database with an empty one, which only the owner record reveals. */
async function checkForLosses(
  store: NodeStore,
  slot: HeldSlot,
  limitations: Limitation[],
  replacesLostKey: boolean
): Promise<void> {
  const { hasKey, isEmpty, closedUpTo } = await examineDatabase(slot.name)
  if (closedUpTo !== null) limitations.push(findingText({ code: 'older-than-mark', closedUpTo }))
  if (hasKey || (isEmpty && (await ownerRecordOf(slot).read()) === null)) return
  if (replacesLostKey) return store.erase()
  const loss = isEmpty
    ? 'The browser has deleted this agent’s database'
    : 'The store “meta” in this agent’s database has lost its data'
  throw new StartFailure(
    'key-lost',
    `${loss}, including the key. If you saved the key as a file, import it. Otherwise start as a new agent, without the old name and balance.`
  )
}

/**
 * Unlocks a store whose key is protected by a passphrase, or erases the store if the user chose to
 * forget that key.
 * @throws LockedKeyError
 */
export async function unlockKey(store: NodeStore, { passphrase, forget }: StartOptions): Promise<void> {
  const sealed = await store.sealedKey()
  if (sealed === null) return
  if (forget === sealed.publicKey) return store.erase()
  const opened = await unlockStore(store, passphrase)
  if (!opened.ok)
    throw new LockedKeyError(opened.code, opened.detail, { publicKey: sealed.publicKey, name: sealed.name })
}
