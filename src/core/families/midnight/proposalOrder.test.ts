import { expect, it } from 'vitest'
import { toHex } from '../../encoding/bytes.ts'
import { playgroundConfig } from '../../chain/genesis.ts'
import { createNetwork, makeBlock } from '../../testing/network.ts'
import { midnight } from './rules.ts'

it.each([
  ['lowestHash', 0],
  ['vrf', 1],
  ['leader', 3]
])('prefers the best-ranked of the proposed blocks in the %s consensus mode (R3)', (_, mode) => {
  const network = createNetwork(4, { config: playgroundConfig(midnight.defaultConfig(mode)) })
  const parent = network.tree.final
  const family = network.rules.familyOf(parent.state)
  const ranking = family.ranking(parent.state)
  const blocks = [0, 1, 2, 3].map(rank => makeBlock(network, parent, { rank }))
  for (let mask = 1; mask < 16; mask++) {
    const ranks = [3, 2, 1, 0].filter(rank => (mask >> rank) & 1)
    const [preferred] = ranks.map(rank => blocks[rank].header).sort((a, b) => family.compare(a, b))
    expect(toHex(preferred.proposer)).toBe(toHex(ranking[Math.min(...ranks)].publicKey))
  }
})
