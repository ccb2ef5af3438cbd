/**
 * Reads channels from nodes that are not trusted. A proof against a final state gives the channel's
 * length and digest. The reader returns new messages only once their hash chain leads from its cursor
 * to that digest, so a peer can delay them but cannot omit, reorder or invent one.
 */
import type { ChannelCursor, ChannelStep } from '../../bridge/channels'
import { EMPTY_DIGEST, nextDigest } from '../../core/channels/batches'
import { openChannelProof } from '../../core/channels/channelProof'
import type { ProvedChannel } from '../../core/channels/channelProof'
import type { Batch, ChannelHead, ChannelReply, ChannelRequest } from '../../core/channels/schema'
import { equalBytes, fromHex, toHex } from '../../core/encoding/bytes'
import { fail, ok } from '../../core/result'
import type { Failure, Result } from '../../core/result'
import type { PeerId } from '../ports'
import { messagesOf } from './channelMessages'

/** The most peers that are asked in one step. */
const MAX_PEERS = 8
/** The most incomplete downloads. Beyond it the oldest is dropped, and starts again if its reader returns. */
const MAX_DOWNLOADS = 8

const START: ChannelCursor = { openedAt: 0, length: 0, digest: toHex(EMPTY_DIGEST), height: 0 }

const NO_PEER = fail('no-peer')
const NO_STATE = fail('not-yet')
const PRUNED = fail('channel-pruned')
const EXPIRED = fail('channel-expired')
const FORGED = fail('bad-reply', 'the messages do not lead to the channel’s digest')
/** When every peer has failed, the reader reports the last of these that has occurred. */
const FAILURES_BY_WEIGHT = [NO_PEER, NO_STATE, PRUNED, FORGED].map(({ code }) => code)

/** What a reader needs from its node. */
export interface ChannelSource {
  /** The newest final block that the node trusts. */
  final(): { height: number; stateRoot: Uint8Array }
  /** Whether it is worth asking for messages after the cursor. */
  mayHaveChanged(id: Uint8Array, cursor: ChannelCursor): boolean
  /** The nodes to ask, best first. */
  peers(): PeerId[]
  ask(peer: PeerId, request: ChannelRequest, take: (reply: Result<ChannelReply>) => void): void
  reportForgery(peer: PeerId, code: string): void
  /** Is shown each verified result. */
  onVerified?(id: Uint8Array, channel: ProvedChannel, batches: readonly Batch[]): void
}

/** The batches that one peer has sent towards a proved head. They are unverified until they reach it. */
interface Download {
  readonly peer: PeerId
  readonly height: number
  readonly head: ChannelHead
  readonly batches: Batch[]
  length: number
  digest: Uint8Array
}

interface Step {
  readonly id: Uint8Array
  readonly cursor: ChannelCursor
  readonly key: string
  readonly final: ReturnType<ChannelSource['final']>
}

type Done = (result: Result<ChannelStep>) => void

export class ChannelReader {
  /** By channel and cursor. */
  readonly #downloads = new Map<string, Download>()

  constructor(private readonly source: ChannelSource) {}

  /**
   * Fetches one page of the messages after the cursor. If the result has `progress`, call it again with
   * the same cursor.
   * @param after null to start at the first message
   */
  read(id: Uint8Array, after: ChannelCursor | null, done: Done): void {
    const cursor = after ?? START
    const step = { id, cursor, key: `${toHex(id)}/${cursor.digest}`, final: this.source.final() }
    const download = this.#downloads.get(step.key)
    const isKnown = step.final.height <= cursor.height || (after !== null && !this.source.mayHaveChanged(id, cursor))
    if (download === undefined && isKnown) return done(resultOf(step, {}))
    const peers = this.source.peers()
    const first = download !== undefined && peers.includes(download.peer) ? [download.peer] : []
    this.#ask(step, [...new Set([...first, ...peers])].slice(0, MAX_PEERS), NO_PEER, done)
  }

  #ask(step: Step, [peer, ...others]: readonly PeerId[], failure: Failure, done: Done): void {
    if (peer === undefined) return done(failure)
    const known = this.#downloads.get(step.key)
    // Two readers can have the same cursor, so each continues its own copy.
    const download = known?.peer === peer ? { ...known, batches: [...known.batches] } : null
    const request = {
      channel: step.id,
      height: (download ?? step.final).height,
      from: (download ?? step.cursor).length
    }
    this.source.ask(peer, request, reply => {
      // A download survives a lost connection, but no answer that fails to continue it.
      if (reply.ok && download !== null) this.#downloads.delete(step.key)
      const result = reply.ok ? this.#take(step, peer, download, reply.value) : reply
      if (result.ok || result === EXPIRED) return done(result)
      if (result === FORGED) this.source.reportForgery(peer, 'bad-channel')
      const isWeightier = FAILURES_BY_WEIGHT.indexOf(result.code) > FAILURES_BY_WEIGHT.indexOf(failure.code)
      this.#ask(step, others, isWeightier ? result : failure, done)
    })
  }

  #take(step: Step, peer: PeerId, download: Download | null, reply: ChannelReply): Result<ChannelStep> {
    if (download !== null) return this.#extend(step, download, reply.batches)
    const { id, cursor, final } = step
    const [proof] = reply.proof
    if (proof === undefined) return NO_STATE
    const proved = openChannelProof(proof, id, final.stateRoot)
    if (!proved.ok) return FORGED
    const { head } = proved.value
    if (cursor.length > 0 && (head?.openedAt !== cursor.openedAt || head.length < cursor.length)) return EXPIRED
    if (head !== null) {
      const start = { length: cursor.length, digest: fromHex(cursor.digest)! }
      return this.#extend(step, { peer, height: final.height, head, batches: [], ...start }, reply.batches)
    }
    this.source.onVerified?.(id, proved.value, [])
    return resultOf(step, { cursor: { ...START, height: final.height } })
  }

  #extend(step: Step, download: Download, batches: readonly Batch[]): Result<ChannelStep> {
    const { head, height } = download
    const { cursor } = step
    if (batches.length === 0 && download.length < head.length) return PRUNED
    for (const batch of batches) {
      // Empty batches would let a peer extend a download without limit.
      if (batch.posts.length === 0) return FORGED
      download.batches.push(batch)
      download.length += batch.posts.length
      download.digest = nextDigest(download.digest, batch)
    }
    if (download.length < head.length) {
      this.#downloads.set(step.key, download)
      if (this.#downloads.size > MAX_DOWNLOADS) this.#downloads.delete(this.#downloads.keys().next().value!)
      return resultOf(step, { progress: { done: download.length - cursor.length, total: head.length - cursor.length } })
    }
    if (!equalBytes(download.digest, head.digest)) return FORGED
    this.source.onVerified?.(step.id, { head }, download.batches)
    return resultOf(step, {
      messages: messagesOf(download.batches, cursor.length),
      cursor: { openedAt: head.openedAt, length: head.length, digest: toHex(head.digest), height },
      finalHeight: height
    })
  }
}

const resultOf = ({ cursor, final }: Step, changes: Partial<ChannelStep>): Result<ChannelStep> =>
  ok({ messages: [], cursor, progress: null, finalHeight: final.height, ...changes })
