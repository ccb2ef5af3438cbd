/**
 * The kinds of bug that the search must find, each as a small change to one of the project's protocols.
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import { exerciseOptions, findExercise } from '#shared/workbench/exercises'
import { plantBug, REFERENCE_PROTOCOLS } from '#shared/workbench/referenceProtocols'
import { ATTACKS, BEYOND_MODEL, MODEL_ATTACKS } from '#shared/workbench/workbench'
import { fitsProtocol, parseScenario } from '#shared/workbench/workbenchScenario'
import { nativeInterpreter } from '#platform/sandbox/testing/nativeInterpreter'
import { Attacker } from './attacks/attacker.ts'
import { check, traceRun } from './check.ts'
import { loadProtocol } from './protocol.ts'
import { runScenario } from './run.ts'
import { Search } from './search.ts'

/** Replaces text that must be there, so that an edit to a protocol cannot disable a test. */
function edited(name, ...edits) {
  let source = readFileSync(new URL(`../../public/protocols/${name}.js`, import.meta.url), 'utf8')
  for (const [find, replacement] of edits) {
    expect(source).toMatch(find)
    source = source.replace(find, replacement)
  }
  return source
}

const FIVE_NODES = ['nodes = 3', 'nodes = 5']
const search = (source, options) => check(nativeInterpreter(), source, options)
const kindsIn = ({ faults }) => faults.map(({ kind }) => kind)

describe.each([1, 2, 3])('from the seed %i, the search finds', { timeout: 120_000 }, seed => {
  it('a reply from an earlier term that Raft counts', () => {
    const stale = ['message.term < disk.currentTerm', 'message.term < disk.currentTerm && !message.success']
    const bounded = ['state.matchIndex[from], index)', 'state.matchIndex[from], Math.min(index, lastIndex(node)))']
    expect(search(edited('raft', FIVE_NODES, stale, bounded), { seed }).violation).not.toBeNull()
  })

  it('a vote that counts twice, but only if duplicates are chosen', () => {
    const source = edited('raft', FIVE_NODES, ['state.votes.add(from)', 'state.votes.add({ from })'])
    const result = search(source, { seed, attacks: [...MODEL_ATTACKS.crash, 'duplicate'] })
    expect(result.violation).toBe('agreement')
    expect(kindsIn(result)).toContain('duplicate')
    expect(search(source, { seed, runs: 200 }).violation).toBeNull()
  })

  it('rounds that rely on clocks, but only if drift is chosen', () => {
    const source = edited('exercises/majority.solution')
    expect(kindsIn(search(source, { seed, attacks: ['delay', 'drift'] }))).toContain('drift')
    expect(search(source, { seed, attacks: ['delay'] }).violation).toBeNull()
  })

  it('a leader whom a Byzantine node can keep from ever hearing of the latest lock', () => {
    const source = edited(
      'exercises/lock.solution',
      ["if (node.id === leader(node)) node.setTimer('propose', REPORT_MS)", ''],
      [
        "if (type === 'propose' &&",
        "if (type === 'report' && collect(node, type, from, lock)) timeout(node, 'propose')\n$&"
      ]
    )
    const result = search(source, { seed })
    expect(result.violation).toBe('termination')
    expect(result.faults.some(({ kind, until }) => kind !== 'crash' && until === null)).toBe(true)
  })

  it('a deposed leader that takes a late reply as proof that it still leads', () => {
    const readsOnReply = confirms =>
      edited(
        'store',
        [
          /\/\/ A read goes through the log too.*/,
          `if (request.op === 'get' && isSettledLeader(node)) {
             node.state.reads = [...(node.state.reads ?? []), { request, at: node.now, term: node.disk.currentTerm }]
             return heartbeat(node)
           }`
        ],
        ['entries, leaderCommit })\n}', 'entries, leaderCommit, at: node.now })\n}'],
        ['entries, leaderCommit }) {', 'entries, leaderCommit, at }) {'],
        ["'appendReply', success: true, index", '$&, at'],
        [
          'function onReply(node, from, { success, index }) {',
          `function onReply(node, from, { success, index, at }) {
             const confirmed = (node.state.reads ?? []).filter(read =>
               from !== node.id && read.term === node.disk.currentTerm && ${confirms})
             for (const { request } of confirmed) reply(node, request)
             node.state.reads = node.state.reads?.filter(read => !confirmed.includes(read))`
        ]
      )
    expect(search(readsOnReply('true'), { seed }).violation).toBe('linearizability')
    expect(search(readsOnReply('at > read.at'), { seed, runs: 200 }).violation).toBeNull()
  })

  it('a pre-vote that never tells a node with the longer log of the newer term', () => {
    const withPreVote = answersOlderTerm =>
      edited(
        'store',
        ["node.state.role !== 'leader') startElection(node)", "node.state.role !== 'leader') preVote(node)"],
        [
          "if (message.type === 'request') return onRequest(node, message)",
          `$&
           if (message.type === 'preVote') {
             const own = disk.log.at(-1).term
             const isBehind = message.logTerm === own ? message.index < lastIndex(node) : message.logTerm < own
             if (message.term < disk.currentTerm) return ${answersOlderTerm} && send(node, from, { type: 'newerTerm' })
             return isBehind || node.send(from, { type: 'preVoted', term: message.term })
           }
           if (message.type === 'preVoted')
             return state.role === 'asking' && message.term === disk.currentTerm && startElection(node)`
        ],
        [
          'function startElection',
          `function preVote(node) {
             node.state.role = 'asking'
             const last = { index: lastIndex(node), logTerm: node.disk.log.at(-1).term }
             for (let to = 0; to < node.n; to++) send(node, to, { type: 'preVote', ...last })
           }
           $&`
        ]
      )
    expect(search(withPreVote(false), { seed }).violation).toBe('termination')
    expect(search(withPreVote(true), { seed, runs: 200 }).violation).toBeNull()
  })

  it('a wrong protocol that sleeps through every run but the first', () => {
    const source = `${edited('exercises/second-phase.solution').replaceAll('export function ', 'function awake_')}
      export function start(node) {
        node.setTimer('wake', /^.1$/.test(node.nextValue()) ? 1 : 27_000)
      }
      export function timeout(node, name) {
        node.state.isAwake ? awake_timeout(node, name) : awake_start(node)
        node.state.isAwake = true
      }
      export const receive = (node, from, message) => node.state.isAwake && awake_receive(node, from, message)`
    expect(search(source, { ...exerciseOptions(findExercise('lock')), seed }).violation).toBe('agreement')
  })

  it('a decision that needs one message to overtake another', () => {
    const source = `export const model = 'crash', nodes = 2, goal = 'value'
      export const start = node => node.id === 0 && timeout(node)
      export function timeout(node) {
        const sent = (node.state.sent ??= [])
        sent.push(node.nextValue())
        node.broadcast({ type: 'value', value: sent.at(-1) })
        if (sent.length < 2) node.setTimer('again', 200)
      }
      export const receive = (node, from, { value }) => node.decide(0, (node.state.first ??= value))`
    const { violation, faults } = search(source, { seed, attacks: ['delay'] })
    expect({ violation, faults }).toMatchObject({ violation: 'agreement', faults: [{ at: 0, until: 1 }] })
  })
})

describe.each(['raft', 'pbft', 'store'])('the scenarios for %s', name => {
  it('use only the chosen attacks, and can be saved', () => {
    const protocol = loadProtocol(nativeInterpreter(), edited(name))
    const scenarios = []
    const allowed = ATTACKS.filter(attack =>
      [...MODEL_ATTACKS[protocol.settings.model], ...BEYOND_MODEL].includes(attack)
    )
    for (const attacks of [allowed, ...allowed.map(attack => [attack])]) {
      const planned = ['from', 'fromStart'].map(method => vi.spyOn(Attacker.prototype, method))
      const searching = new Search(protocol, attacks, 1)
      for (let run = 0; run < (attacks.length > 1 ? 80 : 15); run++) searching.next()
      for (const { value } of planned.flatMap(spy => spy.mock.results)) scenarios.push([value.plan.scenario, attacks])
      vi.restoreAllMocks()
    }
    expect(scenarios.length).toBeGreaterThan(100)
    for (const [scenario, attacks] of scenarios) {
      expect(fitsProtocol(scenario, protocol.settings, attacks), JSON.stringify([attacks, scenario])).toBe(true)
      expect(parseScenario(scenario), JSON.stringify(scenario)).not.toBeNull()
    }
  })
})

describe('a failing run', () => {
  const withBugs = REFERENCE_PROTOCOLS.flatMap(({ id, bugs }) => bugs.map(bug => [id, bug.id, bug]))

  function failures(source: string, runs: number) {
    const protocol = loadProtocol(nativeInterpreter(), source)
    const searching = new Search(protocol, [...MODEL_ATTACKS[protocol.settings.model], 'duplicate'], 1)
    const failed = Array.from({ length: runs }, () => searching.next()).filter(run => run !== null)
    const essence = ({ steps, violation, error }) => JSON.stringify({ steps, violation, error })
    const replay = ({ scenario }) => runScenario(protocol, parseScenario(JSON.parse(JSON.stringify(scenario))))
    return { failed, differing: failed.filter(run => essence(replay(run)) !== essence(run)) }
  }

  it('replays exactly, also if it fails only after its last fault has ended', () => {
    // The replay of such a run would end at the first decision, unless its scenario says how long the attack lasted.
    const source = `export const model = 'crash', nodes = 2, goal = 'log'
      export const start = node => node.id === 0 && timeout(node)
      export function timeout(node) {
        node.broadcast({ type: 'entry', slot: node.state.slot ?? 0, value: node.nextValue() })
        node.state.slot = Math.min(8, (node.state.slot ?? 0) + 1)
        node.setTimer('next', 100)
      }
      export const receive = (node, from, { slot, value }) => node.decide(slot, value)`
    const { failed, differing } = failures(source, 40)
    expect(differing).toEqual([])
    const { violation, faults } = search(source, { attacks: [] })
    expect([failed.length > 20, violation]).toEqual([true, 'agreement'])
    expect(faults.map(({ description }) => description)).toEqual([expect.stringContaining('the run continues')])
  })

  it.each(withBugs)('of %s with %s replays exactly', { timeout: 120_000 }, (id, _, bug) => {
    expect(failures(plantBug(edited(id), bug), 400).differing.map(({ scenario }) => scenario)).toEqual([])
  })
})

describe('after a long fault', () => {
  const doubling = `export const model = 'crash', nodes = 2, goal = 'value'
    export const start = node => node.id === 0 && timeout(node)
    export function timeout(node) {
      node.broadcast({ type: 'value', value: (node.state.value ??= node.nextValue()) })
      node.setTimer('again', (node.state.wait = 3 * (node.state.wait ?? 100)))
    }
    export const receive = (node, from, { value }) => node.decide(0, value)`
  const scenario = {
    seed: 1,
    twins: [],
    faults: [{ kind: 'partition', side: [0], at: 0, until: 40_000, releaseAt: null }]
  }

  it('timeouts that have kept growing get more than 30 s', () => {
    const { violation, endedAt } = traceRun(nativeInterpreter(), doubling, scenario).trace
    expect(violation).toBeNull()
    expect(endedAt).toBeGreaterThan(70_000)
  })

  it('a node that has stopped retrying violates termination', () => {
    const source = doubling.replace('node.setTimer', 'if (node.now < 10_000) $&')
    expect(traceRun(nativeInterpreter(), source, scenario).trace.violation.kind).toBe('termination')
  })
})
