/** The steps that standalone full and light nodes share: their key, their store and their network. */
import { getRandomValues } from 'node:crypto'
import { join } from 'node:path'
import { passwordHeaders } from '#shared/proxyPassword'
import { defaultName } from '#agent/names'
import { publicKeyOf } from '#core/crypto/ed25519'
import { checkDisplayName } from '#core/text/displayName'
import { abbreviate } from '#core/text/graphemes'
import { badOption } from '#library/failures'
import { importWatermark, readKeyFile } from '#node/storage/keyFile'
import { agentIdText, watermarkFileName, watermarkFilePrefix } from '#node/storage/watermarkFileName'
import type { Identity, Network, NodeStore } from '#node/ports'
import { createTabNetwork } from '#platform/libp2p/tabNode'
import type { TabNodeInit } from '#platform/libp2p/tabNode'
import { MemoryDatabase, MemoryStore } from '#platform/memoryStore'
import { createPrivateFolder } from '#platform/server/gitIgnore'
import { toStoreError } from '#platform/server/levelErrors'
import { openLevelStore } from '#platform/server/levelStore'
import { openSocket } from '#platform/server/openSocket'
import { watermarksInFolder } from '#platform/server/watermarkFiles'
import { startErrorOf } from '../startError.ts'
import { WATERMARKS_FOLDER } from '../data/dataDirectory.ts'
import { refuseLostDatabase } from '../data/lostDatabase.ts'
import type { Room } from '../node/roomDiscovery.ts'

/** @throws StartError if the name is invalid */
export function freshIdentity(name: string | null): Identity {
  const secretKey = getRandomValues(new Uint8Array(32))
  if (name === null) return { secretKey, name: defaultName(publicKeyOf(secretKey)) }
  if (typeof name !== 'string') throw startErrorOf(badOption('name', 'a string', name))
  const checked = checkDisplayName(name)
  if (!checked.ok)
    throw startErrorOf({
      code: checked.code,
      message: `"${abbreviate(name, 64)}" is not a valid name: ${checked.detail}.`
    })
  return { secretKey, name: checked.onChain }
}

export interface StoreChoice {
  /** If null, the store is held in memory. */
  dataDirectory: string | null
  networkId: string
  /** The text of a key file, whose key the store is to hold. */
  key: string | undefined
  /** What to do if the folder holds a key other than `key`. */
  otherKey: 'replace' | 'refuse'
}

/**
 * A key file also gives the height up to which its key has signed, and the node must not sign there
 * again. A store reads that limit only when it opens, so it is reopened after the key is installed.
 * @throws StartError if the key file is invalid or the store cannot be opened
 */
export async function openPeerStore({ dataDirectory, networkId, key, otherKey }: StoreChoice): Promise<NodeStore> {
  const memory = new MemoryDatabase()
  const open = async () =>
    dataDirectory === null ? new MemoryStore(memory) : openOnDisk(dataDirectory, networkId, key !== undefined)
  if (key === undefined) return open()
  const file = readKeyFile(key)
  if (!file.ok) throw startErrorOf({ code: file.code, message: file.detail })
  const { identity, promised: watermark } = file.value
  const store = await open()
  const lookup = { wasEmpty: false }
  const storedIdentity = await store.identity(() => {
    lookup.wasEmpty = true
    return identity
  })
  const isDifferentKey = agentIdText(storedIdentity) !== agentIdText(identity)
  if (!isDifferentKey && !(lookup.wasEmpty && watermark?.promises !== 0)) return store
  if (isDifferentKey && otherKey === 'refuse') {
    await store.close()
    throw startErrorOf({
      code: 'bad-data',
      message: `${dataDirectory} holds the key of another agent, ${storedIdentity.name}. Choose another data folder, or leave out the key file.`
    })
  }
  await store.replaceIdentity(identity, importWatermark(file.value, networkId, 0))
  await store.close()
  return open()
}

/** @param hasKeyFile whether the key is kept elsewhere, so that a new database loses nothing */
async function openOnDisk(dataDirectory: string, networkId: string, hasKeyFile: boolean): Promise<NodeStore> {
  const directory = join(dataDirectory, networkId.slice(0, 16))
  try {
    await createPrivateFolder(dataDirectory)
    if (!hasKeyFile) await refuseLostDatabase(dataDirectory, directory, watermarkFilePrefix(networkId))
    return await openLevelStore(
      directory,
      watermarksInFolder(join(dataDirectory, WATERMARKS_FOLDER), watermarkFileName)
    )
  } catch (error) {
    const { code, message } = toStoreError(error, directory)
    const startAfresh = hasKeyFile
      ? `To fetch the chain again with the same key, move ${directory} elsewhere.`
      : 'To start with a new key, choose another data folder.'
    throw startErrorOf({ code: 'bad-data', message: code === 'damaged' ? `${message} ${startAfresh}` : message })
  }
}

/** Creates a network that connects through the room's relays, as a tab's does. */
export function createPeerNetwork(
  { secretKey }: Identity,
  { networkId, relays }: Pick<Room, 'networkId' | 'relays'>,
  webrtc: TabNodeInit['webrtc'] = null
): Promise<Network> {
  return createTabNetwork({
    secretKey,
    networkId,
    relays,
    webrtc,
    openSocket: url => openSocket(url, passwordHeaders(url)),
    rtc: () => ({ dataPath: 'none', peerConnectionsMade: 0 })
  })
}
