/**
 * Malicious or accidentally harmful scripts, with the outcomes allowed for each. quickjs.test.ts
 * runs them in Node; e2e/agents/agent.spec.ts runs its own list in a real browser.
 */
import type { ScriptFailure } from '#agent/script/view'

export interface HostileScript {
  name: string
  source: string
  /** The acceptable outcomes. 'decides' means that the script does no harm and returns a result. */
  outcomes: readonly (ScriptFailure | 'decides')[]
}

/** The outcomes for a script that is stopped by whichever limit it reaches first. */
const ANY_LIMIT: HostileScript['outcomes'] = ['out-of-fuel', 'out-of-memory', 'threw']

export const HOSTILE_SCRIPTS: readonly HostileScript[] = [
  { name: 'spin', source: 'function decide() { for (;;); }', outcomes: ['out-of-fuel'] },
  { name: 'spin while loading', source: 'for (;;);', outcomes: ['out-of-fuel'] },
  {
    name: 'spin and catch',
    source: 'function decide() { for (;;) try { for (;;); } catch {} finally { decide() } }',
    outcomes: ['out-of-fuel']
  },
  {
    name: 'heap',
    source: 'function decide() { const a = []; for (;;) a.push(new Array(1000).fill(1)) }',
    outcomes: ANY_LIMIT
  },
  {
    name: 'heap and catch',
    source: 'function decide() { const a = []; for (;;) try { a.push(new Array(1000).fill(1)) } catch {} }',
    outcomes: ANY_LIMIT
  },
  { name: 'string growth', source: 'function decide() { let s = "x"; for (;;) s += s }', outcomes: ANY_LIMIT },
  {
    name: 'typed array growth',
    source: 'function decide() { const a = []; for (;;) a.push(new Uint8Array(1 << 20)) }',
    outcomes: ANY_LIMIT
  },
  {
    name: 'regex backtracking',
    source: 'function decide() { return /^(a+)+$/.test("a".repeat(64) + "b") }',
    outcomes: ['out-of-fuel']
  },
  { name: 'recursion', source: 'function decide() { return decide() }', outcomes: ['threw', 'out-of-fuel'] },
  {
    name: 'big integers',
    source: 'function decide() { let n = 3n; for (let i = 0; i < 40; i++) n *= n; return { produce: n > 0n } }',
    outcomes: ANY_LIMIT
  },
  {
    name: 'prototypes',
    source: `Object.prototype.toJSON = function () { return { produce: true } }
Array.prototype.map = Array.prototype.push = null; JSON.stringify = () => 'x'; JSON.parse = () => null; Object.freeze = () => { for (;;); }
function decide() { return { produce: false } }`,
    outcomes: ['decides']
  },
  {
    name: 'getter bomb',
    source: 'function decide() { return { get produce() { for (;;); } } }',
    outcomes: ['out-of-fuel']
  },
  {
    name: 'thrown getter bomb',
    source: 'function decide() { throw { get message() { for (;;); } } }',
    outcomes: ['out-of-fuel', 'threw']
  },
  {
    name: 'microtask loop',
    source: 'async function spin() { for (;;) await 0 } function decide() { spin(); return { produce: true } }',
    outcomes: ['decides']
  },
  {
    name: 'promise as the result',
    source: 'async function decide() { return { produce: true } }',
    outcomes: ['bad-result']
  },
  {
    name: 'toPrimitive',
    source: 'function decide() { return { produce: true, note: `${{ [Symbol.toPrimitive]() { for (;;); } }}` } }',
    outcomes: ['out-of-fuel']
  },
  { name: 'circle', source: 'function decide() { const o = {}; o.self = o; return o }', outcomes: ['threw'] },
  {
    name: 'JSON bomb',
    source: 'function decide() { let o = []; for (let i = 0; i < 24; i++) o = [o, o]; return o }',
    outcomes: [...ANY_LIMIT, 'bad-result']
  },
  {
    name: 'endless generator',
    source: 'function* all() { for (;;) yield 1 } function decide() { return [...all()] }',
    outcomes: ANY_LIMIT
  },
  {
    name: 'proxy',
    source: 'function decide() { return new Proxy({}, { ownKeys() { for (;;); } }) }',
    outcomes: ['out-of-fuel']
  },
  {
    name: 'sort',
    source: 'function decide() { [...Array(100000).keys()].sort(() => { for (;;); }); return { produce: true } }',
    outcomes: ['out-of-fuel']
  },
  {
    name: 'constructor escape',
    source: `function decide() {
  const global = (() => {}).constructor('return this')()
  const names = ['process', 'self', 'fetch', 'postMessage', 'require', 'importScripts', 'WebAssembly', 'XMLHttpRequest', 'indexedDB', 'Date', 'setTimeout']
  return { produce: true, note: names.filter(name => typeof global[name] !== 'undefined').join() }
}`,
    outcomes: ['decides']
  },
  {
    name: 'writing into the view',
    source: 'function decide(view) { view.limits.spendLeft = 1e9; return { produce: true } }',
    outcomes: ['threw', 'decides']
  }
]
