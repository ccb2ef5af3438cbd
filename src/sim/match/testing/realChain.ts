/**
 * The chain against which a match is tested. The winner of the real draw (R22) builds every block with the real state transition, but there
 * is no network and nobody votes or signs a transaction. The entries are the founders, so an entry's seat is its
 * position in the registry. The listeners are light nodes, which lend their tickets and never propose.
 */
import { LAB_RULES_VERSION } from '#shared/lab/lab'
import type { TransactionIntent } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import { buildBlock, nextContext } from '#core/chain/execute'
import type { ChainRules } from '#core/chain/execute'
import { createGenesis, defaultRoomConfig, genesisState } from '#core/chain/genesis'
import { taggedHash } from '#core/crypto/hash'
import { createInsecureSigner } from '#core/crypto/insecureSigner'
import type { Signer } from '#core/crypto/ed25519'
import { blockHash, networkIdOf } from '#core/crypto/signing'
import { u32le } from '#core/encoding/bytes'
import { settledAgents } from '#core/families/common'
import { lendersOf } from '#core/families/midnight/backing'
import { chancesOf } from '#core/families/midnight/chances'
import { createFamilyResolver } from '#core/families/registry'
import { nameToBytes } from '#core/names'
import { assert } from '#core/result'
import type { Transaction } from '#core/schema'
import { StateIndex } from '#core/state/worldState'
import type { WorldState } from '#core/state/worldState'
import { checkTransaction } from '#core/transactions/dispatcher'
import { signMarkedRegistration } from '#core/transactions/lightRegistration'
import { parseIntent } from '#node/intents/intents'
import { MODEL_VRF } from '../../engine/modelVrf.ts'
import { secretKeyAt } from '../tickets.ts'

const NO_SIGNATURE = new Uint8Array(64)
/** More blocks than a match has, because nobody joins, leaves or sends a heartbeat. */
const FOREVER = 10_000

const signers: Signer[] = []
const signerAt = (position: number): Signer =>
  (signers[position] ??= createInsecureSigner(secretKeyAt(position), undefined, MODEL_VRF))

export class RealChain {
  readonly rules: ChainRules
  state: WorldState
  /** By height, the value with which each block's proposer was drawn. */
  readonly beacons: Uint8Array[] = []
  readonly #entries: number
  #hash: Uint8Array
  #waiting: Transaction[] = []
  /** The number of waiting transactions by each registry position. */
  readonly #sent = new Map<number, number>()

  /** @param names the entries' names, by seat */
  constructor(names: readonly string[], listeners: number, seed: number) {
    const genesis = createGenesis({
      schemaVersion: LAB_RULES_VERSION,
      name: 'Match',
      time: 0,
      salt: taggedHash('seed', u32le(seed)),
      config: defaultRoomConfig(),
      heartbeatTtl: FOREVER,
      epochLength: FOREVER,
      minCommittee: 1,
      founders: names.map((name, seat) => ({ name, publicKey: signerAt(seat).publicKey }))
    })
    const networkId = networkIdOf(genesis)
    this.rules = { genesis, networkId, familyOf: createFamilyResolver(genesis), vrf: MODEL_VRF }
    this.state = genesisState(genesis, new StateIndex())
    this.#hash = networkId
    this.#entries = names.length
    this.#waiting = Array.from({ length: listeners }, (_, index) =>
      signMarkedRegistration(networkId, nameToBytes(`Listener ${index + 1}`), signerAt(names.length + index))
    )
    this.addBlock()
  }

  keyAt(position: number): Uint8Array {
    return signerAt(position).publicKey
  }

  /** Queues a transaction for the next block. As in a mempool, a refused one leaves no gap in its sender's nonces. */
  submit(position: number, intent: TransactionIntent): ApiResult<Transaction> {
    const publicKey = this.keyAt(position)
    const record = this.state.agentAt(position)
    const parsed = parseIntent(intent, { publicKey, record, stateAt: () => null })
    if (!parsed.ok) return parsed
    assert(parsed.value.kind === 'compose', 'a match sends only plain transactions')
    const { transaction: kind, payload } = parsed.value
    const first = { kind, sender: publicKey, nonce: record.nonce, fee: 0n, payload, signature: NO_SIGNATURE }
    // A listener's reaction is valid unless the meme is full, which only the block can tell.
    const isListener = position >= this.#entries
    const rejection = isListener ? null : checkTransaction(nextContext(this.rules, this.state, this.#hash), first)
    if (rejection !== null) return { ok: false, code: rejection.code, message: rejection.detail || rejection.code }
    const earlier = this.#sent.get(position) ?? 0
    const transaction = earlier === 0 ? first : { ...first, nonce: first.nonce + earlier }
    this.#sent.set(position, earlier + 1)
    this.#waiting.push(transaction)
    return { ok: true, value: transaction }
  }

  /** @returns the seat of the block's proposer */
  addBlock(): number {
    const { rules, state } = this
    const family = rules.familyOf(state)
    const { publicKey, lender } = family.ranking(state)[0]!
    const seat = state.positionOf(publicKey)!
    const turn = { rank: 0, claim: lender ?? new Uint8Array(0) }
    const built = buildBlock(rules, state, this.#hash, signerAt(seat), turn, family.dueAt(state), this.#waiting)
    assert(built.skipped.full === 0, 'the transactions of a turn must fit its blocks')
    this.state = built.state
    this.#hash = blockHash(rules.networkId, built.header)
    this.#waiting = []
    this.#sent.clear()
    this.beacons[this.state.height] = state.chain.previousSeed
    return seat
  }

  /** Returns each seat's chance of the next block, as a multiple of an equal share. */
  chances(): number[] {
    const proposers = settledAgents(this.state, FOREVER)
    assert(proposers.length === this.#entries, 'the entries must be the only proposers')
    const { ofProposers } = chancesOf(proposers.length, lendersOf(this.state, proposers))
    const bySeat: number[] = []
    for (const [index, { publicKey }] of proposers.entries())
      bySeat[this.state.positionOf(publicKey)!] = ofProposers[index]! * proposers.length
    return bySeat
  }
}
