/** Shows the author of an agent script what goes wrong in it, outside a browser. */
import { formatScriptMessage } from '#agent/script/message'
import type { ScriptListener } from '#agent/script/message'
import { printError, printLine } from '#platform/server/output'
import { StartError } from '../startError.ts'

/**
 * Runs the script's top level in the sandbox, without calling `decide`.
 * @throws StartError if it fails or does not define `decide`
 */
export async function checkScriptLoads(source: string, name: string): Promise<void> {
  const sandbox = (await import('../threads/scriptThread.ts')).openScripts()
  const { result } = await sandbox.run(source, null)
  sandbox.stop()
  // A failure of the sandbox itself is reported if it recurs.
  if (result.ok || result.code === 'unavailable') return
  throw new StartError(`${name}${result.line === null ? '' : `, line ${result.line}`}: ${result.message}`)
}

/** Prints errors to standard error, and everything else to standard output. */
export const printScriptMessages =
  (name: string): ScriptListener =>
  message =>
    (message.kind === 'error' ? printError : printLine)(formatScriptMessage(name, message))
