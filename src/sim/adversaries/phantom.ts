/**
 * The `phantom` adversary never proposes a block. At the start of each round, it sends the room's
 * authority (node 0) a vote for a block that does not exist. The authority then believes that
 * voting has begun, so it mistakes slow validators for offline ones.
 */
import { VOTE_NOTARISE } from '#core/schema'
import { signVote } from '#core/crypto/signing'
import { encodeMessage } from '#core/encoding/wire'
import type { Topic } from '#node/ports'
import { Adversary } from './adversary.ts'
import type { OutgoingMessage } from './adversary.ts'

export class Phantom extends Adversary {
  #round = 0

  override onPublish(topic: Topic, bytes: Uint8Array): OutgoingMessage[] {
    return this.isActive && topic === 'announce' ? [] : [{ topic, bytes, to: this.others }]
  }

  override react(): OutgoingMessage[] {
    const { round } = this.core.rounds
    if (round === this.#round) return []
    this.#round = round
    const vote = signVote(
      this.core.networkId,
      { kind: VOTE_NOTARISE, height: round, hash: this.random.bytes(32) },
      this.signer
    )
    return [{ topic: 'vote', bytes: encodeMessage('vote', vote), to: [0] }]
  }
}
