/** Names the stored identities. The page uses this too, so it is apart from the store's code. */

/**
 * Hex digits of the network id in a database name. 64 bits are enough to distinguish the networks
 * of one origin.
 */
const NETWORK_ID_DIGITS = 16

/**
 * The maximum number of identities (slots) that a browser stores per room. Each open tab uses one.
 * The limit is more than three times the number of tabs that have been tested together.
 */
export const MAX_SLOTS = 64

/** Returns what the names of all stored identities of a network begin with. */
export const databasePrefix = (networkId: string): string => `quorumble/${networkId.slice(0, NETWORK_ID_DIGITS)}/`

/**
 * Returns the database name of one stored identity: `quorumble/<first 16 hex digits of the network
 * id>/<slot>`. The lock that reserves the identity for a tab has the same name.
 * @param agentId precedes the slot if all slots belong to one agent, as the browser library's do
 */
export function databaseName(networkId: string, slot: number, agentId?: string): string {
  const place = agentId === undefined ? slot : `${agentId}/${slot}`
  return `${databasePrefix(networkId)}${place}`
}
