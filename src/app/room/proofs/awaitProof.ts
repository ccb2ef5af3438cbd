import type { ApiResult } from '#shared/apiResult'

/** Asks again while the block is too new to be proved, and while `keepWaiting` agrees. */
export async function awaitProof(prove: () => Promise<ApiResult<string>>, keepWaiting: () => boolean) {
  for (;;) {
    const result = await prove()
    if (result.ok || !['not-yet', 'nothing-final'].includes(result.code) || !keepWaiting()) return result
    await new Promise(resolve => setTimeout(resolve, 1500))
  }
}
