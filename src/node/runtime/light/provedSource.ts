/** What a tab's light node offers to the parts that fetch data for its screens. Every answer is verified. */
import type { ApiFailure } from '#shared/apiResult'
import type { Failure, Result } from '#core/result'
import type { Block } from '#core/schema'
import type { LightCore } from '../../light/lightCore.ts'

export interface ProvedSource {
  core: LightCore
  /** Looks up at most `MAX_REQUESTED_VALUES` subjects in one state. */
  values(subjects: readonly string[]): Promise<Result<unknown[]>>
  /** The same, in a state that includes every transaction known to be final. */
  currentValues(subjects: readonly string[]): Promise<Result<unknown[]>>
  /** Fails with `not-kept` if the peers answer, but none has the block. */
  block(height: number): Promise<Result<Block>>
  explain(failure: Failure): Promise<ApiFailure>
}
