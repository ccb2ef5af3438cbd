/** User-facing descriptions of storage problems, each with its effect and remedy. */
import type { Missing } from '../../bridge/views'
import type { StoreError, StoreFinding } from '../ports'

/** Describes a problem that the store has detected since it was opened. */
export function findingText(finding: StoreFinding): Missing {
  switch (finding.code) {
    case 'older-than-mark':
      return {
        what: 'An older database',
        effect: `This key has promised more than its database knows of: it was restored, wiped, or the key came from elsewhere. So that nothing is signed twice, this node abstains up to height ${finding.closedUpTo}.`,
        remedy: 'Nothing to do: above that height it votes again.'
      }
    case 'no-mark':
      return {
        what: 'Second copy of promises',
        effect:
          'This browser offers no private file for a second record of this node’s votes. If its data were restored from an old copy, the node could vote twice.',
        remedy:
          'Do not restore old copies of this browser’s data. Browsers offer private files only on https:// or localhost, and often not in private windows.'
      }
    case 'key-in-use':
      return {
        what: 'This key is in use twice',
        effect:
          'Another tab or server here votes with this key, from a database of its own. Of each height one of the two is silent, so that nothing is signed twice.',
        remedy: 'Stop one of them, or use another key here.'
      }
    case 'database-lost':
      return {
        what: 'Database lost',
        effect: `The browser has thrown away the database of agent ${finding.agentId.slice(0, 12)}…, its key included. This tab is a new agent; the chain comes back from peers.`,
        remedy: 'If you have saved that key, use it again on this screen. Ask the browser to keep this site’s data.'
      }
  }
}

const REMEDIES: Record<StoreError['code'], string> = {
  full: 'Free some disk space, prune, or erase other agents of this site.',
  denied: 'Allow this site to store data.',
  damaged: 'Export the key, then erase this agent: the chain comes back from peers.',
  closed: 'Reload the page.',
  locked: 'Reload the page and give the passphrase.',
  unavailable: 'Reload the page; if that does not help, export the key and erase this agent.'
}

/** Describes the error from the last failed write. */
export const troubleText = ({ code, message }: StoreError): Missing => ({
  what: 'The disk refuses writes',
  effect: `${message} This node abstains from voting until a write succeeds.`,
  remedy: REMEDIES[code]
})
