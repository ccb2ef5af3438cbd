import { describe, expect, it } from 'vitest'
import type { BlockEntry } from '../chain/blockTree.ts'
import { decodeTrusted } from '../encoding/codec.ts'
import { nameToBytes } from '../names.ts'
import { AGENT_LEFT, RegisterPayload } from '../schema.ts'
import type { AgentRecord, Genesis, Transaction } from '../schema.ts'
import { newAgent } from '../state/agentRecord.ts'
import { RULES_VERSION } from '../state/version.ts'
import { addBlock, compose, createNetwork, makeBlock, signerAt } from '../testing/network.ts'
import { signLightRegistration } from '../transactions/lightRegistration.ts'
import { isCertainToWithhold, isNonVoter, mustWithholdVote } from './nonVoters.ts'
import { MEMBERSHIP_INVITED } from './validatorSet.ts'

const tab = signerAt(10)
const name = nameToBytes('Phone')
const openRoom = () =>
  createNetwork(1, { authority: signerAt(0).publicKey, schemaVersion: RULES_VERSION, epochLength: 2, lookahead: 2 })

describe('R19: an agent that registered at height 12, and so votes from height 17,', () => {
  const { genesis, networkId } = openRoom()
  const { traitsHash } = decodeTrusted(RegisterPayload, signLightRegistration(networkId, name, tab)[0].payload)
  const left = { status: AGENT_LEFT, nonce: 2, lastHeartbeat: 13 }

  it.each<[string, boolean, Partial<AgentRecord>, Partial<Genesis>?]>([
    ['has only registered', false, {}],
    ['has only registered, as a light node', true, { traitsHash }],
    ['registered as a light node and is active again', false, { traitsHash, nonce: 3 }],
    ['left at once', true, left],
    ['left at once and then made payments', true, { ...left, nonce: 5 }],
    ['left at height 16', true, { ...left, lastHeartbeat: 16 }],
    ['left at height 17', false, { ...left, lastHeartbeat: 17 }],
    ['left after proposing a block', false, { ...left, blocksMade: 1 }],
    ['left after asking for turns', false, { ...left, producer: 1 }],
    ['left an invited room', false, left, { membership: MEMBERSHIP_INVITED }],
    ['left a room without an authority', false, left, { authority: new Uint8Array(32) }]
  ])('and %s is a non-voter: %s', (_, expected, fields, room = {}) => {
    const agent = { ...newAgent(tab.publicKey, name, 0n, 12), next: 0, nonce: 1, ...fields }
    expect(isNonVoter(agent, { ...genesis, ...room }, RULES_VERSION)).toBe(expected)
  })
})

it('R19: a validator withholds its vote while any state since its final block says so, and others rely on that only if all do', () => {
  const network = openRoom()
  const { networkId, tree } = network
  const extend = (parent: BlockEntry, transaction: Transaction): BlockEntry => {
    const entry = addBlock(tree, makeBlock(network, parent, { transactions: [transaction] }))
    expect(tree.stateOf(entry)?.agent(tab.publicKey)?.nonce).toBe(transaction.nonce + 1)
    return entry
  }
  const registered = extend(tree.final, compose.register(networkId, tab, 'Phone'))
  const left = extend(registered, compose.leave(networkId, tab, 1))
  const returned = extend(left, compose.heartbeat(networkId, tab, 2, left.height, left.hashBytes))
  const verdicts = (parent: BlockEntry) =>
    [mustWithholdVote, isCertainToWithhold].map(rule => rule(tree, parent, tab.publicKey))

  expect(verdicts(registered)).toEqual([false, false])
  expect(verdicts(returned)).toEqual([true, false])
  tree.finalise(left)
  expect(verdicts(left)).toEqual([true, true])
  expect(verdicts(returned)).toEqual([true, false])
  tree.finalise(returned)
  expect(verdicts(returned)).toEqual([false, false])
})
