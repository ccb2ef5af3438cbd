/** Tests R17, which decides when an expired heartbeat removes an agent from the validator set. */
import { expect, it } from 'vitest'
import { toHex } from '../bytes'
import { addBlock, createNetwork, makeBlock } from '../testing/network'
import { RULES_VERSION, STATE_VERSION } from './version'

const TTL = 8

/**
 * Returns the agents that count as present after `proposers` take turns to build `blocks` blocks
 * without heartbeats.
 */
function hereAfter(blocks: number, makers: readonly number[], schemaVersion: number): number[] {
  const network = createNetwork(4, { schemaVersion, epochLength: 2, lookahead: 2, heartbeatTtl: TTL })
  const keys = network.signers.map(({ publicKey }) => toHex(publicKey))
  let parent = network.tree.final
  for (let made = 0; made < blocks; made++) {
    const maker = keys[makers[made % makers.length]!]
    const rank = network.rules
      .familyOf(parent.state!)
      .ranking(parent.state!)
      .findIndex(({ publicKey }) => toHex(publicKey) === maker)
    parent = addBlock(network.tree, makeBlock(network, parent, { rank }))
    expect(network.tree.stateOf(parent)).not.toBeNull()
  }
  const state = parent.state!
  const here = state.agents().filter(state.hereAt(parent.height + 1, TTL))
  return here.map(({ publicKey }) => keys.indexOf(toHex(publicKey))).sort()
}

it('keeps silent agents present if a single proposer built every block and may have censored their heartbeats', () => {
  expect(hereAfter(3 * TTL, [2], RULES_VERSION)).toEqual([0, 1, 2, 3])
  expect(hereAfter(3 * TTL, [2], STATE_VERSION)).toEqual([])
})

it('expires silent agents once validators with a third of the weight have proposed blocks', () => {
  expect(hereAfter(3 * TTL, [2, 1], RULES_VERSION)).toEqual([])
  expect(hereAfter(TTL - 2, [2, 1], RULES_VERSION)).toEqual([0, 1, 2, 3])
})
