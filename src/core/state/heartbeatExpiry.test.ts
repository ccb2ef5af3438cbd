/** Tests when an expired heartbeat removes an agent from the validator set (R17). */
import { expect, it } from 'vitest'
import { toHex } from '../encoding/bytes.ts'
import { addBlock, createNetwork, makeBlock } from '../testing/network.ts'
import { RULES_VERSION, STATE_VERSION } from './version.ts'

const TTL = 8

/**
 * Returns the agents that count as present after `proposers` take turns to build `blocks` blocks
 * without heartbeats.
 */
function presentAfter(blocks: number, proposers: readonly number[], schemaVersion: number): number[] {
  const network = createNetwork(4, { schemaVersion, epochLength: 2, lookahead: 2, heartbeatTtl: TTL })
  const keys = network.signers.map(({ publicKey }) => toHex(publicKey))
  let parent = network.tree.final
  for (let made = 0; made < blocks; made++) {
    const proposer = keys[proposers[made % proposers.length]!]
    const rank = network.rules
      .familyOf(parent.state!)
      .ranking(parent.state!)
      .findIndex(({ publicKey }) => toHex(publicKey) === proposer)
    parent = addBlock(network.tree, makeBlock(network, parent, { rank }))
    expect(network.tree.stateOf(parent)).not.toBeNull()
  }
  const state = parent.state!
  const present = state.agents().filter(state.presencePredicate(parent.height + 1, TTL))
  return present.map(({ publicKey }) => keys.indexOf(toHex(publicKey))).sort()
}

it('still counts agents with expired heartbeats as present if a single proposer could have censored their heartbeats', () => {
  expect(presentAfter(3 * TTL, [2], RULES_VERSION)).toEqual([0, 1, 2, 3])
  expect(presentAfter(3 * TTL, [2], STATE_VERSION)).toEqual([])
})

it('counts agents with expired heartbeats as absent after validators holding a third of the weight have proposed blocks', () => {
  expect(presentAfter(3 * TTL, [2, 1], RULES_VERSION)).toEqual([])
  expect(presentAfter(TTL - 2, [2, 1], RULES_VERSION)).toEqual([0, 1, 2, 3])
})
