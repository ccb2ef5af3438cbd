/**
 * Opens or creates this origin's own network, which is used when neither a server nor a link names
 * one.
 */
import type { StartOptions } from '#shared/api'
import type { Limitation } from '#shared/views/diagnostics'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { publicKeyOf } from '#core/crypto/ed25519'
import { createGenesis, decodeGenesis, defaultRoomConfig } from '#core/chain/genesis'
import { Genesis } from '#core/schema'
import { networkIdOf } from '#core/crypto/signing'
import { CONFLICT_STRATEGIES } from '#node/base/conflictStrategies'
import type { Identity } from '#node/ports'
import { isDenied } from '#platform/browser/idbErrors'
import { forgetOriginGenesis, originGenesis, pendingFounder } from '#platform/browser/originDb'
import { createIdentity } from '../identity.ts'
import { StartFailure } from '../startFailure.ts'
import { refuseNewerGenesis } from './newerRoom.ts'

export interface ChosenNetwork {
  networkId: string
  /** Null if this browser does not have the genesis yet. */
  genesis: Uint8Array | null
  /**
   * The identity that founded this origin's own network. It becomes the browser's first stored
   * identity if the browser has none yet.
   */
  founder: Identity | null
}

/**
 * Returns the network shared by this origin's tabs, creating it if necessary. If tabs race, a
 * single IndexedDB transaction decides whose genesis is used.
 */
export async function openOriginNetwork(
  options: StartOptions,
  limitations: Limitation[],
  isRetry = false
): Promise<ChosenNetwork> {
  const founder = createIdentity(options.name)
  const create = (): Uint8Array => {
    const founders = [{ publicKey: publicKeyOf(founder.secretKey), name: founder.name }]
    return encode(
      Genesis,
      createGenesis({
        name: 'This browser',
        time: Date.now(),
        salt: crypto.getRandomValues(new Uint8Array(32)),
        founders,
        config: defaultRoomConfig(),
        conflictStrategy: CONFLICT_STRATEGIES[options.conflicts ?? 'majority'],
        authority: publicKeyOf(founder.secretKey)
      })
    )
  }
  // Abort the start on any failure except denied storage. Creating a new network instead would hide
  // the stored network and its agents.
  const stored = options.temporary
    ? null
    : await originGenesis(create, founder).catch((error: unknown) =>
        isDenied(error) ? null : Promise.reject(error as Error)
      )
  if (stored === null) {
    limitations.push({
      what: 'Shared network',
      effect: 'This network is not stored, so other tabs of this browser start networks of their own.',
      remedy: 'Reload once the browser can store data for this site.'
    })
  }
  const genesis = stored ?? create()
  // A newer page has created the network, and can still open it.
  refuseNewerGenesis(genesis)
  const decoded = decodeGenesis(genesis)
  if (!decoded.ok) {
    if (isRetry)
      throw new StartFailure(
        'bad-genesis',
        'The network stored in this browser cannot be read. Clear this site’s data and reload.'
      )
    // The genesis comes from an older version whose rules are no longer supported. Its chain and
    // keys stay in storage.
    limitations.push({
      what: 'Earlier network',
      effect: 'This browser’s previous network was created by a different version, so a new network was started.',
      remedy: 'Its keys are still stored. Open it with the version that created it.'
    })
    await forgetOriginGenesis()
    return openOriginNetwork(options, limitations, true)
  }
  return {
    networkId: toHex(networkIdOf(decoded.value)),
    genesis,
    founder: stored === null ? founder : await pendingFounder()
  }
}
