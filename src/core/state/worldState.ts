/**
 * The world state after a block, as an immutable Merkle tree. `edit` returns a mutable overlay that
 * shares all untouched nodes, so a snapshot, fork or rollback is just a reference to an older root.
 * Only the files in this folder know the layout of the tree.
 */
import { equalBytes, cachedHex, fromHex } from '../encoding/bytes.ts'
import { RECENT_HASHES } from '../limits.ts'
import { memo } from '../memo.ts'
import { assert } from '../result.ts'
import {
  AGENT_ACTIVE,
  AgentRecord,
  AllianceRecord,
  Bytes32,
  RelationList,
  ScheduledConfigs,
  State,
  ValidatorList,
  ValidatorSetList
} from '../schema.ts'
import type { BlockRecord, ChainConfig, Plot, ValidatorEntry } from '../schema.ts'
import type { CompositeViewDU, MerkleNode } from '../encoding/ssz.ts'
import { KeyIndex, linkAt, findPosition, positionsFrom } from './orderedList.ts'
import type { OrderedList } from './orderedList.ts'
import { PlotIndex } from './plotIndex.ts'
import { applyAgentChange } from './agentChange.ts'
import type { AgentChange } from './agentChange.ts'
import { featuresOf } from './version.ts'
import type { Features } from './version.ts'

export type StateView = CompositeViewDU<typeof State>

/**
 * Caches the list positions of records for all branches of the chain. Two branches may hold
 * different records at one position, so every lookup is checked against the record itself.
 */
export class StateIndex {
  readonly agents = new KeyIndex()
  readonly memes = new KeyIndex()
  readonly alliances = new KeyIndex()
  readonly plots = new PlotIndex()
}

export interface ValidatorSet {
  epoch: number
  /** Voting weights, keyed by public key in hex. */
  weights: ReadonlyMap<string, number>
  total: number
}

export function validatorSet(epoch: number, entries: readonly ValidatorEntry[]): ValidatorSet {
  const weights = new Map(entries.map(entry => [cachedHex(entry.publicKey), entry.weight]))
  return { epoch, weights, total: entries.reduce((sum, entry) => sum + entry.weight, 0) }
}

/** Whether `weight` is strictly more than two thirds of the total weight. */
export function isQuorum(weight: number, total: number): boolean {
  return 3 * weight > 2 * total
}

/** Returns the smallest integer weight that is a quorum of `total`. */
export function quorumWeight(total: number): number {
  return Math.floor((2 * total) / 3) + 1
}

/** Exposes the agent registry as a list linked in order of public key. */
function agentOrder(view: StateView): OrderedList {
  const { agents } = view
  return {
    get length() {
      return agents.records.length
    },
    get first() {
      return agents.first
    },
    set first(pointer) {
      agents.first = pointer
    },
    keyAt: position => agents.records.getReadonly(position).publicKey,
    nextAt: position => agents.records.getReadonly(position).next,
    setNext: (position, next) =>
      agents.records.set(position, AgentRecord.toViewDU({ ...agents.records.getReadonly(position).toValue(), next }))
  }
}

/** Exposes the alliances as a list linked in order of id. */
export function allianceOrder({ social }: StateView): OrderedList {
  const { alliances } = social
  return {
    get length() {
      return alliances.length
    },
    get first() {
      return social.firstAlliance
    },
    set first(pointer) {
      social.firstAlliance = pointer
    },
    keyAt: position => alliances.getReadonly(position).toValue().id,
    nextAt: position => alliances.getReadonly(position).next,
    setNext: (position, next) =>
      alliances.set(position, AllianceRecord.toViewDU({ ...alliances.getReadonly(position).toValue(), next }))
  }
}

const NO_POSITIONS: ReadonlySet<number> = new Set()

/** The read operations shared by a committed state and a state that is being edited. */
export abstract class StateReader {
  readonly view: StateView
  readonly index: StateIndex
  /**
   * The registry positions of agents that registered, or whose status or heartbeat was updated,
   * since the last block.
   */
  readonly presenceChanged: ReadonlySet<number> = NO_POSITIONS

  constructor(view: StateView, index: StateIndex) {
    this.view = view
    this.index = index
  }

  /** The chain fields of the latest block, such as its height, timestamp and beacon. */
  get chain() {
    return this.view.blocks.chain
  }

  /** The funds that no agent owns, in thousandths of a unit. */
  get treasury(): bigint {
    return this.view.agents.treasury
  }

  /**
   * The state that the active consensus family carries from block to block, encoded with that
   * family's own schema.
   */
  get memory(): Uint8Array {
    return this.view.blocks.config.memory
  }

  /** The configuration change that is waiting for its epoch, or null. */
  get scheduled(): { epoch: number; config: ChainConfig } | null {
    const { scheduled } = this.view.blocks.config
    return scheduled.length === 0 ? null : scheduled.getReadonly(0).toValue()
  }

  get agentCount(): number {
    return this.view.agents.records.length
  }

  /** Returns an agent's position in the registry, or null if the key is not registered. */
  positionOf(publicKey: Uint8Array): number | null {
    const { records } = this.view.agents
    for (const position of this.index.agents.positions(publicKey)) {
      if (position < records.length && equalBytes(records.getReadonly(position).publicKey, publicKey)) return position
    }
    return findPosition(agentOrder(this.view), this.index.agents, publicKey)
  }

  agent(publicKey: Uint8Array): AgentRecord | null {
    const position = this.positionOf(publicKey)
    return position === null ? null : this.agentAt(position)
  }

  /**
   * Returns every agent that has ever registered, in order of registration. An old room has hundreds
   * of thousands, so work that recurs uses attendance.ts or agentOrdering.ts instead.
   */
  abstract agents(): readonly AgentRecord[]

  /** Returns at most `limit` agents, from this position in the registry on. */
  agentsFrom(position: number, limit: number): AgentRecord[] {
    const length = Math.min(limit, this.agentCount - position)
    return Array.from({ length }, (_, offset) => this.agentAt(position + offset))
  }

  agentAt(position: number): AgentRecord {
    return this.view.agents.records.getReadonly(position).toValue()
  }

  /**
   * Returns an offer or alliance by id. One that has ended is available until its record is
   * overwritten.
   */
  alliance(id: Uint8Array): AllianceRecord | null {
    const position = findPosition(allianceOrder(this.view), this.index.alliances, id)
    return position === null ? null : this.view.social.alliances.getReadonly(position).toValue()
  }

  plots(): readonly Plot[] {
    return plotsOf(this.view)
  }

  get plotCount(): number {
    return this.view.agents.plots.length
  }

  plotAt(position: number): Plot {
    return this.view.agents.plots.getReadonly(position).toValue()
  }

  /** Returns the positions of an agent's plots in the plot registry, oldest first. */
  plotPositions(owner: Uint8Array): number[] {
    const { plots } = this.view.agents
    plots.commit()
    return [...this.index.plots.positionsOf(owner, plots)].sort(
      (a, b) => this.plotAt(a).registeredAt - this.plotAt(b).registeredAt || a - b
    )
  }

  /**
   * Returns the record of an ancestor, or null if it is not among the last RECENT_HASHES blocks.
   * While a block is being executed, the newest record is that of its parent.
   */
  blockRecord(height: number): BlockRecord | null {
    const { recent } = this.view.blocks
    const position = height % RECENT_HASHES
    if (position >= recent.length) return null
    const record = recent.getReadonly(position).toValue()
    return record.height === height ? record : null
  }

  /** The version of the rules that apply to the next block (see version.ts). */
  get rulesVersion(): number {
    return this.view.blocks.schemaVersion
  }

  /** What the rules of the next block have. */
  get features(): Features {
    return featuresOf(this.rulesVersion)
  }

  /**
   * Returns the greatest height h for which at least one block from h on must have had an honest
   * proposer, or 0 if there is none (R17). It walks back through the chain until the distinct
   * proposers hold a third of the current weight, which is more than Byzantine validators hold.
   */
  honestProposerSince(): number {
    const weights = new Map(
      (this.decidedSets().sets[0] ?? []).map(({ publicKey, weight }) => [cachedHex(publicKey), weight])
    )
    const total = [...weights.values()].reduce((sum, weight) => sum + weight, 0)
    let proposerWeight = 0
    // Start below the newest block, whose record is not written until the next block.
    for (let height = this.chain.height - 1; height > 0; height--) {
      const record = this.blockRecord(height)
      if (record === null) break
      const proposer = cachedHex(record.producer)
      proposerWeight += weights.get(proposer) ?? 0
      weights.delete(proposer)
      if (3 * proposerWeight >= total) return height
    }
    return 0
  }

  /**
   * Returns a predicate for whether an agent is present at `height`. An agent is present if it is
   * active and has a heartbeat on chain within the last `ttl` blocks.
   * An agent signs its next heartbeat within half of `ttl`, but a Byzantine proposer could censor
   * it. An agent with an expired heartbeat therefore stays present until an honest proposer has had
   * the chance to include the next heartbeat (R17). The search for that proposer runs once for all
   * agents.
   */
  presencePredicate(height: number, ttl: number): (agent: AgentRecord) => boolean {
    let honestProposerSince: number | null = null
    return agent => {
      if (isAlive(agent, height, ttl)) return true
      if (agent.status !== AGENT_ACTIVE || !this.features.guardedExpiry) return false
      honestProposerSince ??= this.honestProposerSince()
      return agent.lastHeartbeat + Math.floor(ttl / 2) > honestProposerSince
    }
  }

  /**
   * Returns the decided validator sets, one per epoch, starting with the epoch of the next height.
   */
  decidedSets(): { epoch: number; sets: ValidatorEntry[][] } {
    const { epoch, sets } = this.view.blocks.validators
    return { epoch, sets: sets.getAllReadonly().map(list => list.getAllReadonlyValues()) }
  }
}

export class WorldState extends StateReader {
  #root: Uint8Array | null = null
  #sets: ValidatorSet[] | null = null
  #agents: AgentRecord[] | null = null
  #config: ChainConfig | null = null
  #rulesVersion: number | null = null
  readonly #records = new Map<string, AgentRecord>()

  /** @throws an SSZ library error if the bytes are not a valid state */
  static decode(bytes: Uint8Array, index: StateIndex): WorldState {
    return WorldState.of(State.deserializeToViewDU(bytes), index)
  }

  /** Wraps a view as a state and adds all of its records to the index. */
  static of(view: StateView, index: StateIndex): WorldState {
    view.agents.records.getAllReadonly().forEach(({ publicKey }, position) => index.agents.note(publicKey, position))
    view.memes.records.getAllReadonly().forEach(({ id }, position) => index.memes.note(id, position))
    view.social.alliances.getAllReadonly().forEach(({ id }, position) => index.alliances.note(id, position))
    return new WorldState(view, index)
  }

  encode(): Uint8Array {
    return this.view.serialize()
  }

  get root(): Uint8Array {
    return (this.#root ??= this.view.hashTreeRoot())
  }

  /**
   * The version of the rules for the next block. It is cached because it is read for every message.
   */
  override get rulesVersion(): number {
    return (this.#rulesVersion ??= super.rulesVersion)
  }

  get height(): number {
    return this.chain.height
  }

  get timestamp(): number {
    return this.chain.timestamp
  }

  /** @returns a cached record that all callers share and must not modify */
  override agent(publicKey: Uint8Array): AgentRecord | null {
    const key = cachedHex(publicKey)
    const cached = this.#records.get(key)
    if (cached !== undefined) return cached
    const record = super.agent(publicKey)
    if (record !== null) this.#records.set(key, record)
    return record
  }

  /** Like `positionOf`, for a public key in hex. A registered agent's key is not decoded. */
  positionOfHex(publicKey: string): number | null {
    for (const position of this.index.agents.positionsOfHex(publicKey)) {
      if (position < this.agentCount && cachedHex(this.agentAt(position).publicKey) === publicKey) return position
    }
    const bytes = fromHex(publicKey)
    return bytes === null ? null : this.positionOf(bytes)
  }

  /** Yields the positions of the agents in order of public key, starting with the first that is not below `key`. */
  positionsInKeyOrder(key: Uint8Array): Iterable<number> {
    return positionsFrom(agentOrder(this.view), this.index.agents, key)
  }

  override agents(): readonly AgentRecord[] {
    return (this.#agents ??= this.view.agents.records.getAllReadonlyValues())
  }

  /** The configuration that applies to the next block. */
  get config(): ChainConfig {
    return (this.#config ??= this.view.blocks.config.active.toValue())
  }

  /**
   * The validator set of the next height's epoch, followed by the decided sets of later epochs
   * (R9).
   */
  get sets(): readonly ValidatorSet[] {
    if (this.#sets === null) {
      const { epoch, sets } = this.view.blocks.validators
      this.#sets = sets.getAllReadonly().map(({ node }, i) => ({ ...decodeSet(node), epoch: epoch + i }))
    }
    return this.#sets
  }

  /** The validator set of the next height. */
  get currentSet(): ValidatorSet {
    const [current] = this.sets
    assert(current !== undefined, 'a state must have a validator set')
    return current
  }

  /** Returns a mutable copy of this state. Call `finish` on it to commit the changes. */
  edit(): StateEdit {
    return new StateEdit(this.view.clone(true), this.index)
  }
}

interface CachedAgent {
  readonly place: number
  record: AgentRecord
  /** The record as it is in the tree. */
  written: AgentRecord
}

/** A state that is being edited. Discarding the edit discards all of its changes. */
export class StateEdit extends StateReader {
  /**
   * The current agent records, keyed by public key in hex. A block of transfers reads the same few
   * records repeatedly.
   */
  readonly #recordCache = new Map<string, CachedAgent>()
  /**
   * The changes that are not in the tree yet. A block changes the same records many times, and each
   * is written to the tree only once.
   */
  readonly #unwritten = new Map<CachedAgent, AgentChange>()
  override readonly presenceChanged = new Set<number>()

  /** @returns a cached record that all callers share and must not modify */
  override agent(publicKey: Uint8Array): AgentRecord | null {
    return this.#find(publicKey)?.record ?? null
  }

  override agentAt(position: number): AgentRecord {
    this.#writeAgents()
    return super.agentAt(position)
  }

  #find(publicKey: Uint8Array): CachedAgent | null {
    const key = cachedHex(publicKey)
    const cached = this.#recordCache.get(key)
    if (cached !== undefined) return cached
    const place = this.positionOf(publicKey)
    if (place === null) return null
    const record = super.agentAt(place)
    const found = { place, record, written: record }
    this.#recordCache.set(key, found)
    return found
  }

  override get treasury(): bigint {
    return this.view.agents.treasury
  }

  override set treasury(amount: bigint) {
    this.view.agents.treasury = amount
  }

  override get memory(): Uint8Array {
    return this.view.blocks.config.memory
  }

  override set memory(bytes: Uint8Array) {
    this.view.blocks.config.memory = bytes
  }

  get config(): ChainConfig {
    return this.view.blocks.config.active.toValue()
  }

  set config(config: ChainConfig) {
    const record = this.view.blocks.config
    record.active = record.type.fields.active.toViewDU(config)
  }

  override get rulesVersion(): number {
    return super.rulesVersion
  }

  override set rulesVersion(version: number) {
    this.view.blocks.schemaVersion = version
  }

  override get scheduled(): { epoch: number; config: ChainConfig } | null {
    return super.scheduled
  }

  override set scheduled(change: { epoch: number; config: ChainConfig } | null) {
    this.view.blocks.config.scheduled = ScheduledConfigs.toViewDU(change === null ? [] : [change])
  }

  /** Replaces the decided validator sets. */
  decideSets(epoch: number, sets: readonly (readonly ValidatorEntry[])[]): void {
    const { validators } = this.view.blocks
    validators.epoch = epoch
    validators.sets = ValidatorSetList.defaultViewDU()
    for (const set of sets) validators.sets.push(ValidatorList.getViewDU(treeOfSet(set)))
  }

  /** Returns all agent records, including pending changes. */
  override agents(): readonly AgentRecord[] {
    this.#writeAgents()
    // The SSZ library can read a whole list only if it has no uncommitted changes.
    this.view.commit()
    return this.view.agents.records.getAllReadonlyValues()
  }

  /** Writes the given fields of a registered agent. */
  update(publicKey: Uint8Array, change: AgentChange): void {
    const found = this.#find(publicKey)
    assert(found !== null, 'only a registered agent can be updated')
    found.record = { ...found.record, ...change }
    this.#unwritten.set(found, Object.assign(this.#unwritten.get(found) ?? {}, change))
    if (change.status !== undefined || change.lastHeartbeat !== undefined) this.presenceChanged.add(found.place)
  }

  #writeAgents(): void {
    if (this.#unwritten.size === 0) return
    for (const [agent, change] of this.#unwritten) {
      const { record, node } = applyAgentChange(agent.written, change)
      agent.record = agent.written = record
      this.view.agents.records.set(agent.place, AgentRecord.getViewDU(node))
    }
    this.#unwritten.clear()
  }

  /** Registers an agent and links it into the key order. */
  append(record: Omit<AgentRecord, 'next'>): void {
    const position = this.agentCount
    this.#writeAgents()
    // Linking changes the predecessor's `next` pointer, which makes its cached record stale.
    this.#recordCache.clear()
    const next = linkAt(agentOrder(this.view), this.index.agents, record.publicKey, position)
    this.view.agents.records.push(AgentRecord.toViewDU({ ...record, next }))
    this.view.social.relationships.push(RelationList.defaultViewDU())
    this.presenceChanged.add(position)
  }

  /**
   * @param position the position of the plot to replace, or the length of the registry to append
   */
  setPlot(position: number, plot: Plot): void {
    const { plots } = this.view.agents
    const record = plots.type.elementType.toViewDU(plot)
    if (position < plots.length) plots.set(position, record)
    else plots.push(record)
  }

  /**
   * Stores the record of the parent block, whose hash is only now known. Whenever the ring buffer
   * of recent blocks completes a cycle, its root is appended to the history.
   */
  recordBlock(parent: WorldState, hash: Uint8Array): void {
    const { height, parent: parentHash, timestamp, producer, txRoot } = parent.chain
    const { recent, history } = this.view.blocks
    const record = recent.type.elementType.toViewDU({
      height,
      hash,
      parentHash,
      timestamp,
      producer,
      txRoot,
      stateRoot: parent.root
    })
    const position = height % RECENT_HASHES
    if (position < recent.length) recent.set(position, record)
    else recent.push(record)
    if (position === RECENT_HASHES - 1) history.push(Bytes32.toViewDU(recent.hashTreeRoot()))
  }

  /** Returns a snapshot of the current contents without ending the edit. */
  preview(): WorldState {
    this.#writeAgents()
    this.view.commit()
    return new WorldState(this.view.clone(true), this.index)
  }

  finish(): WorldState {
    this.#writeAgents()
    this.view.commit()
    return new WorldState(this.view, this.index)
  }
}

let lastSet: { entries: readonly ValidatorEntry[]; tree: MerkleNode } | undefined

/**
 * Returns the tree of a validator set. Most epochs repeat the previous set, so the last tree and
 * its hashes are reused.
 */
function treeOfSet(entries: readonly ValidatorEntry[]): MerkleNode {
  const isSame = ({ publicKey, weight }: ValidatorEntry, i: number): boolean =>
    weight === entries[i]!.weight && equalBytes(publicKey, entries[i]!.publicKey)
  if (lastSet?.entries.length !== entries.length || !lastSet.entries.every(isSame))
    lastSet = { entries, tree: ValidatorList.toViewDU([...entries]).node }
  return lastSet.tree
}

/**
 * Decodes a validator set and caches the result by its Merkle tree. Most epochs reuse the previous
 * epoch's tree. Those epochs then share one map of weights, and any values cached for that map.
 */
const decodeSet = memo((tree: MerkleNode) => validatorSet(0, ValidatorList.tree_toValue(tree)))

/**
 * Caches the decoded plot registry by its Merkle tree. Plots rarely change, so many states share
 * one cache entry.
 */
const plotValues = new WeakMap<object, readonly Plot[]>()

function plotsOf(view: StateView): readonly Plot[] {
  const { plots } = view.agents
  plots.commit()
  const { node } = plots
  let values = plotValues.get(node)
  if (values === undefined) plotValues.set(node, (values = plots.getAllReadonlyValues()))
  return values
}

/**
 * Whether the agent is active and has a heartbeat on chain within the `ttl` blocks before `height`.
 */
export function isAlive(agent: AgentRecord, height: number, ttl: number): boolean {
  return agent.status === AGENT_ACTIVE && agent.lastHeartbeat + ttl >= height
}
