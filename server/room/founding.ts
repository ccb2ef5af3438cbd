/** Creates the first chain in a data folder. */
import { getRandomValues } from 'node:crypto'
import { publicKeyOf } from '#core/crypto/ed25519'
import { networkIdOf } from '#core/crypto/signing'
import { decodeGenesis } from '#core/chain/genesis'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { Genesis } from '#core/schema'
import type { Identity, NodeStore } from '#node/ports'
import { addEncryptedMark } from '../data/encryptedMark.ts'
import { openStore } from '../data/openStore.ts'
import { identityFactory, openServerKey } from '../data/serverKey.ts'
import type { Reporter } from '../reporter.ts'
import type { RoomOptions } from '../serverOptions.ts'
import { firstGenesis } from './firstGenesis.ts'

/** Length of the random salt that makes each genesis unique. */
const SALT_BYTES = 32

export async function storeFirstGenesis(
  store: NodeStore,
  identity: Identity,
  options: RoomOptions
): Promise<Uint8Array> {
  const founder = { publicKey: publicKeyOf(identity.secretKey), name: identity.name }
  const bytes = encode(
    Genesis,
    firstGenesis(founder, options, { time: Date.now(), salt: getRandomValues(new Uint8Array(SALT_BYTES)) })
  )
  await store.init(bytes)
  return bytes
}

/**
 * Stores a key and a genesis in an empty folder, without starting a node.
 * @returns the network's id
 */
export async function foundChain(options: RoomOptions, report: Reporter): Promise<string> {
  const store = await openStore(options, report)
  try {
    await openServerKey(store, options, report)
    const genesis = decodeGenesis(await storeFirstGenesis(store, await store.identity(identityFactory({})), options))
    if (!genesis.ok) throw new Error(`A new genesis cannot be decoded: ${genesis.detail}`)
    if ((await store.sealedKey()) !== null) await addEncryptedMark(options.dataDirectory)
    return toHex(networkIdOf(genesis.value))
  } finally {
    await store.close()
  }
}
