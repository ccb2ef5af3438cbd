/** Makes and manages a server's rooms through its API, for specs whose subject is what happens in them. */
import { randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { RunningServer } from './server.ts'

export interface HostedRoom {
  name: string
  title: string
  secret: string
  /** With its closing slash. */
  url: string
}

async function post<Reply>(url: string, secret: string, call: object): Promise<Reply> {
  const headers = { 'x-requested-with': 'quorumble', ...(secret && { 'x-quorumble-credential': secret }) }
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(call), headers })
  if (!response.ok) throw new Error(`${url} answered ${response.status}: ${await response.text()}`)
  return (await response.json()) as Reply
}

const operatorSecretOf = async (server: RunningServer): Promise<string> =>
  (await readFile(join(server.dataDir, 'operator'), 'utf8')).trim()

export const askAsOperator = async <Reply>(server: RunningServer, call: object): Promise<Reply> =>
  post<Reply>(`${server.url}/api/rooms`, await operatorSecretOf(server), call)

export const askAsOwner = (room: HostedRoom, call: object): Promise<unknown> =>
  post(`${room.url}api/room`, room.secret, call)

export async function hostRoom(
  server: RunningServer,
  title: string,
  by: 'operator' | 'visitor' = 'operator'
): Promise<HostedRoom> {
  const call = { kind: 'make', settings: { title, blockIntervalMs: 2000 }, requestId: randomUUID() }
  const secret = by === 'operator' ? await operatorSecretOf(server) : ''
  const made = await post<Omit<HostedRoom, 'url'>>(`${server.url}/api/rooms`, secret, call)
  return { ...made, url: `${server.url}/r/${made.name}/` }
}

/** Opens the room's class, as the first visit to the teacher's screen does, and returns its code and its link's secret. */
export async function invitationOf({ secret, url }: Pick<HostedRoom, 'secret' | 'url'>) {
  type Reply = { invitation: { code: string; secret: string } }
  return (await post<Reply>(`${url}api/class`, '', { teacher: secret })).invitation
}
