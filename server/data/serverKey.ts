/**
 * Manages the passphrase of the server's key. A start with a passphrase encrypts the key, and every
 * later start then requires that passphrase.
 */
import { getRandomValues, randomInt } from 'node:crypto'
import { checkPassphrase } from '#core/crypto/seal'
import { sealKey, unlockStore } from '#node/storage/keyLock'
import type { Identity, NodeStore } from '#node/ports'
import { PassphraseError, StartError } from '../startError.ts'
import type { RoomOptions } from '../serverOptions.ts'
import type { Reporter } from '../reporter.ts'
import { removeEncryptedMark } from './encryptedMark.ts'
import { openingKey, sealingKey, sealRandom } from './passphraseKeys.ts'

/** The name of the agent of a server that creates a room. */
const SERVER_NAME = 'Lighthouse'
/** The name of any other server, which a number follows. */
const JOINING_SERVER_NAME = 'Harbour'
/** Length of an Ed25519 secret key. */
const SECRET_KEY_BYTES = 32

/** Creates the identity of a server on its first start. */
export const freshServerIdentity = (): Identity => ({
  secretKey: getRandomValues(new Uint8Array(SECRET_KEY_BYTES)),
  name: SERVER_NAME
})

/** Creates the identity of a server in an existing room, whose founder has the usual name. */
export const joiningServerIdentity = (): Identity => ({
  ...freshServerIdentity(),
  name: `${JOINING_SERVER_NAME}-${randomInt(100, 1000)}`
})

/** Returns the function that creates the server's identity if the store has none. */
export const identityFactory = ({ join = null }: Partial<Pick<RoomOptions, 'join'>>): (() => Identity) =>
  join === null ? freshServerIdentity : joiningServerIdentity

export type KeyOptions = Pick<RoomOptions, 'dataDirectory' | 'legacyPassphrases' | 'passphrase'>

/**
 * Unlocks the key without changing how it is stored.
 * @returns whether the key is encrypted
 * @throws StartError if the passphrase is missing or wrong
 */
export async function unlockServerKey(store: NodeStore, options: KeyOptions): Promise<boolean> {
  return (await unlockWithAnyPassphrase(store, options)) !== null
}

/**
 * Tries the passphrase, and then the misread forms of it that earlier releases may have used.
 * @returns the passphrase that unlocked the key, or null if the key is not encrypted
 */
async function unlockWithAnyPassphrase(
  store: NodeStore,
  { dataDirectory, legacyPassphrases = [], passphrase }: KeyOptions
): Promise<string | null> {
  const key = await store.sealedKey()
  if (key === null) return null
  const unlock = async (each: string | null) =>
    unlockStore(store, each === null ? null : await openingKey(each, key.sealed))
  const opened = await unlock(passphrase)
  if (opened.ok) return passphrase
  for (const other of legacyPassphrases) if ((await unlock(other)).ok) return other
  throw new PassphraseError(
    opened.code === 'needs-passphrase'
      ? `${opened.detail} Set QUORUMBLE_PASSPHRASE, or use --data to choose a folder other than ${dataDirectory}.`
      : `${opened.detail} Check QUORUMBLE_PASSPHRASE or QUORUMBLE_PASSPHRASE_FILE.`
  )
}

/**
 * Unlocks the key, then encrypts or decrypts the stored copy as the options require.
 * @throws StartError if the passphrase is missing, wrong or too weak
 */
export async function openServerKey(
  store: NodeStore,
  options: KeyOptions & Pick<RoomOptions, 'openKey'> & Partial<Pick<RoomOptions, 'join'>>,
  report: Reporter
): Promise<void> {
  const currentPassphrase = await unlockWithAnyPassphrase(store, options)
  const { passphrase, openKey } = options
  if (openKey ? currentPassphrase === null : currentPassphrase === passphrase) return
  const weakness = openKey ? null : checkPassphrase(passphrase!)
  if (weakness !== null) throw new StartError(weakness.detail)
  if (openKey) await removeEncryptedMark(options.dataDirectory)
  const passphraseKey = openKey ? null : await sealingKey(passphrase!)
  const protect = (identity: Identity) => passphraseKey && sealKey(identity, passphraseKey, sealRandom())
  // A new key is encrypted before it is stored, so it never reaches the disk in plain text.
  const identity = await store.identity(identityFactory(options), protect)
  if (!openKey && currentPassphrase === null && (await store.sealedKey()) !== null) return
  await store.protectKey(identity, protect(identity))
  report.info(
    openKey
      ? 'The key is now stored unencrypted. Anyone who can read the data folder can act as this agent.'
      : 'The key is now encrypted. The passphrase is required at every start.'
  )
}
