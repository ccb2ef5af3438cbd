/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import type { Fault } from '#shared/workbench/workbench'
import { nativeInterpreter } from '#platform/sandbox/testing/nativeInterpreter'
import { traceRun } from '#workbench/check'
import { lastSteps } from './runLines.ts'
import { describeChange } from './stateChanges.ts'

/** Every node sends a heartbeat every `ms`, and calls `tick` with the number of its heartbeats. */
function report(tick: string, { rest = '', ms = 100, goal = 'value', faults = [] as Fault[] } = {}): string {
  const source = `export const model = 'crash', nodes = 3, goal = '${goal}'
let ticks = 0
export function start(node) { node.state.role = 'follower'; node.setTimer('tick', ${ms}) }
export function timeout(node) { ticks++; node.broadcast({ type: 'beat' }); node.setTimer('tick', ${ms}); ${tick} }
export function receive(node, from, m) { if (m.type === 'request') node.send(from, { type: 'reply', id: m.id, value: '' }) }
${rest}`
  return lastSteps(traceRun(nativeInterpreter(), source, { seed: 1, twins: [], faults }).trace!).join('\n')
}

describe('the report of a failed run', () => {
  it('tells the early step on another node that an invariant is about, among thousands of heartbeats', () => {
    const text = report("if (ticks === [5, 0, 250][node.id]) node.state.role = 'leader'", {
      rest: "export const invariant = nodes => nodes.filter(node => node.state.role === 'leader').length < 2"
    })
    expect(text).toMatch(
      / 500 ms {2}node 0 times out: tick\n.*role "follower" → "leader"[^]*⋮ +\d+ steps[^]*25000 ms {2}node 2/
    )
    expect(text.split('\n').length).toBeLessThanOrEqual(40)
  })

  it.each([100, 10])('shows what a restart forgot and what then repeats, with a heartbeat every %i ms', ms => {
    const faults: Fault[] = [{ kind: 'crash', node: 1, at: 450, until: 460 }]
    const text = report("if (node.now < 400) node.state.role = 'leader'", { ms, faults })
    expect(text).toMatch(
      /node 1 restarts\n.*role "leader" → "follower"[^]*the same steps repeat:[^]*× {2}node 0, 1 or 2 receives beat; changes and sends nothing/
    )
    expect(text.includes('too long to record')).toBe(ms === 10)
  })

  it('lists the operations of a wrong read with their times', () => {
    expect(report('', { goal: 'store' })).toMatch(
      /no order can explain:\n {2}client \d: (put|append)\(\w, "\w+"\), \d+ ms to \d+ ms\n[^]*client \d: get\(\w\) → "", \d+ ms to \d+ ms\n\n/
    )
  })

  it.each([
    ['[1, 2]', '[1, 3]', 'log [1, 2] → [1, 3]'],
    [
      '[{term: 1, value: "a, ]"}, {term: 1, value: "a2"}]',
      '[{term: 1, value: "a, ]"}]',
      'log loses {term: 1, value: "a2"}'
    ],
    ['[{term: 1}, {term: 1}, {term: 1}]', '[{term: 1}, {term: 2}, {term: 1}]', 'log replaces {term: 1} with {term: 2}'],
    ['Map {"a" => Set {"first", "second"}}', 'Map {"a" => Set {"first", "second", "third"}}', 'log["a"] gains "third"']
  ])('words the change from %s to %s', (from, to, text) => {
    expect(describeChange({ field: 'state.log', from, to })).toBe(text)
    // A reader must be able to tell what survives a restart.
    expect(describeChange({ field: 'disk.log', from, to })).toBe(`disk.${text}`)
  })
})
