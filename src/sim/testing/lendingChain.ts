/**
 * A chain for measuring backing (R22) over thousands of blocks. The real rules build every block, but
 * there is no network and nothing is signed. The first rank always proposes, and may first try variants
 * of its block. Members are numbered from 0: first the proposers, then the light members.
 */
import { buildBlock } from '#core/chain/execute'
import type { BuiltBlock, ChainRules } from '#core/chain/execute'
import { playgroundConfig } from '#core/chain/genesis'
import { taggedHash } from '#core/crypto/hash'
import { blockHash } from '#core/crypto/signing'
import { cachedHex, compareBytes, u32le, utf8 } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { midnight, MODE_BACKED } from '#core/families/midnight/rules'
import { nameToBytes } from '#core/names'
import { AGENT_LEFT, AlliancePayload, AllianceReferencePayload, MemePayload, ReactPayload } from '#core/schema'
import { newAgent } from '#core/state/agentRecord'
import { allianceId } from '#core/state/alliances'
import { memeId } from '#core/state/memes'
import type { WorldState } from '#core/state/worldState'
import { clockOn, createNetwork } from '#core/testing/network'
import { TERMS } from '#core/testing/room'
import { TX_ALLIANCE, TX_ALLIANCE_SIGN, TX_MEME, TX_REACT } from '#core/transactions/dispatcher'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import type { Mutant } from '../engine/scenario.ts'

/** A transaction without its nonce. */
export interface Move {
  member: number
  kind: number
  payload: Uint8Array
}

export interface LendingChainOptions {
  proposers: number
  lightMembers: number
  /** The mode of midnight. Defaults to `backed`. */
  mode?: number
  mutant?: Mutant | undefined
}

/** The longest alliance that the rules allow. */
const ALLIANCE_BLOCKS = 10_000
/** A lifetime that no chain reaches, so that the proposers need no heartbeats. */
const HEARTBEAT_TTL = 1_000_000
const NO_SIGNATURE = new Uint8Array(64)
const TEXT_FORMAT = 1

export class LendingChain {
  readonly rules: ChainRules
  readonly keys: Uint8Array[]
  state: WorldState
  #hash: Uint8Array
  #memes = 0
  readonly #numbers: Map<string, number>
  readonly #provers: ((alpha: Uint8Array) => Uint8Array)[]

  constructor({ proposers, lightMembers, mode = MODE_BACKED, mutant }: LendingChainOptions) {
    const config = playgroundConfig(midnight.defaultConfig(mode))
    const { rules, signers, tree } = createNetwork(proposers, {
      config,
      heartbeatTtl: HEARTBEAT_TTL
    })
    this.rules = { ...rules, ...mutant?.rules?.(rules), vrf: MODEL_VRF }
    this.#provers = signers.map((_, number) => MODEL_VRF.prover(taggedHash('test-key', u32le(number))))
    const lightKeys = Array.from({ length: lightMembers }, (_, i) => taggedHash('light-key', u32le(i)))
    this.keys = [...signers.map(({ publicKey }) => publicKey), ...lightKeys]
    this.#numbers = new Map(this.keys.map((key, number) => [cachedHex(key), number]))
    const edit = tree.final.state!.edit()
    for (const key of lightKeys) edit.append({ ...newAgent(key, nameToBytes('Fan'), 0n, 1), status: AGENT_LEFT })
    this.state = edit.finish()
    this.#hash = tree.final.hashBytes
  }

  numberOf(key: Uint8Array): number {
    return this.#numbers.get(cachedHex(key))!
  }

  /** Returns the member that ranks first in the draw after a state. */
  winnerAfter(state: WorldState = this.state): number {
    return this.numberOf(this.rules.familyOf(state).ranking(state)[0]!.publicKey)
  }

  /** Builds a next block without appending it. Invalid moves are left out. */
  variant(moves: readonly Move[] = []): BuiltBlock {
    const { rules, state } = this
    const nonces = new Map<number, number>()
    const transactions = moves.map(({ member, kind, payload }) => {
      const sender = this.keys[member]!
      const nonce = nonces.get(member) ?? state.agent(sender)!.nonce
      nonces.set(member, nonce + 1)
      return { kind, sender, nonce, fee: 0n, payload, signature: NO_SIGNATURE }
    })
    const winner = this.winnerAfter()
    const author = { publicKey: this.keys[winner]!, prove: this.#provers[winner]! }
    const family = rules.familyOf(state)
    const turn = family.turnOf(state, author.publicKey, clockOn(this))!
    return buildBlock(rules, state, this.#hash, author, turn, family.dueAt(state), transactions)
  }

  append({ header, state }: BuiltBlock): void {
    this.#hash = blockHash(this.rules.networkId, header)
    this.state = state
  }

  mine(moves: readonly Move[] = []): void {
    this.append(this.variant(moves))
  }

  /** Returns the publication of a new meme, followed by these reactions to it. */
  meme(author: number, reactions: readonly (readonly [member: number, reaction: number])[] = []): Move[] {
    const recipe = utf8(`Meme ${++this.#memes}`)
    const meme = memeId(TEXT_FORMAT, recipe)
    const content = { format: TEXT_FORMAT, recipe, caption: new Uint8Array(0), tags: [], references: [], targets: [] }
    return [
      { member: author, kind: TX_MEME, payload: encode(MemePayload, content) },
      ...reactions.map(([member, reaction]) => ({
        member,
        kind: TX_REACT,
        payload: encode(ReactPayload, { meme, reaction })
      }))
    ]
  }

  /** Returns an offer and all its signatures. The offer must be its sender's first move in the next block. */
  alliance(offerer: number, others: readonly number[]): Move[] {
    const members = [offerer, ...others].map(member => this.keys[member]!).sort(compareBytes)
    const terms = { ...TERMS, durationBlocks: ALLIANCE_BLOCKS }
    const offer = { purpose: 1, label: new Uint8Array(32), members, terms }
    const { publicKey, nonce } = this.state.agent(this.keys[offerer]!)!
    const alliance = allianceId(this.rules.networkId, { proposer: publicKey, nonce, ...offer })
    const payload = encode(AllianceReferencePayload, { alliance })
    return [
      { member: offerer, kind: TX_ALLIANCE, payload: encode(AlliancePayload, offer) },
      ...others.map(member => ({ member, kind: TX_ALLIANCE_SIGN, payload }))
    ]
  }
}
