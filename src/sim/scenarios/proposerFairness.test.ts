/** @module-tag slow */
/**
 * Tests that proposer selection is uniform over a chain of 10,000 blocks, each built and executed
 * by the real rules.
 */
import { describe, expect, it } from 'vitest'
import { buildBlock } from '#core/chain/execute'
import { createSigner } from '#core/crypto/ed25519'
import type { Signer } from '#core/crypto/ed25519'
import { taggedHash } from '#core/crypto/hash'
import { familyModule } from '#core/families/registry'
import { u32le } from '#core/encoding/bytes'
import { blockHash } from '#core/crypto/signing'
import { clockOn, createNetwork } from '#core/testing/network'
import { nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'

const HEIGHTS = 10_000
const AGENTS = 7
/**
 * The critical value of χ² with 6 degrees of freedom at p = 0.001. The keys and the VRF are fixed,
 * so the test is deterministic.
 */
const CHI_SQUARED_CRITICAL = 22.46

function countBlocksPerAgent(family: string, mode: number): number[] {
  const network = createNetwork(AGENTS, {
    heartbeatTtl: 2 * HEIGHTS,
    config: familyModule(family)!.defaultConfig(mode)
  })
  const rules = { ...network.rules, vrf: MODEL_VRF }
  const signers: Signer[] = Array.from({ length: AGENTS }, (_, i) =>
    createSigner(taggedHash('test-key', u32le(i)), nodeFastSign, MODEL_VRF)
  )
  const wins = signers.map(() => 0)
  let { hashBytes, state } = network.tree.final
  for (let height = 1; height <= HEIGHTS; height++) {
    const clock = clockOn({ state: state! })
    const familyRules = rules.familyOf(state!)
    const turns = signers.map(({ publicKey }) => familyRules.turnOf(state!, publicKey, clock))
    const first = turns.findIndex(turn => turn?.rank === 0)
    const built = buildBlock(
      rules,
      state!,
      hashBytes,
      signers[first]!,
      turns[first]!,
      familyRules.timestamp(state!, turns[first]!, clock.dueAt),
      []
    )
    wins[first]!++
    hashBytes = blockHash(network.networkId, built.header)
    state = built.state
  }
  return wins
}

describe('proposer fairness over 10,000 blocks', () => {
  const lotteries = [
    ['midnight', 0, 'A'],
    ['midnight', 1, 'B'],
    ['vision', 0, 'fixed']
  ] as const
  it.each(lotteries)(
    'the %s consensus family (variant %i, named %s) selects every agent as proposer about equally often',
    (family, mode) => {
      const wins = countBlocksPerAgent(family, mode)
      const expected = HEIGHTS / AGENTS
      expect(wins.reduce((sum, count) => sum + count, 0)).toBe(HEIGHTS)
      expect(
        wins.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0),
        wins.join(' ')
      ).toBeLessThan(CHI_SQUARED_CRITICAL)
    }
  )
})
