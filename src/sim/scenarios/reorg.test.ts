/** @module-tag slow */
/**
 * Tests a reorganisation. Two partitioned halves of a room each build an unfinalised chain. After
 * healing, one half abandons its chain without losing any of its transactions.
 */
import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { executeBlock } from '#core/chain/execute'
import { decode } from '#core/encoding/codec'
import { VerificationCache } from '#core/crypto/verificationCache'
import { TransferPayload } from '#core/schema'
import { TX_TRANSFER } from '#core/transactions/dispatcher'
import type { CoreEvent } from '#node/base/messages'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { NO_AUTHORITY, createScenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import { transferOf } from '#node/transactions/payloads'

const cache = new VerificationCache()
const PARTITION_START_MS = 20_000
const PARTITION_END_MS = 80_000

describe('a reorganisation', () => {
  it('makes a node adopt the new branch’s state, requeue the abandoned transactions and report the depth and common ancestor', () => {
    const reorgs: { node: number; at: number; event: Extract<CoreEvent, { kind: 'reorg' }> }[] = []
    const simulation = new Simulation(
      createScenario('fault-free', {
        ...NO_AUTHORITY,
        seed: 5,
        nodes: 4,
        transfersPerMinute: 0,
        socialPerMinute: 0,
        virtualMs: 180_000
      }),
      { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true, cache },
      {
        event: (node, event, now) => {
          if (event.kind === 'reorg') reorgs.push({ node, at: now - SIM_EPOCH_MS, event })
        }
      }
    )
    simulation.runUntil(SIM_EPOCH_MS + PARTITION_START_MS)
    const partition = simulation.partition([0, 1])
    const common = Math.max(...simulation.nodes.map(({ core }) => core.tree.final.height))
    simulation.runUntil(SIM_EPOCH_MS + PARTITION_START_MS + 10_000)
    // Submit one transfer on each side of the partition. One of the two will end up on the
    // abandoned branch.
    const receiver = simulation.nodes[1]!.signer.publicKey
    for (const side of [0, 2]) simulation.submit(side, transferOf(receiver, BigInt(1000 + side), 1n))
    simulation.runUntil(SIM_EPOCH_MS + PARTITION_END_MS)
    const heads = simulation.nodes.map(({ core }) => core.head())
    expect(heads[0]!.hash).toBe(heads[1]!.hash)
    expect(heads[2]!.hash).toBe(heads[3]!.hash)
    expect(heads[0]!.hash).not.toBe(heads[2]!.hash)
    /** Returns the amounts of all transfers on the node's chain, from genesis to its head. */
    const transfersOf = (node: number): bigint[] => {
      const { core } = simulation.nodes[node]!
      const amounts: bigint[] = []
      for (
        let entry: BlockEntry | undefined = core.head();
        entry !== undefined && entry.height > 0;
        entry = core.tree.get(entry.parent)
      )
        for (const { kind, payload } of entry.transactions ?? []) {
          const transfer = kind === TX_TRANSFER ? decode(TransferPayload, payload) : null
          if (transfer?.ok === true) amounts.push(transfer.value.amount)
        }
      return amounts.sort()
    }
    expect([transfersOf(0), transfersOf(2)], 'each side has only its own transfer').toEqual([[1000n], [1002n]])
    simulation.heal(partition)
    simulation.runUntil(SIM_EPOCH_MS + 180_000)

    // Parallel proposals also cause reorganisations within each half. Only those after healing
    // matter here.
    const reorgsAfterHealing = reorgs.filter(
      ({ at, event }) =>
        at >= PARTITION_END_MS && event.ancestorHeight >= common - 1 && event.ancestorHeight < heads[0]!.height
    )
    const losers = [...new Set(reorgsAfterHealing.map(({ node }) => node))].sort()
    expect(['0,1', '2,3']).toContain(losers.join())
    for (const { event } of reorgsAfterHealing) expect(event.depth).toBeGreaterThan(0)
    // For each node that switched branches, the reorganisation's depth plus the height of the
    // common ancestor gives the height of its old head. The old head must be the tip of the chain
    // that its half built, or a block on top of that tip.
    for (const loser of losers) {
      const [first] = reorgsAfterHealing.filter(({ node }) => node === loser)
      expect(first!.event.depth + first!.event.ancestorHeight).toBeGreaterThanOrEqual(heads[loser]!.height)
    }

    // Every node has the state of the winning branch, which re-executing its final block
    // confirms.
    for (const { core } of simulation.nodes) {
      const { final } = core.tree
      expect(final.height).toBeGreaterThan(heads[0]!.height)
      const parent = core.tree.get(final.parent)!
      const reexecuted = executeBlock(core.rules, parent.state!, parent.hashBytes, final.header, final.transactions!)
      expect(reexecuted.ok && toHex(reexecuted.value.root)).toBe(toHex(final.header.stateRoot))
    }
    // Both transfers are on every node's chain, whichever branch first included them.
    for (const node of [0, 1, 2, 3]) expect(transfersOf(node)).toEqual([1000n, 1002n])
  })
})
