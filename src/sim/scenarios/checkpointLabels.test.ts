/** @module-tag slow */
import { expect, it } from 'vitest'
import { storedCheckpointHeight } from '#node/runtime/blocks/storedCheckpoint'
import { chainView } from '#node/views/nodeViews'
import { defaultRoom } from '../testing/defaultRoom.ts'

const labelsOf = core =>
  chainView(core).blocks.flatMap(({ height, checkpointHeight }) =>
    checkpointHeight === undefined ? [] : [[height, checkpointHeight]]
  )

it('a node labels a block as finalised by a recovery checkpoint only if it was, even after a restart or when reading the block from its store', async () => {
  const room = defaultRoom(5)
  room.join([1, 2, 3, 4])
  room.pass(24)
  for (const node of [2, 3, 4]) room.sim.crash(node, null, 'kept')
  room.pass(2)
  const lastByQuorum = room.height(0)
  expect(labelsOf(room.core(0))).toEqual([])
  room.pass(20)
  const [checkpoint] = room.checkpoints
  const expected = Array.from({ length: checkpoint - lastByQuorum }, (_, i) => [lastByQuorum + 1 + i, checkpoint])
  expect(expected.length).toBeGreaterThan(1)
  expect(room.height(0)).toBeGreaterThan(checkpoint + 1)
  expect([labelsOf(room.core(0)), labelsOf(room.core(1))]).toEqual([expected, expected])

  room.sim.crash(1, null, 'kept')
  room.join([1])
  expect(labelsOf(room.core(1))).toEqual(expected)

  const { blocks, certificates } = room.sim.nodes[1].store.load().stored
  const store = {
    range: async from => blocks.filter(({ height }) => height >= from),
    certificate: async (kind, height) => certificates.find(each => each.kind === kind && each.height === height) ?? null
  }
  const heights = [lastByQuorum, lastByQuorum + 1, checkpoint, checkpoint + 1]
  expect(await Promise.all(heights.map(height => storedCheckpointHeight(store, height)))).toEqual([
    undefined,
    checkpoint,
    checkpoint,
    undefined
  ])
})
