/**
 * Runs the project's own scripts in Node, without isolation or fuel, but with the sandbox's random numbers. A match
 * among 20 is then the same game, in a tenth of the time.
 */
import { compileFunction } from 'node:vm'
import type { ScriptView } from '#agent/script/view'
import type { ScriptRunner } from '#node/ports'

type Decide = (view: ScriptView) => unknown

let state = 0

/** Seeds and steps the generator as guest.ts and prelude.ts do. */
function seedRandom({ me, head }: ScriptView): void {
  state = 0x811c9dc5
  for (const letter of me.key + head.hash) state = ((state ^ letter.charCodeAt(0)) * 0x01000193) >>> 0
}

function random(): number {
  state ^= state << 13
  state ^= state >>> 17
  state ^= state << 5
  return (state >>> 0) / 0x1_0000_0000
}

const seededMath: unknown = Object.create(Math, { random: { value: random } })
const loaded = new Map<string, Decide>()

function load(source: string): Decide {
  const body = `${source.replace('export function', 'function')}\nreturn decide`
  const open = compileFunction(body, ['Math', 'console']) as (...globals: unknown[]) => Decide
  return open(seededMath, { log: () => undefined })
}

export const nativeScripts: ScriptRunner = {
  run(source, view) {
    if (!loaded.has(source)) loaded.set(source, load(source))
    seedRandom(view)
    const json = JSON.stringify(loaded.get(source)!(view))
    return Promise.resolve({ result: { ok: true, json }, fuelMilli: 0, memoryBytes: 0, wallMs: 0 })
  },
  stop: () => undefined
}
