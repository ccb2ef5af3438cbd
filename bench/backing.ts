/**
 * Measures what backing (R22) adds to the execution of an empty block and to its witness. The room has 32
 * proposers, as a committee has, and 300 members. The others are light nodes, whose records no other rule reads.
 */
import { executeBlock } from '#core/chain/execute'
import { MODE_BACKED } from '#core/families/midnight/rules'
import { assert } from '#core/result'
import { REACTION_LOVE } from '#core/state/memes'
import { packWitness } from '#core/state/packedWitness'
import { makeWitness } from '#core/state/witness'
import { PackedWitness } from '#core/state/witnessSchema'
import { LendingChain } from '#sim/testing/lendingChain'
import { timeInterleaved } from './measure.ts'
import { formatDuration, formatNumber, formatRatio } from './report.ts'
import type { Report, Row } from './report.ts'

const PROPOSERS = 32
const MEMBERS = 300
const TIME_BUDGET_MS = 6000

interface Room {
  what: string
  mode: number
  /** Whether every member loves two authors. */
  loves?: true
  /** Whether every light member has a proposer as its ally. */
  allies?: true
  /** The number of registered agents that do nothing. */
  departed?: number
}

const ROOMS: Room[] = [
  { what: 'without backing', mode: 0 },
  { what: 'no member lends', mode: MODE_BACKED },
  { what: 'all love two authors', mode: MODE_BACKED, loves: true },
  { what: 'all also have an ally', mode: MODE_BACKED, loves: true, allies: true },
  { what: 'the same, with 30,000 departed', mode: MODE_BACKED, loves: true, allies: true, departed: 30_000 }
]

function chainOf({ mode, loves, allies, departed = 0 }: Room): LendingChain {
  const chain = new LendingChain({ proposers: PROPOSERS, lightMembers: MEMBERS - PROPOSERS + departed, mode })
  const members = Array.from({ length: MEMBERS }, (_, member) => member)
  for (let proposer = 0; proposer < PROPOSERS; proposer++) {
    const friends = members.filter(member => member >= PROPOSERS && member % PROPOSERS === proposer)
    // An alliance has at most eight members, so each proposer offers two.
    for (const group of [friends.slice(0, 5), friends.slice(5)])
      chain.mine(allies ? chain.alliance(proposer, group) : [])
  }
  for (let author = 0; author < PROPOSERS; author++) {
    const fans = members.filter(member => [1, 2].some(step => (member + step) % PROPOSERS === author))
    chain.mine(chain.meme(author, loves ? fans.map(fan => [fan, REACTION_LOVE]) : []))
  }
  return chain
}

function prepare(room: Room): { execute: () => void; witnessBytes: number } {
  const chain = chainOf(room)
  const { rules, state } = chain
  const { header } = chain.variant()
  const witness = makeWitness(rules, state, { header, signature: new Uint8Array(64), transactions: [] })
  assert(witness.ok, 'the block must have a witness')
  return {
    // A family caches its draw for each state object, so each execution gets a new one.
    execute: () =>
      assert(executeBlock(rules, state.edit().finish(), header.parent, header, []).ok, 'the block is valid'),
    witnessBytes: PackedWitness.serialize(packWitness(witness.value)).length
  }
}

export function backing(): Report {
  const rooms = ROOMS.map(prepare)
  const times = timeInterleaved(
    rooms.map(({ execute }) => execute),
    TIME_BUDGET_MS
  )
  const rows = ROOMS.map(({ what }, i): Row => ({
    what: `${what}: witness ${formatNumber(rooms[i]!.witnessBytes / 1024)} KiB, block`,
    absolute: formatDuration(times[i]!),
    ratio: formatRatio(times[i]! / times[0]!)
  }))
  return { title: `Backing among ${MEMBERS} members`, ratioOf: 'vs without', rows }
}
