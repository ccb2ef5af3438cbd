/** The options for opening the core of a full node on its stored chain. */
import type { RecoveryMode } from '#core/consensus/recoveryMode'
import { createSigner } from '#core/crypto/ed25519'
import type { FastSign } from '#core/crypto/ed25519'
import type { VrfScheme } from '#core/crypto/vrfScheme'
import { decodeGenesis } from '#core/chain/genesis'
import { defaultPersonality } from '#core/opinions/personalities'
import type { Personality } from '#core/opinions/personalities'
import { isAuthority } from '#core/transactions/rule'
import type { NodeCore } from '../../full/nodeCore.ts'
import { restoreCore } from '../../full/restoreCore.ts'
import type { Identity, NodeStore } from '../../ports.ts'
import { NewerRulesError } from '../../storage/restoreTree.ts'
import { loadChain, discardChain } from '../../storage/storedChain.ts'
import type { StoredChain } from '../../storage/storedChain.ts'
import type { Opening } from '../../full/opening.ts'

export interface CoreOptions {
  store: NodeStore
  identity: Identity
  /** The encoded genesis. It is written to the store if the store is empty. */
  genesis: Uint8Array
  role: 'full' | 'archive'
  fastSign?: FastSign
  /** A platform's faster VRF prover. Its proofs must be identical to those of `ECVRF`. */
  fastVrf?: VrfScheme
  /**
   * The traits that decide which blocks this validator dislikes. The validator delays its vote for
   * such blocks if the room's rules allow that (R8). The default is derived from the key.
   */
  personality?: Personality
  /**
   * How long the room may be stuck before the authority forces a restart. See `NodeOptions` for
   * this option and the next five.
   */
  anchorAfterMs?: number | null
  recovery?: RecoveryMode
  renewsRules?: boolean
  isRelay?: boolean
  isTab?: boolean
  isRestored?: boolean
}

/**
 * Opens the core of a full node. If the stored chain is inconsistent, it is discarded, because
 * peers can supply it again.
 * @param warn receives a message for the user if the chain was discarded
 * @param preloaded the stored chain, if the caller has already loaded it to get the genesis
 * @throws StoreError if the store cannot be read, NewerRulesError if its chain needs a later release,
 *   or Error if the genesis is invalid
 */
export async function openCore(
  {
    store,
    identity,
    genesis,
    role,
    fastSign,
    fastVrf,
    personality: configuredPersonality,
    anchorAfterMs,
    recovery,
    renewsRules = false,
    isRelay = false,
    isTab = false,
    isRestored = false
  }: CoreOptions,
  now: number,
  warn: (text: string) => void,
  preloaded?: StoredChain
): Promise<{ core: NodeCore; opening: Opening }> {
  const decoded = decodeGenesis(genesis)
  if (!decoded.ok) throw new Error(`The genesis cannot be used: ${decoded.detail}`)
  const signer = createSigner(identity.secretKey, fastSign, fastVrf)
  const { name } = identity
  const personality = configuredPersonality ?? defaultPersonality(signer.publicKey)
  let chain = preloaded ?? (await loadChain(store, warn))
  if (chain.stored === null) await store.init(genesis)
  // The watermark file belongs to a network, so a new store can read it only after `init`. If the
  // file is unreadable, a validator still starts, and the store refuses its votes. The authority
  // cannot, because only the file tells it whether it has lost a checkpoint.
  const closedUpTo = await store.closedUpTo().catch((error: unknown) => {
    if (isAuthority(decoded.value, signer.publicKey)) throw error
    return 0
  })
  const settings = {
    name,
    personality,
    role,
    anchorAfterMs,
    recovery,
    renewsRules,
    isRelay,
    isTab,
    isRestored,
    closedUpTo
  }
  const open = (from: StoredChain) => restoreCore({ ...settings, genesis: decoded.value, signer }, from, now)
  let opened = open(chain)
  if (!opened.ok && opened.code === 'newer-rules')
    throw new NewerRulesError(
      `The stored chain cannot be opened: ${opened.detail}. Upgrade to a newer version. The data has not been changed.`
    )
  if (!opened.ok) {
    await discardChain(store, `${opened.detail}.`, warn)
    chain = await loadChain(store, warn)
    opened = open(chain)
  }
  if (!opened.ok) throw new Error(opened.detail)
  return {
    core: opened.value,
    opening: { type: 'open', genesis, ...settings, ...chain }
  }
}
