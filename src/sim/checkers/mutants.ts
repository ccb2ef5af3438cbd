/**
 * Deliberate bugs for mutation testing. The simulator's checkers must catch every one of them. Two
 * resemble plausible design choices: letting a validator's preferences (taste) influence which
 * block is best, and omitting certificates to save bytes.
 */
import { toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { transactionRules } from '#core/chain/execute'
import type { ChainRules, TransactionRules } from '#core/chain/execute'
import { decode } from '#core/encoding/codec'
import { makeCertificate } from '#core/consensus/certificates'
import { RankedRounds } from '#core/consensus/rankedRounds'
import type { Family } from '#core/families/family'
import type { Failure } from '#core/result'
import { TransferPayload, VOTE_FINALISE } from '#core/schema'
import type { Vote } from '#core/schema'
import { TX_TRANSFER } from '#core/transactions/dispatcher'
import { isQuorum } from '#core/state/worldState'
import type { ValidatorSet, WorldState } from '#core/state/worldState'
import type { MessageOf } from '#core/encoding/wire'
import { BACKING_MUTANTS } from './backingMutants.ts'
import { COMMITTEE_MUTANTS } from './committeeMutants.ts'
import { FAULT_FREE } from '../engine/scenario.ts'
import type { Mutant, Scenario } from '../engine/scenario.ts'

/**
 * Breaks R5: a node votes to finalise the block that won the round even if it has also voted to
 * notarise another block at that height.
 */
class FinaliseAlways extends RankedRounds {
  protected override mayFinalise(): boolean {
    return true
  }
}

/**
 * Breaks R3: a node's own preferences (taste) influence which block it considers best, so each node
 * waits for a different block.
 */
class TasteInComparison extends RankedRounds {
  protected override compare(a: BlockEntry, b: BlockEntry): number {
    return a.header.rank + this.tasteOf(a) - b.header.rank - this.tasteOf(b)
  }
}

/** Breaks R3: an equivocating proposer is never disqualified and keeps receiving votes. */
class NoDisqualification extends RankedRounds {
  protected override get disqualifies(): boolean {
    return false
  }
}

/** Breaks R4: about half of the weight counts as a quorum. */
class HalfQuorum extends RankedRounds {
  override setAt(height: number): ValidatorSet | null {
    const set = super.setAt(height)
    return set === null ? null : { ...set, total: Math.floor((set.total * 2) / 3) }
  }
}

/**
 * Breaks R9: uses the validator set of four epochs earlier, so validators convicted since then
 * still vote.
 */
class OldSet extends RankedRounds {
  override setAt(height: number): ValidatorSet | null {
    return super.setAt(Math.max(1, height - 4 * this.tree.rules.genesis.epochLength))
  }
}

/**
 * Breaks R4: adds up the votes for all blocks at a height. The block whose vote brings the sum to a
 * quorum wins.
 */
class TallyOverHashes extends RankedRounds {
  override addVote(vote: Vote): Failure | null {
    const failure = super.addVote(vote)
    const record = this.peek(vote.height)
    const set = this.setAt(vote.height)
    if (record === undefined || set === null || vote.height <= this.tree.final.height) return failure
    const finalises = vote.kind === VOTE_FINALISE
    const all = new Map(
      [...(finalises ? record.finalise : record.notarise).values()].flatMap(({ votes }) =>
        votes.map(each => [toHex(each.voter), each] as const)
      )
    )
    if (
      !isQuorum(
        [...all.keys()].reduce((sum, voter) => sum + (set.weights.get(voter) ?? 0), 0),
        set.total
      )
    )
      return failure
    const hash = toHex(vote.hash)
    const certificate = makeCertificate(vote.kind, vote.height, vote.hash, all)
    if (finalises) record.finalisation ??= certificate
    else if (!record.notarisations.has(hash)) record.notarisations.set(hash, certificate)
    this.markDirty()
    return failure
  }
}

/** Breaks R1: ranks blocks by their hashes, which a proposer can vary. */
class RankFromBlockHash extends RankedRounds {
  protected override compare(a: BlockEntry, b: BlockEntry): number {
    return a.hash < b.hash ? -1 : 1
  }

  override timeOf(entry: BlockEntry, parent: BlockEntry): number {
    const position = this.tree
      .at(entry.height)
      .filter(other => other.parent === entry.parent && other.hash < entry.hash).length
    // Allow half a slot for all proposals to arrive.
    return this.startOf(parent) + Math.floor(this.slotMs / 2) + position * this.slotMs
  }
}

/** Breaks R10: does not compare a block's timestamp with the local clock. */
class TimeAhead extends RankedRounds {
  override timeOf(entry: BlockEntry, parent: BlockEntry): number {
    return super.timeOf(entry, parent) === entry.header.timestamp - parent.state!.config.slotMs
      ? this.startOf(parent)
      : super.timeOf(entry, parent)
  }
}

/** Replaces some functions of every consensus family. */
function patchFamilies(change: (family: Family) => Partial<Family>): NonNullable<Mutant['rules']> {
  return rules => {
    const changed = new WeakMap<Family, Family>()
    return {
      familyOf(parent: WorldState): Family {
        const family = rules.familyOf(parent)
        const known = changed.get(family) ?? { ...family, ...change(family) }
        changed.set(family, known)
        return known
      }
    }
  }
}

/** Makes every family's `checkTurn` ignore failures with these codes. */
function ignoreTurnFailures(...codes: readonly string[]): NonNullable<Mutant['rules']> {
  return patchFamilies(family => ({
    checkTurn(parent, header) {
      const failure = family.checkTurn(parent, header)
      return failure !== null && codes.includes(failure.code) ? null : failure
    }
  }))
}

/** Replaces `check` or `apply` in the transaction rules. */
function patchTransactionRules(
  change: (rules: TransactionRules) => Partial<TransactionRules>
): NonNullable<Mutant['rules']> {
  return (rules: ChainRules) => ({ transactions: { ...transactionRules(rules), ...change(transactionRules(rules)) } })
}

/**
 * Gives every node a proof-of-space plot at genesis. A plot that is registered later takes dozens
 * of blocks to become usable.
 */
const WITH_PLOTS: Partial<Scenario> = { family: 'spacetime', plots: true }
/** One Byzantine node and no other faults, so that a violation has a single cause. */
const ONE_ADVERSARY: Partial<Scenario> = { ...FAULT_FREE, byzantine: 1 }

export const MUTANTS: readonly Mutant[] = [
  {
    name: 'finalise-always',
    breaks: 'R5: a validator votes to finalise although it notarised another block',
    finds: ['S1', 'S5'],
    rounds: FinaliseAlways,
    blindStore: true
  },
  {
    name: 'votes-forgotten',
    breaks: 'R6: vote records are lost in a crash',
    finds: ['S1', 'S5'],
    forgetVotes: true
  },
  {
    name: 'taste-in-comparison',
    breaks: 'R3: taste decides which block is better',
    finds: ['L1'],
    rounds: TasteInComparison
  },
  {
    name: 'no-disqualification',
    breaks: 'R3: an equivocating proposer keeps blocking the ranks after it',
    finds: ['L1'],
    rounds: NoDisqualification,
    // A recovery checkpoint would end the stall and hide the bug.
    scenario: { liars: ['twoFaces'], recovery: 'none' },
    seeds: 30,
    seenWith: 23
  },
  {
    name: 'mark-of-finals',
    breaks: 'R6: the watermark tracks only final blocks, so a node with an outdated database votes again above them',
    finds: ['S1', 'S5'],
    laggingWatermark: true,
    scenario: { byzantine: 0, wipeMilli: 30 }
  },
  {
    name: 'said-too-soon',
    breaks: 'R6: a vote is sent before it is stored',
    finds: ['S5'],
    hastyStore: true,
    scenario: FAULT_FREE,
    seeds: 2
  },
  { name: 'half-quorum', breaks: 'R4: half of the weight is a quorum', finds: ['S1', 'S3'], rounds: HalfQuorum },
  {
    name: 'tally-over-hashes',
    breaks: 'R4: votes for all blocks at a height are added up',
    finds: ['S1', 'S3'],
    rounds: TallyOverHashes
  },
  {
    name: 'old-set',
    breaks: 'R9: certificates are checked against the validator set of an earlier epoch',
    finds: ['S1', 'S3'],
    rounds: OldSet,
    scenario: { liars: ['equivocate'] }
  },
  {
    name: 'proofs-withheld',
    breaks: 'R7: retransmissions omit the certificates of earlier rounds',
    finds: ['L1', 'L3', 'S1'],
    withholdProofs: true,
    seenWith: 3
  },
  {
    name: 'rank-from-block-hash',
    breaks: 'R1: the block with the lowest hash ranks first',
    finds: ['R1'],
    rounds: RankFromBlockHash,
    scenario: FAULT_FREE,
    seeds: 2
  },
  {
    name: 'time-ahead',
    breaks: 'R10: validators vote for blocks with future timestamps',
    finds: ['R10'],
    rounds: TimeAhead,
    scenario: { ...ONE_ADVERSARY, liars: ['ahead'] },
    seeds: 2
  },
  {
    name: 'nonce-unchecked',
    breaks: 'S9: a transaction is applied every time it is sent',
    finds: ['S9'],
    everywhere: true,
    rules: patchTransactionRules(({ check }) => ({
      check(context, transaction) {
        const nonce = context.state.agent(transaction.sender)?.nonce ?? 0
        return check(context, transaction.nonce < nonce ? { ...transaction, nonce } : transaction)
      }
    })),
    scenario: { liars: ['replay'], transfersPerMinute: 240 },
    seeds: 5
  },
  {
    name: 'coins-minted',
    breaks: 'S6: a transfer credits the recipient without debiting the sender',
    finds: ['S6'],
    everywhere: true,
    rules: patchTransactionRules(({ apply }) => ({
      apply(context, transaction) {
        apply(context, transaction)
        const payload = transaction.kind === TX_TRANSFER ? decode(TransferPayload, transaction.payload) : null
        const sender = context.state.agent(transaction.sender)
        if (payload?.ok === true && sender !== null)
          context.state.update(transaction.sender, { balance: sender.balance + payload.value.amount })
      }
    })),
    scenario: FAULT_FREE,
    seeds: 2
  },
  {
    name: 'foreign-heartbeat',
    breaks: 'a heartbeat may reference a block of another chain',
    finds: ['F1'],
    everywhere: true,
    rules: patchTransactionRules(({ check }) => ({
      check(context, transaction) {
        const failure = check(context, transaction)
        return failure?.code === 'foreign-heartbeat' ? null : failure
      }
    })),
    scenario: { ...ONE_ADVERSARY, liars: ['foreign'] },
    seeds: 2
  },
  {
    name: 'slot-of-another',
    breaks: 'a block is accepted in a slot that its proposer does not hold',
    finds: ['S4'],
    rules: ignoreTurnFailures('bad-rank'),
    scenario: { ...ONE_ADVERSARY, family: 'vision', liars: ['impostor'] },
    seeds: 3
  },
  {
    name: 'plot-not-bound',
    breaks: 'a proof of space is accepted from a node that does not own the plot',
    finds: ['F2'],
    everywhere: true,
    rules: ignoreTurnFailures('foreign-plot'),
    scenario: { ...ONE_ADVERSARY, ...WITH_PLOTS, liars: ['impostor'] },
    seeds: 3,
    seenWith: 2
  },
  {
    name: 'proof-counts-twice',
    breaks: 'a proof of space is accepted for any challenge',
    finds: ['F2'],
    everywhere: true,
    rules: ignoreTurnFailures('wrong-score'),
    scenario: { ...ONE_ADVERSARY, ...WITH_PLOTS, liars: ['impostor'] },
    seeds: 3
  },
  {
    name: 'line-by-arrival',
    breaks: 'R1: the proposer ranking depends on the order of queries',
    finds: ['F3'],
    rules: patchFamilies(family => {
      let calls = 0
      return { ranking: parent => (calls++ % 2 === 0 ? family.ranking(parent) : family.ranking(parent).toReversed()) }
    }),
    scenario: FAULT_FREE,
    seeds: 2
  },
  {
    name: 'orphans-unbounded',
    breaks: 'S10: orphan blocks accumulate without limit',
    finds: ['S10'],
    limits: { orphans: { blocks: Infinity, parentsPerProposer: Infinity } },
    scenario: { ...ONE_ADVERSARY, liars: ['flood'] },
    seeds: 2
  },
  {
    name: 'mempool-unbounded',
    breaks: 'S10: the mempool grows without limit',
    finds: ['S10'],
    limits: { mempool: { transactions: Infinity, perSender: Infinity } },
    scenario: { ...ONE_ADVERSARY, liars: ['flood'] },
    seeds: 2
  },
  {
    name: 'snapshot-of-another-height',
    breaks: 'S8: a snapshot is labelled with the wrong height',
    finds: ['S8'],
    commit: ({ snapshot, ...batch }) => ({
      ...batch,
      snapshot:
        snapshot === null
          ? null
          : { ...snapshot, snapshot: { ...snapshot.snapshot, height: snapshot.snapshot.height - 1 } }
    }),
    scenario: { ...FAULT_FREE, virtualMs: 200_000 },
    seeds: 2
  },
  ...COMMITTEE_MUTANTS,
  ...BACKING_MUTANTS
]

/**
 * Reduces a `roundsReply` to what the `proofs-withheld` mutant sends: only the newest votes, and no
 * certificates.
 */
export function withoutProofs({ value: { announces, votes } }: MessageOf<'roundsReply'>): MessageOf<'roundsReply'> {
  const newest = Math.max(0, ...votes.map(vote => vote.height))
  return {
    kind: 'roundsReply',
    value: {
      announces: announces.map(announce => ({ ...announce, parentCertificate: [] })),
      votes: votes.filter(vote => vote.height === newest),
      certificates: []
    }
  }
}
