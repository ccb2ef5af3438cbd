/**
 * Detects that the room has continued without this node, so that the user can be warned. No
 * consensus rule depends on the result.
 *
 * The monitor compares this node's final chain with those of the room's authority and other peers.
 * A node that was partitioned, or that starts from an old database, may have finalised blocks that
 * conflict with the authority's recovery checkpoint (see "When people leave" in docs/internals/protocol.md).
 * The monitor also detects that the room has adopted rules that this version does not support.
 */
import { toHex } from '#core/encoding/bytes'
import { needsNewerRules } from '#core/chain/newerRules'
import { MAX_RANGE_BLOCKS } from '#core/limits'
import { ROLE_FULL } from '#core/schema'
import type { Header } from '#core/schema'
import { blockHash } from '#core/crypto/signing'
import { isAuthority } from '#core/transactions/rule'
import { RULES_VERSION } from '#core/state/version'
import { encodeMessage, PROTOCOL_MAJOR } from '#core/encoding/wire'
import type { Message } from '#core/encoding/wire'
import type { Status } from '#shared/views/status'
import type { RequestName } from '../../base/messages.ts'
import type { NodeCore } from '../../full/nodeCore.ts'
import type { NodeStore, PeerId } from '../../ports.ts'
import {
  CONFLICT_WITH_AUTHORITY,
  CONFLICT_WITH_PEER,
  CONFLICTING_CERTIFICATES,
  historiesCanConflict
} from '../../network/historyConflicts.ts'
import { NEWER_RULES } from '../../views/upgradeRequest.ts'
import { finalBlockAt } from './serveRange.ts'

/** The interval between comparisons with the authority's chain while it stays connected. */
const AUTHORITY_CHECK_MS = 15_000
/** The interval while the authority is behind this node. After a restore, its next block may conflict. */
const LAGGING_AUTHORITY_CHECK_MS = 2000
/** A follower compares chains only after this long without a final block, because a server has hundreds. */
const FOLLOWER_CHECK_MS = 60_000
/** The interval between comparisons with other peers, which are checked in turn. */
const SURVEY_MS = 3000
/** The minimum time before the same peer is compared again. */
const RESURVEY_MS = 30_000

export const DIVERGENCE_WARNINGS = {
  chain: CONFLICT_WITH_AUTHORITY,
  fork: CONFLICTING_CERTIFICATES,
  peer: CONFLICT_WITH_PEER,
  rules: NEWER_RULES
}

type Finding = 'chain' | 'fork' | 'rules'
type Ask = (to: PeerId, name: RequestName, bytes: Uint8Array) => Promise<{ ok: true; value: Message } | { ok: false }>

export class DivergenceMonitor {
  readonly core: NodeCore
  readonly store: Pick<NodeStore, 'range' | 'certificate'>
  readonly ask: Ask
  /**
   * Called once when this node's chain or rules are found to differ from the room's. It is also
   * called with 'peer' when the first peer with a conflicting history appears.
   */
  readonly onFound: (found: Finding | 'peer') => void
  finding: Finding | null = null
  /** A block that this node has proved final as a light node, until its chain is known to contain it. */
  #expected: { height: number; hash: string; timestamp: number } | null = null
  /** The authority's peer id at the last check. */
  #authorityPeer: PeerId | null = null
  #authorityCheckedAt = 0
  /** The result of the last comparison with each connected peer. */
  #surveyed = new Map<PeerId, { at: number; conflicts: boolean }>()
  #surveyAt = 0
  /** A follower's final height, and when it reached that height or last compared chains. */
  #progress = { height: 0, at: 0 }
  /**
   * Whether a peer with a conflicting history has already been reported. It is reset once no such
   * peer is connected.
   */
  #isReported = false

  constructor(
    core: NodeCore,
    store: Pick<NodeStore, 'range' | 'certificate'>,
    ask: Ask,
    onFound: (found: Finding | 'peer') => void
  ) {
    this.core = core
    this.store = store
    this.ask = ask
    this.onFound = onFound
  }

  get divergence(): Status['divergence'] {
    return this.finding === 'fork' ? 'chain' : this.finding
  }

  /** A light node that becomes a full one fetches the chain afresh, which may no longer be the one that it has seen. */
  expectFinal(header: Header): void {
    const { height, timestamp } = header
    if (height > this.core.tree.final.height)
      this.#expected = { height, timestamp, hash: toHex(blockHash(this.core.networkId, header)) }
  }

  /** The number of connected peers whose final history conflicts with this node's. */
  get conflictingPeers(): number {
    return this.core.peers
      .all()
      .filter(({ peer, conflicts }) => conflicts || this.#surveyed.get(peer)?.conflicts === true).length
  }

  /** Runs any comparisons that are due. It is cheap enough to call frequently. */
  follow(now: number): void {
    const { core } = this
    // The room may have finalised other blocks, without the change that this node could not follow.
    if (this.finding === 'rules' && !hasNewerRules(core)) this.finding = null
    if (this.finding !== null) return
    // The clock may have been set back since these checks were scheduled.
    this.#authorityCheckedAt = Math.min(this.#authorityCheckedAt, now)
    this.#surveyAt = Math.min(this.#surveyAt, now + SURVEY_MS)
    if (hasNewerRules(core)) return this.#report('rules')
    if (core.rounds.hasSeenFork) return this.#report('fork')
    if (this.#hasMissedExpected()) return this.#report('chain')
    const { authority } = core.genesis
    const peer = isAuthority(core.genesis, core.publicKey) ? null : core.peers.linkTo(toHex(authority))
    if (peer !== null && core.peers.conflictsWith(peer)) return this.#report('chain')
    const isLagging = peer !== null && core.peers.lags(peer)
    if (core.isFollowing && !isLagging && this.#expected === null && !this.#isFollowerDue(now)) return
    if (historiesCanConflict(core.genesis)) this.#survey(now, peer)
    const dueAt = this.#authorityCheckedAt + (isLagging ? LAGGING_AUTHORITY_CHECK_MS : AUTHORITY_CHECK_MS)
    if (peer === null || (peer === this.#authorityPeer && now < dueAt)) {
      if (peer === null) this.#authorityPeer = null
      return
    }
    this.#authorityPeer = peer
    this.#authorityCheckedAt = now
    void this.#checkAuthority(peer)
  }

  /** Whether this node's own chain shows that the expected block is lost. After state sync, only a peer can tell. */
  #hasMissedExpected(): boolean {
    const expected = this.#expected
    if (expected === null) return false
    const final = this.core.tree.final
    // Timestamps never fall along a chain (R10).
    if (final.height < expected.height) return final.header.timestamp > expected.timestamp
    const own = this.#recentFinalAt(expected.height)
    if (own === expected.hash) this.#expected = null
    return own !== null && own !== expected.hash
  }

  /** A block from a server that extends this node's chain shows that their histories agree. */
  #isFollowerDue(now: number): boolean {
    const { height } = this.core.tree.final
    const hasGrown = height !== this.#progress.height
    if (!hasGrown && Math.abs(now - this.#progress.at) < FOLLOWER_CHECK_MS) return false
    this.#progress = { height, at: now }
    return !hasGrown
  }

  /**
   * Compares chains with the full peer that was checked least recently, excluding the authority.
   */
  #survey(now: number, authority: PeerId | null): void {
    if (now < this.#surveyAt) return
    this.#surveyAt = now + SURVEY_MS
    const hasConflict = this.conflictingPeers > 0
    if (hasConflict && !this.#isReported) this.onFound('peer')
    this.#isReported = hasConflict
    const peers = this.core.peers
      .all()
      .filter(({ peer, light, publicKey }) => !light && publicKey !== null && peer !== authority)
    this.#surveyed = new Map(
      peers.map(({ peer }) => [peer, this.#surveyed.get(peer) ?? { at: now - RESURVEY_MS, conflicts: false }])
    )
    const [next] = [...this.#surveyed]
      .filter(([, { at }]) => Math.abs(now - at) >= RESURVEY_MS)
      .sort(([, a], [, b]) => a.at - b.at)
    if (next === undefined) return
    const [peer, last] = next
    last.at = now
    this.#contradicts(peer).then(
      conflicts => void (last.conflicts = conflicts),
      () => undefined
    )
  }

  /**
   * Reports divergence immediately, because the authority's recovery checkpoint names a block that
   * this node cannot finalise.
   */
  noteCheckpointRejected(): void {
    if (this.finding === null) this.#report('chain')
  }

  async #checkAuthority(peer: PeerId): Promise<void> {
    const conflicts = await Promise.all([this.#lacksExpected(peer), this.#contradicts(peer)]).catch(() => [false])
    if (conflicts.includes(true) && this.finding === null) this.#report('chain')
  }

  async #lacksExpected(peer: PeerId): Promise<boolean> {
    const expected = this.#expected
    if (expected === null || this.core.tree.final.height < expected.height) return false
    const differs = await this.#hasOtherBlock(peer, expected)
    if (differs === false) this.#expected = null
    return differs === true
  }

  #report(finding: Finding): void {
    this.finding = finding
    this.onFound(finding)
  }

  /**
   * Returns whether a peer has finalised a different block at a height that is also final on this
   * node.
   */
  async #contradicts(peer: PeerId): Promise<boolean> {
    const { networkId, publicKey, tree } = this.core
    const { height, hash, hashBytes } = tree.final
    const hello = {
      protocolMajor: PROTOCOL_MAJOR,
      role: ROLE_FULL,
      networkId,
      publicKey,
      height,
      finalHeight: height,
      finalHash: hashBytes
    }
    const reply = await this.ask(peer, 'helloRequest', encodeMessage('helloRequest', hello))
    if (!reply.ok || reply.value.kind !== 'helloReply' || reply.value.value.finalHeight === 0) return false
    const theirHello = reply.value.value
    if (theirHello.finalHeight <= height) {
      const own = await this.#finalAt(theirHello.finalHeight)
      return own !== null && own !== toHex(theirHello.finalHash)
    }
    return (await this.#hasOtherBlock(peer, { height, hash })) === true
  }

  /** @returns null if the peer shows no block */
  async #hasOtherBlock(peer: PeerId, { height, hash }: { height: number; hash: string }): Promise<boolean | null> {
    // Request the single block first, which works if it has its own certificate. Otherwise request
    // a range that reaches the next certificate.
    for (const count of [1, MAX_RANGE_BLOCKS]) {
      const range = await this.ask(peer, 'rangeRequest', encodeMessage('rangeRequest', { from: height, count }))
      const first = range.ok && range.value.kind === 'rangeReply' ? range.value.value.blocks[0] : undefined
      if (first !== undefined)
        return first.header.height === height && toHex(blockHash(this.core.networkId, first.header)) !== hash
    }
    return null
  }

  #recentFinalAt(height: number): string | null {
    const { final } = this.core.tree
    const record = final.state!.blockRecord(height)
    return height === final.height ? final.hash : record && toHex(record.hash)
  }

  async #finalAt(height: number): Promise<string | null> {
    const recent = this.#recentFinalAt(height)
    if (recent !== null) return recent
    const block = await finalBlockAt(this.store, height)
    return block === null ? null : toHex(blockHash(this.core.networkId, block.header))
  }
}

/**
 * Returns whether the room has adopted newer rules, or a family or mode that this release lacks. A
 * block makes the change, and every later state records it.
 */
function hasNewerRules({ tree, isRoomNewer }: NodeCore): boolean {
  const { final } = tree
  if (isRoomNewer || final.state!.rulesVersion > RULES_VERSION) return true
  return [1, 2].some(above => tree.at(final.height + above).some(({ invalid }) => needsNewerRules(invalid)))
}
