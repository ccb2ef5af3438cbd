import { describe, expect, it } from 'vitest'
import type { LabAction, LabScript } from '#shared/lab/lab'
import { applyFaultKey, nodeFaults, togglePartitionSide, withFault, withoutSplitAt } from './faults.ts'

const room = (acts: readonly LabAction[] = []): LabScript => ({
  family: 'midnight',
  mode: null,
  seed: 1,
  nodes: 4,
  acts
})
const split = (left: number[], at: number, until: number | null = null): LabAction => ({ do: 'split', left, at, until })

describe('partitioning with the keyboard', () => {
  it('moves nodes to the isolated side of a partition one at a time, and back again', () => {
    const first = togglePartitionSide(room(), 2, 1000)
    expect(first).toEqual([split([2], 1000)])
    const second = togglePartitionSide(room(first), 0, 1000)
    expect(second).toEqual([split([0, 2], 1000)])
    expect(togglePartitionSide(room(togglePartitionSide(room(second), 0, 1000)), 2, 1000)).toEqual([])
  })

  it('splits a partition fault in two when a node changes sides, and keeps the planned end time', () => {
    expect(togglePartitionSide(room([split([0, 1], 1000, 9000)]), 1, 3000)).toEqual([
      split([0, 1], 1000, 3000),
      split([0], 3000, 9000)
    ])
  })

  it('ends the partition when all nodes are on the same side', () => {
    expect(togglePartitionSide(room([split([0, 1, 2], 1000)]), 3, 2000)).toEqual([split([0, 1, 2], 1000, 2000)])
  })

  it('isolates the selected node when T is pressed', () => {
    expect(applyFaultKey(room(), { node: 1 }, 500, 't')).toEqual([split([1], 500)])
  })
})

describe('a fault that is added after a step back', () => {
  it.each(['o', 's', 'x'] as const)('starts the same fault earlier (key %s)', key => {
    const [earlier, later] = [100, 200].map(at => nodeFaults(2, at)[key])
    expect(applyFaultKey(room([later]), { node: 2 }, 100, key)).toEqual([earlier])
    expect(applyFaultKey(room([later]), { node: 3 }, 100, key)).toEqual([later, nodeFaults(3, 100)[key]])
  })

  it('starts the same split earlier, and ends where another begins', () => {
    expect(withFault([split([0, 1], 200, 900)], split([0, 1], 100))).toEqual([split([0, 1], 100, 900)])
    expect(withFault([split([0], 200)], split([0, 1], 100))).toEqual([split([0], 200), split([0, 1], 100, 200)])
  })
})

it('reconnects a network that a link has split twice', () => {
  const acts = [split([0], 100), split([1], 200), split([2], 900)]
  expect(withoutSplitAt(acts, 300)).toEqual([split([0], 100, 300), split([1], 200, 300), split([2], 900)])
})
