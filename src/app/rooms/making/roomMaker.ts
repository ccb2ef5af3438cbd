/** Finds out on whose authority this browser can make a room, and on which terms. */
import type { ApiResult } from '#shared/apiResult'
import type { RoomSettings } from '#shared/rooms/roomSettings'
import type { MadeRoom, RoomTerms } from '#shared/rooms/roomsApi'
import { askAsOwner, askRoomInfo, askServer } from '#app/session/roomsClient'
import { dropSecret, heldSecret, holdSecret } from '../heldSecrets.ts'
import { isWrongSecret } from '../wrongSecret.ts'

export interface RoomMaker {
  role: 'operator' | 'link' | 'visitor' | 'owner'
  terms: RoomTerms
  make(settings: RoomSettings, requestId: string): Promise<ApiResult<MadeRoom>>
}

export interface Permission {
  /** Null if this browser may not make a room. */
  maker: RoomMaker | null
  /** Whether the browser holds a maker's link that the server no longer accepts. */
  hasRevokedLink: boolean
}

/** A link that the user has just opened comes first, and the tight limits of a visitor come last. */
const SECRETS_TO_TRY = ['offeredLink', 'operator', 'link'] as const

export async function askPermission(server: URL): Promise<ApiResult<Permission>> {
  const permission: Permission = { maker: null, hasRevokedLink: false }
  for (const kind of SECRETS_TO_TRY) {
    const secret = heldSecret(kind, server)
    if (secret === '') continue
    const maker = await askAsMaker(server, kind === 'operator' ? kind : 'link', secret)
    if (maker.ok) {
      if (kind === 'offeredLink' && holdSecret('link', server, secret)) dropSecret(kind, server)
      // A broken link does not matter to someone who has a good one.
      if (kind === 'link') dropSecret('offeredLink', server)
      return { ok: true, value: { maker: maker.value, hasRevokedLink: permission.hasRevokedLink && kind !== 'link' } }
    }
    if (!isWrongSecret(maker)) return maker
    permission.hasRevokedLink ||= kind !== 'operator'
  }

  const info = await askRoomInfo(server)
  if (!info.ok) return info
  if (!info.value.visitorsMakeRooms) return { ok: true, value: permission }
  const visitor = await askAsMaker(server, 'visitor', '')
  return visitor.ok ? { ok: true, value: { ...permission, maker: visitor.value } } : visitor
}

/** Asks whether the owner of this room may start another one with its questions. */
export async function askPermissionToCopy(room: URL, server: URL): Promise<ApiResult<Permission>> {
  const permission: Permission = { maker: null, hasRevokedLink: false }
  const secret = heldSecret('owner', room)
  if (secret === '') return { ok: true, value: permission }

  const link = heldSecret('link', server)
  const terms = await askAsOwner(room, secret, { kind: 'terms', link })
  if (!terms.ok) return terms
  const make: RoomMaker['make'] = (settings, requestId) =>
    askAsOwner(room, secret, { kind: 'copy', settings, requestId, link })
  return { ok: true, value: { ...permission, maker: { role: 'owner', terms: terms.value, make } } }
}

/** Forgets the link that was tried first, so that opening a broken link does not cost the user a good one. */
export function forgetMakerLink(server: URL): void {
  const offered = heldSecret('offeredLink', server)
  if (offered === '' || offered === heldSecret('link', server)) dropSecret('link', server)
  dropSecret('offeredLink', server)
}

async function askAsMaker(server: URL, role: RoomMaker['role'], secret: string): Promise<ApiResult<RoomMaker>> {
  const terms = await askServer(server, secret, { kind: 'terms' })
  if (!terms.ok) return terms
  const make: RoomMaker['make'] = (settings, requestId) =>
    askServer(server, secret, { kind: 'make', settings, requestId })
  return { ok: true, value: { role, terms: terms.value, make } }
}
