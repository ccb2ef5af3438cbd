/**
 * Stores the program of each agent in this browser, so that a reload resumes it. It never stores
 * keys or consensus data. If storage is denied, programs last until the tab closes.
 */
import type { AgentProgram } from '#agent/config/config'
import type { Hex } from '#shared/hex'
import { loadFields, loadJson, saveFields, saveJson } from '../browserStorage.ts'

const STORAGE_KEY = 'quorumble.agents'
/** Maps the id of each agent that holds back its votes to the proposers' public keys. */
const HELD_BACK_STORAGE_KEY = 'quorumble.heldBack'
/**
 * Maximum number of stored programs. The one that was run least recently is evicted, and its agent
 * reverts to the default program.
 */
const MAX_STORED_PROGRAMS = 16
/** Longest configuration or script that is restored from storage. Any valid one fits. */
const MAX_PROGRAM_CHARS = 50_000

export interface RememberedProgram extends AgentProgram {
  /** The addresses that the node dials when it starts. */
  peers: string[]
}

export class AgentPrograms {
  #programs: Map<Hex, RememberedProgram>
  readonly #storage: Storage | null

  /** @param storage `localStorage`, or null if access is denied */
  constructor(storage: Storage | null) {
    this.#storage = storage
    this.#programs = readStored(storage)
  }

  get(agentId: Hex): RememberedProgram | null {
    return this.#programs.get(agentId) ?? null
  }

  /**
   * The peer addresses from the program that was run most recently, by any agent. A tab does not
   * know which agent it holds until its node has started.
   */
  get peers(): readonly string[] {
    return [...this.#programs.values()].at(-1)?.peers ?? []
  }

  /** @param program null to revert to the default program */
  save(agentId: Hex, program: RememberedProgram | null): void {
    // Reload first, because other tabs may have saved their programs in the meantime.
    if (this.#storage !== null) this.#programs = readStored(this.#storage)
    this.#programs.delete(agentId)
    if (program !== null) this.#programs.set(agentId, program)
    for (const oldest of this.#programs.keys())
      if (this.#programs.size > MAX_STORED_PROGRAMS) this.#programs.delete(oldest)
    saveJson(this.#storage, STORAGE_KEY, [...this.#programs])
  }

  heldBackBy(agentId: Hex): Hex[] {
    const stored = loadFields(this.#storage, HELD_BACK_STORAGE_KEY)[agentId]
    return Array.isArray(stored) ? stored.filter(key => typeof key === 'string') : []
  }

  saveHeldBack(agentId: Hex, proposers: readonly Hex[]): void {
    saveFields(this.#storage, HELD_BACK_STORAGE_KEY, { [agentId]: proposers.length > 0 ? proposers : undefined })
  }
}

/** Loads the stored programs, skipping malformed entries. */
function readStored(storage: Storage | null): Map<Hex, RememberedProgram> {
  const raw = loadJson(storage, STORAGE_KEY)
  const entries = (Array.isArray(raw) ? raw : []) as unknown[]
  return new Map(entries.flatMap(entry => (Array.isArray(entry) ? parseEntry(entry[0], entry[1]) : [])))
}

function parseEntry(id: unknown, raw: unknown): [Hex, RememberedProgram][] {
  const { toml, script, peers } = (raw ?? {}) as Record<string, unknown>
  if (typeof id !== 'string' || typeof toml !== 'string' || toml.length > MAX_PROGRAM_CHARS) return []
  const source = typeof script === 'string' && script.length <= MAX_PROGRAM_CHARS ? script : null
  return [
    [id, { toml, script: source, peers: Array.isArray(peers) ? peers.filter(peer => typeof peer === 'string') : [] }]
  ]
}
