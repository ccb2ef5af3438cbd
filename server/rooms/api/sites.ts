/** Routes the requests at a room's address, and wakes the room for those that need its node. */
import { STATUS_CODES } from 'node:http'
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import type { Registry } from '@prometheus-io/client'
import { DOWNLOAD_PATH, ROOM_PATH, ROOMS_PATH, UPLOAD_PATH } from '#shared/rooms/roomsApi'
import type { RoomInfo } from '#shared/rooms/roomsApi'
import { CORS_HEADERS } from '../../http/cors.ts'
import { askToReconnect, wantsEvents } from '../../http/eventStreams.ts'
import { isRelayPath, sendRejection } from '../../http/relayGate.ts'
import { send, sendJson } from '../../http/responses.ts'
import type { Site } from '../../http/site.ts'
import { receivePart } from './backupRequests.ts'
import { UNKNOWN_ROOM } from '../refusal.ts'
import type { Refusal } from '../refusal.ts'
import type { RoomSlot } from '../roomSlot.ts'
import type { Management } from './management.ts'
import { sendHealthOfClosed, sendMetrics } from './monitoring.ts'
import { executeForOwner, infoOf, OwnerCall } from './ownerRequests.ts'
import { answerCall, hasNextServer, sendRefusal, statusOf } from './requests.ts'
import { executeForServer, ServerCall } from './serverRequests.ts'

const isApiPath = (path: string): boolean => path === '/api' || path.startsWith('/api/')

/** The server's own routes, and behind them those of the main room. */
export function mainSite(management: Management, ofProcess: Registry): Site {
  const { main } = management.rooms
  const site = siteOf(main, management)
  return {
    ...site,
    async answer(request, response, path) {
      if (path === '/metrics') await sendMetrics(request, response, management, ofProcess)
      else if (path.startsWith(DOWNLOAD_PATH))
        await management.downloads.send(request, response, path.slice(DOWNLOAD_PATH.length))
      else if (path === UPLOAD_PATH && request.method === 'POST') await receivePart(request, response, management)
      else if (path === ROOMS_PATH && request.method === 'POST')
        await answerCall({ request, response, report: main.report }, ServerCall, (call, caller) =>
          executeForServer(call, caller, management)
        )
      else return site.answer(request, response, path)
      return true
    }
  }
}

/** @param name any text */
export function siteNamed(name: string, management: Management): Site {
  const slot = management.rooms.find(name)
  return slot === null ? UNKNOWN_SITE : siteOf(slot, management)
}

function siteOf(slot: RoomSlot, management: Management): Site {
  async function answer(request: IncomingMessage, response: ServerResponse, path: string): Promise<boolean> {
    if (path === '/healthz' && slot.room !== null) return slot.room.answer(request, response, path)
    if (path === '/healthz') sendHealthOfClosed(request, response, slot)
    else if (path === ROOM_PATH && request.method === 'POST')
      await answerCall({ request, response, report: slot.report }, OwnerCall, (call, caller) =>
        executeForOwner(call, caller, slot, management)
      )
    else if (path === ROOM_PATH) sendInfo(request, response, infoOf(slot, management))
    else if (isApiPath(path)) await answerFromRoom(request, response, path)
    else return false
    return true
  }

  async function answerFromRoom(request: IncomingMessage, response: ServerResponse, path: string): Promise<void> {
    const used = await slot.use(room => room.answer(request, response, path))
    if (used.ok) return
    if (used.status === 503 && wantsEvents(request)) askToReconnect(response, CORS_HEADERS)
    else sendRefusal(request, response, used)
  }

  function upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    socket.on('error', () => socket.destroy())
    if (!isRelayPath(request)) return sendRejection(socket, '404 Not Found')
    slot
      // A socket that has closed during the wait would be counted for ever.
      .use(room => socket.destroyed || room.upgrade(request, socket, head))
      .then(used => used.ok || rejectUpgrade(request, socket, used))
      .catch((error: unknown) => {
        socket.destroy()
        slot.report.fault(error)
      })
  }

  return { answer, upgrade, hasClass: () => slot.room?.hasClass() === true }
}

/** A class's code may lead to a room of the next server. */
function sendInfo(request: IncomingMessage, response: ServerResponse, info: RoomInfo): void {
  const hasOtherRooms = info.hasOtherRooms || hasNextServer(request)
  sendJson(request, response, 200, { ...info, hasOtherRooms }, CORS_HEADERS)
}

function rejectUpgrade(request: IncomingMessage, socket: Duplex, refused: Refusal): void {
  const status = statusOf(request, refused)
  sendRejection(socket, `${status} ${STATUS_CODES[status]}`)
}

export const UNKNOWN_SITE: Site = {
  async answer(request, response, path) {
    if (request.headers.accept?.includes('text/html') && !isApiPath(path)) sendUnknownRoomPage(request, response, path)
    else sendRefusal(request, response, UNKNOWN_ROOM)
    return true
  },
  upgrade(request, socket) {
    socket.on('error', () => socket.destroy())
    rejectUpgrade(request, socket, UNKNOWN_ROOM)
  },
  hasClass: () => false
}

/** Its link is relative, because the server may be below a path. */
function sendUnknownRoomPage(request: IncomingMessage, response: ServerResponse, path: string): void {
  const home = '../'.repeat(path.split('/').length)
  const html =
    '<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">' +
    '<meta name="color-scheme" content="light dark"><title>No such room · Quorumble</title>' +
    `<h1>No such room</h1><p>${UNKNOWN_ROOM.message}</p><p><a href="${home}">Go to the front page</a></p></html>`
  const headers = { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' }
  send(request, response, statusOf(request, UNKNOWN_ROOM), headers, html)
}
