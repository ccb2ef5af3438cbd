/**
 * A flawed rule: a node keeps its vote records only in memory.
 */
import type { Fault, FaultPlan } from '../faults/faultPlan.ts'
import { defineFlawedRule } from './flawedRule.ts'
import { startTrial } from './trial.ts'
import { plainFamily } from './plainFamily.ts'

/**
 * The virtual duration of the run. `INTERVAL_MS`, the block interval, is long enough for the first
 * height to end before the second is due.
 */
const RUN_MS = 30_000
const INTERVAL_MS = 10_000
/**
 * The nodes in proposer order, which is the same at every height. The last two crash and lose their
 * vote records.
 */
const [FIRST, SECOND, THIRD, FOURTH] = [0, 1, 2, 3]

const isolate = (node: number, at: number, until: number, both: number[] = []): Fault => ({
  kind: 'partition',
  left: [node],
  both,
  oneWay: false,
  at,
  until
})
const crashLastTwo = (at: number, until: number): Fault[] =>
  [THIRD, FOURTH].map(node => ({ kind: 'crash', node, writes: 'lost', at, until }))

/**
 * A fault plan that forks the chain although every node is honest. Random crashes cause the same
 * fork, but only once in a few thousand heights.
 */
const PLAN: FaultPlan = [
  // FIRST's block reaches no other node, so SECOND's block gets three votes. Only SECOND sees that
  // quorum.
  isolate(FIRST, 0, 12_000),
  isolate(THIRD, 0, 12_000, [SECOND]),
  // THIRD and FOURTH crash, forget their votes, and finalise FIRST's block.
  ...crashLastTwo(11_800, 12_000),
  isolate(SECOND, 11_800, 21_300),
  // They crash again before storing that result, and restart to find a block built on SECOND's
  // block.
  ...crashLastTwo(14_000, 21_300),
  isolate(FIRST, 14_000, RUN_MS)
]

export const votesNotPersisted = defineFlawedRule({
  id: 'votes-not-persisted',
  family: 'all',
  flawedRule: 'A node keeps its votes only in memory, so it forgets them when it restarts.',
  soundRule: 'A node sends a vote only after checking and storing its vote record in one database transaction (R6).',
  symptom:
    'Two of four nodes vote for a block, crash, and then finalise a different block at the same height. After a second crash they build on the original block. Every node is honest, yet two blocks are final.',
  storedSeed: 1,
  measures: {
    broken: { label: 'conflicting votes (until the first fork, or in 30 s)', unit: '', expected: '> 0' },
    forked: { label: 'heights with two final blocks (stops at the first, or after 30 s)', unit: '', expected: '> 0' },
    heights: { label: 'final blocks', unit: '' }
  },
  run(isSound, seed, platform) {
    const trial = startTrial(
      {
        seed,
        nodes: 4,
        endsAtFork: true,
        family: (config, genesis, { signers }) =>
          plainFamily(config, genesis, () => signers.map(({ publicKey }) => ({ publicKey, ticket: publicKey }))),
        ...(isSound ? {} : { mutant: { forgetVotes: true } }),
        scenario: { virtualMs: RUN_MS, healAtMs: RUN_MS, blockIntervalMs: INTERVAL_MS },
        plan: PLAN
      },
      platform
    ).runUntil(RUN_MS)
    const broken = trial.violations.filter(({ invariant }) => invariant === 'S5').length
    return trial.result({ broken, forked: trial.forkedHeights() + trial.forkHalts, heights: trial.topHeight() }, 'S1')
  },
  failed: ({ broken, forked }) => broken > 0 && forked > 0
})
