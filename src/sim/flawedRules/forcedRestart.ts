/**
 * A flawed way to change the validator set: the authority treats a timeout as proof that the
 * missing validators have left. It runs the real forced restart (`--anchor-after`).
 */
import { defineFlawedRule } from './flawedRule.ts'
import { startTrial, useBaseFamily } from './trial.ts'

/** When the authority and one other node are cut off from the remaining five, in virtual ms. */
const PARTITION_AT_MS = 4500
/** How long the authority lets the room stay paused before it forces a restart. */
const FORCE_AFTER_MS = 10_000
/** The virtual length of a run that does not fork. */
const RUN_MS = 30_000

export const forcedRestart = defineFlawedRule({
  id: 'forced-restart',
  family: 'all',
  flawedRule:
    'When the room has been paused for ten seconds, the server removes the missing validators and carries on.',
  soundRule:
    'The server changes the validators only if it can prove that the old set will finalise nothing more (R14). Otherwise it waits.',
  symptom:
    'The server and one other node are cut off from five validators, which still have a quorum. The server declares its own block final, although the five have finalised another. Every node is honest.',
  storedSeed: 1,
  measures: {
    forked: { label: 'heights with two final blocks (stops at the fork, or after 30 s)', unit: '', expected: '> 0' },
    majority: { label: 'final blocks on the side of five, until then', unit: '' }
  },
  run(isSound, seed, platform) {
    const scenario = { recovery: 'proven' as const, anchorAfterMs: isSound ? null : FORCE_AFTER_MS }
    const trial = startTrial({ seed, nodes: 7, endsAtFork: true, family: useBaseFamily, scenario }, platform)
    trial.runUntil(PARTITION_AT_MS).simulation.partition([0, 1])
    trial.runUntil(RUN_MS)
    return trial.result({ forked: trial.forkedHeights() + trial.forkHalts, majority: trial.topHeight() }, 'S1')
  },
  failed: ({ forked }) => forked > 0
})
