/**
 * Reads channels from nodes that are not trusted. A proof against a final state gives the channel's
 * length and digest. The reader returns new messages only once their hash chain leads from its cursor
 * to that digest, so a peer can delay them but cannot omit, reorder or invent one.
 *
 * The validators decide what the digest covers, so every message must also have its sender's signature.
 */
import type { ChannelCursor, ChannelStep } from '#shared/apps/channels'
import { EMPTY_DIGEST, nextDigest } from '#core/channels/batches'
import { openChannelProof } from '#core/channels/channelProof'
import { channelId } from '#core/channels/schema'
import type { ChannelHead, SignedChannelReply } from '#core/channels/schema'
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import { fail, ok } from '#core/result'
import type { Failure, Result } from '#core/result'
import { mayHaveReplaced } from '#core/state/channels'
import { isBadSignature } from '../network/ingress.ts'
import type { PeerId } from '../ports.ts'
import { messagesOf, withIds } from './channelMessages.ts'
import type { IdentifiedBatch } from './channelMessages.ts'
import type { ChannelSource } from './channelSource.ts'

/** The most peers that are asked for the same messages before the reader reports a failure. */
const MAX_PEERS = 8
/** The most incomplete downloads. Beyond it the oldest is dropped, and starts again if its reader returns. */
const MAX_DOWNLOADS = 8

/** Equals the bridge's `START_CURSOR`, from which a node may import only types. */
const START: ChannelCursor = {
  openedAt: 0,
  length: 0,
  digest: toHex(EMPTY_DIGEST),
  height: 0
}

const NO_PEER = fail('no-peer')
const NO_STATE = fail('not-yet')
const PRUNED = fail('channel-pruned')
const EXPIRED = fail('channel-expired')
/** The state lacks the channel, but has so many others that one may have replaced it. */
const UNUSED_OR_REPLACED = fail('not-yet')
const BAD_SIGNATURE = fail('bad-signature')
/** A busy peer refuses in the same way as one that has no signatures to give. */
const NO_SIGNATURES = fail('signatures-unavailable')
const FORGED = fail('bad-reply', 'the messages do not lead to the channel’s digest')
const DISPUTED = fail('bad-reply', 'a signature is invalid, but another peer may have the right one')
/** The failures after which the same peer is unlikely to do better, the most serious first. */
const LASTING_FAILURES = [BAD_SIGNATURE, FORGED, PRUNED]

/** Each peer's latest failed attempt. */
type Failures = Map<PeerId, Failure>

/** The batches that one peer has sent towards a proved head. They are unverified until they reach it. */
interface Download {
  readonly peer: PeerId
  readonly height: number
  readonly head: ChannelHead
  readonly batches: IdentifiedBatch[]
  length: number
  digest: Uint8Array
}

interface Step {
  readonly id: Uint8Array
  readonly cursor: ChannelCursor
  readonly key: string
  readonly final: ReturnType<ChannelSource['final']>
  readonly peers: readonly PeerId[]
  readonly failures: Failures
}

type Done = (result: Result<ChannelStep>) => void

export class ChannelReader {
  private readonly source: ChannelSource
  /**
   * By channel and cursor. The failures stay with a download, or two peers that each send a good
   * first page could take turns for ever.
   */
  readonly #downloads = new Map<string, { download: Download; failures: Failures }>()

  constructor(source: ChannelSource) {
    this.source = source
  }

  /**
   * Fetches one page of the messages after the cursor. If the result has `progress`, call it again with
   * the same cursor.
   * @param after null to start at the first message
   */
  read(id: Uint8Array, after: ChannelCursor | null, done: Done): void {
    const { source } = this
    const cursor = after ?? START
    const key = `${toHex(id)}/${cursor.digest}`
    const unfinished = this.#downloads.get(key)
    const step = {
      id,
      cursor,
      key,
      final: source.final(),
      peers: source.peers(),
      failures: new Map(unfinished?.failures)
    }
    if (unfinished === undefined && this.#isUpToDate(step)) return done(resultOf(step, {}))
    const canContinue = unfinished !== undefined && step.peers.includes(unfinished.download.peer)
    this.#ask(step, canContinue ? unfinished.download.peer : nextPeer(step), done)
  }

  #isUpToDate({ id, cursor, final }: Step): boolean {
    if (final.height <= cursor.height) return true
    return cursor.height > 0 && !this.source.mayHaveChanged(id, cursor)
  }

  #ask(step: Step, peer: PeerId | undefined, done: Done): void {
    const unfinished = this.#downloads.get(step.key)
    if (peer === undefined) {
      unfinished?.failures.clear()
      return done(failureOf(step))
    }
    const known = unfinished?.download
    const isContinued = known?.peer === peer
    // Two readers can have the same cursor, so each continues its own copy.
    const download = isContinued ? { ...known, batches: [...known.batches] } : null
    const request = {
      channel: step.id,
      height: (download ?? step.final).height,
      from: (download ?? step.cursor).length
    }
    this.source.ask(peer, request, page => {
      // A download survives a lost connection, but no answer that fails to continue it.
      if (page.ok && download !== null) this.#downloads.delete(step.key)
      const result = page.ok ? this.#take(step, peer, download, page.value) : nameFailure(page)
      if (result === UNUSED_OR_REPLACED) return this.#checkUnused(step, this.source.trustedPeers(), done)
      if (result.ok || result === EXPIRED) return done(result)
      if (result === FORGED) this.source.reportForgery(peer, 'bad-channel')
      step.failures.set(peer, result)
      this.#ask(step, nextPeer(step), done)
    })
  }

  /** Ingress has verified each signature for this room, and for the channel that its batch names. */
  #take(step: Step, peer: PeerId, download: Download | null, page: SignedChannelReply): Result<ChannelStep> {
    const { id, cursor, final } = step
    if (!page.batches.every(({ channel }) => equalBytes(channelId(channel), id))) {
      this.source.reportForgery(peer, 'bad-channel')
      return BAD_SIGNATURE
    }
    const batches = page.batches.map(withIds)
    if (download !== null) return this.#extend(step, download, batches)
    const [proof] = page.proof
    if (proof === undefined) return NO_STATE
    const proved = openChannelProof(proof, id, final.stateRoot)
    if (!proved.ok) return FORGED
    const { head } = proved.value
    // An expired channel is missing, or has been opened again under the same name.
    const continuesCursor = head?.openedAt === cursor.openedAt && head.length >= cursor.length
    if (cursor.length > 0 && !continuesCursor) return EXPIRED
    if (head !== null) {
      const start = { batches: [], length: cursor.length, digest: fromHex(cursor.digest)! }
      return this.#extend(step, { peer, height: final.height, head, ...start }, batches)
    }
    this.source.onVerified?.(id, proved.value, [])
    const isFirstStep = cursor.height === 0
    return isFirstStep && mayHaveReplaced(proved.value.others) ? UNUSED_OR_REPLACED : emptyResult(step)
  }

  /**
   * Only the blocks tell a replaced channel from an unused one. Any peer could sign a message for
   * an unused channel and so keep its readers out, which is why the others are not asked.
   */
  #checkUnused(step: Step, [peer, ...others]: readonly PeerId[], done: Done): void {
    if (peer === undefined) return done(emptyResult(step))
    const { id, final } = step
    this.source.ask(peer, { channel: id, height: final.height, from: 0 }, page => {
      if (!page.ok) return done(NO_PEER)
      if (page.value.batches.length > 0) return done(EXPIRED)
      this.#checkUnused(step, others, done)
    })
  }

  #extend(step: Step, download: Download, batches: readonly IdentifiedBatch[]): Result<ChannelStep> {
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
      this.#downloads.set(step.key, { download, failures: step.failures })
      if (this.#downloads.size > MAX_DOWNLOADS) this.#downloads.delete(this.#downloads.keys().next().value!)
      return resultOf(step, { progress: { done: download.length - cursor.length, total: head.length - cursor.length } })
    }
    if (!equalBytes(download.digest, head.digest)) return FORGED
    this.#downloads.delete(step.key)
    this.source.onVerified?.(step.id, { head }, download.batches)
    return resultOf(step, {
      messages: messagesOf(download.batches, cursor.length),
      cursor: { openedAt: head.openedAt, length: head.length, digest: toHex(head.digest), height },
      finalHeight: height
    })
  }
}

const nextPeer = ({ peers, failures }: Step): PeerId | undefined =>
  failures.size < MAX_PEERS ? peers.find(peer => !failures.has(peer)) : undefined

function nameFailure(failure: Failure): Failure {
  if (isBadSignature(failure)) return BAD_SIGNATURE
  return failure.code === 'refused' ? NO_SIGNATURES : failure
}

/**
 * Returns the most serious of the peers' failures. The digest does not cover signatures, so a bad one
 * may be the work of a single peer. It counts as a forgery only if no other peer could still answer.
 */
function failureOf({ peers, failures }: Step): Failure {
  const all = [...failures.values()]
  const worst = [...LASTING_FAILURES, NO_STATE, NO_SIGNATURES].find(failure => all.includes(failure)) ?? NO_PEER
  const hasAskedAll = peers.every(peer => failures.has(peer))
  const isSettled = hasAskedAll && all.every(failure => LASTING_FAILURES.includes(failure))
  return worst === BAD_SIGNATURE && !isSettled ? DISPUTED : worst
}

const resultOf = ({ cursor, final }: Step, changes: Partial<ChannelStep>): Result<ChannelStep> =>
  ok({ messages: [], cursor, progress: null, finalHeight: final.height, ...changes })

const emptyResult = (step: Step): Result<ChannelStep> =>
  resultOf(step, { cursor: { ...START, height: step.final.height } })
