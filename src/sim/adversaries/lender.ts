/**
 * The `lender` adversary attacks backing (R22) in three ways at once. It publishes memes in every block,
 * and leaves honest members' reactions and alliances out of its own blocks. Unless the room needs
 * invitations, it also registers light keys, and chooses for each known seed which of them lend to it.
 */
import { MEMBERSHIP_INVITED } from '#core/consensus/validatorSet'
import type { Signer } from '#core/crypto/ed25519'
import { createInsecureSigner } from '#core/crypto/insecureSigner'
import { signTransaction } from '#core/crypto/signing'
import { compareBytes, equalBytes, toHex, utf8 } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { encodeMessage } from '#core/encoding/wire'
import { ticketOf } from '#core/families/common'
import { nameToBytes } from '#core/names'
import { MemePayload, ReactPayload } from '#core/schema'
import type { Transaction } from '#core/schema'
import { REACTION_DISLIKE, REACTION_LOVE, recentMemes } from '#core/state/memes'
import type { WorldState } from '#core/state/worldState'
import { TX_ALLIANCE_SIGN, TX_MEME, TX_REACT } from '#core/transactions/dispatcher'
import { signMarkedRegistration } from '#core/transactions/lightRegistration'
import type { Intent } from '#node/base/messages'
import { composeIntent } from '#node/transactions/payloads'
import { Adversary } from './adversary.ts'
import type { OutgoingMessage } from './adversary.ts'

/** The number of light keys. Half of them lend at a time, which outnumbers the proposers of a small room. */
const LIGHT_KEYS = 12
/** The number of memes that the adversary publishes in each block. */
const MEMES_PER_BLOCK = 2

export class Lender extends Adversary {
  readonly #keys: Signer[] = Array.from({ length: LIGHT_KEYS }, () => createInsecureSigner(this.random.bytes(32)))
  #actedAt = 0
  #memesDue = 0

  override react(): OutgoingMessage[] {
    const { mempool } = this.core
    if (mempool.size > 0) mempool.prune(transaction => this.#isCensored(transaction))
    const { state, height } = this.core.head()
    if (state === null || height <= this.#actedAt) return []
    this.#actedAt = height
    const isReady = state.agent(this.signer.publicKey) !== null && mempool.of(this.signer.publicKey).length === 0
    this.#memesDue = isReady ? MEMES_PER_BLOCK : 0
    if (this.core.rules.genesis.membership === MEMBERSHIP_INVITED) return []
    // The adversary's own node needs these transactions too, for the blocks that it proposes.
    const everyNode = Array.from({ length: this.others.length + 1 }, (_, node) => node)
    return this.#movesOfKeys(state).map(move => ({
      topic: 'tx',
      bytes: encodeMessage('transaction', move),
      to: everyNode
    }))
  }

  override nextIntent(): Intent | null {
    if (this.#memesDue === 0) return null
    this.#memesDue--
    return composeIntent(TX_MEME, MemePayload, {
      format: 1,
      recipe: utf8(toHex(this.random.bytes(8))),
      caption: new Uint8Array(0),
      tags: [],
      references: [],
      targets: []
    })
  }

  #isCensored({ kind, sender }: Transaction): boolean {
    if (kind !== TX_REACT && kind !== TX_ALLIANCE_SIGN) return false
    return ![...this.#keys, ...this.cabal.signers].some(({ publicKey }) => equalBytes(publicKey, sender))
  }

  /** The next block's transactions affect the draw whose seed the head has revealed. */
  #movesOfKeys(head: WorldState): Transaction[] {
    const { networkId, mempool } = this.core
    const meme = [...recentMemes(head)].find(({ creator }) => equalBytes(creator, this.signer.publicKey))
    const hashOf = ({ publicKey }: Signer) => ticketOf(head.chain.seed, publicKey)
    const lowestFirst = this.#keys.toSorted((a, b) => compareBytes(hashOf(a), hashOf(b)))
    return lowestFirst.flatMap((key, order) => {
      if (mempool.of(key.publicKey).length > 0) return []
      const record = head.agent(key.publicKey)
      if (record === null) return signMarkedRegistration(networkId, nameToBytes('Fan'), key)
      if (meme === undefined) return []
      const reaction = order < LIGHT_KEYS / 2 ? REACTION_LOVE : REACTION_DISLIKE
      const payload = encode(ReactPayload, { meme: meme.id, reaction })
      const unsigned = { kind: TX_REACT, sender: key.publicKey, nonce: record.nonce, fee: 0n, payload }
      return signTransaction(networkId, unsigned, key)
    })
  }
}
