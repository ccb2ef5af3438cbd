/** Text for protecting a key with a passphrase, used by the Node screen and the unlock panel. */
import type { KeyProtection } from '#shared/api'
import { isolate } from '#core/text/direction'

export const keyLockText = {
  field: 'Key on this device',
  state: {
    open: 'Not encrypted',
    passphrase: 'Encrypted with a passphrase, which you enter at each start',
    memory: 'Only in memory, until this tab is reloaded or closed'
  } satisfies Record<KeyProtection, string>,
  protect: 'Add a passphrase',
  change: 'Change passphrase',
  title: { protect: 'Protect your key with a passphrase', change: 'Change your key’s passphrase' },
  why: 'With a passphrase, a person who copies this browser’s files or borrows this device later cannot act as your agent. While the node runs, the key is unencrypted in memory.',
  lost: 'A forgotten passphrase cannot be recovered. Key files that you save from now on need it too, while those that you saved earlier stay as they are.',
  residue:
    'Browsers do not overwrite old data immediately, so an older, possibly unencrypted copy of your key may remain on the disk for a while.',
  current: 'Current passphrase',
  next: 'New passphrase',
  note: 'Use at least 8 characters. Several words are safer.',
  again: 'Repeat the passphrase',
  differs: 'The passphrases do not match.',
  save: 'Set the passphrase',
  saving: 'Encrypting the key…',
  open: 'Remove the passphrase',
  done: {
    open: 'Your key is no longer encrypted.',
    passphrase: 'Your key is now encrypted with the passphrase.',
    memory: ''
  } satisfies Record<KeyProtection, string>,
  unlockTitle: (name: string) => `${isolate(name)} is locked`,
  unlockText: (name: string) => `${isolate(name)}’s key is encrypted. Enter its passphrase to start the node.`,
  passphrase: 'Passphrase',
  unlock: 'Unlock and join',
  notNow: 'Only watch',
  elsewhereTitle: 'This key is running somewhere else',
  watching: 'You are only watching, without your agent.',
  stopWatching: 'Use my key',
  forgot: 'I forgot the passphrase',
  forgetTitle: (name: string) => `Erase ${isolate(name)}?`,
  forgetText: (name: string) =>
    `${isolate(name)}’s key cannot be decrypted without its passphrase. You can erase the key and this tab’s copy of the chain, and start as a new agent. The chain is then downloaded again from peers.`,
  forgetKey:
    'If you have a key file that you can open, you can erase the locked key here and then import that file to get the same agent back.',
  forget: (name: string) => `Erase ${isolate(name)} and start again`
}
