/** Deliberate bugs in the rotation of seats (R20). The checkers run the same faulty rules as the nodes. */
import { elect } from '#core/consensus/committee'
import type { Election } from '#core/consensus/committee'
import { lowestTicketFirst } from '#core/families/common'
import type { AgentRecord, ValidatorEntry } from '#core/schema'
import { seatingOf } from '#core/state/seating'
import type { Seating } from '#core/state/seatingSchema'
import { FAULT_FREE } from '../engine/scenario.ts'
import type { Mutant } from '../engine/scenario.ts'

/** A fault-free room that has more members than seats. */
const CROWDED = {
  ...FAULT_FREE,
  nodes: 7,
  committeeSize: 4,
  heartbeatTtl: 16,
  keepsSeats: true,
  transfersPerMinute: 0,
  socialPerMinute: 0,
  virtualMs: 40_000
}

interface SoundElection {
  set: readonly ValidatorEntry[]
  seating: Seating
  /** The set that the previous election decided, and its record of the queue. */
  last: readonly ValidatorEntry[]
  lastSeating: Seating
  members: readonly AgentRecord[]
  height: number
}

/** Changes the outcome of each election in a room that is crowded before and after it. */
function patchElections(change: (sound: SoundElection) => Partial<Election>): NonNullable<Mutant['rules']> {
  return () => ({
    elect(state, members, height, genesis) {
      const { set, seating } = elect(state, members, height, genesis)
      const last = state.decidedSets().sets.at(-1)!
      const lastSeating = seatingOf(state)
      if (seating === null || lastSeating === null) return { set, seating }
      return { set, seating, ...change({ set, seating, last, lastSeating, members, height }) }
    }
  })
}

const firstOnStandby = ({ standby }: Seating): ValidatorEntry => ({ publicKey: standby[0]!.publicKey, weight: 1 })

const BUGS: readonly (Pick<Mutant, 'name' | 'breaks' | 'rules'> & Partial<Mutant>)[] = [
  {
    name: 'extra-seat',
    breaks: 'R20: a member joins a full committee',
    rules: patchElections(({ set, seating }) => ({ set: [...set, firstOnStandby(seating)] }))
  },
  {
    name: 'hasty-rotation',
    breaks: 'R20: a seat also changes between two rotations',
    rules: patchElections(({ set, seating, height }) =>
      height % 4 === 0 ? {} : { set: [...set.slice(0, -1), firstOnStandby(seating)] }
    )
  },
  {
    name: 'newest-retires',
    breaks: 'R20: the member that was seated last makes way',
    rules: patchElections(({ set, last, height }) =>
      height % 4 === 0 ? { set: [...last.slice(0, -1), set.at(-1)!] } : {}
    )
  },
  {
    name: 'seat-without-answer',
    breaks: 'R20: a member takes a seat without a recent heartbeat',
    rules: patchElections(({ set, members, height }) => {
      const silent = members.find(({ lastHeartbeat }) => lastHeartbeat + 8 < height)
      return silent && height % 4 === 0 ? { set: set.with(-1, { publicKey: silent.publicKey, weight: 1 }) } : {}
    }),
    // Members that are not on standby send no heartbeats for a long time.
    scenario: { ...CROWDED, nodes: 16 }
  },
  {
    name: 'lap-restarts',
    breaks: 'R20: the queue forgets whom it has called in this lap',
    rules: patchElections(({ seating, lastSeating }) => ({
      seating: { ...seating, lap: { ...lastSeating.lap, cursor: new Uint8Array(0) } }
    })),
    scenario: { ...CROWDED, virtualMs: 120_000 }
  },
  {
    name: 'seats-for-life',
    breaks: 'R20: seats never rotate',
    finds: ['L8'],
    rules: patchElections(({ last, lastSeating }) => ({ set: last, seating: lastSeating })),
    scenario: { ...CROWDED, virtualMs: 240_000 }
  },
  {
    name: 'everyone-proposes',
    breaks: 'R20: members without a seat are ranked as proposers',
    rules: ({ familyOf }) => ({
      familyOf: state => ({
        ...familyOf(state),
        ranking: parent =>
          lowestTicketFirst(
            parent.chain.previousSeed,
            parent.agents().map(({ publicKey }) => publicKey)
          )
      })
    })
  }
]

export const COMMITTEE_MUTANTS: readonly Mutant[] = BUGS.map(bug => ({
  finds: ['R20'],
  everywhere: true,
  scenario: CROWDED,
  seeds: 2,
  ...bug
}))
