/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { Random } from '#sim/engine/random'
import { concat, equalBytes, toHex, u32le } from '../../encoding/bytes.ts'
import { BlockTree, genesisHeader, rootEntry } from '../../chain/blockTree.ts'
import type { BlockEntry } from '../../chain/blockTree.ts'
import { RankedRounds } from '../../consensus/rankedRounds.ts'
import type { ConsensusAction } from '../../consensus/rankedRounds.ts'
import { taggedHash } from '../../crypto/hash.ts'
import type { VrfScheme } from '../../crypto/vrfScheme.ts'
import { playgroundConfig } from '../../chain/genesis.ts'
import { VOTE_FINALISE, VOTE_NOTARISE } from '../../schema.ts'
import type { Vote } from '../../schema.ts'
import { addBlock, createNetwork, makeBlock, TEST_TIME, voteFor } from '../../testing/network.ts'
import type { TestNetwork } from '../../testing/network.ts'
import { encodeParameters } from './parameters.ts'
import { midnight } from './rules.ts'

const [LOWEST_HASH, VRF, FIRST_TO_QUORUM, LEADER] = [0, 1, 2, 3] as const
const MODES = midnight.modes.map((name, mode) => [name, mode] as const)
const INTERVAL = 2000
const SLOT = 1200
const DELAY = 50

/**
 * These rooms have no Byzantine nodes, so VRF proofs and signatures can be fakes. Real ones would
 * dominate the run time.
 */
const proofFor = (publicKey: Uint8Array, alpha: Uint8Array) =>
  concat(taggedHash('test-vrf', publicKey, alpha), new Uint8Array(48))
const HONEST_VRF: VrfScheme = {
  prover: () => () => new Uint8Array(80),
  output: proof => concat(proof.slice(0, 32), proof.slice(0, 32)),
  verify: (publicKey, alpha, proof) => (equalBytes(proof, proofFor(publicKey, alpha)) ? HONEST_VRF.output(proof) : null)
}

type Message = { block: BlockEntry } | { vote: Vote }

/**
 * A validator with its own block tree and a record of its actions. Its storage writes complete
 * immediately.
 */
interface TestValidator {
  number: number
  tree: BlockTree
  rounds: RankedRounds
  /** The blocks that this validator proposed, each with the time of the proposal. */
  made: { block: BlockEntry; at: number }[]
  /** The time at which each height was notarised on this validator. */
  notarisedAt: Map<number, number>
  finals: BlockEntry[]
  /** Messages that arrived before the block or validator set they depend on. */
  waiting: Message[]
}

interface RoomOptions {
  size: number
  mode: number
  /** Returns a message's delay in milliseconds, or Infinity to drop the message. */
  delay?: (from: number, to: number, now: number) => number
  voteLimitMs?: number
}

/**
 * Runs the real consensus rounds over a message queue in virtual time, with honest validators and
 * arbitrary delays.
 */
class Room {
  readonly network: TestNetwork
  readonly validators: TestValidator[]
  now = TEST_TIME
  readonly #queue: { at: number; to: number; message: Message }[] = []
  readonly #delay: NonNullable<RoomOptions['delay']>

  constructor({ size, mode, delay = () => DELAY, voteLimitMs = 60_000 }: RoomOptions) {
    const config = playgroundConfig({ ...midnight.defaultConfig(mode), parameters: encodeParameters({ voteLimitMs }) })
    const made = createNetwork(size, { config, heartbeatTtl: 10_000, minCommittee: 1 })
    const signers = made.signers.map(({ publicKey }) => ({
      publicKey,
      sign: () => new Uint8Array(64),
      prove: (alpha: Uint8Array) => proofFor(publicKey, alpha)
    }))
    this.network = {
      ...made,
      signers,
      rules: { ...made.rules, vrf: HONEST_VRF, executions: Object.assign(new Map(), { made: () => undefined }) }
    }
    this.#delay = delay
    const { state } = made.tree.final
    this.validators = made.signers.map(({ publicKey }, number) => {
      const tree = new BlockTree(
        this.network.rules,
        rootEntry(made.networkId, genesisHeader(made.genesis.time, state!), state!)
      )
      return {
        number,
        tree,
        rounds: new RankedRounds(tree, { self: publicKey }, TEST_TIME),
        made: [],
        notarisedAt: new Map(),
        finals: [],
        waiting: []
      }
    })
  }

  run(ms: number): this {
    for (const end = this.now + ms; this.now <= end; this.now += 10) {
      for (const [i, { at, to, message }] of [...this.#queue.entries()].reverse()) {
        if (at > this.now) continue
        this.#queue.splice(i, 1)
        this.validators[to]!.waiting.push(message)
      }
      for (const validator of this.validators) this.#step(validator)
    }
    return this
  }

  #step(validator: TestValidator): void {
    validator.waiting = validator.waiting.filter(message => !this.#receive(validator, message))
    for (;;) {
      const { actions } = validator.rounds.advance(this.now)
      if (actions.length === 0) return
      for (const action of actions) this.#perform(validator, action)
    }
  }

  /** @returns false if the message must be retried later */
  #receive(validator: TestValidator, message: Message): boolean {
    if ('vote' in message) return validator.rounds.addVote(message.vote)?.code !== 'unknown-set'
    const { block } = message
    if (block.height <= validator.tree.final.height) return true
    if (validator.tree.get(block.parent) === undefined) return false
    validator.rounds.noteBlock(addBlock(validator.tree, block, this.now))
    return true
  }

  #perform(validator: TestValidator, action: ConsensusAction): void {
    if (action.do === 'propose') {
      const state = action.parent.state!
      const timestamp = this.network.rules.familyOf(state).timestamp(state, action.turn, this.now)
      const block = makeBlock(this.network, action.parent, { rank: action.turn.rank, timestamp })
      validator.made.push({ block, at: this.now })
      this.#send(validator, { block })
    }
    if (action.do === 'store') {
      this.#send(validator, {
        vote: voteFor(
          this.network,
          this.network.signers[validator.number]!,
          action.entry,
          action.row.kind === 'finalise' ? VOTE_FINALISE : VOTE_NOTARISE
        )
      })
    }
    if (action.do === 'notarised') validator.notarisedAt.set(action.entry.height, this.now)
    if (action.do === 'finalised') validator.finals.push(...action.finals)
  }

  #send(validator: TestValidator, message: Message): void {
    this.#receive(validator, message)
    for (const { number } of this.validators) {
      if (number === validator.number) continue
      const at = this.now + this.#delay(validator.number, number, this.now)
      if (at < Infinity) this.#queue.push({ at, to: number, message })
    }
  }

  /**
   * Asserts that the validators finalised the same chain, and returns the prefix that all of them
   * have.
   */
  agreedChain(validators = this.validators): BlockEntry[] {
    const shortest = Math.min(...validators.map(({ finals }) => finals.length))
    for (const { finals } of validators) {
      expect(finals.map(({ height }) => height)).toEqual(finals.map((_, i) => i + 1))
      expect(finals.slice(0, shortest).map(({ hash }) => hash)).toEqual(
        validators[0]!.finals.slice(0, shortest).map(({ hash }) => hash)
      )
    }
    return validators[0]!.finals.slice(0, shortest)
  }

  /** Returns the index of the validator that proposed this block. */
  proposerOf(block: BlockEntry): number {
    return this.network.signers.findIndex(({ publicKey }) => toHex(publicKey) === toHex(block.header.proposer))
  }

  /**
   * Returns the index of the top-ranked proposer at `height`. The block before that height must be
   * final.
   */
  topRankedAt(height: number, validator: TestValidator): number {
    const parent = validator.finals[height - 2] ?? null
    const state = parent === null ? this.network.tree.final.state! : parent.state!
    const { publicKey } = this.network.rules.familyOf(state).ranking(state)[0]!
    return this.network.signers.findIndex(signer => toHex(signer.publicKey) === toHex(publicKey))
  }
}

/** Returns a delay function that drops all messages to and from the given validators. */
const disconnect =
  (...dead: number[]) =>
  (from: number, to: number) =>
    dead.includes(from) || dead.includes(to) ? Infinity : DELAY
/** A delay between 10 and 400 ms that varies per message but is the same in every run. */
const variableDelay = (from: number, to: number, now: number) =>
  10 + (taggedHash('test-key', u32le(from), u32le(to), u32le(now - TEST_TIME))[0]! * 390) / 255

describe('rounds of the midnight family in small rooms', () => {
  for (const [name, mode] of MODES) {
    it.each([
      ['one validator', 1],
      ['two validators', 2],
      ['three validators', 3],
      ['five validators', 5]
    ])(`in the ${name} consensus mode, a room of %s finalises a single chain`, (_, size) => {
      const room = new Room({ size, mode }).run(16 * INTERVAL)
      expect(room.agreedChain().length).toBeGreaterThanOrEqual(6)
      const heights = Math.min(...room.validators.map(({ rounds }) => rounds.round)) - 1
      if (mode !== LEADER)
        for (const { made } of room.validators)
          expect(made.length, 'every validator proposes in every round').toBeGreaterThanOrEqual(heights)
    })
  }

  it('in leader mode, only the leader proposes and every validator votes only for the leader’s block', () => {
    const room = new Room({ size: 4, mode: LEADER }).run(10 * INTERVAL)
    const chain = room.agreedChain()
    expect(chain.length).toBeGreaterThanOrEqual(8)
    for (const block of chain) {
      expect(block.header.rank).toBe(0)
      expect(
        room.validators.flatMap(({ made }) => made).filter(({ block: { height } }) => height === block.height)
      ).toHaveLength(1)
      for (const { rounds } of room.validators)
        expect(rounds.record(block.height).ownNotarisations).toEqual(new Set([block.hash]))
    }
  })

  it.each(MODES)(
    'in %s mode, the final blocks come from several different proposers on a fault-free network',
    (_, mode) => {
      const room = new Room({ size: 4, mode, delay: variableDelay }).run(40 * INTERVAL)
      expect(new Set(room.agreedChain().map(block => room.proposerOf(block))).size).toBeGreaterThanOrEqual(3)
    }
  )
})

describe('rounds of the midnight family with an offline leader', () => {
  const DEAD = 2
  const rooms = new Map(
    MODES.map(([, mode]) => [mode, new Room({ size: 4, mode, delay: disconnect(DEAD) }).run(60_000)])
  )
  const alive = (room: Room) => room.validators.filter(({ number }) => number !== DEAD)
  /**
   * Returns the time in ms from each block's timestamp to its certificate. If `leaderDead` is true,
   * the result covers the heights at which the offline validator was the top-ranked proposer.
   * Otherwise it covers all other heights.
   */
  function latencies(room: Room, leaderDead: boolean): number[] {
    const [validator] = alive(room)
    return room
      .agreedChain(alive(room))
      .filter(({ height }) => (room.topRankedAt(height, validator!) === DEAD) === leaderDead)
      .map(({ height, header }) => validator!.notarisedAt.get(height)! - header.timestamp)
  }
  const mean = (list: number[]) => list.reduce((sum, value) => sum + value, 0) / list.length

  it.each(MODES)('in %s mode, three validators keep finalising blocks while the fourth is offline', (_, mode) => {
    const room = rooms.get(mode)!
    expect(room.agreedChain(alive(room)).length).toBeGreaterThanOrEqual(15)
    expect(room.validators[DEAD]!.finals).toEqual([])
    expect(latencies(room, true).length, 'the offline validator had rank 0 more than once').toBeGreaterThan(1)
  })

  it('in leader mode, the second-ranked validator proposes one slot late when the leader is offline', () => {
    const room = rooms.get(LEADER)!
    const [validator] = alive(room)
    const fallbackBlocks = room
      .agreedChain(alive(room))
      .filter(({ height }) => room.topRankedAt(height, validator!) === DEAD)
    for (const block of fallbackBlocks) {
      expect(block.header.rank).toBe(1)
      const { at } = room.validators[room.proposerOf(block)]!.made.find(({ block: { hash } }) => hash === block.hash)!
      expect(at - block.header.timestamp).toBe(SLOT)
      const others = alive(room).flatMap(({ made }) =>
        made.filter(other => other.block.height === block.height && other.block.hash !== block.hash)
      )
      expect(others, 'no other validator proposed').toEqual([])
    }
    for (const ms of latencies(room, true)) expect(ms).toBeGreaterThanOrEqual(SLOT + 2 * DELAY)
  })

  it('finishes one message delay sooner if all validators propose than if only the leader does, and no sooner once the leader is online', () => {
    const [a, b, leader] = [LOWEST_HASH, VRF, LEADER].map(mode => mean(latencies(rooms.get(mode)!, true)))
    // When all validators propose at once, the second-ranked proposer's block has already arrived
    // by the time its slot starts.
    expect(a).toBeLessThan(leader! - DELAY / 2)
    expect(b).toBeLessThan(leader! - DELAY / 2)
    for (const mode of [LOWEST_HASH, VRF, LEADER]) expect(mean(latencies(rooms.get(mode)!, false))).toBe(2 * DELAY)
  })

  it('voting for the first block to arrive (firstToQuorum mode) is slow even without faults, because each validator first votes for its own block', () => {
    expect(mean(latencies(rooms.get(FIRST_TO_QUORUM)!, false))).toBeGreaterThan(SLOT / 2)
  })
})

describe('firstToQuorum mode', () => {
  it('keeps finalising a single chain, regardless of the order in which the blocks arrive', () => {
    for (const size of [3, 4, 7]) {
      const room = new Room({ size, mode: FIRST_TO_QUORUM, delay: variableDelay }).run(60_000)
      expect(room.agreedChain().length, `${size} validators`).toBeGreaterThanOrEqual(10)
    }
  })

  it('a node with fast links wins more blocks than the others when the first block to arrive wins, but not when the lowest hash wins', () => {
    const FAST = 1
    const delay = (from: number, to: number, now: number) => (from === FAST ? 10 : 200 + variableDelay(from, to, now))
    const share = (mode: number) => {
      const room = new Room({ size: 5, mode, delay }).run(100_000)
      const chain = room.agreedChain()
      expect(chain.length).toBeGreaterThanOrEqual(20)
      return chain.filter(block => room.proposerOf(block) === FAST).length / chain.length
    }
    expect(share(FIRST_TO_QUORUM)).toBeGreaterThan(0.5)
    expect(share(LOWEST_HASH)).toBeLessThan(0.4)
  })

  it('a node with slow links rarely wins a block when the first block to arrive wins, but has no such handicap when the lowest hash wins', () => {
    const SLOW = 1
    const delay = (from: number, to: number, now: number) =>
      (from === SLOW || to === SLOW ? 400 : 0) + 40 + variableDelay(from, to, now)
    const share = (mode: number) => {
      const room = new Room({ size: 5, mode, delay }).run(400_000)
      const chain = room.agreedChain()
      expect(chain.length).toBeGreaterThanOrEqual(60)
      return chain.filter(block => room.proposerOf(block) === SLOW).length / chain.length
    }
    const [byArrival, byTicket] = [share(FIRST_TO_QUORUM), share(LOWEST_HASH)]
    expect(byArrival).toBeLessThan(0.1)
    expect(byTicket).toBeGreaterThan(0.12)
  })
})

describe('time limit for voting', () => {
  it('leaves the state unchanged while two of four validators are cut off and voting times out, and resumes finalising when they return', () => {
    const LIMIT = 20_000
    const back = TEST_TIME + 30_000
    // Messages to or from validators 2 and 3 are not delivered before the time `back`.
    const delay = (from: number, to: number, now: number) =>
      from >= 2 || to >= 2 ? Math.max(DELAY, back - now) : DELAY
    const room = new Room({ size: 4, mode: LOWEST_HASH, voteLimitMs: LIMIT, delay })
    const before = toHex(room.network.tree.final.state!.root)
    const family = room.network.rules.familyOf(room.network.tree.final.state!)
    expect(family.deadlineMs).toBe(LIMIT)
    room.run(INTERVAL + family.deadlineMs)
    for (const { tree, rounds, notarisedAt } of room.validators) {
      expect(rounds.round, 'still in the first round').toBe(1)
      expect(notarisedAt.size).toBe(0)
      expect(tree.final.height).toBe(0)
      expect(toHex(tree.final.state!.root), 'the state is unchanged').toBe(before)
    }
    room.run(40_000)
    expect(room.agreedChain().length).toBeGreaterThanOrEqual(5)
  })

  it.each(MODES)('in %s mode, one slow node out of four does not delay the others', (_, mode) => {
    const SLOW = 3
    const room = new Room({ size: 4, mode, delay: (from, to) => (from === SLOW || to === SLOW ? 3000 : DELAY) }).run(
      60_000
    )
    const others = room.validators.filter(({ number }) => number !== SLOW)
    expect(room.agreedChain(others).length).toBeGreaterThanOrEqual(14)
    room.agreedChain()
  })
})

it('skipping the consensus rules for non-urgent headers does not change which block bodies a node requests, or when (R3)', () => {
  const size = 12
  const { network, validators } = new Room({ size, mode: LOWEST_HASH })
  const root = validators[0].tree.final
  const blocks = validators.map((_, rank) => makeBlock(network, root, { rank, timestamp: TEST_TIME + INTERVAL }))
  let skipped = 0
  for (let seed = 1; seed <= 30; seed++) {
    const random = new Random(seed)
    const [incremental, exhaustive] = [0, 1].map(() => {
      const tree = new BlockTree(network.rules, rootEntry(root.hashBytes, root.header, root.state))
      return new RankedRounds(tree, { self: new Uint8Array(32) }, TEST_TIME)
    })
    const waiting = [...blocks]
    for (let now = TEST_TIME + INTERVAL; waiting.length > 0; now += random.between(1, SLOT / 2)) {
      const [block] = waiting.splice(random.below(waiting.length), 1)
      const transactions = random.chance(100) ? block.transactions : null
      for (const rounds of [incremental, exhaustive])
        rounds.noteBlock(addBlock(rounds.tree, { ...block, transactions }, now))
      exhaustive.markDirty()
      if (!incremental.isDue(now)) skipped++
      const [seen, expected] = [incremental, exhaustive].map(rounds => [
        rounds.advance(now).wakeAt,
        rounds.missingBodies()
      ])
      expect(seen, `seed ${seed}`).toEqual(expected)
    }
  }
  expect(skipped).toBeGreaterThan(30)
})
