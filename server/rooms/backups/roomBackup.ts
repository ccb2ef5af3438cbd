/**
 * Makes the backup of a room that may wake, finalise, prune and sleep meanwhile. The store is borrowed for one batch of
 * the history at a time, and never while the backup's reader is awaited.
 */
import type { PassphraseKey } from '#core/crypto/seal'
import type { NodeStore } from '#node/ports'
import { consoleReporter } from '#platform/server/output'
import { readAppsFile } from '../../apps/appsFile.ts'
import { backupBytes, cutBackup, withKeyUnder } from '../../backup/backupCut.ts'
import { readCompanionFiles } from '../../backup/companionFiles.ts'
import { historyPages } from '../../backup/history.ts'
import type { HistorySource } from '../../backup/history.ts'
import { ClassFile } from '../../classroom/classFile.ts'
import { unlockServerKey } from '../../data/serverKey.ts'
import type { KeyOptions } from '../../data/serverKey.ts'
import { StartError } from '../../startError.ts'
import { refusal, RefusalError } from '../refusal.ts'
import { publicKeyIn } from '../storeAccess.ts'
import type { StoreAccess } from '../storeAccess.ts'

/** A batch ends at this size, which bounds what a stalled reader keeps in memory. */
const BATCH_BYTES = 4_000_000
/** It also ends after this long, which bounds the wait of someone who wakes the room. */
const BATCH_MS = 200

const NEW_CHAIN = refusal(409, 'new-chain', 'The room has started a new chain during its backup. Try again.')

export interface BackupOrder {
  /** Null for the main room. */
  name: string | null
  access: StoreAccess
  /** The room's folder, and the passphrase with which its key is stored. */
  stored: KeyOptions
  /** Encrypts the backup. */
  passphraseKey: PassphraseKey | null
}

/**
 * Reads the room's state now, and its history as the result is consumed. The result holds nothing that must be released.
 * @throws StartError or StoreError if the room is damaged, as does the result
 */
export function openRoomBackup(order: BackupOrder): Promise<AsyncIterable<Uint8Array>> {
  const { access, name, stored } = order
  const choice = withKeyUnder(order.passphraseKey)
  return access(async store => {
    refuseDamagedFiles(stored.dataDirectory)
    await unlockServerKey(store, stored)
    const { finalHeight, node, walk } = await cutBackup(store, choice)
    if (walk === null) throw new StartError('This version cannot read the room. Back it up with a newer one.')
    const companions = readCompanionFiles(stored.dataDirectory, name)
    const batches = new HistoryBatches(source => historyPages(source, walk, finalHeight), await publicKeyIn(store))
    // Most rooms fit into one batch, and are then opened only once.
    await batches.readFrom(store)
    return backupBytes(node, companions, choice, batches.pages(access))
  })
}

/** A backup that cannot be restored must not replace one that can. */
function refuseDamagedFiles(folder: string): void {
  const classFile = new ClassFile(folder, consoleReporter)
  classFile.read()
  classFile.readPast()
  readAppsFile(folder)
}

class HistoryBatches {
  readonly #unread: AsyncIterator<Uint8Array>
  readonly #publicKey: string
  readonly #batch: Uint8Array[] = []
  #store!: NodeStore
  #hasEnded = false

  constructor(pagesOf: (source: HistorySource) => AsyncIterator<Uint8Array>, publicKey: string) {
    this.#publicKey = publicKey
    this.#unread = pagesOf({
      history: below => this.#store.history(below),
      stateHeaders: (from, limit) => this.#store.stateHeaders(from, limit)
    })
  }

  async readFrom(store: NodeStore): Promise<void> {
    if ((await publicKeyIn(store)) !== this.#publicKey) throw new RefusalError(NEW_CHAIN)
    this.#store = store
    const deadline = performance.now() + BATCH_MS
    let bytes = 0
    do {
      const page = await this.#unread.next()
      this.#hasEnded = page.done === true
      if (page.done === true) return
      this.#batch.push(page.value)
      bytes += page.value.length
    } while (bytes < BATCH_BYTES && performance.now() < deadline)
  }

  async *pages(access: StoreAccess): AsyncGenerator<Uint8Array> {
    yield* this.#batch.splice(0)
    while (!this.#hasEnded) {
      await access(store => this.readFrom(store))
      yield* this.#batch.splice(0)
    }
  }
}
