/** Waits for a proof that does not exist yet. */
import type { Result } from '../../../bridge/api'

const RETRY_MS = 1500

/** @param keepWaiting asked each time that the block is too new to be proved */
export async function awaitProof(prove: () => Promise<Result<string>>, keepWaiting: () => boolean) {
  for (;;) {
    const result = await prove()
    if (result.ok || !['not-yet', 'nothing-final'].includes(result.code) || !keepWaiting()) return result
    await new Promise(resolve => setTimeout(resolve, RETRY_MS))
  }
}
