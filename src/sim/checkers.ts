/**
 * The safety invariants, apart from the system that they judge. They see what honest nodes finalise, sign and store, keep their own second computation of the
 * state from genesis on, and never read a node's opinion of itself. A violation is an exception that ends the run.
 */
import { equalBytes, fromHex, hexOf, toHex } from '../core/bytes'
import { executeBlock } from '../core/chain/execute'
import type { ChainRules } from '../core/chain/execute'
import { HOT_STATES } from '../core/chain/stateCache'
import { decode } from '../core/codec'
import type { VoteRow } from '../core/consensus/voteGuard'
import { genesisState } from '../core/genesis'
import { FAMILY_SPACETIME } from '../core/families/spacetime/rules'
import { SpaceClaim } from '../core/families/spacetime/claim'
import { HEIGHT_WINDOW, KEPT_FINAL_BLOCKS, MAX_KNOWN_PEERS, MAX_MEMPOOL_PER_SENDER, MAX_MEMPOOL_TRANSACTIONS, MAX_ORPHANS, MAX_REQUESTS } from '../core/limits'
import { memo } from '../core/memo'
import { Block, HeartbeatPayload, ReanchorPayload, State, Transaction, VOTE_FINALISE, VOTE_NOTARISE } from '../core/schema'
import type { Header } from '../core/schema'
import { blockHash } from '../core/signing'
import { isAuthority } from '../core/state/rule'
import { TX_HEARTBEAT, TX_REANCHOR } from '../core/state/transactions'
import { LEAVING_RULES } from '../core/state/version'
import { StateIndex } from '../core/state/worldState'
import type { ValidatorSet, WorldState } from '../core/state/worldState'
import type { GossipName } from '../node/messages'
import type { MessageOf } from '../core/wire'
import type { NodeCore } from '../node/nodeCore'
import type { CommitBatch, Stored, StoredCertificate } from '../node/ports'
import { restoreTree } from '../node/disk/restore'
import { ExecutionMemo } from './executionMemo'
import { joiningOnce } from './joinedStates'
import { PromiseBook } from './promiseBook'
import { restOfRows, restsAt } from '../core/consensus/rest'
import type { Rest } from '../core/consensus/rest'
import { StoredVoters } from './storedVoters'
import { Violation } from './violation'

/** States of the reference chain that are kept, heights: more than any epoch's sets or any snapshot reach back. */
const KEPT_STATES = 2048

/** S7: heights from one root computed anew from the bytes of the whole state to the next; in between the bytes are compared. A fifth of a run's time at 1, a fortieth at 8. */
const PLAIN_ROOT_EVERY = 8

/** R10: a clock a tenth wrong for a minute is six seconds off (faultPlan.ts), and starts up to a tenth of a second off. */
const CLOCK_ERROR_MS = 6500
/** Proposals of honest nodes that are remembered, heights: R1 compares those of the height that has just become final. */
const KEPT_PROPOSALS = 64
/** Final claims of space that are remembered: each may count once. */
const KEPT_CLAIMS = 4096

interface Proposed {
  header: Header
  at: number
}

/** What else the checkers may know about a run. */
export interface CheckerOptions {
  /** True virtual time, ms since 1970. Left out: R10 and R1 are not judged. */
  now?: () => number
  /** Nothing goes wrong in this run, and the real families rule: then R1 can be seen from outside. */
  calm?: () => boolean
  /** Within this time everybody has a block that was announced, its body too, ms; 0 when left out. */
  reachMs?: number
  /** Whose promises are all known here. Left out: nobody's, and certificates are not compared with them. */
  isHonest?: (node: number) => boolean
  /** Public keys of all nodes, in their order. Left out: they are the agents of the genesis. */
  keys?: readonly Uint8Array[]
}

/** What a node has stored before. */
export interface StoreView {
  block(hash: string): { bytes: Uint8Array } | null
  chunk(root: string): Uint8Array | null
}

interface Reference {
  hash: string
  timestamp: number
  /** Null once it is too far back. */
  state: WorldState | null
}

export class Checkers {
  readonly #rules: ChainRules
  /** The one true chain, by height, computed here from genesis on. */
  readonly #chain: Reference[]
  readonly #supply: bigint
  /** Bytes of the newest reference state: S7 compares what is left of it after the next block. */
  #newest: Uint8Array
  /** Final block of each node whose line of proposers has been looked at. */
  readonly #lineOf = new Array<string>()
  /** Final height of each node, as its disk knows it. */
  readonly #finalOf = new Map<number, number>()
  readonly #rests = new Map<number, Rest | null>()
  readonly #promises = new PromiseBook()
  /** Number of the node by its key, hex. */
  readonly #nodes: ReadonlyMap<string, number>
  readonly #voters: StoredVoters
  /** Announced by honest nodes, by height. */
  readonly #proposed = new Map<number, Proposed[]>()
  readonly #claims = new Map<string, number>()
  /** Hashes of blocks by height whose states were taken over before any honest node had them final. */
  readonly #foreseen = new Map<number, string>()

  /** Lowest first. */
  readonly #anchors: { height: number; hash: string; set: ValidatorSet; carriedAt: number }[] = []
  /** Those of an authority that has lost its disk since. */
  readonly #forgotten: { height: number; hash: string; set: ValidatorSet; carriedAt: number }[] = []

  /**
   * @param rules without a memo of executions: what is checked here is computed here
   * @param onFinal is told of each new height once
   */
  constructor(
    rules: ChainRules,
    readonly onFinal: (height: number, transactions: readonly Transaction[]) => void = () => undefined,
    readonly options: CheckerOptions = {}
  ) {
    this.#rules = rules
    const keys = options.keys ?? rules.genesis.agents.map(({ publicKey }) => publicKey)
    this.#nodes = new Map(keys.map((publicKey, node) => [hexOf(publicKey), node]))
    this.#voters = new StoredVoters(keys)
    const state = genesisState(rules.genesis, new StateIndex())
    this.#chain = [{ hash: toHex(rules.networkId), timestamp: state.timestamp, state }]
    this.#supply = supplyOf(state)
    this.#newest = state.encode()
  }

  /** Newest height that any honest node has made final. */
  get height(): number {
    return this.#chain.length - 1
  }

  hashAt(height: number): string | null {
    return this.#chain[height]?.hash ?? null
  }

  timestampAt(height: number): number {
    return this.#chain[height]?.timestamp ?? 0
  }

  /** The next nonce of an agent, after the newest height that is final anywhere. */
  nonceOf(publicKey: Uint8Array): number {
    return this.#chain.at(-1)!.state!.agent(publicKey)?.nonce ?? 0
  }

  /** A node writes something, before it is in its store: a final block, a snapshot. */
  committed(node: number, batch: CommitBatch, store: StoreView): void {
    const { final } = batch
    // Somebody was told of it before the authority lost its disk, unless votes have made the same block final.
    const isByVotes = batch.certificates.some(({ kind, hash }) => kind === 'finalise' && hash === final?.hash)
    const [told] = this.#forgotten.filter(({ hash, height }) => hash === final?.hash && height > this.height)
    if (told !== undefined && !isByVotes) this.anchored(told)
    if (this.#isAnchoredSince(node, batch)) return
    if (batch.snapshot !== null) this.#checkSnapshot(node, batch.snapshot, store)
    if (final !== null) this.#checkFinal(node, final, batch, store)
    // In a room that leaks (R12) a branch names its own sets, and whose branch a certificate belongs to shows only when its block is final.
    else if (this.#rules.genesis.leakAfter > 0) return
    // Now that the states on the way are known: behind a leak (R12) no earlier one names the set.
    for (const certificate of batch.certificates) this.#checkQuorum(node, certificate)
    if (final === null || batch.snapshot !== null || this.#anchors.some(({ hash }) => hash === final.hash)) return
    if (!isByVotes) throw new Violation('S3', `node ${node} made ${final.height} final without a certificate`)
  }

  /** S2: a node writes its final block once more only because the authority's anchor has come to it, and then nothing else. */
  #isAnchoredSince(node: number, { final, blocks, certificates, snapshot }: CommitBatch): boolean {
    if (final?.anchor === undefined || final.height !== this.#finalOf.get(node) || final.hash !== this.hashAt(final.height)) return false
    const anchor = decode(Transaction, fromHex(final.anchor)!)
    const named = anchor.ok && isAuthority(this.#rules.genesis, anchor.value.sender) ? decode(ReanchorPayload, anchor.value.payload) : null
    return named?.ok === true && toHex(named.value.hash) === final.hash && blocks.length + certificates.length === 0 && snapshot === null
  }

  #checkFinal(node: number, final: NonNullable<CommitBatch['final']>, batch: CommitBatch, store: StoreView): void {
    const before = this.#finalOf.get(node) ?? 0
    if (final.height <= before) throw new Violation('S2', `node ${node} moved its final block from ${before} back to ${final.height}`)
    this.#finalOf.set(node, final.height)
    if (batch.snapshot !== null) return this.#checkAdopted(node, final)
    const path = pathTo(final.hash, Math.min(before, this.height), this.#chain, batch, store)
    if (path === null && this.#goesOnAhead(node, final, batch, store)) return
    if (path === null)
      throw new Violation(
        'S2',
        `node ${node}: its new final block ${final.height} does not lead to its final block at ${before}, or a block between them is not stored`
      )
    for (const block of path) this.#finalBlock(node, block)
  }

  #finalBlock(node: number, block: Block): void {
    const { height } = block.header
    const hash = toHex(blockHash(this.#rules.networkId, block.header))
    const known = this.#chain[height]
    if (known !== undefined) {
      if (known.hash !== hash)
        throw new Violation('S1', `height ${height}: node ${node} made ${hash.slice(0, 8)} final, another made ${known.hash.slice(0, 8)} final`)
      return
    }
    this.#expect(node, height, hash)
    this.#foreseen.delete(height)
    const parent = this.#chain[height - 1]
    if (parent?.state == null) throw new Violation('S2', `node ${node} made height ${height} final before ${height - 1}`)
    const result = executeBlock(this.#rules, parent.state, fromHex(parent.hash)!, block.header, block.transactions)
    if (!result.ok) throw new Violation('S4', `height ${height}: the second computation refuses the final block: ${result.code} ${result.detail}`)
    if (!equalBytes(result.value.root, block.header.stateRoot)) throw new Violation('S4', `height ${height}: another state root`)
    if (supplyOf(result.value) !== this.#supply) throw new Violation('S6', `height ${height}: the supply changed`)
    this.#checkNonces(parent.state, result.value, block)
    this.#checkTime(block.header)
    this.#checkRank(parent.state, block.header, hash)
    this.#checkHeartbeats(block)
    this.#checkClaim(parent.state, block.header)
    this.#checkUndo(height, parent.state, result.value)
    this.#chain.push({ hash, timestamp: result.value.timestamp, state: result.value })
    const old = this.#chain[height - KEPT_STATES]
    if (old !== undefined) old.state = null
    this.#promises.forgetBelow(height)
    this.#noteCarried(block)
    this.onFinal(height, block.transactions)
  }

  /** From the states after this block on the chain itself names the anchor's set. */
  #noteCarried({ header, transactions }: Block): void {
    for (const { kind, payload } of transactions) {
      const named = kind === TX_REANCHOR ? decode(ReanchorPayload, payload) : null
      if (named?.ok !== true) continue
      // An earlier one that no block carried is void with it.
      const place = this.#anchors.findIndex(({ hash }) => hash === toHex(named.value.hash))
      for (const anchor of this.#anchors.slice(0, place + 1)) anchor.carriedAt = Math.min(anchor.carriedAt, header.height)
    }
  }

  #checkNonces(before: WorldState, after: WorldState, block: Block): void {
    for (const { sender } of block.transactions) {
      const first = before.agent(sender)?.nonce ?? 0
      const used = block.transactions.filter(other => equalBytes(other.sender, sender)).map(other => other.nonce)
      if (used.some((nonce, i) => nonce !== first + i) || after.agent(sender)!.nonce !== first + used.length)
        throw new Violation('S9', `height ${block.header.height}: a nonce was used twice, or out of its turn`)
    }
  }

  /** R10: nobody votes for what lies in the future, so nothing that does becomes final. */
  #checkTime({ height, timestamp, ...header }: Header): void {
    const { now } = this.options
    if (now === undefined) return
    const { slotMs } = this.#chain[height - 1]!.state!.config
    if (timestamp > now() + slotMs + CLOCK_ERROR_MS)
      throw new Violation(
        'R10',
        `height ${height}: a block of ${toHex(header.proposer).slice(0, 8)} from ${((timestamp - now()) / 1000).toFixed(1)} s ahead is final`
      )
  }

  /** R1, R3: where nothing goes wrong, no block becomes final beside a better one that was announced in time. */
  #checkRank(parent: WorldState, header: Header, hash: string): void {
    const rivals = this.#proposed.get(header.height) ?? []
    for (const height of this.#proposed.keys()) if (height < header.height - KEPT_PROPOSALS) this.#proposed.delete(height)
    const family = this.#rules.familyOf(parent)
    const own = rivals.find(rival => toHex(blockHash(this.#rules.networkId, rival.header)) === hash)
    if (this.options.calm?.() !== true || family.voting === 'arrival' || own === undefined) return
    // Where the worse one has to wait for its turn, whatever has arrived by then is better; where two speak at almost the same moment, who hears which first is chance.
    const { slotMs } = parent.config
    const start = family.dueAt(parent)
    const inTime = Math.max(own.at, family.voteTime(parent, header, { start, anchor: start, slotMs })) - (this.options.reachMs ?? 0)
    const better = rivals.find(rival => equalBytes(rival.header.parent, header.parent) && family.compare(rival.header, header) < 0 && rival.at <= inTime)
    if (better !== undefined) throw new Violation('R1', `height ${header.height}: rank ${header.rank} is final although rank ${better.header.rank} was there`)
  }

  /** F1, proof of sync: a heartbeat names a block of this very chain. */
  #checkHeartbeats({ header, transactions }: Block): void {
    for (const { kind, payload } of transactions) {
      if (kind !== TX_HEARTBEAT) continue
      const heartbeat = decode(HeartbeatPayload, payload)
      if (!heartbeat.ok || this.#chain[heartbeat.value.height]?.hash !== toHex(heartbeat.value.hash))
        throw new Violation('F1', `height ${header.height}: a heartbeat that names no block of this chain`)
    }
  }

  /** F2, proof of space: it is its owner's, and counts once. */
  #checkClaim(parent: WorldState, { height, claim, proposer }: Header): void {
    const space = parent.config.family === FAMILY_SPACETIME && claim.length > 0 ? decode(SpaceClaim, claim) : null
    if (space === null || !space.ok) return
    const { plot, leaf, score } = space.value
    const owner = parent.plots()[plot]?.owner
    if (owner === undefined || !equalBytes(owner, proposer)) throw new Violation('F2', `height ${height}: a proof of space out of a plot of somebody else`)
    const key = `${plot}/${leaf}/${toHex(score)}`
    const before = this.#claims.get(key)
    if (before !== undefined) throw new Violation('F2', `height ${height}: the proof of space that counted at ${before} counts again`)
    this.#claims.set(key, height)
    if (this.#claims.size > KEPT_CLAIMS) this.#claims.delete(this.#claims.keys().next().value!)
  }

  /**
   * S7: to undo a block is to go back to the tree before it, so applying the block must have left that tree alone. Its bytes are compared with those taken before,
   * and every few heights its root is computed anew from them, by the plain encoding and not by the shared tree. (That each root is right, S4 knows already.)
   */
  #checkUndo(height: number, parent: WorldState, after: WorldState): void {
    const before = this.#newest
    if (!equalBytes(parent.encode(), before)) throw new Violation('S7', `height ${height}: applying the block has changed the state before it`)
    this.#newest = after.encode()
    if (height % PLAIN_ROOT_EVERY !== 1) return
    const plain = decode(State, before)
    if (!plain.ok || !equalBytes(State.hashTreeRoot(plain.value), parent.root))
      throw new Violation('S7', `height ${height}: the state before it has another root than its bytes`)
  }

  /** S1, S3 for a state that was fetched: whatever made this node believe it, the block must be the one that the others have made final, by certificates that were checked. */
  #checkAdopted(node: number, final: { height: number; hash: string }): void {
    const known = this.#chain[final.height]
    if (known === undefined) return this.#foresee(node, final)
    if (known.hash !== final.hash)
      throw new Violation(
        'S1',
        `height ${final.height}: node ${node} took over the state of ${final.hash.slice(0, 8)}, others made ${known.hash.slice(0, 8)} final`
      )
  }

  /**
   * A liar may be the first to put the votes together, and have this node take over a state before any honest one has its block final. Then there are enough votes, and the same block
   * becomes final at all the others.
   */
  #foresee(node: number, { height, hash }: { height: number; hash: string }): void {
    const { isHonest } = this.options
    const liars = isHonest === undefined ? 0 : [...this.#nodes.values()].filter(index => !isHonest(index)).length
    const seats = this.setAt(height)?.weights.size ?? this.#rules.genesis.agents.length
    if (3 * (this.#promises.mostFinalisers(height) + liars) <= 2 * seats)
      throw new Violation('S3', `node ${node} took over the state of ${height}, which nobody has made final`)
    this.#expect(node, height, hash)
    this.#foreseen.set(height, hash)
  }

  /** What such a node makes final above its new state is foreseen as well: the blocks below, which lead to it, are not here yet. */
  #goesOnAhead(node: number, final: { hash: string }, batch: CommitBatch, store: StoreView): boolean {
    const above = new Map<number, string>()
    for (let next = final.hash; ;) {
      const block = blockOf(next, batch, store)
      if (block === null) return false
      const { height, parent } = block.header
      if (this.#foreseen.get(height) === next) break
      above.set(height, next)
      next = toHex(parent)
    }
    for (const [height, hash] of above) {
      this.#expect(node, height, hash)
      this.#foreseen.set(height, hash)
    }
    return true
  }

  /** S1 for what was foreseen. */
  #expect(node: number, height: number, hash: string): void {
    const foreseen = this.#foreseen.get(height)
    if (foreseen !== undefined && foreseen !== hash)
      throw new Violation('S1', `height ${height}: node ${node} has ${hash.slice(0, 8)}, another took over the state of ${foreseen.slice(0, 8)}`)
  }

  /** S8, first half: the parts of a snapshot, own or fetched, are together what a replay from genesis gives, byte for byte. */
  #checkSnapshot(node: number, { snapshot, chunks }: NonNullable<CommitBatch['snapshot']>, store: StoreView): void {
    const reference = this.#chain[snapshot.height]?.state
    if (reference == null) return
    const parts = new Map(chunks.map(({ root, bytes }) => [root, bytes]))
    for (const root of snapshot.chunkRoots) if (!parts.has(root)) parts.set(root, store.chunk(root) ?? new Uint8Array(0))
    const joined = this.#join(snapshot.manifest, reference.root, parts, new StateIndex())
    if (!joined.ok) throw new Violation('S8', `node ${node}: its snapshot of ${snapshot.height} is not whole: ${joined.code} ${joined.detail}`)
    if (!equalBytes(this.#bytesOf(joined.value), this.#bytesOf(reference)))
      throw new Violation('S8', `node ${node}: its snapshot of ${snapshot.height} is not what a replay gives`)
  }

  /**
   * Executions of `checkStored`, apart from everybody else's: disks that hold the same block on the same parent are replayed once.
   */
  readonly #replays = new ExecutionMemo(false)
  readonly #join = joiningOnce()
  readonly #bytesOf = memo((state: WorldState) => state.encode())

  /** S8, second half: who starts from what a node has stored stands where a replay from genesis stands. For the end of a run. */
  checkStored(node: number, stored: Stored | null): void {
    if (stored === null) return
    const { final } = restoreTree({ ...this.#rules, executions: this.#replays }, stored, { block: blockIn, state: this.#join })
    const reference = this.#chain[final.height]
    if (final.hash !== reference?.hash) throw new Violation('S8', `node ${node}: a start from its disk leads to another block at ${final.height}`)
    if (reference.state !== null && (final.state === null || !equalBytes(this.#bytesOf(final.state), this.#bytesOf(reference.state))))
      throw new Violation('S8', `node ${node}: a start from its disk leads to another state at ${final.height}`)
  }

  /** Who votes at a height, as far as the final states and the anchors say by now. */
  setAt(height: number): ValidatorSet | undefined {
    const { epochLength } = this.#rules.genesis
    const epoch = Math.floor((height - 1) / epochLength)
    const decider = Math.max(0, Math.min(this.height, (epoch - 1) * epochLength))
    // States know of the anchor from the block on that carries it; until one of those decides, the anchor's own set holds.
    const anchor = this.#anchors.findLast(each => height > each.height && decider < each.carriedAt)
    return anchor === undefined ? this.#decidedAt(decider, epoch) : anchor.set
  }

  /** Who would vote at a height if the newest anchors had not been heard of. */
  #setsBefore(height: number): ValidatorSet[] {
    const { epochLength } = this.#rules.genesis
    const epoch = Math.floor((height - 1) / epochLength)
    const decider = Math.max(0, Math.min(this.height, (epoch - 1) * epochLength))
    const anchored = this.#anchors.filter(each => height > each.height && decider < each.carriedAt)
    return [...anchored.map(({ set }) => set), ...[this.#decidedAt(decider, epoch) ?? []].flat()]
  }

  #decidedAt(decider: number, epoch: number): ValidatorSet | undefined {
    return this.#chain[decider]?.state?.sets.find(known => known.epoch === epoch)
  }

  /** S3: distinct members of the set at that height, more than two thirds of its weight. Counted anew, not by the code under test. */
  #checkQuorum(node: number, { kind, hash, bytes }: StoredCertificate): void {
    const read = this.#voters.read(bytes)
    if (read?.kind !== (kind === 'finalise' ? VOTE_FINALISE : VOTE_NOTARISE) || read.hash !== hash)
      throw new Violation('S3', `node ${node} has stored a certificate that is none`)
    const { height, voters } = read
    // A jump over more than the checkers have seen cannot be judged yet; the blocks below are checked one by one right after.
    const set = this.setAt(height)
    if (set === undefined) return
    const areDistinct = voters.every((voter, i) => i === 0 || voters[i - 1]! < voter) || new Set(voters).size === voters.length
    for (const voter of voters) {
      const index = this.#nodes.get(voter)
      if (index !== undefined && this.options.isHonest?.(index) === true && !this.#promises.hasVoted(index, kind, height, hash))
        throw new Violation('S3', `node ${node}: the certificate of ${height} holds a vote that node ${index} never gave`)
    }
    const weightIn = ({ weights }: ValidatorSet): number => voters.reduce((sum, voter) => sum + (weights.get(voter) ?? 0), 0)
    const isQuorumOf = (known: ValidatorSet): boolean => areDistinct && 3 * weightIn(known) > 2 * known.total
    if (isQuorumOf(set)) return
    // Votes that were given before an anchor was heard of make a notarisation by the set of then, be it an earlier anchor's: it admits the next block, and makes nothing final.
    if (kind !== 'notarise' || !this.#setsBefore(height).some(isQuorumOf))
      throw new Violation('S3', `node ${node}: the certificate of ${height} has weight ${weightIn(set)} of ${set.total}`)
  }

  /** The authority of the scenario has deliberately made this block final and named who validates after it. */
  anchored(anchor: { height: number; hash: string; set: ValidatorSet }): void {
    // An authority that has lost its disk meets its own anchors again.
    if (this.#anchors.some(({ hash }) => hash === anchor.hash)) return
    this.#anchors.push({ ...anchor, carriedAt: Infinity })
  }

  /** S5: an honest node's disk has taken this promise; it must agree with all that the node ever signed, crash or not. */
  promised(node: number, row: VoteRow): void {
    const { height, hash } = row
    if (row.kind === 'propose') return this.#promises.proposed(node, height, row.parent, hash)
    if (row.kind === 'rest') return void this.#rests.set(node, restOfRows([row]).rest)
    const rest = this.#rests.get(node) ?? null
    // R13: what it notarises in the round in which it began to rest may have been on its way.
    if (restsAt(rest, height, this.#rules.genesis) && (row.kind === 'finalise' || height > rest!.from))
      throw new Violation('S5', `node ${node} rests from ${rest!.from} on and votes at ${height}`)
    this.#promises.voted(node, row.kind, height, hash)
  }

  /** S5, R6: an honest node says this; what it signed with its own key must have been on its disk before. */
  said(node: number, publicKey: Uint8Array, message: MessageOf<GossipName>): void {
    if (message.kind === 'vote' && equalBytes(message.value.voter, publicKey)) {
      const { kind, height, hash } = message.value
      if (!this.#promises.hasVoted(node, kind === VOTE_FINALISE ? 'finalise' : 'notarise', height, toHex(hash))) this.#tooSoon(node, height)
    }
    if (message.kind === 'announce' && equalBytes(message.value.header.proposer, publicKey)) {
      const { header } = message.value
      if (!this.#promises.hasProposed(node, header.height, toHex(header.parent), toHex(blockHash(this.#rules.networkId, header))))
        this.#tooSoon(node, header.height)
      const { now } = this.options
      if (now !== undefined) this.#proposed.set(header.height, [...(this.#proposed.get(header.height) ?? []), { header, at: now() }])
    }
  }

  #tooSoon(node: number, height: number): never {
    throw new Violation('S5', `node ${node} says at ${height} what its disk has not promised`)
  }

  /** Whether `ranked` has looked at this node on its final block. */
  isRanked(node: number, { tree }: Pick<NodeCore, 'tree'>): boolean {
    return this.#lineOf[node] === tree.final.hash
  }

  /** F3: whatever order messages came in, a node that stands on a final block has the same line of proposers after it as the second computation. */
  ranked(node: number, { rules, tree }: Pick<NodeCore, 'rules' | 'tree'>): void {
    const { height, hash, state } = tree.final
    const reference = this.#chain[height]
    if (state === null || reference?.state == null || reference.hash !== hash) return
    this.#lineOf[node] = hash
    const own = rules.familyOf(state).ranking(state)
    const expected = this.#rules.familyOf(reference.state).ranking(reference.state)
    if (own.length !== expected.length || own.some(({ publicKey }, rank) => !equalBytes(publicKey, expected[rank]!.publicKey)))
      throw new Violation('F3', `node ${node}: another line of proposers after ${height} than everybody must have`)
  }

  /** S10: what must be bounded is bounded. */
  bounded(node: number, core: NodeCore): void {
    if (core.mempool.size > MAX_MEMPOOL_TRANSACTIONS) this.#over(node, 'mempool', core.mempool.size, MAX_MEMPOOL_TRANSACTIONS)
    if (core.mempool.size > MAX_MEMPOOL_PER_SENDER && core.mempool.largestShare > MAX_MEMPOOL_PER_SENDER)
      this.#over(node, 'mempool of one sender', core.mempool.largestShare, MAX_MEMPOOL_PER_SENDER)
    if (core.orphanCount > MAX_ORPHANS) this.#over(node, 'orphans', core.orphanCount, MAX_ORPHANS)
    if (core.requestCount > MAX_REQUESTS) this.#over(node, 'requests', core.requestCount, MAX_REQUESTS)
    if (core.peers.size > MAX_KNOWN_PEERS) this.#over(node, 'peers', core.peers.size, MAX_KNOWN_PEERS)
    if (core.tree.states.size > HOT_STATES) this.#over(node, 'hot states', core.tree.states.size, HOT_STATES)
    const room = (HEIGHT_WINDOW + KEPT_FINAL_BLOCKS) * 2 * Math.max(4, this.#nodes.size)
    if (core.tree.size > room) this.#over(node, 'block tree', core.tree.size, room)
    // Votes and opinions are kept for as many final heights as blocks are.
    const gone = core.tree.final.height - KEPT_FINAL_BLOCKS - 1
    if (core.rounds.peek(gone) !== undefined) this.#over(node, 'votes on final heights', KEPT_FINAL_BLOCKS + 1, KEPT_FINAL_BLOCKS)
    if (core.opinions.of(gone, this.#chain[gone]?.hash ?? '').length > 0)
      this.#over(node, 'opinions on final heights', KEPT_FINAL_BLOCKS + 1, KEPT_FINAL_BLOCKS)
  }

  #over(node: number, what: string, size: number, limit: number): never {
    throw new Violation('S10', `node ${node}: ${what} holds ${size}, limit ${limit}`)
  }

  /**
   * A node's disk is lost, or an old copy of it comes back. What an authority has declared final while it was
   * cut off nobody else can know, so it may make other blocks in their place.
   */
  lost(node: number): void {
    const { genesis } = this.#rules
    const key = [...this.#nodes].find(([, index]) => index === node)?.[0]
    if (key !== toHex(genesis.authority) || genesis.schemaVersion < LEAVING_RULES) return
    const known = Math.max(0, ...[...this.#finalOf].map(([index, height]) => (index === node ? 0 : height)))
    if (known >= this.height) return
    this.#chain.length = known + 1
    this.#newest = this.#chain[known]!.state!.encode()
    for (const [key, height] of this.#claims) if (height > known) this.#claims.delete(key)
    while ((this.#anchors.at(-1)?.height ?? 0) > known) this.#forgotten.push(this.#anchors.pop()!)
  }

  /** The node starts anew from what its disk still holds: it may have lost final blocks, and must come to the same ones again. */
  restarted(node: number, finalHeight: number, promises: readonly VoteRow[] = []): void {
    // An anchor goes out once it is on the disk: what a crash took before that was never said.
    if (this.#anchors.some(({ height }) => height > finalHeight)) this.lost(node)
    this.#finalOf.set(node, finalHeight)
    this.#rests.set(node, restOfRows(promises).rest)
  }
}

/** @returns the blocks above the reference chain's block at `from`, up to this one; null when one is not stored or they lead elsewhere */
function pathTo(hash: string, from: number, chain: readonly Reference[], batch: CommitBatch, store: StoreView): Block[] | null {
  const path: Block[] = []
  for (let next = hash; next !== chain[from]?.hash;) {
    const block = blockOf(next, batch, store)
    if (block === null || block.header.height <= from) return null
    path.unshift(block)
    next = toHex(block.header.parent)
  }
  return path
}

const blockIn = memo((bytes: Uint8Array) => decode(Block, bytes))

/** What a node stores now, or has stored before. */
function blockOf(hash: string, batch: CommitBatch, store: StoreView): Block | null {
  const bytes = batch.blocks.find(block => block.hash === hash)?.bytes ?? store.block(hash)?.bytes ?? null
  const block = bytes === null ? null : blockIn(bytes)
  return block?.ok === true ? block.value : null
}

function supplyOf(state: WorldState): bigint {
  return state.agents().reduce((sum, agent) => sum + agent.balance + agent.deposit, state.treasury)
}
