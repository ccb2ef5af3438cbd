import { expect, it } from 'vitest'
import { describeStateSync } from './snapshotNews.ts'

const LOADED = 'Loaded the snapshot of the room at #65, and checked it against the voters’ signatures.'

it.each([
  [
    { alreadyStored: 2, bytes: 44_625, peers: 1 },
    'It took 44.6 kB from 1 other node. This node already had 2 of its 13 parts.'
  ],
  [{ alreadyStored: 0, bytes: 2_500_000, peers: 3 }, 'It took 2.5 MB from 3 other nodes.'],
  [{ alreadyStored: 13, bytes: 0, peers: 0 }, 'This node already had 13 of its 13 parts.']
])('words a loaded snapshot with %o', (figures, expected) => {
  const { text } = describeStateSync({ kind: 'state-sync', step: 'complete', height: 65, chunks: 13, ...figures })
  expect(text).toBe(`${LOADED} ${expected}`)
})
