import { describe, expect, it } from 'vitest'
import { equalBytes, toHex } from '../../encoding/bytes.ts'
import type { BlockEntry } from '../../chain/blockTree.ts'
import { buildBlock, executeBlock } from '../../chain/execute.ts'
import { encode } from '../../encoding/codec.ts'
import { genesisState } from '../../chain/genesis.ts'
import { assert } from '../../result.ts'
import type { Genesis, Transaction } from '../../schema.ts'
import { StateIndex } from '../../state/worldState.ts'
import type { WorldState } from '../../state/worldState.ts'
import { addBlock, clockOn, compose, createNetwork, makeBlock, signerAt, TEST_TIME } from '../../testing/network.ts'
import type { TestNetwork } from '../../testing/network.ts'
import { slotStart } from '../common.ts'
import { checkConfig } from '../registry.ts'
import { backupsByAvailability, jitterByPool, timeoutAfterBlock } from './adaptive.ts'
import { encodeParameters } from './parameters.ts'
import type { VisionParameters } from './parameters.ts'
import { vision, VisionClaim } from './rules.ts'

const SLOT_MS = 1200
const INTERVAL_MS = 2000
const NEVER = 100_000

/** @param mode 0 for the consensus mode with fixed timing, 1 for the mode with adaptive timing */
function visionNetwork(
  founders: number,
  changes: Partial<VisionParameters> = {},
  parameters: Partial<Genesis> = {},
  mode = 0
): TestNetwork {
  const config = { ...vision.defaultConfig(mode), parameters: encodeParameters(changes) }
  return createNetwork(founders, { config, heartbeatTtl: NEVER, ...parameters })
}

const stateOf = (entry: BlockEntry): WorldState => {
  assert(entry.state !== null, 'the block must have been executed')
  return entry.state
}
const familyOn = (network: TestNetwork, parent: BlockEntry) => network.rules.familyOf(stateOf(parent))
const keysOf = (list: readonly { publicKey: Uint8Array }[]): string[] => list.map(({ publicKey }) => toHex(publicKey))
const poolOf = (network: TestNetwork, parent: BlockEntry): string[] =>
  familyOn(network, parent).pool!(stateOf(parent)).map(toHex)

/** Builds the next block, adds it to the tree and executes it. */
function grow(network: TestNetwork, parent: BlockEntry, options: Parameters<typeof makeBlock>[2] = {}): BlockEntry {
  const entry = addBlock(network.tree, makeBlock(network, parent, options))
  assert(network.tree.stateOf(entry) !== null, 'the block must be valid')
  return entry
}

/**
 * Returns a heartbeat transaction from each of the given genesis members, for the block after
 * `parent`.
 */
function heartbeats(network: TestNetwork, parent: BlockEntry, numbers: readonly number[]): Transaction[] {
  return numbers.map(number => {
    const signer = network.signers[number]!
    return compose.heartbeat(
      network.networkId,
      signer,
      stateOf(parent).agent(signer.publicKey)!.nonce,
      parent.height,
      parent.hashBytes
    )
  })
}

/**
 * Returns the best proposer rank that any of the given genesis members gets in the next height's
 * first lottery draw.
 */
function rankAmong(network: TestNetwork, parent: BlockEntry, numbers: readonly number[]): number {
  const wanted = new Set(numbers.map(number => toHex(network.signers[number]!.publicKey)))
  return keysOf(familyOn(network, parent).ranking(stateOf(parent))).findIndex(key => wanted.has(key))
}

describe('the vision family’s pool of eligible proposers', () => {
  it('lists each eligible proposer once, sorted by key, so that all nodes with the same state compute the same ranking', () => {
    const network = visionNetwork(9)
    const pool = poolOf(network, network.tree.final)
    expect(pool).toEqual([...pool].sort())
    expect(new Set(pool)).toEqual(new Set(network.signers.map(({ publicKey }) => toHex(publicKey))))
    const copy = genesisState(network.genesis, new StateIndex())
    expect(keysOf(vision.create(network.genesis.config, network.genesis).ranking(copy))).toEqual(
      keysOf(familyOn(network, network.tree.final).ranking(stateOf(network.tree.final)))
    )
  })

  it('drops an agent from the proposer lottery after eight blocks without a heartbeat, and readmits the agent on its next heartbeat', () => {
    const network = visionNetwork(4)
    let parent = network.tree.final
    const sleeper = toHex(network.signers[3]!.publicKey)
    for (let height = 1; height <= 9; height++) {
      expect(
        poolOf(network, parent).includes(sleeper),
        `whether the silent agent is in the pool for block ${height}`
      ).toBe(height <= 8)
      parent = grow(network, parent, {
        rank: rankAmong(network, parent, [0, 1, 2]),
        transactions: heartbeats(network, parent, [0, 1, 2])
      })
    }
    expect(poolOf(network, parent)).toHaveLength(3)
    parent = grow(network, parent, { transactions: heartbeats(network, parent, [3]) })
    expect(poolOf(network, parent)).toHaveLength(4)
  })

  it('keeps all members eligible to propose when a proposer censors the heartbeats of more than a third of the members', () => {
    const network = visionNetwork(4, {}, { heartbeatTtl: 16 })
    let parent = network.tree.final
    for (let height = 1; height <= 12; height++) {
      parent = grow(network, parent, {
        rank: rankAmong(network, parent, [0]),
        transactions: heartbeats(network, parent, [0])
      })
      expect(poolOf(network, parent)).toHaveLength(4)
    }
  })

  it('admits a new agent to the proposer lottery only after a waiting period, so that its key cannot be chosen to suit a known beacon value', () => {
    const network = visionNetwork(4, { settlingBlocks: 5 })
    const guest = signerAt(4)
    network.signers.push(guest)
    let parent = grow(network, network.tree.final, {
      transactions: [compose.register(network.networkId, guest, 'Guest')]
    })
    for (let height = 2; height <= 8; height++) {
      expect(poolOf(network, parent).includes(toHex(guest.publicKey)), `block ${height}`).toBe(height >= 6)
      parent = grow(network, parent, {
        rank: rankAmong(network, parent, [0, 1, 2, 3]),
        transactions: heartbeats(network, parent, [0, 1, 2, 3, 4])
      })
    }
  })

  it('draws a winner and six backup proposers from a pool of a thousand agents', () => {
    const { genesis, rules } = visionNetwork(1)
    const state = genesisState(genesis, new StateIndex())
    const [founder] = state.agents()
    const edit = state.edit()
    for (let i = 1; i < 1000; i++)
      edit.append({
        ...founder!,
        publicKey: signerAt(0).publicKey.map((byte, at) => (at < 2 ? (i >> (8 * at)) & 0xff : byte))
      })
    const crowd = edit.finish()
    const family = rules.familyOf(crowd)
    expect(family.pool!(crowd)).toHaveLength(1000)
    expect(new Set(keysOf(family.ranking(crowd))).size).toBe(7)
    const clock = { start: TEST_TIME + INTERVAL_MS, dueAt: TEST_TIME + INTERVAL_MS, slotMs: SLOT_MS }
    const turns = crowd.agents().map(({ publicKey }) => family.turnOf(crowd, publicKey, clock))
    const ranks = turns.flatMap(turn => turn?.rank ?? [])
    expect(new Set(ranks).size, 'no two agents share a rank').toBe(ranks.length)
    expect([...ranks].sort((a, b) => a - b).slice(0, 7)).toEqual([0, 1, 2, 3, 4, 5, 6])
  })
})

describe('proposer turns in the vision family', () => {
  const network = visionNetwork(9)
  const parent = network.tree.final
  const state = stateOf(parent)
  const family = familyOn(network, parent)
  const clock = clockOn(parent)
  const list = family.ranking(state)

  it('ranks the lottery winner and its backups in the order drawn, and records each one’s position in the header’s claim field', () => {
    list.forEach(({ publicKey }, slot) => {
      expect(family.turnOf(state, publicKey, clock)).toEqual({
        rank: slot,
        claim: encode(VisionClaim, { rotation: 0, slot })
      })
    })
  })

  it('gives each agent that the lottery did not draw its own rank, after the winner and all backup proposers', () => {
    const others = network.signers.filter(
      ({ publicKey }) => !list.some(entry => equalBytes(entry.publicKey, publicKey))
    )
    expect(others).toHaveLength(2)
    const turns = others.map(({ publicKey }) => family.turnOf(state, publicKey, clock)!)
    for (const turn of turns) expect(turn.rank).toBeGreaterThanOrEqual(7)
    expect(new Set(turns.map(({ rank }) => rank)).size).toBe(2)
  })

  it('draws a new winner and new backup proposers once the time slots of all previously drawn proposers have passed', () => {
    const later = { ...clock, start: clock.dueAt + 7 * SLOT_MS }
    const ranks = network.signers.map(({ publicKey }) => family.turnOf(state, publicKey, later)!.rank)
    expect(Math.min(...ranks)).toBeGreaterThanOrEqual(7)
    const order = (at: typeof clock): string[] =>
      network.signers
        .map(({ publicKey }) => ({ key: toHex(publicKey), rank: family.turnOf(state, publicKey, at)!.rank }))
        .sort((a, b) => a.rank - b.rank)
        .map(({ key }) => key)
    expect(order(later)).not.toEqual(order(clock))
  })

  it('gives the next proposal to the current time slot after the chain has been idle for a day', () => {
    const start = clock.dueAt + 86_400_000
    const turn = family.turnOf(state, list[0]!.publicKey, { ...clock, start })!
    expect(turn.rank).toBeGreaterThanOrEqual(86_400_000 / SLOT_MS)
    expect(family.timestamp(state, turn, start)).toBeGreaterThan(start - SLOT_MS)
  })

  const header = (slot: number, change: object = {}) => {
    const { publicKey } = list[slot]!
    const signer = network.signers.find(each => equalBytes(each.publicKey, publicKey))!
    const turn = family.turnOf(state, publicKey, clock)!
    const { header: made } = buildBlock(
      network.rules,
      state,
      parent.hashBytes,
      signer,
      turn,
      family.timestamp(state, turn, 0),
      []
    )
    return { ...made, ...change }
  }

  it('accepts a block from the proposer that the lottery drew for the block’s time slot', () => {
    for (let slot = 0; slot < 7; slot++) expect(family.checkTurn(state, header(slot))).toBeNull()
  })

  it.each([
    ['a different proposer', { proposer: signerAt(77).publicKey }, 'bad-rank'],
    ['the rank of another slot', { rank: 2 }, 'bad-claim'],
    ['a claim to another slot', { claim: encode(VisionClaim, { rotation: 0, slot: 2 }) }, 'bad-claim'],
    [
      'a slot beyond the end of the list',
      { rank: 7, claim: encode(VisionClaim, { rotation: 0, slot: 7 }) },
      'bad-claim'
    ],
    [
      'a claim to a later rotation that the proposer does not hold',
      { rank: 700, claim: encode(VisionClaim, { rotation: 100, slot: 0 }) },
      'bad-rank'
    ],
    ['an empty claim', { claim: new Uint8Array(0) }, 'bad-claim'],
    ['a claim with an extra byte', { claim: new Uint8Array(6) }, 'bad-claim'],
    ['a timestamp before the start of the slot', { timestamp: TEST_TIME + INTERVAL_MS + SLOT_MS - 1 }, 'bad-timestamp'],
    ['a timestamp after the start of the slot', { timestamp: TEST_TIME + INTERVAL_MS + SLOT_MS + 1 }, 'bad-timestamp']
  ])('rejects a block header with %s', (_what, change, code) => {
    expect(family.checkTurn(state, header(1, change))).toMatchObject({ code })
  })

  it('starts the proposers’ slots 1,200 ms apart, so that the last starts 7,200 ms after the first', () => {
    expect([0, 1, 6].map(slot => header(slot).timestamp - TEST_TIME - INTERVAL_MS)).toEqual([0, 1200, 7200])
  })

  it('schedules a proposal 50 to 399 ms after its slot starts, and allows votes from the start of the slot', () => {
    list.forEach(({ publicKey }, slot) => {
      const turn = family.turnOf(state, publicKey, clock)!
      const jitter = family.proposalTime(state, turn, publicKey, clock) - clock.dueAt - slot * SLOT_MS
      expect(jitter).toBeGreaterThanOrEqual(50)
      expect(jitter).toBeLessThan(400)
      expect(family.voteTime(state, header(slot), clock)).toBe(clock.dueAt + slot * SLOT_MS)
    })
  })

  it('limits the random proposal delay to a third of the slot when slots are short', () => {
    const quick = createNetwork(9, { config: { ...vision.defaultConfig(0), slotMs: 120 }, heartbeatTtl: NEVER })
    const quickState = stateOf(quick.tree.final)
    const quickFamily = quick.rules.familyOf(quickState)
    const at = clockOn(quick.tree.final)
    const jitters = quickFamily.ranking(quickState).map(({ publicKey }, slot) => {
      const turn = quickFamily.turnOf(quickState, publicKey, at)!
      return quickFamily.proposalTime(quickState, turn, publicKey, at) - slotStart(slot, at)
    })
    expect(Math.max(...jitters)).toBeLessThanOrEqual(40)
    expect(Math.min(...jitters)).toBeGreaterThanOrEqual(5)
    expect(new Set(jitters).size).toBeGreaterThan(1)
  })

  it('draws the configured number of backup proposers, or fewer if there are not enough eligible agents', () => {
    const sizeOf = (founders: number, backups: number): number => {
      const other = visionNetwork(founders, { backups })
      return familyOn(other, other.tree.final).ranking(stateOf(other.tree.final)).length
    }
    expect([sizeOf(9, 0), sizeOf(9, 2), sizeOf(9, 7), sizeOf(3, 6), sizeOf(1, 6)]).toEqual([1, 3, 8, 3, 1])
  })

  it('lets the only node in a room propose in every slot', () => {
    const alone = visionNetwork(1)
    const aloneState = stateOf(alone.tree.final)
    const aloneFamily = alone.rules.familyOf(aloneState)
    for (const slots of [0, 1, 5]) {
      const at = { ...clockOn(alone.tree.final), start: clock.dueAt + slots * SLOT_MS }
      expect(aloneFamily.turnOf(aloneState, alone.signers[0]!.publicKey, at)).toMatchObject({ rank: slots })
    }
  })
})

describe('blocks in the vision family', () => {
  it('produces a block every two seconds while every lottery winner proposes', () => {
    const network = visionNetwork(4)
    let parent = network.tree.final
    for (let height = 1; height <= 5; height++) {
      parent = grow(network, parent)
      expect([parent.height, parent.header.timestamp]).toEqual([height, TEST_TIME + height * INTERVAL_MS])
    }
  })

  it('rewards a backup proposer for its block and penalises the proposers ranked before it', () => {
    const network = visionNetwork(4)
    const parent = network.tree.final
    const list = familyOn(network, parent).ranking(stateOf(parent))
    const entry = grow(network, parent, { rank: 2 })
    const missed = (slot: number): number => stateOf(entry).agent(list[slot]!.publicKey)!.missed
    const balance = (slot: number, at: BlockEntry): bigint => stateOf(at).agent(list[slot]!.publicKey)!.balance
    expect([0, 1, 2, 3].map(missed)).toEqual([1, 1, 0, 0])
    expect(balance(0, parent) - balance(0, entry)).toBe(network.genesis.missedSlotPenalty)
    expect(balance(3, parent) - balance(3, entry)).toBe(0n)
    expect(balance(2, entry) - balance(2, parent)).toBe(network.genesis.blockReward)
    // Proposing a block resets an agent's count of missed turns.
    const next = familyOn(network, entry).ranking(stateOf(entry))
    const again = grow(network, entry, { rank: keysOf(next).indexOf(toHex(list[0]!.publicKey)) })
    expect(stateOf(again).agent(list[0]!.publicKey)!.missed).toBe(0)
  })

  it('does not let a block’s contents change which proposers are drawn for the next height', () => {
    const lists = [0, 1, 2, 3, 4, 5].map(count => {
      const network = visionNetwork(4)
      const [a, b] = network.signers
      const transactions = Array.from({ length: count }, (_, i) =>
        compose.transfer(network.networkId, a!, i, b!.publicKey, BigInt(i + 1))
      )
      const entry = grow(network, network.tree.final, { transactions })
      return keysOf(familyOn(network, entry).ranking(stateOf(entry)))
    })
    for (const list of lists) expect(list).toEqual(lists[0])
  })

  it('reaches the same state when a block is executed again', () => {
    const network = visionNetwork(4, {}, {}, 1)
    let parent = network.tree.final
    for (let height = 1; height <= 6; height++) {
      const made = makeBlock(network, parent, {
        rank: height % Math.min(3, familyOn(network, parent).ranking(stateOf(parent)).length)
      })
      const again = executeBlock(network.rules, stateOf(parent), parent.hashBytes, made.header, made.transactions!)
      assert(again.ok, 'the block is valid')
      expect(toHex(again.value.root)).toBe(toHex(made.header.stateRoot))
      parent = addBlock(network.tree, made)
      network.tree.stateOf(parent)
    }
  })
})

describe('adaptive mode', () => {
  it('draws just enough backup proposers to keep the chance that all drawn proposers are unreliable at or below 1 in 1,024', () => {
    expect(backupsByAvailability(10, 0, 6)).toBe(1)
    expect(backupsByAvailability(10, 1, 6)).toBe(1)
    expect(backupsByAvailability(1000, 100, 6)).toBe(2)
    expect(backupsByAvailability(1000, 900, 6)).toBe(6)
    expect(backupsByAvailability(10, 10, 0)).toBe(0)
    for (let unreliable = 0; unreliable <= 40; unreliable++) {
      const backups = backupsByAvailability(40, unreliable, 6)
      let odds = 1
      for (let i = 0; i <= backups; i++) odds *= (unreliable - i) / (40 - i)
      expect(backups === 6 || odds <= 1 / 1024).toBe(true)
    }
  })

  it('scales the random proposal delay with the number of eligible agents, from no delay for one agent to the full delay for eight agents', () => {
    expect([1, 2, 8, 1000].map(pool => jitterByPool(399, pool))).toEqual([0, 57, 399, 399])
  })

  it('keeps the adaptive slot length between one and four times the configured value', () => {
    let timeout = SLOT_MS
    for (let i = 0; i < 20; i++) timeout = timeoutAfterBlock(timeout, SLOT_MS, true)
    expect(timeout).toBe(4 * SLOT_MS)
    for (let i = 0; i < 200; i++) timeout = timeoutAfterBlock(timeout, SLOT_MS, false)
    expect(timeout).toBe(SLOT_MS)
  })

  it('lengthens the time slot when a previously reliable proposer misses its turn, but not when an unreliable proposer does', () => {
    const network = visionNetwork(4, {}, {}, 1)
    const slotLength = (parent: BlockEntry): number => {
      const family = familyOn(network, parent)
      const time = (rank: number): number => family.timestamp(stateOf(parent), { rank, claim: new Uint8Array(0) }, 0)
      return time(1) - time(0)
    }
    let parent = network.tree.final
    expect(slotLength(parent)).toBe(SLOT_MS)
    parent = grow(network, parent, { rank: 1 })
    expect(slotLength(parent)).toBe(1500)
    const silent = keysOf(familyOn(network, network.tree.final).ranking(stateOf(network.tree.final)))[0]
    let skipped = 0
    for (let i = 0; i < 12; i++) {
      const before = slotLength(parent)
      const leads = keysOf(familyOn(network, parent).ranking(stateOf(parent)))[0] === silent
      if (leads) skipped++
      parent = grow(network, parent, { rank: leads ? 1 : 0 })
      expect(slotLength(parent)).toBe(Math.max(SLOT_MS, before - Math.ceil(before / 32)))
    }
    expect(skipped).toBeGreaterThan(0)
  })
})

describe('configuration of the vision family', () => {
  it('has a valid default configuration with the expected parameter values', () => {
    for (const mode of [0, 1]) expect(checkConfig(vision.defaultConfig(mode))).toBeNull()
    const { gate, heartbeatTtl, config } = vision.create(vision.defaultConfig(0), createNetwork(1).genesis)
    expect(gate).toMatchObject({
      minReadyPeers: 1,
      maxDesyncBlocks: 2,
      eligibleStreak: 3,
      snapshotMs: 1000,
      backups: 6,
      jitterMinMs: 50,
      jitterMaxMs: 400
    })
    expect([heartbeatTtl, config.slotMs, config.blockIntervalMs]).toEqual([8, 1200, 2000])
  })

  it.each<[string, Partial<VisionParameters>]>([
    ['a heartbeat window of two blocks', { heartbeatWithin: 2 }],
    ['a settling period of zero blocks', { settlingBlocks: 0 }],
    ['eight backups', { backups: 8 }],
    ['an empty jitter range', { jitterMinMs: 400, jitterMaxMs: 400 }],
    ['a maximum jitter of zero', { jitterMinMs: 0, jitterMaxMs: 0 }],
    ['a maximum jitter of 20 s', { jitterMaxMs: 20_000 }],
    ['a snapshot interval of 10 ms', { snapshotMs: 10 }],
    ['a required streak of 61 snapshots', { eligibleStreak: 61 }]
  ])('rejects a configuration with %s', (_what, changes) => {
    expect(checkConfig({ ...vision.defaultConfig(0), parameters: encodeParameters(changes) })).toMatchObject({
      code: 'bad-config'
    })
  })

  it('rejects parameter bytes of the wrong length', () => {
    const { parameters } = vision.defaultConfig(0)
    for (const bytes of [new Uint8Array(0), parameters.slice(1), Uint8Array.of(...parameters, 0)])
      expect(checkConfig({ ...vision.defaultConfig(0), parameters: bytes })).toMatchObject({ code: 'bad-config' })
  })
})
