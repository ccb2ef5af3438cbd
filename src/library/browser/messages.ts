/** What the browser library's page and its worker say to each other. Every exchange is a call and its reply. */
import type { ApiResult } from '#shared/apiResult'
import type { OwnTransaction } from '#shared/chain/lookups'
import type { Status } from '#shared/views/status'
import type { Update } from '#shared/views/update'
import type { PinnedRoom } from '../discovery/pinnedRoom.ts'
import type { JoinOptions } from '../joinOptions.ts'
import type { LightNodeCalls } from '../nodeSource.ts'

/** The options of `startNode`, with their defaults. */
export interface WorkerOptions extends JoinOptions {
  name: string | null
  data: string
  key: string | null
  /** The database that this tab used before a reload, which holds its verified headers and its journal. */
  slotName: string | null
  /** The room for which the site last used a stored key. It is kept outside IndexedDB, and so reveals a loss there. */
  roomWithKey: string | null
}

/** What a later worker needs to continue as the same node, even while no server responds. */
export interface Session {
  room: PinnedRoom
  identity: { secretKey: Uint8Array; name: string }
  /** Null if the browser blocks storage, so that the node runs in memory. */
  slotName: string | null
}

export interface WorkerCalls extends LightNodeCalls {
  start(options: WorkerOptions, earlier: Session | null): Promise<ApiResult<Session>>
  /** Waits for a subscriber's next update. The first call with an id subscribes. */
  nextUpdate(subscriber: number): Promise<ApiResult<Update>>
  unsubscribe(subscriber: number): Promise<ApiResult<null>>
  stop(): Promise<ApiResult<null>>
}

export interface Call {
  id: number
  method: keyof WorkerCalls
  args: unknown[]
}

/** Lets the page answer the synchronous calls with data that is as new as the reply. */
export interface Snapshot {
  status: Status
  transactions: OwnTransaction[]
}

export type WorkerMessage =
  /** `snapshot` leaves out what has not changed. */
  | { type: 'reply'; id: number; result: ApiResult<unknown>; snapshot: Partial<Snapshot> }
  /** The browser has given this worker's database to another tab, as WebKit may while a page is suspended. */
  | { type: 'slot-lost' }
