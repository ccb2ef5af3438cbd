/** Text for a node's storage and its export files. */
import { byteSize, clockTime } from '../format.ts'
import { plural } from '../en.ts'

export const storageText = {
  kinds: {
    indexeddb: 'Stored in this browser (IndexedDB).',
    memory: 'Stored only in memory, until you reload or close this tab.',
    disk: 'Stored on disk.'
  },
  blocks: (n: number, lowest: number) => `${plural(n, 'block')}, starting at #${lowest}`,
  unknown: 'This browser does not report how much storage is used.',
  used: 'Used by this site',
  usedValue: (used: number, quota: number | null) =>
    quota === null ? byteSize(used) : `${byteSize(used)} of the ${byteSize(quota)} that the browser allows`,
  budget: 'Budget',
  budgetValue: (bytes: number) => `${byteSize(bytes)}; above this, blocks older than the newest snapshot are deleted`,
  noBudget: 'No limit: all blocks are stored',
  bar: (used: number, budget: number) => `${byteSize(used)} of the ${byteSize(budget)} budget used`,
  persistent: 'Persistent',
  persisted: 'Yes: the browser will not delete this data automatically',
  notPersisted:
    'No: the browser may delete this data when the disk is full, when a private window closes, or (in Safari) after a week without a visit. Save your key to keep this agent.',
  persist: 'Request persistent storage',
  persistDenied:
    'The browser denied the request. Browsers usually agree once you have visited this page often or added it to your home screen.',
  persistGranted: 'The browser granted the request and will keep this node’s data.',
  cache: 'State cache',
  cacheValue: (states: number, hits: number, misses: number) =>
    hits + misses === 0
      ? `${plural(states, 'state')}; no lookups yet`
      : `${plural(states, 'state')}; ${hits} of ${hits + misses} lookups were found in the cache`,
  warning: 'Needs attention',
  snapshots: 'Snapshots',
  snapshotsNote:
    'A snapshot is a saved copy of the chain’s state (balances and other data), and your node restarts from the newest one. Data that is unchanged between snapshots is stored only once.',
  noSnapshots: (every: number) => `There are no snapshots yet. The first is taken after ${every} final blocks.`,
  columns: { height: 'Height', root: 'State root', size: 'Size', taken: 'Taken', proof: 'Certificate' },
  taken: clockTime,
  size: (bytes: number, chunks: number) =>
    chunks === 0 ? byteSize(bytes) : `${byteSize(bytes)}, ${plural(chunks, 'chunk')}`,
  certified: 'final, with certificate',
  uncertified: 'certified by a later block',
  prune: 'Delete old blocks',
  pruning: 'Deleting…',
  pruned: (n: number) =>
    n === 0 ? 'There are no blocks older than the newest snapshot to delete.' : `Deleted ${plural(n, 'block')}.`,
  pruneFailed: 'Old blocks could not be deleted',
  exportNode: 'Export node',
  exportTitle: 'Export this node',
  exportNote:
    'The file contains the newest snapshot of the state, all final blocks after it, and the signed votes for those blocks. It leaves out older blocks. A node that imports the file verifies everything in it.',
  withKey: 'Include the key',
  withKeyWarning:
    'Anyone who can read the key in this file can act as your agent. Stop this node before you start another node from the file, because two nodes with the same key can be penalised for signing twice.',
  passphrase: 'Passphrase for the key',
  passphraseNote: 'Use at least 8 characters. Several words are safer.',
  emptyLeavesPlain: 'Without a passphrase, the key is saved unencrypted.',
  emptyKeepsPassphrase: 'If you leave this empty, the key’s own passphrase is used.',
  passphraseAgain: 'Repeat the passphrase',
  passphraseDiffers: 'The passphrases do not match.',
  exportDo: 'Save the file',
  exporting: 'Creating the file…',
  exported: (bytes: number) => `Saved, ${byteSize(bytes)}.`,
  fileName: (name: string, height: number) => `quorumble-${name}-${height}.node`,
  importNode: 'Import a node',
  importTitle: 'Import a node',
  importNote:
    'This imports the chain from an exported file, and the key if the file contains one. Everything is verified first, and nothing changes if a check fails. Blocks before the newest snapshot are left out.',
  importFile: 'The exported file',
  importPassphrase: 'Passphrase, if the key is encrypted',
  importDo: 'Check and import',
  importing: 'Checking roots, blocks and certificates…',
  importTooLarge: (maxBytes: number) =>
    `This file is larger than ${byteSize(maxBytes)}, so it cannot be an exported node.`,
  importGone: 'This file was changed, moved or deleted after you chose it. Choose it again.',
  imported: (height: number, agent: string) => `Imported up to final block #${height}, as agent ${agent}.`,
  importedAuthority:
    'This key runs the room, which may have continued since the file was saved. It does not vote for now, because that could finalise conflicting blocks. If the room pauses and this is its newest copy, press “Force a restart”.',
  importUndone: (message: string) => `Nothing was imported, and your node is unchanged. ${message}`,
  go: 'Continue as this node'
}
