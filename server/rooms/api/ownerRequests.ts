/** Carries out what a room's owner asks. None of it wakes the room. */
import * as v from 'valibot'
import { roomPath } from '#shared/rooms/roomAddress'
import type { RoomInfo } from '#shared/rooms/roomsApi'
import { ClassFile } from '../../classroom/classFile.ts'
import { teacherSecretIn } from '../../classroom/teacherSecret.ts'
import { isSameSecret } from '../../data/secretFile.ts'
import { done, refusal } from '../refusal.ts'
import type { Outcome } from '../refusal.ts'
import type { RoomSlot } from '../roomSlot.ts'
import type { Maker } from '../stored/roomRecord.ts'
import type { Management } from './management.ts'
import { checkTitle, OrderId, Settings } from './requests.ts'
import type { Caller } from './requests.ts'

const LinkSecret = v.optional(v.string(), '')

export const OwnerCall = v.variant('kind', [
  v.object({ kind: v.literal('rename'), title: v.string() }),
  v.object({ kind: v.literal('download'), passphrase: v.optional(v.string()) }),
  v.object({ kind: v.literal('delete') }),
  v.object({ kind: v.literal('terms'), link: LinkSecret }),
  v.object({ kind: v.literal('copy'), settings: Settings, requestId: OrderId, link: LinkSecret })
])

const NOT_OWNER = refusal(
  403,
  'not-owner',
  'This link does not own the room. If it has been replaced, ask the server’s operator for the new one.'
)
const MAIN_ROOM = refusal(403, 'main-room', 'This is the server’s main room, which belongs to its operator.')
const NO_MORE_ROOMS = refusal(
  403,
  'may-not-make-rooms',
  'The permission with which this room was made has been withdrawn. Ask the server’s operator for a maker’s link, open it in this browser, and try again.'
)

export function infoOf({ name, record }: RoomSlot, { rooms, visitorsMakeRooms }: Management): RoomInfo {
  return { name, title: record.title, expiresAt: record.expiresAt, hasOtherRooms: rooms.hasOthers, visitorsMakeRooms }
}

export async function executeForOwner(
  call: v.InferOutput<typeof OwnerCall>,
  caller: Caller,
  slot: RoomSlot,
  management: Management
): Promise<Outcome<unknown>> {
  const secret = await teacherSecretIn(slot.folder)
    .stored()
    .catch(() => null)
  if (!isSameSecret(secret, caller.credential)) return NOT_OWNER
  switch (call.kind) {
    case 'rename': {
      const title = checkTitle(call.title)
      const renamed = title.ok ? await slot.rename(title.value) : title
      return renamed.ok ? done(infoOf(slot, management)) : renamed
    }
    case 'download':
      return slot.name === null ? MAIN_ROOM : management.downloads.offerToOwner(slot, call.passphrase)
    case 'delete':
      return slot.name === null ? MAIN_ROOM : management.delete(slot, 'its owner')
    case 'terms':
    case 'copy': {
      const maker = makerOfCopy(slot, call.link, management)
      if (!maker.ok) return maker
      if (call.kind === 'terms') return management.maker.termsFor({ maker: maker.value, network: caller.network })
      return management.make(call, caller, { maker: maker.value, questions: questionsOf(slot) })
    }
  }
}

/** A class stores its questions before it acknowledges them, so the file is current even while the room is awake. */
const questionsOf = ({ folder, report }: RoomSlot) => new ClassFile(folder, report).read()?.prepared

/** Returns on whose authority the owner starts another room. */
function makerOfCopy(slot: RoomSlot, linkSecret: string, { links, visitorsMakeRooms }: Management): Outcome<Maker> {
  const { madeBy } = slot.record
  // A room whose record is damaged has no known maker.
  if (slot.problem !== null) return NO_MORE_ROOMS
  if (madeBy.kind === 'operator') return done({ copyOf: `/${roomPath(slot.name)}`, ...madeBy })
  if (madeBy.kind === 'link' && links.all.some(({ id }) => id === madeBy.id)) return done(madeBy)
  const link = links.withSecret(linkSecret)
  if (link !== undefined) return done({ kind: 'link', id: link.id, label: link.label })
  return madeBy.kind === 'visitor' && visitorsMakeRooms ? done(madeBy) : NO_MORE_ROOMS
}
