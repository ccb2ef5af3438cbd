/** User-facing descriptions of storage problems, each with its effect and remedy. */
import type { Limitation } from '#shared/views/diagnostics'
import type { StorageStatus } from '#shared/views/status'
import type { StoreError, StoreFinding, StoreUsage } from '../ports.ts'
import { LOW_SPACE_BYTES } from './lowSpace.ts'

/** Describes a problem that the store has detected since it was opened. */
export function findingText(finding: StoreFinding): Limitation {
  switch (finding.code) {
    case 'older-than-mark':
      return {
        what: 'Outdated database',
        effect: `This key has signed votes that its database has no record of, because the database was restored or erased, or the key was imported. To avoid signing twice, this node abstains up to height ${finding.closedUpTo}.`,
        remedy:
          'The node votes again above that height. A room that cannot get there without its vote stays paused until the founder forces a restart.'
      }
    case 'no-mark':
      return {
        what: 'Backup record of votes',
        effect:
          'This browser offers no private file for a second record of this node’s votes. If its data were restored from an old copy, the node could vote twice.',
        remedy:
          'Do not restore old copies of this browser’s data. Browsers offer private files only on https:// or localhost, and often not in private windows.'
      }
    case 'key-in-use':
      return {
        what: 'This key is running somewhere else',
        effect:
          'Another tab or server on this device votes with this key from a separate database. To avoid signing twice, only one of the two votes at each height.',
        remedy: 'Stop one of them, or use another key here.'
      }
  }
}

const REMEDIES: Record<StoreError['code'], string> = {
  full: 'Free some disk space, prune old blocks, or erase other agents on this site.',
  denied: 'Allow this site to store data.',
  damaged: 'Export the key, then erase this agent. The chain will be downloaded again from peers.',
  closed: 'Reload the page.',
  locked: 'Reload the page and enter the passphrase.',
  unavailable: 'Reload the page; if that does not help, export the key and erase this agent.'
}

const ABSTAINS = 'This node abstains from voting until a write succeeds.'
const FREE_SPACE = 'Free some space and leave the node running: it resumes by itself and loses nothing.'

/** Announces that writes have begun to fail. */
export const writeFailureText = ({ code, message }: StoreError, kind: StoreUsage['kind']): string =>
  code === 'full' && kind === 'disk' ? `${message} ${ABSTAINS} ${FREE_SPACE}` : `${message} ${ABSTAINS}`

export const lowSpaceText = (freeBytes: number): string =>
  `The disk that holds this node’s data has only ${Math.floor(freeBytes / 1_000_000)} MB free. Free some space, because the node cannot vote while the disk is full.`

/** Anyone can read a server's status, so its messages name no folder. */
export function storageStatus(
  error: StoreError | null,
  kind: StoreUsage['kind'],
  freeBytes: number | null
): StorageStatus {
  if (error?.code === 'full') {
    const message =
      kind === 'disk'
        ? `The disk that holds this node’s data is full, so the node does not vote. ${FREE_SPACE}`
        : `This browser’s storage is full, so the node does not vote. ${REMEDIES.full}`
    return { state: 'full', freeBytes, message }
  }
  if (error !== null) return { state: 'failing', freeBytes, message: `Storage writes are failing. ${ABSTAINS}` }
  if (freeBytes !== null && freeBytes < LOW_SPACE_BYTES)
    return { state: 'low', freeBytes, message: lowSpaceText(freeBytes) }
  return { state: 'ok', freeBytes, message: 'Storage is working.' }
}

/** Describes the error from the last failed write. */
export const writeErrorText = ({ code, message }: StoreError): Limitation => ({
  what: 'Storage writes are failing',
  effect: `${message} ${ABSTAINS}`,
  remedy: REMEDIES[code]
})
