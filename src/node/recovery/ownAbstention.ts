/**
 * Manages this node's own abstention from voting (R13).
 *
 * An abstention is either an answer to the authority's call or a goodbye from a user who leaves.
 * Both end with a checkpoint or by expiry. A goodbye also ends when its author returns and the
 * authority releases it.
 */
import { equalBytes, toHex } from '../../core/bytes'
import { GOODBYE, restOfRows, rowOfRest, silences } from '../../core/consensus/rest'
import type { Rest } from '../../core/consensus/rest'
import type { VoteOutcome, VoteRow } from '../../core/consensus/voteGuard'
import { REST_BEGINS, REST_CALL, REST_OVER, REST_RETURNS } from '../../core/schema'
import type { Rest as RestMessage } from '../../core/schema'
import { signRest } from '../../core/signing'
import { isAuthority } from '../../core/state/rule'
import type { Desk } from '../desk'

/**
 * A leaving node abstains only if it has seen the authority within this many slots (two presence
 * periods).
 */
const REACHABLE_SLOTS = 4
/** How often an abstaining node repeats its answer or asks for its release. */
const REPEAT_MS = 600
/** How many release requests can still be answered: about ten seconds' worth. */
const MAX_REQUESTS = 16

export class OwnAbstention {
  /** The abstention recorded in the database. Only a stored abstention is signed (R6). */
  stored: Rest | null = null
  /**
   * True once the user has left. The node then ignores calls to abstain and requests no release.
   */
  isLeaving = false
  #serial = 0
  #repeatAt = 0
  /**
   * The numbers of the pending release requests. They stop a reply about an earlier goodbye from
   * ending the current one.
   */
  #requests: number[] = []

  constructor(readonly desk: Desk) {}

  restore(rows: readonly VoteRow[]): void {
    const { rest, serial } = restOfRows(rows)
    this.#serial = serial
    this.stored = rest
    this.desk.rounds.restFrom(rest)
    // Only the authority relies on abstentions, so it can safely end its own after a restart.
    if (this.#isAuthority) this.end()
  }

  get #isAuthority(): boolean {
    return isAuthority(this.desk.genesis, this.desk.publicKey)
  }

  /** The abstention that keeps this node from voting in the current round. */
  get active(): Rest | null {
    const { rounds, genesis } = this.desk
    return silences(rounds.rest, rounds.round, genesis) ? rounds.rest : null
  }

  /**
   * Starts a goodbye if the authority is reachable. Without the authority, a goodbye would not help
   * recovery and could not be released later.
   */
  leave(): void {
    const { genesis, heard, now, tree } = this.desk
    this.isLeaving = true
    this.#requests = []
    const isReachable = heard.get(toHex(genesis.authority)) >= now - REACHABLE_SLOTS * tree.final.state!.config.slotMs
    if (this.#isAuthority || !isReachable) return
    // Keep the end height of an active answer. Turning it into a goodbye would allow it to be
    // released.
    this.begin(this.active?.until ?? GOODBYE)
  }

  receive({ what, signer, about, height, until, number }: RestMessage): void {
    const { genesis, knowsLeaving, publicKey, tree } = this.desk
    if (!knowsLeaving || this.isLeaving || !isAuthority(genesis, signer)) return
    const goodbye = this.active?.until === GOODBYE ? this.active : null
    if (what === REST_CALL && goodbye === null && until > tree.final.height) this.begin(until)
    // `until` is the height of the newest checkpoint. That checkpoint may rely on the goodbye, so
    // this node must learn it before voting again.
    const isRelease = what === REST_OVER && equalBytes(about, publicKey) && tree.final.height >= until
    if (isRelease && height === goodbye?.from && this.#requests.includes(number)) this.end()
  }

  /** Starts or extends the abstention. @param until a checkpoint at or above this height ends it */
  begin(until: number): void {
    const abstention = this.desk.rounds.beginRest(until)
    if (isSame(abstention, this.stored)) this.#announce(abstention)
    else this.#store(abstention)
  }

  end(): void {
    const { rounds } = this.desk
    if (rounds.rest === null) return
    this.recordEnd(rounds.rest)
    rounds.restFrom(null)
  }

  recordEnd({ from }: Rest): void {
    this.stored = null
    this.#requests = []
    this.storeMarker(from)
  }

  /**
   * Stores a row that marks an abstention as ended.
   * @returns the row's serial number, which the store's reply carries
   */
  storeMarker(from: number): number {
    this.#store({ from, until: 0 })
    return this.#serial
  }

  #store(abstention: Rest): void {
    this.desk.effect({ type: 'store', row: rowOfRest(abstention, ++this.#serial, this.desk.genesis), blocks: [] })
  }

  onStored(row: VoteRow, outcome: VoteOutcome | null): void {
    const { rounds, tree } = this.desk
    const { rest } = restOfRows([row])
    if (outcome === null || rest === null || !isSame(rest, rounds.rest)) return
    if (outcome.ok) return this.#announce((this.stored = rest))
    // The store rejected the write because the height was already closed, so the new abstention is
    // not binding.
    rounds.restFrom(this.stored)
    if (this.isLeaving && rest.from <= tree.final.height) this.leave()
  }

  #announce(abstention: Rest): void {
    if (!this.#isAuthority) publishRest(this.desk, { what: REST_BEGINS, height: abstention.from, until: abstention.until })
  }

  /**
   * Repeats an answer, in case the authority restarted and lost it, or requests the release of a
   * goodbye.
   * @returns when to call again
   */
  tick(now: number): number {
    const { stored, desk } = this
    if (stored === null || this.active === null || this.isLeaving || this.#isAuthority) return Infinity
    if (now < this.#repeatAt) return this.#repeatAt
    if (stored.until !== GOODBYE) this.#announce(stored)
    else this.#requests = [publishRest(desk, { what: REST_RETURNS, height: stored.from, until: stored.until }), ...this.#requests].slice(0, MAX_REQUESTS)
    return (this.#repeatAt = now + REPEAT_MS)
  }
}

/**
 * Signs and gossips an abstention message. Gossip drops duplicates, so `number` defaults to the
 * current time to make each message unique. A reply instead echoes the number of its request.
 * @returns the message's number
 */
export function publishRest(desk: Desk, fields: Pick<RestMessage, 'what' | 'height' | 'until'> & Partial<Pick<RestMessage, 'number' | 'about'>>): number {
  const message = { number: Math.floor(desk.now) % 2 ** 32, about: new Uint8Array(32), ...fields }
  desk.publish('rest', 'rest', signRest(desk.networkId, message, desk.signer))
  return message.number
}

const isSame = (a: Rest, b: Rest | null): boolean => a.from === b?.from && a.until === b.until
