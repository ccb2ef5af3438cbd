/**
 * An agent that meets another of the sandbox's limits in most turns, and works hard in the others. No three turns in a
 * row run out of fuel or memory, so it plays to the end.
 */
export const HOSTILE_AGENT = `const noise = new Float64Array(1000).map((_, i) => Math.sin(i) ** 3)
const tricks = [
  () => { for (;;); },
  () => { const f = () => f(); f() },
  () => { const bytes = new Uint8Array(2e6); for (;;) bytes.slice() },
  () => { const f = () => [1].map(f); f() },
  () => { for (const all = []; ; ) all.push(new Array(999).fill(0)) },
  () => eval('('.repeat(30000)),
  () => { const n = 7n ** 100000n; for (;;) n * n },
  () => JSON.parse('['.repeat(30000)),
  () => /^(a+)+$/.test('a'.repeat(64) + 'b'),
  () => new RegExp('(?:'.repeat(30000)),
  () => { const seen = new Array(1e4).fill(0); for (let i = 0; i < 1500; i++) seen.includes(1) },
  () => { const bytes = new Uint8Array(1), o = { valueOf() { bytes[0] = o } }; bytes[0] = o },
  () => { class A { constructor() { new A() } } new A() },
  () => { globalThis.f = () => new Function('f()')(); f() },
  () => eval('{'.repeat(30000)),
  () => { let p = {}; for (let i = 0; i < 30000; i++) p = new Proxy(p, {}); Object.keys(p) },
  () => { const a = []; a[0] = a; a.flat(Infinity) },
  () => { const depth = n => n && 1 + depth(n - 1); return depth(600) },
  () => new Uint8Array(new Float64Array([0 / 0, Math.sqrt(-1), -(Infinity - Infinity)]).buffer),
  () => noise.toSorted().reduce((sum, x) => sum + Math.exp(x) + Math.atan2(x, 3), 0)
]

export function decide({ match }) {
  console.log('turn', match.turn)
  console.log(tricks[match.turn - 1]?.())
  return { social: { meme: { square: [32 * Math.random(), 16 + 16 * noise[match.turn]] } } }
}
`
