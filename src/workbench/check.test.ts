/**
 * The engine as a protocol's author meets it, in the real sandbox.
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { plantBug, REFERENCE_PROTOCOLS } from '#shared/workbench/referenceProtocols'
import { WORKBENCH_LIMITS } from '#shared/workbench/workbench'
import { openProtocolSandbox } from '#platform/sandbox/protocolSandbox'
import { nativeInterpreter } from '#platform/sandbox/testing/nativeInterpreter'
import { check, traceRun } from './check.ts'

let sandbox
beforeAll(async () => {
  sandbox = await openProtocolSandbox()
})

const CALM = { seed: 1, twins: [], faults: [] }

/** `start` is on line 4 and `receive` on line 5. */
const protocol = ({ start = '', receive = '', rest = '', model = 'crash', nodes = 3, goal = 'value' }) =>
  `export const model = '${model}'\nexport const nodes = ${nodes}\nexport const goal = '${goal}'
export function start(node) { ${start} }
export function receive(node, from, message) { ${receive} }
${rest}`

const LEADER = {
  start: "if (node.id === 0) node.broadcast({ type: 'value', value: node.nextValue() })",
  receive: 'node.decide(0, message.value)'
}
const trace = (parts, scenario = CALM) => traceRun(sandbox, protocol(parts), scenario).trace
const outputOf = ({ steps }) => steps.flatMap(step => step.output)

describe('the properties', () => {
  it.each([
    ['agreement', 'node.decide(0, node.nextValue())', 'Node 0 decided “a1”, but node 1 decided “b1”.'],
    ['validity', "node.decide(0, 'yes')", 'Node 0 decided “yes”, which did not come from nextValue().'],
    ['termination', '', expect.stringContaining('Nodes 0, 1 and 2 never decided anything')]
  ])('include %s', (violation, start, summary) => {
    expect(check(sandbox, protocol({ start }))).toMatchObject({ violation, summary, runs: 1, faults: [] })
  })

  it('ask a log for a value that is new after the last fault', () => {
    const scenario = { ...CALM, faults: [{ kind: 'crash', node: 2, at: 500, until: 600 }] }
    expect(trace({ ...LEADER, goal: 'log' }).violation).toBeNull()
    expect(trace({ ...LEADER, goal: 'log' }, scenario).violation).toMatchObject({ kind: 'termination' })
  })
})

describe('a log', () => {
  it('must have no holes', () => {
    const start = "if (node.id === 0) node.broadcast({ type: 'value', value: node.nextValue() })"
    const deciding = receive => trace({ goal: 'log', start, receive }).violation
    expect(deciding('node.decide(1, message.value)').summary).toContain('Node 0 decided slot 1, but never slot 0')
    expect(deciding('node.decide(1, message.value); node.decide(0, null)')).toBeNull()
  })
})

describe('the search', () => {
  it('fails a protocol that decides a constant', () => {
    expect(check(sandbox, protocol({ start: "node.nextValue(); node.decide(0, 'a1')" })).violation).toBe('validity')
  })

  it.each([
    ['loss', 'termination', 'hold'],
    ['crash', 'termination', 'crash']
  ])('breaks a single leader by %s, with one fault', (attack, violation, kind) => {
    const result = check(sandbox, protocol(LEADER), { attacks: [attack] })
    expect(result).toMatchObject({ violation, faults: [{ kind }] })
    expect(trace(LEADER, result.scenario).violation.summary).toBe(result.summary)
  })

  it('makes a Byzantine leader equivocate', () => {
    // It could also stay silent, which these checks allow.
    const options = { attacks: ['twins'], checks: 'export const termination = () => true' }
    const result = check(sandbox, protocol({ ...LEADER, model: 'byzantine', nodes: 4 }), options)
    expect(result).toMatchObject({ violation: 'agreement', scenario: { twins: [0] } })
  })

  it('uses only the attacks that it is given, and does not call the result correct', () => {
    expect(check(sandbox, protocol(LEADER), { attacks: ['delay'], runs: 200 })).toMatchObject({
      violation: null,
      summary: 'No violation in 200 runs.'
    })
  })

  it('replays an earlier counterexample first', () => {
    const { scenario } = check(sandbox, protocol(LEADER), { attacks: ['loss'] })
    expect(check(sandbox, protocol(LEADER), { replay: scenario })).toMatchObject({ replayed: 'failed', runs: 1 })
    expect(check(sandbox, protocol(LEADER), { replay: CALM, runs: 1 })).toMatchObject({ replayed: 'passed' })
  })

  it('finds a readable Figure 8, and the same one in QuickJS and V8', () => {
    const { bugs } = REFERENCE_PROTOCOLS.find(({ id }) => id === 'raft')
    const bug = bugs.find(({ id }) => id === 'figure-8')
    const source = plantBug(readFileSync('public/protocols/raft.js', 'utf8'), bug)
    const result = check(sandbox, source)
    expect(result.violation).toBe('agreement')
    expect(result.faults.length).toBeLessThanOrEqual(6)
    expect(check(nativeInterpreter(), source)).toEqual(result)
  })
})

describe('a node', () => {
  it('has its own instance of the module, and keeps only its disk through a restart', () => {
    const start = `node.state.starts = (node.state.starts ?? 0) + 1; node.disk.starts = (node.disk.starts ?? 0) + 1
      console.log(node.id, ++starts, node.state.starts, node.disk.starts)`
    const scenario = { ...CALM, faults: [{ kind: 'crash', node: 1, at: 10, until: 20 }] }
    expect(outputOf(trace({ start, rest: 'let starts = 0' }, scenario))).toEqual([
      '0 1 1 1',
      '1 1 1 1',
      '2 1 1 1',
      '1 1 1 2'
    ])
  })

  it.each([
    'globalThis',
    'Math',
    'Array.prototype',
    'console.log',
    'node.verify',
    'Object.getPrototypeOf([].values())'
  ])('cannot leave a note for another node in %s', place => {
    const start = `console.log(${place}.note ?? 'nothing'); try { ${place}.note = 'a note' } catch {}`
    expect(outputOf(trace({ start }))).toEqual(['nothing', 'nothing', 'nothing'])
  })

  it('receives a copy of a message', () => {
    const start =
      "if (node.id === 0) { const sent = { type: 'a', list: [] }; node.broadcast(sent); sent.list.push('late') }"
    expect(outputOf(trace({ start, receive: 'console.log(message.list.push(1))' }))).toEqual(['1', '1', '1'])
  })

  it("cannot forge another node's signature", () => {
    const start = `const signed = node.sign('yes')
      if (node.id === 0) console.log([signed, { ...signed, signer: 1 }, { ...signed, data: 'no' }, null].map(node.verify))`
    expect(outputOf(trace({ start }))).toEqual(['[true, false, false, false]'])
  })

  it('cannot tell a Byzantine node by verifying what it never signed', () => {
    const start =
      "console.log(node.verify({ signer: 0, data: 'yes', signature: 'abcdefghij' }), eval('typeof $probeForcing'))"
    const output = outputOf(trace({ model: 'byzantine', nodes: 4, start }, { ...CALM, twins: [0] }))
    expect(new Set(output)).toEqual(new Set(['false undefined']))
  })

  it('gets a valid signature with an altered field, although the signed data is not in the message', () => {
    const parts = {
      model: 'byzantine',
      nodes: 4,
      start:
        "if (node.id === 0) node.send(2, { type: 'vote', round: 7, signature: node.sign({ round: 7 }).signature })",
      receive:
        'console.log(message.round !== 7, node.verify({ signer: from, data: { round: message.round }, signature: message.signature }))'
    }
    const faults = [{ kind: 'alter', type: 'vote', from: [0, 4], to: [2], at: 0, until: 1, variant: 0 }]
    expect(outputOf(trace(parts, { ...CALM, twins: [0], faults }))).toEqual(['true true', 'true true'])
  })

  it('gets another signature with altered data, which verifies only as the Byzantine node’s own', () => {
    const parts = {
      model: 'byzantine',
      nodes: 4,
      start: "if (node.id < 2) node.send(2, { type: 'vote', vote: node.sign(node.nextValue()) })",
      receive: 'console.log(from, node.verify(message.vote))'
    }
    const faults = [{ kind: 'alter', type: 'vote', from: [0, 4], to: [2], at: 0, until: 1, variant: 0 }]
    const runs = Array.from({ length: 20 }, (_, variant) =>
      trace(parts, { seed: 1, twins: [0], faults: [{ ...faults[0], variant }] })
    )
    const changes = runs.flatMap(({ messages, steps }) =>
      messages
        .filter(message => message.original !== null)
        .map(({ text, original, receivedInStep }) => ({
          vote: JSON.parse(text).vote,
          before: JSON.parse(original).vote,
          isAccepted: steps[receivedInStep].output[0] === '0 true'
        }))
    )
    const altered = changes.filter(({ vote, before }) => vote.signer === 0 && vote.data !== before.data)
    expect(altered.length).toBeGreaterThan(0)
    for (const { vote, before, isAccepted } of altered) {
      expect(vote.signature).not.toBe(before.signature)
      expect(isAccepted).toBe(true)
    }
    // Node 1 signed only “b1”, which anyone may pass on.
    const forged = changes.filter(({ vote }) => vote.signer !== 0 && vote.data !== 'b1')
    expect(forged.filter(({ isAccepted }) => isAccepted)).toEqual([])
  })
})

describe('a mistake in the code', () => {
  const ping = "node.broadcast({ type: 'ping' })"
  it.each([
    ['syntax', 4, 'SyntaxError', { start: 'if (' }],
    ['syntax', 4, 'typographic quotes', { start: 'node.broadcast({ type: ‘ping’ })' }],
    ['exception', 5, 'TypeError', { start: ping, receive: 'message.missing.field' }],
    ['exception', 4, 'Use node.setTimer', { start: 'setTimeout(() => {}, 1)' }],
    ['exception', 4, 'cannot contain a Set', { start: "node.broadcast({ type: 'a', votes: new Set() })" }],
    ['exception', 4, 'a node id from 0 to 2', { start: "node.send(3, { type: 'a' })" }],
    ['exception', 4, 'calls itself', { start: 'start(node)' }],
    ['endless-loop', 4, 'never ends', { start: 'for (;;) try { for (;;); } catch {}' }],
    ['endless-loop', 7, 'never ends', { start: ping, rest: '\nwhile (true) {}' }],
    ['out-of-memory', null, 'keeps growing', { start: "for (const all = []; ; ) all.push('x'.repeat(1e6))" }],
    ['flood', null, '“ping”', { start: ping, receive: `for (let i = 0; i < 300; i++) ${ping}` }],
    ['invalid', null, '"nodes" must be', { nodes: WORKBENCH_LIMITS.nodes + 1 }],
    ['invalid', 6, 'cannot import', { rest: "import fs from 'node:fs'" }]
  ])('is reported as %s on line %s (%s), and the sandbox stays usable', (code, line, message, parts) => {
    expect(check(sandbox, protocol(parts))).toMatchObject({
      violation: null,
      error: { code, line, message: expect.stringContaining(message) }
    })
    expect(trace(LEADER).violation).toBeNull()
  })
})
