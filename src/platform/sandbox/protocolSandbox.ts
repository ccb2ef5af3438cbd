/**
 * Runs a workbench protocol in QuickJS, under the limits of agent scripts. One runtime serves a
 * whole search, and its built-ins are frozen so that nothing passes between nodes or between runs.
 */
import type { QuickJSHandle } from 'quickjs-emscripten-core'
import { SCRIPT_MEMORY_BYTES } from '#agent/script/view'
import { moduleFunctionOf, type LoadError } from '#workbench/module'
import { inChecks, lineIn, type Interpreter } from '#workbench/protocol'
import { LOCKDOWN } from './lockdown.ts'
import { loopLineOf } from './loopLine.ts'
import { FUEL, INTRINSICS, openQuickJs, STACK_BYTES } from './quickjs.ts'

/** One unit of fuel takes about as long as this many usual steps. */
const STEPS_PER_FUEL = 6

const OUT_OF_MEMORY: LoadError = {
  code: 'out-of-memory',
  message: `The nodes needed more than their ${SCRIPT_MEMORY_BYTES / 1024 / 1024} MiB of memory. Look for a list or a string that keeps growing.`,
  line: null
}

/** @param onCall is called whenever a call into the protocol has returned */
export async function openProtocolSandbox(onCall?: () => void): Promise<Interpreter> {
  const { module, memory } = await openQuickJs()
  let work = 0
  return {
    get work() {
      return work
    },
    syntaxErrorIn(text) {
      memory.restore()
      const runtime = module.newRuntime()
      runtime.setMaxStackSize(STACK_BYTES)
      const context = runtime.newContext({ intrinsics: INTRINSICS })
      const { error } = context.evalCode(text, 'protocol.js', { type: 'module', compileOnly: true })
      if (!error) return null
      const read = (key: string): string => context.getString(context.getProp(error, key))
      return { code: 'syntax', message: `${read('name')}: ${read('message')}.`, line: lineIn(read('stack')) }
    },
    load(guest, scripts) {
      // This discards the previous runtime and all its handles, even if it ran out of memory.
      memory.restore()
      const runtime = module.newRuntime()
      let fuel = 0
      runtime.setMaxStackSize(STACK_BYTES)
      runtime.setInterruptHandler(() => ((work += STEPS_PER_FUEL), ++fuel > FUEL) || memory.isExhausted())
      const context = runtime.newContext({ intrinsics: INTRINSICS })
      const call = (callee: QuickJSHandle, ...given: QuickJSHandle[]): QuickJSHandle =>
        context.unwrapResult(context.callFunction(callee, context.undefined, ...given))

      /** Describes an error that the guest could not catch. */
      const failureOf = (error: QuickJSHandle): LoadError => {
        if (memory.isExhausted()) return OUT_OF_MEMORY
        const isOutOfFuel = fuel > FUEL
        fuel = 0
        const read = (key: string): string => context.getProp(error, key).consume(text => context.getString(text))
        const stack = read('stack')
        const { file, body } = scripts.find(script => lineIn(stack, script.file) !== null) ?? scripts[0]!
        const line = lineIn(stack, file)
        const blame = (failure: LoadError): LoadError => (file === 'checks.js' ? inChecks(failure) : failure)
        if (isOutOfFuel)
          return blame({
            code: 'endless-loop',
            message: 'The code did not finish. Look near this line for a loop that never ends.',
            line: loopLineOf(body, line)
          })
        const name = read('name')
        return blame({
          code: name === 'SyntaxError' ? 'syntax' : 'exception',
          message: `${name}: ${read('message')}.`,
          line
        })
      }

      const connect = call(context.unwrapResult(context.evalCode(guest, 'guest.js')), context.global)
      context.unwrapResult(context.evalCode(LOCKDOWN, 'guest.js'))
      const evaluators: QuickJSHandle[] = []
      for (const script of scripts) {
        const evaluate = context.evalCode(moduleFunctionOf(script), script.file, { type: 'global' })
        if (evaluate.error) return failureOf(evaluate.error)
        evaluators.push(evaluate.value)
      }
      const handler = call(connect, ...evaluators)

      return (request, text) => {
        if (memory.isExhausted()) return OUT_OF_MEMORY
        fuel = 0
        const values = [context.newNumber(request), context.newString(text)]
        const result = context.callFunction(handler, context.undefined, values)
        onCall?.()
        if (memory.isExhausted()) return OUT_OF_MEMORY
        const answer = result.error ? failureOf(result.error) : context.getString(result.value)
        result.dispose()
        for (const value of values) value.dispose()
        return memory.isExhausted() ? OUT_OF_MEMORY : answer
      }
    }
  }
}
