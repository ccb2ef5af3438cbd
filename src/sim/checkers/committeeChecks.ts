/**
 * Checks the properties of a bounded committee (R20) on the reference chain. It reads the states that
 * elections leave behind and uses none of the code that holds them.
 */
import type { ChainRules } from '#core/chain/execute'
import { agentsWithWeight, MEMBERSHIP_INVITED, MEMBERSHIP_OPEN } from '#core/consensus/validatorSet'
import { cachedHex, fromHex } from '#core/encoding/bytes'
import { ROTATION_BLOCKS } from '#core/limits'
import { AGENT_ACTIVE } from '#core/schema'
import type { Block, Genesis } from '#core/schema'
import { spaceOf } from '#core/state/provedSpace'
import { seatingOf } from '#core/state/seating'
import type { Seating } from '#core/state/seatingSchema'
import type { WorldState } from '#core/state/worldState'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { Violation } from './violation.ts'

const keysOf = (members: readonly { publicKey: Uint8Array }[]): string[] =>
  members.map(({ publicKey }) => cachedHex(publicKey))

/** Whether all members have the same weight, so that each of them is owed a turn. */
export const hasEqualWeights = ({ membership }: Genesis): boolean =>
  membership === MEMBERSHIP_OPEN || membership === MEMBERSHIP_INVITED

export const blocksPerRotation = ({ epochLength }: Genesis): number =>
  epochLength * Math.ceil(ROTATION_BLOCKS / epochLength)

/** What the last block of an epoch changed. Members are given by their public key in hex. */
interface Election {
  state: WorldState
  /** The members that were on standby before it. */
  called: readonly string[]
  /** The members whose calls were held before it. */
  held: readonly string[]
  seated: readonly string[]
  joined: readonly string[]
  departed: readonly string[]
}

export class CommitteeChecks {
  readonly rules: ChainRules
  /** The number of seats that have been taken while the room was crowded. */
  seatChanges = 0
  /** The members whose last seat went to another member by rotation. */
  readonly retired = new Set<string>()
  /** The height at which each validator was elected. Those that are missing count as the longest seated. */
  readonly #seatedAt = new Map<string, number>()
  #lap = { start: -1, called: new Set<string>() }
  readonly #genesis: Genesis
  readonly #authority: string

  constructor(rules: ChainRules) {
    this.rules = rules
    this.#genesis = rules.genesis
    this.#authority = cachedHex(rules.genesis.authority)
  }

  /** @throws Violation (R20) */
  check(parent: WorldState, { header, transactions }: Block, state: WorldState): void {
    const { committeeSize, epochLength } = this.#genesis
    if (committeeSize === 0) return
    const largest = Math.max(...state.sets.map(({ weights }) => weights.size))
    if (largest > committeeSize) fail(state, `a set has ${largest} validators, but there are ${committeeSize} seats`)
    const before = seatingOf(parent)
    const after = seatingOf(state)
    if (before !== null) this.#checkProposers(parent, before, header)
    if (after === null || transactions.some(({ kind }) => kind === TX_CHECKPOINT)) this.#seatedAt.clear()
    if (after === null || state.height % epochLength !== 0) return
    const [last, seated] = state.sets.slice(-2).map(({ weights }) => [...weights.keys()]) as [string[], string[]]
    const election = {
      state,
      called: keysOf(before?.standby ?? []),
      held: keysOf(before?.held ?? []),
      seated,
      joined: seated.filter(key => !last.includes(key)),
      departed: last.filter(key => !seated.includes(key))
    }
    this.#checkCalls(election, after)
    // With too few members for a committee, the last set stays or one agent validates alone.
    if (seated.length < this.#genesis.minCommittee) return
    this.#checkJoined(election)
    this.#checkDeparted(election)
    this.#checkRefilled(election)
  }

  /** Forgets the history of seats and calls, after blocks have been removed from the reference chain. */
  rewind(): void {
    this.#seatedAt.clear()
    this.#lap = { start: -1, called: new Set() }
  }

  /** Returns the weight of an active member whose heartbeat is at most `blocks` old, or else 0. */
  #weightOf(state: WorldState, key: string, blocks: number): number {
    const agent = state.agent(fromHex(key)!)
    if (agent?.status !== AGENT_ACTIVE || state.height - agent.lastHeartbeat > blocks) return 0
    return agentsWithWeight([agent], spaceOf(state), state.height, this.#genesis.membership)[0]?.weight ?? 0
  }

  #isReady(state: WorldState, key: string): boolean {
    const limit = state.features.fairQueue ? blocksPerRotation(this.#genesis) : Infinity
    return this.#weightOf(state, key, Math.min(limit, Math.ceil(this.#genesis.heartbeatTtl / 2))) > 0
  }

  /** While a validator is alive, nobody outside the committee is ranked, except as a last resort. */
  #checkProposers(parent: WorldState, { standby, guests }: Seating, header: Block['header']): void {
    const family = this.rules.familyOf(parent)
    const validators = [...parent.currentSet.weights.keys()]
    if (!validators.some(key => this.#weightOf(parent, key, this.#genesis.heartbeatTtl - 1) > 0)) return
    const allowed = new Set([...validators, ...keysOf(standby.slice(0, guests))])
    const ranked = keysOf(family.ranking(parent))
    const outsider = [...ranked, ...(header.rank === 0 ? [cachedHex(header.proposer)] : [])].find(
      key => !allowed.has(key)
    )
    if (outsider !== undefined) fail(parent, `${outsider.slice(0, 8)} is ranked as a proposer, but has no seat`)
  }

  /** Nobody is called twice in a lap. The calls of an election that starts a lap may belong to either lap. */
  #checkCalls({ state, called, held, joined }: Election, { lap, standby }: Seating): void {
    if (lap.start !== this.#lap.start) this.#lap = { start: lap.start, called: new Set() }
    if (lap.start === state.height || !hasEqualWeights(this.#genesis)) return
    const seatedAtOnce = joined.filter(key => ![...called, ...held, this.#authority].includes(key))
    for (const key of [...keysOf(standby.filter(({ calledAt }) => calledAt === state.height)), ...seatedAtOnce]) {
      if (this.#lap.called.has(key)) fail(state, `${key.slice(0, 8)} is called twice in the lap from ${lap.start}`)
      this.#lap.called.add(key)
    }
  }

  #checkJoined({ state, joined }: Election): void {
    for (const key of joined) {
      if (key !== this.#authority && !this.#isReady(state, key))
        fail(state, `${key.slice(0, 8)} takes a seat without voting weight or a recent heartbeat`)
      this.#seatedAt.set(key, state.height)
      this.seatChanges++
    }
  }

  /** A live validator gives up its seat only in its turn: to a rotation, or to an authority that returns. */
  #checkDeparted({ state, seated, joined, departed }: Election): void {
    const weightOf = (key: string): number => this.#weightOf(state, key, this.#genesis.heartbeatTtl)
    const retiring = departed.filter(key => weightOf(key) > 0)
    const allowed =
      Number(state.height % blocksPerRotation(this.#genesis) === 0) + Number(joined.includes(this.#authority))
    if (retiring.length > Math.min(allowed, joined.length))
      fail(state, `${retiring.length} live validators lose their seats, but only ${allowed} may make way for another`)
    const seatedAt = (key: string): number => this.#seatedAt.get(key) ?? 0
    const staying = seated.filter(key => key !== this.#authority && !joined.includes(key) && weightOf(key) > 0)
    for (const key of retiring) {
      const isEarlier = (other: string): boolean =>
        (weightOf(other) - weightOf(key) || seatedAt(other) - seatedAt(key)) < 0
      if (key === this.#authority || staying.some(isEarlier))
        fail(state, `${key.slice(0, 8)} loses its seat before its term has ended`)
    }
    for (const key of departed) this.retired.delete(key)
    for (const key of retiring) this.retired.add(key)
  }

  #checkRefilled({ state, called, seated, joined }: Election): void {
    const isKept =
      joined.length === 0 && seated.some(key => this.#weightOf(state, key, this.#genesis.heartbeatTtl) === 0)
    if (seated.length === this.#genesis.committeeSize || isKept) return
    const passedOver = called.find(key => !seated.includes(key) && this.#isReady(state, key))
    if (passedOver !== undefined) fail(state, `a seat stays empty although ${passedOver.slice(0, 8)} has answered`)
  }
}

function fail({ height }: WorldState, detail: string): never {
  throw new Violation('R20', `after height ${height}: ${detail}`)
}
