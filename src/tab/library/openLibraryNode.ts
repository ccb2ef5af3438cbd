/**
 * Assembles the browser library's light node. All tabs of a site share one key. Each has its own
 * database and peer id, so that no tab waits for another, which a phone may have frozen.
 */
import '#platform/withResolvers'
import type { Session, WorkerOptions } from '#library/browser/messages'
import { likelyBrowserRule } from '#library/discovery/browserRules'
import { JoinError, parseServerAddress } from '#library/discovery/fetchRoom'
import { findPinnedRoom } from '#library/discovery/pinnedRoom'
import type { PinnedRoom } from '#library/discovery/pinnedRoom'
import { LIGHT_NODE_CALLS } from '#library/nodeSource'
import type { LightNodeCalls, LightNodeSource } from '#library/nodeSource'
import type { Identity, NodeStore } from '#node/ports'
import { createNodeVerifier } from '#node/runtime/driver/signatureVerifier'
import { LightRuntime } from '#node/runtime/light/lightRuntime'
import { startingCheckpoint } from '#node/runtime/light/startingCheckpoint'
import { readKeyFile } from '#node/storage/keyFile'
import { NO_OWNER_RECORD } from '#node/storage/store/backendStore'
import { loadChain } from '#node/storage/storedChain'
import { agentIdText } from '#node/storage/watermarkFileName'
import { isDenied } from '#platform/browser/idbErrors'
import { openIdbStore } from '#platform/browser/idbStore'
import { takeSlot } from '#platform/browser/identitySlots'
import type { HeldSlot, SlotRequest } from '#platform/browser/identitySlots'
import { updateLibrarySetting } from '#platform/browser/originDb'
import { createWebCryptoFastVerifier } from '#platform/crypto/webCryptoFast'
import { createFollowerNetwork } from '#platform/libp2p/followerNetwork'
import { createServerProbe } from '#platform/libp2p/serverProbe'
import { MemoryStore } from '#platform/memoryStore'
import { systemClock } from '#platform/systemClock'
import { createIdentity } from '../identity.ts'
import { StartFailure } from '../startFailure.ts'
import { withChannelCache } from './channelCache.ts'
import type { LibraryNode } from './libraryService.ts'
import { readSlotJournals } from './slotJournals.ts'

declare const __APP_VERSION__: string

const LOST_KEY =
  'The browser has lost this site’s key from IndexedDB. For a new agent, clear the site’s data or pass another data label.'

/** A light node never votes, so it needs no record of its votes outside the database. */
const NO_EXTERNAL_FILES = { openWatermark: null, ownerRecord: NO_OWNER_RECORD }

/**
 * @param earlier the session of a worker that this one replaces, whose room and key it keeps
 * @param onLost is called if another tab takes over this one's database
 * @throws StartFailure or StoreError
 */
export async function openLibraryNode(
  options: WorkerOptions,
  earlier: Session | null,
  onLost: () => void
): Promise<LibraryNode> {
  const offered = options.key === null ? createIdentity(options.name) : identityInKeyFile(options.key)
  const room = earlier?.room ?? (await findRoom(options))
  const { networkId, genesis, relays } = room
  const identity = earlier?.identity ?? (await chooseIdentity(options, networkId, offered))
  const slotRequest = { agentId: agentIdText(identity), own: options.slotName, onLost }
  // A slot is one of the site's databases, which a tab holds alone. Without storage, the node runs in memory.
  const storage = await unlessDenied(openSlot(networkId, slotRequest))
  const { store, slot } = storage ?? { store: new MemoryStore(), slot: null }
  try {
    // A damaged chain is fetched again, which needs nothing of the user.
    const chain = await loadChain(store, () => undefined, 'all')
    const checkpoint = room.checkpoint && (await startingCheckpoint(store, networkId, room.checkpoint))
    if (checkpoint?.ok === false) throw new StartFailure(checkpoint.code, checkpoint.message)
    // This key gives the tab its peer id. It signs nothing on the chain.
    const secretKey = crypto.getRandomValues(new Uint8Array(32))
    const node = await LightRuntime.open(
      {
        store,
        network: await createFollowerNetwork({ secretKey, networkId, relays }),
        identity,
        genesis,
        serverProbe: createServerProbe(relays, networkId),
        checkpoint: checkpoint?.value,
        clock: systemClock,
        ...createNodeVerifier(await createWebCryptoFastVerifier(crypto.subtle), null),
        version: __APP_VERSION__
      },
      chain
    )
    const source = slot === null ? node : withSiteStorage(node)
    const stop = (): Promise<void> => node.stop().then(() => slot?.release())
    return { node: source, session: { room, identity, slotName: slot?.name ?? null }, stop }
  } catch (error) {
    await store.close()
    await slot?.release()
    throw error
  }
}

/** A key from the program is never stored. A generated one becomes the site's key, unless the site has one already. */
async function chooseIdentity(options: WorkerOptions, networkId: string, offered: Identity): Promise<Identity> {
  if (options.key !== null) return offered
  const setting = `key/${networkId}/${options.data}`
  const hadKey = options.roomWithKey === networkId
  const siteIdentity = await unlessDenied(
    updateLibrarySetting<Identity | undefined>(setting, stored => stored ?? (hadKey ? undefined : offered))
  )
  if (siteIdentity === undefined) throw new StartFailure('bad-data', LOST_KEY)
  return siteIdentity ?? offered
}

async function findRoom(options: WorkerOptions): Promise<PinnedRoom> {
  try {
    return await findPinnedRoom(options, __APP_VERSION__)
  } catch (error) {
    if (!(error instanceof JoinError)) throw error
    if (error.code !== 'server-unreachable') throw new StartFailure(error.code, error.message)
    const rule = likelyBrowserRule(origin, [options.join].flat().map(parseServerAddress))
    throw new StartFailure(error.code, `${error.message} ${rule}`)
  }
}

/** Wraps a node so that `readChannel` and `journalled` use what all tabs of the site have stored. */
function withSiteStorage(node: LightRuntime): LightNodeSource {
  const { networkId, agentId } = node
  const calls = Object.fromEntries(LIGHT_NODE_CALLS.map(name => [name, node[name].bind(node)]))
  return {
    ...(calls as unknown as LightNodeCalls),
    status: () => node.status(),
    transactions: () => node.transactions(),
    subscribe: listener => node.subscribe(listener),
    unsubscribe: id => node.unsubscribe(id),
    readChannel: withChannelCache(networkId, node.readChannel.bind(node)),
    journalled: async () => ({ ok: true, value: await readSlotJournals(networkId, agentId) })
  }
}

function identityInKeyFile(text: string): Identity {
  const file = readKeyFile(text)
  if (!file.ok) throw new StartFailure(file.code, file.detail)
  return file.value.identity
}

async function openSlot(networkId: string, request: SlotRequest): Promise<{ store: NodeStore; slot: HeldSlot }> {
  const slot = await takeSlot(networkId, request)
  try {
    return { store: await openIdbStore(networkId, slot.slot, NO_EXTERNAL_FILES, request.agentId), slot }
  } catch (error) {
    await slot.release()
    throw error
  }
}

/**
 * Resolves to null if the browser blocks storage for this site. Any other failure is thrown, because a
 * stored key may exist and a new one must not take its place.
 */
function unlessDenied<T>(work: Promise<T>): Promise<T | null> {
  return work.catch((error: unknown) => (isDenied(error) ? null : Promise.reject(error as Error)))
}
