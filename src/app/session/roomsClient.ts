/** Sends the page's requests about rooms to its server. */
import type { ApiResult } from '#shared/apiResult'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { ROOM_PATH, ROOMS_PATH, UPLOAD_PATH } from '#shared/rooms/roomsApi'
import type { OwnerCalls, OwnerRequest, RoomInfo, ServerCalls, ServerRequest } from '#shared/rooms/roomsApi'
import { roomsClientText } from '../i18n/rooms/roomsClient.ts'

/** How long a request may take. Making or stopping a room takes a few seconds on a busy server. */
const TIMEOUT_MS = 30_000

/** @param room the room's address, with its closing slash */
export const askRoomInfo = (room: URL): Promise<ApiResult<RoomInfo>> => request(new URL(`.${ROOM_PATH}`, room), {})

export const askAsOwner = <Request extends OwnerRequest>(
  room: URL,
  secret: string,
  call: Request
): Promise<ApiResult<OwnerCalls[Request['kind']]['reply']>> => post(new URL(`.${ROOM_PATH}`, room), secret, call)

/** @param secret the operator's, that of a maker's link, or '' */
export const askServer = <Request extends ServerRequest>(
  server: URL,
  secret: string,
  call: Request
): Promise<ApiResult<ServerCalls[Request['kind']]['reply']>> => post(new URL(`.${ROOMS_PATH}`, server), secret, call)

/** @param secret the operator's */
export const sendUploadPart = (
  server: URL,
  secret: string,
  { id, offset }: { id: string; offset: number },
  body: Blob
): Promise<ApiResult<null>> =>
  request(new URL(`.${UPLOAD_PATH}?id=${id}&offset=${offset}`, server), {
    method: 'POST',
    body,
    headers: { [CREDENTIAL_HEADER]: secret }
  })

function post<Reply>(url: URL, secret: string, call: object): Promise<ApiResult<Reply>> {
  // No page of another origin can send `x-requested-with`.
  const headers = { 'x-requested-with': 'quorumble', ...(secret && { [CREDENTIAL_HEADER]: secret }) }
  return request(url, { method: 'POST', body: JSON.stringify(call), headers })
}

async function request<Reply>(url: URL, init: RequestInit): Promise<ApiResult<Reply>> {
  try {
    const response = await fetch(url, { ...init, signal: AbortSignal.timeout(TIMEOUT_MS) })
    const body: unknown = await response.json()
    if (response.ok) return { ok: true, value: body as Reply }
    const { code, message } = body as Record<string, unknown>
    if (typeof code === 'string' && typeof message === 'string') return { ok: false, code, message }
  } catch {
    // The network is down, or a proxy has answered with its own page.
  }
  return { ok: false, code: 'server-unreachable', message: roomsClientText.unreachable }
}
