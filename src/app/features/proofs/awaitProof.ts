import type { Result } from '../../../bridge/api'

/** Asks again while the block is too new to be proved, and while `keepWaiting` agrees. */
export async function awaitProof(prove: () => Promise<Result<string>>, keepWaiting: () => boolean) {
  for (;;) {
    const result = await prove()
    if (result.ok || !['not-yet', 'nothing-final'].includes(result.code) || !keepWaiting()) return result
    await new Promise(resolve => setTimeout(resolve, 1500))
  }
}
