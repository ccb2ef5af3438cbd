/**
 * Compares executing a block with verifying its signatures, and updating the state root
 * incrementally with recomputing it.
 */
import { u32le } from '../src/core/encoding/bytes'
import { executeBlock } from '../src/core/chain/execute'
import { taggedHash } from '../src/core/crypto/hash'
import { nameToBytes } from '../src/core/names'
import { State } from '../src/core/schema'
import { newAgent } from '../src/core/state/agentRecord'
import { linkInKeyOrder } from '../src/core/state/orderedList'
import { inspectTransaction } from '../src/core/transactions/dispatcher'
import { StateIndex, WorldState } from '../src/core/state/worldState'
import { compose, createNetwork, makeBlock } from '../src/core/testing/network'
import { createNodeFastVerifier } from '../src/platform/crypto/nodeFast'
import { timeInterleaved } from './measure'
import { formatDuration, formatRatio } from './report'
import type { Report } from './report'

const TRANSFERS = 500
/**
 * The number of validators in the test network. The transfers in the block are divided among them
 * as senders.
 */
const MEMBERS = 20
const AGENTS = 100_000
const UPDATED = 100
const BUDGET_MS = 4_000

/**
 * @returns a function that executes a block of transfers, and another that verifies their
 *   signatures
 */
function blockOfTransfers(): { execute: () => void; verify: () => void } {
  const network = createNetwork(MEMBERS)
  const { networkId, rules, signers } = network
  const transactions = Array.from({ length: TRANSFERS }, (_, i) => {
    const to = signers[(i + 1) % MEMBERS]!.publicKey
    return compose.transfer(networkId, signers[i % MEMBERS]!, Math.floor(i / MEMBERS), to, 10n, 1n)
  })
  const parent = network.tree.final
  const block = makeBlock(network, parent, { transactions })
  if (parent.state === null || block.transactions?.length !== TRANSFERS)
    throw new Error('the sample block does not contain all transfers')
  const { view, index } = parent.state
  const included = block.transactions
  const fast = createNodeFastVerifier()
  return {
    execute: () => {
      // Use a fresh parent state, because a state caches its proposer ranking.
      const executed = executeBlock(rules, new WorldState(view, index), parent.hashBytes, block.header, included)
      if (!executed.ok) throw new Error(`the sample block was rejected: ${executed.code}`)
    },
    verify: () => {
      for (const transaction of included) {
        const checks = inspectTransaction(networkId, transaction)
        if (!checks.ok || !checks.value.every(check => fast.verify(check)))
          throw new Error('a transfer has an invalid signature')
      }
    }
  }
}

/**
 * @returns a function that updates the root after some records change, and another that computes
 *   the root from scratch
 */
function rootOfManyAgents(): { incremental: () => void; full: () => void } {
  const index = new StateIndex()
  const value = State.defaultValue()
  const records = Array.from({ length: AGENTS }, (_, i) =>
    newAgent(taggedHash('bench-key', u32le(i)), nameToBytes(`Agent ${i}`), 100_000n, 0)
  )
  const { first, next } = linkInKeyOrder(records.map(({ publicKey }) => publicKey))
  value.agents = {
    treasury: 0n,
    first,
    records: records.map((record, position) => ({ ...record, next: next[position]! })),
    plots: []
  }
  value.social.relationships = records.map(() => [])
  const state = WorldState.of(State.toViewDU(value), index)
  const before = state.root
  const step = AGENTS / UPDATED
  let round = 0
  return {
    incremental: () => {
      const edit = state.edit()
      round++
      for (let i = 0; i < UPDATED; i++) edit.update(records[(i * step + round) % AGENTS]!.publicKey, { nonce: round })
      if (edit.finish().root.every((byte, i) => byte === before[i]))
        throw new Error('the state root did not change after the update')
    },
    full: () => {
      if (!State.hashTreeRoot(value).every((byte, i) => byte === before[i]))
        throw new Error('the recomputed state root differs from the original')
    }
  }
}

export function state(): Report {
  const { execute, verify } = blockOfTransfers()
  const { incremental, full } = rootOfManyAgents()
  const [executeMs, verifyMs] = timeInterleaved([execute, verify], BUDGET_MS)
  const [incrementalMs, fullMs] = timeInterleaved([incremental, full], BUDGET_MS)
  return {
    title: 'State',
    ratioOf: 'vs baseline',
    rows: [
      {
        what: `verifying ${TRANSFERS} transfers, node:crypto only`,
        absolute: formatDuration(verifyMs!),
        ratio: formatRatio(1)
      },
      {
        what: `executing their block and checking its root`,
        absolute: formatDuration(executeMs!),
        ratio: formatRatio(executeMs! / verifyMs!)
      },
      { what: `root of ${AGENTS} agents from scratch`, absolute: formatDuration(fullMs!), ratio: formatRatio(1) },
      {
        what: `root after ${UPDATED} agents changed`,
        absolute: formatDuration(incrementalMs!),
        ratio: formatRatio(incrementalMs! / fullMs!)
      }
    ]
  }
}
