/**
 * Chooses the network that a tab joins: the one named by a link or by the server, or else this
 * origin's own network, which the first tab creates.
 */
import type { StartOptions } from '../bridge/api'
import type { Missing } from '../bridge/views'
import { fromHex, toHex } from '../core/bytes'
import { decodeGenesis } from '../core/genesis'
import { networkIdOf } from '../core/signing'
import { knownNetworks } from '../platform/browser/originDb'
import type { Chosen } from './foundNetwork'
import { foundNetwork } from './foundNetwork'
import type { StorageWait } from './storageWait'

export async function chooseNetwork(options: StartOptions, missing: Missing[], wait: StorageWait): Promise<Chosen> {
  const given = options.genesis === null ? null : fromHex(options.genesis)
  const decoded = given === null ? null : decodeGenesis(given)
  if (given !== null && decoded?.ok) {
    const networkId = toHex(networkIdOf(decoded.value))
    if (options.networkId === null || options.networkId === networkId) return { networkId, genesis: given, founder: null }
  }
  if (options.networkId !== null) {
    const networks = options.temporary ? [] : await wait.for(knownNetworks()).catch(() => [])
    const known = networks.find(network => network.networkId === options.networkId)
    return { networkId: options.networkId, genesis: known?.genesis ?? null, founder: null }
  }
  return wait.for(foundNetwork(options, missing))
}
