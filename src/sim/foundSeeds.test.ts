/** @module-tag slow */
/**
 * Regression seeds from long runs (`npm run sim:long`) of the standard scenario with all faults.
 * Each seed once exposed a bug in the nodes or in the checkers.
 */
import { expect, it } from 'vitest'
import { createNodeFast, nodeFastSign } from '../platform/crypto/nodeFast'
import { MODEL_VRF } from './modelVrf'
import { broken } from './testing/runs'

const platform = { fastVerify: createNodeFast(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

const FOUND = [
  ['L2: a transfer behind four void transactions', 'vision', 20736],
  ['L1: a healed network and its tentative chain', 'vision', 21445],
  ['S3: votes that a liar was the first to put together', 'vision', 20364],
  ['S3: the same, later in the run', 'vision', 20857],
  ['L2: a transfer with a used nonce, which is none', 'midnight', 20128],
  ['S3: an authority on an old copy of its disk, cut off from the others, anchors what they have left behind', 'midnight', 70002, 7],
  ['L1: the same among the others, who all wait for the one that decides', 'midnight', 72020, 7],
  ['S1: an authority that has lost its disk anchors a height anew, while the one who holds its first anchor is cut off', 'chaos', 74009, 7],
  ['L1: it waits for them for ever, and meanwhile the promises to rest that it needs run out', 'vision', 75116, 7],
  ['L2: transactions that a busy agent never handed on, where blocks take 10 s', 'midnight', 20026, null, 10_000],
  ['L2: the same', 'spacetime', 20025, null, 10_000],
  ['S1: an authority that has voted further up before a restart anchors alone, where a larger set goes on without it', 'vision', 20128],
  ['a forgotten anchor, whose block votes have made final since, is no anchor', 'vision', 20050]
] as const

it.each(FOUND)('avoids the bug "%s" (%s, seed %i)', (_, family, seed, rules = null, blockIntervalMs = 2000) => {
  expect(broken(platform, { family, seed, ...(rules && { rules }), blockIntervalMs, virtualMs: 600_000, healAtMs: 420_000 })).toBeNull()
})
