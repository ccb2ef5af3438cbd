import { describe, expect, it } from 'vitest'
import { toHex } from '../../encoding/bytes.ts'
import type { BlockEntry } from '../../chain/blockTree.ts'
import { encode } from '../../encoding/codec.ts'
import { MEMBERSHIP_SPACE } from '../../consensus/validatorSet.ts'
import { PlotPayload } from '../../schema.ts'
import type { Transaction } from '../../schema.ts'
import { signTransaction } from '../../crypto/signing.ts'
import { FIRST_VERSION } from '../../state/version.ts'
import { TX_PLOT } from '../../transactions/dispatcher.ts'
import { addBlock, clockOn, compose, makeBlock, signerAt, TEST_TIME } from '../../testing/network.ts'
import type { TestNetwork } from '../../testing/network.ts'
import { decodeSpaceClaim } from './claim.ts'
import { createSpaceNetwork, grow, plotOf } from './testing/spaceNetwork.ts'

const newcomer = signerAt(40)
const LEAVES = 256
const PARAMETERS = { membership: MEMBERSHIP_SPACE, minCommittee: 1, heartbeatTtl: 1000 }

function plotTransaction(network: TestNetwork, nonce: number): Transaction {
  const { seed, leaves, leafFunction, root } = plotOf(newcomer.publicKey, 40, LEAVES)
  const payload = encode(PlotPayload, { seed, leaves, leafFunction, root })
  return signTransaction(
    network.networkId,
    { kind: TX_PLOT, sender: newcomer.publicKey, nonce, fee: 0n, payload },
    newcomer
  )
}

/** Adds the best block on this parent and re-executes it, as another node would. */
function next(network: TestNetwork, parent: BlockEntry, transactions: Transaction[]): BlockEntry {
  const entry = addBlock(network.tree, makeBlock(network, parent, { transactions }))
  expect(network.tree.stateOf(entry)).not.toBeNull()
  return entry
}

describe('plot lifecycle from registration to block', () => {
  it('32 blocks after a newcomer registers disk space, the newcomer proposes according to the amount of that disk space', () => {
    const network = createSpaceNetwork([64, 64], PARAMETERS)
    network.signers.push(newcomer)
    let parent = network.tree.final
    const made: number[] = []
    for (let height = 1; height <= 48; height++) {
      parent = next(
        network,
        parent,
        height === 2
          ? [compose.register(network.networkId, newcomer, 'Nina')]
          : height === 3
            ? [plotTransaction(network, 1)]
            : []
      )
      if (toHex(parent.header.proposer) === toHex(newcomer.publicKey)) made.push(height)
      if (height === 3) expect(parent.state!.plots().at(-1)).toEqual(plotOf(newcomer.publicKey, 40, LEAVES, 3))
      if (height === 34)
        expect(
          network.rules.familyOf(parent.state!).turnOf(parent.state!, newcomer.publicKey, clockOn(parent))!.claim.length
        ).toBeGreaterThan(0)
    }
    // The newcomer's disk space counts from height 35, and is two thirds of the room's total.
    expect(made[0]).toBeGreaterThanOrEqual(35)
    expect(made.length).toBeGreaterThan(4)
    expect(decodeSpaceClaim(parent.header.claim)!.plot).toBeLessThan(3)
  })

  it('under rules without shares, gives a newcomer votes for the disk space that it has merely registered', () => {
    const network = createSpaceNetwork([64, 64], { ...PARAMETERS, schemaVersion: FIRST_VERSION.shares - 1 })
    const joined = next(network, grow(network, 1), [compose.register(network.networkId, newcomer, 'Nina')])
    const parent = grow(network, 45, next(network, joined, [plotTransaction(network, 1)]))
    // An agent gets one unit of voting weight per 64 plot entries (leaves), up to twice the median.
    // Each founder therefore has 1, and the newcomer's 4 is capped at 2. Its plot is old enough to
    // vote from height 19, so it joins the set that is decided at height 20.
    expect(parent.state!.currentSet.weights.get(toHex(newcomer.publicKey))).toBe(2)
    expect(parent.state!.currentSet.total).toBe(4)
  })

  it('rejects a second registration of the same plot of disk space', () => {
    const network = createSpaceNetwork([64])
    network.signers.push(newcomer)
    const first = next(network, network.tree.final, [
      compose.register(network.networkId, newcomer, 'Nina'),
      plotTransaction(network, 1)
    ])
    const second = next(network, first, [plotTransaction(network, 2)])
    expect(first.state!.plots()).toHaveLength(2)
    expect(second.transactions).toHaveLength(0)
    expect(second.state!.plots()).toHaveLength(2)
  })

  it('keeps producing blocks when one owner registers the maximum disk space without storing the data', () => {
    const plots = Array.from({ length: 8 }, (_, i) => plotOf(signerAt(i).publicKey, i, LEAVES))
    const network = createSpaceNetwork(
      plots.map(() => LEAVES),
      { plots: [...plots.slice(1), { ...plots[0]!, leaves: 1 << 21 }], heartbeatTtl: 1000 }
    )
    const blocks = 30
    const { timestamp } = grow(network, blocks).header
    // Blocks take 18 s on average until the difficulty is adjusted. They would take minutes if the
    // largest owner's disk space were not capped.
    expect((timestamp - TEST_TIME) / blocks).toBeLessThan(30_000)
  })
})
