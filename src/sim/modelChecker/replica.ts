/**
 * Models one validator for the model checker. A replica runs the real `RankedRounds` on a real
 * `BlockTree`. Instead of a store, it uses only the check that prevents conflicting votes (the vote
 * guard). It omits `NodeCore`, because the model checker's choices replace gossip and requests.
 * `NodeCore` would also take milliseconds rather than microseconds to start.
 */
import { equalBytes, toHex, u32le } from '#core/encoding/bytes'
import { BlockTree, genesisHeader, rootEntry } from '#core/chain/blockTree'
import type { BlockEntry } from '#core/chain/blockTree'
import { buildBlock } from '#core/chain/execute'
import type { ChainRules } from '#core/chain/execute'
import { encode } from '#core/encoding/codec'
import { RankedRounds } from '#core/consensus/rankedRounds'
import type { ConsensusAction } from '#core/consensus/rankedRounds'
import { admitVote } from '#core/consensus/voteGuard'
import type { VoteRow } from '#core/consensus/voteGuard'
import { createInsecureSigner } from '#core/crypto/insecureSigner'
import type { Signer } from '#core/crypto/ed25519'
import { taggedHash } from '#core/crypto/hash'
import { createFamilyResolver, familyModule } from '#core/families/registry'
import type { Turn } from '#core/families/family'
import { FIXED_TREASURY } from '#core/chain/fixedTreasury'
import { createGenesis, genesisState } from '#core/chain/genesis'
import { assert } from '#core/result'
import { HeartbeatPayload, VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import type { Certificate, Transaction, Vote } from '#core/schema'
import { blockHash, networkIdOf, signTransaction } from '#core/crypto/signing'
import { TX_HEARTBEAT } from '#core/transactions/dispatcher'
import { StateIndex } from '#core/state/worldState'
import type { WorldState } from '#core/state/worldState'
import { ExecutionMemo } from '../engine/executionMemo.ts'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { SIM_EPOCH_MS } from '../engine/simGenesis.ts'

/** There are four replicas, and the last one is Byzantine (n = 4, f = 1). */
export const REPLICA_COUNT = 4
export const ADVERSARY = 3
/** The weight of a quorum among four replicas. */
export const QUORUM = 3
/**
 * The block interval is short so that each round starts soon after the previous one. A slot is much
 * longer.
 */
const INTERVAL_MS = 100
export const SLOT_MS = 1200
/** The time at which height 1 starts. */
export const START_MS = SIM_EPOCH_MS + INTERVAL_MS
/**
 * The required proposer ranking at height 1. The vote delays (tastes) in exploreCases.ts depend on
 * this order.
 */
const FIRST_RANKING: readonly number[] = [ADVERSARY, 0, 2, 1]
/**
 * Number of genesis salts to try in search of the required proposer ranking. About one salt in 96
 * gives `FIRST_RANKING` at height 1 and also ranks the adversary first at height 2.
 */
const MAX_SALTS = 2000

const NO_SIGNATURE = new Uint8Array(64)

/** Deviations from the real rules, used to define mutants. */
export interface ReplicaRules {
  rounds?: typeof RankedRounds
  /** The store accepts every vote record without checking for conflicts. */
  blind?: boolean
  /** A crash loses all vote records. */
  forgetful?: boolean
  /**
   * Makes the replica store a commit vote without the certificate that ended the vote's round.
   */
  losesCertificates?: boolean
  taste?: (replica: number, proposer: number) => number
}

/**
 * The keys, rules and blocks that all replicas in a search share. A block's id is its index in
 * `blocks`, and 0 is genesis.
 */
export class ModelContext {
  readonly replicaRules: ReplicaRules
  readonly rules: ChainRules
  readonly signers: readonly Signer[]
  readonly state: WorldState
  readonly blocks: BlockEntry[] = []
  /**
   * The greatest height that any replica can have reached. It is one above the highest block, since
   * a replica may have entered the next round.
   */
  topHeight = 1
  readonly #ids = new Map<string, number>()
  readonly #honestBlocks = new Map<string, number>()
  readonly #adversaryBlocks = new Map<number, readonly number[]>()
  readonly #votes = new Map<number, Vote>()
  readonly #keys: readonly string[]

  constructor(replicaRules: ReplicaRules) {
    this.replicaRules = replicaRules
    this.signers = Array.from({ length: REPLICA_COUNT }, (_, i) =>
      createInsecureSigner(taggedHash('explore-key', u32le(i)), undefined, MODEL_VRF)
    )
    this.#keys = this.signers.map(({ publicKey }) => toHex(publicKey))
    const { rules, state } = this.#createNetwork()
    this.rules = rules
    this.state = state
    this.#register(rootEntry(rules.networkId, genesisHeader(rules.genesis.time, state), state))
  }

  /**
   * Creates a network of the midnight family in its single-leader mode. The adversary is ranked
   * first, where it can do the most harm.
   */
  #createNetwork(): { rules: ChainRules; state: WorldState } {
    const module = familyModule('midnight')
    assert(module !== null, 'the midnight family must be registered')
    const config = {
      ...module.defaultConfig(module.modes.indexOf('leader')),
      blockIntervalMs: INTERVAL_MS,
      slotMs: SLOT_MS
    }
    const founders = this.signers.map(({ publicKey }, i) => ({ publicKey, name: `Seat ${i}` }))
    for (let salt = 0; salt < MAX_SALTS; salt++) {
      const created = createGenesis({
        name: 'explore',
        time: SIM_EPOCH_MS,
        salt: taggedHash('explore-salt', u32le(salt)),
        founders,
        config,
        heartbeatTtl: 100_000,
        minCommittee: 1
      })
      const genesis = { ...created, treasury: FIXED_TREASURY }
      const rules: ChainRules = {
        genesis,
        networkId: networkIdOf(genesis),
        familyOf: createFamilyResolver(genesis),
        vrf: MODEL_VRF,
        executions: new ExecutionMemo(true)
      }
      const state = genesisState(genesis, new StateIndex())
      const rankingAfter = (parent: WorldState): readonly number[] =>
        rules
          .familyOf(parent)
          .ranking(parent)
          .map(({ publicKey }) => this.#keys.indexOf(toHex(publicKey)))
      if (rankingAfter(state).join() !== FIRST_RANKING.join()) continue
      const first = this.#build(
        rules,
        rootEntry(rules.networkId, genesisHeader(genesis.time, state), state),
        ADVERSARY,
        START_MS,
        []
      )
      if (rankingAfter(first.state!)[0] === ADVERSARY) return { rules, state }
    }
    throw new Error(`assertion failed: none of ${MAX_SALTS} genesis salts gives the required proposer ranking`)
  }

  #build(
    rules: ChainRules,
    parent: BlockEntry,
    author: number,
    now: number,
    transactions: Transaction[],
    turn?: Turn
  ): BlockEntry {
    const signer = this.signers[author]!
    const state = parent.state!
    const family = rules.familyOf(state)
    const dueAt = state.timestamp + INTERVAL_MS
    const ownTurn = turn ?? family.turnOf(state, signer.publicKey, { start: dueAt, dueAt, slotMs: SLOT_MS })
    assert(ownTurn !== null, 'every replica must have a turn')
    const built = buildBlock(
      rules,
      state,
      parent.hashBytes,
      signer,
      ownTurn,
      family.timestamp(state, ownTurn, now),
      transactions
    )
    const hash = blockHash(rules.networkId, built.header)
    return rootEntry(hash, built.header, built.state, NO_SIGNATURE, built.transactions)
  }

  #register(entry: BlockEntry): number {
    const known = this.#ids.get(entry.hash)
    if (known !== undefined) return known
    this.blocks.push(entry)
    this.topHeight = Math.max(this.topHeight, entry.height + 1)
    this.#ids.set(entry.hash, this.blocks.length - 1)
    return this.blocks.length - 1
  }

  idOf(hash: string): number {
    const id = this.#ids.get(hash)
    assert(id !== undefined, 'every block in the search must be registered in the model context')
    return id
  }

  replicaOf(publicKey: Uint8Array): number {
    return this.#keys.indexOf(toHex(publicKey))
  }

  /**
   * Returns the id of an honest replica's block. The block is built only once for each parent,
   * proposer, rank and time.
   */
  honestBlock(parent: number, author: number, turn: Turn, now: number): number {
    const key = `${parent}/${author}/${turn.rank}/${now}`
    let id = this.#honestBlocks.get(key)
    if (id === undefined)
      this.#honestBlocks.set(
        key,
        (id = this.#register(this.#build(this.rules, this.blocks[parent]!, author, now, [], turn)))
      )
    return id
  }

  /** Returns the ids of the adversary's two conflicting blocks on a parent. */
  adversaryBlocks(parent: number): readonly number[] {
    let siblings = this.#adversaryBlocks.get(parent)
    if (siblings === undefined) {
      const entry = this.blocks[parent]!
      const signer = this.signers[ADVERSARY]!
      const payload = encode(HeartbeatPayload, { height: 0, hash: this.rules.networkId })
      const nonce = entry.state!.agent(signer.publicKey)!.nonce
      const heartbeat = signTransaction(
        this.rules.networkId,
        { kind: TX_HEARTBEAT, sender: signer.publicKey, nonce, fee: 1n, payload },
        signer
      )
      const now = entry.state!.timestamp + INTERVAL_MS
      siblings = [[], [heartbeat]].map(transactions =>
        this.#register(this.#build(this.rules, entry, ADVERSARY, now, transactions))
      )
      assert(siblings[0] !== siblings[1], 'the two equivocating blocks must differ')
      this.#adversaryBlocks.set(parent, siblings)
    }
    return siblings
  }

  /**
   * Returns an unsigned vote. Signatures are not checked, because ingress is not part of the model.
   * @param kind VOTE_NOTARISE or VOTE_FINALISE
   */
  vote(kind: number, block: number, voter: number): Vote {
    const key = (block * 2 + (kind - 1)) * REPLICA_COUNT + voter
    let vote = this.#votes.get(key)
    if (vote === undefined) {
      const { height, hashBytes } = this.blocks[block]!
      this.#votes.set(
        key,
        (vote = { kind, height, hash: hashBytes, voter: this.signers[voter]!.publicKey, signature: NO_SIGNATURE })
      )
    }
    return vote
  }

  describe(block: number): string {
    const { height, header, parent } = this.blocks[block]!
    const author = this.replicaOf(header.proposer)
    const siblings = this.blocks.filter(
      other => other.parent === parent && other.height === height && equalBytes(other.header.proposer, header.proposer)
    )
    const which = siblings.length < 2 ? '' : ` #${siblings.indexOf(this.blocks[block]!) + 1}`
    return `block ${block} (height ${height}, rank ${header.rank}, by ${author === ADVERSARY ? 'the Byzantine replica' : `replica ${author}`}${which}, parent ${this.idOf(parent)})`
  }
}

export function popcount(mask: number): number {
  let count = 0
  for (let bits = mask; bits > 0; bits >>= 1) count += bits & 1
  return count
}

/** An event that a replica can process. `who` is a bitmask of the voting replicas. */
export type Step =
  | { do: 'block'; block: number }
  | { do: 'votes'; kind: number; block: number; who: number }
  | { do: 'timer' }
  | { do: 'crash' }

export class Replica {
  readonly table: ModelContext
  readonly number: number
  #tree: BlockTree
  #rounds: RankedRounds
  now = START_MS
  wakeAt = Infinity
  restarts = 0
  /**
   * Everything that the replica has ever signed, including before a crash. A new signature must not
   * contradict this list (S5).
   */
  readonly signed: VoteRow[] = []
  /** The ids of the final blocks, by height. */
  readonly finals: number[] = [0]
  /** The first violation that is visible within this replica alone. */
  problem: { invariant: 'S2' | 'S3' | 'S5'; detail: string } | null = null
  /** The stored vote records. These and the certificates below survive a crash. */
  #rows: VoteRow[] = []
  #proof: Certificate | null = null
  readonly #certificates: Certificate[] = []

  constructor(table: ModelContext, number: number) {
    this.table = table
    this.number = number
    this.#tree = new BlockTree(
      table.rules,
      rootEntry(table.rules.networkId, genesisHeader(table.rules.genesis.time, table.state), table.state)
    )
    this.#rounds = this.#open()
    this.#runUntilIdle()
  }

  get rounds(): RankedRounds {
    return this.#rounds
  }

  get tree(): BlockTree {
    return this.#tree
  }

  /** The certificate of the replica's newest final block. */
  get finalProof(): Certificate | null {
    return this.#proof
  }

  #open(): RankedRounds {
    const { rounds: Rounds = RankedRounds, taste } = this.table.replicaRules
    const options = { self: this.table.signers[this.number]!.publicKey }
    const tasteOf =
      taste === undefined
        ? {}
        : { taste: (header: { proposer: Uint8Array }) => taste(this.number, this.table.replicaOf(header.proposer)) }
    return new Rounds(this.#tree, { ...options, ...tasteOf }, this.now)
  }

  take(step: Step): void {
    switch (step.do) {
      case 'block':
        this.#addBlock(step.block)
        break
      case 'votes':
        for (let voter = 0; voter < REPLICA_COUNT; voter++)
          if ((step.who >> voter) & 1) this.#rounds.addVote(this.table.vote(step.kind, step.block, voter))
        break
      case 'timer':
        this.now = this.wakeAt
        break
      case 'crash':
        this.#restart()
    }
    this.#runUntilIdle()
  }

  #addBlock(block: number): void {
    const { hash, hashBytes, header, signature, transactions } = this.table.blocks[block]!
    const known = this.#tree.get(hash) !== undefined
    const added = this.#tree.add(hashBytes, header, signature, transactions, this.now, this.#rounds.isWanted)
    if (!added.ok || known) return
    this.#rounds.noteBlock(added.value)
    this.#rounds.markDirty()
  }

  /**
   * Simulates a crash and restart. Only the final chain, the stored votes, and the blocks and
   * certificates stored with them survive.
   */
  #restart(): void {
    this.restarts++
    if (this.table.replicaRules.forgetful === true) {
      this.#rows = []
      this.#certificates.length = 0
    }
    const root = this.table.blocks[this.finals.at(-1)!]!
    this.#tree = new BlockTree(this.table.rules, { ...root, children: [], seenAt: this.now })
    this.#rounds = this.#open()
    if (this.#proof !== null) this.#rounds.restoreCertificate(this.#proof)
    for (const certificate of this.#certificates)
      if (certificate.height > root.height) this.#rounds.restoreCertificate(certificate)
    for (const row of this.#rows) {
      if (row.height <= root.height) continue
      if (this.#tree.get(row.parent) !== undefined) this.#addBlock(this.table.idOf(row.hash))
      this.#rounds.restore(row)
      if (row.kind !== 'propose') this.#countOwnVote(row)
    }
  }

  #runUntilIdle(): void {
    for (;;) {
      const { actions, wakeAt } = this.#rounds.advance(this.now)
      this.wakeAt = wakeAt
      if (actions.length === 0) return
      for (const action of actions) this.#perform(action)
    }
  }

  #perform(action: ConsensusAction): void {
    switch (action.do) {
      case 'propose':
        return this.#propose(action.parent, action.turn)
      case 'store':
        if (this.#storeAndSign(action.row)) this.#countOwnVote(action.row)
        return
      case 'finalised':
        return this.#finalised(action.finals, action.certificate)
      default:
        // The model ignores evidence of equivocation. Evidence costs the offender a deposit later,
        // but has no effect within two heights.
        return
    }
  }

  #propose(parent: BlockEntry, turn: Turn): void {
    const id = this.table.honestBlock(this.table.idOf(parent.hash), this.number, turn, this.now)
    const { hash, height } = this.table.blocks[id]!
    if (this.#storeAndSign({ kind: 'propose', height, hash, parent: parent.hash })) this.#addBlock(id)
  }

  /**
   * Stores and signs a vote or proposal unless it conflicts with an earlier one (R6).
   * @returns false if the vote guard rejects it
   */
  #storeAndSign(row: VoteRow): boolean {
    const rows = this.#rows.filter(old => old.height === row.height)
    if (this.table.replicaRules.blind !== true && !admitVote(rows, this.finals.length - 1, row).ok) return false
    this.#rows.push(row)
    const certificate = row.kind === 'finalise' ? this.#rounds.peek(row.height)?.notarisations.get(row.hash) : undefined
    if (certificate !== undefined && this.table.replicaRules.losesCertificates !== true)
      this.#certificates.push(certificate)
    this.#sign(row)
    return true
  }

  #countOwnVote(row: VoteRow): void {
    this.#rounds.addVote(
      this.table.vote(row.kind === 'finalise' ? VOTE_FINALISE : VOTE_NOTARISE, this.table.idOf(row.hash), this.number)
    )
  }

  /**
   * Records a signature and checks it against everything that this replica has ever signed (S5).
   */
  #sign(row: VoteRow): void {
    const conflict = this.signed.find(old => {
      if (old.height !== row.height || old.hash === row.hash) return false
      if (row.kind === 'propose') return old.kind === 'propose' && old.parent === row.parent
      return old.kind === 'finalise' || (row.kind === 'finalise' && old.kind === 'notarise')
    })
    if (conflict !== undefined && this.problem === null) {
      const { table } = this
      this.problem = {
        invariant: 'S5',
        detail: `replica ${this.number} signed ${row.kind} for block ${table.idOf(row.hash)} after ${conflict.kind} for block ${table.idOf(conflict.hash)}`
      }
    }
    if (!this.signed.some(old => old.kind === row.kind && old.hash === row.hash)) this.signed.push(row)
  }

  #finalised(finals: readonly BlockEntry[], certificate: Certificate | null): void {
    const voters = new Set(certificate?.signatures.map(({ voter }) => this.table.replicaOf(voter)))
    if (certificate === null || voters.has(-1) || voters.size < QUORUM || voters.size !== certificate.signatures.length)
      this.problem ??= {
        invariant: 'S3',
        detail: `replica ${this.number} finalised a block without a valid quorum (${voters.size} distinct voters)`
      }
    for (const entry of finals) {
      if (entry.height !== this.finals.length || this.table.idOf(entry.parent) !== this.finals.at(-1))
        this.problem ??= {
          invariant: 'S2',
          detail: `replica ${this.number} finalised block ${this.table.idOf(entry.hash)}, which does not extend its final chain`
        }
      this.finals.push(this.table.idOf(entry.hash))
    }
    this.#proof = certificate
    this.#rows = this.#rows.filter(row => row.height >= this.finals.length)
  }

  /**
   * Serialises everything that the replica's future behaviour depends on. Two replicas with the
   * same number and digest behave identically from then on, which the search audits. The digest
   * omits the arrival order of blocks and the voters of each certificate, because no rule reads
   * them when voting is by rank.
   */
  digest(): string {
    const { table } = this
    const ids = (hashes: Iterable<string>): number[] => Array.from(hashes, hash => table.idOf(hash))
    const sorted = (hashes: Iterable<string>): string =>
      ids(hashes)
        .sort((a, b) => a - b)
        .join()
    const row = (each: VoteRow): string => `${each.kind[0]}${table.idOf(each.hash)}`
    const parts: (string | number)[] = [
      this.now - START_MS,
      this.wakeAt - START_MS,
      this.#rounds.round,
      this.restarts,
      this.finals.join()
    ]
    parts.push(
      this.signed.map(row).sort().join(),
      this.#rows.map(row).sort().join(),
      sorted(this.#certificates.map(({ hash }) => toHex(hash)))
    )
    for (let height = this.finals.length - 1; height <= table.topHeight; height++) {
      const entries = this.#tree.at(height)
      const record = this.#rounds.peek(height)
      if (entries.length === 0 && record === undefined) continue
      const entered = record?.enteredAt ?? null
      // Include whether each block arrived before the round began. A proposer waits longer if a
      // better-ranked block did (R2).
      const early = (seenAt: number): string => (seenAt < (entered ?? this.now) ? '<' : '')
      const blocks = entries.map(
        ({ hash, seenAt, invalid }) => `${table.idOf(hash)}${early(seenAt)}${invalid === null ? '' : '!'}`
      )
      parts.push(`h${height}`, blocks.sort().join())
      if (record === undefined) continue
      parts.push(
        entered === null ? '-' : entered - START_MS,
        Number(record.left),
        // Notarisations stay in arrival order, because the first one ends the round.
        ids(record.notarisations.keys()).join(),
        record.finalisation === null ? '' : table.idOf(toHex(record.finalisation.hash)),
        sorted(record.ownNotarisations),
        record.ownFinalisation === null ? '' : table.idOf(record.ownFinalisation),
        sorted(record.proposedOn),
        [...record.disqualified]
          .sort()
          .map(entryKey => entryKey.slice(0, 8) + entryKey.slice(64, 73))
          .join()
      )
    }
    return parts.join(' ')
  }
}
