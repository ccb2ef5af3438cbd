/** User-facing descriptions of storage problems, each with its effect and remedy. */
import type { Limitation } from '#bridge/views/diagnostics'
import type { StoreError, StoreFinding } from '../ports'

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
        what: 'This key is in use twice',
        effect:
          'Another tab or server on this device votes with this key from a separate database. To avoid signing twice, only one of the two votes at each height.',
        remedy: 'Stop one of them, or use another key here.'
      }
    case 'database-lost':
      return {
        what: 'Database lost',
        effect: `The browser has deleted the database of agent ${finding.agentId.slice(0, 12)}…, including its key. This tab is now a new agent and downloads the chain from peers.`,
        remedy: 'If you saved that key, import it on this screen. Ask the browser to keep this site’s data.'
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

/** Describes the error from the last failed write. */
export const writeErrorText = ({ code, message }: StoreError): Limitation => ({
  what: 'Storage writes are failing',
  effect: `${message} This node abstains from voting until a write succeeds.`,
  remedy: REMEDIES[code]
})
