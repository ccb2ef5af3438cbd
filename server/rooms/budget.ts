/** Shares the server's thread, connections, simulated students and disk among its rooms. */
import { socketBudget } from '#platform/server/socketBudget'
import type { StudentAllowance } from '../classroom/simulated/simulatedNodes.ts'
import { WorkQueue } from '../http/workQueue.ts'
import type { Reporter } from '../reporter.ts'
import type { OpenedRoom } from '../room/openRoom.ts'
import { capacityOf } from './capacity.ts'
import type { Capacity } from './capacity.ts'
import { MAX_SIMULATED_NODES, MAX_STUDENT_THREADS, MIN_FREE_BYTES, REQUESTS_PER_DEVICE } from './limits.ts'
import type { RoomLimits } from './limits.ts'
import { refusal } from './refusal.ts'
import type { Refusal } from './refusal.ts'
import { watchDisk } from './sharing/diskWatch.ts'
import { Pool } from './sharing/pool.ts'
import type { Share } from './sharing/pool.ts'
import { WakingLine } from './sharing/wakingLine.ts'
import type { RoomRecord } from './stored/roomRecord.ts'

/** What the budget needs to know of a room. */
export interface Tenant {
  /** Null for the main room. */
  name: string | null
  folder: string
  record: RoomRecord
  limits: RoomLimits
  report: Reporter
}

/** One room's part of the server. */
export interface Allowance {
  limits: RoomLimits
  work: WorkQueue
  sockets: Share
  /** The requests that have not been answered, and the open event streams. */
  requests: Share
  students: StudentAllowance
}

const NO_SOCKETS = refusal(
  503,
  'room-full',
  'The server has no place for another device in this room, because its rooms are busy. This device joins when another leaves.'
)

/** Returns why the room cannot have another socket, or null if it can. */
export function socketRefusalOf({ limits, sockets }: Allowance): Refusal | null {
  if (sockets.spare > 0) return null
  if (!sockets.isAtOwnLimit) return NO_SOCKETS
  return {
    ...NO_SOCKETS,
    message: `This room has its ${limits.maxDevices} devices. This one joins when another leaves.`
  }
}

const isVisitors = ({ record }: Tenant): boolean => record.madeBy.kind === 'visitor'

export class Budget {
  /** The queue of the requests that concern no room, or the whole server. */
  readonly ownWork: WorkQueue
  readonly #descriptors: number
  readonly #hasOtherRooms: () => boolean
  readonly #pools: Record<'sockets' | 'requests' | 'nodes' | 'threads', Pool>
  readonly #allowances = new WeakMap<Tenant, Allowance>()
  readonly #busyVisitors = new Set<WorkQueue>()
  readonly #lines = { visitors: new WakingLine(), others: new WakingLine() }
  /** The rooms that are awake or waking. */
  readonly #awake = new Set<Tenant>()

  constructor(hasOtherRooms: () => boolean, descriptors = socketBudget()) {
    this.#descriptors = descriptors
    this.#hasOtherRooms = hasOtherRooms
    this.ownWork = new WorkQueue(hasOtherRooms)
    const pool = (size: () => number) => new Pool(size, hasOtherRooms)
    this.#pools = {
      sockets: pool(() => this.capacity.sockets),
      requests: pool(() => this.capacity.requests),
      nodes: pool(() => MAX_SIMULATED_NODES),
      threads: pool(() => MAX_STUDENT_THREADS)
    }
  }

  get capacity(): Capacity {
    return capacityOf(this.#descriptors, this.#hasOtherRooms())
  }

  of(room: Tenant): Allowance {
    const known = this.#allowances.get(room)
    // A room's limits change if its damaged record is repaired.
    if (known?.limits === room.limits) return known
    const allowance = this.#allowanceFor(room)
    this.#allowances.set(room, allowance)
    return allowance
  }

  /** Opens a room in its turn, and watches its size until it is closed. */
  async open(tenant: Tenant, open: () => Promise<OpenedRoom>): Promise<OpenedRoom> {
    await using opening = new AsyncDisposableStack()
    this.#awake.add(tenant)
    opening.defer(() => void this.#awake.delete(tenant))
    const ofVisitor = isVisitors(tenant)
    const room = await this.#lines[ofVisitor ? 'visitors' : 'others'].inTurn(open)
    opening.defer(room.close)
    const { folder, limits, name, report } = tenant
    const minFreeBytes = ofVisitor ? MIN_FREE_BYTES : 0
    const limit = { folder, maxBytes: limits.maxBytes, minFreeBytes, isAdjustable: !ofVisitor }
    if (name !== null) opening.use(await watchDisk(room, limit, report))
    const resources = opening.move()
    return { ...room, close: () => resources.disposeAsync() }
  }

  #allowanceFor(room: Tenant): Allowance {
    const { limits } = room
    const { nodes, requests, sockets, threads } = this.#pools
    const ofVisitor = isVisitors(room)
    const isAlone = (): boolean => this.#awake.size === 1 && this.#awake.has(room)
    return {
      limits,
      work: new WorkQueue(() => !isAlone(), ofVisitor ? this.#busyVisitors : undefined),
      sockets: sockets.shareOf(limits.maxDevices, ofVisitor),
      requests: requests.shareOf(REQUESTS_PER_DEVICE * limits.maxDevices, ofVisitor),
      students: {
        max: limits.maxSimulatedStudents,
        // Dismissed students may still be leaving as others join.
        nodes: nodes.shareOf(2 * limits.maxSimulatedStudents, ofVisitor),
        threads: threads.shareOf(Infinity, ofVisitor)
      }
    }
  }
}
