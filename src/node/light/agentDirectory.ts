/**
 * The proved records of the other agents that a light node's screen shows. Nothing is fetched while no
 * screen is visible. A small registry is fetched whole, and again as it changes. From a large one, the
 * node fetches only the agents that it has to name, and each only once, because a name never changes.
 */
import { cachedHex, fromHex } from '#core/encoding/bytes'
import type { HeaderUpdate } from '#core/light/headerUpdate'
import { openAgents } from '#core/proofs/agentRecords'
import { MAX_REQUESTED_AGENTS } from '#core/proofs/proofSchema'
import { AGENTS_PATH } from '#core/proofs/prove'
import type { Result } from '#core/result'
import type { AgentRecord } from '#core/schema'
import type { PeerId } from '../ports.ts'
import type { LightContext } from './lightContext.ts'
import type { LookupQueue } from './lookupQueue.ts'
import type { LookupResult } from './messages.ts'
import type { TrustTracker } from './trustTracker.ts'

/** The largest registry that is fetched repeatedly. It takes 16 kB. */
const MAX_WHOLE_REGISTRY = 64
/** The number of blocks between two proofs of a small registry, and after a failed request. */
const REFRESH_BLOCKS = 8
/** The most records in memory. It exceeds the number that the largest sets and a full gallery can name. */
const MAX_RECORDS = 1024
/** The number of blocks after which a key that was not registered is requested again. */
const UNREGISTERED_BLOCKS = 64

export class AgentDirectory {
  readonly context: LightContext
  readonly trust: TrustTracker
  readonly lookups: LookupQueue
  readonly shownKeys: () => string[]
  /** Whether a screen is visible. */
  isShown = false
  /** The records of all agents and the height of their proof, or null if the registry is large or unknown. */
  registry: { records: readonly AgentRecord[]; height: number } | null = null
  /** By public key (hex), least recently proved first. */
  readonly #records = new Map<string, AgentRecord>()
  /** The height at which each key was last requested in vain. */
  readonly #unregistered = new Map<string, number>()
  #isLarge = false
  #isAsking = false
  #dueHeight = 0

  /** @param shownKeys returns the public keys (hex) that the screen has to name, most important first */
  constructor(context: LightContext, trust: TrustTracker, lookups: LookupQueue, shownKeys: () => string[]) {
    this.context = context
    this.trust = trust
    this.lookups = lookups
    this.shownKeys = shownKeys
  }

  get(publicKey: string): AgentRecord | null {
    return this.#records.get(publicKey) ?? null
  }

  /** The known records in order of registration. */
  get records(): readonly AgentRecord[] {
    return this.registry?.records ?? [...this.#records.values()].sort((a, b) => a.registeredAt - b.registeredAt)
  }

  /** Takes the records of new validators from an update whose header is trusted. */
  noteUpdate({ header, records }: HeaderUpdate): void {
    const opened = this.isShown ? openAgents(records, header.stateRoot) : null
    if (opened?.ok !== true) return
    if (!this.#isLarge && opened.value.some(({ publicKey }) => this.get(cachedHex(publicKey)) === null))
      this.#dueHeight = 0
    this.#add(opened.value)
  }

  fetchNext(now: number): void {
    const { height } = this.trust.headerChain.head
    if (!this.isShown || this.#isAsking || height === 0 || height < this.#dueHeight) return
    const keys = this.#isLarge ? this.#missingKeys(height) : null
    if (keys?.length === 0) return void (this.#dueHeight = height + 1)
    const peer = this.context.nextFullPeer()
    if (peer === null) return
    this.#dueHeight = height + REFRESH_BLOCKS
    if (keys === null) this.#askForRegistry(peer, now)
    else this.#askForAgents(peer, keys, height)
  }

  #missingKeys(height: number): string[] {
    for (const [key, askedAt] of this.#unregistered)
      if (height >= askedAt + UNREGISTERED_BLOCKS) this.#unregistered.delete(key)
    return [...new Set(this.shownKeys())]
      .filter(key => !this.#records.has(key) && !this.#unregistered.has(key))
      .slice(0, MAX_REQUESTED_AGENTS)
  }

  #askForRegistry(peer: PeerId, now: number): void {
    this.#isAsking = true
    const done = (found: Result<LookupResult>): void => {
      this.#isAsking = false
      if (!found.ok && found.code !== 'too-large') return
      const records = found.ok ? (found.value.value as AgentRecord[]) : []
      this.#add(records)
      this.#isLarge = !found.ok || records.length > MAX_WHOLE_REGISTRY
      this.registry = found.ok && !this.#isLarge ? { records, height: found.value.height } : null
      if (this.#isLarge) this.#dueHeight = 0
    }
    this.lookups.start({ subject: { kind: 'state', path: AGENTS_PATH }, done }, now, peer)
  }

  #askForAgents(peer: PeerId, keys: readonly string[], height: number): void {
    this.#isAsking = this.context.ask(peer, 'agentsRequest', { keys: keys.map(key => fromHex(key)!) }, answer => {
      this.#isAsking = false
      if (!answer.ok) return
      const [header] = answer.value.headers
      if (header === undefined || this.trust.acceptIfOnChain(header, peer) !== null) return
      const opened = openAgents(answer.value.records, header.header.stateRoot)
      if (!opened.ok) return this.context.reportInvalidReply(peer, opened.code)
      this.#add(opened.value)
      for (const key of keys) if (!this.#records.has(key)) this.#unregistered.set(key, height)
      this.#dueHeight = height + 1
    })
  }

  #add(records: readonly AgentRecord[]): void {
    for (const record of records) {
      const key = cachedHex(record.publicKey)
      this.#records.delete(key)
      this.#records.set(key, record)
      if (this.#records.size > MAX_RECORDS) this.#records.delete(this.#records.keys().next().value!)
    }
  }
}
