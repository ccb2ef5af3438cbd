import { printError } from '#platform/server/output'
import { StartError } from '../../startError.ts'

/** Runs `work`. If it throws a StartError, prints the message to stderr and exits with code 1. */
export async function exitOnStartError(work: () => Promise<void>): Promise<void> {
  try {
    await work()
  } catch (error) {
    if (!(error instanceof StartError)) throw error
    printError(error.message)
    process.exit(1)
  }
}
