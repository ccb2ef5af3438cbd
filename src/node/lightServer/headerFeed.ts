/** Builds the updates that a server pushes to light nodes, each relative to the one before. */
import type { BlockEntry } from '#core/chain/blockTree'
import { channelsIn } from '#core/channels/batches'
import { cachedHex } from '#core/encoding/bytes'
import { configTag, hintOf, MAX_UPDATE_ANCESTORS, MAX_UPDATE_RECORDS, setChanges } from '#core/light/headerUpdate'
import type { HeaderUpdate } from '#core/light/headerUpdate'
import type { StateHeader } from '#core/light/schema'
import { proveAgents } from '#core/proofs/agentRecords'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { isShownByLightNodes } from '../base/socialTransactions.ts'
import { agentsNamedIn } from '../storage/blockSubjects.ts'
import type { ProvableState } from './stateHeaderIndex.ts'

export class HeaderFeed {
  #previous: StateHeader | null = null
  /** The final blocks above the state of the previous update, in ascending order. */
  #blocks: BlockEntry[] = []

  /**
   * @param finals newly finalised and executed blocks, in ascending order
   * @param newest the newest provable state, including those blocks
   * @returns null if no newer block can be proved, as during a recovery
   */
  next(finals: readonly BlockEntry[], newest: ProvableState | null): HeaderUpdate | null {
    const follows = this.#blocks.at(-1)?.hash === finals[0]?.parent
    this.#blocks = [...(follows ? this.#blocks : []), ...finals].slice(-MAX_UPDATE_ANCESTORS)
    const previous = this.#previous
    const certified = previous?.certificate.height ?? 0
    if (newest === null || newest.header.certificate.height <= certified) return null
    const { height, state } = newest.entry
    const { validators: _validators, anchor: pending, ...rest } = newest.header
    const covered = this.#blocks.filter(block => block.height <= height)
    const transactions = covered.flatMap(block => block.transactions ?? [])
    const newlyFinal = this.#blocks.filter(block => block.height > certified).flatMap(block => block.transactions ?? [])
    const changes = setChanges(previous, newest.header)
    this.#previous = newest.header
    this.#blocks = this.#blocks.slice(covered.length)
    return {
      ...rest,
      ...changes,
      ancestors: covered.filter(block => block.height > certified && block.height < height).map(block => block.header),
      anchor: pending.length > 0 ? pending : transactions.filter(({ kind }) => kind === TX_CHECKPOINT).slice(-1),
      records: proveAgents(state!, newcomers(previous, changes.newSets).slice(0, MAX_UPDATE_RECORDS)),
      since: (covered[0]?.height ?? height + 1) - 1,
      touched: hintOf([...channelsIn(newlyFinal), ...transactions.flatMap(agentsNamedIn)]),
      hasSocial: Number(transactions.some(isShownByLightNodes)),
      config: configTag(state!.config)
    }
  }
}

/** Returns the members of the newest changed set that are in none of the sets of `previous`. */
function newcomers(previous: StateHeader | null, newSets: HeaderUpdate['newSets']): Uint8Array[] {
  if (previous === null || newSets.length === 0) return []
  const known = new Set(previous.validators.lists.flat().map(({ publicKey }) => cachedHex(publicKey)))
  return newSets.at(-1)!.validators.flatMap(({ publicKey }) => (known.has(cachedHex(publicKey)) ? [] : [publicKey]))
}
