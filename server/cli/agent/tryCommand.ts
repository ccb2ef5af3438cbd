/** The `quorumble try` command, which ranks agents. */
import type { TryOptions } from './tryOptions.ts'
import { writeStarter } from './writeStarter.ts'

/** @returns whether every entrant played */
export async function runTry(options: TryOptions): Promise<boolean> {
  if (options.new !== undefined) {
    await writeStarter(options.new)
    return true
  }
  if (options.isChaos) return (await import('./tryChaos.ts')).tryChaos(options)
  return (await import('./tryMatch.ts')).tryMatch(options)
}
