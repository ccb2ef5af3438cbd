/** Computes proof-of-space shares from the founders' plots, for tests. */
import { equalBytes } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import type { Signer } from '../crypto/ed25519.ts'
import { createPlot, findShares } from '../families/spacetime/plot.ts'
import { MAX_SHARES } from '../limits.ts'
import { challengeOf } from '../plots/challenge.ts'
import { SharesPayload } from '../schema.ts'
import type { Transaction } from '../schema.ts'
import { signTransaction } from '../crypto/signing.ts'
import { ledgerOf } from '../state/provedSpace.ts'
import { TX_SHARES } from '../transactions/dispatcher.ts'
import type { WorldState } from '../state/worldState.ts'
import type { TestNetwork } from './network.ts'

/**
 * Returns the shares (small proofs of disk space) that this agent's first plot yields for the
 * challenge two heights above this state.
 */
export function sharesPayloadOf(state: WorldState, { publicKey }: Signer): SharesPayload {
  const { seed } = state.chain
  const height = state.height + 2
  const plotIndex = state.plots().findIndex(({ owner }) => equalBytes(owner, publicKey))
  const plot = state.plots()[plotIndex]!
  const pages = findShares(
    createPlot(plot.owner, plot.seed, plot.leaves, plot.leafFunction),
    challengeOf(seed, height, 0),
    ledgerOf(state).difficulty
  )
  return { height, seed: seed.slice(0, 8), shares: pages.slice(0, MAX_SHARES).map(page => ({ plot: plotIndex, page })) }
}

/**
 * Returns a signed transaction that submits the given shares, by default those from
 * `sharesPayloadOf`.
 */
export function sharesTransactionOf(
  { networkId }: TestNetwork,
  state: WorldState,
  signer: Signer,
  payload = sharesPayloadOf(state, signer)
): Transaction {
  const { nonce } = state.agent(signer.publicKey)!
  return signTransaction(
    networkId,
    { kind: TX_SHARES, sender: signer.publicKey, nonce, fee: 0n, payload: encode(SharesPayload, payload) },
    signer
  )
}
