/** Text for restoring a room from a backup. */
import { isolate } from '#core/text/direction'

export const restoreRoomText = {
  heading: 'Restore a room',
  about:
    'Upload a room’s backup from this server or another one. The room keeps its address if that is free. To move a room, delete it on the old server before you let it continue here.',
  file: 'Backup file',
  passphrase: 'Passphrase',
  passphraseHint: 'Leave it empty if the backup has none, or has this server’s.',
  start: 'Restore the room',
  cancel: 'Cancel',
  cancelled: 'The restore is cancelled.',
  stages: { uploading: 'Uploading…', restoring: 'Verifying and restoring…' },
  percent: (fraction: number) => `${Math.floor(100 * fraction)} %`,
  done: (title: string) =>
    `“${isolate(title)}” is restored. It signs nothing until you or its owner choose how it continues.`,
  choose: 'Choose how it continues',
  link: 'Owner’s link of the restored room',
  linkHint: 'Send it to the room’s owner now, because this screen shows it only once. Earlier links do not work.'
}
