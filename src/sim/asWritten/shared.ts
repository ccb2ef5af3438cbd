/** A rule that all designs had: promises live in memory only. */
import type { Fault, FaultPlan } from '../faultPlan'
import { asWritten } from './asWritten'
import { openLab } from './lab'
import { plainFamily } from './labFamily'

/** Virtual time of a run, and from block to block, ms: so far apart that the first height is over before the second is due. */
const RUN_MS = 30_000
const INTERVAL_MS = 10_000
/** The line of every height. The last two are those who forget. */
const [FIRST, SECOND, THIRD, FOURTH] = [0, 1, 2, 3]

const cutOff = (node: number, at: number, until: number, both: number[] = []): Fault => ({ kind: 'partition', left: [node], both, oneWay: false, at, until })
const bothCrash = (at: number, until: number): Fault[] => [THIRD, FOURTH].map(node => ({ kind: 'crash', node, writes: 'lost', at, until }))

/** Nobody lies. Crashes at random times come to the same end, but in one of some thousand heights. */
const PLAN: FaultPlan = [
  // The first block is not heard, so the second gets three votes. Only its maker learns that.
  cutOff(FIRST, 0, 12_000),
  cutOff(THIRD, 0, 12_000, [SECOND]),
  // The two forget that vote, and make the first block final.
  ...bothCrash(11_800, 12_000),
  cutOff(SECOND, 11_800, 21_300),
  // They are off before their disks have that, and come back to a block that was built on the second.
  ...bothCrash(14_000, 21_300),
  cutOff(FIRST, 14_000, RUN_MS)
]

export const votesNotPersisted = asWritten({
  id: 'votes-not-persisted',
  family: 'all',
  seedRule: 'A node knows what it has voted for as long as it runs.',
  soundRule: 'A vote leaves the node after its row was read and written in one transaction (R6).',
  seen: 'Two of four vote for a block, lose their power, and make another one of that height final. After a second crash they go on from the first. Nobody has lied, and two blocks are final.',
  storedSeed: 1,
  measures: {
    broken: { label: 'promises broken until the first fork, or in 30 s', unit: '', expected: '> 0' },
    forked: { label: 'heights with two final blocks, until the first one or 30 s', unit: '', expected: '> 0' },
    heights: { label: 'heights final', unit: '' }
  },
  run(soundRule, seed, platform) {
    const lab = openLab(
      {
        seed,
        nodes: 4,
        endsAtFork: true,
        family: (config, genesis, { signers }) => plainFamily(config, genesis, () => signers.map(({ publicKey }) => ({ publicKey, ticket: publicKey }))),
        ...(soundRule ? {} : { mutant: { forgetVotes: true } }),
        scenario: { virtualMs: RUN_MS, healAtMs: RUN_MS, blockIntervalMs: INTERVAL_MS },
        plan: PLAN
      },
      platform
    ).runUntil(RUN_MS)
    const broken = lab.violations.filter(({ invariant }) => invariant === 'S5').length
    return { figures: { broken, forked: lab.forkedHeights() + lab.refusals, heights: lab.topHeight() }, violation: lab.violation('S1') ?? lab.violation() }
  },
  failed: ({ broken, forked }) => broken > 0 && forked > 0
})
