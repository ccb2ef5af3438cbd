/**
 * A linear chain of a crowded room, whose members send the heartbeats that an honest node would.
 * Every block is built by the production code.
 */
import type { BlockEntry } from '../chain/blockTree.ts'
import { heartbeatLifetime } from '../consensus/committee.ts'
import type { Signer } from '../crypto/ed25519.ts'
import { cachedHex } from '../encoding/bytes.ts'
import { AGENT_LEFT } from '../schema.ts'
import type { Genesis, Transaction } from '../schema.ts'
import type { WorldState } from '../state/worldState.ts'
import { compose, createNetwork, makeBlock, signerAt } from './network.ts'
import type { TestNetwork } from './network.ts'

export class Hall {
  readonly network: TestNetwork
  /** The numbers of the members that send nothing. */
  readonly silent = new Set<number>()
  /** The member that proposes every block, like the owner of a huge plot, or null to follow the ranking. */
  soleProposer: number | null = null
  tip: BlockEntry
  readonly #numbers = new Map<string, number>()
  #arriving: Signer[] = []

  /** Member 0 is the first founder and the authority. The other parameters are those of a new room. */
  constructor(parameters: Partial<Genesis> = {}, founders = 1) {
    const authority = signerAt(0).publicKey
    const defaults = {
      epochLength: 2,
      lookahead: 2,
      authority
    }
    this.network = createNetwork(founders, { ...defaults, ...parameters })
    this.network.signers.forEach(({ publicKey }, number) => this.#numbers.set(cachedHex(publicKey), number))
    this.tip = this.network.tree.final
  }

  get state(): WorldState {
    return this.tip.state!
  }

  /** The numbers of the validators of the next height. */
  get validators(): number[] {
    return [...this.state.currentSet.weights.keys()].map(key => this.numberOf(key))
  }

  numberOf(key: string): number {
    return this.#numbers.get(key)!
  }

  /** Lets this many members register in the next block. */
  admit(count: number): this {
    const { signers } = this.network
    this.#arriving = Array.from({ length: count }, (_, i) => signerAt(signers.length + i))
    for (const signer of this.#arriving) this.#numbers.set(cachedHex(signer.publicKey), signers.push(signer) - 1)
    return this
  }

  /** Mines a block in which these members leave, as hidden phones do. They stay silent until they are taken off `silent`. */
  stepAside(numbers: readonly number[]): this {
    const { networkId, signers } = this.network
    for (const number of numbers) this.silent.add(number)
    const leaves = numbers
      .map(number => signers[number]!)
      .map(signer => compose.leave(networkId, signer, this.state.agent(signer.publicKey)!.nonce))
    return this.mine(1, leaves)
  }

  /** @param extra transactions for the first of the blocks, which replace their senders' heartbeats */
  mine(blocks = 1, extra: Transaction[] = []): this {
    const { networkId, signers } = this.network
    for (let i = 0; i < blocks; i++) {
      const registrations = this.#arriving.map(signer => compose.register(networkId, signer, 'Student'))
      const heartbeats = signers.flatMap((signer, number) => (this.silent.has(number) ? [] : this.#heartbeatOf(signer)))
      const ranking = this.network.rules.familyOf(this.state).ranking(this.state)
      const proposers = ranking.map(({ publicKey }) => this.numberOf(cachedHex(publicKey)))
      const rank = proposers.findIndex(number => !this.silent.has(number) && number === (this.soleProposer ?? number))
      const transactions = [...(i === 0 ? extra : []), ...registrations, ...heartbeats]
      this.tip = makeBlock({ ...this.network, signers: [signers[proposers[rank]!]!] }, this.tip, { rank, transactions })
      this.#arriving = []
    }
    return this
  }

  #heartbeatOf(signer: Signer): Transaction[] {
    const { genesis, networkId } = this.network
    const record = this.state.agent(signer.publicKey)
    if (record === null || this.tip.height === 0) return []
    const lifetime = heartbeatLifetime(this.state, genesis, signer.publicKey, genesis.heartbeatTtl)
    return record.status !== AGENT_LEFT && record.lastHeartbeat + Math.floor(lifetime / 3) > this.tip.height + 1
      ? []
      : [compose.heartbeat(networkId, signer, record.nonce, this.tip.height, this.tip.hashBytes)]
  }
}
