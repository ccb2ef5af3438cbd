/** The secrets with which this browser makes and manages rooms, for each address of its origin. */
import { loadJson, originStorage, saveJson } from '../session/browserStorage.ts'
import { repairHash } from '../session/navigation/repairHash.ts'
import { parseRoomsRoute, ROOMS_HREFS, type RoomsView } from './roomsRoutes.ts'

/** Only a maker's link outlives the tab, and only once the server has accepted it. */
const STORAGES = {
  operator: 'sessionStorage',
  owner: 'sessionStorage',
  offeredLink: 'sessionStorage',
  link: 'localStorage'
} as const
export type SecretKind = keyof typeof STORAGES

/** Holds what the browser refuses to store, until the page is left. */
const unstored = new Map<string, string>()

const keyOf = (kind: SecretKind, address: URL): string => `quorumble.rooms.${kind}.${address.pathname}`

/** @returns the secret, or '' */
export function heldSecret(kind: SecretKind, address: URL): string {
  const key = keyOf(kind, address)
  const secret = unstored.get(key) ?? loadJson(originStorage(STORAGES[kind]), key)
  return typeof secret === 'string' ? secret : ''
}

/** @returns whether the browser has stored it */
export function holdSecret(kind: SecretKind, address: URL, secret: string): boolean {
  const isStored = saveJson(originStorage(STORAGES[kind]), keyOf(kind, address), secret)
  if (!isStored) unstored.set(keyOf(kind, address), secret)
  return isStored
}

export function dropSecret(kind: SecretKind, address: URL): void {
  unstored.delete(keyOf(kind, address))
  originStorage(STORAGES[kind])?.removeItem(keyOf(kind, address))
}

const SECRET_OF_VIEW: Partial<Record<RoomsView, SecretKind>> = { new: 'offeredLink', operator: 'operator' }

/** Returns the view that the address names, and moves its secret into the tab, because a screen may be projected. */
export function takeView(server: URL): RoomsView {
  const { secret, view } = parseRoomsRoute(repairHash(location.hash).path)
  const kind = SECRET_OF_VIEW[view]
  if (kind !== undefined && secret !== '') holdSecret(kind, server, secret)
  history.replaceState(history.state, '', ROOMS_HREFS[view])
  return view
}
