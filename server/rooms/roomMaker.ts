/** Makes rooms, within the limits of their maker and of the server. */
import type { OwnQuestion } from '#shared/classroom/classroom'
import type { RoomSettings } from '#shared/rooms/roomSettings'
import type { MadeRoom, RoomTerms } from '#shared/rooms/roomsApi'
import { firstRecordText } from '#classHost/runtime/classRecord'
import { freeBytes } from '#platform/server/diskSpace'
import { teacherSecretIn } from '../classroom/teacherSecret.ts'
import { writeDataFile } from '../data/dataFile.ts'
import { DAY_MS } from '../notices/roughDuration.ts'
import { foundChain } from '../room/founding.ts'
import { MAX_DAILY_ROOMS_PER_ADDRESS, MAX_ROOMS, MIN_FREE_BYTES, ROOM_LIMITS } from './limits.ts'
import { done, notHere, refusal } from './refusal.ts'
import type { Outcome, Refusal } from './refusal.ts'
import type { Rooms } from './rooms.ts'
import { optionsOfRoom, reporterOf } from './roomSetup.ts'
import { drawRoomName } from './stored/roomFolders.ts'
import { writeRoomRecord } from './stored/roomRecord.ts'
import type { Maker, RoomRecord } from './stored/roomRecord.ts'

/** The most rooms that wait to be made, and the most answers that are kept for a repeated request. */
const MAX_PENDING = 64

const SERVER_FULL = notHere(
  507,
  'server-full',
  'This server has no space for another room. Ask its operator to delete old rooms or to free some disk space.'
)
const VISITORS_FULL = notHere(
  507,
  'server-full',
  'This server holds as many visitors’ rooms as it allows. Try again another day, when some have expired.'
)
const MAKER_FULL = refusal(
  409,
  'too-many-rooms',
  `One link can have ${ROOM_LIMITS.link.maxRooms} rooms. Delete one that you no longer need, or ask the operator for another link.`
)
const ADDRESS_FULL = refusal(
  429,
  'too-many-rooms',
  `Visitors on one network can make ${MAX_DAILY_ROOMS_PER_ADDRESS} rooms a day. Use one that you have made, or try again tomorrow.`
)
const BUSY = refusal(503, 'busy', 'The server is making many rooms at the moment. Try again in a few seconds.')

/** Who asks for a room. */
export interface Applicant {
  maker: Maker
  /** The client's address, by which visitors are counted. */
  network: string
}

export interface RoomOrder extends Applicant {
  settings: RoomSettings
  /** Identifies a repeated request. It must be as hard to guess as the secret in its answer. */
  key: string
  questions?: readonly OwnQuestion[] | undefined
}

/** Rooms with the same account count against one limit. */
function accountOf(maker: Maker): string {
  if (maker.kind === 'link') return maker.id
  return (maker.kind === 'operator' && maker.copyOf) || maker.kind
}

/** An owner to whom the operator has given a room may start as many others as a link makes. */
const maxRoomsOf = (maker: Maker): number => ROOM_LIMITS['copyOf' in maker ? 'link' : maker.kind].maxRooms

export class RoomMaker {
  readonly #rooms: Rooms
  readonly #answers = new Map<string, Promise<Outcome<MadeRoom>>>()
  /** The rooms that visitors have made in the last day, including those that they have deleted. */
  #recent: { network: string; at: number }[] = []
  #lastOrder: Promise<unknown> = Promise.resolve()
  #pending = 0

  constructor(rooms: Rooms) {
    this.#rooms = rooms
  }

  /** Returns the limits of the applicant's next room, or why they cannot have one. */
  termsFor(applicant: Applicant): Outcome<RoomTerms> {
    const { maxRooms: _, ...limits } = this.#rooms.limits[applicant.maker.kind]
    const [roomsLeft, whenNone] = this.#allowances(applicant).toSorted(([a], [b]) => a - b)[0]!
    return roomsLeft > 0 ? done({ ...limits, roomsLeft }) : whenNone
  }

  /** Rooms are made one at a time, so that no limit can be overtaken. */
  make(order: RoomOrder): Promise<Outcome<MadeRoom>> {
    const repeated = this.#answers.get(order.key)
    if (repeated !== undefined) return repeated
    if (this.#pending >= MAX_PENDING) return Promise.resolve(BUSY)
    this.#pending++
    const answer = this.#lastOrder.then(() => this.#make(order))
    this.#answers.set(order.key, answer)
    if (this.#answers.size > MAX_PENDING) this.#answers.delete(this.#answers.keys().next().value!)
    this.#lastOrder = answer
      .catch(() => null)
      .then(outcome => {
        this.#pending--
        if (outcome?.ok !== true) this.#answers.delete(order.key)
      })
    return answer
  }

  /** Returns how many more rooms each limit allows, with the refusal for when that is none. */
  #allowances({ maker, network }: Applicant): [number, Refusal][] {
    const { all, parts } = this.#rooms
    const others = all.slice(1)
    const hasSpace = (freeBytes(parts.options.dataDirectory) ?? Infinity) >= MIN_FREE_BYTES
    const ofServer: [number, Refusal] = [hasSpace ? MAX_ROOMS - others.length : 0, SERVER_FULL]
    const left = maxRoomsOf(maker) - others.filter(({ record }) => accountOf(record.madeBy) === accountOf(maker)).length
    if (maker.kind !== 'visitor') return [ofServer, [left, MAKER_FULL]]
    this.#recent = this.#recent.filter(({ at }) => performance.now() - at < DAY_MS)
    const madeToday = this.#recent.filter(made => made.network === network).length
    return [ofServer, [left, VISITORS_FULL], [MAX_DAILY_ROOMS_PER_ADDRESS - madeToday, ADDRESS_FULL]]
  }

  async #make(order: RoomOrder): Promise<Outcome<MadeRoom>> {
    const terms = this.termsFor(order)
    if (!terms.ok) return terms
    const { maker, network, questions = [], settings } = order
    const { lifetimeDays } = terms.value
    const createdAt = Date.now()
    const expiresAt = lifetimeDays === null ? null : createdAt + lifetimeDays * DAY_MS
    const record: RoomRecord = { ...settings, madeBy: maker, createdAt, expiresAt }
    const name = drawRoomName(settings.title)
    const { folders, parts } = this.#rooms
    const report = reporterOf(name, parts.report)
    let secret!: string
    await folders.create(name, async folder => {
      const networkId = await foundChain(optionsOfRoom(parts.options, folder, record), report)
      if (questions.length > 0) await writeDataFile(folder, 'class.json', firstRecordText(networkId, questions))
      secret = await teacherSecretIn(folder).replace()
      await writeRoomRecord(folder, record)
    })
    this.#rooms.find(name)
    if (maker.kind === 'visitor') this.#recent.push({ network, at: performance.now() })
    report.info(`The room is made by ${describe(maker)}.`)
    return done({ name, title: settings.title, secret, expiresAt })
  }
}

function describe(maker: Maker): string {
  if (maker.kind === 'link') return `the link of ${maker.label}`
  if (maker.kind === 'visitor') return 'a visitor'
  return maker.copyOf === undefined ? 'the operator' : `the owner of ${maker.copyOf}`
}
