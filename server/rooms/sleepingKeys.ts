/** Applies the server's passphrase, or `--open-key`, to the keys of the other rooms without waking them. */
import { plural } from '#core/text/quantities'
import { addEncryptedMark, hasEncryptedMark } from '../data/encryptedMark.ts'
import { openServerKey } from '../data/serverKey.ts'
import { accessToRoom } from './storeAccess.ts'
import { RefusalError } from './refusal.ts'
import { readEach } from './roomFacts.ts'
import type { Rooms } from './rooms.ts'
import type { RoomSlot } from './roomSlot.ts'

/** It never rejects, and ends early if the server stops. A room that fails is reported, and tried again at the next start. */
export async function applyPassphraseToRooms(rooms: Rooms): Promise<void> {
  const { options, report } = rooms.parts
  const { openKey, passphrase } = options
  if (passphrase === null) return
  const failure = openKey ? 'The room’s key may still need the passphrase.' : 'The room’s key cannot be encrypted.'
  let changed = 0

  async function apply(slot: RoomSlot): Promise<void> {
    if (!openKey && (await hasEncryptedMark(slot.folder))) return
    await accessToRoom(slot)(async store => {
      // One line for all rooms replaces the line for each.
      await openServerKey(store, { ...options, dataDirectory: slot.folder }, { ...slot.report, info: () => changed++ })
      if (!openKey) await addEncryptedMark(slot.folder)
    })
  }

  const others = rooms.all.slice(1)
  if (openKey && others.length > 0) report.info(`Removing the passphrase from ${plural(others.length, 'other room')}…`)
  await readEach(others, slot =>
    apply(slot).catch((error: unknown) => {
      if (!(error instanceof RefusalError)) slot.report.warn(`${failure} ${(error as Error).message}`)
    })
  )
  if (changed > 0)
    report.info(`The key is now ${openKey ? 'stored unencrypted' : 'encrypted'} in ${plural(changed, 'other room')}.`)
}
