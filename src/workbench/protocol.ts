/** Loads a protocol file into an interpreter, and calls its handlers. */
import { CHECKS_FAILED, GOALS, WORKBENCH_LIMITS, type ProtocolSettings } from '#shared/workbench/workbench'
import { CHECK_EXPORTS, uncalledCheck, type CheckName, type Judgement } from './checks.ts'
import { instrument, type Condition } from './conditions.ts'
import { withCallee } from './failedCall.ts'
import { GUEST, packRequest, Request, type Action, type RunSetup } from './guest.ts'
import { applyEdits, invalid, parseModule, withoutExports, type LoadError, type Script } from './module.ts'
import { invisibleIn, withRemedy, withSyntaxRemedy } from './remedies.ts'

/** Returns the guest's answer, or the reason why the interpreter stopped it. */
export type GuestCall = (request: number, text: string) => string | LoadError

export interface Interpreter {
  /** Evaluates `guest` (see guest.ts) and connects it to the scripts. Earlier calls become invalid. */
  load(guest: string, scripts: readonly Script[]): GuestCall | LoadError
  /** Describes a module's syntax error, if the interpreter can do so better than the parser. */
  syntaxErrorIn?(text: string): LoadError | null
  /** The work of all calls so far, in steps of a usual protocol. It does not depend on the machine. */
  readonly work?: number
  /** Whether a call was stopped in the middle of a built-in. Every call then fails until the next `load`. */
  readonly isBroken?: boolean
}

export interface HandlerResult {
  actions: Action[]
  /** See conditions.ts. */
  path: number
  error: LoadError | null
}

const EXPORTS = ['model', 'nodes', 'goal', 'start', 'receive', 'timeout', 'invariant']
/** Passing this many characters to or from the interpreter takes about as long as a usual step. */
const CHARACTERS_PER_STEP = 500

/** Returns the innermost line of the protocol's file in a stack trace. */
export function lineIn(stack: string, file = 'protocol.js'): number | null {
  const line = stack.split(`${file}:`)[1]
  return line === undefined ? null : parseInt(line)
}

/** Blames the assignment, and not the student, for an error in its checks. */
export const inChecks = ({ code, message, line }: LoadError): LoadError =>
  code === 'invalid' && message.startsWith(CHECKS_FAILED)
    ? invalid(message)
    : invalid(`${CHECKS_FAILED}${line === null ? '' : ` on line ${line} of the assignment`}: ${message}`)

export class Protocol {
  readonly settings: ProtocolSettings
  /** The checks that the file and the assignment bring along. */
  readonly checks: { names: ReadonlySet<CheckName>; deadlineMs: number }
  readonly conditions: readonly Condition[]
  /** `hidesState` is described in conditions.ts, and `invisible` names an invisible character in the code. */
  readonly source: { hidesState: boolean; invisible: string; scripts: readonly Script[] }
  /** Once `work` exceeds this, every handler fails with `exhausted`. */
  limit: { work: number; exhausted: LoadError } | null = null
  /** How often the memory has run out. The next run then starts with an empty one. */
  exhaustions = 0
  readonly #load: () => GuestCall
  readonly #interpreter: Interpreter
  #call: GuestCall | null
  #work = 0
  readonly #earlierWork: number

  constructor(
    settings: ProtocolSettings,
    checks: { names: ReadonlySet<CheckName>; deadlineMs: number },
    conditions: readonly Condition[],
    source: { hidesState: boolean; invisible: string; scripts: readonly Script[] },
    guest: { interpreter: Interpreter; call: GuestCall; load: () => GuestCall }
  ) {
    this.settings = settings
    this.checks = checks
    this.conditions = conditions
    this.source = source
    this.#call = guest.call
    this.#load = guest.load
    this.#interpreter = guest.interpreter
    this.#earlierWork = guest.interpreter.work ?? 0
  }

  /** What the protocol has cost so far, in usual steps. */
  get work(): number {
    return this.#work + ((this.#interpreter.work ?? 0) - this.#earlierWork)
  }

  /** Discards the previous run's instances. */
  begin(setup: RunSetup): LoadError | null {
    if (this.#call === null || this.#interpreter.isBroken) this.#call = this.#load()
    return this.#ask(packRequest(Request.begin), setup, true).error
  }

  /**
   * @param now the time on the instance's own clock
   * @param text the message or the timer's name, as JSON
   */
  handle(request: number, instance: number, from: number, now: number, text: string): HandlerResult {
    const answer = this.#send(packRequest(request, instance, from, now), text)
    if (typeof answer !== 'string') return { actions: [], path: 0, error: answer }
    const thrown = thrownIn(answer, this.source.scripts)
    const actions = JSON.parse(`[${thrown === null ? answer : `0${thrown.actions}`}]`) as Action[]
    const path = actions.shift() as unknown as number
    // A getter can show the guest one type, and JSON another.
    if (
      actions.some(action => action[0] === 'send' && typeof (action[2] as { type?: unknown } | null)?.type !== 'string')
    )
      return {
        path,
        actions: [],
        error: { code: 'exception', message: 'A message loses its type as JSON.', line: null }
      }
    return { path, actions, error: thrown?.error ?? null }
  }

  /** Whether any node so far has compiled code, and whether a check has read state that contains code. */
  get used(): { code?: boolean; state?: boolean } {
    return this.#ask<Protocol['used']>(packRequest(Request.exports, 2), null).value ?? {}
  }

  /** Returns the fields of an instance's state and disk as text, or null if reading them failed. */
  inspect(instance: number): Record<string, string> | null {
    return this.#ask<Record<string, string>>(packRequest(Request.inspect, instance), null).value
  }

  /** The value is the check's sentence, or null if the check holds. */
  judge(judgement: Judgement, now: number): { value: string | null; error: LoadError | null } {
    return this.#ask(packRequest(Request.judge, 0, 0, now), judgement, judgement.check !== 'own')
  }

  /** Signs JSON as a Byzantine node. Without a signer, the result only looks like a signature. */
  sign(signer: number | null, data: string): string {
    return this.#ask<string>(packRequest(Request.signature), { key: `${signer} ${data}` }).value ?? ''
  }

  /** Returns what a signature is for, or null if the text is not a signature. */
  signedBy(signature: string): { signer: number; data: string } | null {
    const key = this.#ask<string>(packRequest(Request.signature), { signature }).value
    return key === null ? null : { signer: parseInt(key), data: key.slice(key.indexOf(' ') + 1) }
  }

  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- The caller knows what the guest answers.
  #ask<Value>(request: number, data: unknown, isInChecks = false): { value: Value | null; error: LoadError | null } {
    const answer = this.#send(request, JSON.stringify(data))
    if (typeof answer !== 'string')
      return { value: null, error: isInChecks && answer.code === 'out-of-memory' ? inChecks(NO_MEMORY_LEFT) : answer }
    const thrown = thrownIn(answer, this.source.scripts)
    if (thrown === null) return { value: JSON.parse(answer) as Value, error: null }
    const isOwn = !isInChecks || thrown.isProtocols || thrown.error.line !== null
    return {
      value: null,
      error: isOwn ? thrown.error : inChecks(thrownIn(answer, this.source.scripts, 'checks.js')!.error)
    }
  }

  #send(request: number, text: string): string | LoadError {
    if (this.limit !== null && this.work > this.limit.work) return this.limit.exhausted
    const answer = this.#call?.(request, text) ?? OUT_OF_MEMORY
    this.#work += 1 + (text.length + (typeof answer === 'string' ? answer.length : 0)) / CHARACTERS_PER_STEP
    if (typeof answer !== 'string' && answer.code === 'out-of-memory') {
      this.#call = null
      this.exhaustions++
    }
    return answer
  }
}

const NO_MEMORY_LEFT = invalid('They ran out of the memory that they share with the nodes.')
const OUT_OF_MEMORY: LoadError = { code: 'out-of-memory', message: 'The nodes ran out of memory.', line: null }

/** @param checks the module with an assignment's checks */
export function loadProtocol(interpreter: Interpreter, source: string, checks?: string): Protocol | LoadError {
  const result = loadScripts(interpreter, source, checks)
  if (result instanceof Protocol || result.code === 'syntax') return result
  return {
    ...result,
    message: result.message + invisibleIn(result.message.startsWith(CHECKS_FAILED) ? checks! : source)
  }
}

function loadScripts(interpreter: Interpreter, source: string, checks?: string): Protocol | LoadError {
  const script = scriptOf(interpreter, source, 'protocol.js')
  if ('code' in script) return script
  const checksScript = checks === undefined ? null : scriptOf(interpreter, checks, 'checks.js')
  if (checksScript !== null && 'code' in checksScript) return inChecks(checksScript)
  const scripts = checksScript === null ? [script] : [script, checksScript]
  const load = (): GuestCall | LoadError => interpreter.load(GUEST, scripts)
  const call = load()
  if (typeof call !== 'function') return call
  const exportsOf = (index: number, file: string): { error: LoadError } | { values: Record<string, unknown> } => {
    const answer = call(packRequest(Request.exports, index), '')
    if (typeof answer !== 'string') return { error: answer }
    return thrownIn(answer, scripts, file) ?? { values: JSON.parse(answer) as Record<string, unknown> }
  }
  const own = exportsOf(0, script.file)
  if ('error' in own) return own.error
  const settings = settingsOf(own.values)
  if ('code' in settings) return settings
  const given = checksScript === null ? { values: {} } : exportsOf(1, checksScript.file)
  if ('error' in given) return inChecks(given.error)
  const { deadline = WORKBENCH_LIMITS.terminationMs, ...functions }: Record<string, unknown> = given.values
  const wrong = Object.keys(functions).find(name => functions[name] !== 'function')
  if (wrong !== undefined) return inChecks(invalid(`"${wrong}" must be a function.`))
  if (typeof deadline !== 'number' || deadline < 1 || deadline > WORKBENCH_LIMITS.terminationMs)
    return inChecks(invalid(`"deadline" must be from 1 to ${WORKBENCH_LIMITS.terminationMs} ms.`))
  if (checksScript !== null && Object.keys(given.values).length === 0)
    return inChecks(invalid(`They define none of ${CHECK_EXPORTS.join(', ')}.`))
  const names = new Set<CheckName>(
    (['invariant', 'validity', 'termination'] as const).filter(name => name in functions)
  )
  if (own.values.invariant === 'function') names.add('own')
  const guest = { interpreter, call, load: load as () => GuestCall }
  return new Protocol(
    settings,
    { names, deadlineMs: deadline },
    script.conditions,
    { hidesState: script.hidesState === true, invisible: invisibleIn(source), scripts },
    guest
  )
}

function scriptOf(
  interpreter: Interpreter,
  source: string,
  file: 'protocol.js' | 'checks.js'
): (Script & { conditions: Condition[]; hidesState?: boolean }) | LoadError {
  if (source.length > WORKBENCH_LIMITS.sourceLength)
    return invalid(`The file has ${source.length} characters, and the limit is ${WORKBENCH_LIMITS.sourceLength}.`)
  const text = source.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n')
  const program = parseModule(text)
  if ('code' in program) return withSyntaxRemedy(interpreter.syntaxErrorIn?.(text) ?? program, text)
  const plain = withoutExports(text, program, file === 'checks.js' ? CHECK_EXPORTS : EXPORTS)
  if ('code' in plain) return plain
  if (file === 'checks.js')
    return (
      uncalledCheck(program, plain.exports) ?? {
        file,
        body: applyEdits(text, plain.edits),
        exports: plain.exports,
        conditions: []
      }
    )
  const { edits, conditions, probe, variables, hidesState } = instrument(text, program)
  const body = applyEdits(text, [...edits, ...plain.edits])
  return { file, body, exports: plain.exports.set('probe', probe).set('variables', variables), conditions, hidesState }
}

function settingsOf(exported: Record<string, unknown>): ProtocolSettings | LoadError {
  const { model, nodes } = exported
  const goal = GOALS.find(each => each === exported.goal)
  const wrong = (name: string, example: string, allowed: string): LoadError =>
    invalid(
      exported[name] === undefined
        ? `The file does not export "${name}", which is ${allowed}. Add a line such as: export const ${name} = ${example}`
        : `"${name}" must be ${allowed}, but is ${JSON.stringify(exported[name]).slice(0, 60)}.`
    )
  if (model !== 'crash' && model !== 'byzantine') return wrong('model', "'crash'", "'crash' or 'byzantine'")
  if (typeof nodes !== 'number' || !Number.isInteger(nodes) || nodes < 1 || nodes > WORKBENCH_LIMITS.nodes)
    return wrong('nodes', model === 'crash' ? '3' : '4', `a whole number from 1 to ${WORKBENCH_LIMITS.nodes}`)
  if (goal === undefined) return wrong('goal', "'value'", "'value', 'log' or 'store'")
  if (goal === 'store' && model !== 'crash')
    return invalid("A store needs model = 'crash', because its clients believe any reply.")
  if (exported.start !== 'function') return invalid('The file must export the function start(node).')
  if (exported.receive !== 'function') return invalid('The file must export the function receive(node, from, message).')
  return { model, nodes, goal }
}

/** Reads the guest's report of an exception, which includes what the handler had done until then. */
function thrownIn(
  answer: string,
  scripts: readonly Script[],
  file?: string
): { error: LoadError; actions: string; isProtocols: boolean } | null {
  if (!answer.startsWith('!')) return null
  const { name, message, stack, actions, isProtocols } = JSON.parse(answer.slice(1)) as Record<
    'name' | 'message' | 'stack' | 'actions',
    string
  > & { isProtocols: boolean }
  return {
    error: {
      code: 'exception',
      message: withRemedy(name, withCallee(message, stack, scripts)),
      line: lineIn(stack, file)
    },
    actions,
    isProtocols
  }
}
