/** Checks what readers accept from a channel against the transactions of the final blocks (R21). */
import type { ChannelMessage, ChannelStep } from '#shared/apps/channels'
import type { BlockTree } from '#core/chain/blockTree'
import { PostPayload } from '#core/channels/schema'
import { fromUtf8, toHex } from '#core/encoding/bytes'
import { decodeTrusted } from '#core/encoding/codec'
import { TX_POST } from '#core/transactions/dispatcher'
import type { Checkers } from './checkers.ts'
import { Violation } from './violation.ts'

type Post = Omit<ChannelMessage, 'index' | 'name'> & { channel: string }

const describe = ({ height, position, sender, nonce, time, seed, text }: Omit<Post, 'channel'>): string =>
  `${text} (block ${height}/${position} at ${time}, beacon ${seed}, from ${sender}/${nonce})`

export class ChannelChecks {
  private readonly chain: Pick<Checkers, 'hashAt' | 'height'>
  /** The messages of the final blocks, by block hash. */
  readonly #posts = new Map<string, Post[]>()

  constructor(chain: Pick<Checkers, 'hashAt' | 'height'>) {
    this.chain = chain
  }

  /** Call it for every node so often that no final block leaves all trees unseen. */
  noteFinalBlocks(tree: Pick<BlockTree, 'final' | 'get'>): void {
    for (let at = tree.get(tree.final.hash); at !== undefined && !this.#posts.has(at.hash); at = tree.get(at.parent)) {
      const { height, timestamp: time, seed } = at.header
      const posts = (at.transactions ?? []).flatMap(({ kind, payload, sender, nonce }, position) => {
        if (kind !== TX_POST) return []
        const { channel, text } = decodeTrusted(PostPayload, payload)
        const from = { sender: toHex(sender), nonce, height, position, time, seed: toHex(seed) }
        return [{ channel: fromUtf8(channel)!, text: fromUtf8(text)!, ...from }]
      })
      this.#posts.set(at.hash, posts)
    }
  }

  /** Returns a channel's messages in the final blocks above one height, up to another. */
  expected(channel: string, above = 0, upTo = this.chain.height): Post[] {
    return Array.from({ length: upTo - above }, (_, i) => this.#posts.get(this.chain.hashAt(above + 1 + i)!) ?? [])
      .flat()
      .filter(post => post.channel === channel)
  }

  /**
   * @param before the height and length up to which the reader had read
   * @throws Violation
   */
  check(reader: string, channel: string, before: { height: number; length: number }, step: ChannelStep): void {
    const { messages, cursor } = step
    const expected = this.expected(channel, before.height, cursor.height).map(describe)
    const accepted = messages.map(describe)
    for (let i = 0; i < Math.max(expected.length, accepted.length); i++)
      if (accepted[i] !== expected[i] || messages[i]!.index !== before.length + i)
        throw new Violation(
          'R21',
          `${reader} accepted ${accepted[i] ?? 'nothing'} as message ${before.length + i} of ${channel} up to height ${cursor.height}, but the chain has ${expected[i] ?? 'none'}`
        )
  }
}
