import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { toHex } from '../../encoding/bytes.ts'
import type { BlockEntry } from '../../chain/blockTree.ts'
import { buildBlock, executeBlock } from '../../chain/execute.ts'
import { decode, encode } from '../../encoding/codec.ts'
import type { Signer } from '../../crypto/ed25519.ts'
import { playgroundConfig } from '../../chain/genesis.ts'
import { ConfigurePayload, ProducerPayload } from '../../schema.ts'
import type { ChainConfig, Genesis, Transaction } from '../../schema.ts'
import { signTransaction } from '../../crypto/signing.ts'
import { TX_CONFIGURE, TX_PRODUCER } from '../../transactions/dispatcher.ts'
import { StateIndex, WorldState } from '../../state/worldState.ts'
import { addBlock, clockOn, compose, createNetwork, makeBlock, signerAt, TEST_TIME } from '../../testing/network.ts'
import type { TestNetwork } from '../../testing/network.ts'
import { checkConfig, createFamilyResolver } from '../registry.ts'
import { encodeParameters, parametersOf } from './parameters.ts'
import { Cycle } from './rotation.ts'
import { chaos } from './rules.ts'

const CONFIG = playgroundConfig(chaos.defaultConfig(0))
const createChaosNetwork = (founders: number, parameters: Partial<Genesis> = {}) =>
  createNetwork(founders, { config: CONFIG, heartbeatTtl: 1000, ...parameters })
const familyOn = (network: TestNetwork, parent: BlockEntry) => network.rules.familyOf(parent.state!)
const rankingOn = (network: TestNetwork, parent: BlockEntry) =>
  familyOn(network, parent)
    .ranking(parent.state!)
    .map(({ publicKey }) => toHex(publicKey))
const hexOf = (signer: Signer | undefined) => toHex(signer!.publicKey)

function extend(network: TestNetwork, parent: BlockEntry, options: Parameters<typeof makeBlock>[2] = {}): BlockEntry {
  const entry = addBlock(network.tree, makeBlock(network, parent, options))
  expect(network.tree.stateOf(entry), 'the block that was just built is valid').not.toBeNull()
  return entry
}

function producerTransaction(network: TestNetwork, signer: Signer, nonce: number, on: boolean): Transaction {
  const payload = encode(ProducerPayload, { on: on ? 1 : 0 })
  return signTransaction(
    network.networkId,
    { kind: TX_PRODUCER, sender: signer.publicKey, nonce, fee: 0n, payload },
    signer
  )
}

describe('configuration of the chaos family', () => {
  it('defaults to a 10 s block interval, a 30 s proposal deadline and a vote delay of at most seven slots (R8)', () => {
    const config = chaos.defaultConfig(0)
    expect(checkConfig(config)).toBeNull()
    expect(config).toMatchObject({ family: 1, blockIntervalMs: 10_000, slotMs: 1200 })
    expect(parametersOf(config)).toEqual({ deadlineMs: 30_000, tasteSlots: 7 })
    const family = chaos.create(config, createChaosNetwork(1).genesis)
    expect(family).toMatchObject({
      name: 'chaos',
      producersAsk: true,
      deadlineMs: 30_000,
      tasteSlots: 7,
      voting: 'rank'
    })
  })

  it.each<[string, Partial<ChainConfig>]>([
    ['an unknown mode', { mode: 1 }],
    ['empty parameters', { parameters: new Uint8Array(0) }],
    ['parameters with an extra byte', { parameters: new Uint8Array([...encodeParameters(), 0]) }],
    ['a taste delay of eight slots', { parameters: encodeParameters({ tasteSlots: 8 }) }],
    ['a deadline of half a second', { parameters: encodeParameters({ deadlineMs: 500 }) }],
    ['a deadline of two hours', { parameters: encodeParameters({ deadlineMs: 7_200_000 }) }]
  ])('rejects a configuration with %s', (_, change) => {
    expect(checkConfig({ ...chaos.defaultConfig(0), ...change })).toMatchObject({ code: 'bad-config' })
  })

  it('accepts only canonically encoded parameters', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 12 }), parameters => {
        const config = { ...chaos.defaultConfig(0), parameters }
        if (checkConfig(config) === null) expect(encodeParameters(parametersOf(config))).toEqual(parameters)
      })
    )
  })
})

describe('the chaos family’s proposer ranking on a chain', () => {
  it.each([1, 2, 4, 5])(
    'ranks each of %i producers first once per round-robin cycle, even when a worse-ranked producer proposes the block',
    count => {
      const network = createChaosNetwork(count)
      let parent = network.tree.final
      const firsts: string[] = []
      for (let height = 1; height <= 3 * count; height++) {
        const ranking = rankingOn(network, parent)
        expect(new Set(ranking).size).toBe(count)
        firsts.push(ranking[0]!)
        parent = extend(network, parent, { rank: height % 3 === 0 ? count - 1 : 0 })
      }
      for (let cycle = 0; cycle < 3; cycle++) {
        const turns = firsts.slice(cycle * count, (cycle + 1) * count)
        expect(new Set(turns)).toEqual(new Set(network.signers.map(signer => toHex(signer.publicKey))))
      }
    }
  )

  it('does not let a block’s contents change later proposer rankings (R1)', () => {
    const rankings = Array.from({ length: 8 }, (_, i) => {
      const network = createChaosNetwork(4)
      const [a, b] = network.signers
      const transactions =
        i === 0 ? [] : [compose.transfer(network.networkId, a!, 0, b!.publicKey, BigInt(i), BigInt(i % 3))]
      let parent = extend(network, network.tree.final, { transactions, timestamp: TEST_TIME + 2000 * (1 + (i % 4)) })
      const { hash } = parent
      const seen = [rankingOn(network, parent)]
      for (let height = 2; height <= 6; height++) {
        parent = extend(network, parent)
        seen.push(rankingOn(network, parent))
      }
      return { hash, seen }
    })
    expect(new Set(rankings.map(({ hash }) => hash)).size, 'the blocks are distinct').toBe(8)
    for (const { seen } of rankings) expect(seen).toEqual(rankings[0]!.seen)
  })

  it('computes the same proposer ranking from a state that was encoded and decoded, even in a new instance of the consensus rules', () => {
    const network = createChaosNetwork(5)
    let parent = network.tree.final
    for (let height = 1; height <= 8; height++) {
      const copy = WorldState.decode(parent.state!.encode(), new StateIndex())
      const again = createFamilyResolver(network.genesis)(copy)
      expect(again.ranking(copy).map(({ publicKey }) => toHex(publicKey))).toEqual(rankingOn(network, parent))
      parent = extend(network, parent)
    }
  })

  it('keeps the seed of the proposer order fixed for a whole round-robin cycle, although the random beacon changes with each block', () => {
    const network = createChaosNetwork(4)
    const cycleIn = (entry: BlockEntry) => {
      const cycle = decode(Cycle, entry.state!.memory)
      if (!cycle.ok) throw new Error(cycle.code)
      return { start: cycle.value.start, seed: toHex(cycle.value.seed) }
    }
    let parent = network.tree.final
    const cycles = [cycleIn(parent)]
    for (let height = 1; height <= 8; height++) {
      parent = extend(network, parent)
      cycles.push(cycleIn(parent))
    }
    expect(cycles.map(({ start }) => start)).toEqual([1, 1, 1, 1, 1, 5, 5, 5, 5])
    expect(new Set(cycles.map(({ seed }) => seed)).size).toBe(2)
  })
})

describe('producer registration', () => {
  it('ranks an agent that has not registered as a block producer after all registered producers', () => {
    const network = createChaosNetwork(4)
    const late = signerAt(8)
    network.signers.push(late)
    let parent = extend(network, network.tree.final, {
      transactions: [compose.register(network.networkId, late, 'Late')]
    })
    for (let i = 0; i < 8; i++) parent = extend(network, parent)
    expect(rankingOn(network, parent)).not.toContain(hexOf(late))
    const family = familyOn(network, parent)
    // Its registry index is 4. Passes through the four producers alternate with four fallback ranks.
    expect(family.turnOf(parent.state!, late.publicKey, clockOn(parent))).toMatchObject({ rank: 12 })
    for (let rank = 0; rank < 4; rank++) {
      const timestamp = parent.state!.timestamp + CONFIG.blockIntervalMs
      const built = buildBlock(
        network.rules,
        parent.state!,
        parent.hashBytes,
        late,
        { rank, claim: new Uint8Array(0) },
        timestamp,
        []
      )
      expect(executeBlock(network.rules, parent.state!, parent.hashBytes, built.header, [])).toMatchObject({
        ok: false,
        code: 'bad-rank'
      })
    }
    parent = extend(network, parent, { transactions: [producerTransaction(network, late, 1, true)] })
    const firsts = Array.from({ length: 10 }, () => {
      const first = rankingOn(network, parent)[0]!
      parent = extend(network, parent)
      return first
    })
    expect(rankingOn(network, parent)).toHaveLength(5)
    expect(firsts).toContain(hexOf(late))
  })

  it('removes a producer from the ranking when it withdraws, and keeps the order of the others', () => {
    const network = createChaosNetwork(4)
    let parent = network.tree.final
    const before = rankingOn(network, parent)
    const quits = network.signers.find(signer => toHex(signer.publicKey) === before[2])!
    parent = extend(network, parent, { transactions: [producerTransaction(network, quits, 0, false)] })
    expect(rankingOn(network, parent)).toEqual([before[1], before[3], before[0]])
  })

  it('when no agent has registered as a producer, ranks all live agents as proposers and penalises no missed proposals', () => {
    const network = createChaosNetwork(4)
    const withdrawals = network.signers.map(signer => producerTransaction(network, signer, 0, false))
    const parent = extend(network, network.tree.final, { transactions: withdrawals })
    expect(parent.state!.agents().every(({ producer }) => producer === 0)).toBe(true)
    expect(rankingOn(network, parent)).toHaveLength(4)
    const next = extend(network, parent, { rank: 3 })
    expect(next.state!.agents().map(({ missed }) => missed)).toEqual([0, 0, 0, 0])
  })

  it('still ranks proposers after the heartbeats of all agents have expired', () => {
    const network = createChaosNetwork(3, { heartbeatTtl: 4, epochLength: 4 })
    let parent = network.tree.final
    for (let height = 1; height <= 8; height++) parent = extend(network, parent)
    expect(rankingOn(network, parent)).toHaveLength(3)
  })

  it.each([
    [1, 5],
    [2, 5],
    [3, 9],
    [4, 9]
  ])(
    'a producer that registers at height %i joins the proposer ranking at height %i, when a cycle starts whose seed it could not know',
    (at, from) => {
      const network = createChaosNetwork(4)
      const late = signerAt(9)
      network.signers.push(late)
      let parent = network.tree.final
      const rankedFrom: number[] = []
      for (let height = 1; height <= 12; height++) {
        if (rankingOn(network, parent).includes(hexOf(late))) rankedFrom.push(height)
        const transactions =
          height === at
            ? [compose.register(network.networkId, late, 'Late'), producerTransaction(network, late, 1, true)]
            : []
        parent = extend(network, parent, { transactions })
      }
      expect(rankedFrom[0]).toBe(from)
      expect(rankedFrom).toHaveLength(13 - from)
    }
  )
})

describe('slot timing in the chaos family', () => {
  it('schedules the proposal and the votes for a block of rank r at the start of time slot r', () => {
    const network = createChaosNetwork(4)
    const { final } = network.tree
    const family = familyOn(network, final)
    const clock = clockOn(final)
    for (const [rank, { publicKey }] of family.ranking(final.state!).entries()) {
      const turn = family.turnOf(final.state!, publicKey, clock)
      expect(turn).toMatchObject({ rank })
      expect(family.proposalTime(final.state!, turn!, publicKey, clock)).toBe(clock.start + rank * clock.slotMs)
      const { header } = makeBlock(network, final, { rank })
      expect(family.voteTime(final.state!, header, clock)).toBe(clock.start + rank * clock.slotMs)
    }
  })

  it('rejects a block header that has a wrong rank, unexpected rank evidence (claim), or a timestamp that is too early or off the interval grid', () => {
    const network = createChaosNetwork(2)
    const { final } = network.tree
    const family = familyOn(network, final)
    const { header } = makeBlock(network, final)
    expect(family.checkTurn(final.state!, header)).toBeNull()
    expect(
      family.checkTurn(final.state!, { ...header, timestamp: header.timestamp - CONFIG.blockIntervalMs })
    ).toMatchObject({ code: 'too-early' })
    expect(family.checkTurn(final.state!, { ...header, timestamp: header.timestamp + 1 })).toMatchObject({
      code: 'off-grid'
    })
    expect(family.checkTurn(final.state!, { ...header, rank: 1 })).toMatchObject({ code: 'bad-rank' })
    expect(family.checkTurn(final.state!, { ...header, rank: 2 })).toMatchObject({ code: 'bad-rank' })
    expect(family.checkTurn(final.state!, { ...header, claim: Uint8Array.of(1) })).toMatchObject({ code: 'bad-claim' })
  })

  it('penalises up to seven producers per block for missing their turn to propose, and resets the miss count of the block’s proposer', () => {
    const network = createChaosNetwork(9)
    const { final } = network.tree
    const ranking = rankingOn(network, final)
    const entry = extend(network, final, { rank: 8 })
    const recordOf = (key: string) => entry.state!.agents().find(({ publicKey }) => toHex(publicKey) === key)!
    expect(ranking.map(key => recordOf(key).missed)).toEqual([1, 1, 1, 1, 1, 1, 1, 0, 0])
    expect(recordOf(ranking[0]!).balance).toBe(100_000n - network.genesis.missedSlotPenalty)
    expect(recordOf(ranking[7]!).balance).toBe(100_000n)
    const supply = (state: WorldState) =>
      state.agents().reduce((sum, { balance, deposit }) => sum + balance + deposit, state.treasury)
    expect(supply(entry.state!), 'S6').toBe(supply(final.state!))
    expect(rankingOn(network, entry)[0]).toBe(ranking[1])
    const made = extend(network, entry)
    expect(made.state!.agents().find(({ publicKey }) => toHex(publicKey) === ranking[1])).toMatchObject({
      missed: 0,
      blocksMade: 1
    })
  })
})

describe('switching a running chain to the chaos family', () => {
  it('starts the round-robin proposer order at the epoch boundary where the switch takes effect, and then rotates the proposers normally', () => {
    const authority = signerAt(0)
    const network = createNetwork(4, {
      authority: authority.publicKey,
      heartbeatTtl: 1000,
      epochLength: 4,
      lookahead: 1
    })
    const payload = encode(ConfigurePayload, { epoch: 2, config: CONFIG, approvals: [] })
    const change = signTransaction(
      network.networkId,
      { kind: TX_CONFIGURE, sender: authority.publicKey, nonce: 0, fee: 0n, payload },
      authority
    )
    let parent = extend(network, network.tree.final, { transactions: [change] })
    while (parent.height < 8) {
      expect(familyOn(network, parent).name).toBe('midnight')
      parent = extend(network, parent)
    }
    const firsts: string[] = []
    while (parent.height < 16) {
      expect(familyOn(network, parent).name).toBe('chaos')
      firsts.push(rankingOn(network, parent)[0]!)
      parent = extend(network, parent)
    }
    expect(new Set(firsts.slice(0, 4)).size).toBe(4)
    expect(new Set(firsts.slice(4)).size).toBe(4)
  })
})
