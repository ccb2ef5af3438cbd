/**
 * Keeps the two values that every light node needs up to date: its own record and the room's
 * configuration. A node that follows a feed requests them only when they may have changed.
 */
import { equalBytes, fromUtf8 } from '#core/encoding/bytes'
import { configTag, isHinted } from '#core/light/headerUpdate'
import type { HeaderUpdate } from '#core/light/headerUpdate'
import { parsePath } from '#core/proofs/subject'
import type { Result } from '#core/result'
import type { AgentRecord, ChainConfig } from '#core/schema'
import type { PeerId } from '../ports.ts'
import type { Account } from './account.ts'
import type { LightContext } from './lightContext.ts'
import type { LookupQueue } from './lookupQueue.ts'
import type { LookupResult } from './messages.ts'
import type { TrustTracker } from './trustTracker.ts'

const CONFIG_PATH = ['blocks', 'config', 'active']
/** The number of blocks between two proofs of the configuration for a node that gets no hints. */
const CONFIG_BLOCKS = 8
/**
 * Hints are not proved, so a follower requests both values after this many blocks, plus up to as many
 * again. A thousand nodes then make five requests per block.
 */
const REFRESH_BLOCKS = 256
/** The same for a node whose feed is not the authority's. The reply shows whether their chains have diverged. */
const AUTHORITY_REFRESH_BLOCKS = 16
/** The blocks after which a newcomer asks for its record although no hint has named it. */
const REGISTRATION_BLOCKS = 8
/** The longest delay after failed requests, in block intervals. */
const MAX_RETRY_INTERVALS = 16

export class OwnState {
  readonly context: LightContext
  readonly trust: TrustTracker
  readonly lookups: LookupQueue
  readonly account: Account
  /** The latest proved configuration, or the genesis configuration before the first proof. */
  config: ChainConfig
  /** When a follower next requests its record. */
  dueAt = Infinity
  #isAsking = false
  #failures = 0
  /** The height of the state for which a peer has last answered. */
  #answeredAt = -1
  /** The height up to which hints have arrived, and the greatest at which a hint or a gap allows for a change. */
  #hintedUpTo = 0
  #mayHaveChangedAt = 0
  #askedAtHeight = 0
  /** The heights from which the next refresh and the next proof of the configuration are due. */
  #refreshHeight = Infinity
  #configHeight = 0

  constructor(context: LightContext, trust: TrustTracker, lookups: LookupQueue, account: Account) {
    this.context = context
    this.trust = trust
    this.lookups = lookups
    this.account = account
    this.config = context.genesis.config
  }

  get #height(): number {
    return this.trust.headerChain.head.height
  }

  noteHints({ header, since, touched, config }: HeaderUpdate): void {
    if (header.height > this.#hintedUpTo) {
      if (isHinted(touched, this.context.signer.publicKey)) this.#mayHaveChangedAt = header.height
      else if (since > this.#hintedUpTo) this.#mayHaveChangedAt = since
      this.#hintedUpTo = header.height
    }
    this.#configHeight = equalBytes(config, configTag(this.config)) ? Infinity : header.height
  }

  /** Makes a follower request its record within `ms`. */
  askWithin(now: number, ms: number): void {
    if (this.dueAt === Infinity) this.dueAt = now + this.context.jitter(ms)
  }

  /** Sends a follower's requests that are due. */
  refreshIfStale(now: number, intervalMs: number): void {
    if (this.#isAsking) return
    if (this.#isStale()) this.askWithin(now, this.account.known === null ? 0 : intervalMs >> 1)
    if (now < this.dueAt) return
    const peer = (this.trust.hasDiverged ? null : this.context.authority) ?? this.context.nextFullPeer()
    this.dueAt = peer === null ? now + intervalMs : Infinity
    if (peer !== null) this.ask(peer, now, intervalMs)
  }

  #isStale(): boolean {
    const height = this.#height
    const patience = this.account.known?.record == null ? REGISTRATION_BLOCKS : 1
    return (
      this.#answeredAt < (this.#hintedUpTo < height ? height : Math.min(this.#mayHaveChangedAt, height)) ||
      height >= this.#refreshHeight ||
      (height >= this.#configHeight && height > this.#askedAtHeight) ||
      (height >= this.#askedAtHeight + patience && this.account.waiting.length > 0)
    )
  }

  /** Requests the record, and the configuration if that is due. Each proof also carries the newest header. */
  ask(peer: PeerId, now: number, intervalMs: number): void {
    const { context, lookups } = this
    const height = this.#height
    const hasLostHints = !context.isFollowing && this.#configHeight === Infinity
    if (hasLostHints || height >= Math.min(this.#configHeight, this.#refreshHeight)) this.#askForConfig(peer, now)
    const hasOtherAuthority = context.authority !== null && (context.feeder ?? context.authority) !== context.authority
    const period = hasOtherAuthority ? AUTHORITY_REFRESH_BLOCKS : REFRESH_BLOCKS
    if (height >= this.#refreshHeight || this.#refreshHeight === Infinity || hasOtherAuthority)
      this.#refreshHeight = height + period + context.jitter(period)
    this.#askedAtHeight = height
    this.#isAsking = true
    const done = (found: Result<LookupResult>): void => {
      this.#isAsking = false
      if (found.ok) this.account.position ??= parsePath(fromUtf8(found.value.proof.claim[0]!.path)!)!.at(-1) as number
      if (found.ok) this.account.note(found.value.value as AgentRecord, found.value.height)
      else if (found.code === 'unknown-agent') this.account.noteUnregistered()
      else return this.#retryLater(intervalMs)
      this.#failures = 0
      this.#answeredAt = Math.max(this.#answeredAt, found.ok ? found.value.height : height)
    }
    lookups.start({ subject: { kind: 'agent', key: context.signer.publicKey }, done }, now, peer)
  }

  #retryLater(intervalMs: number): void {
    const delay = intervalMs * Math.min(MAX_RETRY_INTERVALS, 1 << Math.min(this.#failures++, MAX_RETRY_INTERVALS))
    this.dueAt = this.context.now + delay + this.context.jitter(delay)
  }

  #askForConfig(peer: PeerId, now: number): void {
    this.#configHeight = this.context.isFollowing ? Infinity : this.#height + CONFIG_BLOCKS
    const done = (found: Result<LookupResult>): void => {
      if (found.ok) this.config = found.value.value as ChainConfig
    }
    this.lookups.start({ subject: { kind: 'state', path: CONFIG_PATH }, done }, now, peer)
  }
}
