/** All rooms of a server. It finds them by name, bounds how many are awake, and deletes those that have expired. */
import { Budget } from './budget.ts'
import { roomLimitsWith } from './limits.ts'
import type { ROOM_LIMITS } from './limits.ts'
import { refusal, UNKNOWN_ROOM } from './refusal.ts'
import type { Outcome, Refusal } from './refusal.ts'
import { openRoomIn, reporterOf } from './roomSetup.ts'
import type { ServerParts } from './roomSetup.ts'
import { RoomSlot } from './roomSlot.ts'
import { RoomFolders } from './stored/roomFolders.ts'

/** How often expired rooms are deleted. They stop answering at the moment of their expiry. */
const EXPIRY_CHECK_MS = 60_000

const TOO_MANY_AWAKE = refusal(
  503,
  'server-busy',
  'The server is running as many rooms as it can. Try again in a few minutes, or tell its operator.'
)

const isVisitors = ({ record }: RoomSlot): boolean => record.madeBy.kind === 'visitor'

export class Rooms {
  readonly parts: ServerParts
  readonly folders: RoomFolders
  readonly main: RoomSlot
  readonly limits: typeof ROOM_LIMITS
  readonly budget = new Budget(() => this.hasOthers)
  readonly #others = new Map<string, RoomSlot>()
  #timer: NodeJS.Timeout | undefined
  #isStopped = false

  /** The caller must have locked the data folder. */
  constructor(parts: ServerParts) {
    const { dataDirectory } = parts.options
    this.parts = parts
    this.limits = roomLimitsWith(parts.options.roomDiskBytes)
    this.folders = new RoomFolders(dataDirectory)
    this.main = this.#slotFor(null, dataDirectory)
  }

  /**
   * Opens the main room. The others stay asleep.
   * @throws StartError if the options do not fit the main room, or if it is damaged and the only one
   */
  async start(): Promise<void> {
    await this.scan()
    await this.main.start(this.#others.size > 0)
    await this.folders.removeUnfinished().catch(this.parts.report.fault)
    this.#timer = setInterval(() => this.#deleteExpired(), EXPIRY_CHECK_MS).unref()
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    clearInterval(this.#timer)
    const outcomes = await Promise.allSettled([this.main, ...this.#others.values()].map(slot => slot.stop()))
    const failed = outcomes.find(outcome => outcome.status === 'rejected')
    if (failed !== undefined) throw failed.reason
  }

  /** The main room and then the others. */
  get all(): RoomSlot[] {
    return [this.main, ...this.#others.values().filter(slot => !slot.hasExpired)]
  }

  get hasOthers(): boolean {
    return this.#others.size > 0
  }

  /** @param name null for the main room, or any text */
  find(name: string | null): RoomSlot | null {
    if (name === null) return this.main
    const known = this.#others.get(name)
    // The operator may move the folder of a sleeping room in or out at any time.
    const exists = known?.isAwakeOrWaking === true || this.folders.has(name)
    if (!exists) this.#others.delete(name)
    if (!exists || (known === undefined && this.#isStopped)) return null
    const slot = this.#others.getOrInsertComputed(name, () => this.#slotFor(name, this.folders.pathOf(name)))
    return slot.hasExpired ? null : slot
  }

  /** Notices the folders that have been moved in or out. */
  async scan(): Promise<void> {
    const names = new Set(await this.folders.names())
    for (const name of names.symmetricDifference(this.#others)) this.find(name)
  }

  async delete(slot: RoomSlot): Promise<Outcome<void>> {
    const { name } = slot
    if (name === null) return UNKNOWN_ROOM
    const outcome = await slot.delete(() => this.folders.remove(name))
    if (outcome.ok || outcome === UNKNOWN_ROOM) this.#others.delete(name)
    return outcome
  }

  #slotFor(name: string | null, folder: string): RoomSlot {
    const { join, record, sleepAfterMs } = this.parts.options
    // Nobody would dial a server that follows another, and a recording has one start.
    const staysAwake = name === null && (join !== null || record !== null)
    return new RoomSlot({
      name,
      folder,
      sleepAfterMs: staysAwake ? null : sleepAfterMs,
      limits: this.limits,
      report: reporterOf(name, this.parts.report),
      open: (slot, isWaking) =>
        this.budget.open(slot, () => openRoomIn(slot, isWaking, this.parts, this.budget.of(slot))),
      admit: slot => this.#admit(slot)
    })
  }

  /** At the limit, a room that nobody is using sleeps early. The main room is outside the limit. */
  async #admit(slot: RoomSlot): Promise<Refusal | null> {
    if (slot === this.main) return null
    const awake = [...this.#others.values().filter(other => other !== slot && other.isAwakeOrWaking)]
    const awakeVisitors = awake.filter(isVisitors)
    const { awakeRooms, awakeVisitorRooms } = this.budget.capacity
    const isOverVisitors = isVisitors(slot) && awakeVisitors.length >= awakeVisitorRooms
    if (!isOverVisitors && awake.length < awakeRooms) return null
    // A room that is still waking could be waiting for this one.
    const candidates = (isOverVisitors ? awakeVisitors : awake).filter(({ room }) => room?.connected() === 0)
    for (const other of candidates.toSorted((a, b) => (a.usedAt ?? 0) - (b.usedAt ?? 0)))
      if (other.room !== null && (await other.sleepIfUnusedFor(0))) return null
    return TOO_MANY_AWAKE
  }

  #deleteExpired(): void {
    for (const slot of this.#others.values().filter(({ hasExpired }) => hasExpired))
      this.delete(slot).then(
        ({ ok }) => ok && slot.report.info('The room has expired, and is deleted.'),
        slot.report.fault
      )
  }
}
