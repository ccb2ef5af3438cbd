/**
 * Caches signature verdicts, both valid and invalid. One instance serves all nodes in a tab or
 * process. Fifty simulated nodes receive the same hundred votes per height, and each vote is
 * verified once instead of fifty times.
 */
import type { SignatureCheck } from './ed25519.ts'
import { KEY_BYTES, SIGNATURE_BYTES } from './ed25519.ts'
import { GenerationMap } from '../generationMap.ts'
import { HASH_BYTES, sha256 } from './hash.ts'

/**
 * The maximum number of valid signatures in the cache. This covers a few hundred heights of a
 * hundred votes each. At about 120 bytes per entry, it takes at most 4 MiB.
 */
const MAX_ACCEPTED_VERDICTS = 32_768

/**
 * The maximum number of invalid signatures in the cache. They are stored separately, so a flood of
 * them cannot evict valid signatures. This limit can be lower, because a peer that sends many
 * invalid signatures is disconnected.
 */
const MAX_REJECTED_VERDICTS = 4_096

/**
 * The size in bytes of the shared buffer in which cache keys are computed. It fits a public key, a
 * signature and a vote or typical transaction. Longer messages use a temporary array.
 */
const SCRATCH_BYTES = 1_024

export interface VerificationCacheStats {
  /** The number of lookups that found a cached result. */
  hits: number
  /**
   * The number of lookups that found no cached result, so that the signature had to be verified.
   */
  misses: number
  /** The current number of entries, valid and invalid together. */
  entries: number
}

/**
 * Caches the results of signature checks. A result depends only on the key, the message and the
 * signature, so an entry can be evicted but never becomes stale.
 */
export class VerificationCache {
  private readonly accepted = new GenerationMap<string, true>(MAX_ACCEPTED_VERDICTS)
  private readonly rejected = new GenerationMap<string, true>(MAX_REJECTED_VERDICTS)
  private readonly scratch = new Uint8Array(SCRATCH_BYTES)
  private hits = 0
  private misses = 0

  /**
   * Returns the cache key of a check, the SHA-256 of public key ‖ signature ‖ message. The input is
   * unambiguous because the first two parts have fixed lengths. The key must be
   * collision-resistant, because an attacker who found a collision could pass off a forged vote as
   * verified.
   * @param check a well-formed check (see `isWellFormed`)
   */
  keyOf({ publicKey, message, signature }: SignatureCheck): string {
    const length = KEY_BYTES + SIGNATURE_BYTES + message.length
    const input = length <= SCRATCH_BYTES ? this.scratch.subarray(0, length) : new Uint8Array(length)
    input.set(publicKey, 0)
    input.set(signature, KEY_BYTES)
    input.set(message, KEY_BYTES + SIGNATURE_BYTES)
    return digestToString(sha256(input))
  }

  /** @returns the cached verdict, or undefined if there is none */
  get(key: string): boolean | undefined {
    if (this.accepted.get(key)) {
      this.hits++
      return true
    }
    if (this.rejected.get(key)) {
      this.hits++
      return false
    }
    this.misses++
    return undefined
  }

  /** Returns whether a verdict is cached, without counting a hit or a miss. */
  has(key: string): boolean {
    return this.accepted.get(key) !== undefined || this.rejected.get(key) !== undefined
  }

  set(key: string, verdict: boolean): void {
    const verdicts = verdict ? this.accepted : this.rejected
    verdicts.set(key, true)
  }

  stats(): VerificationCacheStats {
    return { hits: this.hits, misses: this.misses, entries: this.accepted.size + this.rejected.size }
  }
}

const staged = new Uint8Array(HASH_BYTES)
const u = new Uint16Array(staged.buffer) as unknown as SixteenCodeUnits

/**
 * Converts a digest to a string of sixteen UTF-16 code units, which a Map hashes and compares
 * faster than hex. The string never leaves this process, so byte order does not matter. The
 * arguments are written out because spreading a typed array costs three times as much, and this
 * runs for every signature.
 */
function digestToString(digest: Uint8Array): string {
  staged.set(digest)
  return String.fromCharCode(
    u[0],
    u[1],
    u[2],
    u[3],
    u[4],
    u[5],
    u[6],
    u[7],
    u[8],
    u[9],
    u[10],
    u[11],
    u[12],
    u[13],
    u[14],
    u[15]
  )
}

type SixteenCodeUnits = readonly [
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number
]
