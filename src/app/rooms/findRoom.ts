/** Leads from a class's code to its room. */
import type { ApiResult } from '#shared/apiResult'
import { roomPath } from '#shared/rooms/roomAddress'
import { askServer } from '../session/roomsClient.ts'
import { pageServer } from './pageAddress.ts'

/** Returns the address of the room whose class has this code. No room sees a code that is not its own. */
export async function findRoom(code: string): Promise<ApiResult<URL>> {
  const server = pageServer()
  const reply = await askServer(server, '', { kind: 'find', code })
  return reply.ok ? { ok: true, value: new URL(`./${roomPath(reply.value.name)}`, server) } : reply
}
