/**
 * Chooses the network that a tab joins: the one named by a link or by the server, or else this
 * origin's own network, which the first tab creates.
 */
import type { StartOptions } from '#shared/api'
import type { Limitation } from '#shared/views/diagnostics'
import { fromHex, toHex } from '#core/encoding/bytes'
import { decodeGenesis } from '#core/chain/genesis'
import { networkIdOf } from '#core/crypto/signing'
import { knownNetworks } from '#platform/browser/originDb'
import { refuseNewerGenesis, refuseNewerRules } from './newerRoom.ts'
import type { ChosenNetwork } from './originNetwork.ts'
import { openOriginNetwork } from './originNetwork.ts'
import type { StorageWait } from '../storage/storageWait.ts'
import { trialNetwork } from '../testnetGenesis.ts'

/** @throws StartFailure if this page is too old for the network */
export async function chooseNetwork(
  options: StartOptions,
  limitations: Limitation[],
  wait: StorageWait
): Promise<ChosenNetwork> {
  if (options.trial !== undefined) return trialNetwork(options.trial)
  refuseNewerRules(options.rules)
  const givenGenesis = options.genesis === null ? null : fromHex(options.genesis)
  if (givenGenesis !== null) refuseNewerGenesis(givenGenesis)
  const decoded = givenGenesis === null ? null : decodeGenesis(givenGenesis)
  if (givenGenesis !== null && decoded?.ok) {
    const networkId = toHex(networkIdOf(decoded.value))
    if (options.networkId === null || options.networkId === networkId)
      return { networkId, genesis: givenGenesis, founder: null }
  }
  if (options.networkId !== null) {
    const networks = options.temporary ? [] : await wait.for(knownNetworks()).catch(() => [])
    const known = networks.find(network => network.networkId === options.networkId)
    if (known !== undefined) refuseNewerGenesis(known.genesis)
    return { networkId: options.networkId, genesis: known?.genesis ?? null, founder: null }
  }
  return wait.for(openOriginNetwork(options, limitations))
}
