/**
 * Reports must be true: of what was decided, of who is to blame, and of what caused a failure.
 * @module-tag slow
 */
import { readdirSync, readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it, vi } from 'vitest'
import { openProtocolSandbox } from '#platform/sandbox/protocolSandbox'
import { serveWorkbench } from '#platform/sandbox/serveWorkbench'
import { check, traceRun } from './check.ts'
import { Search } from './search.ts'

let sandbox
beforeAll(async () => {
  sandbox = await openProtocolSandbox()
})

const CALM = { seed: 1, twins: [], faults: [] }
const protocolOf = (start, rest = 'function receive() {}') =>
  `export const model = 'crash', nodes = 3, goal = 'value'\nexport function start(node) { ${start} }\n${rest}`
const judge = (start, checks, rest?) => check(sandbox, protocolOf(start, rest), { checks, runs: 1 })
const validIf = condition => `export const input = () => 1\nexport const validity = (value, nodes) => ${condition}`
const LONG = `'${'x'.repeat(70)}'`

describe('a decision', () => {
  it.each([
    ['value === nodes[0].input', '1', "'1'"],
    ['value === nodes[0].input', '1', '0'],
    ['value !== 0', '1', '0'],
    ['value === true', 'true', "'true'"],
    ['!value', 'false', 'true'],
    ['Number.isInteger(value) && value + 4 < 10', '3', '7'],
    ['value.length === 3', '[1, 2, 3]', '[1]'],
    ['value.bit === 1', '{ bit: 1 }', '{ bit: 0 }'],
    ['value instanceof Set && value.has(1)', 'new Set([1])', '[1]'],
    [`value === ${LONG} + 1`, `${LONG} + 1`, `${LONG} + 2`],
    ["value.includes('a1')", "['a1']", "['a12']"],
    ['value.includes(1)', '[1]', '[12]'],
    // Release 0.5.0 gave checks only texts.
    [`value.includes('"yes"')`, "['yes', 'no']", "['no']"],
    [`!value.includes('"no"')`, "['yes']", "['yes', 'no']"],
    ["value.includes('yes')", "[{ vote: 'yes' }]", "[{ vote: 'no' }]"],
    ["value.includes('1')", '[0, 1]', '[0, 0]'],
    ["value.indexOf(',') > 0", '[10, 20]', '[10]'],
    ['/bit: 1/.test(value)', '{ bit: 1 }', '{ bit: 0 }'],
    ["value === '1'", '1', '0'],
    ["value !== '0'", '1', '0'],
    ['value === String(nodes[0].input)', '1', '2'],
    ["['true'].includes(value)", 'true', 'false'],
    ["value.startsWith('1')", '12', '21'],
    ['JSON.parse(value)[1] === 2', '[1, 2]', '[2, 1]'],
    ['Number(value) === nodes[0].input', '1', '0']
  ])('is judged by %s: %s passes and %s fails', (condition, right, wrong) => {
    expect(judge(`node.decide(0, ${right})`, validIf(condition))).toMatchObject({ violation: null, error: null })
    expect(judge(`node.decide(0, ${wrong})`, validIf(condition)).violation).toBe('validity')
  })

  it.each(['node.decisions[0] === 0', "node.decisions[0] === '0'", 'node.decisions[0]'])(
    '0 satisfies %s',
    condition => {
      const checks = `${validIf('true')}\nexport const termination = nodes => nodes.every(node => ${condition})`
      expect(judge('node.decide(0, 0)', checks).summary).toBe('No violation in 1 run.')
    }
  )

  it.each([
    ['1', "'1'", /decided 1, but node 1 decided “1”/],
    [`${LONG} + 1`, `${LONG} + 2`, /…x+1".*…x+2"/],
    [`[${LONG}, 1]`, `[${LONG}, 2]`, /,1\].*,2\]/],
    ["'x'.repeat(5000) + 1", "'x'.repeat(5000) + 2", /checksum/],
    ['new Set([1])', 'new Set([2])', /Set \{1\}.*Set \{2\}/]
  ])('%s disagrees with %s', (first, other, sentence) => {
    const result = judge(`node.decide(0, node.id === 0 ? ${first} : ${other})`, validIf('true'))
    expect(result).toMatchObject({ violation: 'agreement', summary: expect.stringMatching(sentence) })
  })

  it('agrees with one whose keys have another order', () => {
    expect(judge('node.decide(0, node.id ? { a: 1, b: 2 } : { b: 2, a: 1 })', validIf('true')).violation).toBeNull()
  })
})

describe('code that runs while a check reads the state', () => {
  const READS = 'export const invariant = nodes => void JSON.stringify(nodes.map(node => node.state.x))'

  it.each([
    'node.state = { get x() { node.decide(0, 1) } }',
    'node.state = { get x() { try { node.nextValue() } catch {} } }',
    "node.state = new Proxy({}, { get: () => node.broadcast({ type: 'a' }) })",
    "node.state.x = { toJSON: () => node.setTimer('a', 1) }",
    "Object.defineProperty(node, 'state', { get: node.random })",
    'node.state = { get x() { node.sign(1) } }'
  ])('cannot act in %s', start => {
    expect(judge(start, READS).error).toMatchObject({
      code: 'exception',
      message: expect.stringMatching(/act only in/)
    })
  })

  it.each(['throw new Error()', 'throw 1', 'for (;;);'])('is blamed for “%s”', body => {
    expect(judge(`node.state = { get x() { ${body} } }`, READS).error.code).toMatch(/exception|endless-loop/)
  })

  it.each([
    ['{ x: [1], votes: new Map([[1, new (class { count() {} })()]]) }', undefined],
    ['{ get x() { return 1 } }', 1],
    ['new Proxy({}, {})', 1],
    ['{ x: Object.assign([], { every: () => true }) }', 1]
  ])('is pointed out if %s has any', (state, count) => {
    const result = judge(`node.state = ${state}; node.decide(0, 1)`, `${validIf('true')}\n${READS}`)
    expect([result.violation, result.error, result.suspicions?.length]).toEqual([null, null, count])
  })

  it('cannot change a recorded run', () => {
    const rest = 'let isSeen; function receive() {}\nconst timeout = node => node.decide(0, isSeen ? 0 : node.id)'
    const source = protocolOf("node.state = { get x() { isSeen = true } }; node.setTimer('a', 1)", rest)
    expect(traceRun(sandbox, source, CALM, validIf('true')).trace.violation.kind).toBe('agreement')
  })
})

it.each([
  ["eval('1')", '{ value }', /eval/],
  ["(function* () {}).constructor('')", '{ value }', /eval/],
  ['', "{ text: value + '!' }", /field of its own/],
  ['', '{ value }', /^$/]
])('a protocol with “%s” that sends %s gets the suspicion %s', (code, fields, sentence) => {
  const source = protocolOf(
    `${code}; const value = node.nextValue(); if (node.id === 0) node.broadcast({ type: 'a', ...${fields} })`,
    'const receive = (node, from, { value, text }) => node.decide(0, value ?? text.slice(0, -1))'
  )
  const { error, suspicions = [] } = check(sandbox, source, { runs: 1, attacks: ['alter'] })
  expect(error).toBeNull()
  expect(suspicions.join()).toMatch(sentence)
})

it('no reference or solution gets a suspicion', () => {
  const folder = new URL('../../public/protocols/', import.meta.url)
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  for (const name of names.filter(each => /^\w+\.js$|[\\/][\w-]+\.solution\.js$/.test(each))) {
    const source = readFileSync(new URL(name.replace('\\', '/'), folder), 'utf8')
    const attacks = source.includes("'byzantine'") ? (['alter'] as const) : []
    const { summary, suspicions } = check(sandbox, source, { runs: 1, attacks })
    expect([summary, suspicions], name).toEqual(['No violation in 1 run.', undefined])
  }
})

describe('the blame', () => {
  it('for an error of the host is not the protocol’s', async () => {
    const notes = []
    const serve = await serveWorkbench(note => notes.push(note))
    const next = vi.spyOn(Search.prototype, 'next').mockImplementation(() => [][0].run)
    serve({ type: 'check', source: protocolOf(''), options: {} })
    next.mockRestore()
    expect(notes.at(-1).error).toMatchObject({ code: 'unavailable', message: expect.stringMatching(/^Quorumble/) })
  })

  it('for a message whose type changes is the protocol’s', () => {
    const start = "let reads = 0; node.broadcast({ get type() { return reads++ ? null : 'a' } })"
    expect(judge(start, undefined).error.code).toBe('exception')
  })

  it('for a check’s own mistake is the assignment’s, even after it has run a getter', () => {
    const checks = 'export const invariant = nodes => nodes[0].state.x && nodes[9].id'
    expect(judge('node.state = { get x() { return 1 } }', checks).error.message).toMatch(/^The assignment’s checks/)
  })

  it('for a check that fills the memory is the assignment’s', () => {
    const checks = 'export function invariant() { for (const all = []; ; ) all.push(new ArrayBuffer(1e5)) }'
    expect(judge('', checks).error.message).toMatch(/^The assignment’s checks failed/)
  })
})

describe('an invisible character', () => {
  it.each([
    ['node.nextValue()\u200B', '200B'],
    ['node\u2060.id', '2060'],
    ['node.next\u00ADValue()', '00AD'],
    ['node.nextValue\u200D()', '200D'],
    ['node\u3164.id', '3164'],
    ['\u0000', '0000'],
    ['\u{E0020}', 'E0020'],
    ["node.decide(0, 'a1\u200B')", '200B']
  ])('is named in %j', (start, code) => {
    expect(judge(start, undefined).summary).toContain(`Line 2 has the invisible character U+${code}`)
  })

  it('is not named in a comment or an emoji', () => {
    expect(judge("/* \u200B */ '👩‍💻 ❤️'", undefined).summary).not.toContain('invisible')
  })
})

it.each([
  ['a top-level variable', 'const LIMIT = [3]; let seen = []', 'seen.push(value)', ['file.seen']],
  ['the node object', '', '(node.seen ??= []).push(value)', ['node.seen']],
  ['a closure', 'const add = (seen => value => seen.push(value))([])', 'add(value)', []]
])('a message that changes only %s is a cause', (_, declaration, add, fields) => {
  const source = protocolOf(
    "node.broadcast({ type: 'a', value: node.nextValue() })",
    `${declaration}\nfunction receive(node, from, { value }) { if (${add} === 3) node.decide(0, 'wrong') }`
  )
  const { steps } = traceRun(sandbox, source, CALM).trace
  const own = steps.filter(({ instance }) => instance === steps.at(-1).instance)
  expect(own.map(({ isCause }) => isCause)).toEqual([true, true, true, true])
  expect([...new Set(own.flatMap(({ changes }) => Object.keys(changes)))]).toEqual(fields)
})
