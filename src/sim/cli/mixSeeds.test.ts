/**
 * Repeats runs of the room and hall mixes whose verdict was once wrong.
 * @module-tag slow
 */
import { parseArgs } from 'node:util'
import { expect, it } from 'vitest'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { runRoom } from '../engine/runRoom.ts'
import { planCampaign } from './campaign.ts'
import { FLAGS, readOptions } from './flags.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

function run(mix, family, seed) {
  const args = `--mix ${mix} --family ${family} --minutes 2 --seeds 1 --seed-start ${seed}`.split(' ')
  const campaign = planCampaign(readOptions(parseArgs({ args, options: FLAGS }).values))
  return runRoom(campaign.createRun(campaign.jobs[0]), platform)
}

it.each([
  ['a backup holds a checkpoint that no other node has', 'midnight', 777_006],
  ['a backup holds final blocks that no other node has', 'midnight', 885_480_657],
  ['a crash loses the second of two checkpoints that no other node has', 'chaos', 543_010_672],
  ['the anchor is restored while its clock is behind', 'chaos', 543_010_656]
])('a run passes in which %s (%s, seed %i)', (_, family, seed) => {
  expect(run('room', family, seed).report.failures).toEqual([])
})

it.each([
  ['a node holds the certificate of a block that a forced restart has discarded', 'room', 'chaos', 663_730_769],
  ['an impostor has not registered yet', 'room', 'chaos', 427_960_378],
  ['a checkpoint replaces the block on which a member has proposed', 'hall', 'midnight', 856_085_313]
])('a run passes in which %s (%s, %s, seed %i)', (_, mix, family, seed) =>
  expect(run(mix, family, seed).report.failures).toEqual([])
)

it.each([
  ['followers', 782_623_854],
  ['departed members', 201_939_246]
])('a run ends where a forced restart would abandon final blocks that only %s have', (_, seed) => {
  const { report, simulation } = run('hall', 'midnight', seed)
  expect([report.failures, simulation.isOutOfBound]).toEqual([[], true])
})
