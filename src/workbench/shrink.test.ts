/**
 * Shrinking and the sentences for what it leaves, from scenarios with needless faults.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { ATTACKS } from '#shared/workbench/workbench'
import { fitsProtocol } from '#shared/workbench/workbenchScenario'
import { nativeInterpreter } from '#platform/sandbox/testing/nativeInterpreter'
import { check, traceRun } from './check.ts'
import { loadProtocol } from './protocol.ts'
import { runScenario } from './run.ts'
import { Shrinker } from './shrink.ts'

const DAYS = 1_000_000_000
const source = (start, receive, rest = '', model = 'crash') =>
  `export const model = '${model}', nodes = 4, goal = 'value'
export function start(node) { ${start} }
export function receive(node, from, m) { ${receive} }
${rest}`
const PROPOSE = "if (node.id === 0) node.broadcast({ type: 'value', vote: node.sign({ value: node.nextValue() }) })"
const DECIDE = 'node.decide(0, m.vote.data.value)'
const ALL = { at: 0, type: null, from: [0], to: [1, 2, 3] }

function shrunk(code, faults, { twins = [], attacks = ATTACKS, seed = 1 } = {}) {
  const result = check(nativeInterpreter(), code, { replay: { seed, twins, faults, secret: 7 }, attacks, runs: 1 })
  expect(result.replayed).toBe('failed')
  expect(fitsProtocol(result.scenario, result.settings, attacks)).toBe(true)
  expect(result.scenario).not.toHaveProperty('secret')
  return { ...result, sentences: result.faults.map(({ description }) => description) }
}

describe('shrinking', () => {
  it('drops all faults if other latencies are enough', () => {
    const start =
      "if (node.id === 0) for (const value of [node.nextValue(), node.nextValue()]) node.broadcast({ type: value.slice(-1) % 2 ? 'odd' : 'even', value })"
    const code = source(start, 'node.decide(0, (node.state.first ??= m.value))')
    const calm = seed => traceRun(nativeInterpreter(), code, { seed, twins: [], faults: [], secret: 7 }).trace
    const seed = Array.from({ length: 100 }, (_, each) => each).find(each => calm(each).violation === null)
    const holds = ['odd', 'even'].map((type, i) => ({
      kind: 'hold',
      ...ALL,
      type,
      to: [i + 1],
      until: 1,
      releaseAt: 99
    }))
    const protocol = loadProtocol(nativeInterpreter(), code)
    const failing = runScenario(protocol, { seed, twins: [], faults: holds, secret: 7 })
    const { violation, scenario } = new Shrinker(protocol, ATTACKS, () => {}).shrink(failing)
    expect({ violation, scenario }).toMatchObject({ violation: { kind: 'agreement' }, scenario: { faults: [] } })
  })

  it.each([
    [900, '1 s'],
    [200_000, '3 min 20 s'],
    [600_000_000, '8 days 2 h']
  ])('cuts a delay of days down to what outlasts a timer of %i ms', (ms, until) => {
    const timeout = 'export function timeout(node) { node.decide(0, node.nextValue()) }'
    const code = source(`${PROPOSE}; node.setTimer('wait', ${ms})`, `${DECIDE}; node.clearTimer('wait')`, timeout)
    expect(shrunk(code, [{ kind: 'hold', ...ALL, until: DAYS, releaseAt: DAYS }]).sentences).toEqual([
      `At 0 ms, one “value” message from node 0 to node 3 is held until ${until}.`
    ])
  })

  it('blames a restart only if the node must forget something', () => {
    const faults = [{ kind: 'crash', node: 1, at: 1, until: 40_000 }]
    expect(shrunk(source(PROPOSE, DECIDE), faults, { attacks: ['restart'] }).faults).toMatchObject([
      { kind: 'crash', until: expect.toSatisfy(until => until < 100) }
    ])
    expect(shrunk(source(PROPOSE, DECIDE), faults).faults).toMatchObject([{ kind: 'hold', to: [1] }])
  })

  it('narrows a duplicate and a drift', () => {
    const twice = source(
      PROPOSE,
      `if (node.state.seen) node.decide(0, node.nextValue()); node.state.seen = true; ${DECIDE}`
    )
    expect(shrunk(twice, [{ kind: 'duplicate', ...ALL, until: 900, afterMs: 200 }]).sentences).toEqual([
      'At 0 ms, one “value” message from node 0 to node 3 is delivered again 1 ms later.'
    ])
    const hasty = source(
      `${PROPOSE}; node.setTimer('wait', 60)`,
      `${DECIDE}; node.clearTimer('wait')`,
      'export function timeout(node) { node.decide(0, node.nextValue()) }'
    )
    const [drift] = shrunk(hasty, [{ kind: 'drift', node: 1, at: 0, until: 40_000, percent: 1000 }]).faults
    expect(drift.until).toBeLessThan(60)
    expect(drift.description).toContain('the clock of node 1 runs fast')
  })

  it('keeps an omission as the Byzantine node’s own doing, and names an altered field', () => {
    const code = source(PROPOSE, DECIDE, '', 'byzantine')
    const silence = { kind: 'hold', ...ALL, from: [0, 4], until: null, releaseAt: null }
    const options = { twins: [0], attacks: ['twins', 'alter'] }
    expect(shrunk(code, [silence], options).sentences).toEqual([
      'At 0 ms, Byzantine nodes 0 and 0′ omit “value” messages to nodes 1, 2 and 3.'
    ])
    const sentences = Array.from({ length: 20 }, (_, variant) => {
      const faults = [{ kind: 'alter', ...ALL, until: null, variant }]
      return traceRun(nativeInterpreter(), code, { seed: 1, twins: [0], faults }).trace.faultDescriptions[0]
    })
    expect(sentences).toContain(
      'From 0 ms on, Byzantine node 0 alters all messages to nodes 1, 2 and 3, changing vote.data.value from "a1" to "x0".'
    )
    expect(sentences.join()).not.toContain('signature')
  })

  it('gives changed code an end, and quotes its condition', () => {
    const lie = "if (node.id > 3) node.send(1, { type: 'value', vote: node.sign({ value: node.nextValue() }) })"
    const code = source(`${PROPOSE}\n${lie}`, DECIDE, '', 'byzantine')
    const faults = [{ kind: 'mutate', at: 0, until: null, from: [3, 4], line: 3, index: 0 }]
    expect(shrunk(code, faults, { twins: [3] }).sentences).toEqual([
      'At 0 ms, Byzantine node 3 treats “node.id > 3” on line 3 as true.'
    ])
  })

  it('does not exchange one invariant for another', () => {
    const invariant = `export const invariant = nodes =>
      nodes.some(node => !node.isUp) ? 'A node is down.' : !nodes[1].state.got || 'Node 1 has a value.'`
    const code = source(PROPOSE, `node.state.got = true; ${DECIDE}`, invariant)
    expect(shrunk(code, [{ kind: 'crash', node: 2, at: 1, until: null }])).toMatchObject({
      summary: 'A node is down.',
      faults: [{ kind: 'crash' }]
    })
  })
})
