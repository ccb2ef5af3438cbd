/** All flawed rules, in the order of the table in docs/reference/flawed-rules.md. */
import type { FlawedRule } from './flawedRule.ts'
import { approvesInvalid, unlimitedVeto } from './chaos.ts'
import {
  leaderOnly,
  lowestBlockHash,
  ownBlockOnly,
  receivedVotesOnly,
  revoteWithoutLock,
  tallyAllHashes
} from './midnight.ts'
import { forcedRestart } from './forcedRestart.ts'
import { votesNotPersisted } from './votesNotPersisted.ts'
import { challengeIsBlockHash, challengeOnlyFromBlocks, plotNotBound } from './spacetime.ts'
import { heightTriedOnce, localPool, rerollsWithReplacement, slotFromNotice } from './vision.ts'

export const FLAWED_RULES: readonly FlawedRule[] = [
  ownBlockOnly,
  lowestBlockHash,
  leaderOnly,
  revoteWithoutLock,
  tallyAllHashes,
  receivedVotesOnly,
  localPool,
  rerollsWithReplacement,
  heightTriedOnce,
  slotFromNotice,
  challengeIsBlockHash,
  challengeOnlyFromBlocks,
  plotNotBound,
  votesNotPersisted,
  approvesInvalid,
  unlimitedVeto,
  forcedRestart
]
