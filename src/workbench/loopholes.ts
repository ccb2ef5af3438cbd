/** Finds what a protocol that survived a search has kept out of its reach. */
import type { Attack } from '#shared/workbench/workbench'
import { exposes } from './alter.ts'
import { invalid, type LoadError } from './module.ts'
import type { Protocol } from './protocol.ts'
import { runScenario } from './run.ts'

const COMPILES = 'It runs code from eval or new Function, whose conditions the attack “alter” cannot change.'
const ENCODES = 'No message has a decided value in a field of its own, so the attack “alter” cannot replace it.'
const WATCHES =
  'The checks read state that has a getter, a proxy or a replaced method, so it can tell when it is checked.'
const OUT_OF_REACH =
  'The attack “alter” can change neither this protocol’s code nor its values. Write the code without eval and new Function, or send each value in a field of its own.'

/** The form of what `nextValue()` returns. */
const PROPOSED = /^[a-z]\d+$/

function encodesValues(protocol: Protocol, seed: number): boolean {
  const { steps, messages } = runScenario(protocol, { seed, twins: [], faults: [], secret: seed })
  const decided = steps.flatMap(({ decisions }) => decisions.map(({ value }) => value ?? ''))
  const values = new Set(decided.filter(value => PROPOSED.test(value)))
  return values.size > 0 && messages.length > 0 && !messages.some(({ text }) => exposes(text, values))
}

/** Returns reasons to read the protocol, or an error if a whole attack could not reach it. */
export function loopholesOf(protocol: Protocol, attacks: readonly Attack[], seed: number): string[] | LoadError {
  const isAltered = attacks.includes('alter')
  const encodes = isAltered && encodesValues(protocol, seed)
  const { code, state } = protocol.used
  const compiles = isAltered && code === true
  if (compiles && encodes) return invalid(OUT_OF_REACH)
  return [compiles && COMPILES, encodes && ENCODES, state === true && WATCHES].filter(each => each !== false)
}
