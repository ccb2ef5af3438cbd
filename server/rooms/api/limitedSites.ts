/** Makes each request and each new socket wait for its room's turn, and refuses those beyond the room's share. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { DOWNLOAD_PATH, ROOMS_PATH, UPLOAD_PATH } from '#shared/rooms/roomsApi'
import { CORS_HEADERS } from '../../http/cors.ts'
import { askToReconnect, wantsEvents } from '../../http/eventStreams.ts'
import { sendRefusedUpgrade } from '../../http/relayGate.ts'
import { waitAfterLateBody } from '../../http/requestBody.ts'
import type { Site } from '../../http/site.ts'
import type { WorkQueue } from '../../http/workQueue.ts'
import { socketRefusalOf } from '../budget.ts'
import type { Allowance, Budget, Tenant } from '../budget.ts'
import { refusal } from '../refusal.ts'
import type { Share } from '../sharing/pool.ts'
import { sendRefusal } from './requests.ts'

const TOO_MANY_REQUESTS = refusal(
  503,
  'busy',
  'This room has more requests and event streams than the server allows it at once. Try again in a few seconds.'
)

/** The operator and the monitoring must get through while the main room is flooded. */
const SERVER_PATHS = new Set([ROOMS_PATH, UPLOAD_PATH, '/metrics', '/healthz'])
const isServerPath = (path: string): boolean => SERVER_PATHS.has(path) || path.startsWith(DOWNLOAD_PATH)

/** A response or a socket. */
interface Closable {
  readonly destroyed: boolean
  once(event: 'close', listener: () => void): unknown
}

/** Resolves to false if the client has gone first. */
function turnOf(work: WorkQueue, client: Closable): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>()
  const withdraw = work.add(() => resolve(!client.destroyed))
  client.once('close', () => {
    withdraw()
    resolve(false)
  })
  return promise
}

function holdUntilClosed(share: Share, client: Closable): void {
  if (client.destroyed) return
  share.add(1)
  client.once('close', () => share.add(-1))
}

/** Resolves to whether the request is to be answered. A refusal waits too, or refusals would be a flood of their own. */
async function admit(request: IncomingMessage, response: ServerResponse, work: WorkQueue, share?: Share) {
  const isRefused = share?.spare === 0
  if (share !== undefined && !isRefused) holdUntilClosed(share, response)
  waitAfterLateBody(request, () => turnOf(work, response))
  if (!(await turnOf(work, response))) return false
  if (isRefused && wantsEvents(request)) askToReconnect(response, CORS_HEADERS)
  else if (isRefused) sendRefusal(request, response, TOO_MANY_REQUESTS)
  return !isRefused
}

/** @param room null for an address at which there is none */
export function limitedSite(site: Site, room: Tenant | null, budget: Budget): Site {
  const allowance = (): Allowance | null => room && budget.of(room)
  return {
    ...site,
    async answer(request, response, path) {
      const own = room?.name === null && isServerPath(path) ? null : allowance()
      // Through a proxy with HTTP/2, each page asks for dozens of files at once, and breaks if one is refused.
      const share = path.startsWith('/api/') ? own?.requests : undefined
      const isAdmitted = await admit(request, response, own?.work ?? budget.ownWork, share)
      return !isAdmitted || site.answer(request, response, path)
    },
    upgrade(request, socket, head) {
      socket.on('error', () => socket.destroy())
      const own = allowance()
      const refused = own && socketRefusalOf(own)
      if (own !== null && refused === null) holdUntilClosed(own.sockets, socket)
      const withdraw = (own?.work ?? budget.ownWork).add(() => {
        if (refused === null) site.upgrade(request, socket, head)
        else sendRefusedUpgrade(socket, refused.status, refused)
      })
      socket.once('close', withdraw)
    }
  }
}
