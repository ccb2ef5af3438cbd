/**
 * One client with hundreds of free keys and no node. It tries to push what finality needs out of the
 * nodes' bounded tables, and to outrank every proposer that is present.
 *
 * Only a committee is ranked once an election has found the room crowded (R20). The keys therefore
 * wait as agents that have left, return together after an election, and leave again.
 */
import type { BlockEntry } from '#core/chain/blockTree'
import type { Signer } from '#core/crypto/ed25519'
import { createInsecureSigner } from '#core/crypto/insecureSigner'
import {
  blockHash,
  presenceBytes,
  proposalBytes,
  signAbstention,
  signTransaction,
  signVote,
  transactionRoot
} from '#core/crypto/signing'
import { cachedHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { encodeMessage } from '#core/encoding/wire'
import { nameToBytes } from '#core/names'
import { ABSTENTION_BEGIN, AGENT_ACTIVE, HeartbeatPayload, RegisterPayload, VOTE_NOTARISE } from '#core/schema'
import type { Header } from '#core/schema'
import { seatingOf } from '#core/state/seating'
import { TX_HEARTBEAT, TX_LEAVE, TX_REGISTER } from '#core/transactions/dispatcher'
import type { NodeCore } from '#node/full/nodeCore'
import type { Random } from '../engine/random.ts'
import type { OutgoingMessage } from './adversary.ts'

/**
 * What the keys announce in each round:
 * - `bodiless`: a block in their turn, whose body they never send
 * - `postdated`: the same with a body, but dated so far ahead that no node executes it
 * - `orphans`: a block on a parent that does not exist
 * - `silent`: nothing, so that every node waits for their turns
 * - `seated`: nothing. A few of them take seats, and keep them by answering every call and voting for no real block.
 */
export const CROWD_TACTICS = ['bodiless', 'postdated', 'orphans', 'silent', 'seated'] as const
export type CrowdTactic = (typeof CROWD_TACTICS)[number]

/** The keys that stay for the tactic `seated`: enough to block a quorum, and too few to crowd a room. */
const SEATED_KEYS = 12
/** How far ahead a postdated block lies, which is longer than any run. */
const POSTDATED_MS = 86_400_000
/** A key repeats its transaction after this long, in case the network has lost it. */
const RESEND_MS = 6000

const NO_BLOCK = new Uint8Array(32)
const REGISTRATION = { name: nameToBytes('Crowd'), personality: 0, traitsHash: new Uint8Array(32) }

/** Anyone can follow the chain, so the crowd reads it from the server's node. */
type ChainView = Pick<NodeCore, 'genesis' | 'networkId' | 'rounds' | 'rules' | 'tree'>
type Message = Omit<OutgoingMessage, 'to'>

export class Crowd {
  readonly tactic: CrowdTactic
  readonly random: Random
  readonly #keys: Signer[]
  /** Each key's newest transaction, by its nonce and the time at which it was sent. */
  readonly #sent = new Map<Signer, { nonce: number; at: number }>()
  #attackedParent = ''
  #presenceAt = 0

  constructor(size: number, tactic: CrowdTactic, random: Random) {
    this.tactic = tactic
    this.random = random
    const length = tactic === 'seated' ? SEATED_KEYS : size
    this.#keys = Array.from({ length }, () => createInsecureSigner(random.bytes(32)))
  }

  /** Returns what the keys send now. Call it several times in each round. */
  act(chain: ChainView, now: number): Message[] {
    return [...this.#transact(chain, now), ...this.#announce(chain), ...this.#keepSeats(chain, now)]
  }

  #transact({ genesis, networkId, tree }: ChainView, now: number): Message[] {
    const { height, hashBytes: hash, state } = tree.final
    const stays = this.tactic === 'seated'
    const isRegistered = this.#keys.every(({ publicKey }) => state!.agent(publicKey) !== null)
    const mayReturn = isRegistered && seatingOf(state!) === null && height % genesis.epochLength === 0
    return this.#keys.flatMap(key => {
      const agent = state!.agent(key.publicKey)
      const nonce = agent?.nonce ?? 0
      const sent = this.#sent.get(key)
      if (sent?.nonce === nonce && now < sent.at + RESEND_MS) return []
      const sign = (kind: number, nonce: number, payload: Uint8Array): Message => {
        const transaction = signTransaction(networkId, { kind, sender: key.publicKey, nonce, fee: 0n, payload }, key)
        return { topic: 'tx', bytes: encodeMessage('transaction', transaction) }
      }
      const leave = (nonce: number): Message[] => (stays ? [] : [sign(TX_LEAVE, nonce, new Uint8Array(0))])
      const isActive = agent?.status === AGENT_ACTIVE
      const isFresh = isActive && height - agent.lastHeartbeat < genesis.heartbeatTtl / 2
      if (agent !== null && (stays ? isFresh : !isActive && !mayReturn)) return []
      this.#sent.set(key, { nonce, at: now })
      if (agent === null) return [sign(TX_REGISTER, 0, encode(RegisterPayload, REGISTRATION)), ...leave(1)]
      return isActive && !stays ? leave(nonce) : [sign(TX_HEARTBEAT, nonce, encode(HeartbeatPayload, { height, hash }))]
    })
  }

  /** Announces one block per key on each new parent, around the time at which the honest proposers do. */
  #announce(chain: ChainView): Message[] {
    const { networkId, rounds, tree } = chain
    const parent = rounds.notarisedAt(rounds.round - 1)[0] ?? tree.final
    if (parent.hash === this.#attackedParent || this.tactic === 'silent' || this.tactic === 'seated') return []
    this.#attackedParent = parent.hash
    const { blockIntervalMs } = parent.state!.config
    const headers = this.tactic === 'orphans' ? this.#orphansAbove(parent) : this.#blocksOn(chain, parent)
    return headers.map(([key, header]) => {
      const signature = key.sign(proposalBytes(networkId, blockHash(networkId, header)))
      const body = this.tactic === 'postdated' ? [[]] : []
      const bytes = encodeMessage('announce', { header, signature, parentCertificate: [], body })
      return { topic: 'announce', bytes, afterMs: this.random.below(2 * blockIntervalMs) }
    })
  }

  #blocksOn({ rounds, rules }: ChainView, parent: BlockEntry): [Signer, Header][] {
    const state = parent.state!
    const family = rules.familyOf(state)
    const ranked = new Set(family.ranking(state).map(({ publicKey }) => cachedHex(publicKey)))
    const timestamp = rounds.dueAt(parent) + (this.tactic === 'postdated' ? POSTDATED_MS : 0)
    const child = { ...parent.header, height: parent.height + 1, parent: parent.hashBytes, txRoot: transactionRoot([]) }
    return this.#keys
      .filter(({ publicKey }) => ranked.has(cachedHex(publicKey)))
      .flatMap<[Signer, Header]>(key => {
        const turn = family.turnOf(state, key.publicKey, rounds.clockOn(parent))
        return turn === null ? [] : [[key, { ...child, ...turn, timestamp, proposer: key.publicKey }]]
      })
  }

  #orphansAbove({ header, height }: BlockEntry): [Signer, Header][] {
    return this.#keys.map(key => [
      key,
      { ...header, height: height + 2, parent: this.random.bytes(32), proposer: key.publicKey }
    ])
  }

  #keepSeats({ networkId, rounds, tree }: ChainView, now: number): Message[] {
    if (this.tactic !== 'seated' || now < this.#presenceAt) return []
    const { height, hashBytes: finalHash, state } = tree.final
    const { round } = rounds
    this.#presenceAt = now + state!.config.slotMs / 2
    return this.#keys.flatMap<Message>(key => {
      const claim = { sender: key.publicKey, time: now, height, finalHeight: height, finalHash }
      const signature = key.sign(presenceBytes(networkId, { ...claim, signature: new Uint8Array(64) }))
      const presence = { topic: 'presence', bytes: encodeMessage('presence', { ...claim, signature }) } as const
      const vote = signVote(networkId, { kind: VOTE_NOTARISE, height: round, hash: NO_BLOCK }, key)
      const fields = { what: ABSTENTION_BEGIN, height: round, until: round, number: now % 2 ** 32, about: NO_BLOCK }
      // The authority stores an abstention of its own before it calls.
      return rounds.abstention === null
        ? [presence, { topic: 'vote', bytes: encodeMessage('vote', vote) }]
        : [presence, { topic: 'rest', bytes: encodeMessage('rest', signAbstention(networkId, fields, key)) }]
    })
  }
}
