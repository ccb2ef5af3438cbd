/**
 * A light node: `handle(input, now)` gives effects, as a full node does, but it keeps no blocks and
 * no state. It trusts a head that state headers lead to (docs/LIGHT.md),
 * believes of that state what a proof shows, and sends transactions whose nonce such a proof has
 * told. It never votes; so that nobody waits for its votes, it registers and at once leaves the
 * living part of the registry.
 *
 * Who owns what: `Belief` the way to the newest state, `LookUps` what is asked of peers about it,
 * `Account` the own agent and its transactions. They share a `LightDesk`.
 */
import { equalBytes } from '../../core/bytes'
import { verifyZip215 } from '../../core/crypto/ed25519'
import type { SignatureCheck, Signer } from '../../core/crypto/ed25519'
import { ECVRF } from '../../core/crypto/vrfScheme'
import { FAMILIES, familiesOf } from '../../core/families/registry'
import type { StateHeader } from '../../core/light/schema'
import type { Checkpoint, LightNetwork, TrustedState } from '../../core/light/stateHeader'
import { AGENTS_PATH } from '../../core/proof/prove'
import { parseSubject } from '../../core/proof/subject'
import { ROLE_LIGHT } from '../../core/schema'
import type { AgentRecord, ChainConfig, Genesis } from '../../core/schema'
import { PROTOCOL_MAJOR } from '../../core/wire'
import type { MessageOf } from '../../core/wire'
import type { RequestName } from '../messages'
import type { PeerBook } from '../peers/peerBook'
import type { PeerId } from '../ports'
import { Account } from './account'
import { Belief } from './belief'
import { HeadClock } from './headClock'
import { LightDesk } from './lightDesk'
import { LookUps } from './lookUps'
import { RecentBlocks } from './recentBlocks'
import type { LightEffect, LightInput } from './messages'
import { Silence } from './silence'

/** The rules in force. */
const CONFIG_PATH = ['blocks', 'config', 'active']
/**
 * Questions for the newest head between two looks at the whole registry, for names and for "nobody of that key".
 */
const REGISTRY_INTERVALS = 8
/** Polls between two that go to the authority, whose history decides whether this node has parted. */
const AUTHORITY_INTERVALS = 8
/** Between two questions for the newest head, ms, however slow the room is: nobody tells a light node that a block has come, or that the pace has changed. */
const LONGEST_WAIT_MS = 60_000
/** Until a peer is looked for again, after a failure or where none is there. */
const RETRY_MS = 1000

export interface LightOptions {
  genesis: Genesis
  signer: Signer
  /** Name to register under; null: do not register. */
  name: string | null
  /**
   * The block that trust begins at; genesis when left out. Nothing is believed before a peer, or
   * `steps`, has shown its state header.
   */
  checkpoint?: Checkpoint | undefined
  /**
   * State headers of an earlier run, each linked to the one before, the checkpoint's own first;
   * checked again.
   */
  steps?: readonly StateHeader[]
  /** Does this signature hold? The rule itself when left out. */
  verify?: (check: SignatureCheck) => boolean
}

export class LightCore {
  readonly #desk: LightDesk
  /** What is trusted, from where on, and what speaks against it. */
  readonly belief: Belief
  readonly #lookUps: LookUps
  /** The own agent and its transactions. */
  readonly account: Account
  /** What people do, as far as somebody looks. */
  readonly recent: RecentBlocks
  readonly #clock = new HeadClock()
  readonly #silence = new Silence()
  #registry: { records: readonly AgentRecord[]; height: number } | null = null
  #config: ChainConfig | null = null
  #pollAt = 0
  /** Strangers that were greeted again, so that each has its turn. */
  #greeted = 0
  #registryAt = 0
  #pollsSinceAuthority = 0
  /** Peers refuse to show the whole registry in one piece. */
  #registryTooLarge = false

  constructor({ genesis, signer, name, checkpoint, steps = [], verify = verifyZip215 }: LightOptions) {
    this.#desk = new LightDesk(genesis, signer)
    this.belief = new Belief(this.#desk, checkpoint ?? null, steps)
    const rules = { genesis, networkId: this.network.networkId, familyOf: familiesOf(genesis), vrf: ECVRF }
    this.#lookUps = new LookUps(this.#desk, this.belief, rules, verify)
    this.account = new Account(this.#desk, name)
    this.recent = new RecentBlocks(this.#desk)
  }

  // -------------------------------------------------------------------------------------- looking

  get genesis(): Genesis {
    return this.#desk.genesis
  }

  get network(): LightNetwork {
    return this.#desk.network
  }

  get publicKey(): Uint8Array {
    return this.#desk.signer.publicKey
  }

  get peers(): PeerBook {
    return this.#desk.peers
  }

  /** The newest final state that is trusted. */
  get head(): TrustedState {
    return this.belief.trail.head
  }

  /**
   * This agent's record, as far as it was proved; null before, and `record` is null when the
   * registry was seen without it.
   */
  get own(): { record: AgentRecord | null; height: number } | null {
    return this.account.known
  }

  /** All agents as of a proved height; null before, and in rooms too large for it. */
  get registry(): { records: readonly AgentRecord[]; height: number } | null {
    return this.#registry
  }

  /** The rules in force, as far as they were proved; those of the genesis before. */
  get config(): ChainConfig {
    return this.#config ?? this.genesis.config
  }

  get #waitMs(): number {
    return Math.min(this.config.blockIntervalMs, LONGEST_WAIT_MS)
  }

  /** The room's time minus this device's, ms, as in `Status`. */
  get roomAheadMs(): number {
    return this.#clock.ahead(this.config.blockIntervalMs)
  }

  /** As in `Status`. Whoever believes nobody waits for nothing. */
  get stalledSince(): number | null {
    const { config, genesis } = this
    const patienceSlots = FAMILIES.find(({ id }) => id === config.family)?.create(config, genesis).patienceSlots ?? 0
    return this.belief.fork === null && this.#silence.isLong(config, patienceSlots) ? this.head.timestamp - this.roomAheadMs : null
  }

  // ------------------------------------------------------------------------------------- handling

  handle(input: LightInput, now: number): LightEffect[] {
    this.#take(input, now)
    this.#clock.note(this.head, now, this.config.blockIntervalMs)
    this.#silence.note(this.head.height, now, this.config.blockIntervalMs)
    this.#upkeep(now)
    return this.#desk.takeEffects()
  }

  #take(input: LightInput, now: number): void {
    const desk = this.#desk
    switch (input.type) {
      case 'tick':
        return
      case 'links':
        for (const peer of this.peers.replaceLinks(input.peers)) this.#greet(peer)
        this.#pollAt = Math.min(this.#pollAt, now)
        return
      case 'request':
        return this.#answer(input.id, input.message)
      case 'reply':
        return this.#takeReply(input, now)
      case 'submit':
        return desk.effect({ type: 'submitted', id: input.id, result: this.account.submit(input.intent, now) })
      case 'lookUp': {
        const subject = parseSubject(input.subject)
        const done: LookedUpDone = result => desk.effect({ type: 'lookedUp', id: input.id, result })
        return subject.ok ? this.#lookUps.begin({ subject: subject.value, done }, now) : done(subject)
      }
      case 'watch':
        this.recent.isWatched = input.on
        this.#pollAt = Math.min(this.#pollAt, now)
        return
      case 'checkBlock':
        return this.#lookUps.begin({ block: input.block, done: (result: BlockChecked) => desk.effect({ type: 'blockChecked', id: input.id, result }) }, now)
    }
  }

  #hello() {
    const nothing = { height: 0, finalHeight: 0, finalHash: new Uint8Array(32) }
    return { protocolMajor: PROTOCOL_MAJOR, role: ROLE_LIGHT, networkId: this.network.networkId, publicKey: this.publicKey, ...nothing }
  }

  #greet(peer: PeerId): void {
    if (this.#desk.inFlight('helloRequest', peer)) return
    this.#desk.ask(peer, 'helloRequest', this.#hello(), answer => {
      if (!answer.ok || answer.value.protocolMajor !== PROTOCOL_MAJOR || !equalBytes(answer.value.networkId, this.network.networkId)) return
      this.peers.noteHello(peer, answer.value, this.head.height)
      this.#pollAt = 0
    })
  }

  #answer(id: number, message: MessageOf<RequestName>): void {
    if (message.kind === 'helloRequest') this.#desk.effect({ type: 'reply', id, message: { kind: 'helloReply', value: this.#hello() } })
    else if (message.kind === 'genesisRequest' && equalBytes(message.value.networkId, this.network.networkId))
      this.#desk.effect({ type: 'reply', id, message: { kind: 'genesisReply', value: { genesis: [this.genesis] } } })
    else this.#desk.effect({ type: 'refuse', id })
  }

  #takeReply({ id, result }: Extract<LightInput, { type: 'reply' }>, now: number): void {
    const question = this.#desk.answered(id)
    if (question === undefined) return
    if (result.ok) this.peers.noteSuccess(question.to)
    else {
      if (result.code === 'bad-reply') this.#desk.accuse(question.to, result.detail)
      else this.peers.noteFailure(question.to)
      this.#pollAt = Math.max(this.#pollAt, now + RETRY_MS)
    }
    question.take(result.ok ? { ok: true, value: result.value.value } : result)
  }

  // --------------------------------------------------------------------------------------- upkeep

  #upkeep(now: number): void {
    // What is on its way may be what everything else rests on.
    const isFree = !this.belief.isAsking
    if (isFree && this.belief.fork === null) this.#poll(now)
    this.account.keepMembership(now)
    const resubmitAt = this.account.resubmit(now, this.config.blockIntervalMs)
    const waits = this.#lookUps.pursue(now, isFree && this.belief.begun)
    this.#desk.effect({ type: 'wake', at: Math.min(Math.max(this.#pollAt, now + 1), resubmitAt, waits ? now + RETRY_MS : Infinity) })
  }

  /**
   * The own record once per block; it brings the newest state header along. The registry now and
   * then.
   */
  #poll(now: number): void {
    if (now < this.#pollAt) return
    const peer = this.#nextSource()
    this.#pollAt = now + (peer === null ? RETRY_MS : this.#waitMs)
    // A hello may have been lost, or there was no room for it.
    const strangers = this.peers.strangers()
    const turn = this.#greeted++ % Math.max(1, strangers.length)
    for (const stranger of peer === null ? strangers : strangers.slice(turn, turn + 1)) this.#greet(stranger)
    if (peer === null) return
    if (!this.belief.begun || !this.belief.isCurrent) return this.belief.seek(peer)
    this.account.askOutcome(peer)
    this.recent.follow(peer, this.head)
    if (!this.#registryTooLarge && (now >= this.#registryAt || this.own?.record == null)) return this.#lookAround(now, peer)
    // Without a record there is no proof that would bring the newest header along.
    if (this.own?.record == null) this.belief.seek(peer)
    const done: LookedUpDone = found => {
      if (found.ok) this.account.note(found.value.value as AgentRecord, found.value)
      else if (found.code === 'unknown-agent') this.account.noteNobody()
    }
    this.#lookUps.begin({ subject: { kind: 'agent', key: this.publicKey }, done }, now, peer)
  }

  #nextSource(): PeerId | null {
    const { authority } = this.#desk
    const isDue = authority !== null && !this.belief.isParted && ++this.#pollsSinceAuthority > AUTHORITY_INTERVALS
    const peer = isDue ? authority : this.#desk.nextFull()
    if (peer === authority) this.#pollsSinceAuthority = 0
    return peer
  }

  #lookAround(now: number, peer: PeerId): void {
    this.#registryAt = now + REGISTRY_INTERVALS * this.#waitMs
    const takeConfig: LookedUpDone = found => {
      if (found.ok) this.#config = found.value.value as ChainConfig
    }
    const takeRegistry: LookedUpDone = found => {
      if (!found.ok) return void (this.#registryTooLarge ||= found.code === 'too-large')
      const records = found.value.value as AgentRecord[]
      this.#registry = { records, height: found.value.height }
      // The whole registry says also who is not in it.
      this.account.note(records.find(({ publicKey }) => equalBytes(publicKey, this.publicKey)) ?? null, found.value)
    }
    this.#lookUps.begin({ subject: { kind: 'state', path: CONFIG_PATH }, done: takeConfig }, now, peer)
    this.#lookUps.begin({ subject: { kind: 'state', path: AGENTS_PATH }, done: takeRegistry }, now, peer)
  }
}

type BlockChecked = Extract<LightEffect, { type: 'blockChecked' }>['result']
type LookedUpDone = (found: Extract<LightEffect, { type: 'lookedUp' }>['result']) => void
