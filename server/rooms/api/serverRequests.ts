/** Carries out the requests that concern the whole server: those of visitors, of makers and of the operator. */
import * as v from 'valibot'
import type { Continuation, MakerLink, ServerListing } from '#shared/rooms/roomsApi'
import { freeBytes } from '#platform/server/diskSpace'
import { teacherSecretIn } from '../../classroom/teacherSecret.ts'
import { proofOfRun } from '../../data/listening.ts'
import { isSameSecret } from '../../data/secretFile.ts'
import { BackupCall, executeBackupCall, isBackupCall } from './backupRequests.ts'
import { MAX_MAKER_LINKS } from '../limits.ts'
import { done, notHere, refusal, UNKNOWN_ROOM } from '../refusal.ts'
import type { Outcome } from '../refusal.ts'
import { listingOf, readEach } from '../roomFacts.ts'
import type { RoomSlot } from '../roomSlot.ts'
import { metricsTokenOf } from '../stored/operatorSecret.ts'
import type { Maker } from '../stored/roomRecord.ts'
import type { Management } from './management.ts'
import { checkTitle, NOT_OPERATOR, OrderId, Settings } from './requests.ts'
import type { Caller } from './requests.ts'

const RoomName = v.nullable(v.string())

const OperatorCall = v.variant('kind', [
  BackupCall,
  v.object({ kind: v.literal('list') }),
  v.object({ kind: v.literal('replace-owner-link'), name: RoomName }),
  v.object({ kind: v.literal('download'), name: RoomName, passphrase: v.optional(v.string()) }),
  v.object({ kind: v.literal('delete'), name: v.string() }),
  v.object({ kind: v.literal('continue'), name: RoomName, how: v.picklist(['restart', 'new-chain']) }),
  v.object({ kind: v.literal('add-maker-link'), label: v.string() }),
  v.object({ kind: v.literal('revoke-maker-link'), id: v.string() })
])

export const ServerCall = v.variant('kind', [
  v.object({ kind: v.literal('find'), code: v.string() }),
  v.object({ kind: v.literal('identify'), challenge: v.string() }),
  v.object({ kind: v.literal('terms') }),
  v.object({ kind: v.literal('make'), settings: Settings, requestId: OrderId }),
  OperatorCall
])

const NO_LINK = notHere(
  403,
  'may-not-make-rooms',
  'This server makes rooms only for those who have a link from its operator. Ask for one.'
)
const UNKNOWN_LINK = notHere(
  403,
  'unknown-link',
  'This link does not make rooms. It may have been revoked or copied only in part. Ask the server’s operator for a new one.'
)
const TOO_MANY_LINKS = refusal(
  409,
  'too-many-links',
  `A server can have ${MAX_MAKER_LINKS} links. Revoke one that is no longer needed.`
)
const NOT_HALTED = refusal(409, 'not-paused', 'The room continues by itself, so nothing has been changed.')

export async function executeForServer(
  call: v.InferOutput<typeof ServerCall>,
  caller: Caller,
  management: Management
): Promise<Outcome<unknown>> {
  const { credential, network } = caller
  if (call.kind === 'identify') return done(proofOfRun(management.runSecret, call.challenge))
  if (call.kind === 'find') return management.codes.find(call.code, network)
  if (call.kind !== 'terms' && call.kind !== 'make')
    return isSameSecret(management.operatorSecret, credential) ? executeForOperator(call, management) : NOT_OPERATOR
  const maker = makerWith(credential, management)
  if (!maker.ok) return maker
  if (call.kind === 'terms') return management.maker.termsFor({ maker: maker.value, network })
  return management.make(call, caller, { maker: maker.value })
}

function makerWith(credential: string, { links, operatorSecret, visitorsMakeRooms }: Management): Outcome<Maker> {
  if (credential === '') return visitorsMakeRooms ? done({ kind: 'visitor' }) : NO_LINK
  if (isSameSecret(operatorSecret, credential)) return done({ kind: 'operator' })
  const link = links.withSecret(credential)
  return link === undefined ? UNKNOWN_LINK : done({ kind: 'link', id: link.id, label: link.label })
}

async function executeForOperator(
  call: v.InferOutput<typeof OperatorCall>,
  management: Management
): Promise<Outcome<unknown>> {
  const { links, rooms } = management
  if (isBackupCall(call)) return executeBackupCall(call, management)
  if (call.kind === 'list') return done(await listServer(management))
  if (call.kind === 'revoke-maker-link') return links.revoke(call.id).then(done)
  if (call.kind === 'add-maker-link') return addLink(call.label, management)
  const slot = rooms.find(call.name)
  if (slot === null) return UNKNOWN_ROOM
  switch (call.kind) {
    case 'replace-owner-link':
      // An open room has derived its cookies and its projector's key from the old secret.
      return slot.whileClosed(async () => {
        const secret = await teacherSecretIn(slot.folder).replace()
        slot.report.info('The owner’s link is replaced by the operator.')
        return { secret }
      })
    case 'download':
      return management.downloads.offerToOperator(slot, call.passphrase)
    case 'delete':
      return management.delete(slot, 'the operator')
    case 'continue':
      return continueRoom(slot, call.how)
  }
}

async function listServer({ links, operatorSecret, rooms, visitorsMakeRooms }: Management): Promise<ServerListing> {
  await rooms.scan()
  const slots = rooms.all
  const byLink = Map.groupBy(slots, ({ record: { madeBy } }) => (madeBy.kind === 'link' ? madeBy.id : null))
  return {
    rooms: await readEach(slots, listingOf),
    makerLinks: links.all.map(link => ({ ...link, rooms: byLink.get(link.id)?.length ?? 0 })),
    visitorsMakeRooms,
    freeBytes: freeBytes(rooms.main.folder),
    metricsToken: metricsTokenOf(operatorSecret)
  }
}

async function addLink(typed: string, { links }: Management): Promise<Outcome<MakerLink>> {
  const label = checkTitle(typed, 'label')
  if (!label.ok) return label
  if (links.all.length >= MAX_MAKER_LINKS) return TOO_MANY_LINKS
  return done({ ...(await links.add(label.value)), rooms: 0 })
}

async function continueRoom(slot: RoomSlot, how: Continuation): Promise<Outcome<null>> {
  const used = await slot.use(async room => {
    // The operator's screen may be out of date, and either choice harms a room that works.
    if (slot.activity.halt === null) return NOT_HALTED
    const problem = await room.continueWith(how)
    return problem === null ? done(null) : refusal(409, 'room-unchanged', problem)
  })
  return used.ok ? used.value : used
}
