import { expect, it } from 'vitest'
import { GenerationMap } from '#core/generationMap'
import { Random } from './random.ts'
import { SeenTable } from './seenTable.ts'

it('the shared table of seen messages behaves like a separate GenerationMap for each node, and clears a node’s entries when that node restarts', () => {
  const random = new Random(1)
  const table = new SeenTable(3, 8)
  const start = node => [table.open(node), new GenerationMap(8)]
  const nodes = [0, 1, 2].map(start)
  const messages = new Map()
  for (let step = 0; step < 5000; step++) {
    const [node, id] = [random.below(3), String(random.below(16))]
    if (random.chance(10)) nodes[node] = start(node)
    const [shared, own] = nodes[node]
    // The same id occasionally arrives as a new object.
    if (!messages.has(id) || random.chance(100)) messages.set(id, { id, generations: null })
    expect(shared.get(messages.get(id))).toBe(own.get(id))
    if (random.chance(300)) continue
    shared.set(messages.get(id), true)
    own.set(id, true)
  }
})
