/** Checks that enough validators voted for whatever an honest node treats as certified (S3). */
import type { ChainRules } from '#core/chain/execute'
import { cachedHex } from '#core/encoding/bytes'
import { VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import type { ValidatorSet } from '#core/state/worldState'
import type { StoredCertificate } from '#node/ports'
import type { CheckerOptions } from './checkerOptions.ts'
import type { ReferenceValidators } from './referenceValidators.ts'
import type { SigningHistory } from './signingHistory.ts'
import { StoredVoters } from './storedVoters.ts'
import { Violation } from './violation.ts'

export class CertificateChecks {
  readonly options: CheckerOptions
  readonly #rules: ChainRules
  readonly #validators: ReferenceValidators
  readonly #signingRecords: SigningHistory
  /** Maps a hex public key to its node index. */
  readonly #nodes: ReadonlyMap<string, number>
  readonly #voters: StoredVoters

  /** @param keys the public keys of all nodes, by node index */
  constructor(
    rules: ChainRules,
    validators: ReferenceValidators,
    signingRecords: SigningHistory,
    keys: readonly Uint8Array[],
    options: CheckerOptions
  ) {
    this.options = options
    this.#rules = rules
    this.#validators = validators
    this.#signingRecords = signingRecords
    this.#nodes = new Map(keys.map((publicKey, node) => [cachedHex(publicKey), node]))
    this.#voters = new StoredVoters(keys)
  }

  /**
   * Checks S3: the voters must be distinct members of that height's validator set and hold more
   * than two thirds of its weight. The count does not use the code under test.
   */
  checkQuorum(node: number, { kind, hash, bytes }: StoredCertificate): void {
    if (kind === 'fallback') return
    const read = this.#voters.read(bytes)
    if (read?.kind !== (kind === 'finalise' ? VOTE_FINALISE : VOTE_NOTARISE) || read.hash !== hash)
      throw new Violation('S3', `node ${node} stored a certificate that is malformed or has the wrong kind or hash`)
    const { height, voters } = read
    // The set is unknown if the certificate is too far ahead of the reference chain. The blocks
    // below it are checked individually afterwards.
    const set = this.#validators.setAt(height)
    if (set === undefined) return
    const areDistinct =
      voters.every((voter, i) => i === 0 || voters[i - 1]! < voter) || new Set(voters).size === voters.length
    for (const voter of voters) {
      const index = this.#nodes.get(voter)
      if (
        index !== undefined &&
        this.options.isHonest?.(index) === true &&
        !this.#signingRecords.hasVoted(index, kind, height, hash)
      )
        throw new Violation(
          'S3',
          `node ${node}: the certificate at height ${height} contains a vote that node ${index} never cast`
        )
    }
    const weightIn = ({ weights }: ValidatorSet): number =>
      voters.reduce((sum, voter) => sum + (weights.get(voter) ?? 0), 0)
    const isQuorumOf = (known: ValidatorSet): boolean => areDistinct && 3 * weightIn(known) > 2 * known.total
    const { anchored, authority } = this.#rules.genesis
    const anchor = cachedHex(authority)
    if (kind === 'finalise' && anchored === 1 && set.weights.has(anchor) && !voters.includes(anchor))
      throw new Violation('S3', `node ${node}: the certificate at height ${height} lacks the anchor's vote`)
    if (isQuorumOf(set)) return
    // Votes cast before a recovery checkpoint arrived may form a notarisation under the previous
    // validator set. That set can itself come from an earlier checkpoint. This is safe because a
    // notarisation only allows the next block and finalises nothing.
    if (kind !== 'notarise' || !this.#validators.setsBefore(height).some(isQuorumOf))
      throw new Violation(
        'S3',
        `node ${node}: the certificate at height ${height} has only weight ${weightIn(set)} of ${set.total}`
      )
  }

  /** Checks that the votes cast at a snapshot's height can form a certificate, which no honest node has seen. */
  checkSnapshotVotes(node: number, height: number): void {
    const { isHonest } = this.options
    const { agents, committeeSize } = this.#rules.genesis
    const weights = this.#validators.setAt(height)?.weights
    const byzantineCount = [...this.#nodes].filter(
      ([key, index]) => isHonest?.(index) === false && weights?.has(key) !== false
    ).length
    const validatorCount = weights?.size ?? Math.min(agents.length, committeeSize || Infinity)
    if (3 * (this.#signingRecords.maxFinalisers(height) + byzantineCount) <= 2 * validatorCount)
      throw new Violation(
        'S3',
        `node ${node} adopted a snapshot at height ${height}, which has too few votes to be final`
      )
  }
}
