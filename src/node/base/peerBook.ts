/**
 * Tracks the heights that each connected peer has reported and how reliably the peer answers
 * requests. This data only guides which peer to ask, and is never treated as proof.
 */
import { cachedHex } from '#core/encoding/bytes'
import { MAX_KNOWN_PEERS } from '#core/limits'
import { ROLE_LIGHT } from '#core/schema'
import type { Hello, Presence } from '#core/schema'
import type { PeerId } from '../ports.ts'

export interface PeerState {
  peer: PeerId
  /** The peer's public key in hex, or null until it has sent a hello. */
  publicKey: string | null
  /** The same key as bytes. */
  key: Uint8Array | null
  /** The next peer that claims the same public key, forming a linked list. */
  nextWithSameKey: PeerState | null
  /**
   * Whether the peer is a light node. Light nodes store no blocks, so they get no requests and
   * their heights are ignored.
   */
  light: boolean
  height: number
  finalHeight: number
  /**
   * How far the peer was behind when it last reported: its final height minus this node's at that
   * time, or 0 if it was not behind. Storing the difference stops this node's later progress from
   * making the peer appear to fall behind.
   */
  lead: number
  /** The number of consecutive failed requests. */
  failures: number
  /**
   * How many more times this peer is passed over when a peer is chosen for a request. The number
   * doubles with each consecutive failure, so a dead peer costs little and a recovered peer is
   * eventually retried.
   */
  skip: number
  /** How many times in a row the peer claimed to be ahead but supplied no blocks. */
  emptyClaims: number
  /**
   * Whether the peer has shown a final block that conflicts with this node's. If so, its heights
   * are ignored.
   */
  conflicts: boolean
}

/** All light nodes of the room that are not in the peer book. */
export interface LightList {
  /** Their public keys in hex. */
  readonly keys: readonly string[]
  /** The final height at which the list was made, or Infinity if it is always up to date. */
  readonly height: number
}

/**
 * A peer's reported heights are ignored after this many failed requests in a row, or after it has
 * claimed this many times in a row to be ahead without supplying blocks. They count again once the
 * peer answers properly.
 */
const DISTRUST_AFTER = 3
/** A lag of this many final blocks cannot be explained by ordinary network delay. */
const FAR_BEHIND_BLOCKS = 64
/** A healthy peer may be this many final blocks behind, because each node finalises at its own moment. */
const USUAL_LAG_BLOCKS = 2
/** The maximum number of times in a row that a failing peer is passed over for a request. */
const MAX_SKIPPED_TURNS = 16

export class PeerBook {
  /** The peers that are known to run on this machine. */
  local: readonly PeerId[] = []
  /** A server's own light followers, or those that this node's servers have listed. Null if they are unknown. */
  lightList: LightList | null = null
  readonly #peers = new Map<PeerId, PeerState>()
  /** The first peer for each public key. Several peers can claim the same key. */
  readonly #byKey = new Map<string, PeerState>()
  #turn = 0
  /**
   * An upper bound on the final heights that peers claim. The node checks whether it is behind
   * after most inputs, and this value usually answers that without a scan.
   */
  #maxFinalHeight = 0
  #unidentifiedCount = 0

  /**
   * Replaces the set of connected peers.
   * @returns the newly connected peers
   */
  replaceLinks(peers: readonly PeerId[]): PeerId[] {
    const present = new Set(peers.slice(0, MAX_KNOWN_PEERS))
    for (const [peer, note] of this.#peers) {
      if (present.has(peer)) continue
      this.#forgetKey(note)
      this.#peers.delete(peer)
    }
    const fresh = [...present].filter(peer => !this.#peers.has(peer))
    for (const peer of fresh)
      this.#peers.set(peer, {
        peer,
        publicKey: null,
        key: null,
        nextWithSameKey: null,
        light: false,
        height: 0,
        finalHeight: 0,
        lead: 0,
        failures: 0,
        skip: 0,
        emptyClaims: 0,
        conflicts: false
      })
    this.#unidentifiedCount = this.all().filter(note => note.publicKey === null).length
    this.#maxFinalHeight = Math.max(0, ...this.all().map(note => note.finalHeight))
    return fresh
  }

  get size(): number {
    return this.#peers.size
  }

  /** Whether any peer has yet to send a hello. */
  get hasUnidentifiedPeers(): boolean {
    return this.#unidentifiedCount > 0
  }

  has(peer: PeerId): boolean {
    return this.#peers.has(peer)
  }

  all(): PeerState[] {
    return [...this.#peers.values()]
  }

  /** @param ownFinal this node's current final height */
  noteHello(peer: PeerId, hello: Hello, ownFinal: number): void {
    const note = this.#peers.get(peer)
    if (note === undefined) return
    const publicKey = cachedHex(hello.publicKey)
    if (note.publicKey === null) this.#unidentifiedCount--
    if (note.publicKey !== publicKey) {
      this.#forgetKey(note)
      note.publicKey = publicKey
      note.key = hello.publicKey
      let last = this.#byKey.get(publicKey)
      while (last?.nextWithSameKey) last = last.nextWithSameKey
      if (last === undefined) this.#byKey.set(publicKey, note)
      else last.nextWithSameKey = note
    }
    note.light = hello.role === ROLE_LIGHT
    this.#noteHeights(note, hello, ownFinal)
  }

  /** @param ownFinal this node's current final height */
  notePresence(presence: Presence, ownFinal: number): void {
    for (let note = this.#byKey.get(cachedHex(presence.sender)) ?? null; note !== null; note = note.nextWithSameKey)
      this.#noteHeights(note, presence, ownFinal)
  }

  /**
   * Records the height of a block in a server's feed, whose messages may be older than its hello. It
   * counts only after that hello, without which the node would not consider state sync.
   */
  noteFinalHeight(peer: PeerId, finalHeight: number, ownFinal: number): void {
    const note = this.#peers.get(peer)
    if (note?.publicKey != null && finalHeight > note.finalHeight)
      this.#noteHeights(note, { height: finalHeight, finalHeight }, ownFinal)
  }

  #noteHeights(
    note: PeerState,
    { height, finalHeight }: Pick<Hello, 'height' | 'finalHeight'>,
    ownFinal: number
  ): void {
    // A final height can only fall if the peer has discarded its history, so an earlier conflict no
    // longer applies.
    if (finalHeight < note.finalHeight) note.conflicts = false
    note.height = height
    note.finalHeight = finalHeight
    note.lead = Math.min(0, finalHeight - ownFinal)
    if (finalHeight > this.#maxFinalHeight) this.#maxFinalHeight = finalHeight
  }

  #forgetKey(note: PeerState): void {
    if (note.publicKey === null) return
    let before = this.#byKey.get(note.publicKey)!
    if (before !== note) {
      while (before.nextWithSameKey !== note) before = before.nextWithSameKey!
      before.nextWithSameKey = note.nextWithSameKey
    } else if (note.nextWithSameKey === null) this.#byKey.delete(note.publicKey)
    else this.#byKey.set(note.publicKey, note.nextWithSameKey)
    note.nextWithSameKey = null
  }

  noteFailure(peer: PeerId): void {
    const note = this.#peers.get(peer)
    if (note === undefined) return
    note.failures++
    note.skip = Math.min(MAX_SKIPPED_TURNS, 2 ** note.failures)
  }

  noteSuccess(peer: PeerId): void {
    const note = this.#peers.get(peer)
    if (note !== undefined) Object.assign(note, { failures: 0, skip: 0 })
  }

  /** Makes a peer's heights count again. A follower has no other peer to turn to than its server. */
  forgive(peer: PeerId): void {
    this.noteSuccess(peer)
    this.noteClaim(peer, true)
  }

  /** Lets the peers with this public key (hex) take their next turn, despite earlier failures. */
  stopSkipping(publicKey: string): void {
    for (let note = this.#byKey.get(publicKey) ?? null; note !== null; note = note.nextWithSameKey) note.skip = 0
  }

  /** Records whether a peer that claimed to be ahead supplied the blocks to prove it. */
  noteClaim(peer: PeerId, isConfirmed: boolean): void {
    const note = this.#peers.get(peer)
    if (note !== undefined) note.emptyClaims = isConfirmed ? 0 : note.emptyClaims + 1
  }

  noteConflict(peer: PeerId, conflicts = true): void {
    const note = this.#peers.get(peer)
    if (note !== undefined) note.conflicts = conflicts
  }

  conflictsWith(peer: PeerId): boolean {
    return this.#peers.get(peer)?.conflicts ?? false
  }

  /** Whether the peer's last report was further behind this node than a healthy peer's is. */
  lags(peer: PeerId): boolean {
    return (this.#peers.get(peer)?.lead ?? 0) < -USUAL_LAG_BLOCKS
  }

  /** Returns the peers that are not known to be light nodes. */
  #fullPeers(): PeerState[] {
    return this.all().filter(note => !note.light)
  }

  #credible(): PeerState[] {
    return this.all().filter(isCredible)
  }

  /**
   * Returns whether the peer is connected, stores blocks and is not being skipped after a failure.
   */
  isAvailable(peer: PeerId): boolean {
    const note = this.#peers.get(peer)
    return note !== undefined && !note.light && note.skip === 0
  }

  /**
   * @param publicKey an agent's public key in hex
   * @returns a connected peer that has identified itself with this key, or null
   */
  linkTo(publicKey: string): PeerId | null {
    return this.#byKey.get(publicKey)?.peer ?? null
  }

  /**
   * Returns the next peer to ask, in round-robin order. Peers that failed recently are skipped for
   * a few turns.
   */
  next(): PeerId | null {
    const notes = this.#fullPeers()
    for (let i = 0; i < notes.length; i++) {
      const note = notes[this.#turn++ % notes.length]!
      if (note.skip === 0) return note.peer
      note.skip--
    }
    return notes.length === 0 ? null : notes[this.#turn++ % notes.length]!.peer
  }

  /** Returns the peers that have not sent a hello yet, those with the fewest failures first. */
  unidentifiedPeers(): PeerId[] {
    return this.all()
      .filter(note => note.publicKey === null)
      .sort((a, b) => a.failures - b.failures)
      .map(note => note.peer)
  }

  /**
   * Returns a credible peer that claims to be at least two final blocks ahead, in round-robin
   * order. Choosing the highest claim would let a Byzantine peer attract every request and stall
   * the node.
   */
  nextAhead(ownFinal: number): PeerState | null {
    if (this.#maxFinalHeight <= ownFinal + 1) return null
    const ahead = this.#credible().filter(note => note.finalHeight > ownFinal + 1)
    return ahead.length === 0 ? null : ahead[this.#turn++ % ahead.length]!
  }

  /** Returns the credible peers that claim a final height above this one, highest first. */
  aheadOf(finalHeight: number): PeerId[] {
    if (this.#maxFinalHeight <= finalHeight) return []
    return this.#credible()
      .filter(note => note.finalHeight > finalHeight)
      .sort((a, b) => b.finalHeight - a.finalHeight)
      .map(({ peer }) => peer)
  }

  /**
   * Returns how many final blocks each ready peer is ahead of this node (negative if it is behind).
   * A peer is ready if it has sent a hello and answers requests. Its claim to be ahead counts only
   * while it can supply the blocks.
   * @param reportsHeights whether the owner of a key sends presence messages. A newcomer sends none
   *   until a block registers it, so its known height is stale and it never counts as behind.
   *   Otherwise proposers would wait for the newcomer, which is itself waiting for their block.
   * @param isVoter whether a public key (hex) has a vote. If any voter is ready, every non-voter is
   *   given the voters' median lead, so that an attacker cannot sway the result by creating keys.
   */
  leads(
    ownFinal: number,
    reportsHeights: (publicKey: Uint8Array) => boolean,
    isVoter: (publicKey: string) => boolean
  ): number[] {
    const ofVoters: number[] = []
    const ofOthers: number[] = []
    // Count each key once, so that extra connections give an agent no extra influence.
    this.#byKey.forEach((first, publicKey) => {
      let ahead = -Infinity
      for (let note: PeerState | null = first; note !== null; note = note.nextWithSameKey) {
        const { light, conflicts, failures, emptyClaims, finalHeight, lead } = note
        if (!light && !conflicts && failures < DISTRUST_AFTER)
          ahead = Math.max(ahead, lead, emptyClaims < DISTRUST_AFTER ? finalHeight - ownFinal : lead)
      }
      if (ahead === -Infinity) return
      const leads = isVoter(publicKey) ? ofVoters : ofOthers
      leads.push(ahead < 0 && !reportsHeights(first.key!) ? 0 : ahead)
    })
    const votersLead = ofOthers.length === 0 ? null : medianLead(ofVoters)
    return ofVoters.concat(votersLead === null ? ofOthers : ofOthers.fill(votersLead))
  }

  /**
   * Estimates how many final blocks the room is ahead of `finalHeight`. It uses the median claim of
   * the credible peers, so one peer in three cannot skew it. Peers that have sent no hello, such as
   * frozen tabs, are ignored.
   *
   * When many nodes join together, most peers are behind and would pull the median down. Two rules
   * prevent that. If the validators' median lead is at least FAR_BEHIND_BLOCKS, the estimate is at
   * least that lead. If `age` is at least FAR_BEHIND_BLOCKS, only the peers that are ahead count.
   * @param isVoter whether a public key (hex) has a vote
   * @param age the age of this node's final block, in block intervals
   */
  behind(finalHeight: number, isVoter: (publicKey: string) => boolean, age = 0): number {
    if (this.#maxFinalHeight <= finalHeight) return 0
    const greeted = this.#credible().filter(({ publicKey }) => publicKey !== null)
    const ahead = age >= FAR_BEHIND_BLOCKS ? greeted.filter(note => note.finalHeight > finalHeight) : []
    const claimedLead = medianClaim(ahead.length > 0 ? ahead : greeted, finalHeight)
    const votersLead = medianClaim(
      greeted.filter(({ publicKey }) => isVoter(publicKey!)),
      finalHeight
    )
    return votersLead >= FAR_BEHIND_BLOCKS ? Math.max(claimedLead, votersLead) : claimedLead
  }

  /**
   * Returns the largest lead, in final blocks, that any credible peer claims. Use it only where a
   * false claim costs no more than asking for proof.
   */
  maxLead(finalHeight: number): number {
    if (this.#maxFinalHeight <= finalHeight) return 0
    let maxLead = 0
    for (const note of this.#peers.values())
      if (isCredible(note)) maxLead = Math.max(maxLead, note.finalHeight - finalHeight)
    return maxLead
  }
}

/** Returns whether a peer stores blocks and its height claims can be taken into account. */
const isCredible = ({ light, conflicts, failures, emptyClaims }: PeerState): boolean =>
  !light && !conflicts && failures < DISTRUST_AFTER && emptyClaims < DISTRUST_AFTER

function medianClaim(notes: readonly PeerState[], finalHeight: number): number {
  const leads = notes.map(note => note.finalHeight - finalHeight).sort((a, b) => a - b)
  return Math.max(0, leads[Math.floor((leads.length - 1) / 2)] ?? 0)
}

/**
 * Returns the median number of blocks by which the peers are ahead, or null if there are no peers.
 * Of two middle values, it picks the one closer to zero.
 */
export function medianLead(leads: readonly number[]): number | null {
  const sorted = [...leads].sort((a, b) => a - b)
  const low = sorted[(sorted.length - 1) >> 1]
  const high = sorted[sorted.length >> 1]
  if (low === undefined || high === undefined) return null
  return Math.abs(low) <= Math.abs(high) ? low : high
}
