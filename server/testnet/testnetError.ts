import type { FailureCode } from '#shared/failureCodes'
import { StartError } from '../startError.ts'
import type { Obstacle } from '../library/environment/testEnvironment.ts'
import type { TestnetFailure } from './types.ts'

/** An expected failure. It is a `StartError`, so the command prints it without a stack trace. */
export class TestnetError extends StartError implements TestnetFailure {
  readonly code: FailureCode
  override readonly name = 'TestnetError'

  constructor(code: FailureCode, message: string) {
    super(message)
    this.code = code
  }
}

export const badOption = (message: string): TestnetError => new TestnetError('bad-option', message)
export const stoppedError = (): TestnetError => new TestnetError('stopped', 'The testnet has stopped.')

export function failOn(obstacle: Obstacle | null): void {
  if (obstacle !== null) throw new TestnetError(obstacle.code, obstacle.message)
}
