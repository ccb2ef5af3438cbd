/** The parts of a server that its owners' and its operator's requests use. */
import type { RoomSettings } from '#shared/rooms/roomSettings'
import type { MadeRoom } from '#shared/rooms/roomsApi'
import { drawSecret } from '../../data/secretFile.ts'
import { Downloads } from './downloads.ts'
import { Uploads } from '../backups/upload/uploads.ts'
import { CodeSearch } from '../codeSearch.ts'
import type { Outcome } from '../refusal.ts'
import { RoomMaker } from '../roomMaker.ts'
import type { RoomOrder } from '../roomMaker.ts'
import type { Rooms } from '../rooms.ts'
import type { RoomSlot } from '../roomSlot.ts'
import type { MakerLinks } from '../stored/makerLinks.ts'
import { checkTitle } from './requests.ts'
import type { Caller } from './requests.ts'

export class Management {
  readonly rooms: Rooms
  readonly links: MakerLinks
  readonly operatorSecret: string
  readonly maker: RoomMaker
  readonly codes: CodeSearch
  readonly downloads: Downloads
  readonly uploads: Uploads
  /** With it, the server proves to a command that it runs on the command's data folder. */
  readonly runSecret = drawSecret()

  constructor(rooms: Rooms, links: MakerLinks, operatorSecret: string) {
    this.rooms = rooms
    this.links = links
    this.operatorSecret = operatorSecret
    this.maker = new RoomMaker(rooms)
    this.codes = new CodeSearch(rooms)
    this.downloads = new Downloads(rooms)
    this.uploads = new Uploads(rooms)
  }

  get visitorsMakeRooms(): boolean {
    return this.rooms.parts.options.visitorsMakeRooms
  }

  async make(
    { requestId, settings }: { requestId: string; settings: RoomSettings },
    { credential, network }: Caller,
    order: Pick<RoomOrder, 'maker' | 'questions'>
  ): Promise<Outcome<MadeRoom>> {
    const title = checkTitle(settings.title)
    if (!title.ok) return title
    const key = JSON.stringify([credential || network, requestId])
    return this.maker.make({ ...order, settings: { ...settings, title: title.value }, network, key })
  }

  async delete(slot: RoomSlot, by: 'its owner' | 'the operator'): Promise<Outcome<void>> {
    const outcome = await this.rooms.delete(slot)
    if (outcome.ok) slot.report.info(`The room is deleted by ${by}.`)
    return outcome
  }
}
