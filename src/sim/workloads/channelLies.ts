/** The ways in which a server can lie about a channel. Each leaves the reply well formed. */
import type { Batch, SignedChannelReply } from '#core/channels/schema'
import { utf8 } from '#core/encoding/bytes'
import type { Random } from '../engine/random.ts'

type Lie = (honest: SignedChannelReply, earlier: SignedChannelReply, random: Random) => SignedChannelReply

/** Changes one of the batches, if there is any. */
const inOneBatch =
  (change: (batch: Batch, random: Random) => Partial<Batch>): Lie =>
  ({ proof, batches }, _, random) => {
    const at = random.below(Math.max(1, batches.length))
    const signed = batches[at]
    if (signed === undefined) return { proof, batches }
    const batch = { ...signed.batch, ...change(signed.batch, random) }
    return { proof, batches: batches.with(at, { ...signed, batch }) }
  }

export const CHANNEL_LIES: readonly Lie[] = [
  inOneBatch(({ posts }) => ({ posts: posts.slice(1) })),
  inOneBatch(({ posts }) => ({ posts: posts.toReversed() })),
  inOneBatch(({ posts }) => ({ posts: [...posts, posts[0]!] })),
  inOneBatch(({ posts }) => ({ posts: posts.with(0, { ...posts[0]!, text: utf8('invented') }) })),
  inOneBatch(({ posts }, random) => ({ posts: posts.with(0, { ...posts[0]!, sender: random.bytes(32) }) })),
  inOneBatch(({ timestamp }) => ({ timestamp: timestamp + 1 })),
  inOneBatch((_, random) => ({ seed: random.bytes(32) })),
  ({ proof, batches }) => ({ proof, batches: batches.toReversed() }),
  ({ proof, batches }) => ({ proof, batches: batches.slice(1) }),
  ({ proof, batches }) => ({ proof, batches: batches.slice(0, -1) }),
  // A reply to another request, which may show a shorter channel, another channel or none.
  (_, earlier) => earlier,
  (_, { proof }) => ({ proof, batches: [] })
]
