/** @module-tag slow */
import { Worker } from 'node:worker_threads'
import { readFileSync } from 'node:fs'
import { afterAll, describe, expect, it } from 'vitest'
import { SCRIPT_MEMORY_BYTES } from '#agent/script/view'
import type { ScriptRun, ScriptView } from '#agent/script/view'
import { EXAMPLES } from '#agent/config/presets'
import { validateDecision } from '#agent/script/decision'
import { personalityOf } from '#core/opinions/personalities'
import { systemClock } from '../systemClock.ts'
import { openSandbox } from './quickjs.ts'
import { ScriptHost } from './scriptHost.ts'
import type { SandboxWorker } from './scriptHost.ts'
import { HOSTILE_SCRIPTS } from './testing/hostile.ts'

const ME = { key: 'aa'.repeat(32), name: 'Moth', balance: 5000, active: true, blocksMade: 1, missed: 0 }
const VIEW: ScriptView = {
  height: 7,
  now: 1000,
  head: { height: 6, hash: 'ab'.repeat(32), finalHeight: 5, proposer: ME.key, maker: ME.key },
  rules: { family: 'chaos', mode: 'rotation', blockIntervalMs: 1000, slotMs: 500 },
  turn: { rank: 0 },
  mempool: { count: 0, bytes: 0, fees: 0, best: [] },
  me: ME,
  agents: [ME],
  peers: 1,
  opinions: [],
  social: null,
  backing: null,
  match: { size: 32, turn: 1, turns: 25, entries: [], listeners: [] },
  limits: {
    maxTransactions: 10,
    spendLeft: 0,
    weights: { technical: 700, social: 200, meme: 100, extra: 0 },
    weightShift: 200
  },
  memory: null
}

function spawnThread(): SandboxWorker {
  const worker = new Worker(new URL('./testing/thread.ts', import.meta.url))
  return {
    post: job => worker.postMessage(job),
    onNote: handler => void worker.on('message', handler),
    onError: handler => void worker.once('error', error => handler(String(error))),
    terminate: () => void worker.terminate()
  }
}

const resultOf = (run: ScriptRun | Omit<ScriptRun, 'wallMs'>): unknown =>
  run.result.ok ? JSON.parse(run.result.json) : run.result

describe('a script call', () => {
  it('passes the chain data to the script and returns the script’s result as plain data', async () => {
    const sandbox = await openSandbox()
    expect(
      resultOf(sandbox.run('const decide = ({ height, me }) => ({ produce: height === 7, note: me.name })', VIEW))
    ).toEqual({ produce: true, note: 'Moth' })
  })

  it('gives each agent its own random numbers', async () => {
    const sandbox = await openSandbox()
    const draws = ['aa', 'ab', 'ba'].map(byte => {
      const view = { ...VIEW, me: { ...ME, key: 'aa'.repeat(31) + byte } }
      return resultOf(sandbox.run('const decide = () => Math.random()', view))
    })
    expect(new Set(draws).size).toBe(3)
  })

  it('lets the script change its memory in place, and refuses a change that is not returned', async () => {
    const sandbox = await openSandbox()
    const run = (fields: string) =>
      resultOf(
        sandbox.run(`function decide(view) { view.memory.seen.push(2); return { produce: true, ${fields} } }`, {
          ...VIEW,
          memory: { seen: [1] }
        })
      )
    expect(run('memory: view.memory')).toEqual({ produce: true, memory: { seen: [1, 2] } })
    expect(run('memory: null')).toEqual({ produce: true, memory: null })
    expect(run('')).toMatchObject({ ok: false, message: expect.stringContaining('changed but not returned') })
  })

  it.each([
    ['new Set([7])', 'memory.kept is an instance of Set'],
    ['[{ prices: new Map() }]', 'memory.kept[0].prices is an instance of Map'],
    ['new (class Ledger {})()', 'memory.kept is an instance of Ledger'],
    ['new Uint8Array(2)', 'memory.kept is an instance of Uint8Array'],
    ['Infinity', 'memory.kept is Infinity'],
    ['[NaN]', 'memory.kept[0] is NaN'],
    ['[1, , 3]', 'memory.kept[1] is undefined'],
    ['Object.assign([], { best: 1 })', 'memory.kept is an array with a named property'],
    ['{ toJSON: () => 1 }', 'memory.kept.toJSON is a function']
  ])('refuses a memory that holds %s', async (value, problem) => {
    const run = (await openSandbox()).run(`const decide = () => ({ produce: true, memory: { kept: ${value} } })`, VIEW)
    expect(run.result).toMatchObject({ ok: false, message: expect.stringContaining(problem) })
  })

  it('keeps a memory of plain data', async () => {
    const source = `const decide = () => ({ memory: [0.5, '', false, null, Object.create(null), { absent: undefined }] })`
    expect(resultOf((await openSandbox()).run(source, VIEW))).toEqual({ memory: [0.5, '', false, null, {}, {}] })
  })

  it('gives the same result for the same head block, even with Math.random, and a different result for another head block', async () => {
    const sandbox = await openSandbox()
    const source =
      'let n = 0; function decide() { return { produce: true, memory: [++n, Math.random(), Math.random()] } }'
    const [first, again] = [sandbox.run(source, VIEW), sandbox.run(source, VIEW)]
    expect(again).toEqual(first)
    expect(resultOf(sandbox.run(source, { ...VIEW, head: { ...VIEW.head, hash: 'cd'.repeat(32) } }))).not.toEqual(
      resultOf(first)
    )
  })

  it('leaves no state behind for the next call', async () => {
    const sandbox = await openSandbox()
    sandbox.run('globalThis.left = 1; Object.prototype.left = 1; function decide() { return { produce: true } }', VIEW)
    expect(
      resultOf(
        sandbox.run(
          'function decide() { return { produce: typeof left === "undefined" && {}.left === undefined } }',
          VIEW
        )
      )
    ).toEqual({ produce: true })
  })

  it('names the line at which a script ran out of fuel', async () => {
    const source = 'function decide(view) {\n  let n = 0\n  while (view.height > 0) n += Math.abs(1)\n}'
    expect((await openSandbox()).run(source, VIEW).result).toMatchObject({ code: 'out-of-fuel', line: 3 })
  })

  it('reports the interpreter steps (fuel) and the memory that the script used', async () => {
    const sandbox = await openSandbox()
    const idle = sandbox.run('function decide() { return { produce: true } }', VIEW)
    const busy = sandbox.run('function decide() { for (let i = 0; i < 500000; i++); return { produce: true } }', VIEW)
    expect(idle.fuelMilli).toBeLessThan(20)
    expect(busy.fuelMilli).toBeGreaterThan(10 * Math.max(1, idle.fuelMilli))
    expect(idle.memoryBytes).toBeGreaterThan(10_000)
    expect(idle.memoryBytes).toBeLessThan(SCRIPT_MEMORY_BYTES / 4)
  })

  it.each([
    ['syntax', 'function decide() {\n  return { produce: }\n}', 'syntax', 2],
    ['thrown', 'function decide() {\n\n  throw new RangeError("far")\n}', 'threw', 3],
    ['thrown while loading', '\nnull.x', 'threw', 2],
    ['a thrown string', 'function decide() { throw "no" }', 'threw', null],
    ['no decide', 'function decides() {}', 'no-decide', null],
    ['decide is a number', 'const decide = 3', 'no-decide', null],
    ['nothing returned', 'function decide() {}', 'bad-result', null],
    ['a function returned', 'function decide() { return decide }', 'bad-result', null],
    ['Date is unavailable', 'function decide() { return Date.now() }', 'threw', 1]
  ])('reports the error code and line number of a faulty script (case: %s)', async (_what, source, code, line) => {
    const { result } = (await openSandbox()).run(source, VIEW)
    expect(result).toMatchObject({ ok: false, code, line })
    expect(!result.ok && result.message).not.toBe('')
  })

  it.each([
    ['async function decide() { return { produce: false } }', 'returned a promise'],
    ['const decide = () => Promise.resolve({ produce: false })', 'returned a promise'],
    ['function* decide() { yield { produce: false } }', 'or a generator'],
    ['function decide() {\n  return await choose()\n}', 'cannot wait'],
    ['function decide() { setTimeout(decide, 1) }', 'cannot wait'],
    ['// Mine\r\nimport { choose } from "./choose.js"', 'imports nothing'],
    ['const { choose } = require("./choose.js")', 'Bundle your files into one ES module'],
    ['const decide = () => fetch("/api/status")', 'no access to the page, the network or files'],
    ['const decide = () => Date.now()', 'no clock']
  ])('names the real cause of the failure of %j', async (source, cause) => {
    const { result } = (await openSandbox()).run(source, VIEW)
    expect(result).toMatchObject({ ok: false, message: expect.stringContaining(cause) })
  })
})

describe('the memory limit', () => {
  const MIB = 1024 * 1024
  const scriptRetaining = (count: number, item: string): string =>
    `function decide() { const kept = []; for (let i = 0; i < ${count}; i++) kept.push(${item}); return kept.length }`
  const OUT_OF_MEMORY = { ok: false, code: 'out-of-memory', message: expect.stringContaining('more than its 8 MiB') }
  const FILL = 'for (;;) kept = { kept, more: [1, 2, 3] }'
  const GREEDY = [
    ['many small objects', scriptRetaining(300_000, '{ i }')],
    ['many strings', scriptRetaining(200, '"x".repeat(100_000) + i')],
    ['many arrays', scriptRetaining(200, 'new Array(10_000).fill(i)')],
    ['many buffers', scriptRetaining(200, `new Uint8Array(${MIB})`)],
    ['one growing array', 'function decide() { const kept = []; for (;;) kept.push(1, 2, 3, 4, 5, 6, 7, 8) }'],
    ['one growing map', 'function decide() { const kept = new Map(); for (let i = 0; ; i++) kept.set(i, "v" + i) }'],
    ['one large string', `function decide() { return "x".repeat(${9 * MIB}).length }`],
    ['a large answer', `function decide() { return new Array(100).fill("x".repeat(${MIB})) }`],
    [
      'a script that catches the error',
      `function decide() { let kept; try { ${FILL} } catch { kept = null } return true }`
    ],
    [
      'a script that fills the heap while loading',
      `let kept; try { ${FILL} } catch {} function decide() { return true }`
    ],
    ['pending promises', 'function decide() { for (;;) Promise.resolve(new Array(100).fill(0)).then(() => {}) }']
  ]

  it.each(GREEDY)(
    'stops a script that exhausts memory (%s) and leaves the whole heap to the next script',
    async (_name, source) => {
      const sandbox = await openSandbox()
      expect(sandbox.run(source, VIEW)).toMatchObject({ result: OUT_OF_MEMORY, memoryBytes: SCRIPT_MEMORY_BYTES })
      expect(resultOf(sandbox.run(scriptRetaining(30, `new ArrayBuffer(${MIB / 4})`), VIEW))).toBe(30)
    }
  )

  it('lets a script hold between 7.75 and 8 MiB of data', async () => {
    const sandbox = await openSandbox()
    expect(resultOf(sandbox.run(scriptRetaining(31, `new ArrayBuffer(${MIB / 4})`), VIEW))).toBe(31)
    expect(sandbox.run(scriptRetaining(32, `new ArrayBuffer(${MIB / 4})`), VIEW).result).toMatchObject(OUT_OF_MEMORY)
  })

  it('leaves the same memory available after many calls, even if those calls leak memory', async () => {
    const sandbox = await openSandbox()
    const leakyScript = `const cycle = { data: new ArrayBuffer(${3 * MIB}) }; cycle.self = cycle
      function decide() { Promise.resolve(new ArrayBuffer(${3 * MIB})).then(() => {}); return true }`
    for (let call = 0; call < 30; call++) expect(resultOf(sandbox.run(leakyScript, VIEW))).toBe(true)
    for (const [, source] of [...GREEDY, ...GREEDY])
      expect(sandbox.run(source!, VIEW).result).toMatchObject(OUT_OF_MEMORY)
    expect(resultOf(sandbox.run(scriptRetaining(31, `new ArrayBuffer(${MIB / 4})`), VIEW))).toBe(31)
  })

  it('reports the line of a single allocation that is too large', async () => {
    const { result } = (await openSandbox()).run(`function decide() {\n  return new ArrayBuffer(${9 * MIB})\n}`, VIEW)
    expect(result).toMatchObject({ ...OUT_OF_MEMORY, line: 2 })
  })
})

describe('the example scripts', () => {
  const bounds = { personality: personalityOf('lawful'), spendLeft: 500 }
  const others = ['bb', 'cc'].map(key => ({ ...ME, key: key.repeat(32), name: key, blocksMade: 3 }))
  const opinions = [false, true].map(approves => ({
    height: 6,
    proposer: ME.key,
    judge: others[0]!.key,
    approves,
    score: approves ? 10 : -10
  }))
  const viewOverrides: Partial<ScriptView>[] = [
    {},
    { agents: [ME, ...others], height: 20 },
    { opinions, turn: null },
    { agents: [ME, { ...others[0]!, blocksMade: 0 }] },
    { social: { influence: 500, people: [], memes: [], alliances: [] } },
    {
      height: 24,
      social: {
        influence: 500,
        people: others.map(({ key, name }, i) => ({
          key,
          name,
          personality: 'neutral',
          influence: 400,
          trustsMe: -100 * i,
          trusted: 0,
          validator: true
        })),
        memes: [3, 5].map(height => ({
          id: 'de'.repeat(32),
          by: others[0]!.key,
          mine: false,
          height,
          quality: 500,
          tags: ['calm', 'fork'],
          love: height,
          like: 0,
          dislike: 4,
          answered: false
        })),
        alliances: [
          { id: 'f1'.repeat(32), with: [others[0]!.key], state: 'active' },
          { id: 'f2'.repeat(32), with: [others[1]!.key], state: 'offered-to-me' }
        ]
      }
    }
  ]

  it.each([...new Set(Object.values(EXAMPLES).flat())])(
    'the example script %s returns valid decisions for a series of chain states without exceeding its resource limits',
    async name => {
      const source = readFileSync(new URL(`../../../public/agents/${name}.js`, import.meta.url), 'utf8')
      const sandbox = await openSandbox()
      let memory: unknown = null
      for (const override of [...viewOverrides, ...viewOverrides]) {
        const view = { ...VIEW, ...override, limits: { ...VIEW.limits, spendLeft: bounds.spendLeft }, memory }
        const { result, fuelMilli: fuelPermille } = sandbox.run(source, view)
        const decision = result.ok ? validateDecision(result.json, bounds) : result
        expect(decision).toMatchObject({ ok: true })
        expect(fuelPermille).toBeLessThan(100)
        if (decision.ok) memory = decision.value.memory === null ? null : JSON.parse(decision.value.memory)
      }
    }
  )
})

describe('hostile scripts in a worker thread', () => {
  const host = new ScriptHost(spawnThread, systemClock)
  afterAll(() => host.stop())

  it.each(HOSTILE_SCRIPTS)(
    'the hostile script "$name" fails in an expected way or finishes harmlessly, and the next script runs normally',
    async ({ source, outcomes }) => {
      const run = await host.run(source, VIEW)
      expect(outcomes).toContain(run.result.ok ? 'decides' : run.result.code)
      // The hostile script must not affect the next one.
      expect(resultOf(await host.run('function decide() { return { produce: true } }', VIEW))).toEqual({
        produce: true
      })
    }
  )

  it('enforces the memory limit in the thread', async () => {
    const run = await host.run(
      'function decide() { return Array.from({ length: 200 }, () => new Uint8Array(1 << 20)).length }',
      VIEW
    )
    expect(run.result).toMatchObject({ ok: false, code: 'out-of-memory' })
  })

  it('exposes no host globals to a script', async () => {
    const escape = HOSTILE_SCRIPTS.find(({ name }) => name === 'constructor escape')!
    expect(resultOf(await host.run(escape.source, VIEW))).toEqual({ produce: true, note: '' })
  })
})

describe('console', () => {
  const outputOf = async (body: string) => (await openSandbox()).run(`function decide(view) { ${body} }`, VIEW).output

  it('returns what the script logged, even if it then throws or runs out of fuel', async () => {
    const log = 'console.log("at", view.height, view.turn, [1], undefined, 2n); console.error(new Error("a\\nb"))'
    for (const end of ['return {}', 'throw 1', 'for (;;);'])
      expect(await outputOf(`${log}; ${end}`)).toEqual(['at 7 {rank: 0} [1] undefined 2', 'Error: a b'])
  })

  it.each(['', 'String.prototype.slice = String.prototype.replace = () => ("y".repeat(900) + "\\n").repeat(99);'])(
    'limits the number and length of lines after %j',
    async start => {
      const output = await outputOf(`${start} for (let i = 0; i < 99; i++) console.log("x".repeat(900))`)
      expect(output.slice(0, -1).map(line => line.length)).toEqual(Array(10).fill(500))
      expect(output.at(-1)).toBe('(Only 10 lines of each call are shown.)')
    }
  )

  it('can be shadowed by a script that defines its own', async () => {
    const source = 'const console = { log() {} }; function decide() { console.log(1); return {} }'
    expect((await openSandbox()).run(source, VIEW)).toMatchObject({ result: { ok: true }, output: [] })
  })
})

describe('a script that is written as a module', () => {
  it.each([
    'export function decide() { return 1 }',
    'export const decide = () => 1',
    'const think = () => 1\nexport { think as decide }',
    'const word = "export"\nfunction decide() { return 1 }'
  ])('runs: %s', async source => expect(resultOf((await openSandbox()).run(source, VIEW))).toBe(1))

  it.each([
    ['export function decide() {\n  return 1 +\n}', 3, /^SyntaxError/],
    ['\nexport default function decide() {}', 2, /plain “export”/],
    ['import fs from "node:fs"\nexport function decide() {}', 1, /imports nothing/]
  ])('is told the line at fault: %s', async (source, line, message) => {
    expect(resultOf((await openSandbox()).run(source, VIEW))).toMatchObject({
      line,
      message: expect.stringMatching(message)
    })
  })
})

describe('the sandbox between calls', () => {
  it('keeps nothing of another script, whatever that did', async () => {
    const probe = `function decide(view) {
      const zeros = new Uint8Array(1 << 20).every(byte => byte === 0)
      return [zeros, Object.keys(globalThis), Math.random(), view.agents, [1].map(String), typeof secret]
    }`
    const sandbox = await openSandbox()
    const first = sandbox.run(probe, VIEW)
    for (const earlier of [
      'var secret = 1; function decide() { return {} }',
      'function decide(view) { view.agents.pop(); Array.prototype.map = null; Math.random(); return {} }',
      'function decide() { globalThis.kept = new Uint8Array(6 << 20).fill(255); throw 1 }',
      'function decide(view) { const all = []; try { for (;;) all.push(new Uint8Array(999).fill(7)) } catch {} return view.agents }',
      'function decide() { return decide() }'
    ]) {
      sandbox.run(earlier, VIEW)
      expect(sandbox.run(probe, VIEW)).toEqual(first)
    }
  })

  it('lets a script replace, spread and log the lists of its view', async () => {
    const source = 'function decide(view) { const copy = { ...view }; view.agents = [7]; return [copy, view.agents] }'
    expect(resultOf((await openSandbox()).run(source, VIEW))).toEqual([VIEW, [7]])
  })
})

it('logs NaN and undefined as they are, also inside an object', async () => {
  const source = 'function decide() { console.log({ a: [1, undefined, NaN, -1 / 0], b: "NaN" }); return {} }'
  expect((await openSandbox()).run(source, VIEW).output).toEqual(['{a: [1, undefined, NaN, -Infinity], b: "NaN"}'])
})

it('points at the fence of a script that was copied as Markdown', async () => {
  const source = '\n```js\nfunction decide() { return { note: `a b` } }\n```'
  expect(resultOf((await openSandbox()).run(source, VIEW))).toMatchObject({
    line: 2,
    message: expect.stringContaining('Markdown')
  })
})

it('has the workbench’s console and structuredClone', async () => {
  const source = `function decide(view) {
    console.time('search')
    console.table([{ a: 1 }])
    console.assert(view.height < 0, 'low')
    console.count()
    console.log(new Set([1]), new Map([['a', [2]]]), new Uint8Array(2), /a/g, decide)
    return structuredClone(view.agents)
  }`
  const run = (await openSandbox()).run(source, VIEW)
  expect(resultOf(run)).toEqual(VIEW.agents)
  expect(run.output).toEqual([
    '[{a: 1}]',
    'Assertion failed: low',
    'default: 1',
    'Set {1} Map {"a" => [2]} Uint8Array [0, 0] /a/g function'
  ])
})

it.each([
  '"use strict"\nfunction decide() { return 1 }\nexports.decide = decide',
  'module.exports = { decide: () => 1 }',
  'module.exports = () => 1',
  'function decide() { return 1 }\nif (typeof module !== "undefined" && require.main === module) decide()'
])('runs a script that was built for CommonJS: %j', async source => {
  expect(resultOf((await openSandbox()).run(source, VIEW))).toBe(1)
})
