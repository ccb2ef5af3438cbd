/**
 * Finds a message that the validators have repeated, which still has a valid signature. A sender's
 * nonce rises with each transaction and never restarts, so it must rise within a channel too.
 */
import type { ApiFailure } from '#shared/apiResult'
import type { ChannelMessage } from '#shared/apps/channels'

export class RepeatDetector {
  /** By sender. A channel's maximum length bounds its size. */
  readonly #latestNonces = new Map<string, number>()

  /** Call it with all of a channel's messages in order, each once. */
  check(messages: readonly ChannelMessage[]): ApiFailure | null {
    for (const { sender, nonce, index, height } of messages) {
      const latest = this.#latestNonces.get(sender) ?? -1
      if (nonce <= latest)
        return {
          ok: false,
          code: 'bad-signature',
          message: `Message ${index} of this channel, in block #${height}, repeats or reorders what ${sender} signed. The room’s validators have broken the rules, so use another room.`
        }
      this.#latestNonces.set(sender, nonce)
    }
    return null
  }
}
