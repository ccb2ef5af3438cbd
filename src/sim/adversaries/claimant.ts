/**
 * The `claimant` adversary claims disk space that it does not have. With a new key, it registers
 * the largest possible proof-of-space plot under a fake Merkle root. It stores nothing, and never
 * votes once it is a validator. If unproved disk space counted as vote weight, one such key per
 * four members would hold a third of the votes and halt finality.
 */
import { equalBytes } from '#core/encoding/bytes'
import { leafFunctionFor } from '#core/plots/leafFunctions'
import { MAX_PLOT_LEAVES } from '#core/transactions/plots'
import { TX_PLOT } from '#core/transactions/dispatcher'
import type { MessageOf } from '#core/encoding/wire'
import type { Intent, ReplyName } from '#node/base/messages'
import type { Topic } from '#node/ports'
import { Adversary } from './adversary.ts'
import type { OutgoingMessage } from './adversary.ts'

/** Used as both the seed and the root of the fake plot. */
const FAKE_PLOT_BYTES = new Uint8Array(32).fill(7)

export class Claimant extends Adversary {
  /**
   * Suppresses the node's proposals as well as its votes, because a proposal carries a certificate
   * that could contain the node's vote.
   */
  override onPublish(topic: Topic, bytes: Uint8Array): OutgoingMessage[] {
    return this.isActive && (topic === 'vote' || topic === 'announce') ? [] : [{ topic, bytes, to: this.others }]
  }

  /**
   * Withholds replies to requests about unfinalised rounds, because such replies would reveal the
   * node's votes.
   */
  override answer(honestReply: MessageOf<ReplyName>): MessageOf<ReplyName> | null {
    return this.isActive && honestReply.kind === 'roundsReply' ? null : honestReply
  }

  override nextIntent(): Intent | null {
    const { publicKey } = this.signer
    const { state } = this.core.head()
    const isPending = this.core.mempool.of(publicKey).some(({ kind }) => kind === TX_PLOT)
    if (state === null || state.agent(publicKey) === null || isPending) return null
    if (state.plots().some(({ owner, seed }) => equalBytes(owner, publicKey) && equalBytes(seed, FAKE_PLOT_BYTES)))
      return null
    return {
      kind: 'plot',
      seed: FAKE_PLOT_BYTES,
      leaves: MAX_PLOT_LEAVES,
      leafFunction: leafFunctionFor(state.features),
      root: FAKE_PLOT_BYTES
    }
  }
}
