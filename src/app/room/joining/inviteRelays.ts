/**
 * Chooses the relays for an invitation link. The candidates are the connected relays, the relays
 * that the server listed, and the relays in the link that this tab joined through.
 */
import type { NodeInfoView } from '#shared/views/diagnostics'
import { MAX_ROOM_RELAYS } from '../../session/navigation/routes.ts'

/**
 * @returns at most MAX_ROOM_RELAYS distinct multiaddrs, with connected relays first and failed
 *   relays omitted
 */
export function inviteRelays(
  fromLink: readonly string[],
  fromServer: readonly string[],
  info: NodeInfoView | null
): string[] {
  const failed = new Set(info?.relays.filter(r => r.state === 'failed').map(r => r.address))
  const connected = info?.relays.filter(r => r.state === 'connected').map(r => r.address) ?? []
  return [...new Set([...connected, ...fromServer, ...fromLink])]
    .filter(address => !failed.has(address))
    .slice(0, MAX_ROOM_RELAYS)
}
