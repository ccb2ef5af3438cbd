import { expect, it } from 'vitest'
import { BucketTable } from './bucketTable.ts'
import { Random } from './random.ts'

it('gives each node its own rate-limit bucket for each peer, and resets those buckets when the node restarts', () => {
  const random = new Random(1)
  const table = new BucketTable(3)
  const start = node => [table.open(node), new Map()]
  const nodes = [0, 1, 2].map(start)
  for (let step = 1; step < 2000; step++) {
    const [node, peer] = [random.below(3), random.pick(['0', '1', '2', 'light'])]
    if (random.chance(20)) nodes[node] = start(node)
    const [shared, own] = nodes[node]
    expect(shared.get(peer)).toBe(own.get(peer) ?? 0)
    for (const buckets of nodes[node]) buckets.set(peer, step)
  }
})
