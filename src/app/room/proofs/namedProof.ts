/** Adds to a transaction's proof the records that prove its parties' names. */
import type { ApiResult } from '#shared/apiResult'
import type { ProofFile } from '#core/proofs/proofFile'

/** How often the proofs are requested before the file is left without names. */
const ATTEMPTS = 3

/**
 * The records must be proved against the same block as the transaction, and a new block can become
 * final between two answers.
 * @returns the file, or null if the names could not be proved
 */
export async function namedProof(
  prove: (subject: string) => Promise<ApiResult<string>>,
  subject: string,
  keys: readonly string[]
): Promise<string | null> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const answers = await Promise.all([subject, ...keys.map(key => `agent/${key}`)].map(each => prove(each)))
    const [file, ...records] = answers.map(answer => (answer.ok ? (JSON.parse(answer.value) as ProofFile) : null))
    if (!file) return null
    const found = records.filter(record => record !== null)
    if (found.length > 0 && found.every(({ chain }) => chain.at(-1)!.hash === file.chain.at(-1)!.hash))
      return `${JSON.stringify({ ...file, agents: found.map(({ claim }) => claim) }, null, 1)}\n`
  }
  return null
}
