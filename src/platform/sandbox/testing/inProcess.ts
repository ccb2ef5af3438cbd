/** Runs trusted scripts without a worker, and so without the time limit. */
import type { ScriptRunner } from '#node/ports'
import { openSandbox } from '../quickjs.ts'

export async function openScriptsInProcess(): Promise<ScriptRunner> {
  const sandbox = await openSandbox()
  return { run: (source, view) => Promise.resolve({ ...sandbox.run(source, view), wallMs: 0 }), stop: () => undefined }
}
