/** Deliberate bugs in the draw with backing (R22). The checkers run the same faulty rules as the nodes. */
import { MEMBERSHIP_OPEN } from '#core/consensus/validatorSet'
import { taggedHash } from '#core/crypto/hash'
import { compareBytes, u32le } from '#core/encoding/bytes'
import { byTicket, cachePerParent, NO_CLAIM, rankIn, settledAgents, ticketOf } from '#core/families/common'
import type { RankedProposer } from '#core/families/family'
import { lendersOf } from '#core/families/midnight/backing'
import type { Lender } from '#core/families/midnight/backing'
import { MODE_BACKED } from '#core/families/midnight/rules'
import { fail } from '#core/result'
import type { AgentRecord } from '#core/schema'
import { incomingTrust } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import { FAULT_FREE } from '../engine/scenario.ts'
import type { Mutant, Scenario } from '../engine/scenario.ts'

/** The parts of a simplified draw, in which the first lenders lend, each to the first proposer that it backs. */
interface Draw {
  lendersOf: typeof lendersOf
  maxLent(proposers: number): number
  ownTicket(seed: Uint8Array, proposer: Uint8Array, lenders: number): Uint8Array
  lentTicket(seed: Uint8Array, place: number, lender: Uint8Array): Uint8Array
}

const SOUND_DRAW: Draw = {
  lendersOf,
  maxLent: proposers => proposers,
  ownTicket: ticketOf,
  lentTicket: (seed, place) => taggedHash('lent-ticket', seed, u32le(place))
}

function rankingBy(draw: Draw, parent: WorldState, proposers: readonly AgentRecord[]): RankedProposer[] {
  const seed = parent.chain.previousSeed
  const lenders = draw.lendersOf(parent, proposers).slice(0, draw.maxLent(proposers.length))
  const ranking = proposers.map(({ publicKey }) => ({
    publicKey,
    ticket: draw.ownTicket(seed, publicKey, lenders.length)
  }))
  for (const [place, { position, backs }] of lenders.entries()) {
    const lender = parent.agentAt(position).publicKey
    const ticket = draw.lentTicket(seed, place, lender)
    const holder = ranking[backs[0]!.proposer]!
    if (compareBytes(ticket, holder.ticket) < 0) Object.assign(holder, { ticket, lender })
  }
  return ranking.sort(byTicket)
}

function patchDraw(change: Partial<Draw>): NonNullable<Mutant['rules']> {
  return ({ familyOf, genesis }) => {
    const draw = { ...SOUND_DRAW, ...change }
    const ranking = cachePerParent(parent => rankingBy(draw, parent, settledAgents(parent, genesis.heartbeatTtl)))
    return {
      familyOf: state => ({
        ...familyOf(state),
        ranking,
        turnOf(parent, self) {
          const rank = rankIn(ranking(parent), self)
          return rank === null ? null : { rank, claim: ranking(parent)[rank]!.lender ?? NO_CLAIM }
        },
        checkTurn: (parent, { proposer, rank }) =>
          rankIn(ranking(parent), proposer) === rank ? null : fail('bad-rank', 'the proposer does not hold this rank')
      })
    }
  }
}

const lendersByTrust = (state: WorldState, proposers: readonly AgentRecord[]): Lender[] =>
  proposers.flatMap(({ publicKey }, proposer) =>
    incomingTrust(state, state.positionOf(publicKey)!, state.height)
      .filter(({ trust }) => trust > 0)
      .map(({ from }) => ({ position: from, backs: [{ proposer, reason: 'like' as const }] }))
  )

const WORST_TICKET = new Uint8Array(32).fill(0xff)

/** An open room in which one proposer has keys that lend to it. */
const WITH_LENDERS: Partial<Scenario> = {
  ...FAULT_FREE,
  family: 'midnight',
  mode: MODE_BACKED,
  membership: MEMBERSHIP_OPEN,
  byzantine: 1,
  liars: ['lender'],
  transfersPerMinute: 0,
  socialPerMinute: 60,
  virtualMs: 60_000
}

const BUGS: readonly Pick<Mutant, 'name' | 'breaks' | 'rules'>[] = [
  {
    name: 'ticket-from-key',
    breaks: 'R22: a lent ticket is a hash of the lender’s key',
    rules: patchDraw({ lentTicket: (seed, _place, lender) => ticketOf(seed, lender) })
  },
  {
    name: 'every-key-lends',
    breaks: 'R22: a draw holds more lent tickets than proposers',
    rules: patchDraw({ maxLent: () => Infinity })
  },
  {
    name: 'no-own-ticket',
    breaks: 'R22: the proposers’ own tickets count only while no member lends',
    rules: patchDraw({
      ownTicket: (seed, proposer, lenders) => (lenders === 0 ? ticketOf(seed, proposer) : WORST_TICKET)
    })
  },
  {
    name: 'trust-lends',
    breaks: 'R22: a member’s ticket goes to the proposers that it trusts',
    rules: patchDraw({ lendersOf: lendersByTrust })
  }
]

export const BACKING_MUTANTS: readonly Mutant[] = BUGS.map(bug => ({
  finds: ['R22'],
  everywhere: true,
  scenario: WITH_LENDERS,
  seeds: 3,
  ...bug
}))
