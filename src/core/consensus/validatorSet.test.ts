import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { toHex } from '../encoding/bytes.ts'
import { MAX_VALIDATORS } from '../limits.ts'
import { LEAVES_PER_WEIGHT } from '../oldRules/registeredSpace.ts'
import { AGENT_LEFT, AGENT_PENALISED } from '../schema.ts'
import type { AgentRecord, Plot } from '../schema.ts'
import { TIERS } from '../state/stake.ts'
import { isAlive } from '../state/worldState.ts'
import { addBlock, compose, createNetwork, makeBlock, signerAt } from '../testing/network.ts'
import {
  selectCommittee,
  epochOf,
  isLastOfEpoch,
  MEMBERSHIP_INVITED,
  MEMBERSHIP_OPEN,
  MEMBERSHIP_SPACE,
  MEMBERSHIP_STAKE,
  STAKE_MATURITY_BLOCKS
} from './validatorSet.ts'
import { agentRecord } from '../testing/agents.ts'

const agent = (number: number, change: Partial<AgentRecord> = {}): AgentRecord =>
  agentRecord(new Uint8Array(32).fill(number), change)
const rules = { minCommittee: 4, membership: MEMBERSHIP_OPEN }
const TTL = 16
const alive = (agents: AgentRecord[], height: number) => agents.filter(each => isAlive(each, height, TTL))
const numbers = (agents: AgentRecord[], height = 1, limits = rules) =>
  selectCommittee(alive(agents, height), [], height, limits).map(member => member.publicKey[0])

describe('epochs', () => {
  it('assigns heights 1 to E to epoch 0 and heights E + 1 to 2E to epoch 1, where E is the epoch length', () => {
    expect([0, 1, 8, 9, 16, 17].map(height => epochOf(height, 8))).toEqual([0, 0, 0, 1, 1, 2])
    expect([0, 1, 7, 8, 9, 16].map(height => isLastOfEpoch(height, 8))).toEqual([
      false,
      false,
      false,
      true,
      false,
      true
    ])
  })

  it('advances the epoch by one exactly after the last height of an epoch', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 1_000_000 }), fc.integer({ min: 1, max: 500 }), (height, length) => {
        expect(epochOf(height + 1, length) - epochOf(height, length)).toBe(isLastOfEpoch(height, length) ? 1 : 0)
      })
    )
  })
})

describe('selectCommittee', () => {
  it('selects all live members if their number reaches minCommittee, and otherwise selects only the longest-registered member', () => {
    const agents = [agent(3, { registeredAt: 5 }), agent(1, { registeredAt: 9 }), agent(2, { registeredAt: 7 })]
    expect(numbers(agents)).toEqual([3])
    expect(numbers([...agents, agent(4, { registeredAt: 6 })])).toEqual([3, 4, 2, 1])
  })

  it('keeps the previous validator set when fewer than minCommittee agents are live and at least one of the set’s members remains', () => {
    const agents = [1, 2, 3, 4].map(number => agent(number, { registeredAt: number }))
    const members = (present: number[], last: number[]) =>
      selectCommittee(
        agents.filter(({ publicKey }) => present.includes(publicKey[0]!)),
        [],
        9,
        rules,
        last.map(number => ({ publicKey: agent(number).publicKey, weight: 1 }))
      ).map(({ publicKey }) => publicKey[0])
    expect(members([1, 2, 3], [1, 2, 3, 4]), 'the senior member does not become the sole validator').toEqual([
      1, 2, 3, 4
    ])
    expect(members([1, 2, 3], [2]), 'the senior member does not replace a present validator').toEqual([2])
    expect(members([2, 3], [1]), 'the senior member takes over when no validator is present').toEqual([2])
    expect(members([1, 2, 3, 4], [2])).toEqual([1, 2, 3, 4])
  })

  it('selects the same members in the same order regardless of registry order', async () => {
    await fc.assert(
      fc.property(
        fc.uniqueArray(fc.integer({ min: 1, max: 250 }), { minLength: 1, maxLength: 12 }),
        fc.array(fc.nat({ max: 5 }), { minLength: 12, maxLength: 12 }),
        (keys, ages) => {
          const agents = keys.map((key, i) => agent(key, { registeredAt: ages[i]! }))
          expect(numbers([...agents].reverse())).toEqual(numbers(agents))
        }
      )
    )
  })

  it('excludes agents that are inactive, have left or are penalised', () => {
    const agents = [
      agent(1, { lastHeartbeat: 80 }),
      agent(2, { lastHeartbeat: 83 }),
      agent(3, { lastHeartbeat: 99, status: AGENT_LEFT }),
      agent(4, { lastHeartbeat: 99, status: AGENT_PENALISED })
    ]
    expect(numbers(agents, 100, { ...rules, minCommittee: 1 })).toEqual([])
    expect(numbers(agents, 99, { ...rules, minCommittee: 1 })).toEqual([2])
    expect(numbers(agents, 96, { ...rules, minCommittee: 1 })).toEqual([1, 2])
  })

  it('selects at most MAX_VALIDATORS members, longest-registered first, each with weight 1', () => {
    const agents = Array.from({ length: MAX_VALIDATORS + 40 }, (_, i) =>
      agent(i, { publicKey: new Uint8Array(32).fill(i & 255).fill(i >> 8, 0, 1), registeredAt: 1000 - i })
    )
    const members = selectCommittee(agents, [], 1, rules)
    expect(members).toHaveLength(MAX_VALIDATORS)
    expect(toHex(members[0]!.publicKey)).toBe(toHex(agents.at(-1)!.publicKey))
    expect(members.every(member => member.weight === 1)).toBe(true)
  })
})

/** Returns the selected members as `[agent number, weight]` pairs, in set order. */
const weights = (agents: AgentRecord[], plots: Plot[], height: number, membership: number) =>
  selectCommittee(
    agents.filter(each => isAlive(each, height, 10_000)),
    plots,
    height,
    { minCommittee: 1, membership }
  ).map(({ publicKey, weight }) => [publicKey[0], weight])

describe('voting weight by registered disk space', () => {
  const plot = (owner: number, leaves: number, registeredAt = 0): Plot => ({
    owner: new Uint8Array(32).fill(owner),
    seed: new Uint8Array(32),
    leaves,
    leafFunction: 1,
    root: new Uint8Array(32),
    registeredAt
  })
  const agents = [1, 2, 3, 4].map(number => agent(number))
  const bySpace = (plots: Plot[], height = 1) => weights(agents, plots, height, MEMBERSHIP_SPACE)

  it('gives one unit of voting weight for every 64 plot entries (leaves) of registered disk space, and no weight for fewer than 64', () => {
    const plots = [plot(1, 256), plot(2, 256), plot(2, 128), plot(3, LEAVES_PER_WEIGHT / 2)]
    expect(bySpace(plots)).toEqual([
      [1, 4],
      [2, 6]
    ])
    expect(bySpace([...plots, plot(3, LEAVES_PER_WEIGHT / 2)])).toEqual([
      [1, 4],
      [2, 6],
      [3, 1]
    ])
  })

  it('caps voting weight at twice the median, so that the largest of eight disk space owners has less than a third of the total weight', () => {
    const room = Array.from({ length: 8 }, (_, i) => agent(i + 1))
    const plots = room.map(({ publicKey }) => plot(publicKey[0]!, publicKey[0] === 8 ? 1 << 21 : 256))
    expect(weights(room, plots, 1, MEMBERSHIP_SPACE).map(([, weight]) => weight)).toEqual([4, 4, 4, 4, 4, 4, 4, 8])
    expect(bySpace([plot(1, 1 << 20), plot(2, 1 << 21)]), 'large plots of similar size are not capped').toEqual([
      [1, 1 << 14],
      [2, 1 << 15]
    ])
  })

  it('gives disk space no voting weight until 16 blocks after its registration, unless the genesis registered the disk space', () => {
    const plots = [plot(1, 64), plot(2, 64, 5)]
    expect(bySpace(plots, 4 + STAKE_MATURITY_BLOCKS)).toEqual([[1, 1]])
    expect(bySpace(plots, 5 + STAKE_MATURITY_BLOCKS)).toEqual([
      [1, 1],
      [2, 1]
    ])
  })

  it('gives no weight for deposits, or for disk space whose owner has left, is penalised or is unregistered', () => {
    const some = [
      agent(1, { deposit: 1_000_000n }),
      agent(2, { status: AGENT_LEFT }),
      agent(3, { status: AGENT_PENALISED })
    ]
    expect(weights(some, [plot(2, 640), plot(3, 640), plot(9, 640)], 1, MEMBERSHIP_SPACE)).toEqual([])
  })
})

describe('voting weight by stake', () => {
  const BRONZE = TIERS[1]!.deposit
  const byStake = (agents: AgentRecord[], height = 1) => weights(agents, [], height, MEMBERSHIP_STAKE)

  it('sets an agent’s voting weight by the highest deposit tier that the agent’s deposit reaches', () => {
    const agents = TIERS.flatMap(({ deposit }, i) => [
      agent(10 * i + 1, { deposit }),
      agent(10 * i + 2, { deposit: deposit === 0n ? 0n : deposit - 1n })
    ])
    expect(new Map(byStake(agents) as [number, number][])).toEqual(
      new Map([
        [11, 1],
        [21, 10],
        [22, 1],
        [31, 100],
        [32, 10]
      ])
    )
  })

  it('counts a deposit towards voting weight only once the deposit has been unchanged for 16 blocks', () => {
    const agents = [agent(1, { deposit: BRONZE }), agent(2, { deposit: BRONZE, depositedAt: 7 })]
    expect(byStake(agents, 6 + STAKE_MATURITY_BLOCKS)).toEqual([[1, 1]])
    expect(byStake(agents, 7 + STAKE_MATURITY_BLOCKS)).toEqual([
      [1, 1],
      [2, 1]
    ])
  })

  it('gives no voting weight for the funds granted at registration, however many agents register', () => {
    const { registrationGrant } = createNetwork(1).genesis
    expect(byStake(Array.from({ length: 50 }, (_, i) => agent(i + 1, { deposit: registrationGrant })))).toEqual([])
  })

  it('gives every member weight 1 in open and invited rooms, regardless of deposits', () => {
    const agents = [agent(1, { deposit: 1_000_000n }), agent(2)]
    for (const membership of [MEMBERSHIP_OPEN, MEMBERSHIP_INVITED])
      expect(weights(agents, [], 1, membership)).toEqual([
        [1, 1],
        [2, 1]
      ])
  })
})

describe('validator set look-ahead (R9)', () => {
  it('makes an agent that registers in epoch 0 a validator from epoch 2 when validator sets are decided one epoch ahead', () => {
    const network = createNetwork(1, { epochLength: 3, lookahead: 1, minCommittee: 1, heartbeatTtl: 100 })
    const newcomer = signerAt(50)
    const sets: number[][] = []
    let parent = network.tree.final
    for (let height = 1; height <= 9; height++) {
      const transactions = height === 2 ? [compose.register(network.networkId, newcomer, 'Nina')] : []
      // The newcomer is in the proposer ranking too, so the original member's rank must be looked
      // up.
      const rank = network.rules
        .familyOf(parent.state!)
        .ranking(parent.state!)
        .findIndex(({ publicKey }) => toHex(publicKey) === toHex(network.signers[0]!.publicKey))
      const block = makeBlock(network, parent, { rank, transactions })
      parent = addBlock(network.tree, block)
      expect(network.tree.stateOf(parent)).not.toBeNull()
      const [current, next] = parent.state!.sets
      sets.push([current!.epoch, current!.total, next!.total])
    }
    // The registry at height 3 includes the newcomer. It decides the validator set of epoch 2,
    // which begins at height 7.
    expect(sets).toEqual([
      [0, 1, 1],
      [0, 1, 1],
      [1, 1, 2],
      [1, 1, 2],
      [1, 1, 2],
      [2, 2, 2],
      [2, 2, 2],
      [2, 2, 2],
      [3, 2, 2]
    ])
  })

  it('makes an agent that registers in epoch 0 a validator from epoch 4 when validator sets are decided three epochs ahead', () => {
    const network = createNetwork(1, { epochLength: 2, lookahead: 3, minCommittee: 1, heartbeatTtl: 100 })
    let parent = network.tree.final
    const totals: number[][] = []
    for (let height = 1; height <= 9; height++) {
      const transactions = height === 2 ? [compose.register(network.networkId, signerAt(50), 'Nina')] : []
      const family = network.rules.familyOf(parent.state!)
      const rank = family
        .ranking(parent.state!)
        .findIndex(({ publicKey }) => toHex(publicKey) === toHex(network.signers[0]!.publicKey))
      parent = addBlock(network.tree, makeBlock(network, parent, { rank, transactions }))
      expect(network.tree.stateOf(parent)).not.toBeNull()
      expect(parent.state!.sets.map(({ epoch }) => epoch)).toEqual([0, 1, 2, 3].map(i => epochOf(height + 1, 2) + i))
      totals.push(parent.state!.sets.map(({ total }) => total))
    }
    expect(totals[0]).toEqual([1, 1, 1, 1])
    // Height 2 ends epoch 0. The registry at that height decides the validator set of epoch 4,
    // which begins at height 9.
    expect(totals[1]).toEqual([1, 1, 1, 2])
    expect(totals[6]).toEqual([1, 2, 2, 2])
    expect(totals[7]).toEqual([2, 2, 2, 2])
  })

  it('keeps the old validator set when no agent is live, so that the chain can resume', () => {
    const network = createNetwork(4, { epochLength: 2, heartbeatTtl: 2 })
    let parent = network.tree.final
    for (let height = 1; height <= 12; height++) {
      parent = addBlock(network.tree, makeBlock(network, parent))
      expect(network.tree.stateOf(parent)).not.toBeNull()
      expect(parent.state!.currentSet.total).toBe(4)
    }
  })
})
