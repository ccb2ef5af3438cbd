import { describe, expect, it } from 'vitest'
import type { RunTrace, Step, TracedMessage } from '#shared/workbench/workbench'
import { Geometry } from './geometry.ts'
import { changedPart, describeStep, messageLines } from './narration.ts'
import { RunModel } from './runModel.ts'
import { RunPlayback } from './runPlayback.svelte.ts'

const step = (at: number, instance: number, event: Step['event'], rest: Partial<Step> = {}): Step => ({
  ...{ at, instance, event, decisions: [], timers: [], output: [], changes: {}, isCause: true },
  ...rest
})
const vote = (
  to: number,
  arrivesAt: number | null,
  receivedInStep: number | null,
  fault: number | null
): TracedMessage => ({
  ...{ from: 0, to, type: 'vote', text: '{"type":"vote"}', original: null, sentAt: 0, sentInStep: 0 },
  ...{ arrivesAt, receivedInStep, fault }
})

/** Node 1 decides at once. Node 2 restarts, gets a held vote much later, and disagrees in slot 1. */
const TRACE: RunTrace = {
  settings: { model: 'byzantine', nodes: 3, goal: 'log' },
  scenario: {
    seed: 1,
    twins: [0],
    faults: [
      { kind: 'crash', node: 2, at: 100, until: 200 },
      { kind: 'hold', type: 'vote', from: [0], to: [2], at: 0, until: 150, releaseAt: 20_000 }
    ]
  },
  instances: [0, 1, 2, 0].map((id, i) => ({
    id,
    name: `node ${id}${i === 3 ? '′' : ''}`,
    isByzantine: id === 0,
    isClient: false
  })),
  faultDescriptions: ['A crash.', 'A hold.'],
  stableAt: 20_000,
  endedAt: 20_020,
  steps: [
    step(0, 0, { kind: 'start' }),
    step(0, 2, { kind: 'start' }, { changes: { 'disk.term': '1', 'state.role': "'leader'" } }),
    step(
      20,
      1,
      { kind: 'receive', message: 0 },
      {
        decisions: [
          { slot: 0, value: 'a1' },
          { slot: 1, value: 'a2' }
        ]
      }
    ),
    step(50, 1, { kind: 'timeout', name: 'retry' }, { isCause: false, decisions: [{ slot: 0, value: 'a1' }] }),
    step(100, 2, { kind: 'crash' }),
    step(200, 2, { kind: 'restart' }, { changes: { 'state.role': null } }),
    step(
      20_020,
      2,
      { kind: 'receive', message: 1 },
      {
        decisions: [
          { slot: 0, value: 'a1' },
          { slot: 1, value: 'x1' }
        ]
      }
    )
  ],
  messages: [
    vote(1, 20, 2, null),
    vote(2, 20_020, 6, 1),
    vote(3, null, null, 1),
    vote(2, 150, null, null),
    vote(2, 30_000, null, 1)
  ],
  operations: [],
  isTruncated: false,
  violation: { kind: 'agreement', summary: 'They disagree.', steps: [2, 6] },
  error: null
}
const run = new RunModel(TRACE)
const withoutViolation = { ...TRACE, violation: null, steps: TRACE.steps.map(each => ({ ...each, isCause: false })) }

/** A run of timeouts that is far too long to show whole. */
const longRun = (steps: number[]) =>
  new RunModel({
    ...TRACE,
    steps: Array.from({ length: 2000 }, (_, i) => step(100 * i, i % 3, { kind: 'timeout', name: 'tick' })),
    messages: [],
    violation: { kind: 'agreement', summary: '', steps }
  })

describe('the model of a run', () => {
  it('puts a twin next to its node', () => {
    expect(run.lanes).toEqual([0, 3, 1, 2])
  })

  it('marks only the decisions in the disputed slot, and omits repetitions', () => {
    expect(run.decisions.map(({ step, value, isWrong }) => [step, value, isWrong])).toEqual([
      [2, 'a1', false],
      [2, 'a2', true],
      [6, 'a1', false],
      [6, 'x1', true]
    ])
  })

  it('opens at the violation, at the error, or at the end of a run that did not terminate', () => {
    const opening = (rest: Partial<RunTrace>) => new RunModel({ ...withoutViolation, ...rest }).openingStep
    expect(opening({ violation: { kind: 'validity', summary: '', steps: [2] } })).toBe(2)
    expect(opening({ error: { code: 'exception', message: '', line: 1, step: 3 } })).toBe(3)
    expect(opening({ violation: { kind: 'termination', summary: '', steps: [] } })).toBe(6)
    expect(opening({ error: { code: 'flood', message: '', line: null, step: 9000 }, isTruncated: true })).toBe(6)
  })

  it('steps by event, cause, node and decision, and stops at the ends', () => {
    expect(run.stepFrom(2, 'event', true)).toBe(3)
    expect([run.stepFrom(2, 'cause', true), run.stepFrom(4, 'cause', false)]).toEqual([4, 2])
    expect([run.stepFrom(4, 'node', false), run.stepFrom(3, 'node', true)]).toEqual([1, 3])
    expect(run.stepFrom(2, 'decision', true)).toBe(6)
    expect([run.stepFrom(0, 'event', false), run.stepFrom(6, 'event', true)]).toEqual([0, 6])
  })

  it('dims nothing if no step is a cause', () => {
    expect(new RunModel(withoutViolation).isCause(3)).toBe(true)
  })

  it('replays a node’s state through a crash and a restart', () => {
    expect(run.stateAfter(0)[2]!.fields.size).toBe(0)
    expect(run.stateAfter(4)[2]!.isDown).toBe(true)
    expect(run.stateAfter(5)[2]).toEqual({ fields: new Map([['disk.term', '1']]), isDown: false })
  })

  it('tells what became of each message, and where each fault first has an effect', () => {
    expect(TRACE.messages.map(each => run.fateOf(each))).toEqual(['received', 'received', 'lost', 'missed', 'pending'])
    expect([run.stepOfFault(0), run.stepOfFault(1)]).toEqual([4, 0])
  })
})

describe('the time axis', () => {
  const { axis } = run

  it('gives every step its own position, in order', () => {
    for (let i = 1; i < axis.positions.length; i++) expect(axis.positions[i]).toBeGreaterThan(axis.positions[i - 1]!)
  })

  it('gives a pause that takes 99% of the time less than half of the axis', () => {
    expect(axis.position(20_020) - axis.position(200)).toBeLessThan(axis.length / 2)
  })

  it('converts between times and positions', () => {
    for (const time of [0, 20, 75, 10_000, 20_020]) expect(axis.time(axis.position(time))).toBeCloseTo(time)
    expect(axis.position(Infinity)).toBe(axis.length)
  })
})

describe('the diagram’s geometry', () => {
  const geometry = new Geometry(run, { left: 0, span: run.axis.length, width: 600 })

  it('puts overlapping faults in different rows', () => {
    expect(geometry.faults.map(({ row }) => row)).toEqual([1, 0])
  })

  it('ends a lost message short of its receiver', () => {
    expect(geometry.routeOf(TRACE.messages[2]!).at(-1)!.y).toBeLessThan(geometry.y(3))
  })

  it('selects the step, the waiting message or the fault under a tap', () => {
    const [, from, to] = geometry.routeOf(TRACE.messages[1]!)
    expect(geometry.targetAt(geometry.pointOf(2))).toEqual({ step: 2 })
    expect(geometry.targetAt({ x: (from!.x + 3 * to!.x) / 4, y: from!.y })).toEqual({ message: 1 })
    expect(geometry.targetAt({ x: geometry.faults[1]!.from + 5, y: 10 })).toEqual({ fault: 1 })
  })
})

describe('playback', () => {
  const shows = ({ run, left, span }: RunPlayback, index: number) =>
    run.axis.positions[index]! >= left && run.axis.positions[index]! <= left + span

  it('opens a long run with both conflicting steps in view, and follows the cursor', () => {
    const playback = Object.assign(new RunPlayback(longRun([1500, 1999])), { width: 600 })
    expect([0, 1500, 1999].map(index => shows(playback, index))).toEqual([false, true, true])
    playback.goTo(0)
    playback.zoom(4)
    expect([0, 400].map(index => shows(playback, index))).toEqual([true, false])
  })

  it('plays from the start when at the end, skips what is not a cause, and stops', () => {
    const playback = new RunPlayback(run)
    const visited = []
    for (playback.isPlaying = true; playback.isPlaying; playback.advance(1000)) visited.push(playback.at)
    expect([...visited, playback.at]).toEqual([0, 1, 2, 4, 5, 6])
  })
})

describe('narration', () => {
  it('describes steps', () => {
    expect([2, 3, 5].map(index => describeStep(run, index))).toEqual([
      'Node 1 receives vote from node 0',
      'Node 1’s timer “retry” fires',
      'Node 2 restarts with only its disk'
    ])
  })

  it('shows a short value whole when it changes, and only the changed part of a long one', () => {
    expect(changedPart('[2, 3]', '[2, 4]')).toEqual({ before: '', removed: '[2, 3]', added: '[2, 4]', after: '' })
    const log = `[${'{term: 1}, '.repeat(50)}{term: 12}`
    const before = '…}, {term: 1}, {term: 12}'
    expect(changedPart(`${log}]`, `${log}, {term: 12}]`)).toEqual({
      before,
      removed: '',
      added: ', {term: 12}',
      after: ']'
    })
    expect(changedPart(`${log}]`, `${log.replace('12', '13')}]`)).toMatchObject({
      removed: '12',
      added: '13',
      after: '}]'
    })
    expect(changedPart('', `${log}]`).added).toMatch(/^\[\{term.{200,250}…$/)
  })

  it('marks the altered field of a message', () => {
    expect(messageLines('{"type":"vote","round":2}', '{"type":"vote","round":1}')).toEqual([
      { line: 'type: "vote"', isChanged: false },
      { line: 'round: 2', isChanged: true }
    ])
    expect(messageLines('{"votes":[{"by":1,"for":"a1"},null]}')[0]!.line).toBe('votes: [{by: 1, for: "a1"}, null]')
  })
})
