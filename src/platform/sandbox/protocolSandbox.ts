/**
 * Runs a workbench protocol in QuickJS, under the limits of agent scripts. One runtime serves a
 * whole search, and its built-ins are frozen so that nothing passes between nodes or between runs.
 */
import type { QuickJSContext, QuickJSHandle } from 'quickjs-emscripten-core'
import { SCRIPT_MEMORY_BYTES } from '#agent/script/view'
import { moduleFunctionOf, type LoadError } from '#workbench/module'
import { inChecks, lineIn, type Interpreter } from '#workbench/protocol'
import { STACK_BYTES } from './boundedMemory.ts'
import { FUEL_STEPS, STEPS_PER_CHECK } from './fuel.ts'
import { INTRINSICS, openQuickJs, STACK_READER } from './interpreter.ts'
import type { Trap } from './interpreter.ts'
import { LOCKDOWN } from './lockdown.ts'
import { loopLineOf } from './loopLine.ts'

/** The time between two of QuickJS's interrupt checks is that of about this many usual steps of a protocol. */
const WORK_PER_CHECK = 6

/**
 * Recording a protocol's conditions nests its code far deeper than its author did, so only QuickJS's own limit and the
 * engine's stack bound the depth. serveWorkbench.ts reports the latter.
 */
const UNLIMITED_DEPTH = 2 ** 30

const OUT_OF_MEMORY: LoadError = {
  code: 'out-of-memory',
  message: `The nodes needed more than their ${SCRIPT_MEMORY_BYTES / 1024 / 1024} MiB of memory. Look for a list or a string that keeps growing.`,
  line: null
}

const ENDLESS_LOOP = {
  code: 'endless-loop',
  message: 'The code did not finish. Look near this line for a loop that never ends.'
} as const

const CRASH = {
  code: 'exception',
  message: 'The protocol crashed the interpreter. Look for very deep recursion or nesting.'
} as const

const TRAP_ERRORS: Record<Trap, Omit<LoadError, 'line'>> = {
  memory: OUT_OF_MEMORY,
  fuel: {
    code: 'endless-loop',
    message:
      'The code did too much work in one call. Look near this line for a loop over huge lists, strings or numbers.'
  },
  depth: CRASH,
  crash: CRASH
}

/** @param onCall is called whenever a call into the protocol has returned */
export async function openProtocolSandbox(onCall?: () => void): Promise<Interpreter> {
  const quickJs = await openQuickJs(UNLIMITED_DEPTH)
  const { module, memory } = quickJs
  let work = 0
  /** The error of the call that has left the current runtime unusable. */
  let breakdown: LoadError | null = null

  /** Discards the previous runtime and all its handles, however it has ended. */
  function freshContext(): QuickJSContext {
    memory.restore(quickJs.empty)
    quickJs.refuel()
    breakdown = null
    const runtime = module.newRuntime()
    runtime.setMaxStackSize(STACK_BYTES)
    return runtime.newContext({ intrinsics: INTRINSICS })
  }

  return {
    get work() {
      return work
    },
    get isBroken() {
      return breakdown !== null
    },
    syntaxErrorIn(text) {
      const context = freshContext()
      try {
        const { error } = context.evalCode(text, 'protocol.js', { type: 'module', compileOnly: true })
        if (!error) return null
        const read = (key: string): string => context.getString(context.getProp(error, key))
        return { code: 'syntax', message: `${read('name')}: ${read('message')}.`, line: lineIn(read('stack')) }
      } catch (error) {
        return { ...TRAP_ERRORS[quickJs.trapOf(error)], line: null }
      }
    },
    load(guest, scripts) {
      const context = freshContext()
      let steps = 0
      context.runtime.setInterruptHandler(() => {
        work += WORK_PER_CHECK
        steps += STEPS_PER_CHECK
        quickJs.settleSteps()
        return steps > FUEL_STEPS
      })
      const evaluate = (code: string): QuickJSHandle => context.unwrapResult(context.evalCode(code, 'guest.js'))
      const call = (callee: QuickJSHandle, ...given: QuickJSHandle[]): QuickJSHandle =>
        context.unwrapResult(context.callFunction(callee, context.undefined, ...given))

      /** Adds the line of a stack trace to an error, and blames the file that it is in. */
      const locate = (error: Omit<LoadError, 'line'>, stack: string, isLoop = false): LoadError => {
        const { file, body } = scripts.find(script => lineIn(stack, script.file) !== null) ?? scripts[0]!
        const line = lineIn(stack, file)
        const located = { ...error, line: isLoop ? loopLineOf(body, line) : line }
        return file === 'checks.js' ? inChecks(located) : located
      }

      /** Describes an error that the guest could not catch. */
      const failureOf = (error: QuickJSHandle): LoadError => {
        const isOutOfSteps = steps > FUEL_STEPS
        steps = 0
        const read = (key: string): string => context.getProp(error, key).consume(text => context.getString(text))
        const stack = read('stack')
        if (isOutOfSteps) return locate(ENDLESS_LOOP, stack, true)
        const name = read('name')
        const code = name === 'SyntaxError' ? 'syntax' : 'exception'
        return locate({ code, message: `${name}: ${read('message')}.` }, stack)
      }

      const readStack = evaluate(STACK_READER)
      const unlessTrapped = <T>(action: () => T): T | LoadError => {
        try {
          return action()
        } catch (error) {
          const trap = quickJs.trapOf(error)
          // The failed call counts as much as an endless loop, so that a search does not repeat it for long.
          if (trap === 'fuel') work += (WORK_PER_CHECK * FUEL_STEPS) / STEPS_PER_CHECK
          return (breakdown = locate(TRAP_ERRORS[trap], quickJs.stackAfter(trap, context, readStack)))
        }
      }

      const connect = call(evaluate(guest), context.global)
      evaluate(LOCKDOWN)
      const handler = unlessTrapped(() => {
        const evaluators: QuickJSHandle[] = []
        for (const script of scripts) {
          const evaluator = context.evalCode(moduleFunctionOf(script), script.file, { type: 'global' })
          if (evaluator.error) return failureOf(evaluator.error)
          evaluators.push(evaluator.value)
        }
        return call(connect, ...evaluators)
      })
      if ('code' in handler) return handler

      const handle = (request: number, text: string): string | LoadError => {
        steps = 0
        quickJs.refuel()
        const values = [context.newNumber(request), context.newString(text)]
        const result = context.callFunction(handler, context.undefined, values)
        onCall?.()
        const answer = result.error ? failureOf(result.error) : context.getString(result.value)
        result.dispose()
        for (const value of values) value.dispose()
        return answer
      }
      return (request, text) => breakdown ?? unlessTrapped(() => handle(request, text))
    }
  }
}
