/**
 * Runs a workbench protocol in this process, several times faster than the sandbox and with the
 * same results. It has no limits and no isolation, so it is only for the project's own files.
 */
import { runInThisContext } from 'node:vm'
import { moduleFunctionOf, type GuestCall, type Interpreter } from '../../../workbench/protocol'

export const nativeInterpreter = (): Interpreter => ({
  load(guest, body, exported) {
    const global = { Math: {}, console: {} }
    const connect = (runInThisContext(guest) as (global: object) => (evaluate: unknown) => GuestCall)(global)
    const code = `console => ${moduleFunctionOf(body, exported)}`
    return connect((runInThisContext(code, 'protocol.js') as (console: object) => unknown)(global.console))
  }
})
