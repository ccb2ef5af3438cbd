/** Loads a protocol file into an interpreter, and calls its handlers. */
import { WORKBENCH_LIMITS, type ProtocolError, type ProtocolSettings } from '../bridge/workbench'
import { GUEST, packRequest, Request, type Action } from './guest'

export type LoadError = Omit<ProtocolError, 'step'>

/** Returns the guest's answer, or the reason why the interpreter stopped it. */
export type GuestCall = (request: number, text: string) => string | LoadError

export interface Interpreter {
  /**
   * Evaluates `guest` (see guest.ts) and connects it to the protocol. Earlier calls become invalid.
   * @param body the protocol as a script, with the file's line numbers
   * @param exported the names that the protocol's module provides, if it defines them
   */
  load(guest: string, body: string, exported: readonly string[]): GuestCall | LoadError
}

export interface HandlerResult {
  actions: Action[]
  error: LoadError | null
}

const EXPORTS = ['model', 'nodes', 'goal', 'start', 'receive', 'timeout']

/** The remedies for interpreter messages that do not explain themselves. */
const REMEDIES: [RegExp, string][] = [
  [/'?set(Timeout|Interval)'? is not defined/, 'Use node.setTimer(name, ms).'],
  [/'?(Date|performance)'? is not defined/, 'Use node.now, the virtual time in milliseconds.'],
  [/'?(require|module|exports)'? is not defined/, 'A protocol is one file that uses "export", and imports nothing.'],
  [/'?node'? is not defined/, 'Only the handlers receive it, so pass it on to your other functions.'],
  [/stack overflow/, 'Look for a function that calls itself without end.'],
  [/not extensible|read-only/, 'Globals and built-ins cannot be changed. Keep data in node.state.']
]

/** The number of faulty nodes that a protocol must tolerate. */
export const faultsAllowed = ({ model, nodes }: ProtocolSettings): number =>
  Math.floor((nodes - 1) / (model === 'crash' ? 2 : 3))

/** Returns the innermost line of the protocol's file in a stack trace. */
export function lineIn(stack: string): number | null {
  const found = /protocol\.js:(\d+)/.exec(stack)
  return found === null ? null : Number(found[1])
}

/** Wraps a script in a function, so that each call evaluates it afresh. No line moves. */
export const moduleFunctionOf = (body: string, exported: readonly string[]): string =>
  `(function () { 'use strict'; ${body}\n;return { ${exported.map(name => `${name}: typeof ${name} === 'undefined' ? undefined : ${name}`).join(', ')} } })`

export class Protocol {
  readonly #call: GuestCall

  constructor(
    readonly settings: ProtocolSettings,
    call: GuestCall
  ) {
    this.#call = call
  }

  /** Discards the previous run's instances. @param setup what `setup` holds in guest.ts */
  begin(setup: object): void {
    this.#call(packRequest(Request.begin), JSON.stringify(setup))
  }

  /** @param text the message or the timer's name, as JSON */
  handle(request: number, instance: number, from: number, now: number, text: string): HandlerResult {
    const answer = this.#call(packRequest(request, instance, from, now), text)
    if (typeof answer !== 'string') return { actions: [], error: answer }
    const thrown = thrownIn(answer)
    const actions = thrown?.actions ?? answer
    return { actions: actions === '' ? [] : (JSON.parse(`[${actions}]`) as Action[]), error: thrown?.error ?? null }
  }

  /** Returns the fields of an instance's state and disk as text, or null if reading them failed. */
  inspect(instance: number): Record<string, string> | null {
    const answer = this.#call(packRequest(Request.inspect, instance), '')
    return typeof answer === 'string' && thrownIn(answer) === null
      ? (JSON.parse(answer) as Record<string, string>)
      : null
  }
}

export function loadProtocol(interpreter: Interpreter, source: string): Protocol | LoadError {
  if (source.length > WORKBENCH_LIMITS.sourceLength)
    return invalid(`The file has ${source.length} characters, and the limit is ${WORKBENCH_LIMITS.sourceLength}.`)
  const text = source.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n')
  const unsupported = /^[ \t]*(import[\s{*'"]|export\s+default\b)/m.exec(text)
  if (unsupported !== null)
    return invalid(
      unsupported[1]!.startsWith('import')
        ? 'A protocol cannot import anything. Put all its code in this file.'
        : 'A protocol has no default export. Export model, nodes, goal and each handler by name.',
      text.slice(0, unsupported.index).split('\n').length
    )
  const call = interpreter.load(GUEST, withoutExports(text), EXPORTS)
  if (typeof call !== 'function') return withQuotesRemedy(call, text)
  const answer = call(packRequest(Request.settings), '')
  if (typeof answer !== 'string') return answer
  const settings = thrownIn(answer)?.error ?? settingsOf(JSON.parse(answer) as Record<string, unknown>)
  return 'code' in settings ? settings : new Protocol(settings, call)
}

/** Word processors, chat programs and phone keyboards replace straight quotes, which is hard to see. */
function withQuotesRemedy(error: LoadError, text: string): LoadError {
  const line = error.code === 'syntax' && error.line !== null ? text.split('\n')[error.line - 1] : undefined
  const quote = /[‘’‚“”„]/.exec(line ?? '')?.[0]
  if (quote === undefined || !error.message.includes('unexpected character')) return error
  return { ...error, message: `${error.message} Replace typographic quotes such as ${quote} with straight ones (').` }
}

/**
 * Turns a module into a script. Every node and every restart needs a new instance of the module, and
 * calling a function is hundreds of times cheaper than loading one.
 */
const withoutExports = (source: string): string =>
  source
    .replace(/(^|[;}]|\*\/)([ \t]*)export(?=\s+(?:const|let|var|function|async|class)\b)/gm, '$1$2')
    .replace(/(^|[;}])[ \t]*export\s*\{[\w\s,]*\}/gm, (list, before: string) => before + list.replace(/[^\n]/g, ''))

function settingsOf(exported: Record<string, unknown>): ProtocolSettings | LoadError {
  const { model, nodes, goal } = exported
  const wrong = (name: string, example: string, allowed: string): LoadError =>
    invalid(
      exported[name] === undefined
        ? `The file does not export "${name}", which is ${allowed}. Add a line such as: export const ${name} = ${example}`
        : `"${name}" must be ${allowed}, but is ${JSON.stringify(exported[name]).slice(0, 60)}.`
    )
  if (model !== 'crash' && model !== 'byzantine') return wrong('model', "'crash'", "'crash' or 'byzantine'")
  if (typeof nodes !== 'number' || !Number.isInteger(nodes) || nodes < 1 || nodes > WORKBENCH_LIMITS.nodes)
    return wrong('nodes', model === 'crash' ? '3' : '4', `a whole number from 1 to ${WORKBENCH_LIMITS.nodes}`)
  if (goal !== 'value' && goal !== 'log') return wrong('goal', "'value'", "'value' or 'log'")
  if (exported.start !== 'function') return invalid('The file must export the function start(node).')
  if (exported.receive !== 'function') return invalid('The file must export the function receive(node, from, message).')
  return { model, nodes, goal }
}

export const invalid = (message: string, line: number | null = null): LoadError => ({ code: 'invalid', message, line })

/** Reads the guest's report of an exception, which includes what the handler had done until then. */
function thrownIn(answer: string): { error: LoadError; actions: string } | null {
  if (!answer.startsWith('!')) return null
  const { name, message, stack, actions } = JSON.parse(answer.slice(1)) as Record<
    'name' | 'message' | 'stack' | 'actions',
    string
  >
  const remedy = REMEDIES.find(([pattern]) => pattern.test(message))?.[1]
  const sentence = `${name}: ${message}${/[.!?]$/.test(message) ? '' : '.'}`
  return {
    error: { code: 'exception', message: remedy ? `${sentence} ${remedy}` : sentence, line: lineIn(stack) },
    actions
  }
}
