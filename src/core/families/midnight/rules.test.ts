/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compareBytes, toHex, u32le } from '../../encoding/bytes.ts'
import { buildBlock, executeBlock } from '../../chain/execute.ts'
import type { BlockEntry } from '../../chain/blockTree.ts'
import { RankedRounds } from '../../consensus/rankedRounds.ts'
import { taggedHash } from '../../crypto/hash.ts'
import { genesisState, playgroundConfig } from '../../chain/genesis.ts'
import type { AgentRecord, Transaction } from '../../schema.ts'
import { votingPower } from '../../state/stake.ts'
import { StateIndex, WorldState } from '../../state/worldState.ts'
import { addBlock, clockOn, compose, createNetwork, makeBlock, signerAt, TEST_TIME } from '../../testing/network.ts'
import type { TestNetwork } from '../../testing/network.ts'
import { tieredNetwork } from '../../testing/midnightVectors.ts'
import { SETTLING_BLOCKS } from '../../limits.ts'
import { lowestTicketFirst, ticketOf } from '../common.ts'
import { checkConfig, createFamilyResolver } from '../registry.ts'
import { drawLeader, leaderDraw } from './lottery.ts'
import { DAY_MS, defaultParameters, decodeParameters, encodeParameters } from './parameters.ts'
import { leaderFirst, midnight } from './rules.ts'

const [LOWEST_HASH, VRF, FIRST_TO_QUORUM, LEADER] = [0, 1, 2, 3] as const
const MODES = midnight.modes.map((name, mode) => [name, mode] as const)

const keys = Array.from({ length: 7 }, (_, i) => taggedHash('test-key', u32le(i)))
const hexes = (ranked: readonly { publicKey: Uint8Array }[]) => ranked.map(({ publicKey }) => toHex(publicKey))
const inMode = (mode: number, founders = 4, parameters: Parameters<typeof createNetwork>[1] = {}) =>
  createNetwork(founders, { config: playgroundConfig(midnight.defaultConfig(mode)), ...parameters })
const familyOn = ({ rules }: TestNetwork, parent: BlockEntry) => rules.familyOf(parent.state!)
const rankingOn = (network: TestNetwork, parent: BlockEntry) => familyOn(network, parent).ranking(parent.state!)

function extend(network: TestNetwork, parent: BlockEntry, options: Parameters<typeof makeBlock>[2] = {}): BlockEntry {
  const entry = addBlock(network.tree, makeBlock(network, parent, options))
  expect(network.tree.stateOf(entry), 'the block that was just built is valid').not.toBeNull()
  return entry
}

describe('configuration of the midnight family', () => {
  it.each(MODES)(
    'maps the mode number of the %s consensus mode to that mode, and provides a valid default configuration for the mode',
    (_, mode) => {
      const config = midnight.defaultConfig(mode)
      expect(checkConfig(config)).toBeNull()
      expect(decodeParameters(config.parameters)).toEqual({ ok: true, value: defaultParameters })
      expect(config).toMatchObject({ mode, blockIntervalMs: 10_000, slotMs: 1200 })
    }
  )

  it('defaults to lowestHash mode and a 60 s voting timeout, and gives the treasury a tenth of the rewards and the proposer half of the fees', () => {
    expect(midnight.modes[0]).toBe('lowestHash')
    expect(defaultParameters).toEqual({
      rewards: 1,
      treasuryPermille: 100,
      feeToProposerPermille: 500,
      rewardScale: 2_000_000,
      daily: 0,
      voteLimitMs: 60_000
    })
  })

  it.each([
    ['an unknown mode', { mode: midnight.modes.length }],
    ['empty parameters', { parameters: new Uint8Array(0) }],
    ['parameters with an extra byte', { parameters: new Uint8Array([...encodeParameters(), 0]) }],
    ['an unknown reward scheme', { parameters: encodeParameters({ rewards: 2 }) }],
    ['a treasury share above 100 %', { parameters: encodeParameters({ treasuryPermille: 1001 }) }],
    ['a fee share above 100 %', { parameters: encodeParameters({ feeToProposerPermille: 1001 }) }],
    ['a daily flag of 2', { parameters: encodeParameters({ daily: 2 }) }],
    ['daily blocks with a 10 s interval', { parameters: encodeParameters({ daily: 1 }) }],
    ['a vote limit of half a second', { parameters: encodeParameters({ voteLimitMs: 500 }) }],
    ['a vote limit of two hours', { parameters: encodeParameters({ voteLimitMs: 7_200_000 }) }]
  ])('rejects a configuration with %s', (_, change) => {
    expect(checkConfig({ ...midnight.defaultConfig(0), ...change })).toMatchObject({ code: 'bad-config' })
  })

  it('accepts only canonically encoded parameters', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 32 }), parameters => {
        const config = { ...midnight.defaultConfig(0), parameters }
        if (checkConfig(config) !== null) return
        const decoded = decodeParameters(parameters)
        expect(decoded.ok && encodeParameters(decoded.value)).toEqual(parameters)
      })
    )
  })
})

describe('proposer ranking in the midnight family (R1)', () => {
  it('gives the same ranking for any order of the proposer list', async () => {
    await fc.assert(
      fc.property(
        fc.uint8Array({ minLength: 32, maxLength: 32 }),
        fc.shuffledSubarray(keys, { minLength: 7 }),
        fc.nat({ max: 6 }),
        (seed, shuffled, leader) => {
          expect(hexes(lowestTicketFirst(seed, shuffled))).toEqual(hexes(lowestTicketFirst(seed, keys)))
          expect(hexes(leaderFirst(seed, keys[leader]!, shuffled))).toEqual(
            hexes(leaderFirst(seed, keys[leader]!, keys))
          )
        }
      )
    )
  })

  it('gives every proposer one rank, with the lowest lottery ticket first', () => {
    const ranked = lowestTicketFirst(new Uint8Array(32), keys)
    expect(new Set(hexes(ranked)).size).toBe(keys.length)
    const tickets = ranked.map(({ ticket }) => toHex(ticket))
    expect(tickets).toEqual([...tickets].sort())
    expect(toHex(ranked[0]!.ticket)).toBe(toHex(ticketOf(new Uint8Array(32), ranked[0]!.publicKey)))
  })

  it('ranks the winner of the leader lottery first and keeps the other proposers in their original order', () => {
    const seed = taggedHash('seed', u32le(1))
    const order = hexes(lowestTicketFirst(seed, keys))
    for (const leader of keys) {
      const led = leaderFirst(seed, leader, keys)
      expect(hexes(led)).toEqual([toHex(leader), ...order.filter(key => key !== toHex(leader))])
      expect(led[0]!.ticket).toEqual(leaderDraw(seed))
    }
    expect(
      hexes(leaderFirst(seed, signerAt(99).publicKey, keys)),
      'a leader that is no longer a proposer is ignored'
    ).toEqual(order)
  })

  it('returns an empty ranking for no proposers', () => {
    expect(lowestTicketFirst(new Uint8Array(32), [])).toEqual([])
    expect(leaderFirst(new Uint8Array(32), keys[0]!, [])).toEqual([])
  })

  it.each(MODES)(
    'in %s mode, computes the same proposer ranking from a state that was encoded and decoded, even in a new instance of the consensus rules',
    (_, mode) => {
      const network = tieredNetwork(mode)
      let parent = network.tree.final
      for (let height = 1; height <= 5; height++) {
        const again = createFamilyResolver(network.genesis)
        const copy =
          height === 1
            ? genesisState(network.genesis, new StateIndex())
            : WorldState.decode(parent.state!.encode(), new StateIndex())
        expect(hexes(again(copy).ranking(copy))).toEqual(hexes(rankingOn(network, parent)))
        parent = extend(network, parent)
      }
    }
  )

  it('ranks agents with a recent heartbeat as proposers before all other unpenalised agents', () => {
    const network = createNetwork(4, { epochLength: 2, heartbeatTtl: 3 })
    const alive = network.signers[0]!
    const ranksOn = (parent: BlockEntry) =>
      network.signers.map(
        ({ publicKey }) => familyOn(network, parent).turnOf(parent.state!, publicKey, clockOn(parent))!.rank
      )
    let parent = network.tree.final
    for (let height = 1; height <= 2; height++) {
      parent = extend(network, parent, {
        transactions: [compose.heartbeat(network.networkId, alive, height - 1, height - 1, parent.hashBytes)]
      })
      expect(rankingOn(network, parent)).toHaveLength(4)
    }
    parent = extend(network, parent, { rank: ranksOn(parent)[0]! })
    for (let i = 0; i < 6; i++) {
      const ranks = ranksOn(parent)
      expect(rankingOn(network, parent)).toHaveLength(1)
      expect(ranks[0], 'the agent that was alive last ranks first, even once its heartbeat expires').toBe(0)
      expect(new Set(ranks).size, 'the other agents still have distinct turns').toBe(4)
      parent = extend(network, parent, { rank: ranks[0]! })
    }
  })

  it('ranks a new agent as a proposer only once the ranking uses a random beacon value from after the agent’s registration (R1)', () => {
    const network = createNetwork(4, { heartbeatTtl: 1000 })
    let parent = extend(network, network.tree.final, {
      transactions: [compose.register(network.networkId, signerAt(8), 'Late')]
    })
    for (let height = 2; height < 1 + SETTLING_BLOCKS; height++) {
      expect(rankingOn(network, parent), `block ${height}`).toHaveLength(4)
      parent = extend(network, parent)
    }
    expect(rankingOn(network, parent)).toHaveLength(5)
  })

  it('ranks newly registered agents as proposers immediately if no other agent has a recent heartbeat', () => {
    const network = createNetwork(1, { epochLength: 2, heartbeatTtl: 3 })
    let parent = network.tree.final
    for (let height = 1; height <= 3; height++)
      parent = extend(network, parent, {
        transactions: height === 3 ? [compose.register(network.networkId, signerAt(8), 'Late')] : []
      })
    expect(hexes(rankingOn(network, parent))).toEqual([toHex(signerAt(8).publicKey)])
  })
})

describe('leader lottery on a chain', () => {
  it('draws the leader of height h two blocks in advance, from the agents that were candidates at height h − 3', () => {
    const network = tieredNetwork(VRF, { heartbeatTtl: 1000 })
    const states = [network.tree.final.state!]
    let parent = network.tree.final
    for (let height = 1; height <= 8; height++) {
      // Register an agent along the way, to check that it does not change a leader that was already
      // drawn.
      const transactions = height === 4 ? [compose.register(network.networkId, signerAt(8), 'Late')] : []
      parent = extend(network, parent, { transactions })
      states.push(parent.state!)
      if (height < 3) continue
      const candidates = states[height - 2]!.agents().map(({ publicKey, deposit }) => ({
        publicKey,
        weight: Math.max(1, votingPower(deposit))
      }))
      const leader = drawLeader(parent.state!.chain.previousSeed, candidates.slice(0, 4))!
      expect(toHex(rankingOn(network, parent)[0]!.publicKey)).toBe(toHex(leader))
    }
  })

  it('ranks proposers by lottery ticket alone if the drawn leader has left', () => {
    const network = createNetwork(1, { config: playgroundConfig(midnight.defaultConfig(VRF)), heartbeatTtl: 1000 })
    const [founder] = network.signers
    let parent = extend(network, network.tree.final, {
      transactions: [compose.register(network.networkId, signerAt(8), 'Late')]
    })
    parent = extend(network, parent)
    parent = extend(network, parent, { transactions: [compose.leave(network.networkId, founder!, 0)] })
    const remembered = toHex(parent.state!.memory.slice(0, 32))
    expect(remembered, 'the founder was drawn while it was the only candidate').toBe(toHex(founder!.publicKey))
    expect(hexes(rankingOn(network, parent))).toEqual([toHex(signerAt(8).publicKey)])
  })

  it('draws leaders in proportion to their voting power when the candidates’ weights are 1, 1, 10 and 100', () => {
    const weights = [1, 1, 10, 100]
    const candidates = weights.map((weight, i) => ({ publicKey: keys[i]!, weight }))
    const wins = new Map(candidates.map(({ publicKey }) => [toHex(publicKey), 0]))
    for (let i = 0; i < 10_000; i++) {
      const leader = toHex(drawLeader(taggedHash('seed', u32le(i)), candidates)!)
      wins.set(leader, wins.get(leader)! + 1)
    }
    const chi = candidates.reduce(
      (sum, { publicKey, weight }) =>
        sum + (wins.get(toHex(publicKey))! - (weight * 10_000) / 112) ** 2 / ((weight * 10_000) / 112),
      0
    )
    // The critical value of χ² with 3 degrees of freedom at p = 0.001.
    expect(chi).toBeLessThan(16.27)
  })
})

describe('slot timing in the midnight family', () => {
  const clock = { start: TEST_TIME + 2000, dueAt: TEST_TIME + 2000, slotMs: 1200 }
  const at = (mode: number, rank: number) => {
    const network = inMode(mode)
    const self = network.signers[0]!.publicKey
    return (
      familyOn(network, network.tree.final).proposalTime(
        network.tree.final.state!,
        { rank, claim: new Uint8Array(0) },
        self,
        clock
      ) - clock.start
    )
  }

  it('lets every proposer propose at the start of the round in the lowestHash, vrf and firstToQuorum consensus modes', () => {
    for (const mode of [LOWEST_HASH, VRF, FIRST_TO_QUORUM])
      for (const rank of [0, 1, 99]) expect(at(mode, rank)).toBe(0)
  })

  it.each(MODES)(
    'in %s mode, an agent that has left the room may propose only after the time slots of all other agents have passed',
    (_, mode) => {
      const network = inMode(mode)
      const [gone] = network.signers
      const parent = extend(network, network.tree.final, { transactions: [compose.leave(network.networkId, gone!, 0)] })
      const family = familyOn(network, parent)
      const turn = family.turnOf(parent.state!, gone!.publicKey, clockOn(parent))!
      expect(turn.rank).toBe(3)
      expect(family.proposalTime(parent.state!, turn, gone!.publicKey, clockOn(parent)) - clockOn(parent).start).toBe(
        3600
      )
    }
  )

  it('staggers proposals by one slot per rank in leader mode', () => {
    expect([0, 1, 2, 7].map(rank => at(LEADER, rank))).toEqual([0, 1200, 2400, 8400])
  })

  it('votes for blocks in order of arrival only in the firstToQuorum consensus mode', () => {
    expect(MODES.map(([, mode]) => familyOn(inMode(mode), inMode(mode).tree.final).voting)).toEqual([
      'rank',
      'rank',
      'arrival',
      'rank',
      'rank'
    ])
  })

  it('schedules the vote for a block of rank r at r slots after the start of the round (R3)', () => {
    const network = inMode(LOWEST_HASH)
    const { header } = makeBlock(network, network.tree.final, { rank: 2 })
    expect(familyOn(network, network.tree.final).voteTime(network.tree.final.state!, header, clock)).toBe(
      clock.start + 2400
    )
  })

  it('uses the configured voting timeout as the deadline for a proposal', () => {
    const limit = (voteLimitMs: number) => {
      const network = createNetwork(1, {
        config: { ...midnight.defaultConfig(0), parameters: encodeParameters({ voteLimitMs }) }
      })
      return familyOn(network, network.tree.final).deadlineMs
    }
    expect([60_000, 5000].map(limit)).toEqual([60_000, 5000])
  })
})

describe('block timestamps in the midnight family', () => {
  it('schedules a block every ten seconds from genesis, and gives the same timestamp to all proposals in one ten-second period', () => {
    const network = createNetwork(4, { config: midnight.defaultConfig(0) })
    const parent = network.tree.final
    const family = familyOn(network, parent)
    for (const late of [0, 1, 9999])
      expect(family.timestamp(parent.state!, { rank: 0, claim: new Uint8Array(0) }, TEST_TIME + 10_000 + late)).toBe(
        TEST_TIME + 10_000
      )
    const { header } = makeBlock(network, parent)
    expect(header.timestamp).toBe(TEST_TIME + 10_000)
    expect(family.checkTurn(parent.state!, header)).toBeNull()
    expect(family.checkTurn(parent.state!, { ...header, timestamp: TEST_TIME + 10_001 })).toMatchObject({
      code: 'off-grid'
    })
    expect(family.checkTurn(parent.state!, { ...header, timestamp: TEST_TIME })).toMatchObject({ code: 'too-early' })
  })

  it('schedules each block at 00:00 UTC in a room with one block a day, regardless of when the room was created', () => {
    const config = { ...midnight.defaultConfig(0), blockIntervalMs: DAY_MS, parameters: encodeParameters({ daily: 1 }) }
    expect(checkConfig(config)).toBeNull()
    const network = createNetwork(4, { config, heartbeatTtl: 1000 })
    expect(network.genesis.time % DAY_MS, 'the room was created in the middle of a day').not.toBe(0)
    const rounds = new RankedRounds(network.tree, { self: signerAt(0).publicKey }, TEST_TIME)
    const midnightOf = (time: number) => Math.ceil(time / DAY_MS) * DAY_MS
    expect(rounds.stalledSince(midnightOf(TEST_TIME) - 1), 'the round is not stalled before midnight').toBeNull()
    expect(rounds.stalledSince(midnightOf(TEST_TIME) + 60_000)).toBeGreaterThan(midnightOf(TEST_TIME))
    let parent = network.tree.final
    const hours: number[] = []
    for (let day = 0; day < 3; day++) {
      const turn = { rank: 0, claim: new Uint8Array(0) }
      const proposesAt = familyOn(network, parent).proposalTime(parent.state!, turn, keys[0]!, rounds.clockOn(parent))
      hours.push(new Date(proposesAt).getUTCHours() + new Date(proposesAt).getUTCMinutes())
      parent = extend(network, parent)
      expect(parent.header.timestamp, 'the proposal time and the timestamp are both midnight').toBe(proposesAt)
    }
    expect(hours).toEqual([0, 0, 0])
    expect(parent.header.timestamp - network.genesis.time).toBeGreaterThanOrEqual(2 * DAY_MS)
    expect(parent.header.timestamp - network.genesis.time).toBeLessThan(3 * DAY_MS)
  })
})

describe('simultaneous proposals', () => {
  const network = createNetwork(4)
  const parent = network.tree.final
  const [a, b] = network.signers
  const candidates = [
    compose.transfer(network.networkId, a!, 0, b!.publicKey, 9n, 3n),
    compose.transfer(network.networkId, b!, 0, a!.publicKey, 4n, 2n)
  ]
  const blocks = [0, 1, 2, 3].map(rank => makeBlock(network, parent, { rank, transactions: candidates }))

  it('blocks proposed from the same mempool differ only in proposer, rank, VRF proof, beacon, state root and signature', () => {
    const differing = new Set<string>()
    for (const { header } of blocks) {
      for (const field of Object.keys(header) as (keyof typeof header)[])
        if (String(header[field]) !== String(blocks[0]!.header[field])) differing.add(field)
    }
    expect([...differing].sort()).toEqual(['proposer', 'rank', 'seed', 'stateRoot', 'vrf'])
    for (const field of differing)
      expect(new Set(blocks.map(({ header }) => String(header[field as 'rank']))).size, field).toBe(4)
    expect(new Set(blocks.map(({ signature }) => toHex(signature))).size).toBe(4)
  })

  it('simultaneously proposed blocks have the same parent, the same height and the same transactions in the same order', () => {
    for (const { header, transactions } of blocks) {
      expect(transactions).toEqual(candidates)
      expect(header).toMatchObject({ height: 1, parent: parent.hashBytes, txRoot: blocks[0]!.header.txRoot })
    }
  })

  it('each simultaneously proposed block credits the fees and the block to its own proposer, so the resulting states differ', () => {
    const balances = blocks.map(({ state, header }) =>
      state!.agents().map(({ publicKey, balance, blocksMade }) => ({
        balance: balance - (compareBytes(publicKey, header.proposer) === 0 ? 2n : 0n),
        blocksMade
      }))
    )
    for (const [i, list] of balances.entries()) {
      expect(list.map(({ balance }) => balance)).toEqual(balances[0]!.map(({ balance }) => balance))
      expect(
        list.reduce((sum, { blocksMade }) => sum + blocksMade, 0),
        `block ${i}`
      ).toBe(1)
    }
  })

  it('rejects a proposal whose header has a wrong rank or carries unexpected rank evidence in its claim field', () => {
    const { header } = blocks[0]!
    const family = familyOn(network, parent)
    expect(family.checkTurn(parent.state!, header)).toBeNull()
    expect(family.checkTurn(parent.state!, { ...header, rank: 1 })).toMatchObject({ code: 'bad-rank' })
    expect(family.checkTurn(parent.state!, { ...header, rank: 4 })).toMatchObject({ code: 'bad-rank' })
    expect(family.checkTurn(parent.state!, { ...header, claim: Uint8Array.of(1) })).toMatchObject({ code: 'bad-claim' })
    expect(family.turnOf(parent.state!, signerAt(77).publicKey, clockOn(parent))).toBeNull()
  })
})

describe('missed proposer turns', () => {
  it('in leader mode, penalises the agents that missed their turn to propose', () => {
    const network = inMode(LEADER)
    const root = network.tree.final
    const silent = hexes(rankingOn(network, root)).slice(0, 2)
    const block = extend(network, root, { rank: 2 })
    const missed = (entry: BlockEntry) => entry.state!.agents().filter(agent => agent.missed > 0)
    expect(hexes(missed(block)).sort()).toEqual(silent.sort())
    for (const agent of missed(block)) {
      const paid = extend(inMode(LEADER), root, { rank: 0 }).state!.agent(agent.publicKey)!.balance - agent.balance
      expect(paid).toBe(network.genesis.missedSlotPenalty)
    }
  })

  it.each(MODES.slice(0, 3))(
    'in %s mode, does not penalise the better-ranked proposers when a worse-ranked block wins',
    (_, mode) => {
      const network = inMode(mode)
      const block = extend(network, network.tree.final, { rank: 3 })
      expect(block.state!.agents().every(agent => agent.missed === 0)).toBe(true)
    }
  )

  it('records at most seven agents per block as having missed their turn to propose', () => {
    const network = inMode(LEADER, 12)
    const { header } = makeBlock(network, network.tree.final, { rank: 11 })
    expect(familyOn(network, network.tree.final).missed(network.tree.final.state!, header)).toHaveLength(7)
  })
})

describe('grinding resistance', () => {
  it('a proposer cannot change the next two proposer rankings by trying 1,000 variants of its block, in lowestHash or vrf mode', () => {
    for (const mode of [LOWEST_HASH, VRF]) {
      const network = inMode(mode)
      const parent = network.tree.final
      const family = familyOn(network, parent)
      const proposer = network.signers.find(
        ({ publicKey }) => hexes(rankingOn(network, parent))[0] === toHex(publicKey)
      )!
      const turn = family.turnOf(parent.state!, proposer.publicKey, clockOn(parent))!
      // The VRF proof is the same for every variant, so compute it once.
      let proof: Uint8Array | null = null
      const author = {
        publicKey: proposer.publicKey,
        prove: (alpha: Uint8Array) => (proof ??= proposer.prove(alpha))
      }
      const [a, b, c] = network.signers
      const variants = Array.from({ length: 1000 }, (_, i) => {
        const transactions: Transaction[] = [
          compose.transfer(network.networkId, a!, 0, b!.publicKey, BigInt(1 + i), BigInt(i % 3))
        ]
        // Some variants also change the membership, by registering a chosen key or removing a
        // member.
        if (i % 10 === 1) transactions.push(compose.register(network.networkId, signerAt(1000 + i), `Sybil ${i}`))
        if (i % 10 === 2) transactions.push(compose.leave(network.networkId, c!, 0))
        return buildBlock(
          network.rules,
          parent.state!,
          parent.hashBytes,
          author,
          turn,
          TEST_TIME + 2000 * (1 + (i % 4)),
          transactions
        )
      })
      expect(
        new Set(variants.map(({ header }) => toHex(header.stateRoot))).size,
        'the blocks are distinct'
      ).toBeGreaterThan(990)
      expect(new Set(variants.map(({ header }) => toHex(header.seed))).size).toBe(1)
      expect(
        new Set(variants.map(({ state }) => toHex(state.memory))).size,
        'the stored leaders of the next two heights are the same'
      ).toBe(1)
      const orders = variants.map(({ state }) => {
        const next = hexes(network.rules.familyOf(state).ranking(state))
        const after = hexes(
          lowestTicketFirst(
            state.chain.seed,
            network.signers.map(({ publicKey }) => publicKey)
          )
        )
        return [next.filter(key => key !== toHex(c!.publicKey)), after].join()
      })
      expect(new Set(orders).size).toBe(1)
    }
  })

  it('under a flawed rule where the lowest block hash wins, a proposer that tries 1,000 block variants beats nine honest proposers in about 99% of rounds', () => {
    const ROUNDS = 200
    const VARIANTS = 1000
    const lowest = (hashes: Uint8Array[]) => hashes.reduce((best, hash) => (compareBytes(hash, best) < 0 ? hash : best))
    let wins = 0
    for (let round = 0; round < ROUNDS; round++) {
      const blockHash = (proposer: number, content: number) =>
        taggedHash('block', u32le(round), u32le(proposer), u32le(content))
      const ground = lowest(Array.from({ length: VARIANTS }, (_, content) => blockHash(0, content)))
      const honest = lowest(Array.from({ length: 9 }, (_, i) => blockHash(i + 1, 0)))
      if (compareBytes(ground, honest) < 0) wins++
    }
    // With k = 1,000 variants and n = 10 proposers, the expected win rate is k/(k + n − 1) = 99.1%.
    // The bound is four standard deviations (2.7% over 200 trials) below that.
    expect(wins / ROUNDS).toBeGreaterThan(0.964)
  })
})

describe('fairness of the ranking', () => {
  /**
   * The critical value of χ² for 6 degrees of freedom at p = 0.001. The random beacon values are
   * fixed, so the test is deterministic.
   */
  const CRITICAL = 22.46
  const HEIGHTS = 10_000
  const expected = HEIGHTS / keys.length
  const chi = (counts: number[]) => counts.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0)
  const rankings = {
    A: (rankSeed: Uint8Array) => lowestTicketFirst(rankSeed, keys),
    B: (rankSeed: Uint8Array) =>
      leaderFirst(
        rankSeed,
        drawLeader(
          rankSeed,
          keys.map(publicKey => ({ publicKey, weight: 1 }))
        )!,
        keys
      )
  }

  function shares(
    ranking: (rankSeed: Uint8Array) => { publicKey: Uint8Array }[],
    salt: number
  ): { best: number[]; worst: number[] } {
    let previous = taggedHash('seed', u32le(salt))
    let seed = taggedHash('seed', previous)
    const best = keys.map(() => 0)
    const worst = keys.map(() => 0)
    for (let height = 1; height <= HEIGHTS; height++) {
      const ranked = ranking(previous)
      const winner = ranked[0]!.publicKey
      best[keys.indexOf(winner)]!++
      worst[keys.indexOf(ranked.at(-1)!.publicKey)]!++
      previous = seed
      seed = taggedHash('seed', seed, winner, u32le(height))
    }
    return { best, worst }
  }

  it.each([
    ['A', 1],
    ['A', 2],
    ['B', 1],
    ['B', 2]
  ] as const)(
    'passes a chi-square test that seven agents are equally likely to rank first and last over 10,000 heights (ranking variant %s, sample chain %i)',
    (option, salt) => {
      const { best, worst } = shares(rankings[option], salt)
      expect(chi(best)).toBeLessThan(CRITICAL)
      expect(chi(worst)).toBeLessThan(CRITICAL)
    }
  )

  it('the chi-square test detects one of seven agents winning 14% more often than it should', () => {
    const more = Math.round(expected * 1.14)
    const biased = [more, ...Array.from({ length: 6 }, () => (HEIGHTS - more) / 6)]
    expect(chi(biased)).toBeGreaterThan(CRITICAL)
  })
})

describe('large rooms', () => {
  it('ranks all 1,000 agents of a large room as proposers, but pays rewards to only 128 of them', () => {
    const network = createNetwork(1)
    const state = network.tree.final.state!.edit()
    const newcomer = (i: number): AgentRecord => ({
      ...network.tree.final.state!.agents()[0]!,
      publicKey: taggedHash('test-key', u32le(i)),
      registeredAt: 0
    })
    for (let i = 1; i < 1000; i++) state.append(newcomer(i))
    const parent = state.finish()
    const family = network.rules.familyOf(parent)
    expect(family.ranking(parent)).toHaveLength(1000)
    expect(family.ranking(parent), 'the ranking is cached per parent').toBe(family.ranking(parent))
    const payouts = family.payouts(parent, network.signers[0]!.publicKey, 10n, 1n << 60n)
    expect(payouts).toHaveLength(129)
    const [signer] = network.signers
    const turn = family.turnOf(parent, signer!.publicKey, { start: 0, dueAt: 0, slotMs: 1200 })!
    const built = buildBlock(network.rules, parent, network.tree.final.hashBytes, signer!, turn, TEST_TIME + 2000, [])
    expect(executeBlock(network.rules, parent, network.tree.final.hashBytes, built.header, [])).toMatchObject({
      ok: true
    })
  })
})
