/** @module-tag slow */
import { beforeAll, describe, expect, it } from 'vitest'
import type { ScriptView } from '#agent/script/view'
import { openSandbox } from './quickjs.ts'
import type { Sandbox } from './quickjs.ts'

const VIEW = { head: { hash: 'ab' }, me: { key: 'cd' }, agents: [{ key: 'cd' }], memory: null } as unknown as ScriptView

let sandbox: Sandbox
beforeAll(async () => void (sandbox = await openSandbox()))

/** The work is on line 3. */
const scriptOf = (work: string): string =>
  `export function decide(view) {\n  console.log('before')\n  ${work}\n  return {}\n}`
const run = (work: string) => sandbox.run(scriptOf(work), VIEW)

describe('fuel', () => {
  it.each([
    ['searching a list', 'const seen = new Array(1e4).fill(0); for (let i = 0; i < 5000; i++) seen.includes(1)'],
    ['searching a text', '"a".repeat(2e6).indexOf("a".repeat(1e6) + "b")'],
    ['copying', 'const bytes = new Uint8Array(2e6); for (let i = 0; i < 9000; i++) bytes.slice()'],
    ['filling', 'const bytes = new Uint8Array(4e6); for (let i = 0; i < 9000; i++) bytes.fill(1)'],
    ['big integers', 'const n = 7n ** 100000n; for (let i = 0; i < 9000; i++) n * n'],
    ['one call of a built-in', 'Array.prototype.reverse.call({ length: 2 ** 50 })'],
    ['a regular expression', '/^(a+)+$/.test("a".repeat(64) + "b")'],
    ['recursion without a loop', 'const twice = n => n && twice(n - 1) + twice(n - 1); twice(60)']
  ])('runs out in %s, even inside try, and the line and the log are kept', (_, work) => {
    expect(run(`try { ${work} } catch {}`)).toMatchObject({
      result: { code: 'out-of-fuel', line: 3 },
      output: ['before'],
      fuelMilli: 1000
    })
  })

  it.each([
    ['distances', 'sum += Math.hypot(points[i % 150].x - i, points[i % 150].y)', 660_000],
    ['pairs', 'const [x, y] = points[i % 150].square; sum += Math.exp(-(x * x + y * y) / 20)', 280_000],
    ['keys', 'const key = `${i % 32},${i % 31}`; seen.set(key, (seen.get(key) ?? 0) + 1)', 280_000],
    ['small copies', 'const copy = { ...points[i % 150], at: [i % 32, 3].join() }; sum += copy.at.length', 660_000]
  ])('lasts for two million steps of ordinary code with %s', (_, step, count) => {
    const points = 'Array.from({ length: 150 }, (_, i) => ({ x: i % 32, y: i % 7, square: [i % 31, i % 17] }))'
    const { result, fuelMilli } = run(`const points = ${points}, seen = new Map(); let sum = 0
      for (let i = 0; i < ${count}; i++) { ${step} }`)
    expect(result.ok).toBe(true)
    expect(fuelMilli).toBeGreaterThan(800)
  })

  it('is reported to a thousandth', () => {
    const figures = [500, 1500, 2500, 500_500].map(count => run(`for (let i = 0; i < ${count}; i++);`).fuelMilli)
    expect(figures).toEqual([1, 2, 3, 501])
  })

  it('pays for the top level in every call, although it runs once', () => {
    const source = 'console.log("top"); for (let i = 0; i < 400_500; i++);\nfunction decide() { return {} }'
    const first = sandbox.run(source, VIEW)
    expect(first).toMatchObject({ fuelMilli: 401, output: ['top'] })
    expect(sandbox.run(source, VIEW)).toEqual(first)
  })
})

const NESTED = {
  calls: 'const f = () => f(); f()',
  callbacks: 'const f = () => [1].map(f); f()',
  conversions: 'const bytes = new Uint8Array(1), o = { valueOf() { bytes[0] = o } }; bytes[0] = o',
  brackets: 'eval("(".repeat(30000))',
  JSON: 'JSON.parse("[".repeat(30000))',
  'a regular expression': 'new RegExp("(?:".repeat(30000))',
  proxies: 'let p = {}; for (let i = 0; i < 30000; i++) p = new Proxy(p, {}); Object.keys(p)'
}

describe('nesting', () => {
  it.each(Object.entries(NESTED))('of %s ends at the sandbox’s own limit', (_, work) => {
    expect(run(work)).toMatchObject({
      result: { code: 'threw', message: expect.stringContaining('stack overflow'), line: 3 },
      output: ['before']
    })
  })

  it('allows 600 plain calls, and 150 through callbacks', () => {
    expect(run('const fill = n => n && 1 + fill(n - 1); fill(600)').result.ok).toBe(true)
    expect(run('const visit = n => n && [n - 1].forEach(visit); visit(150)').result.ok).toBe(true)
  })

  it('in the source never reaches the host’s stack', () => {
    expect(run(`${'('.repeat(9000)}1${')'.repeat(9000)}`).result).toMatchObject({ code: 'threw' })
    const chain = `const a = {}; a.a = a\nconst think = () => !a${'.a'.repeat(9000)}\nexport { think as decide }`
    expect(sandbox.run(chain, VIEW).result).toEqual({ ok: true, json: 'false' })
  })

  it('in the result is limited, but brackets in a text do not count', () => {
    expect(run('let a = []; for (let i = 0; i < 600; i++) a = [a]; return a').result).toMatchObject({
      code: 'bad-result'
    })
    expect(run('return { note: "\\"[".repeat(900) }').result.ok).toBe(true)
  })
})

it('gives a call the same outcome in a new sandbox and after any other call', async () => {
  const sources = [
    'const table = new Float64Array(50000)\nfunction decide() { const sum = table.reduce((a, b) => a + b); table.fill(1); return sum }',
    ...[
      'const bytes = new Uint8Array(3e6).fill(255); for (;;) bytes.slice()',
      'for (const all = []; ; ) all.push({ view })',
      'const marks = new Map(); for (let i = 0; i < 9000; i++) marks.set({}, view.agents)',
      ...Object.values(NESTED)
    ].map(scriptOf)
  ]
  const alone = []
  for (const source of sources) alone.push((await openSandbox()).run(source, VIEW))
  expect(sources.map(source => sandbox.run(source, VIEW))).toEqual(alone)
  expect(sources.toReversed().map(source => sandbox.run(source, VIEW))).toEqual(alone.toReversed())
})

it('gives the top level the random numbers that 0.10.0 gave it, in every call', () => {
  const source = 'const first = Math.random()\nfunction decide() { return [first, Math.random()] }'
  const draws = ['ab', 'ef'].map(hash => sandbox.run(source, { ...VIEW, head: { ...VIEW.head, hash } }).result)
  expect(draws).toMatchObject([
    { json: '[0.7546417138073593,0.17772510671056807]' },
    { json: '[0.055800518253818154,0.10975577868521214]' }
  ])
})
