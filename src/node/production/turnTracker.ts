/**
 * Tracks this node's turns to propose a block: whether it is in sync and may use them, when the
 * next one is due, and the outcome of each.
 */
import { fromHex, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { isCertainToWithhold } from '#core/consensus/nonVoters'
import type { VoteRow } from '#core/consensus/voteGuard'
import type { Turn } from '#core/families/family'
import { ClaimLedger } from './claimLedger.ts'
import type { ClaimReceipt } from '../base/turnReports.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import type { Production } from './production.ts'
import { ProofOfSync } from './proofOfSync.ts'
import type { SyncFacts } from './proofOfSync.ts'

export class TurnTracker {
  readonly context: NodeContext
  readonly production: Production
  readonly sync = new ProofOfSync()
  readonly claims = new ClaimLedger()
  /** The last round that `emitNextTurn` has handled. */
  #announcedRound = 0

  constructor(context: NodeContext, production: Production) {
    this.context = context
    this.production = production
  }

  observe(now: number): void {
    if (!this.sync.isDue(now)) return
    const changed = this.sync.observe(this.context.rounds.family.gate, () => this.syncFacts(), now)
    if (changed !== null) this.context.event({ kind: 'sync-state', snapshot: changed })
  }

  /** Returns this node's current position relative to its peers. */
  syncFacts(): SyncFacts {
    const { head, peers, rounds, tree } = this.context
    const voters = rounds.setAt(rounds.round)?.weights
    const reportsHeights = (publicKey: Uint8Array): boolean => this.context.agent(publicKey) !== null
    const parent = rounds.notarisedAt(rounds.round - 1)[0] ?? tree.final
    const self = toHex(this.context.publicKey)
    const isOnlyVoter =
      voters?.has(self) === true &&
      [...voters.keys()].every(voter => voter === self || isCertainToWithhold(tree, parent, fromHex(voter)!))
    const solo = isOnlyVoter || (rounds.anchorLock !== null && rounds.isAnchorSeated)
    const leads = peers.leads(tree.final.height, reportsHeights, publicKey => voters?.has(publicKey) ?? false)
    return {
      localHeight: head.height,
      tipHash: head.hash,
      // If this node is the anchor (R23) or the only validator that votes (R19), nothing becomes final
      // without it. It therefore counts as in sync whatever its peers report.
      leads: solo ? leads.map(() => 0) : leads,
      solo
    }
  }

  /**
   * Returns whether to log proposer turns. They are logged if proposers must be in sync, or if
   * backup proposers must wait for better-ranked ones. Otherwise all validators propose
   * simultaneously, and every node has a turn at every height.
   */
  #shouldLogTurns(parent: BlockEntry): boolean {
    if (this.sync.latest !== null) return true
    const { rounds, rules, publicKey } = this.context
    const state = parent.state!
    const family = rules.familyOf(state)
    const clock = rounds.clockOn(parent)
    const timeOf = (rank: number): number =>
      family.proposalTime(state, { rank, claim: new Uint8Array(0) }, publicKey, clock)
    return timeOf(1) > timeOf(0)
  }

  /** Emits this node's rank and waiting time, at most once per round. */
  emitNextTurn(now: number): void {
    const { rounds, rules, publicKey } = this.context
    const { round } = rounds
    const parent = this.#announcedRound === round ? undefined : rounds.notarisedAt(round - 1)[0]
    const state = parent?.state
    if (parent === undefined || state == null) return
    this.#announcedRound = round
    if (this.context.isFollowing || !this.#shouldLogTurns(parent)) return
    const turn = rounds.turnOn(parent)
    if (turn === null) return
    const waitMs = Math.max(0, rules.familyOf(state).proposalTime(state, turn, publicKey, rounds.clockOn(parent)) - now)
    this.context.event({ kind: 'turn', height: round, rank: turn.rank, waitMs })
  }

  /**
   * Records that this node takes a proposer turn.
   * @returns false if it has already taken this turn
   */
  claim(parent: BlockEntry, turn: Turn, now: number): boolean {
    const position = { height: parent.height + 1, tipHash: parent.hash }
    if (
      !this.claims.recordClaim({
        ...position,
        winnerId: toHex(this.context.publicKey),
        claimedAt: now,
        slotIndex: turn.rank
      })
    )
      return false
    this.#emitClaim(this.claims.recent(1)[0] ?? null)
    return true
  }

  failed(row: VoteRow, code: string, now: number): void {
    const receipt = this.claims.closeClaim(row.height, row.parent, 'failed', code)
    if (receipt !== null) this.production.close([receipt], now)
    this.#emitClaim(receipt)
  }

  produced(entry: BlockEntry): void {
    this.#emitClaim(this.claims.markProduced(entry.height, entry.parent, entry.hash), entry.transactions?.length)
  }

  settle(finals: readonly BlockEntry[], now: number): void {
    const settled = this.claims.settle(
      finals.map(({ height, hash, parent, header }) => ({ height, hash, parent, rank: header.rank }))
    )
    this.production.close(settled, now)
    this.production.settle(this.context.tree.final.height, now)
    for (const receipt of settled) this.#emitClaim(receipt)
  }

  #emitClaim(receipt: ClaimReceipt | null, transactions: number | null = null): void {
    if (receipt === null) return
    const { rounds, tree } = this.context
    if (this.#shouldLogTurns(rounds.notarisedAt(rounds.round - 1)[0] ?? tree.final))
      this.context.event({ kind: 'claim', receipt, transactions })
  }
}
