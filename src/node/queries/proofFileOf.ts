/** Turns a full node's proof into a proof file whose headers link back to genesis. */
import { HeaderSync } from '#core/light/headerSync'
import { genesisTrust, lightNetwork } from '#core/light/stateHeader'
import { formatProofFile, buildProofFile } from '#core/proofs/proofFile'
import type { StateProof } from '#core/proofs/proofSchema'
import { ok } from '#core/result'
import type { Result } from '#core/result'
import type { NodeCore } from '../full/nodeCore.ts'

/**
 * @param proof a proof against the node's newest state
 * @returns the file's text, or a failure. The code is `unlinked` if the node joined after a
 *   validator set change and never received the header for it.
 */
export function proofFileOf(
  { genesis, light }: Pick<NodeCore, 'genesis' | 'light'>,
  proof: StateProof
): Result<string> {
  const sync = new HeaderSync(lightNetwork(genesis), genesisTrust(genesis))
  for (let query = sync.nextQuery; query !== null; query = sync.nextQuery) {
    const taken = sync.handleAnswer(light.headers.find(query))
    if (!taken.ok) return taken
  }
  return ok(formatProofFile(buildProofFile(genesis, null, sync.outcome.steps, proof)))
}
