/** Fetches the records of the agents that a meme or a block names. Their names and positions never change. */
import { cachedHex } from '#core/encoding/bytes'
import { GenerationMap } from '#core/generationMap'
import { nameFromBytes } from '#core/names'
import { MAX_REQUESTED_VALUES } from '#core/proofs/proofSchema'
import { ok } from '#core/result'
import type { Result } from '#core/result'
import type { AgentRecord } from '#core/schema'
import { lightNameOf } from '../../views/lightViews.ts'
import type { ProvedSource } from './provedSource.ts'

/** The most records in memory, about half a megabyte. */
const MAX_RECORDS = 1024

const subjectOfKey = (publicKey: Uint8Array): string => `agent/${cachedHex(publicKey)}`
const subjectAt = (position: number): string => `state/agents/records/${position}`

export class ProvedAgents {
  readonly source: ProvedSource
  /** By subject. */
  readonly #records = new GenerationMap<string, AgentRecord>(MAX_RECORDS)

  constructor(source: ProvedSource) {
    this.source = source
  }

  nameOf(publicKey: Uint8Array): string {
    const record = this.#records.get(subjectOfKey(publicKey))
    return (record && nameFromBytes(record.name)) ?? lightNameOf(this.source.core, publicKey)
  }

  /** If no peer proves the names, `nameOf` calls the agents by their ids. */
  async loadNames(keys: readonly Uint8Array[]): Promise<void> {
    const { agents } = this.source.core
    await this.#load(keys.filter(key => agents.get(cachedHex(key)) === null).map(subjectOfKey))
  }

  /** Returns the public keys at these positions in the registry, and loads their names. */
  async keysAt(positions: readonly number[]): Promise<Result<Uint8Array[]>> {
    const registry = this.source.core.agents.registry?.records ?? []
    const loaded = await this.#load(positions.filter(position => position >= registry.length).map(subjectAt))
    if (!loaded.ok) return loaded
    return ok(positions.map(position => (registry[position] ?? loaded.value.get(subjectAt(position))!).publicKey))
  }

  async #load(subjects: readonly string[]): Promise<Result<Map<string, AgentRecord>>> {
    const records = new Map<string, AgentRecord>()
    const missing: string[] = []
    for (const subject of new Set(subjects)) {
      const known = this.#records.get(subject)
      if (known === undefined) missing.push(subject)
      else records.set(subject, known)
    }
    while (missing.length > 0) {
      const asked = missing.splice(0, MAX_REQUESTED_VALUES)
      const found = await this.source.values(asked)
      if (!found.ok) return found
      for (const [i, record] of (found.value as AgentRecord[]).entries()) {
        records.set(asked[i]!, record)
        this.#records.set(asked[i]!, record)
        this.#records.set(subjectOfKey(record.publicKey), record)
      }
    }
    return ok(records)
  }
}
