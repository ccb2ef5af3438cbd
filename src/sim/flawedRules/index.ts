/** All flawed rules, in the order of the table in docs/reference/flawed-rules.md. */
import type { FlawedRule } from './flawedRule'
import { approvesInvalid, unlimitedVeto } from './chaos'
import {
  leaderOnly,
  lowestBlockHash,
  ownBlockOnly,
  receivedVotesOnly,
  revoteWithoutLock,
  tallyAllHashes
} from './midnight'
import { forcedRestart } from './forcedRestart'
import { votesNotPersisted } from './votesNotPersisted'
import { challengeIsBlockHash, challengeOnlyFromBlocks, plotNotBound } from './spacetime'
import { heightTriedOnce, localPool, rerollsWithReplacement, slotFromNotice } from './vision'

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
