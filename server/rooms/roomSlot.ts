/**
 * One room of a server, awake or asleep. A sleeping room is only this object and its folder. Waking, sleeping and
 * whatever needs the closed folder take turns.
 */
import { existsSync } from 'node:fs'
import type { RoomListing } from '#shared/rooms/roomsApi'
import { stopNotice } from '../notices/stopNotice.ts'
import type { Reporter } from '../reporter.ts'
import type { OpenedRoom } from '../room/openRoom.ts'
import { DamageError, StartError } from '../startError.ts'
import type { ROOM_LIMITS, RoomLimits } from './limits.ts'
import { done, refusal, UNKNOWN_ROOM } from './refusal.ts'
import type { Outcome, Refusal } from './refusal.ts'
import { readActivity, writeActivity } from './stored/activity.ts'
import type { Activity } from './stored/activity.ts'
import { defaultRecord, readRoomRecord, writeRoomRecord } from './stored/roomRecord.ts'
import type { RoomRecord } from './stored/roomRecord.ts'

/** How often an awake room is checked within the time after which it sleeps. */
const CHECKS_PER_DELAY = 20
/** How long a room that could not be opened refuses requests before it tries again, so that they cost almost nothing. */
const RETRY_AFTER_MS = 5000

// The cause names the server's folders, so only the operator gets it.
const DAMAGED = refusal(
  503,
  'room-damaged',
  'This room cannot be opened. Ask the server’s operator, whose screen gives the cause.'
)
const STOPPING = refusal(503, 'stopped', 'The server is stopping. Try again in a moment.')

export interface SlotInit {
  /** Null for the main room. */
  name: string | null
  folder: string
  /** Null if the room never sleeps by itself. */
  sleepAfterMs: number | null
  limits: typeof ROOM_LIMITS
  report: Reporter
  /** @param isWaking false only for the main room, at the server's start */
  open: (slot: RoomSlot, isWaking: boolean) => Promise<OpenedRoom>
  /** Resolves to null if the server can have this room awake as well. */
  admit: (slot: RoomSlot) => Promise<Refusal | null>
}

export class RoomSlot {
  readonly name: string | null
  readonly folder: string
  readonly report: Reporter
  /** The host names under which its teacher has opened the class. */
  readonly teacherHosts = new Set<string>()
  readonly #init: SlotInit
  #record: RoomRecord
  #activity: Activity
  #room: OpenedRoom | null = null
  #isOpening = false
  #failure: { problem: string; at: number } | null = null
  /** Set once the room has been deleted, or the server stops. */
  #ended: Refusal | null = null
  #lastTurn: Promise<unknown> = Promise.resolve()
  #users = 0
  /** The last moment of use, by `performance.now()`. */
  #busyAt = 0
  #timer: NodeJS.Timeout | undefined

  constructor(init: SlotInit) {
    this.#init = init
    this.name = init.name
    this.folder = init.folder
    this.report = init.report
    this.#record = defaultRecord(init.name)
    this.#activity = readActivity(init.folder)
    try {
      this.#readRecord()
    } catch (error) {
      this.#fail(error)
    }
  }

  get record(): RoomRecord {
    return this.#record
  }

  get limits(): RoomLimits {
    return this.#init.limits[this.#record.madeBy.kind]
  }

  get hasExpired(): boolean {
    return Date.now() >= (this.#record.expiresAt ?? Infinity)
  }

  /** The room while it is awake. Looking at it does not count as use. */
  get room(): OpenedRoom | null {
    return this.#room
  }

  get isAwakeOrWaking(): boolean {
    return this.#room !== null || this.#isOpening
  }

  /** Why the room could not be opened last time, or null. It is for the operator alone. */
  get problem(): string | null {
    return this.#failure?.problem ?? null
  }

  get usedAt(): number | null {
    return this.#activity.usedAt
  }

  /** How the room is now, or how it was when it stopped. */
  get activity(): Activity {
    const status = this.#room?.node()?.status()
    if (status === undefined) return this.#activity
    const { height, finalHeight } = status
    // A room that has just woken has not yet noticed that it is still paused.
    const isStillPaused = this.#activity.halt === 'paused' && finalHeight === this.#activity.finalHeight
    const halt: RoomListing['halt'] = this.#room!.halt() ?? (isStillPaused ? 'paused' : null)
    return { usedAt: this.#activity.usedAt, height, finalHeight, halt, isAsleep: false }
  }

  /**
   * Opens the main room with the operator's options.
   * @param mayBeDamaged whether the server runs without it
   * @throws StartError
   */
  start(mayBeDamaged: boolean): Promise<void> {
    return this.#inTurn(async () => {
      try {
        await this.#open(false)
      } catch (error) {
        if (!mayBeDamaged || !(error instanceof DamageError)) throw error
        this.#fail(error)
      }
    })
  }

  /** Wakes the room if necessary, and keeps it awake until `work` has ended. */
  async use<T>(work: (room: OpenedRoom) => T | Promise<T>): Promise<Outcome<T>> {
    this.#users++
    try {
      const room = this.#room === null ? await this.#inTurn(() => this.#wake()) : done(this.#room)
      if (!room.ok) return room
      this.#noteUse()
      return done(await work(room.value))
    } finally {
      this.#users--
      this.#busyAt = performance.now()
    }
  }

  /** Runs `work` while the room neither wakes nor stops, and no other such work runs. */
  exclusively<T>(work: (room: OpenedRoom | null) => Promise<T>): Promise<Outcome<T>> {
    return this.#inTurn(async () => this.#absence() ?? done(await work(this.#room)))
  }

  /** Stops the room even if it is in use, and then runs `work`. The next request wakes it again. */
  whileClosed<T>(work: () => Promise<T>): Promise<Outcome<T>> {
    return this.exclusively(async () => {
      await this.#close(true)
      return work()
    })
  }

  rename(title: string): Promise<Outcome<void>> {
    return this.exclusively(async () => {
      // A damaged record must not be replaced by the default one.
      this.#readRecord()
      const record = { ...this.#record, title }
      await writeRoomRecord(this.folder, record)
      this.#record = record
    })
  }

  /** @param remove deletes the folder */
  delete(remove: () => Promise<void>): Promise<Outcome<void>> {
    return this.whileClosed(async () => {
      await remove()
      this.#ended = UNKNOWN_ROOM
    })
  }

  /** Puts the room to sleep if nobody has used it for this long, and resolves to whether it did. */
  sleepIfUnusedFor(ms: number): Promise<boolean> {
    return this.#inTurn(async () => {
      if (this.#room === null) return false
      const isInUse = (await this.#room.isBusy()) || this.#users > 0
      if (isInUse) this.#noteUse()
      if (isInUse || performance.now() - this.#busyAt < ms) return false
      await this.#close(true)
      return true
    })
  }

  stop(): Promise<void> {
    this.#ended ??= STOPPING
    return this.#inTurn(async () => {
      const status = this.#room?.node()?.status()
      const notice = status === undefined ? null : stopNotice(status)
      await this.#close(false)
      if (notice !== null) this.report.info(notice)
    })
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const turn = this.#lastTurn.then(work)
    this.#lastTurn = turn.catch(() => undefined)
    return turn
  }

  /** The operator may have moved the folder to another server. Opening it would then found an empty room. */
  #absence(): Refusal | null {
    return this.#ended ?? (existsSync(this.folder) ? null : UNKNOWN_ROOM)
  }

  async #wake(): Promise<Outcome<OpenedRoom>> {
    if (this.#room !== null) return done(this.#room)
    const absence = this.#absence()
    if (absence !== null) return absence
    if (performance.now() < (this.#failure?.at ?? -Infinity) + RETRY_AFTER_MS) return DAMAGED
    this.#isOpening = true
    try {
      return (await this.#init.admit(this)) ?? done(await this.#open(true))
    } catch (error) {
      this.#fail(error)
      return DAMAGED
    } finally {
      this.#isOpening = false
    }
  }

  async #open(isWaking: boolean): Promise<OpenedRoom> {
    this.#readRecord()
    const room = (this.#room = await this.#init.open(this, isWaking))
    this.#failure = null
    this.#busyAt = performance.now()
    if (isWaking) this.#noteUse()
    await writeActivity(this.folder, (this.#activity = this.activity))
    const { sleepAfterMs } = this.#init
    if (sleepAfterMs !== null) {
      const check = (): void => void this.sleepIfUnusedFor(sleepAfterMs).catch(this.report.fault)
      this.#timer = setInterval(check, sleepAfterMs / CHECKS_PER_DELAY).unref()
    }
    return room
  }

  async #close(isAsleep: boolean): Promise<void> {
    const room = this.#room
    if (room === null) return
    this.#activity = { ...this.activity, isAsleep }
    this.#room = null
    clearInterval(this.#timer)
    await room.close()
    await writeActivity(this.folder, this.#activity)
  }

  #readRecord(): void {
    this.#record = readRoomRecord(this.folder) ?? this.#record
  }

  #noteUse(): void {
    this.#busyAt = performance.now()
    this.#activity = { ...this.#activity, usedAt: Date.now() }
  }

  /** Reports each problem once, however many requests meet it. */
  #fail(error: unknown): void {
    const problem = (error as Error).message
    const isNew = problem !== this.problem
    this.#failure = { problem, at: performance.now() }
    if (!isNew) return
    if (error instanceof StartError) this.report.warn(`The room cannot be opened. ${problem}`)
    else this.report.fault(error, 'The room cannot be opened, because of an internal error:')
  }
}
