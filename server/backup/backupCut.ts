/** Reads the part of a backup that must come from one moment. The history below it never changes, so it can follow later. */
import type { BackupVersion } from '#shared/backupLayout'
import { decodeGenesis } from '#core/chain/genesis'
import type { PassphraseKey } from '#core/crypto/seal'
import { networkIdOf } from '#core/crypto/signing'
import type { NodeStore, Stored } from '#node/ports'
import { exportNodeWithChain, MAX_NODE_FILE_BYTES } from '#node/runtime/storage/nodeFile'
import type { KeyChoice } from '#node/runtime/storage/nodeFile'
import { sealRandom } from '../data/passphraseKeys.ts'
import { StartError } from '../startError.ts'
import { framed } from './backupFile.ts'
import { encodeCompanionFiles } from './companionFiles.ts'
import type { CompanionFiles } from './companionFiles.ts'
import { HistoryWalk } from './history.ts'
import { sealFrame } from './sealedFrame.ts'

export interface BackupCut {
  /** A whole node file of version 1. */
  node: Uint8Array
  finalHeight: number
  /** Where the history starts, or null if this version cannot read the genesis. */
  walk: HistoryWalk | null
}

/** @param passphraseKey null to leave the node's key unencrypted */
export const withKeyUnder = (passphraseKey: PassphraseKey | null): KeyChoice =>
  passphraseKey === null ? { kind: 'plain' } : { kind: 'sealed', passphraseKey, random: sealRandom() }

/**
 * A node may be running on the store.
 * @throws StartError if the store is empty or its state is too large
 */
export async function cutBackup(store: NodeStore, choice: KeyChoice): Promise<BackupCut> {
  const exported = await exportNodeWithChain(store, choice)
  if (!exported.ok) throw new StartError(exported.detail)
  const { bytes, stored } = exported.value
  if (bytes.length > MAX_NODE_FILE_BYTES) throw tooLarge("The room's state is")
  return { node: bytes, finalHeight: stored.final.height, walk: walkFromSnapshot(stored) }
}

/**
 * Yields the bytes of a backup. Version 2 has no frame for other files, version 3 a readable one, and version 4 an
 * encrypted one.
 * @throws StartError at once if those files are too large
 */
export function backupBytes(
  node: Uint8Array,
  companions: CompanionFiles,
  choice: KeyChoice,
  history: AsyncIterable<Uint8Array>
): AsyncIterable<Uint8Array> {
  const backup = (version: BackupVersion, ...first: Uint8Array[]) => framed(followedBy(first, history), version)
  if (companions.length === 0) return backup(2, node)
  const isSealed = choice.kind === 'sealed'
  const readable = encodeCompanionFiles(companions)
  const frame = isSealed ? sealFrame(readable, choice.passphraseKey, node) : readable
  if (frame.length > MAX_NODE_FILE_BYTES) throw tooLarge('The applications and the classes are')
  return backup(isSealed ? 4 : 3, node, frame)
}

async function* followedBy(first: Uint8Array[], rest: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield* first
  yield* rest
}

const tooLarge = (subject: string): StartError =>
  new StartError(
    `${subject} larger than the ${MAX_NODE_FILE_BYTES / 1024 / 1024} MiB that an import accepts. Copy the data folder instead.`
  )

function walkFromSnapshot({ blocks, genesis, snapshot }: Stored): HistoryWalk | null {
  const decoded = decodeGenesis(genesis)
  if (!decoded.ok) return null
  const first = blocks.find(({ hash }) => hash === snapshot?.hash)
  return new HistoryWalk(networkIdOf(decoded.value), first)
}
