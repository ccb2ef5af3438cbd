/**
 * Executes each newly final block on the reference chain and checks what must hold for every block:
 * its result (S4, S6, S7, S9), its time and rank (R1, R10), and its proofs (F1, F2).
 */
import { executeBlock } from '#core/chain/execute'
import type { ChainRules } from '#core/chain/execute'
import { blockHash } from '#core/crypto/signing'
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { SpaceClaim } from '#core/families/spacetime/claim'
import { FAMILY_SPACETIME } from '#core/families/spacetime/rules'
import { HeartbeatPayload, State } from '#core/schema'
import type { Block, Header } from '#core/schema'
import type { WorldState } from '#core/state/worldState'
import { TX_HEARTBEAT } from '#core/transactions/dispatcher'
import type { CheckerOptions } from './checkerOptions.ts'
import type { ReferenceChain } from './referenceChain.ts'
import { Violation } from './violation.ts'

/**
 * The number of heights between two recomputations of the parent's state root, in the check that
 * executing a block leaves its parent state unchanged (S7). At the other heights the check only
 * compares bytes. Recomputing at every height would take a fifth of the run time, whereas every
 * eighth height takes a fortieth.
 */
const ROOT_CHECK_INTERVAL_HEIGHTS = 8

/**
 * The clock error that the check for future timestamps (R10) tolerates. A clock that drifts by 10 %
 * for a minute is six seconds off (see faultPlan.ts), on top of an initial offset of up to 100 ms.
 */
const CLOCK_ERROR_MS = 6500
/**
 * Number of heights for which honest proposals are retained. When a height is finalised, its
 * proposals are checked for a better-ranked block that should have won (R1).
 */
const RETAINED_PROPOSAL_HEIGHTS = 64
/**
 * Number of proofs of space from final blocks that are remembered in order to detect a reused proof
 * (F2).
 */
const MAX_TRACKED_CLAIMS = 4096

interface Proposed {
  header: Header
  at: number
}

export class BlockChecks {
  readonly options: CheckerOptions
  readonly #rules: ChainRules
  readonly #chain: ReferenceChain
  readonly #supply: bigint
  /**
   * The encoding of the newest reference state, saved to verify that executing the next block does
   * not modify that state (S7).
   */
  #newestStateBytes: Uint8Array
  /** The proposals that honest nodes have announced, by height. */
  readonly #proposed = new Map<number, Proposed[]>()
  readonly #claims = new Map<string, number>()

  constructor(rules: ChainRules, chain: ReferenceChain, options: CheckerOptions) {
    this.options = options
    this.#rules = rules
    this.#chain = chain
    this.#supply = supplyOf(chain.newestState)
    this.#newestStateBytes = chain.newestState.encode()
  }

  /**
   * Checks the block that follows the reference chain's newest block.
   * @returns the state after the block
   */
  execute(parent: WorldState, parentHash: string, block: Block, hash: string): WorldState {
    const { height } = block.header
    const result = executeBlock(this.#rules, parent, fromHex(parentHash)!, block.header, block.transactions)
    if (!result.ok)
      throw new Violation(
        'S4',
        `height ${height}: the reference execution rejects the final block: ${result.code} ${result.detail}`
      )
    if (!equalBytes(result.value.root, block.header.stateRoot))
      throw new Violation('S4', `height ${height}: the state root differs from that of the reference execution`)
    if (supplyOf(result.value) !== this.#supply) throw new Violation('S6', `height ${height}: the total supply changed`)
    this.#checkNonces(parent, result.value, block)
    this.#checkTime(block.header)
    this.#checkRank(parent, block.header, hash)
    this.#checkHeartbeats(block)
    this.#checkClaim(parent, block.header)
    this.#checkUndo(height, parent, result.value)
    return result.value
  }

  /** Records a proposal that an honest node has announced. */
  recordProposal(header: Header): void {
    const { now } = this.options
    if (now !== undefined)
      this.#proposed.set(header.height, [...(this.#proposed.get(header.height) ?? []), { header, at: now() }])
  }

  /** Forgets the blocks that have been removed from the reference chain. */
  rewind(): void {
    this.#newestStateBytes = this.#chain.newestState.encode()
    for (const [key, height] of this.#claims) if (height > this.#chain.height) this.#claims.delete(key)
  }

  #checkNonces(before: WorldState, after: WorldState, block: Block): void {
    for (const { sender } of block.transactions) {
      const first = before.agent(sender)?.nonce ?? 0
      const used = block.transactions.filter(other => equalBytes(other.sender, sender)).map(other => other.nonce)
      if (used.some((nonce, i) => nonce !== first + i) || after.agent(sender)!.nonce !== first + used.length)
        throw new Violation('S9', `height ${block.header.height}: a nonce was used twice or out of order`)
    }
  }

  /**
   * Checks that no block with a future timestamp becomes final (R10). Honest validators do not vote
   * for such a block.
   */
  #checkTime({ height, timestamp, ...header }: Header): void {
    const { now } = this.options
    if (now === undefined) return
    const { slotMs } = this.#chain.at(height - 1)!.state!.config
    if (timestamp > now() + slotMs + CLOCK_ERROR_MS)
      throw new Violation(
        'R10',
        `height ${height}: the final block by ${toHex(header.proposer).slice(0, 8)} has a timestamp ${((timestamp - now()) / 1000).toFixed(1)} s in the future`
      )
  }

  /**
   * Checks R1 and R3. In a fault-free run, a block must not become final if a better-ranked block
   * was announced in time.
   */
  #checkRank(parent: WorldState, header: Header, hash: string): void {
    const rivals = this.#proposed.get(header.height) ?? []
    for (const height of this.#proposed.keys())
      if (height < header.height - RETAINED_PROPOSAL_HEIGHTS) this.#proposed.delete(height)
    const family = this.#rules.familyOf(parent)
    const own = rivals.find(rival => toHex(blockHash(this.#rules.networkId, rival.header)) === hash)
    if (this.options.isFaultFree?.() !== true || family.voting === 'arrival' || own === undefined) return
    // A better-ranked block counts only if it could have reached every node before voting began on
    // the block that became final. When two blocks are announced almost simultaneously, their order
    // of arrival is random.
    const { slotMs } = parent.config
    const start = family.dueAt(parent)
    const inTime =
      Math.max(own.at, family.voteTime(parent, header, { start, dueAt: start, slotMs })) - (this.options.reachMs ?? 0)
    const better = rivals.find(
      rival =>
        equalBytes(rival.header.parent, header.parent) && family.compare(rival.header, header) < 0 && rival.at <= inTime
    )
    if (better !== undefined)
      throw new Violation(
        'R1',
        `height ${header.height}: rank ${header.rank} was finalised although rank ${better.header.rank} was announced in time`
      )
  }

  /**
   * Checks F1: every heartbeat transaction must refer to a block of this chain, which proves that
   * its sender is in sync.
   */
  #checkHeartbeats({ header, transactions }: Block): void {
    for (const { kind, payload } of transactions) {
      if (kind !== TX_HEARTBEAT) continue
      const heartbeat = decode(HeartbeatPayload, payload)
      if (!heartbeat.ok || this.#chain.at(heartbeat.value.height)?.hash !== toHex(heartbeat.value.hash))
        throw new Violation('F1', `height ${header.height}: a heartbeat refers to a block that is not in this chain`)
    }
  }

  /**
   * Checks F2: a proof of space must come from the proposer's own plot and may be used only once.
   */
  #checkClaim(parent: WorldState, { height, claim, proposer }: Header): void {
    const space = parent.config.family === FAMILY_SPACETIME && claim.length > 0 ? decode(SpaceClaim, claim) : null
    if (space === null || !space.ok) return
    const { plot, leaf, score } = space.value
    const owner = parent.plots()[plot]?.owner
    if (owner === undefined || !equalBytes(owner, proposer))
      throw new Violation('F2', `height ${height}: the proof of space comes from a plot that the proposer does not own`)
    const key = `${plot}/${leaf}/${toHex(score)}`
    const before = this.#claims.get(key)
    if (before !== undefined)
      throw new Violation('F2', `height ${height}: the proof of space was already used at height ${before}`)
    this.#claims.set(key, height)
    if (this.#claims.size > MAX_TRACKED_CLAIMS) this.#claims.delete(this.#claims.keys().next().value!)
  }

  /**
   * Checks that executing a block leaves the parent's state tree unchanged (S7). A node relies on
   * this when it undoes a block by returning to that tree. This method compares the parent's
   * encoding with the bytes saved earlier. Every few heights it also recomputes the root from those
   * bytes, bypassing the shared tree. The roots themselves were verified when their blocks were
   * executed (S4).
   */
  #checkUndo(height: number, parent: WorldState, after: WorldState): void {
    const before = this.#newestStateBytes
    if (!equalBytes(parent.encode(), before))
      throw new Violation('S7', `height ${height}: executing the block modified the parent state`)
    this.#newestStateBytes = after.encode()
    if (height % ROOT_CHECK_INTERVAL_HEIGHTS !== 1) return
    const plain = decode(State, before)
    if (!plain.ok || !equalBytes(State.hashTreeRoot(plain.value), parent.root))
      throw new Violation('S7', `height ${height}: the root of the parent state does not match its encoding`)
  }
}

function supplyOf(state: WorldState): bigint {
  return state.agents().reduce((sum, agent) => sum + agent.balance + agent.deposit, state.treasury)
}
