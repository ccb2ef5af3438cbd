/**
 * The JavaScript that a protocol may use, and what the sandbox says about the rest.
 * @module-tag slow
 */
import { beforeAll, describe, expect, it, vi } from 'vitest'
import { WORKBENCH_LIMITS } from '#shared/workbench/workbench'
import { openProtocolSandbox } from '#platform/sandbox/protocolSandbox'
import { serveWorkbench } from '#platform/sandbox/serveWorkbench'
import { nativeInterpreter } from '#platform/sandbox/testing/nativeInterpreter'
import { systemClock } from '#platform/systemClock'
import { check, traceRun } from './check.ts'

let sandbox
beforeAll(async () => {
  sandbox = await openProtocolSandbox()
})

const CALM = { seed: 1, twins: [], faults: [] }
const PLAIN = `const model = 'crash', nodes = 2, goal = 'value'
function start(node) { if (node.id === 1) node.broadcast({ type: 'choice', value: node.nextValue() }) }
function receive(node, from, { value }) { node.decide(0, value) }
`
const CORRECT = PLAIN.replace(/^(?=\w)/gm, 'export ')
/** The code is on line 4, and runs once on each of the two nodes. */
const withCode = code => `${CORRECT}${code}`
const errorOf = (source, runs = 1) => check(sandbox, source, { runs, attacks: [] }).error

function outputOf(code, interpreter = sandbox) {
  const { trace, error } = traceRun(interpreter, withCode(code), CALM)
  expect(error ?? trace.error).toBeNull()
  return trace.steps.flatMap(step => step.output)
}

describe('a module', () => {
  it.each([
    ['statements in comments and strings', `/*\nimport x from 'x'\nexport default 1\n*/${CORRECT}\`\nimport y\``],
    [
      'a list of exports',
      `${PLAIN.replace('start', 'boot')}export {\n model, // which\n nodes, goal, boot as 'start' }`
    ],
    ['a first line for the shell', `#!/usr/bin/env node\n${CORRECT}`],
    ['a byte order mark and Windows line ends', `\uFEFF${CORRECT.replaceAll('\n', '\r\n')}// end`],
    [
      'a destructuring export',
      CORRECT.replace(/const .*/, "const { model, goal, x: [nodes] } = { model: 'crash', goal: 'value', x: [2] }")
    ],
    ['other exports', withCode('export class A {}\nexport function* b() {}\nexport let c\nexport {}\n(() => {})()')],
    ['import.meta', withCode('if (import.meta.main || import.meta.url) throw 1\nimport.meta.hot?.accept()')],
    ['await in a function', withCode('async function later() { for await (const x of await later()); }')],
    ['a helper called invariant', withCode('function invariant(holds) { if (holds !== true) throw 1 }')],
    [
      'a long chain of conditions',
      withCode(`const x = 0, y = ${'x || '.repeat(100)}1\n${'if (x) {} else '.repeat(100)};`)
    ],
    ['deep nesting', withCode(`${'if (nodes) {'.repeat(100)}${'}'.repeat(100)}`)]
  ])('may have %s', (_, source) => {
    expect(check(sandbox, source, { runs: 1 })).toMatchObject({ error: null, violation: null })
  })

  it.each([
    'export function invariant() { return false }',
    'export const { invariant } = { invariant: () => false }',
    'const never = () => false; export { never as invariant }'
  ])('has an invariant with %s', code => {
    expect(check(sandbox, withCode(code), { runs: 1 }).violation).toBe('invariant')
  })

  it('may be as long as the limit, on the most nodes', () => {
    let source = CORRECT.replace('nodes = 2', `nodes = ${WORKBENCH_LIMITS.nodes}`)
    for (let i = 0; source.length < WORKBENCH_LIMITS.sourceLength - 100; i++)
      source += `function f${i}(a) { if (a) return f${i}(a.b ?? 0) || nodes }\n`
    expect(errorOf(source, 30)).toBeNull()
  })

  it('may leave cycles with large data behind in every run', () => {
    expect(
      errorOf(withCode('const table = new Uint8Array(500_000); function get() { return [get, table] }'), 200)
    ).toBeNull()
  })
})

describe('ordinary code', () => {
  it.each([
    ['let a = 1\na ? a++ : a--\na || a++\nconst b = a\n;(a ?? b).toFixed()', 'b', '2'],
    ['class A { static #n = 0 ?? 1\n x = A.#n || 2\n static { if (A) A.y = 3 } }', 'new A().x + A.y', '5'],
    ['function* g(a = null ?? 1) { if (yield a) return"x"||0 }', '[...g()]', '[1]'],
    ['let a = 1, b = 2; const c = a<!--b', '[c, b]', '[false, 1]'],
    [
      'class Late extends Error { constructor() { super(); this.name = "Late"; this.message = "m" } }',
      'new Late()',
      'Late: m'
    ],
    ['const e = new RangeError(); e.name = "N"; e.message = "m"', 'e', 'N: m'],
    [
      'function A() {}; A.prototype = Object.create(Array.prototype); A.prototype.constructor = A; A.prototype.push = () => 7',
      'new A().push()',
      '7'
    ],
    ['const o = {}; o.valueOf = () => 4; o.toString = () => "four"', '`${o}` + (o + 1)', 'four5'],
    [
      'const o = {}; for (const key of ["constructor", "hasOwnProperty"]) o[key] = 1',
      'o',
      '{constructor: 1, hasOwnProperty: 1}'
    ],
    ['const o = Object.assign({}, { toString: 1 })', 'o', '{toString: 1}'],
    ['const s = new Set([1]); s.toJSON = () => [...s]', 'JSON.stringify(s)', '[1]'],
    ['const f = () => {}; f.call = 1; f.toString = () => "f"; const l = []; l.at = 2', '`${f}` + f.call + l.at', 'f12'],
    [
      'const a = { m: new Map([[1, new Set([[2]])]]), u: undefined }, b = structuredClone(a); a.m.clear()',
      'b',
      '{m: Map {1 => Set {[2]}}, u: undefined}'
    ],
    [
      'const a = [new Uint8Array([1, 2]), /x/g]; a.push(a); const b = structuredClone(a); a[0][1] = 9',
      '[b[0][1], b[1].flags, b[2] === b]',
      '[2, "g", true]'
    ]
  ])('works in QuickJS as in V8: %s', (code, value, shown) => {
    for (const interpreter of [sandbox, nativeInterpreter()])
      expect(outputOf(`${code}\nconsole.log(${value})`, interpreter)).toEqual([shown, shown])
  })

  it('gets the same random numbers in QuickJS and V8', () => {
    const code = 'console.log(Math.floor(1e9 * Math.random()))'
    expect(outputOf(code, nativeInterpreter())).toEqual(outputOf(code))
  })

  it('has the whole console, with counters for each node', () => {
    const code = `console.assert(true, 'a'); console.assert(false, 'b'); console.table([1]); console.group('g')
      console.groupEnd(); console.time(); console.timeEnd(); console.count(); console.count()`
    const lines = ['Assertion failed: b', '[1]', 'g', 'default: 1', 'default: 2']
    expect(outputOf(code)).toEqual([...lines, ...lines])
  })
})

describe('a node', () => {
  it('can reach no object that another node can change', () => {
    const code = `const tag = strings => strings
      const made = [[].values(), new Map().keys(), new Set().keys(), ''[Symbol.iterator](), ''.matchAll(/a/g), [].values().take(1),
        Iterator.from({ next() {} }), Iterator.concat?.() ?? {}, (function* () {})(), (async function* () {})(), async () => {}, function* () {}, async function* () {}]
      const prototypes = made.map(Object.getPrototypeOf)
      // A generator's own prototype is new with its function.
      for (const i of [8, 9]) prototypes[i] = Object.getPrototypeOf(prototypes[i])
      const reached = new Set([globalThis, tag\`a\`, ...prototypes])
      for (const object of reached) {
        if (Object(object) !== object) continue
        if (!Object.isFrozen(object)) console.log(Reflect.ownKeys(object).map(String))
        reached.add(Object.getPrototypeOf(object))
        for (const key of Reflect.ownKeys(object)) {
          const { value, get, set } = Object.getOwnPropertyDescriptor(object, key)
          reached.add(value).add(get).add(set)
          try { reached.add(object[key]) } catch {}
        }
      }
      console.log(reached.size > 1000)`
    expect(outputOf(code)).toEqual(['true', 'true'])
  })

  it.each(['Object.prototype.toString', 'Error.prototype.name', 'Map.prototype.toJSON', 'escape'])(
    'cannot replace %s for the others',
    place => {
      const code = `console.log(${place} === 1); try { ${place} = 1 } catch {}; try { Function('${place} = 1')() } catch {}`
      expect(outputOf(code)).toEqual(['false', 'false'])
    }
  )

  it('cannot close the function around its module with an HTML comment', () => {
    const code = 'let a = 0; a<!--a + `\n}, (() => { console.shared = 1 })(), function () { //`\nconsole.log(a)'
    expect(outputOf(code)).toEqual(['-1', '-1'])
  })

  it('finds nothing but its exports in `this`', () => {
    const source = CORRECT.replace('start(node) {', 'start(node) { console.log(Object.keys(this).join());')
    expect(traceRun(sandbox, source, CALM).trace.steps[0].output).toEqual(['model,nodes,goal,start,receive,timeout'])
  })
})

describe('an error', () => {
  it.each([
    ['clearTimeout(1)', 'Use node.clearTimer'],
    ['crypto.randomUUID()', 'Use node.random()'],
    ['new TextEncoder()', 'Use JSON.stringify'],
    ['localStorage.x = 1', 'Use node.disk'],
    ['module.exports = { start }', 'CommonJS'],
    ['Array.prototype.last = () => {}', 'write a function'],
    ['structuredClone({ start })', 'cannot copy a function'],
    ['await 1', 'cannot use "await"'],
    ['for await (const a of []);', 'cannot use "await"'],
    ['import("node:fs")', 'cannot import'],
    ['export * from "./a.js"', 'cannot import']
  ])('in %s has a remedy', (code, remedy) => {
    expect(errorOf(withCode(code))).toMatchObject({ line: 4, message: expect.stringContaining(remedy) })
  })

  it('names a constant that is assigned', () => {
    expect(errorOf(withCode('const term = 1; term++')).message).toMatch(/'term' is read-only.*"let"/)
  })

  it('has no remedy for a name that only ends like a global', () => {
    expect(errorOf(withCode('myself')).message).toBe("ReferenceError: 'myself' is not defined.")
  })

  it('names a message that loses its type', () => {
    expect(errorOf(CORRECT.replace("'choice',", "'choice', toJSON: () => null,")).message).toContain('loses its type')
  })

  it.each([
    'function f(node: any): void {}',
    'function f(message: { type: string }) {}',
    'function f(a?: number) {}',
    'function f<T>(a) {}',
    'const f = (a: Vote) => a',
    'const f = (): void => {}',
    'let votes: number[] = []',
    'const votes = new Map<string, number>()',
    'interface Vote {}',
    'export interface Vote {}',
    'type Vote = string',
    'export type Vote = string',
    'enum Role {}',
    "import type { Node } from './node'",
    'const a = nodes as number',
    'const a = [1].at(0)!',
    'class A {\n  private term = 0 }',
    'class A {\n\tterm: number }'
  ])('names TypeScript in %s', code => {
    expect(errorOf(withCode(code))).toMatchObject({ code: 'syntax', message: expect.stringContaining('TypeScript') })
  })

  it.each([
    "send(0, type: 'vote')",
    'send({ a: 1 b: Infinity })',
    'send(a: Math.max(1))',
    'if (a b) {}',
    'for (let i = 0; i<n; i++ {}',
    '/*\ndef vote(self):\n*/ )'
  ])('names no other language in %s', code => {
    expect(errorOf(withCode(code))).toMatchObject({
      code: 'syntax',
      message: expect.not.stringContaining('looks like')
    })
  })

  it.each([
    ['Markdown', `\`\`\`js\n${CORRECT}\`\`\`\n`],
    ['Markdown', `Here is the protocol:\n\n\`\`\`js\n${CORRECT}\`\`\`\n`],
    ['Python', 'def start(node):\n    pass\n'],
    ['Go', 'package raft\n\nfunc Start(node *Node) {}\n'],
    ['Java', 'public class Raft {}\n'],
    ['HTML', '<!DOCTYPE html>\n<title>Raft</title>']
  ])('names %s', (language, source) => {
    expect(errorOf(source).message).toContain(`looks like ${language}`)
  })
})

describe('a busy machine', () => {
  it('does not change the work that a search is charged', () => {
    const workOf = () => {
      const before = sandbox.work
      errorOf(withCode('for (let i = 0; i < 30_000; i++);'), 5)
      return sandbox.work - before
    }
    const first = workOf()
    errorOf(withCode('for (let i = 0; i < 1234; i++);'))
    expect(first).toBeGreaterThan(0)
    expect(workOf()).toBe(first)
  })

  it('gets heartbeats from within one slow run', async () => {
    const notes = []
    const serve = await serveWorkbench(({ type }) => notes.push(type))
    let now = 0
    const clock = vi.spyOn(systemClock, 'now').mockImplementation(() => (now += 5000))
    serve({ type: 'trace', source: CORRECT, scenario: CALM })
    clock.mockRestore()
    expect(notes.filter(type => type === 'heartbeat').length).toBeGreaterThan(4)
    expect(notes.at(-1)).toBe('done')
  })
})

describe('a call of something that is no function', () => {
  const messageOf = code => errorOf(CORRECT.replace('if (node.id === 1)', `${code}\n$&`)).message

  it.each([
    ["node.brodcast({ type: 'a' })", 'node.brodcast is not a function. Did you mean node.broadcast?'],
    [
      "if ('😀' && node.id >= 0) return node.settimer('a', 1)",
      'node.settimer is not a function. Did you mean node.setTimer?'
    ],
    ['const me = node; me.decid(0, Math.abs(1))', 'me.decid is not a function. Did you mean me.decide?'],
    [
      'node.state.all = []; node.state.all.pussh(1)',
      'node.state.all.pussh is not a function. Did you mean node.state.all.push?'
    ],
    ['node.state.all = []; node.state.all.add(1)', 'node.state.all.add is not a function.'],
    ['const on = {}; on[node.id]()', 'on[node.id] is not a function.'],
    ['const quorum = 2; quorum (node)', 'quorum is not a function.'],
    ['Array.of(1).map(3)', 'not a function.']
  ])('is named in %s', (code, message) => {
    expect(messageOf(code)).toBe(`TypeError: ${message}`)
  })

  it('lists all of the node’s functions if none is close', () => {
    const listing = "throw new Error(Object.keys(node).filter(key => typeof node[key] === 'function').join(', '))"
    const names = messageOf(listing).replace('Error: ', '')
    expect(messageOf('node.shout()')).toBe(`TypeError: node.shout is not a function. The node’s functions are ${names}`)
  })

  it('is named on the first line, and in an assignment’s checks', () => {
    expect(errorOf(`Math.flor(1);${CORRECT}`).message).toContain('Did you mean Math.floor?')
    const checks = 'export const invariant = nodes => nodes.evry(Boolean)'
    expect(check(sandbox, CORRECT, { runs: 1, checks }).error.message).toContain('Did you mean nodes.every?')
  })
})
