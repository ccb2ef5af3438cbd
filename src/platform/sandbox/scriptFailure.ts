/** Words the ways in which a script's call can fail. */
import { SCRIPT_MEMORY_BYTES } from '#agent/script/view'
import type { ScriptFailure, ScriptRun } from '#agent/script/view'
import type { Trap } from './interpreter.ts'
import { loopLineOf } from './loopLine.ts'
import { MAX_ANSWER_LENGTH } from './prelude.ts'
import { hintFor } from './scriptHints.ts'

/** Error messages from a script are truncated to this many characters. */
const MAX_MESSAGE_LENGTH = 300
/** How deeply a result may nest arrays and objects. The host copies it with functions that recurse on the engine's stack. */
const MAX_ANSWER_DEPTH = 500

export type Failure = Extract<ScriptRun['result'], { ok: false }>

export const failure = (code: ScriptFailure, message: string, line: number | null = null): Failure => ({
  ok: false,
  code,
  message,
  line
})

const OUT_OF_MEMORY = `The script needed more than its ${SCRIPT_MEMORY_BYTES / 1024 / 1024} MiB of memory. Keep fewer or smaller arrays, strings and objects.`
const OUT_OF_STEPS = 'The script ran out of fuel: it took too many steps for one decision.'
const OUT_OF_TICKS =
  'The script ran out of fuel: it did too much work for one decision. Searching, sorting, copying and regular expressions use fuel too.'

export const NOT_AWAITED = failure(
  'bad-result',
  '“decide” returned a promise or a generator, but a script cannot wait. Remove async, await and yield, and return the decision itself.'
)
export const NOTHING_RETURNED = failure(
  'bad-result',
  '“decide” returned nothing. End it with a decision, such as return { social: { meme: { square: [9, 9] } } }.'
)

/** @param json '' if the result was too long */
export function resultOf(json: string): ScriptRun['result'] {
  if (json === '')
    return failure('bad-result', `The result of “decide” is longer than ${MAX_ANSWER_LENGTH} characters.`)
  if (json.length > 2 * MAX_ANSWER_DEPTH && depthOf(json) > MAX_ANSWER_DEPTH)
    return failure(
      'bad-result',
      `The result of “decide” is nested more than ${MAX_ANSWER_DEPTH} deep. Use a flat list.`
    )
  return { ok: true, json }
}

function depthOf(json: string): number {
  let depth = 0
  let deepest = 0
  let isInString = false
  for (let i = 0; i < json.length; i++) {
    const character = json[i]
    if (character === '\\') i++
    else if (character === '"') isInString = !isInString
    else if (isInString) continue
    else if (character === '[' || character === '{') deepest = Math.max(deepest, ++depth)
    else if (character === ']' || character === '}') depth--
  }
  return deepest
}

export interface Thrown {
  readonly name: string
  readonly message: string
  readonly stack: string
}

/** @param isLoading whether the script's top level threw */
export function failureOfThrown({ name, message, stack }: Thrown, source: string, isLoading: boolean): Failure {
  const line = scriptLineOf(stack)
  if (name === 'InternalError' && message === 'out of memory') return failure('out-of-memory', OUT_OF_MEMORY, line)
  const code = isLoading && name === 'SyntaxError' ? 'syntax' : 'threw'
  const thrown = `${name === '' ? 'The script threw' : name}: ${message.slice(0, MAX_MESSAGE_LENGTH)}`
  const hint = hintFor(name, message, source.split('\n')[(line ?? 0) - 1] ?? '')
  return failure(code, hint === null ? thrown : `${thrown}. ${hint}`, line)
}

export const outOfSteps = (stack: string, source: string): Failure =>
  failure('out-of-fuel', OUT_OF_STEPS, loopLineOf(source, scriptLineOf(stack)))

export function failureOfTrap(trap: Trap, stack: string): Failure {
  const line = scriptLineOf(stack)
  switch (trap) {
    case 'memory':
      return failure('out-of-memory', OUT_OF_MEMORY)
    case 'fuel':
      return failure('out-of-fuel', OUT_OF_TICKS, line)
    case 'depth':
      return failure('threw', 'InternalError: stack overflow. Look for very deep recursion or nesting.', line)
    case 'crash':
      return failure('threw', 'The script crashed the interpreter. Look for very deep recursion or nesting.')
  }
}

function scriptLineOf(stack: string): number | null {
  const found = /script\.js:(\d+)/.exec(stack)
  return found === null ? null : Number(found[1])
}
