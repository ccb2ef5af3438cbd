/**
 * Generates the golden vectors in vectors/spacetime.json. They cover a chain of fourteen blocks
 * from three founders with plots of 8, 16 and 32 leaves, a chain with a single founder, and
 * difficulty adjustments at the limits of a u64. A test regenerates them and recomputes every
 * score, rank and root independently.
 */
import { toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import { Genesis } from '#core/schema'
import { appendBlock, clockOn } from '#core/testing/network'
import type { TestNetwork } from '#core/testing/network'
import { decodeSpaceClaim } from '../claim.ts'
import { scorePositionPermille, retarget, SpaceMemory, targetOf } from '../difficulty.ts'
import { createSpaceNetwork } from './spaceNetwork.ts'
import { challengeOf } from '#core/plots/challenge'
import { STATE_VERSION } from '#core/state/version'

const VECTOR_HEIGHTS = 14
const SINGLE_HEIGHTS = 3

/** Returns each founder's proof of space on this parent, omitting founders that have none. */
function turnsOn(network: TestNetwork, parent: BlockEntry): object[] {
  const family = network.rules.familyOf(parent.state!)
  return network.signers.flatMap(({ publicKey }) => {
    const turn = family.turnOf(parent.state!, publicKey, clockOn(parent))
    const claim = turn === null ? null : decodeSpaceClaim(turn.claim)
    if (turn === null || claim === null) return []
    const { plot, leaf, window, score, siblings } = claim
    return [
      {
        proposer: toHex(publicKey),
        rank: turn.rank,
        plot,
        leaf,
        window,
        score: toHex(score),
        siblings: siblings.map(toHex)
      }
    ]
  })
}

function blockVector(network: TestNetwork, parent: BlockEntry, entry: BlockEntry): object {
  const { header } = entry
  const { previousSeed } = parent.state!.chain
  return {
    height: header.height,
    rankSeed: toHex(previousSeed),
    challenge: toHex(challengeOf(previousSeed, header.height, 0)),
    turns: turnsOn(network, parent),
    proposer: toHex(header.proposer),
    rank: header.rank,
    timestamp: header.timestamp,
    claim: toHex(header.claim),
    seed: toHex(header.seed),
    stateRoot: toHex(header.stateRoot),
    hash: entry.hash,
    difficulty: SpaceMemory.deserialize(entry.state!.memory).difficulty.toString()
  }
}

function chainVector(leaves: readonly number[], heights: number): object {
  const network = createSpaceNetwork(leaves, { schemaVersion: STATE_VERSION })
  let parent = network.tree.final
  const blocks: object[] = []
  for (let height = 1; height <= heights; height++) {
    const entry = appendBlock(network, parent)
    blocks.push(blockVector(network, parent, entry))
    parent = entry
  }
  return {
    genesis: toHex(encode(Genesis, network.genesis)),
    networkId: toHex(network.networkId),
    genesisTime: network.genesis.time,
    genesisSeed: toHex(network.tree.final.header.seed),
    plots: network.genesis.plots.map(({ owner, seed, leaves: count, root }) => ({
      owner: toHex(owner),
      seed: toHex(seed),
      leaves: count,
      root: toHex(root)
    })),
    blocks
  }
}

/** Each row holds a difficulty, an expected duration and an actual duration in milliseconds. */
const RETARGETS: readonly (readonly [bigint, bigint, bigint])[] = [
  [100n, 1_120_000n, 1_120_000n],
  [100n, 1_120_000n, 2_240_000n],
  [100n, 1_120_000n, 560_000n],
  [1n, 1_120_000n, 1n << 52n],
  [1n << 63n, 1_120_000n, 1_120_000n],
  [(1n << 63n) + 1n, 1_120_000n, 1_120_000n],
  [(1n << 63n) + 1n, 1_120_000n, 1_119_999n],
  [(1n << 64n) - 1n, 1_120_000n, 1_000_000n],
  [(1n << 64n) - 1n, 1_120_000n, 2_240_000n]
]

/**
 * The inputs for the rank vectors. Each row holds a proof's score, the total number of plot entries
 * (leaves) and the number of the challenge window.
 */
const RANKS: readonly (readonly [bigint, bigint, number])[] = [
  [0n, 1n, 0],
  [(1n << 256n) - 1n, 1n, 0],
  [1n << 255n, 7n, 0],
  [(1n << 256n) - 1n, 1n << 37n, 0],
  [(1n << 256n) - 1n, 1n << 37n, 19],
  [(1n << 256n) - 1n, 1n << 37n, 20],
  [(1n << 256n) - 1n, 1n << 37n, 740],
  [1n << 255n, 3n, 0xffff_ffff]
]

/**
 * The inputs for the score target vectors. Each row holds a difficulty and the number of the
 * challenge window.
 */
const TARGETS: readonly (readonly [bigint, number])[] = [
  [1n, 0],
  [86n, 0],
  [86n, 19],
  [86n, 20],
  [86n, 60],
  [1n << 63n, 0],
  [(1n << 64n) - 1n, 39]
]

/** @returns JSON-serialisable data, with bytes in hex and large integers in decimal */
export function spacetimeVectors(): object {
  return {
    about:
      'Golden vectors of spacetime. Made by src/core/families/spacetime/testing/vectors.ts; vectors.test.ts beside the rules compares.',
    chain: chainVector([8, 16, 32], VECTOR_HEIGHTS),
    single: chainVector([2], SINGLE_HEIGHTS),
    retargets: RETARGETS.map(([difficulty, expectedMs, actualMs]) => ({
      difficulty: difficulty.toString(),
      expectedMs: expectedMs.toString(),
      actualMs: actualMs.toString(),
      next: retarget(difficulty, expectedMs, actualMs).toString()
    })),
    ranks: RANKS.map(([score, leaves, window]) => ({
      score: score.toString(),
      leaves: leaves.toString(),
      window,
      place: scorePositionPermille(score, leaves, window)
    })),
    targets: TARGETS.map(([difficulty, window]) => ({
      difficulty: difficulty.toString(),
      window,
      target: targetOf(difficulty, window).toString()
    }))
  }
}
