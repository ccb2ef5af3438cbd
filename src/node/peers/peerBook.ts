/** What linked peers have said about their heights, and who answered lately. Bounded; a hint for whom to ask, never a reason to believe. */
import { hexOf } from '../../core/bytes'
import { MAX_KNOWN_PEERS } from '../../core/limits'
import { ROLE_LIGHT } from '../../core/schema'
import type { Hello, Presence } from '../../core/schema'
import type { PeerId } from '../ports'
import { medianLead } from '../turns/proofOfSync'

export interface PeerNote {
  peer: PeerId
  /** Hex; null until the peer has said hello. */
  publicKey: string | null
  /** The same as it came. */
  key: Uint8Array | null
  /** The next peer that names the same key. */
  twin: PeerNote | null
  /** It keeps no blocks: it is never asked, and its heights say nothing. */
  light: boolean
  height: number
  finalHeight: number
  /** How far its final block was behind this node's own when it told: 0 or less. The node's own progress since then says nothing about the peer. */
  lead: number
  /** Failed requests since the last good one. */
  failures: number
  /** Turns that this peer still sits out: doubles with each failure in a row, so that a dead peer costs little and a revived one is found again. */
  skip: number
  /** Times it claimed to be ahead and then had nothing to show; forgiven when it does. */
  emptyClaims: number
  /** It has shown a final block that conflicts with this node's, so its heights count nowhere. */
  conflicts: boolean
}

/** Failures in a row after which a peer's claims of height are ignored: they count again when it answers. */
const DISTRUST_AFTER = 3
/** Final blocks that nobody is behind who is merely late. */
const LONG_WAY = 64
/** Longest a failing peer sits out, turns. */
const MAX_SKIP = 16

export class PeerBook {
  /** The peers that are known to run on this machine. */
  local: readonly PeerId[] = []
  readonly #notes = new Map<PeerId, PeerNote>()
  /** The first of the same notes by public key: nothing keeps two peers from naming the same one. */
  readonly #byKey = new Map<string, PeerNote>()
  #turn = 0
  /** No peer claims more final blocks. Nearly always that settles who is ahead, which is asked after most inputs. */
  #highest = 0
  #strangers = 0

  /** @returns the peers that are new */
  replaceLinks(peers: readonly PeerId[]): PeerId[] {
    const present = new Set(peers.slice(0, MAX_KNOWN_PEERS))
    for (const [peer, note] of this.#notes) {
      if (present.has(peer)) continue
      this.#forgetKey(note)
      this.#notes.delete(peer)
    }
    const fresh = [...present].filter(peer => !this.#notes.has(peer))
    for (const peer of fresh)
      this.#notes.set(peer, {
        peer,
        publicKey: null,
        key: null,
        twin: null,
        light: false,
        height: 0,
        finalHeight: 0,
        lead: 0,
        failures: 0,
        skip: 0,
        emptyClaims: 0,
        conflicts: false
      })
    this.#strangers = this.all().filter(note => note.publicKey === null).length
    this.#highest = Math.max(0, ...this.all().map(note => note.finalHeight))
    return fresh
  }

  get size(): number {
    return this.#notes.size
  }

  /** Whether some peer has not said hello yet. */
  get hasStrangers(): boolean {
    return this.#strangers > 0
  }

  all(): PeerNote[] {
    return [...this.#notes.values()]
  }

  /** @param ownFinal this node's final height at this moment */
  noteHello(peer: PeerId, hello: Hello, ownFinal: number): void {
    const note = this.#notes.get(peer)
    if (note === undefined) return
    const publicKey = hexOf(hello.publicKey)
    if (note.publicKey === null) this.#strangers--
    if (note.publicKey !== publicKey) {
      this.#forgetKey(note)
      note.publicKey = publicKey
      note.key = hello.publicKey
      let last = this.#byKey.get(publicKey)
      while (last?.twin) last = last.twin
      if (last === undefined) this.#byKey.set(publicKey, note)
      else last.twin = note
    }
    note.light = hello.role === ROLE_LIGHT
    this.#noteHeights(note, hello, ownFinal)
  }

  /** @param ownFinal this node's final height at this moment */
  notePresence(presence: Presence, ownFinal: number): void {
    for (let note = this.#byKey.get(hexOf(presence.sender)) ?? null; note !== null; note = note.twin) this.#noteHeights(note, presence, ownFinal)
  }

  #noteHeights(note: PeerNote, { height, finalHeight }: Pick<Hello, 'height' | 'finalHeight'>, ownFinal: number): void {
    // A final height that falls means that the peer has discarded its history.
    if (finalHeight < note.finalHeight) note.conflicts = false
    note.height = height
    note.finalHeight = finalHeight
    note.lead = Math.min(0, finalHeight - ownFinal)
    if (finalHeight > this.#highest) this.#highest = finalHeight
  }

  #forgetKey(note: PeerNote): void {
    if (note.publicKey === null) return
    let before = this.#byKey.get(note.publicKey)!
    if (before !== note) {
      while (before.twin !== note) before = before.twin!
      before.twin = note.twin
    } else if (note.twin === null) this.#byKey.delete(note.publicKey)
    else this.#byKey.set(note.publicKey, note.twin)
    note.twin = null
  }

  noteFailure(peer: PeerId): void {
    const note = this.#notes.get(peer)
    if (note === undefined) return
    note.failures++
    note.skip = Math.min(MAX_SKIP, 2 ** note.failures)
  }

  noteSuccess(peer: PeerId): void {
    const note = this.#notes.get(peer)
    if (note !== undefined) Object.assign(note, { failures: 0, skip: 0 })
  }

  /** It said that it is ahead; it turned out true or not. */
  noteClaim(peer: PeerId, kept: boolean): void {
    const note = this.#notes.get(peer)
    if (note !== undefined) note.emptyClaims = kept ? 0 : note.emptyClaims + 1
  }

  noteConflict(peer: PeerId, conflicts = true): void {
    const note = this.#notes.get(peer)
    if (note !== undefined) note.conflicts = conflicts
  }

  conflictsWith(peer: PeerId): boolean {
    return this.#notes.get(peer)?.conflicts ?? false
  }

  /** Those that have blocks, or may have. */
  #useful(): PeerNote[] {
    return this.all().filter(note => !note.light)
  }

  #credible(): PeerNote[] {
    return this.all().filter(isCredible)
  }

  /** It is there, has blocks, and has not failed lately. */
  maySend(peer: PeerId): boolean {
    const note = this.#notes.get(peer)
    return note !== undefined && !note.light && note.skip === 0
  }

  /** @param publicKey hex @returns a link to this agent; null: there is none, or it has not said who it is */
  linkTo(publicKey: string): PeerId | null {
    return this.#byKey.get(publicKey)?.peer ?? null
  }

  /** The next one to ask, in turn; who failed lately sits out a few turns. */
  next(): PeerId | null {
    const notes = this.#useful()
    for (let i = 0; i < notes.length; i++) {
      const note = notes[this.#turn++ % notes.length]!
      if (note.skip === 0) return note.peer
      note.skip--
    }
    return notes.length === 0 ? null : notes[this.#turn++ % notes.length]!.peer
  }

  /** Peers that have not said hello yet, those first that have not failed. */
  strangers(): PeerId[] {
    return this.all()
      .filter(note => note.publicKey === null)
      .sort((a, b) => a.failures - b.failures)
      .map(note => note.peer)
  }

  /**
   * One of the trusted peers that claim final blocks beyond the next one, in turn. Not the one that claims most: whoever boasts would be asked first, and for ever, by a
   * node that waits for its answer.
   */
  nextAhead(ownFinal: number): PeerNote | null {
    if (this.#highest <= ownFinal + 1) return null
    const ahead = this.#credible().filter(note => note.finalHeight > ownFinal + 1)
    return ahead.length === 0 ? null : ahead[this.#turn++ % ahead.length]!
  }

  /** Credible peers that claim final blocks above this height, the furthest first. */
  aheadOf(finalHeight: number): PeerId[] {
    if (this.#highest <= finalHeight) return []
    return this.#credible()
      .filter(note => note.finalHeight > finalHeight)
      .sort((a, b) => b.finalHeight - a.finalHeight)
      .map(({ peer }) => peer)
  }

  /**
   * How far each ready peer is ahead of this node, in final blocks; negative when it is behind. Ready is who has said hello and answers. A claim to be ahead
   * counts only while the peer has something to show for it.
   * @param tells whether the owner of a public key tells its heights now and then. A newcomer does not before a block lets it in: that it was behind when it said
   * hello says nothing about now, and those who make the blocks would wait for it, and it for a block.
   * @param votes whether it (hex) has a vote. Keys cost nothing: where any voter is ready, all others are there, and say what the voters say.
   */
  leads(ownFinal: number, tells: (publicKey: Uint8Array) => boolean, votes: (publicKey: string) => boolean): number[] {
    const ofVoters: number[] = []
    const ofOthers: number[] = []
    // By key: a second link gives nobody a second voice.
    this.#byKey.forEach((first, publicKey) => {
      let ahead = -Infinity
      for (let note: PeerNote | null = first; note !== null; note = note.twin) {
        const { light, conflicts, failures, emptyClaims, finalHeight, lead } = note
        if (!light && !conflicts && failures < DISTRUST_AFTER) ahead = Math.max(ahead, lead, emptyClaims < DISTRUST_AFTER ? finalHeight - ownFinal : lead)
      }
      if (ahead === -Infinity) return
      const leads = votes(publicKey) ? ofVoters : ofOthers
      leads.push(ahead < 0 && !tells(first.key!) ? 0 : ahead)
    })
    const said = ofOthers.length === 0 ? null : medianLead(ofVoters)
    return ofVoters.concat(said === null ? ofOthers : ofOthers.fill(said))
  }

  /**
   * Heights between `finalHeight` and the room: the median of what trusted peers claim, so that one of
   * three cannot move it. Newcomers are as far behind as whoever asks, and would hide how far the room
   * is: where those who vote are a long way ahead, they are believed, and where this node's final block is
   * old, those who are no further say nothing. Nor does a peer that has not said hello: a frozen tab
   * never does.
   * @param votes whether the owner of a public key (hex) has a vote
   * @param age of this node's final block, in blocks that a room makes meanwhile
   */
  behind(finalHeight: number, votes: (publicKey: string) => boolean, age = 0): number {
    if (this.#highest <= finalHeight) return 0
    const greeted = this.#credible().filter(({ publicKey }) => publicKey !== null)
    const ahead = age >= LONG_WAY ? greeted.filter(note => note.finalHeight > finalHeight) : []
    const said = medianClaim(ahead.length > 0 ? ahead : greeted, finalHeight)
    const voted = medianClaim(
      greeted.filter(({ publicKey }) => votes(publicKey!)),
      finalHeight
    )
    return voted >= LONG_WAY ? Math.max(said, voted) : said
  }

  /** The most final blocks that any trusted peer claims to be ahead: where no more than its proof is at stake. */
  furthest(finalHeight: number): number {
    if (this.#highest <= finalHeight) return 0
    let furthest = 0
    for (const note of this.#notes.values()) if (isCredible(note)) furthest = Math.max(furthest, note.finalHeight - finalHeight)
    return furthest
  }
}

/** It has blocks, and what it says of its heights may be believed. */
const isCredible = ({ light, conflicts, failures, emptyClaims }: PeerNote): boolean =>
  !light && !conflicts && failures < DISTRUST_AFTER && emptyClaims < DISTRUST_AFTER

function medianClaim(notes: readonly PeerNote[], finalHeight: number): number {
  const leads = notes.map(note => note.finalHeight - finalHeight).sort((a, b) => a - b)
  return Math.max(0, leads[Math.floor((leads.length - 1) / 2)] ?? 0)
}
