/**
 * Holds the state headers that a full node serves to light nodes. It retains one for each change of
 * the validator sets, so that each header can be verified from the previous one (it "links", see
 * docs/PROTOCOL.md). Each header is built when its block is finalised, while the state is still in
 * memory.
 */
import { isLastOfEpoch } from '../../core/consensus/validatorSet'
import { MAX_DESCENDANTS, StateHeader } from '../../core/light/schema'
import {
  equalSets,
  genesisTrust,
  inspectStateHeader,
  lightNetwork,
  linkStateHeader,
  makeStateHeader
} from '../../core/light/stateHeader'
import type { InspectedHeader, LightNetwork, TrustedState } from '../../core/light/stateHeader'
import type { HeaderQuery } from '../../core/light/headerSync'
import type { BlockEntry } from '../../core/chain/blockTree'
import { decode, encode } from '../../core/encoding/codec'
import type { Certificate, Genesis, Transaction } from '../../core/schema'
import { TX_CHECKPOINT } from '../../core/transactions/dispatcher'
import type { StoredStateHeader } from '../ports'

/**
 * The maximum number of headers in memory. Above this, a header is dropped if its successor can be
 * verified directly from its predecessor.
 */
const MAX_RETAINED_HEADERS = 512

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
  /**
   * The retained state headers, in ascending height. Each can be verified from the previous one.
   * The first can be verified from genesis or from the state that this node started from.
   */
  #retained: InspectedHeader[] = []
  #newest: { entry: BlockEntry; certificate: Certificate; descendants: BlockEntry[] } | null = null
  #provable: ProvableState | null = null
  #genesisTrust: TrustedState | null = null
  /** The newest final block that `note` has seen. */
  #previous: BlockEntry
  /** A recovery checkpoint that was finalised since the last retained header. */
  #checkpoint: Transaction | null = null

  constructor(genesis: Genesis, final: BlockEntry) {
    this.#genesis = genesis
    this.#network = lightNetwork(genesis)
    this.#previous = final
  }

  /** The retained headers, in ascending order. */
  get retained(): readonly StateHeader[] {
    return this.#retained.map(({ header }) => header)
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
    const authority = this.#network.authority
    for (const { transactions } of finals)
      this.#checkpoint =
        transactions?.find(({ kind }) => kind === TX_CHECKPOINT && authority !== null) ?? this.#checkpoint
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
    this.#provable = null
    const before = this.#base().height
    if (this.#hasNewSets(this.#newest.entry)) this.#retainNewest(previous, finals, certificate)
    return this.#retained.filter(({ state }) => state.height > before).map(toStoredHeader)
  }

  /**
   * Loads the headers stored by an earlier run, in ascending order. Headers that do not link are
   * skipped, because the store is only a cache.
   */
  restore(headers: readonly Uint8Array[]): void {
    for (const bytes of headers) {
      const header = decode(StateHeader, bytes)
      const inspected = header.ok ? inspectStateHeader(this.#network, header.value) : header
      if (inspected.ok && linkStateHeader(this.#base(), inspected.value).ok) this.#append(inspected.value)
    }
  }

  /**
   * Records that this node has adopted the state of a later block.
   * @param steps the linked headers that lead from the node's previous state to `entry`
   */
  adopt(entry: BlockEntry, steps: readonly StateHeader[]): void {
    this.#previous = entry
    this.#checkpoint = null
    this.#newest = null
    this.#provable = null
    for (const step of steps) {
      const inspected = inspectStateHeader(this.#network, step)
      if (inspected.ok) this.#append(inspected.value)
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
    return this.#retained.at(-1)?.state ?? (this.#genesisTrust ??= genesisTrust(this.#genesis))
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

  #append(inspected: InspectedHeader): void {
    if (inspected.state.height <= this.#base().height) return
    this.#retained.push(inspected)
    if (this.#retained.length > MAX_RETAINED_HEADERS) this.#thin()
  }

  /** Drops every header whose successor can be verified directly from its predecessor. */
  #thin(): void {
    const thinned: InspectedHeader[] = []
    this.#retained.forEach((header, i) => {
      const before = thinned.at(-1)
      const after = this.#retained[i + 1]
      if (before !== undefined && after !== undefined && linkStateHeader(before.state, after).ok) return
      thinned.push(header)
    })
    this.#retained = thinned.slice(-MAX_RETAINED_HEADERS)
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
    return made === null ? null : (this.#provable = { entry, header: made.header })
  }

  /**
   * After a restart, sets the newest provable state from the stored final block and its
   * certificate.
   */
  resume(entry: BlockEntry, certificate: Certificate): void {
    if (this.#newest === null && !isLastOfEpoch(entry.height, this.#genesis.epochLength))
      this.#newest = { entry, certificate, descendants: [] }
  }

  /**
   * Returns the highest state header whose height is in the range (above, height]. If that range
   * has none, returns the lowest header higher than `above`.
   */
  find({ above, height }: HeaderQuery): StateHeader | null {
    const newest = this.newest()
    if (newest !== null && newest.header.header.height <= height)
      return newest.header.header.height > above ? newest.header : null
    const later = this.#retained.filter(({ state }) => state.height > above)
    const match = later.filter(({ state }) => state.height <= height).at(-1) ?? later[0]
    return match?.header ?? (newest !== null && newest.header.header.height > above ? newest.header : null)
  }
}

/**
 * Converts a header to its stored form, with the block height in the `epoch` field. The store keeps
 * only one header per `epoch` value. The real epoch would not do, because a recovery checkpoint can
 * put two needed headers in one epoch.
 */
function toStoredHeader({ header, state }: InspectedHeader): StoredStateHeader {
  return { height: state.height, epoch: state.height, bytes: encode(StateHeader, header) }
}
