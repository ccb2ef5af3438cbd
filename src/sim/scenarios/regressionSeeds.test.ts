/** @module-tag slow */
/**
 * Regression seeds from long runs (`npm run sim:long`) of the standard scenario with all faults.
 * Each seed once exposed a bug in the nodes or in the checkers. Newer rules would give it another history.
 */
import { expect, it } from 'vitest'
import { HIGHEST_UPGRADE } from '../../core/state/version'
import { createNodeFastVerifier, nodeFastSign } from '../../platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf'
import { violatedInvariant } from '../testing/runs'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

const REGRESSIONS = [
  ['L2: a transfer is stuck behind four invalidated transactions', 'vision', 20736],
  ['L1: the tentative chain is not finalised after the network heals', 'vision', 21445],
  ['S3: a Byzantine node is the first to assemble a certificate', 'vision', 20364],
  ['S3: a Byzantine node is the first to assemble a certificate, late in the run', 'vision', 20857],
  ['L2: a transfer with an already used nonce is expected to become final', 'midnight', 20128],
  [
    'S3: a partitioned authority restored from an old backup checkpoints a block that the other nodes have passed',
    'midnight',
    70002,
    7
  ],
  [
    'L1: after a checkpoint by a restored authority, the other nodes all wait for the one deciding node',
    'midnight',
    72020,
    7
  ],
  [
    'S1: an authority that lost its storage checkpoints a height again while the holder of its first checkpoint is partitioned',
    'chaos',
    74009,
    7
  ],
  [
    'L1: the authority waits indefinitely for missing nodes while the abstentions that it needs expire',
    'vision',
    75116,
    7
  ],
  ['L2: a busy agent never forwards its transactions when blocks take 10 s', 'midnight', 20026, null, 10_000],
  ['L2: a busy agent never forwards its transactions when blocks take 10 s', 'spacetime', 20025, null, 10_000],
  [
    'S1: an authority that voted at greater heights before a restart checkpoints alone while a larger set continues',
    'vision',
    20128
  ],
  ['a forgotten checkpoint is treated as valid after votes have finalised its block', 'vision', 20050]
] as const

it.each(REGRESSIONS)(
  'the standard simulation does not reproduce the past bug "%s" (%s consensus family, seed %i)',
  (_, family, seed, rules = null, blockIntervalMs = 2000) => {
    expect(
      violatedInvariant(platform, {
        family,
        seed,
        rules: rules ?? HIGHEST_UPGRADE,
        blockIntervalMs,
        virtualMs: 600_000,
        healAtMs: 420_000
      })
    ).toBeNull()
  }
)
