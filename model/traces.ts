/**
 * The simulator runs whose traces are checked against the model, and the deliberately corrupted
 * traces that the model must reject.
 */
import type { Scenario } from '#sim/engine/scenario'
import { defaultRoom, range } from '#sim/testing/defaultRoom'
import { Recorder } from './recorder'
import type { EventKind, Room, Trace, TraceEvent } from './recorder'

export interface TraceScenario {
  name: string
  nodes: number
  changes?: Partial<Scenario>
  /** Drives the scenario. It is called once every node is a validator. */
  play: (room: Room, recorder: Recorder) => void
  /** Events that the run must contain to be a meaningful test. */
  expects: readonly EventKind[]
  corruptions?: readonly Corruption[]
}

interface Corruption {
  name: string
  apply: (events: readonly TraceEvent[]) => readonly TraceEvent[]
  rejectedAt: EventKind
}

/** The simulated time allowed for new nodes to register and become validators. */
const JOIN_SECONDS = 24

const without = (kind: EventKind) => (events: readonly TraceEvent[]) => events.filter(event => event[0] !== kind)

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
    expects: ['ABSTAIN', 'CHECKPOINT', 'LEARN'],
    corruptions: [
      { name: 'no-abstentions', apply: without('ABSTAIN'), rejectedAt: 'CHECKPOINT' },
      { name: 'no-finalisations', apply: without('FINALISE'), rejectedAt: 'FINAL' }
    ]
  },
  {
    name: 'goodbye-and-restart',
    nodes: 4,
    play(room, recorder) {
      room.leave([1], 300)
      room.pass(4)
      recorder.restartAuthority(1000)
      room.pass(10)
      room.leave([2, 3])
      room.pass(14)
    },
    expects: ['RELEASE', 'RESUME', 'RESTART', 'CHECKPOINT'],
    corruptions: [{ name: 'no-release', apply: without('RELEASE'), rejectedAt: 'RESUME' }]
  },
  {
    name: 'second-goodbye',
    nodes: 4,
    play(room) {
      // The checkpoint needs the second goodbye that node 1 says in the round, after the first was released.
      for (const node of [2, 3]) room.sim.crash(node, null, 'kept')
      for (const isAside of [true, false, true]) {
        room.sim.give(1, { type: 'stepAside', isAside })
        room.pass(isAside ? 0.2 : 2)
      }
      room.pass(14)
    },
    expects: ['RELEASE', 'RESUME', 'CHECKPOINT'],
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
    expects: ['ABSTAIN', 'CHECKPOINT', 'LEARN']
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
