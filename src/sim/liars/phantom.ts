/**
 * The `phantom` adversary skips its own turns and, at the start of each round, sends the authority
 * (node 0) a vote for a block that does not exist. The round then appears to be waiting for the
 * other validators' votes, so slow validators appear to be offline.
 */
import { VOTE_NOTARISE } from '../../core/schema'
import { signVote } from '../../core/signing'
import { encodeMessage } from '../../core/wire'
import type { Topic } from '../../node/ports'
import { Liar } from './liar'
import type { Said } from './liar'

export class Phantom extends Liar {
  #round = 0

  override say(topic: Topic, bytes: Uint8Array): Said[] {
    return this.lies && topic === 'announce' ? [] : [{ topic, bytes, to: this.others }]
  }

  override react(): Said[] {
    const { round } = this.core.rounds
    if (round === this.#round) return []
    this.#round = round
    const vote = signVote(this.core.networkId, { kind: VOTE_NOTARISE, height: round, hash: this.random.bytes(32) }, this.signer)
    return [{ topic: 'vote', bytes: encodeMessage('vote', vote), to: [0] }]
  }
}
