/**
 * Defines the object stores of a node's IndexedDB database and migrates databases written by older
 * releases.
 */
import type { DBSchema, IDBPDatabase, IDBPTransaction, StoreNames } from 'idb'
import type { VoteRow } from '#core/consensus/voteGuard'
import type { StoredBlock, StoredCertificate, StoredChunk, StoredSnapshot, StoredStateHeader } from '#node/ports'

/**
 * Increment this when the object stores change, and extend `upgrade` to migrate the existing data.
 */
export const SCHEMA_VERSION = 2

export interface Schema extends DBSchema {
  /** Single values keyed by name. They are validated when read. */
  meta: {
    key: 'identity' | 'genesis' | 'final' | 'watermark' | 'promises' | 'writer' | 'journal' | 'voted'
    value: unknown
  }
  /** Keyed by block hash. */
  blocks: { key: string; value: StoredBlock; indexes: { height: number } }
  /** An index from an agent or meme to the blocks that involve it. */
  subjects: {
    key: [string, number, string]
    value: { subject: string; height: number; hash: string }
    indexes: { height: number }
  }
  /**
   * Keyed by kind, height and hash, because the protocol allows several notarised blocks at one
   * height.
   */
  certificates: { key: [string, number, string]; value: StoredCertificate }
  votes: { key: number; value: VoteRow; indexes: { height: number } }
  /** Keyed by height. */
  snapshots: { key: number; value: StoredSnapshot }
  /** Keyed by chunk root. */
  chunks: { key: string; value: StoredChunk }
  /** Roots of chunks that were stored before their snapshot. */
  ahead: { key: string; value: true }
  /** Keyed by height. */
  stateHeaders: { key: number; value: StoredStateHeader; indexes: { epoch: [number, number] } }
}

export const OBJECT_STORES = [
  'meta',
  'blocks',
  'subjects',
  'certificates',
  'votes',
  'snapshots',
  'chunks',
  'ahead',
  'stateHeaders'
] as const satisfies StoreNames<Schema>[]

type Upgrade = IDBPTransaction<Schema, StoreNames<Schema>[], 'versionchange'>

export async function upgrade(db: IDBPDatabase<Schema>, from: number, tx: Upgrade): Promise<void> {
  if (from === 0) {
    db.createObjectStore('meta')
    db.createObjectStore('blocks', { keyPath: 'hash' }).createIndex('height', 'height')
    db.createObjectStore('certificates', { keyPath: ['kind', 'height', 'hash'] })
    db.createObjectStore('votes', { autoIncrement: true }).createIndex('height', 'height')
    db.createObjectStore('snapshots', { keyPath: 'height' })
  }
  db.createObjectStore('subjects', { keyPath: ['subject', 'height', 'hash'] }).createIndex('height', 'height')
  db.createObjectStore('chunks', { keyPath: 'root' })
  db.createObjectStore('ahead')
  db.createObjectStore('stateHeaders', { keyPath: 'height' }).createIndex('epoch', ['epoch', 'height'])
  if (from === 1) await migrateFromVersion1(tx)
}

/**
 * Migrates a version 1 database. That version stored one unchunked snapshot, never pruned, did not
 * count vote records, and did not index blocks by agent or meme. The snapshot is dropped,
 * because the state can be rebuilt from the blocks. Existing blocks are not added to the new index,
 * so they can be found only by height and hash. Each remaining vote counts as one vote record.
 */
async function migrateFromVersion1(tx: Upgrade): Promise<void> {
  await tx.objectStore('snapshots').clear()
  await tx.objectStore('meta').put(await tx.objectStore('votes').count(), 'promises')
  for (let cursor = await tx.objectStore('blocks').openCursor(); cursor; cursor = await cursor.continue())
    await cursor.update({ ...cursor.value, subjects: [] })
}
