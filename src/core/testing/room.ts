/**
 * A linear chain for testing how transactions change the state over many blocks. A test submits
 * transactions and then mines them. Every block is built and executed by the production code.
 */
import type { BlockEntry } from '../chain/blockTree.ts'
import { executeBlock } from '../chain/execute.ts'
import { PostPayload } from '../channels/schema.ts'
import { encode } from '../encoding/codec.ts'
import type { Schema } from '../encoding/codec.ts'
import type { Signer } from '../crypto/ed25519.ts'
import { assert } from '../result.ts'
import {
  AlliancePayload,
  AllianceReferencePayload,
  ConflictOpinionPayload,
  ConflictPayload,
  CustomPayload,
  MemePayload,
  ReactPayload,
  SocialPayload
} from '../schema.ts'
import type { AllianceTerms, Genesis, Transaction } from '../schema.ts'
import { signTransaction } from '../crypto/signing.ts'
import { checkTransaction } from '../transactions/dispatcher.ts'
import {
  TX_ALLIANCE,
  TX_ALLIANCE_BREAK,
  TX_ALLIANCE_SIGN,
  TX_CONFLICT,
  TX_CONFLICT_OPINION,
  TX_CUSTOM,
  TX_MEME,
  TX_POST,
  TX_REACT,
  TX_SOCIAL
} from '../transactions/dispatcher.ts'
import { beginBlock } from '../state/blockStart.ts'
import { compareBytes, utf8 } from '../encoding/bytes.ts'
import type { WorldState } from '../state/worldState.ts'
import { createNetwork, makeBlock } from './network.ts'
import type { TestNetwork } from './network.ts'

/** A heartbeat lifetime, in blocks, so long that test agents never need to send heartbeats. */
const UNLIMITED_HEARTBEAT_TTL = 1_000_000

export const TERMS: AllianceTerms = {
  durationBlocks: 20,
  supportVote: 1,
  exclusive: 0,
  memeBoost: 0,
  rewardShare: 0,
  breakPenalty: 100
}

export class Room {
  readonly network: TestNetwork
  readonly signers: Signer[]
  tip: BlockEntry
  #pending: Transaction[] = []

  constructor(founders: number, parameters: Partial<Genesis> = {}) {
    this.network = createNetwork(founders, { heartbeatTtl: UNLIMITED_HEARTBEAT_TTL, ...parameters })
    this.signers = this.network.signers
    this.tip = this.network.tree.final
  }

  get state(): WorldState {
    return this.tip.state!
  }

  /** The height of the next block. */
  get next(): number {
    return this.tip.height + 1
  }

  /** Signs a transaction as the agent with this number, using its next nonce. */
  sign<P>(agent: number, kind: number, schema: Schema<P>, payload: P, fee = 0n): Transaction {
    const signer = this.signers[agent]!
    const pending = this.#pending.filter(({ sender }) => compareBytes(sender, signer.publicKey) === 0).length
    const nonce = (this.state.agent(signer.publicKey)?.nonce ?? 0) + pending
    return signTransaction(
      this.network.networkId,
      { kind, sender: signer.publicKey, nonce, fee, payload: encode(schema, payload) },
      signer
    )
  }

  /** Queues transactions for the next block. */
  submit(...transactions: Transaction[]): this {
    this.#pending.push(...transactions)
    return this
  }

  /**
   * Returns the code with which the next block would reject the transaction, or null if it is
   * valid.
   */
  rejectionCode(transaction: Transaction): string | null {
    const { genesis, networkId } = this.network
    return (
      checkTransaction(
        { state: beginBlock(this.state, this.tip.hashBytes), height: this.next, genesis, networkId },
        transaction
      )?.code ?? null
    )
  }

  /**
   * Builds the next block. Asserts that it includes every queued transaction and that executing it
   * again gives the same state root.
   */
  mine(): this {
    // Other agents may have registered, so use the best-ranked proposer whose key the test holds.
    // The ranking is empty in consensus families where each proposer must prove its own rank.
    const ranking = this.network.rules.familyOf(this.state).ranking(this.state)
    const rank = ranking.findIndex(({ publicKey }) =>
      this.signers.some(signer => compareBytes(signer.publicKey, publicKey) === 0)
    )
    const block = makeBlock(this.network, this.tip, { rank: Math.max(0, rank), transactions: this.#pending })
    assert(block.transactions?.length === this.#pending.length, 'the block must include every submitted transaction')
    const reexecuted = executeBlock(
      this.network.rules,
      this.state,
      this.tip.hashBytes,
      block.header,
      block.transactions
    )
    assert(reexecuted.ok, 'the mined block must be valid')
    this.tip = block
    this.#pending = []
    return this
  }

  mineTo(height: number): this {
    while (this.tip.height < height) this.mine()
    return this
  }

  key(agent: number): Uint8Array {
    return this.signers[agent]!.publicKey
  }

  agentIndex(agent: number): number {
    const agentIndex = this.state.positionOf(this.key(agent))
    assert(agentIndex !== null, 'the agent must be registered')
    return agentIndex
  }

  meme(agent: number, recipe: string, change: Partial<MemePayload> = {}): Transaction {
    const plain = { format: 1, recipe: utf8(recipe), caption: new Uint8Array(0), tags: [], references: [], targets: [] }
    return this.sign(agent, TX_MEME, MemePayload, { ...plain, ...change })
  }

  react(agent: number, meme: Uint8Array, reaction: number): Transaction {
    return this.sign(agent, TX_REACT, ReactPayload, { meme, reaction })
  }

  alliance(agent: number, members: readonly number[], change: Partial<AlliancePayload> = {}): Transaction {
    const keys = members.map(member => this.key(member)).sort(compareBytes)
    return this.sign(agent, TX_ALLIANCE, AlliancePayload, {
      purpose: 1,
      label: new Uint8Array(32),
      members: keys,
      terms: TERMS,
      ...change
    })
  }

  join(agent: number, alliance: Uint8Array): Transaction {
    return this.sign(agent, TX_ALLIANCE_SIGN, AllianceReferencePayload, { alliance })
  }

  leaveAlliance(agent: number, alliance: Uint8Array): Transaction {
    return this.sign(agent, TX_ALLIANCE_BREAK, AllianceReferencePayload, { alliance })
  }

  social(agent: number, to: number, kind: number, amount = 0n): Transaction {
    return this.sign(agent, TX_SOCIAL, SocialPayload, { to: this.key(to), kind, amount })
  }

  conflict<P>(agent: number, kind: number, schema: Schema<P>, evidence: P): Transaction {
    return this.sign(agent, TX_CONFLICT, ConflictPayload, { kind, evidence: encode(schema, evidence) })
  }

  opinion(agent: number, conflict: Uint8Array, choice: number): Transaction {
    return this.sign(agent, TX_CONFLICT_OPINION, ConflictOpinionPayload, { conflict, choice })
  }

  post(agent: number, channel: string, text: string): Transaction {
    return this.sign(agent, TX_POST, PostPayload, { channel: utf8(channel), text: utf8(text) })
  }

  custom<A>(agent: number, kind: number, schema: Schema<A>, action: A): Transaction {
    return this.sign(agent, TX_CUSTOM, CustomPayload, { kind, action: encode(schema, action) })
  }
}
