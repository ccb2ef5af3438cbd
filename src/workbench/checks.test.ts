/**
 * A protocol's own invariant, an assignment's checks, and the example assignments.
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { assignmentOptions, parseAssignment } from '#shared/workbench/assignment'
import { openProtocolSandbox } from '#platform/sandbox/protocolSandbox'
import { nativeInterpreter } from '#platform/sandbox/testing/nativeInterpreter'
import { check, traceRun } from './check.ts'

let sandbox
beforeAll(async () => {
  sandbox = await openProtocolSandbox()
})

const CALM = { seed: 1, twins: [], faults: [] }
const HEADER = "export const model = 'crash', nodes = 3, goal = 'value'\n"
/** Nodes 0 and 1 both take the lead in term 1, and all decide node 0's value. It has 9 lines. */
const TWO_LEADERS = `${HEADER}export function start(node) {
  node.disk.term = 1
  if (node.id < 2) node.setTimer('lead', 100 + 100 * node.id)
  if (node.id === 0) node.broadcast({ type: 'value', value: node.nextValue() })
}
export const timeout = node => void (node.state.role = 'leader')
export const receive = (node, from, { value }) => node.decide(0, value)

`

describe('a protocol’s invariant', () => {
  it('stops the run at the first bad step, with its own sentence', () => {
    const source = `${TWO_LEADERS}export function invariant(nodes) {
      const leaders = nodes.filter(node => node.state.role === 'leader')
      const terms = new Set(leaders.map(node => node.disk.term))
      if (terms.size < leaders.length) return \`Nodes \${leaders.map(node => node.id).join(' and ')} lead in one term\`
    }`
    const summary = 'Nodes 0 and 1 lead in one term.'
    expect(check(sandbox, source)).toMatchObject({ violation: 'invariant', summary, faults: [] })
    const { steps, violation } = traceRun(sandbox, source, CALM).trace
    expect(violation.steps).toEqual([steps.length - 1])
    expect(steps.at(-1)).toMatchObject({ instance: 1, at: 200, changes: { 'state.role': '"leader"' } })
  })

  it.each([
    ['return nodes.length === 3', { violation: null, error: null }],
    ['return nodes.length === 2', { violation: 'invariant', summary: 'The invariant returned false.' }],
    ['return nodes', { error: { message: expect.stringContaining('must return a sentence') } }],
    ['nodes[3].state', { error: { code: 'exception', line: 11, message: expect.stringMatching(/^The invariant/) } }],
    ['for (;;) nodes.at(0)', { error: { code: 'endless-loop', line: 11 } }]
  ])('may be “%s”', (body, result) => {
    const source = `${TWO_LEADERS}export function invariant(nodes) {\n${body}\n}`
    expect(check(sandbox, source, { runs: 1 })).toMatchObject(result)
  })

  it.each([
    ['state', 'for (const each of nodes) each.state.value = nodes[0].state.own'],
    ['a function', 'for (const each of nodes) each.state.set(nodes[0].state.own)']
  ])('cannot pass a value between nodes through %s', (_, body) => {
    const source = `${HEADER}export function start(node) {
        Object.assign(node.state, { own: node.nextValue(), set: value => (node.state.value = value) })
        node.setTimer('decide', 10)
      }
      export function receive() {}
      export const timeout = node => node.decide(0, node.state.value ?? node.state.own)
      export function invariant(nodes) { ${body} }`
    expect(check(sandbox, source).violation).toBe('agreement')
    expect(traceRun(sandbox, source, CALM).trace.violation.kind).toBe('agreement')
  })
})

describe('an assignment’s checks', () => {
  it('give each node an input that survives a restart, and see who is down', () => {
    const source = `${HEADER}export const start = node => console.log(node.input), receive = start`
    const checks = `export const input = id => [id, Math.random()]
      export const termination = (nodes, run) => nodes.map(node => node.isUp) + ' ' + run.hasFaults`
    const faults = [
      { kind: 'crash', node: 0, at: 5, until: 9 },
      { kind: 'crash', node: 1, at: 5, until: null }
    ]
    const { steps, violation } = traceRun(sandbox, source, { ...CALM, faults }, checks).trace
    const inputs = steps.flatMap(step => step.output)
    expect(new Set(inputs.map(input => JSON.parse(input)[1])).size).toBe(3)
    expect(inputs[3]).toBe(inputs[0])
    expect(violation.summary).toMatch(/^true,false,true true\. No message/)
  })

  it.each([
    ['export const validity = (', 'line 1'],
    ['\nthrow new Error("no")', 'line 2'],
    ['\nexport const input = id => id.a.b', 'line 2'],
    ['\nexport const validity = value => value.a.b', 'line 2'],
    ['\nexport const termination = nodes => nodes[3].id', 'line 2'],
    ['export const invariant = async () => "Wrong."', 'returned a promise'],
    ['export const invariant = () => 0', 'returned 0'],
    ['\nexport function invariant() { for (;;); }', 'line 2.*never ends'],
    ['\nexport function input() { for (;;); }', 'line 2.*never ends'],
    ['\nexport function invarient() {}', 'line 2.*"invarient" is not a check'],
    ['export const deadline = 9\nconst invariant = () => false', 'line 2.*needs "export"'],
    ['function valid() {}', 'define none of'],
    ['export const validity = true', 'must be a function'],
    ['export const deadline = "5 s"', '"deadline" must be']
  ])('take the blame for %j', (checks, detail) => {
    const { violation, error } = check(sandbox, TWO_LEADERS, { checks, runs: 1 })
    expect({ violation, error }).toMatchObject({ violation: null, error: { code: 'invalid', line: null } })
    expect(error.message).toMatch(new RegExp(`^The assignment’s checks failed.*${detail}`))
  })
})

const TWO_PHASE_COMMIT = `${HEADER}
export function start(node) {
  node.state.yes = new Set()
  if (node.id === 0) node.setTimer('give up', 400)
  vote(node)
}
function vote(node) {
  node.send(0, { type: 'vote', vote: node.input })
  node.setTimer('vote', 250)
}
function settle(node, outcome) {
  if (node.disk.outcome) return
  node.disk.outcome = outcome
  node.broadcast({ type: 'outcome', outcome })
}
export function receive(node, from, message) {
  if (message.type === 'outcome') {
    node.decide(0, message.outcome)
    node.clearTimer('vote')
  } else if (node.disk.outcome) node.send(from, { type: 'outcome', outcome: node.disk.outcome })
  else if (message.vote === 'no') settle(node, 'abort')
  else if (node.state.yes.add(from).size === node.n) settle(node, 'commit')
}
export const timeout = (node, name) => (name === 'vote' ? vote(node) : settle(node, 'abort'))`

const RELIABLE_BROADCAST = `export const model = 'byzantine', nodes = 4, goal = 'value'
export function start(node) {
  node.state = { sent: new Set(), echo: new Map(), ready: new Map() }
  if (node.id === 0) node.broadcast({ type: 'send', value: node.nextValue() })
}
function sendOnce(node, type, value) {
  if (!node.state.sent.has(type)) node.broadcast({ type, value })
  node.state.sent.add(type)
}
export function receive(node, from, { type, value }) {
  if (type === 'send') return from === 0 && sendOnce(node, 'echo', value)
  if (!node.state[type].has(from)) node.state[type].set(from, value)
  const count = votes => [...votes.values()].filter(each => each === value).length
  if (count(node.state.echo) >= node.n - node.f) sendOnce(node, 'ready', value)
  if (count(node.state.ready) > node.f) sendOnce(node, 'ready', value)
  if (count(node.state.ready) > 2 * node.f) node.decide(0, value)
}
export const timeout = (node, value) => node.decide(0, value)`

describe.each([
  {
    name: 'two-phase-commit',
    solution: TWO_PHASE_COMMIT,
    starterFails: 'termination',
    mistakes: [
      ['commits without all votes', 'size === node.n', 'size === 2', 'validity'],
      ['always aborts', "message.vote === 'no'", 'true', 'validity'],
      ['waits for a fault to excuse an abort', /'give up', 400([^]*)=== node.n/, "'give up', 4000$1< 0", 'validity'],
      ['rewrites its input', '  vote(node)\n', "node.input = 'no'; vote(node)\n", 'validity'],
      ['decides another word', "'commit'", "'done'", 'validity'],
      ['forgets the outcome', /disk/g, 'state', 'agreement'],
      ['aborts alone when it has waited', '? vote(node)', "? node.decide(0, 'abort')", 'agreement'],
      ['waits for a crashed node', "if (node.id === 0) node.setTimer('give up', 400)", '', 'termination']
    ]
  },
  {
    name: 'reliable-broadcast',
    solution: RELIABLE_BROADCAST,
    starterFails: 'agreement|termination',
    mistakes: [
      ['has no ready phase', "node.f) sendOnce(node, 'ready', value)", 'node.f) node.decide(0, value)', 'termination'],
      ['does not amplify', 'count(node.state.ready) > node.f', 'false', 'termination'],
      ['never delivers', '> 2 * node.f', '> node.n', 'termination'],
      ['never broadcasts', 'node.id === 0', 'false', 'termination'],
      ['delivers a constant', 'node.f) node.decide(0, value)', "node.f) node.decide(0, 'a1')", 'validity'],
      [
        'trusts the sender, but late',
        "sendOnce(node, 'echo', value)",
        'node.setTimer(`${value}`, 4900)',
        'agreement|termination'
      ]
    ]
  }
])('the example $name', ({ name, solution, starterFails, mistakes }) => {
  const file = new URL(`../../public/assignments/${name}.toml`, import.meta.url)
  const assignment = parseAssignment(readFileSync(file, 'utf8')).value
  const judge = source => check(nativeInterpreter(), source, assignmentOptions(assignment))

  it('has a starter that fails only under attack', () => {
    expect(traceRun(sandbox, assignment.starter, CALM, assignment.checks).trace).toMatchObject({
      violation: null,
      error: null
    })
    expect(judge(assignment.starter).violation).toMatch(new RegExp(starterFails))
  })

  it('passes a solution', () => {
    expect(judge(solution).summary).toBe('No violation in 2,000 runs.')
  })

  it.each(mistakes)('fails one that %s', (_, right, wrong, violation) => {
    expect(judge(solution.replace(right, wrong)).violation).toMatch(new RegExp(violation))
  })
})
