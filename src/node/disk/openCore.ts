/** The core of a full node, with the chain that its disk holds. */
import type { RecoveryMode } from '../../core/consensus/recoveryMode'
import { createSigner } from '../../core/crypto/ed25519'
import type { FastSign } from '../../core/crypto/ed25519'
import { decodeGenesis } from '../../core/genesis'
import { defaultPersonality } from '../../core/taste/personalities'
import type { Personality } from '../../core/taste/personalities'
import { NodeCore } from '../nodeCore'
import type { Identity, NodeStore, Stored } from '../ports'
import { keptChain, letGo } from './keptChain'
import type { KeptChain } from './keptChain'

export interface CoreOptions {
  store: NodeStore
  identity: Identity
  /** Encoded; already in the store, or to be put there. */
  genesis: Uint8Array
  role: 'full' | 'archive'
  fastSign?: FastSign
  /** R8, where the family asks for one; left out: the key's own (core/taste). */
  personality?: Personality
  /** As NodeOptions has them. */
  anchorAfterMs?: number | null
  recovery?: RecoveryMode
  renewsRules?: boolean
}

/** What a node began with. */
export interface Opening {
  type: 'open'
  /** Encoded. */
  genesis: Uint8Array
  name: string
  personality: Personality
  role: CoreOptions['role']
  anchorAfterMs: number | null | undefined
  recovery: RecoveryMode | undefined
  renewsRules: boolean
  /** Encoded. */
  stateHeaders: readonly Uint8Array[]
  stored: Stored | null
}

/**
 * A stored chain that does not hold together is let go: a disk is a cache, and peers have the rest.
 * Rejects with `StoreError` when the store cannot be read, and when the genesis is none.
 * @param say what was done about the chain
 * @param read what the store holds, where the start has read it for the genesis
 */
export async function openCore(
  { store, identity, genesis, role, fastSign, personality: wanted, anchorAfterMs, recovery, renewsRules = false }: CoreOptions,
  now: number,
  say: (text: string) => void,
  read?: KeptChain
): Promise<{ core: NodeCore; opening: Opening }> {
  const decoded = decodeGenesis(genesis)
  if (!decoded.ok) throw new Error(`The genesis cannot be used: ${decoded.detail}`)
  const signer = createSigner(identity.secretKey, fastSign)
  const { name } = identity
  const personality = wanted ?? defaultPersonality(signer.publicKey)
  const open = ({ stored, stateHeaders }: KeptChain) =>
    NodeCore.open({ genesis: decoded.value, signer, name, personality, role, stateHeaders, anchorAfterMs, recovery, renewsRules }, stored, now)
  let kept = read ?? (await keptChain(store, say))
  if (kept.stored === null) await store.init(genesis)
  let opened = open(kept)
  if (!opened.ok) {
    await letGo(store, `${opened.detail}.`, say)
    kept = await keptChain(store, say)
    opened = open(kept)
  }
  if (!opened.ok) throw new Error(opened.detail)
  return { core: opened.value, opening: { type: 'open', genesis, name, personality, role, anchorAfterMs, recovery, renewsRules, ...kept } }
}
