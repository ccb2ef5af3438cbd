/** @module-tag slow */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { Fault } from '#shared/workbench/workbench'
import { nativeInterpreter } from '#platform/sandbox/testing/nativeInterpreter'
import { traceRun } from './check.ts'

const SERVER = readFileSync(new URL('../../public/protocols/exercises/once.solution.js', import.meta.url), 'utf8')
const CLIENTS = [1, 2, 3]
const RESTART: Fault = { kind: 'crash', node: 0, at: 600, until: 610 }
const LOST_REPLIES: Fault = {
  kind: 'hold',
  type: 'reply',
  from: [0],
  to: CLIENTS,
  at: 300,
  until: 600,
  releaseAt: null
}
const COPIES: Fault = { kind: 'duplicate', type: 'request', from: CLIENTS, to: [0], at: 0, until: 300, afterMs: 700 }

const run = (source: string, faults: Fault[], seed = 1) =>
  traceRun(nativeInterpreter(), source, { seed, twins: [], faults }).trace!

function verdictsOf(source: string, faults: Fault[]): Set<string | undefined> {
  const traces = Array.from({ length: 8 }, (_, seed) => run(source, faults, seed))
  return new Set(traces.map(({ violation, error }) => violation?.kind ?? error?.message))
}

describe('the clients of a store', () => {
  it('accept a correct server', () => {
    expect(verdictsOf(SERVER, [COPIES, LOST_REPLIES, RESTART])).toEqual(new Set([undefined]))
  })

  it.each<[string, string | RegExp, string, Fault[], string]>([
    ['loses its data', 'data ??=', 'data =', [RESTART], 'linearizability'],
    ['forgets the ids', 'lastId ??=', 'lastId =', [LOST_REPLIES, RESTART], 'linearizability'],
    ['shares the ids among clients', /\[client]/g, '[0]', [], 'linearizability'],
    ['detects only copies of the latest write', 'id > (', 'id !== (', [COPIES], 'linearizability'],
    ['repeats puts', 'id > (lastId[client] ?? 0)', "(op === 'put' || $&)", [COPIES], 'linearizability'],
    ['ignores the key', /\[key]/g, '.x', [], 'linearizability'],
    ['gives each client its own data', /\[key]/g, '[key + client]', [], 'linearizability'],
    ['caches reads', "'get' ? (data[key]", "'get' ? ((node.state[client + key] ??= data[key])", [], 'linearizability'],
    ['answers no read', 'node.send(', "if (op !== 'get') $&", [], 'termination'],
    ['answers only reads', 'node.send(', "if (op === 'get') $&", [], 'termination'],
    ['starves one client', 'node.send(', 'if (client !== 2) $&', [], 'termination'],
    ['stops before the faults end', 'node.send(', 'if (node.now < 600) $&', [RESTART], 'termination'],
    ['replies without an id', "'reply', id,", "'reply',", [], 'a client expects'],
    ['reads a list', "? (data[key] ?? '') :", '? [] :', [], 'must be a string']
  ])('expose a server that %s', (_, find, replacement, faults, verdict) => {
    expect(SERVER).toMatch(find)
    expect([...verdictsOf(SERVER.replace(find, replacement), faults)].join()).toContain(verdict)
  })

  it('behave the same whenever the network becomes stable', () => {
    const idle: Fault = { ...LOST_REPLIES, type: 'unused', until: 5000 }
    const [early, late] = [run(SERVER, []), run(SERVER, [idle])].map(({ messages }) =>
      messages.map(({ sentAt, text }) => `${sentAt} ${text}`)
    )
    expect(late!.slice(0, early!.length)).toEqual(early)
    expect(late!.length).toBeGreaterThan(early!.length)
  })
})
