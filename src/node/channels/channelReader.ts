/**
 * Reads channels from nodes that are not trusted. A proof against a final state gives the channel's
 * length and digest. The reader returns new messages only once their hash chain leads from its cursor
 * to that digest, so a peer can delay them but cannot omit, reorder or invent one.
 *
 * The validators decide what the digest covers, so the reader also asks for the senders' signatures.
 * It goes without them only if no peer supplies them, and its cursor then says so.
 */
import type { ChannelCursor, ChannelStep } from '#bridge/apps/channels'
import { EMPTY_DIGEST, nextDigest } from '#core/channels/batches'
import { openChannelProof } from '#core/channels/channelProof'
import type { Batch, ChannelHead, ChannelReply } from '#core/channels/schema'
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import { fail, ok } from '#core/result'
import type { Failure, Result } from '#core/result'
import type { PeerId } from '../ports'
import { messagesOf } from './channelMessages'
import type { ChannelSource } from './channelSource'
import { BAD_SIGNATURE, NO_SIGNATURES, PageFetcher } from './pageFetcher'

/** The most peers that are asked for the same messages before the reader reports a failure. */
const MAX_PEERS = 8
/** The most incomplete downloads. Beyond it the oldest is dropped, and starts again if its reader returns. */
const MAX_DOWNLOADS = 8

/** Equals the bridge's `START_CURSOR`, from which a node may import only types. */
const START: ChannelCursor = {
  openedAt: 0,
  length: 0,
  digest: toHex(EMPTY_DIGEST),
  height: 0,
  signaturesChecked: true,
  serverSigns: false
}

const NO_PEER = fail('no-peer')
const NO_STATE = fail('not-yet')
const PRUNED = fail('channel-pruned')
const EXPIRED = fail('channel-expired')
const FORGED = fail('bad-reply', 'the messages do not lead to the channel’s digest')
const DISPUTED = fail('bad-reply', 'a signature is invalid, but another peer may have the right one')
/** The failures after which the same peer is unlikely to do better, the most serious first. */
const LASTING_FAILURES = [BAD_SIGNATURE, FORGED, NO_SIGNATURES, PRUNED]

/** Whom to ask, and whether for the signatures too. */
interface Attempt {
  readonly peer: PeerId
  readonly isSigned: boolean
}

/** Each peer's latest failed attempt. */
type Failures = Map<PeerId, { isSigned: boolean; failure: Failure }>

/** The batches that one peer has sent towards a proved head. They are unverified until they reach it. */
interface Download extends Attempt {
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
  readonly peers: readonly PeerId[]
  readonly failures: Failures
}

type Done = (result: Result<ChannelStep>) => void

export class ChannelReader {
  /**
   * By channel and cursor. The failures stay with a download, or two peers that each send a good
   * first page could take turns for ever.
   */
  readonly #downloads = new Map<string, { download: Download; failures: Failures }>()
  readonly #pages: PageFetcher

  constructor(private readonly source: ChannelSource) {
    this.#pages = new PageFetcher(source)
  }

  /**
   * Fetches one page of the messages after the cursor. If the result has `progress`, call it again with
   * the same cursor.
   * @param after null to start at the first message
   */
  read(id: Uint8Array, after: ChannelCursor | null, done: Done): void {
    const { source } = this
    const cursor = after ?? START
    this.#pages.serverSigns ||= cursor.serverSigns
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
    this.#ask(step, canContinue ? unfinished.download : nextAttempt(step), done)
  }

  #isUpToDate({ id, cursor, final }: Step): boolean {
    if (final.height <= cursor.height) return true
    return cursor.height > 0 && !this.source.mayHaveChanged(id, cursor)
  }

  #ask(step: Step, attempt: Attempt | null, done: Done): void {
    const unfinished = this.#downloads.get(step.key)
    if (attempt === null) {
      unfinished?.failures.clear()
      return done(failureOf(step))
    }
    const { peer, isSigned } = attempt
    const known = unfinished?.download
    const isContinued = known?.peer === peer && known.isSigned === isSigned
    // Two readers can have the same cursor, so each continues its own copy.
    const download = isContinued ? { ...known, batches: [...known.batches] } : null
    const request = {
      channel: step.id,
      height: (download ?? step.final).height,
      from: (download ?? step.cursor).length
    }
    const take = (page: Result<ChannelReply>): void => {
      // A download survives a lost connection, but no answer that fails to continue it.
      if (page.ok && download !== null) this.#downloads.delete(step.key)
      const result = page.ok ? this.#take(step, attempt, download, page.value) : page
      if (result.ok || result === EXPIRED) return done(result)
      if (result === FORGED) this.source.reportForgery(peer, 'bad-channel')
      step.failures.set(peer, { isSigned, failure: result })
      this.#ask(step, nextAttempt(step), done)
    }
    if (isSigned) this.#pages.fetchSigned(peer, request, take)
    else this.#pages.fetchUnsigned(peer, request, take)
  }

  #take(step: Step, { peer, isSigned }: Attempt, download: Download | null, page: ChannelReply): Result<ChannelStep> {
    if (download !== null) return this.#extend(step, download, page.batches)
    const { id, cursor, final } = step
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
      return this.#extend(step, { peer, isSigned, height: final.height, head, ...start }, page.batches)
    }
    this.source.onVerified?.(id, proved.value, [])
    const { serverSigns } = this.#pages
    return resultOf(step, {
      cursor: { ...START, height: final.height, signaturesChecked: isSigned, serverSigns }
    })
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
      this.#downloads.set(step.key, { download, failures: step.failures })
      if (this.#downloads.size > MAX_DOWNLOADS) this.#downloads.delete(this.#downloads.keys().next().value!)
      return resultOf(step, { progress: { done: download.length - cursor.length, total: head.length - cursor.length } })
    }
    if (!equalBytes(download.digest, head.digest)) return FORGED
    this.#downloads.delete(step.key)
    this.source.onVerified?.(step.id, { head }, download.batches)
    return resultOf(step, {
      messages: messagesOf(download.batches, cursor.length),
      cursor: {
        openedAt: head.openedAt,
        length: head.length,
        digest: toHex(head.digest),
        height,
        signaturesChecked: areAllChecked(cursor, download),
        serverSigns: this.#pages.serverSigns
      },
      finalHeight: height
    })
  }
}

/** Asks every peer for signed messages, before it asks those that have refused for unsigned ones. */
function nextAttempt({ peers, failures }: Step): Attempt | null {
  const untried = peers.find(peer => !failures.has(peer))
  if (untried !== undefined && failures.size < MAX_PEERS) return { peer: untried, isSigned: true }
  for (const [peer, { isSigned, failure }] of failures)
    if (isSigned && failure.code === 'refused') return { peer, isSigned: false }
  return null
}

/**
 * Returns the most serious of the peers' failures. The digest does not cover signatures, so a bad one
 * may be the work of a single peer. It counts as a forgery only if no other peer could still answer.
 */
function failureOf({ peers, failures }: Step): Failure {
  const all = [...failures.values()].map(({ failure }) => failure)
  const worst = [...LASTING_FAILURES, NO_STATE].find(failure => all.includes(failure)) ?? NO_PEER
  const hasAskedAll = peers.every(peer => failures.has(peer))
  const isSettled = hasAskedAll && all.every(failure => LASTING_FAILURES.includes(failure))
  return worst === BAD_SIGNATURE && !isSettled ? DISPUTED : worst
}

function areAllChecked(before: ChannelCursor, { isSigned, batches }: Download): boolean {
  if (before.length === 0) return isSigned
  return before.signaturesChecked && (isSigned || batches.length === 0)
}

const resultOf = ({ cursor, final }: Step, changes: Partial<ChannelStep>): Result<ChannelStep> =>
  ok({ messages: [], cursor, progress: null, finalHeight: final.height, ...changes })
