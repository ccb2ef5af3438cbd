/**
 * Holds the state headers that a full node serves to light nodes: the newest, and those that are needed
 * to verify it from an earlier state (headerLadder.ts). Each header is built when its block is
 * finalised, while the state is still in memory.
 */
import { isLastOfEpoch } from '#core/consensus/validatorSet'
import { MAX_DESCENDANTS } from '#core/light/schema'
import type { StateHeader } from '#core/light/schema'
import {
  equalSets,
  genesisTrust,
  inspectStateHeader,
  lightNetwork,
  linkStateHeader,
  makeStateHeader
} from '#core/light/stateHeader'
import type { InspectedHeader, LightNetwork, TrustedState } from '#core/light/stateHeader'
import type { HeaderQuery } from '#core/light/headerSync'
import type { BlockEntry } from '#core/chain/blockTree'
import type { Certificate, Genesis, Transaction } from '#core/schema'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import type { StoredStateHeader } from '../ports.ts'
import { fromStoredHeaders } from '../storage/storedHeaders.ts'
import { HeaderLadder } from './headerLadder.ts'

/** The most paths that are cached until the next final block. Newcomers all ask for the same few. */
const MAX_CACHED_PATHS = 32

/**
 * A final block together with its state header. The state header holds the finalisation
 * certificate, plus the block headers that lead up to the certified block.
 */
export interface ProvableState {
  entry: BlockEntry
  header: StateHeader
}

export class StateHeaderIndex {
  readonly #network: LightNetwork
  readonly #genesis: Genesis
  readonly #ladder: HeaderLadder
  /** The newest header that is known to link to the genesis, with which a newcomer skips all before it. */
  #shortcut: StateHeader | null = null
  readonly #paths = new Map<number, StateHeader[]>()
  #newest: { entry: BlockEntry; certificate: Certificate; descendants: BlockEntry[] } | null = null
  #provable: (ProvableState & { inspected: InspectedHeader }) | null = null
  /** The newest final block that `note` has seen. */
  #previous: BlockEntry
  /** A recovery checkpoint that was finalised since the last retained header. */
  #checkpoint: Transaction | null = null

  constructor(genesis: Genesis, final: BlockEntry) {
    this.#genesis = genesis
    this.#network = lightNetwork(genesis)
    this.#ladder = new HeaderLadder(this.#network.features)
    this.#previous = final
  }

  /** The number of retained headers. */
  get size(): number {
    return this.#ladder.size
  }

  /**
   * @param finals newly finalised and executed blocks, in ascending order
   * @param certificate the certificate of the last block, or null if a recovery checkpoint
   *   finalised it
   * @returns the headers to persist, which are those that introduce new validator sets
   */
  note(finals: readonly BlockEntry[], certificate: Certificate | null): StoredStateHeader[] {
    const last = finals.at(-1)
    if (last === undefined) return []
    for (const entry of finals) this.#noteCheckpoint(entry)
    const previous = this.#previous
    this.#previous = last
    if (certificate === null) return []
    const parent = finals.at(-2) ?? previous
    // The last block of an epoch cannot be proved alone, because its state no longer lists the
    // validators that signed it. Serve the parent's state instead, with the same certificate.
    const atEnd = isLastOfEpoch(last.height, this.#genesis.epochLength)
    this.#newest = atEnd
      ? { entry: parent, certificate, descendants: [last] }
      : { entry: last, certificate, descendants: [] }
    this.#forgetNewest()
    const before = this.#base().height
    if (this.#hasNewSets(this.#newest.entry)) this.#retainNewest(previous, finals, certificate)
    return this.#toStore(before)
  }

  /**
   * Loads the headers stored by an earlier run, in ascending order. It retains one that does not link
   * to its predecessor, as that run did: the older headers may be gone, and light nodes that were
   * online since then still need the newer ones.
   */
  restore(headers: readonly Uint8Array[]): void {
    this.#appendPermanently(fromStoredHeaders(headers))
    // A block that ends an epoch gets no header of its own, so the next header must carry its checkpoint.
    if (this.#previous.height > this.#base().height) this.#noteCheckpoint(this.#previous)
  }

  #noteCheckpoint({ transactions }: BlockEntry): void {
    if (this.#network.authority !== null)
      this.#checkpoint = transactions?.find(({ kind }) => kind === TX_CHECKPOINT) ?? this.#checkpoint
  }

  /**
   * Records that this node has adopted the state of a later block.
   * @param steps the linked headers that lead from the node's previous state to `entry`
   * @returns the headers to persist
   */
  adopt(entry: BlockEntry, steps: readonly StateHeader[]): StoredStateHeader[] {
    this.#previous = entry
    this.#checkpoint = null
    this.#newest = null
    this.#forgetNewest()
    const before = this.#base().height
    this.#appendPermanently(steps)
    return this.#toStore(before)
  }

  #toStore(oldTop: number): StoredStateHeader[] {
    return this.#base().height > oldTop ? this.#ladder.toStore(oldTop) : []
  }

  #appendPermanently(headers: readonly StateHeader[]): void {
    for (const header of headers) {
      const inspected = inspectStateHeader(this.#network, header)
      if (inspected.ok) this.#append(inspected.value, true)
    }
  }

  /**
   * Returns true if a header must be retained for this block. That is the case after a recovery
   * checkpoint, or if the block's state lists a validator set that a light node cannot infer from
   * the newest retained header.
   */
  #hasNewSets({ state }: BlockEntry): boolean {
    if (state === null) return false
    if (this.#checkpoint !== null) return true
    const known = this.#base().sets
    return state.sets.some(set => !equalSets(known.find(({ epoch }) => epoch === set.epoch) ?? known.at(-1)!, set))
  }

  #base(): TrustedState {
    return this.#ladder.top ?? genesisTrust(this.#genesis)
  }

  #retainNewest(previous: BlockEntry, finals: readonly BlockEntry[], certificate: Certificate): void {
    const { entry, descendants } = this.#newest!
    const inspected = this.#make(entry, certificate, descendants)
    if (inspected === null) return
    if (!linkStateHeader(this.#base(), inspected).ok) this.#retainEpochEnd(previous, finals, certificate)
    this.#append(inspected)
    if (inspected.recovery !== null) this.#checkpoint = null
  }

  /**
   * Retains a header for the previous final block, to bridge the gap when the newest header cannot
   * be verified from the last retained one. That block ended an epoch, so it could not be proved
   * until this later certificate arrived.
   */
  #retainEpochEnd(previous: BlockEntry, finals: readonly BlockEntry[], certificate: Certificate): void {
    if (finals.length > MAX_DESCENDANTS || previous.state === null || previous.height === 0) return
    const between = this.#make(previous, certificate, [...finals])
    if (between !== null && between.state.height > this.#base().height) this.#append(between)
  }

  #append(inspected: InspectedHeader, isPermanent = false): void {
    this.#ladder.add(inspected, isPermanent)
    this.#noteShortcut(inspected)
  }

  #linksToGenesis(inspected: InspectedHeader): boolean {
    return this.#network.features.headerPaths && linkStateHeader(genesisTrust(this.#genesis), inspected).ok
  }

  #noteShortcut(inspected: InspectedHeader): void {
    if (inspected.state.height >= (this.#shortcut?.header.height ?? 0) && this.#linksToGenesis(inspected))
      this.#shortcut = inspected.header
  }

  #forgetNewest(): void {
    this.#provable = null
    this.#paths.clear()
  }

  #make(entry: BlockEntry, certificate: Certificate, descendants: readonly BlockEntry[]): InspectedHeader | null {
    if (entry.state === null || entry.height === 0) return null
    const checkpoint = this.#checkpoint
    const headers = descendants.map(({ header }) => header)
    const inspected = inspectStateHeader(
      this.#network,
      makeStateHeader(entry.header, entry.state, certificate, headers, checkpoint)
    )
    // Inspection fails for the blocks between a recovery checkpoint's target and the block that
    // includes the checkpoint. Their states do not list the new validators that signed them.
    return inspected.ok ? inspected.value : null
  }

  /** Returns the newest state that can be proved, with its block. */
  newest(): ProvableState | null {
    if (this.#provable !== null || this.#newest === null) return this.#provable
    const { entry, certificate, descendants } = this.#newest
    const made = this.#make(entry, certificate, descendants)
    if (made === null) return null
    this.#noteShortcut(made)
    this.#paths.clear()
    this.#provable = { entry, header: made.header, inspected: made }
    return this.#provable
  }

  /**
   * After a restart, sets the newest provable state from the stored final block and its
   * certificate. A paused room may get no other for a long time.
   * @param parent is proved in place of a block that ends an epoch
   */
  resume(entry: BlockEntry, certificate: Certificate, parent?: BlockEntry): void {
    if (this.#newest !== null) return
    if (!isLastOfEpoch(entry.height, this.#genesis.epochLength)) this.#newest = { entry, certificate, descendants: [] }
    else if (parent !== undefined) this.#newest = { entry: parent, certificate, descendants: [entry] }
  }

  /**
   * Returns the highest state header whose height is in the range (above, height]. If that range
   * has none, returns the lowest header higher than `above`.
   */
  find({ above, height }: HeaderQuery): StateHeader | null {
    const newest = this.newest()
    if (newest !== null && newest.header.header.height <= height)
      return newest.header.header.height > above ? newest.header : null
    return (
      this.#ladder.find(above, height) ??
      (newest !== null && newest.header.header.height > above ? newest.header : null)
    )
  }

  /**
   * Returns the headers that lead from the state at `above` to the newest one, or the first part of them.
   * Until the next final block, equal paths are the same array.
   */
  path(above: number): StateHeader[] {
    this.newest()
    const newest = this.#provable?.inspected ?? null
    const shortcut = above === 0 ? this.#shortcut : null
    if (newest !== null && newest.state.height <= above) return []
    const key = shortcut === null ? this.#ladder.startOfPath(above) : -1
    let path = this.#paths.get(key)
    if (path !== undefined) return path
    if (shortcut === null) path = this.#ladder.path(above, newest)
    else if (shortcut.header.height === newest?.state.height) path = [shortcut]
    else path = [shortcut, ...this.#ladder.path(shortcut.header.height, newest)]
    if (this.#paths.size < MAX_CACHED_PATHS) this.#paths.set(key, path)
    return path
  }
}
