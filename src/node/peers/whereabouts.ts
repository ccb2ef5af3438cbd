/**
 * Whether the room has gone on without this node. Its final chain is held against that of the room's authority: whoever was cut off, or comes with an old disk, may hold other blocks for final than the
 * authority has anchored (docs/PROTOCOL.md, "Without a quorum"). Or the room has taken rules that this program does not know. People are told of it; no rule reads it.
 */
import { toHex } from '../../core/bytes'
import { MAX_RANGE_BLOCKS } from '../../core/limits'
import { ROLE_FULL } from '../../core/schema'
import { blockHash } from '../../core/signing'
import { isAuthority } from '../../core/state/rule'
import { RULES_VERSION } from '../../core/state/version'
import { encodeMessage, PROTOCOL_MAJOR } from '../../core/wire'
import type { Message } from '../../core/wire'
import type { Status } from '../../bridge/views'
import type { RequestName } from '../messages'
import type { NodeCore } from '../nodeCore'
import type { NodeStore, PeerId } from '../ports'
import { historiesCanConflict } from './conflicts'
import { finalBlockAt } from './serveRange'

/** Between two looks at the authority's chain while it stays linked, ms. */
const LOOK_MS = 15_000
/** Between two comparisons with other peers, which take turns, ms. */
const SURVEY_MS = 3000
/** A peer is compared again after this long, ms. */
const RESURVEY_MS = 30_000

type Ask = (to: PeerId, name: RequestName, bytes: Uint8Array) => Promise<{ ok: true; value: Message } | { ok: false }>

export class Whereabouts {
  parted: Status['parted'] = null
  /** The authority's node, as it was linked at the last look. */
  #seen: PeerId | null = null
  #lookAt = 0
  /** The last comparison with each linked peer. */
  #surveyed = new Map<PeerId, { at: number; conflicts: boolean }>()
  #surveyAt = 0
  /** `peer` was reported, and conflicting peers have been linked ever since. */
  #isReported = false

  constructor(
    readonly core: NodeCore,
    readonly store: Pick<NodeStore, 'range' | 'certificate'>,
    readonly ask: Ask,
    /** Called once for `parted`, and with `peer` when the first conflicting peer appears. */
    readonly onFound: (found: 'chain' | 'rules' | 'peer') => void
  ) {}

  /** Linked peers that report a final history that conflicts with this node's. */
  get conflictingPeers(): number {
    return this.core.peers.all().filter(({ peer, conflicts }) => conflicts || this.#surveyed.get(peer)?.conflicts === true).length
  }

  /** Cheap: it may be called all the time. */
  follow(now: number): void {
    const { core } = this
    if (this.parted !== null) return
    if (hasNewerRules(core)) return this.#find('rules')
    const { authority } = core.genesis
    const peer = isAuthority(core.genesis, core.publicKey) ? null : core.peers.linkTo(toHex(authority))
    if (peer !== null && core.peers.conflictsWith(peer)) return this.#find('chain')
    if (historiesCanConflict(core.genesis)) this.#survey(now, peer)
    if (peer === null || (peer === this.#seen && now < this.#lookAt)) {
      if (peer === null) this.#seen = null
      return
    }
    this.#seen = peer
    this.#lookAt = now + LOOK_MS
    void this.#look(peer)
  }

  /** Compares the full peer that has waited longest, other than the authority. */
  #survey(now: number, authority: PeerId | null): void {
    if (now < this.#surveyAt) return
    this.#surveyAt = now + SURVEY_MS
    const hasConflict = this.conflictingPeers > 0
    if (hasConflict && !this.#isReported) this.onFound('peer')
    this.#isReported = hasConflict
    const peers = this.core.peers.all().filter(({ peer, light, publicKey }) => !light && publicKey !== null && peer !== authority)
    this.#surveyed = new Map(peers.map(({ peer }) => [peer, this.#surveyed.get(peer) ?? { at: now - RESURVEY_MS, conflicts: false }]))
    const [next] = [...this.#surveyed].filter(([, { at }]) => at <= now - RESURVEY_MS).sort(([, a], [, b]) => a.at - b.at)
    if (next === undefined) return
    const [peer, last] = next
    last.at = now
    this.#contradicts(peer).then(
      conflicts => void (last.conflicts = conflicts),
      () => undefined
    )
  }

  /** The authority has anchored a block that cannot be final here: it needs no second look. */
  refused(): void {
    if (this.parted === null) this.#find('chain')
  }

  async #look(peer: PeerId): Promise<void> {
    if ((await this.#contradicts(peer).catch(() => false)) && this.parted === null) this.#find('chain')
  }

  #find(parted: 'chain' | 'rules'): void {
    this.parted = parted
    this.onFound(parted)
  }

  /** Does this peer hold another block for final at a height where there is a final one here? */
  async #contradicts(peer: PeerId): Promise<boolean> {
    const { networkId, publicKey, tree } = this.core
    const { height, hash, hashBytes } = tree.final
    const hello = { protocolMajor: PROTOCOL_MAJOR, role: ROLE_FULL, networkId, publicKey, height, finalHeight: height, finalHash: hashBytes }
    const reply = await this.ask(peer, 'helloRequest', encodeMessage('helloRequest', hello))
    if (!reply.ok || reply.value.kind !== 'helloReply' || reply.value.value.finalHeight === 0) return false
    const there = reply.value.value
    if (there.finalHeight <= height) {
      const own = there.finalHeight === height ? hash : await this.#finalAt(there.finalHeight)
      return own !== null && own !== toHex(there.finalHash)
    }
    // Alone if it has a certificate of its own, else with those up to the next that has one.
    for (const count of [1, MAX_RANGE_BLOCKS]) {
      const range = await this.ask(peer, 'rangeRequest', encodeMessage('rangeRequest', { from: height, count }))
      const first = range.ok && range.value.kind === 'rangeReply' ? range.value.value.blocks[0] : undefined
      if (first !== undefined) return first.header.height === height && toHex(blockHash(networkId, first.header)) !== hash
    }
    return false
  }

  async #finalAt(height: number): Promise<string | null> {
    const record = this.core.tree.final.state!.blockRecord(height)
    if (record !== null) return toHex(record.hash)
    const block = await finalBlockAt(this.store, height)
    return block === null ? null : toHex(blockHash(this.core.networkId, block.header))
  }
}

/** The authority lets the room take its next rules by a block, and every state after that names them. */
function hasNewerRules({ tree }: NodeCore): boolean {
  const { final } = tree
  if (final.state!.rulesVersion > RULES_VERSION) return true
  return [1, 2].some(above => tree.at(final.height + above).some(({ invalid }) => invalid?.code === 'transaction-newer-rules'))
}
