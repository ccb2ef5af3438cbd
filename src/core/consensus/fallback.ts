/**
 * The fallback (R18): an agreement on one block at the last height whose validator set is known.
 *
 * No round can follow that height until a block becomes final, so its own round must not end
 * without finality. The validators therefore agree on a block first and notarise only that one. The
 * fallback only withholds votes, so the safety of the chain does not depend on it.
 *
 * It is single-shot PBFT with Tendermint's locks. Each view has a leader, which prepares a block.
 * The others prepare it too unless they are locked on another. A quorum of prepares makes a
 * validator commit and lock, and a quorum of commits decides. A lock ends when a later view has a
 * quorum of prepares for another block, which proves that the locked block was not decided.
 *
 * Each validator repeats its whole status instead of sending single votes, so lost messages need no
 * requests, and a node holds one entry per validator however many views pass.
 */
import { cachedHex, fromHex } from '../encoding/bytes.ts'
import { assert } from '../result.ts'
import type { FallbackCertificate, FallbackStatus } from '../schema.ts'
import { isQuorum } from '../state/worldState.ts'
import type { ValidatorSet } from '../state/worldState.ts'

/** A validator's prepare or commit for a block in a view. */
export interface FallbackStep {
  readonly phase: 'prepare' | 'commit'
  readonly view: number
  /** The block hash in hex. */
  readonly hash: string
}

/** What the fallback needs to know about its round. */
export interface FallbackRound {
  readonly set: ValidatorSet
  /** This validator's public key in hex. */
  readonly self: string
  readonly slotMs: number
  /** The block that this validator proposes as leader if no block has been prepared. */
  readonly preferred: string
  /** Returns whether this validator has executed the block and may vote for it. */
  readonly isValid: (hash: string) => boolean
  /** Returns whether `time` has come. If not, the caller runs `advance` again at that time. */
  readonly isTimeReached: (time: number) => boolean
}

/**
 * A view lasts this many slots plus its number, so views outgrow any network delay. The leader
 * waits half a slot per view, and the rest is for the three message delays that follow.
 */
const VIEW_SLOTS = 2

interface Member {
  view: number
  prepared: FallbackStatus['prepared'][number] | undefined
  committed: FallbackStatus['committed'][number] | undefined
}

export class Fallback {
  readonly height: number
  /** The block that a quorum has committed to in one view, or null. */
  decided: string | null = null
  /** The quorum of prepares with the highest view that this node knows, or null. */
  certificate: FallbackCertificate | null = null
  /** The highest view that this validator is ready to enter, or 0 before it takes part. */
  readyFor = 0
  /** The view in which this validator acts. It enters a view once a quorum is ready for it. */
  #view = 0
  #enteredAt: number | null = null
  /** The block that the leader of the current view has proposed, or null. */
  #proposed: string | null = null
  /** This validator's newest steps. They bind it even while they are being written to storage. */
  readonly #taken = new Map<FallbackStep['phase'], FallbackStep>()
  /** Its newest steps that are in the store. Only these may be signed (R6). */
  readonly stored = new Map<FallbackStep['phase'], FallbackStep>()
  #lock: FallbackStep | null = null
  readonly #members = new Map<string, Member>()

  constructor(height: number) {
    this.height = height
  }

  /** The blocks that this validator needs in order to take its next step. */
  get wanted(): string[] {
    const certified = this.certificate && cachedHex(this.certificate.hash)
    return [this.decided, this.#proposed, certified].filter(hash => hash !== null)
  }

  /** Whether a status of this validator has arrived. */
  hasHeardFrom(validator: string): boolean {
    return this.#members.has(validator)
  }

  /** Merges a status whose signatures have been verified, and whose certificate has a quorum. */
  receive({ signer, view, prepared, committed, certificate }: FallbackStatus): void {
    const known = this.#members.get(cachedHex(signer))
    this.#members.set(cachedHex(signer), {
      view: Math.max(view, known?.view ?? 0),
      prepared: newer(known?.prepared, prepared[0]),
      committed: newer(known?.committed, committed[0])
    })
    if (certificate[0] !== undefined) this.addCertificate(certificate[0])
  }

  addCertificate(certificate: FallbackCertificate): void {
    if (certificate.view > (this.certificate?.view ?? 0)) this.certificate = certificate
    const lock = this.#lock
    if (lock !== null && certificate.view > lock.view && cachedHex(certificate.hash) !== lock.hash) this.#lock = null
  }

  /** Notes that a step is in the store. At start-up, this restores the validator's state. */
  noteStored(step: FallbackStep): void {
    this.stored.set(step.phase, newer(this.stored.get(step.phase), step)!)
    if (step.view > (this.#taken.get(step.phase)?.view ?? 0)) this.#take(step)
    this.#view = Math.max(this.#view, step.view)
    this.readyFor = Math.max(this.readyFor, step.view)
  }

  /** Applies the rules. @returns the steps that the caller must store, and then sign */
  advance(round: FallbackRound, now: number): FallbackStep[] {
    const view = this.#view
    this.#changeView(round, now)
    assert(view <= this.#view && this.#view <= this.readyFor, 'a view never falls, and follows readiness for it')
    this.decided ??= this.#committedByQuorum(round.set)
    if (this.#view === 0) return []
    const steps = [this.#prepare(round), this.#commit(round)].filter(step => step !== null)
    for (const step of steps) this.#take(step)
    return steps
  }

  #take(step: FallbackStep): void {
    assert(step.view > (this.#taken.get(step.phase)?.view ?? 0), 'a validator takes each step once per view, in order')
    this.#taken.set(step.phase, step)
    if (step.phase === 'commit') this.#lock = step
  }

  /**
   * Synchronises views as in Bracha's broadcast. A validator becomes ready for the next view when
   * its own has timed out, or when a third of the weight is ready, which includes an honest member.
   */
  #changeView({ set, slotMs, isTimeReached }: FallbackRound, now: number): void {
    const joined = this.#highestViewWith(set, weight => 3 * weight >= set.total)
    const entered = this.#highestViewWith(set, weight => isQuorum(weight, set.total))
    if (entered > this.#view) [this.#view, this.#enteredAt, this.#proposed] = [entered, now, null]
    // Room time may have stepped back since the view began.
    this.#enteredAt = Math.min(this.#enteredAt ?? now, now)
    const hasTimedOut = this.#view === 0 || isTimeReached(this.#enteredAt + (VIEW_SLOTS + this.#view) * slotMs)
    this.readyFor = Math.max(this.readyFor, joined, this.#view + Number(hasTimedOut))
  }

  /** Returns the highest view for which enough weight is ready, or 0. */
  #highestViewWith({ weights }: ValidatorSet, isEnough: (weight: number) => boolean): number {
    let weight = 0
    for (const [validator, { view }] of [...this.#members].sort(([, a], [, b]) => b.view - a.view)) {
      weight += weights.get(validator) ?? 0
      if (isEnough(weight)) return view
    }
    return 0
  }

  #prepare(round: FallbackRound): FallbackStep | null {
    if (this.#taken.get('prepare')?.view === this.#view) return null
    const hash = (this.#proposed = this.#proposal(round))
    if (hash === null || (this.#lock !== null && this.#lock.hash !== hash) || !round.isValid(hash)) return null
    return { phase: 'prepare', view: this.#view, hash }
  }

  /**
   * Returns the block of the current view, or null if its leader has not named one yet. After the
   * first view the leader waits, so that it learns the certificate behind every lock.
   */
  #proposal({ set, self, slotMs, preferred, isTimeReached }: FallbackRound): string | null {
    const leader = [...set.weights.keys()].sort()[(this.height + this.#view) % set.weights.size]!
    if (leader !== self) {
      const prepared = this.#members.get(leader)?.prepared
      return prepared?.view === this.#view ? cachedHex(prepared.hash) : null
    }
    if (this.#view > 1 && !isTimeReached(this.#enteredAt! + (this.#view * slotMs) / 2)) return null
    // A lock normally matches the certificate, but an imported node has only the lock.
    return this.#lock?.hash ?? (this.certificate === null ? preferred : cachedHex(this.certificate.hash))
  }

  #commit(round: FallbackRound): FallbackStep | null {
    const view = this.#view
    if (this.#taken.get('commit')?.view === view) return null
    if ((this.certificate?.view ?? 0) < view) this.#certify(round.set)
    if (this.certificate?.view !== view) return null
    const hash = cachedHex(this.certificate.hash)
    return round.isValid(hash) ? { phase: 'commit', view, hash } : null
  }

  /** Builds a certificate if a quorum has prepared one block in the current view. */
  #certify(set: ValidatorSet): void {
    const view = this.#view
    const quorum = this.#quorumFor(set, ({ prepared }) => (prepared?.view === view ? prepared : undefined))
    if (quorum === null) return
    const signatures = quorum.voters
      .sort()
      .map(voter => ({ voter: fromHex(voter)!, signature: this.#members.get(voter)!.prepared!.signature }))
    this.addCertificate({ view, hash: quorum.hash, signatures })
  }

  #committedByQuorum(set: ValidatorSet): string | null {
    const quorum = this.#quorumFor(set, ({ committed }) => committed)
    return quorum && cachedHex(quorum.hash)
  }

  /** Finds a quorum of members whose step has the same view and block. */
  #quorumFor(
    { weights, total }: ValidatorSet,
    stepOf: (member: Member) => Member['committed']
  ): { hash: Uint8Array; voters: string[] } | null {
    const tallies = new Map<string, { hash: Uint8Array; voters: string[]; weight: number }>()
    for (const [voter, member] of this.#members) {
      const step = stepOf(member)
      if (step === undefined || !weights.has(voter)) continue
      const key = `${step.view}/${cachedHex(step.hash)}`
      const tally = tallies.get(key) ?? { hash: step.hash, voters: [], weight: 0 }
      tallies.set(key, tally)
      tally.voters.push(voter)
      tally.weight += weights.get(voter)!
      if (isQuorum(tally.weight, total)) return tally
    }
    return null
  }
}

function newer<Step extends { view: number }>(known: Step | undefined, offered: Step | undefined): Step | undefined {
  return (offered?.view ?? 0) > (known?.view ?? 0) ? offered : known
}
