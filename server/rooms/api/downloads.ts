/** Hands out rooms' backups against tickets, so that a browser can save one without a lasting secret in its URL. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { pipeline } from 'node:stream/promises'
import { DOWNLOAD_PATH } from '#shared/rooms/roomsApi'
import type { Download } from '#shared/rooms/roomsApi'
import { checkPassphrase } from '#core/crypto/seal'
import type { PassphraseKey } from '#core/crypto/seal'
import { StoreError } from '#node/ports'
import { deriveKey, sealingKey } from '../../data/passphraseKeys.ts'
import { drawSecret } from '../../data/secretFile.ts'
import { INERT_POLICY, SECURITY_HEADERS } from '../../http/responses.ts'
import { StartError } from '../../startError.ts'
import { sendRefusal } from './requests.ts'
import { done, notHere, refusal, RefusalError, UNKNOWN_ROOM } from '../refusal.ts'
import type { Outcome, Refusal } from '../refusal.ts'
import type { Rooms } from '../rooms.ts'
import type { RoomSlot } from '../roomSlot.ts'
import { attachmentOf } from '../backups/attachment.ts'
import { openRoomBackup } from '../backups/roomBackup.ts'
import { accessToRoom } from '../storeAccess.ts'

/** How long a ticket is valid. The page uses it at once. */
const TICKET_MS = 60_000
/** The most downloads of one group that are being prepared, wait or run. Each holds a room's state in memory. */
const MAX_DOWNLOADS = 8
/** The most of those that concern one room, so that one owner cannot take them all. */
const MAX_DOWNLOADS_PER_ROOM = 2

const UNKNOWN_TICKET = notHere(
  404,
  'unknown-download',
  'This download has been used or has expired. Go back, and start it again.'
)
const BUSY = refusal(503, 'busy', 'The server is sending as many backups as it can. Try again when one has finished.')
const UNREADABLE = refusal(
  500,
  'room-damaged',
  'The room’s data cannot be read, so there is no backup. The server’s log gives its operator the cause.'
)

/** Each group has its own allowance, so that visitors cannot keep the others from their backups. */
type Group = 'operator' | 'owners' | 'visitors'

interface Entry {
  slot: RoomSlot
  group: Group
  /** Null while the backup is being prepared, and once it is being sent. */
  waiting: { bytes: AsyncIterable<Uint8Array>; expiry: NodeJS.Timeout } | null
}

export class Downloads {
  readonly #rooms: Rooms
  readonly #byTicket = new Map<string, Entry>()

  constructor(rooms: Rooms) {
    this.#rooms = rooms
  }

  /** The server's passphrase is not the owner's to know, so it never applies. */
  async offerToOwner(slot: RoomSlot, passphrase = ''): Promise<Outcome<Download>> {
    const weakness = passphrase === '' ? null : checkPassphrase(passphrase)
    if (weakness !== null) return refusal(400, weakness.code, weakness.detail)
    const group = slot.record.madeBy.kind === 'visitor' ? 'visitors' : 'owners'
    return this.#offer(slot, group, async () => (passphrase === '' ? null : deriveKey(passphrase)))
  }

  /** @param fallback applies if the server has no passphrase */
  offerToOperator(slot: RoomSlot, fallback?: string): Promise<Outcome<Download>> {
    const passphrase = this.#rooms.parts.options.passphrase ?? fallback
    return this.#offer(slot, 'operator', async () => (passphrase === undefined ? null : sealingKey(passphrase)))
  }

  /** @param ticket any text */
  async send(request: IncomingMessage, response: ServerResponse, ticket: string): Promise<void> {
    const entry = this.#byTicket.get(ticket)
    if (entry?.waiting == null) return sendRefusal(request, response, UNKNOWN_TICKET)
    const { slot, waiting } = entry
    if (this.#rooms.find(slot.name) !== slot) return sendRefusal(request, response, UNKNOWN_ROOM)
    response.writeHead(200, {
      ...SECURITY_HEADERS,
      'content-security-policy': INERT_POLICY,
      'content-type': 'application/octet-stream',
      'content-disposition': attachmentOf(slot.record.title, new Date()),
      'cache-control': 'no-store'
    })
    // A download manager asks for the headers first.
    if (request.method === 'HEAD') return void response.end()
    clearTimeout(waiting.expiry)
    entry.waiting = null
    try {
      // A failure destroys the connection before the last chunk, so the client knows that its file is incomplete.
      await pipeline(waiting.bytes, response)
    } catch (error) {
      // Any other error is the connection's.
      if (error instanceof StartError || error instanceof StoreError) reportFailure(error, slot)
    } finally {
      this.#byTicket.delete(ticket)
    }
  }

  async #offer(slot: RoomSlot, group: Group, key: () => Promise<PassphraseKey | null>): Promise<Outcome<Download>> {
    const ofGroup = [...this.#byTicket.values().filter(entry => entry.group === group)]
    const ofRoom = ofGroup.filter(entry => entry.slot === slot)
    if (ofGroup.length >= MAX_DOWNLOADS || ofRoom.length >= MAX_DOWNLOADS_PER_ROOM) return BUSY
    const ticket = drawSecret()
    const entry: Entry = { slot, group, waiting: null }
    this.#byTicket.set(ticket, entry)
    try {
      const bytes = await openRoomBackup({
        name: slot.name,
        access: accessToRoom(slot),
        stored: { ...this.#rooms.parts.options, dataDirectory: slot.folder },
        passphraseKey: await key()
      })
      entry.waiting = { bytes, expiry: setTimeout(() => this.#byTicket.delete(ticket), TICKET_MS).unref() }
      return done({ path: `${DOWNLOAD_PATH.slice(1)}${ticket}` })
    } catch (error) {
      this.#byTicket.delete(ticket)
      return refusalFor(error, entry)
    }
  }
}

function reportFailure({ message }: Error, slot: RoomSlot): void {
  slot.report.warn(`The room cannot be backed up. ${message}`)
}

/** Logs the cause. It names the server's folders, so only the operator is told it. */
function refusalFor(error: unknown, { group, slot }: Entry): Refusal {
  if (error instanceof RefusalError) return error.refusal
  if (!(error instanceof StartError || error instanceof StoreError)) throw error
  reportFailure(error, slot)
  return group === 'operator' ? { ...UNREADABLE, message: error.message } : UNREADABLE
}
