/**
 * The simulator runs whose traces are checked against the model, and the deliberately corrupted
 * traces that the model must reject.
 */
import type { Scenario } from '#sim/engine/scenario'
import { handOver } from '#sim/testing/anchoredRoom'
import { defaultRoom, range } from '#sim/testing/defaultRoom'
import { maskOf } from './parameters.ts'
import { AUTHORITY, Recorder } from './recorder.ts'
import type { EventKind, Room, Trace, TraceEvent } from './recorder.ts'

export interface TraceScenario {
  name: string
  nodes: number
  changes?: Partial<Scenario>
  /** Drives the scenario. It is called once every node is a validator. */
  play: (room: Room, recorder: Recorder) => void
  /** Events that the run must contain to be a meaningful test. */
  expects: readonly EventKind[]
  /** The checkpoints that the run must contain, in order. */
  checkpoints: readonly CheckpointKind[]
  corruptions?: readonly Corruption[]
}

/** A handover takes the authority's seat, a return gives it back, and a recovery leaves it as it was. */
type CheckpointKind = 'recovery' | 'handover' | 'return'

interface Corruption {
  name: string
  apply: (events: readonly TraceEvent[]) => readonly TraceEvent[]
  rejectedAt: EventKind
}

/** The simulated time allowed for new nodes to register and become validators. */
const JOIN_SECONDS = 24

const without = (kind: EventKind) => (events: readonly TraceEvent[]) => events.filter(event => event[0] !== kind)
const withoutAnchorVotes = (events: readonly TraceEvent[]) =>
  events.filter(([kind, node]) => kind !== 'FINALISE' || node !== AUTHORITY)

export const TRACE_SCENARIOS: readonly TraceScenario[] = [
  {
    name: 'partition',
    nodes: 6,
    play({ sim, pass }) {
      const cut = sim.partition([3, 4, 5])
      pass(16)
      sim.heal(cut)
      pass(12)
    },
    expects: ['ABSTAIN', 'LEARN'],
    checkpoints: ['recovery'],
    corruptions: [
      { name: 'no-anchor-votes', apply: withoutAnchorVotes, rejectedAt: 'FINAL' },
      { name: 'no-finalisations', apply: without('FINALISE'), rejectedAt: 'FINAL' }
    ]
  },
  {
    name: 'goodbye-and-restart',
    nodes: 4,
    changes: { recovery: 'proven' },
    play(room, recorder) {
      room.leave([1], 300)
      room.pass(4)
      recorder.restartAuthority(1000)
      room.pass(10)
      room.leave([2, 3])
      room.pass(14)
    },
    expects: ['RELEASE', 'RESUME', 'RESTART'],
    checkpoints: ['recovery'],
    corruptions: [{ name: 'no-release', apply: without('RELEASE'), rejectedAt: 'RESUME' }]
  },
  {
    name: 'second-goodbye',
    nodes: 4,
    changes: { recovery: 'proven' },
    play(room) {
      // The checkpoint needs the second goodbye that node 1 says in the round, after the first was released.
      room.sim.crash(3, null, 'kept')
      room.leave([2])
      for (const isAside of [true, false, true]) {
        room.sim.give(1, { type: 'stepAside', isAside })
        room.pass(isAside ? 0.2 : 2)
      }
      room.pass(14)
    },
    expects: ['RELEASE', 'RESUME'],
    checkpoints: ['recovery'],
    corruptions: [{ name: 'no-release', apply: without('RELEASE'), rejectedAt: 'RESUME' }]
  },
  {
    name: 'proven-recovery',
    nodes: 6,
    changes: { recovery: 'proven' },
    play(room) {
      for (const node of [4, 5]) room.sim.crash(node, null, 'kept')
      room.pass(18)
      room.leave([2, 3])
      room.pass(14)
    },
    expects: ['ABSTAIN', 'LEARN'],
    checkpoints: ['recovery', 'recovery'],
    corruptions: [{ name: 'no-abstentions', apply: without('ABSTAIN'), rejectedAt: 'CHECKPOINT' }]
  },
  {
    name: 'handover-and-return',
    nodes: 8,
    play(room, recorder) {
      for (const node of [5, 6, 7]) room.sim.crash(node, null, 'kept')
      room.pass(16)
      handOver(room)
      room.pass(4)
      recorder.restartAuthority(4000)
      room.pass(16)
    },
    expects: ['RESTART', 'ABSTAIN', 'LEARN'],
    checkpoints: ['recovery', 'handover', 'return'],
    // Only the return needs the abstentions.
    corruptions: [{ name: 'no-abstentions', apply: without('ABSTAIN'), rejectedAt: 'CHECKPOINT' }]
  }
]

export function record({ nodes, changes, play }: TraceScenario): Trace {
  const room = defaultRoom(nodes, changes)
  const recorder = new Recorder(room)
  room.join(range(1, nodes - 1))
  room.pass(JOIN_SECONDS)
  play(room, recorder)
  return recorder.trace
}

/** Says why a trace does not test what its scenario is for, or returns null if it does. */
export function shortfallOf({ expects, checkpoints }: TraceScenario, { events }: Trace): string | null {
  const missing = expects.filter(kind => !events.some(event => event[0] === kind))
  if (missing.length > 0) return `the run has no ${missing.join(' or ')} event`
  const [found, wanted] = [checkpointsIn(events).join(', '), checkpoints.join(', ')]
  return found === wanted ? null : `the run has the checkpoints [${found}] instead of [${wanted}]`
}

function checkpointsIn(events: readonly TraceEvent[]): CheckpointKind[] {
  const seats = events
    .filter(([kind]) => kind === 'CHECKPOINT')
    .map(([, , , members]) => (Number(members) & maskOf([AUTHORITY])) !== 0)
  return seats.map((isSeated, index) => {
    const wasSeated = seats[index - 1] ?? true
    if (isSeated === wasSeated) return 'recovery'
    return isSeated ? 'return' : 'handover'
  })
}
