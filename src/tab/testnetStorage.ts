/**
 * Creates and erases a browser testnet: a network of its own whose validators are all listed in the
 * genesis. It has no authority, so no recovery replaces the validators that a fault cuts off.
 */
import { CONFLICT_RULES } from '#shared/views/room'
import { FACE_SHAPES, faceOf } from '#shared/social/faces'
import { botName } from '#shared/social/bots'
import { MAX_TESTNET_WORKERS } from '#shared/testnet'
import type { CreatedTestnet, TestnetChoice, TestnetMember } from '#shared/testnet'
import { publicKeyOf } from '#core/crypto/ed25519'
import { networkIdOf } from '#core/crypto/signing'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { Genesis } from '#core/schema'
import { peerIdOfPublicKey } from '#node/peerIds'
import type { Identity } from '#node/ports'
import { watermarkFilePrefix } from '#node/storage/watermarkFileName'
import { removeExternalFiles } from '#platform/browser/externalFiles'
import { databaseExists, deleteDatabase } from '#platform/browser/idbOpen'
import { databaseName } from '#platform/browser/databaseName'
import { reservedSlot } from '#platform/browser/identitySlots'
import { forgetKnownNetwork, rememberNetwork } from '#platform/browser/originDb'
import { createIdentity } from './identity.ts'
import { removePlots } from './plots/openPlots.ts'
import { StartFailure } from './startFailure.ts'
import { openSlotStore } from './storage/openStore.ts'
import { testnetGenesis } from './testnetGenesis.ts'

/**
 * @param name the name of the tab's agent, or null to derive one from its key
 * @throws StoreError, or StartFailure `bad-size`, `bad-config` or `bad-name`
 */
export async function createTestnet(
  { size, rules, hasBots, conflicts }: TestnetChoice,
  name: string | null
): Promise<CreatedTestnet> {
  if (!Number.isInteger(size) || size < 1 || size > MAX_TESTNET_WORKERS + 1)
    throw new StartFailure('bad-size', `A testnet has from 1 to ${MAX_TESTNET_WORKERS + 1} nodes (got ${size}).`)
  if (!CONFLICT_RULES.includes(conflicts))
    throw new StartFailure('bad-config', `Disputes cannot be decided by “${conflicts}”. Choose another rule.`)
  const identities = [createIdentity(name)]
  while (identities.length < size)
    identities.push(hasBots ? createIdentity(botName(identities.length)) : identityUnlike(identities))
  const salt = crypto.getRandomValues(new Uint8Array(32))
  const genesis = testnetGenesis(identities, { rules, conflicts, time: Date.now(), salt })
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

/** Returns an identity whose default name gives it a shape, and so a name, that none of the others has. */
function identityUnlike(others: readonly Identity[]): Identity {
  const shapeOf = ({ name }: Identity): number => faceOf(name) % FACE_SHAPES
  for (;;) {
    const identity = createIdentity(null)
    if (others.every(other => shapeOf(other) !== shapeOf(identity))) return identity
  }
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
