/**
 * Creates and erases a browser testnet: a network of its own whose validators are all listed in the
 * genesis. It has no authority, so no recovery replaces the validators that a fault cuts off.
 */
import { CAST, CHAOS_ROOM, isPracticeNodeName } from '../bridge/practiceNodes'
import { MAX_TESTNET_WORKERS, TESTNET_HEARTBEAT_TTL } from '../bridge/testnet'
import type { CreatedTestnet, TestnetMember } from '../bridge/testnet'
import { createGenesis, LEGACY_PARAMETERS } from '../core/chain/genesis'
import type { NetworkOptions } from '../core/chain/genesis'
import { publicKeyOf } from '../core/crypto/ed25519'
import { networkIdOf } from '../core/crypto/signing'
import { toHex } from '../core/encoding/bytes'
import { encode } from '../core/encoding/codec'
import { chaos } from '../core/families/chaos/rules'
import { Genesis } from '../core/schema'
import { peerIdOfPublicKey } from '../node/peerIds'
import type { Identity } from '../node/ports'
import { watermarkFilePrefix } from '../node/storage/watermarkFileName'
import { removeExternalFiles } from '../platform/browser/externalFiles'
import { databaseExists, deleteDatabase } from '../platform/browser/idbOpen'
import { databaseName } from '../platform/browser/idbStore'
import { reservedSlot } from '../platform/browser/identitySlots'
import { forgetKnownNetwork, rememberNetwork } from '../platform/browser/originDb'
import { createIdentity } from './identity'
import { removePlots } from './plots/openPlots'
import { StartFailure } from './startFailure'
import { openSlotStore } from './storage/openStore'

/**
 * @param size the number of validators, including the one that a tab runs
 * @throws StoreError, or StartFailure `bad-size`
 */
export async function createTestnet(size: number): Promise<CreatedTestnet> {
  if (!Number.isInteger(size) || size < 1 || size > MAX_TESTNET_WORKERS + 1)
    throw new StartFailure('bad-size', `A testnet has from 1 to ${MAX_TESTNET_WORKERS + 1} nodes (got ${size}).`)
  return storeTestnet(distinctIdentities(size), { name: 'Testnet' })
}

/**
 * Creates a testnet in the chaos family, whose worker nodes are the bots.
 * @param name the visitor's name, or null to derive one from the key
 * @throws StoreError, or StartFailure `bad-name`
 */
export function createChaosRoom(name: string | null): Promise<CreatedTestnet> {
  const visitor = createIdentity(name !== null && isPracticeNodeName(name) ? null : name)
  const config = { ...chaos.defaultConfig(0), ...CHAOS_ROOM }
  return storeTestnet([visitor, ...CAST.map(bot => createIdentity(bot.name))], { name: 'Chaos room', config })
}

/** @param identities the validators, of which a tab runs the first */
async function storeTestnet(
  identities: readonly Identity[],
  options: Pick<NetworkOptions, 'name' | 'config'>
): Promise<CreatedTestnet> {
  const genesis = createGenesis({
    ...options,
    time: Date.now(),
    salt: crypto.getRandomValues(new Uint8Array(32)),
    founders: identities.map(({ secretKey, name }) => ({ publicKey: publicKeyOf(secretKey), name })),
    // No checkpoint can restart a chain that runs out of decided validator sets, so look as far
    // ahead as the other rooms without recovery do.
    epochLength: LEGACY_PARAMETERS.epochLength,
    lookahead: LEGACY_PARAMETERS.lookahead,
    heartbeatTtl: TESTNET_HEARTBEAT_TTL,
    // With a higher minimum, the first node would vote alone once few others are left.
    minCommittee: 1
  })
  const networkId = toHex(networkIdOf(genesis))
  try {
    await rememberNetwork(networkId, encode(Genesis, genesis), Date.now())
    await Promise.all(
      identities.map((identity, index) => storeIdentity(networkId, index === 0 ? 0 : reservedSlot(index - 1), identity))
    )
  } catch (error) {
    await eraseTestnet(networkId).catch(() => undefined)
    throw error
  }
  return { networkId, workers: identities.slice(1).map(memberOf) }
}

/**
 * Deletes the keys, chains and files of all the testnet's nodes. Waits for each node to stop.
 * @throws StoreError if a node keeps running
 */
export async function eraseTestnet(networkId: string): Promise<void> {
  for (let slot = 0; slot < reservedSlot(MAX_TESTNET_WORKERS); slot++)
    if (await databaseExists(databaseName(networkId, slot))) await eraseSlot(networkId, slot)
  await removeExternalFiles(watermarkFilePrefix(networkId))
  await forgetKnownNetwork(networkId)
}

/** Default names are derived from the key and can collide, which would make the table ambiguous. */
function distinctIdentities(count: number): Identity[] {
  const byName = new Map<string, Identity>()
  while (byName.size < count) {
    const identity = createIdentity(null)
    byName.set(identity.name, identity)
  }
  return [...byName.values()]
}

function memberOf({ secretKey, name }: Identity): TestnetMember {
  const publicKey = publicKeyOf(secretKey)
  return { name, publicKey: toHex(publicKey), peerId: peerIdOfPublicKey(publicKey) }
}

async function storeIdentity(networkId: string, only: number, identity: Identity): Promise<void> {
  const { store, slot } = await openSlotStore(networkId, { only })
  try {
    await store.identity(() => identity)
  } finally {
    await store.close()
    await slot.release()
  }
}

async function eraseSlot(networkId: string, only: number): Promise<void> {
  const { store, slot } = await openSlotStore(networkId, { only })
  try {
    // A key that cannot be read must not prevent the deletion of its database.
    await store
      .identity(() => createIdentity(null))
      .then(({ secretKey }) => removePlots(publicKeyOf(secretKey)))
      .catch(() => undefined)
    await store.erase().finally(() => store.close())
    await deleteDatabase(slot.name)
  } finally {
    await slot.release()
  }
}
