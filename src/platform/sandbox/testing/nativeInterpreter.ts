/**
 * Runs a workbench protocol in this process, several times faster than the sandbox and with the
 * same results. It has no limits and no isolation, so it is only for the project's own files.
 */
import { runInThisContext } from 'node:vm'
import { moduleFunctionOf } from '#workbench/module'
import type { GuestCall, Interpreter } from '#workbench/protocol'

export const nativeInterpreter = (): Interpreter => ({
  load(guest, scripts) {
    const global = { Math: Object.create(Math) as object }
    const connect = (runInThisContext(guest) as (global: object) => (...evaluators: unknown[]) => GuestCall)(global)
    return connect(
      ...scripts.map(script => {
        const code = `({ ${Object.keys(global).join()} }) => ${moduleFunctionOf(script)}`
        return (runInThisContext(code, script.file) as (global: object) => unknown)(global)
      })
    )
  }
})
