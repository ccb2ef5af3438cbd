import { describe, expect, it } from 'vitest'
import { toHex } from '../../encoding/bytes.ts'
import type { BlockEntry } from '../../chain/blockTree.ts'
import { executeBlock } from '../../chain/execute.ts'
import { encode } from '../../encoding/codec.ts'
import { epochOf } from '../../consensus/validatorSet.ts'
import { playgroundConfig } from '../../chain/genesis.ts'
import { ConfigurePayload } from '../../schema.ts'
import type { ChainConfig, Transaction } from '../../schema.ts'
import { signTransaction } from '../../crypto/signing.ts'
import { TX_CONFIGURE } from '../../transactions/dispatcher.ts'
import { StateIndex, WorldState } from '../../state/worldState.ts'
import { addBlock, clockOn, compose, createNetwork, makeBlock, signerAt } from '../../testing/network.ts'
import type { TestNetwork } from '../../testing/network.ts'
import { lowestTicketFirst } from '../common.ts'
import { createFamilyResolver } from '../registry.ts'
import { midnight } from './rules.ts'

const MODE = { lowestHash: 0, vrf: 1, leader: 3 } as const
const EPOCH_LENGTH = 3
const configOf = (mode: number): ChainConfig => playgroundConfig(midnight.defaultConfig(mode))
const hexes = (ranked: readonly { publicKey: Uint8Array }[]) => ranked.map(({ publicKey }) => toHex(publicKey))

/**
 * Builds a transaction that schedules a change of consensus mode. The room's administrator (its
 * authority) signs the transaction.
 */
function configure(network: TestNetwork, nonce: number, epoch: number, mode: number): Transaction {
  const [authority] = network.signers
  const payload = encode(ConfigurePayload, { epoch, config: configOf(mode), approvals: [] })
  return signTransaction(
    network.networkId,
    { kind: TX_CONFIGURE, sender: authority!.publicKey, nonce, fee: 0n, payload },
    authority!
  )
}

/**
 * The three consensus modes that the test chain passes through. In epochs 0 to 2, the leader
 * proposes first. In epochs 3 to 6, all agents propose at once and the leader's block is preferred.
 * From epoch 7 there is no leader. Blocks 2 and 11 schedule the changes.
 */
const PHASES = [
  { mode: MODE.leader, from: 1 },
  { mode: MODE.vrf, from: 3 * EPOCH_LENGTH + 1 },
  { mode: MODE.lowestHash, from: 7 * EPOCH_LENGTH + 1 }
]
const HEIGHTS = 8 * EPOCH_LENGTH
const phaseAt = (height: number) => PHASES.findLast(({ from }) => height >= from)!.mode

function migrate(): { network: TestNetwork; chain: BlockEntry[] } {
  const network = createNetwork(4, {
    config: configOf(MODE.leader),
    epochLength: EPOCH_LENGTH,
    lookahead: 1,
    heartbeatTtl: 1000,
    authority: signerAt(0).publicKey
  })
  const [, b, c] = network.signers
  const chain = [network.tree.final]
  for (let height = 1; height <= HEIGHTS; height++) {
    const parent = chain.at(-1)!
    const transactions: Transaction[] = []
    if (height === 2) transactions.push(configure(network, 0, epochOf(PHASES[1]!.from, EPOCH_LENGTH), MODE.vrf))
    if (height === 11) transactions.push(configure(network, 1, epochOf(PHASES[2]!.from, EPOCH_LENGTH), MODE.lowestHash))
    // Add ordinary traffic: one transfer at every third height.
    if (height % 3 === 1)
      transactions.push(
        compose.transfer(network.networkId, b!, Math.floor(height / 3), c!.publicKey, BigInt(height), 2n)
      )
    const made = makeBlock(network, parent, { rank: height % 4 === 0 ? 1 : 0, transactions })
    expect(made.transactions).toHaveLength(transactions.length)
    const entry = addBlock(network.tree, made)
    expect(network.tree.stateOf(entry), `block ${height} is valid`).not.toBeNull()
    chain.push(entry)
  }
  return { network, chain }
}

describe('switching between modes of the midnight family on a running chain', () => {
  const { network, chain } = migrate()
  const stateAfter = (height: number) => chain[height]!.state!
  const familyFor = (height: number) => network.rules.familyOf(stateAfter(height - 1))

  it('switches to the new consensus mode exactly at the first height of the scheduled epoch', () => {
    for (let height = 1; height <= HEIGHTS; height++) {
      expect(familyFor(height).config.mode, `block ${height}`).toBe(phaseAt(height))
      expect(stateAfter(height - 1).config, `block ${height}`).toEqual(configOf(phaseAt(height)))
    }
    expect(PHASES.map(({ from }) => (from - 1) % EPOCH_LENGTH)).toEqual([0, 0, 0])
  })

  it('staggers proposals by one slot in leader mode, and starts all proposals together once the chain switches to another consensus mode', () => {
    const waits = (height: number) => {
      const parent = chain[height - 1]!
      const clock = clockOn(parent)
      return familyFor(height)
        .ranking(parent.state!)
        .map(
          ({ publicKey }, rank) =>
            familyFor(height).proposalTime(parent.state!, { rank, claim: new Uint8Array(0) }, publicKey, clock) -
            clock.start
        )
    }
    for (let height = 1; height <= HEIGHTS; height++)
      expect(waits(height)).toEqual(phaseAt(height) === MODE.leader ? [0, 1200, 2400, 3600] : [0, 0, 0, 0])
  })

  it('ranks the leader first before the switch to the leaderless consensus mode, and ranks proposers only by lottery ticket after it', () => {
    let moved = 0
    for (let height = 1; height <= HEIGHTS; height++) {
      const parent = stateAfter(height - 1)
      const byTicket = hexes(
        lowestTicketFirst(
          parent.chain.previousSeed,
          network.signers.map(({ publicKey }) => publicKey)
        )
      )
      const ranking = hexes(familyFor(height).ranking(parent))
      const leader = toHex(parent.memory.slice(0, 32))
      if (phaseAt(height) === MODE.lowestHash) expect(ranking).toEqual(byTicket)
      else expect(ranking).toEqual([leader, ...byTicket.filter(key => key !== leader)])
      if (ranking[0] !== byTicket[0]) moved++
    }
    expect(moved, 'the leader often differs from the lowest ticket').toBeGreaterThan(5)
  })

  it('rejects the first block of a new consensus mode if the parent state still has the old configuration', () => {
    const families = createFamilyResolver(network.genesis)
    for (const { from } of PHASES.slice(1)) {
      // Rebuild the state after the last block of the old consensus mode, as if the mode had not
      // changed.
      const parent = chain[from - 1]!
      const edit = parent.state!.edit()
      const old = stateAfter(from - 2)
      edit.view.blocks.config = old.view.blocks.config.clone(true)
      const unchanged = edit.finish()
      expect(families(unchanged).config.mode).toBe(phaseAt(from - 1))
      expect(toHex(unchanged.root)).not.toBe(toHex(parent.state!.root))
      const { header, transactions } = chain[from]!
      expect(executeBlock(network.rules, parent.state!, parent.hashBytes, header, transactions!)).toMatchObject({
        ok: true
      })
      expect(
        executeBlock(network.rules, unchanged, parent.hashBytes, header, transactions!),
        'the configuration is part of the state'
      ).toMatchObject({
        ok: false
      })
    }
  })

  it('a node can continue the chain from a copy of the state taken at each switch of consensus mode', () => {
    const supply = (state: WorldState) =>
      state.agents().reduce((sum, { balance, deposit }) => sum + balance + deposit, state.treasury)
    for (let height = 1; height <= HEIGHTS; height++) {
      const [before, after] = [stateAfter(height - 1), stateAfter(height)]
      expect(supply(after)).toBe(supply(before))
      expect(after.chain.previousSeed).toEqual(before.chain.seed)
      expect(after.chain.transactions - before.chain.transactions).toBe(BigInt(chain[height]!.transactions!.length))
    }
    expect(stateAfter(HEIGHTS).agent(network.signers[1]!.publicKey)!.nonce).toBe(HEIGHTS / 3)
    expect(
      stateAfter(HEIGHTS)
        .agents()
        .reduce((sum, { blocksMade }) => sum + blocksMade, 0)
    ).toBe(HEIGHTS)
    for (const { from } of PHASES) {
      const copy = WorldState.decode(stateAfter(from - 1).encode(), new StateIndex())
      const { header, transactions } = chain[from]!
      const again = executeBlock(
        { ...network.rules, familyOf: createFamilyResolver(network.genesis) },
        copy,
        chain[from - 1]!.hashBytes,
        header,
        transactions!
      )
      expect(again.ok && toHex(again.value.root)).toBe(toHex(stateAfter(from).root))
    }
  })

  it('resets the consensus data that is kept between blocks whenever the consensus mode changes', () => {
    for (const { from } of PHASES) {
      const state = stateAfter(from - 1)
      expect(state.memory).toEqual(familyFor(from).initialMemory(state))
    }
  })

  it('stores no leader and records no missed proposals after the chain switches to the leaderless consensus mode', () => {
    const [leaderPhase, , last] = PHASES
    const ranksOne = (mode: number) =>
      chain.slice(1).filter(({ header }) => phaseAt(header.height) === mode && header.rank === 1)
    for (let height = 0; height <= HEIGHTS; height++)
      expect(stateAfter(height).memory.length, `after ${height}`).toBe(height + 1 >= last!.from ? 0 : 64)
    const missedBy = ({ header }: BlockEntry) => familyFor(header.height).missed(stateAfter(header.height - 1), header)
    expect(ranksOne(leaderPhase!.mode).map(entry => missedBy(entry).length)).toEqual([1, 1])
    for (const mode of [MODE.vrf, MODE.lowestHash]) {
      expect(ranksOne(mode).length).toBeGreaterThan(0)
      for (const entry of ranksOne(mode)) expect(missedBy(entry)).toEqual([])
    }
  })
})
