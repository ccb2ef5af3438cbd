/** Connects a full node's channel service and reader to its store and its peers. */
import type { ChannelCursor, ChannelPage, ChannelStep } from '#shared/apps/channels'
import type { ChannelRequest, SignedChannelReply } from '#core/channels/schema'
import { blockHash } from '#core/crypto/signing'
import { toHex } from '#core/encoding/bytes'
import { decodeTrusted } from '#core/encoding/codec'
import { encodeMessage } from '#core/encoding/wire'
import type { MessageOf } from '#core/encoding/wire'
import { MAX_RANGE_BLOCKS } from '#core/limits'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { Block } from '#core/schema'
import type { ChannelLog } from '../../channels/channelLog.ts'
import { idOfChannel, messagesOf } from '../../channels/channelMessages.ts'
import { ChannelReader } from '../../channels/channelReader.ts'
import { CHANNEL_MEMORY_BYTES, ChannelService } from '../../channels/channelService.ts'
import { fullNodeSource } from '../../channels/fullNodeSource.ts'
import type { NodeCore } from '../../full/nodeCore.ts'
import { historiesCanConflict } from '../../network/historyConflicts.ts'
import type { Network, NodeStore, StoredBlock } from '../../ports.ts'
import type { PeerRequests } from '../driver/peerRequests.ts'
import { finalBlockAt } from '../network/serveRange.ts'

export class ChannelQueries {
  private readonly core: NodeCore
  private readonly host: { store: NodeStore; network: Network; role: string }
  readonly #service: ChannelService
  readonly #reader: ChannelReader

  constructor(core: NodeCore, host: { store: NodeStore; network: Network; role: string }, requests: PeerRequests) {
    this.core = core
    this.host = host
    this.#service = new ChannelService(
      core.tree,
      // The service treats a store that fails like one that has been pruned.
      (channel, below, done) => void this.#storedBlocks(channel, below).then(done, () => done([])),
      CHANNEL_MEMORY_BYTES[host.role === 'archive' ? 'archive' : 'other']
    )
    this.#reader = new ChannelReader(
      fullNodeSource(core, this.#service, {
        ask: (peer, request, take) =>
          void requests
            .ask(peer, 'signedChannelRequest', encodeMessage('signedChannelRequest', request))
            .then(reply => take(reply.ok ? ok((reply.value as MessageOf<'signedChannelReply'>).value) : reply)),
        reportForgery: (peer, code) =>
          historiesCanConflict(core.genesis) ? undefined : host.network.penalise(peer, code)
      })
    )
  }

  /** Call it whenever the final block may have changed. */
  follow(): void {
    this.#service.follow()
  }

  /** @returns an encoded `signedChannelReply` */
  async answer(request: ChannelRequest): Promise<Uint8Array> {
    const reply = await new Promise<SignedChannelReply>(resolve => this.#service.answer(request, resolve))
    return encodeMessage('signedChannelReply', reply)
  }

  async step(name: string, cursor: ChannelCursor | null): Promise<Result<ChannelStep>> {
    const id = idOfChannel(name, this.core.genesis.schemaVersion)
    return id.ok ? new Promise(resolve => this.#reader.read(id.value, cursor, resolve)) : id
  }

  /** Returns the messages from this index on that the node itself holds. */
  async page(name: string, from: number): Promise<Result<ChannelPage>> {
    const id = idOfChannel(name, this.core.genesis.schemaVersion)
    if (!id.ok) return id
    const log = await new Promise<ChannelLog | null>(resolve => this.#service.read(id.value, from, resolve))
    const { height } = this.core.tree.final
    if (log === null && (await this.#wasReplaced(id.value))) return fail('channel-expired')
    const { length = 0, openedAt = 0 } = log?.head ?? {}
    if (log === null || from >= length)
      return ok({ channel: name, height, length, openedAt, messages: [], next: length })
    const { first, batches } = log.page(from, height)
    const unsigned = batches.map(({ batch }) => batch)
    const messages = messagesOf(unsigned, first).slice(from - first)
    return messages.length === 0
      ? fail('channel-pruned')
      : ok({ channel: name, height, length, openedAt, messages, next: from + messages.length })
  }

  #wasReplaced(id: Uint8Array): Promise<boolean> {
    return new Promise(resolve => this.#service.lastOfReplaced(id, last => resolve(last !== null)))
  }

  async #storedBlocks(channel: string, below: number): Promise<Block[]> {
    const stored = await this.host.store.blocksOf(channel, below, MAX_RANGE_BLOCKS)
    const areFinal = await Promise.all(stored.map(block => this.#isFinal(block)))
    const blocks = stored.filter((_, i) => areFinal[i]).map(({ bytes }) => decodeTrusted(Block, bytes))
    // An empty result ends the caller's search, so a page without a final block is skipped.
    const hasOnlySiblings = stored.length > 0 && blocks.length === 0
    return hasOnlySiblings ? this.#storedBlocks(channel, stored.at(-1)!.height) : blocks
  }

  /** A crash can leave a sibling of a final block in the store. */
  async #isFinal({ height, hash }: StoredBlock): Promise<boolean> {
    const { store } = this.host
    if ((await store.certificate('finalise', height))?.hash === hash) return true
    const final = await finalBlockAt(store, height)
    return final === null || toHex(blockHash(this.core.networkId, final.header)) === hash
  }
}
