import { relayAddressAt, serverFolder } from '#shared/serverUrl'
import type { TabNode } from '#app/session/node/tabNode.svelte.js'

/**
 * Connects this tab's node to its server at a new address, where it says goodbye. The server's peer
 * id stays the same, so no other server can pass for it.
 * @returns false if the server does not answer at that address
 */
export async function leaveThrough(tab: TabNode, page: URL): Promise<boolean> {
  const server = tab.server?.relays[0]?.split('/p2p/')[1]
  if (server === undefined) return false
  const relay = `${relayAddressAt(serverFolder(page))}/p2p/${server}`
  return (await tab.ask(api => api.classroom({ leaveThrough: relay }))).ok
}
