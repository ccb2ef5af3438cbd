/** Says who made a node's newest final block final. */
import type { Hex } from '#shared/hex'
import type { Status } from '#shared/views/status'
import { finalisedByText as text } from '../../i18n/chain/finalisedBy.ts'

/**
 * @param servers the keys of the peers that are servers
 * @returns null if the node does not know
 */
export function describeFinalisedBy(
  { finalisedBy, finalHeight, role, room }: Pick<Status, 'finalisedBy' | 'finalHeight' | 'role' | 'room'>,
  servers: ReadonlySet<Hex>
): string | null {
  if (!finalisedBy) return null
  const { signers, validators, isAuthorityAlone } = finalisedBy
  const isServer = room.authority !== null && servers.has(room.authority.publicKey)
  const who = isAuthorityAlone ? text.alone(finalHeight, isServer) : text.votes(finalHeight, signers, validators)
  // A full node executes every block, so validators cannot show it a false balance.
  return role === 'light' ? `${who} ${text.lightRelies(isAuthorityAlone || signers === 1)}` : who
}
