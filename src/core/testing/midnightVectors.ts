/**
 * Generates the golden vectors of the midnight consensus family. For each mode of the family, they
 * hold a fixed network of four founders, one per deposit tier. They also hold a twelve-block chain
 * with every hash that another implementation must reproduce, and tables for the proposer lottery
 * and the reward pool.
 * The vectors are stored in vectors/midnight.json. A test regenerates and compares them to detect
 * any change to the protocol.
 */
import { toHex, u32le } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { taggedHash } from '../crypto/hash.ts'
import { ECVRF } from '../crypto/vrfScheme.ts'
import { drawLeader, leaderDraw } from '../families/midnight/lottery.ts'
import { DAY_MS, defaultParameters, DEFAULT_REWARD_SCALE, encodeParameters } from '../families/midnight/parameters.ts'
import { rewardList, rewardPool, splitPool } from '../families/midnight/rewards.ts'
import { midnight, MODE_BACKED } from '../families/midnight/rules.ts'
import { playgroundConfig } from '../chain/genesis.ts'
import { nameToBytes } from '../names.ts'
import { assert } from '../result.ts'
import { Genesis } from '../schema.ts'
import { agentIdOf, transactionId } from '../crypto/signing.ts'
import { TIERS } from '../state/stake.ts'
import { FIRST_VERSION, STATE_VERSION } from '../state/version.ts'
import { appendBlock, compose, createNetwork, signerAt, TEST_TIME } from './network.ts'
import type { TestNetwork } from './network.ts'
import type { BlockEntry } from '../chain/blockTree.ts'
import type { Transaction } from '../schema.ts'

/**
 * The number of blocks in each chain of the golden vectors, which is three epochs of four blocks.
 */
const VECTOR_HEIGHTS = 12
const FOUNDERS = 4
const BALANCE = 100_000n

/**
 * Creates a network in this mode of the midnight family, with one founder per deposit tier, lowest
 * tier first.
 */
export function tieredNetwork(mode: number, parameters: Partial<Genesis> = {}): TestNetwork {
  const agents = Array.from({ length: FOUNDERS }, (_, i) => ({
    publicKey: signerAt(i).publicKey,
    name: nameToBytes(`Agent ${i}`),
    balance: BALANCE,
    deposit: TIERS[i]!.deposit
  }))
  return createNetwork(FOUNDERS, {
    schemaVersion: STATE_VERSION,
    config: playgroundConfig(midnight.defaultConfig(mode)),
    agents,
    ...parameters
  })
}

/** Returns the transactions that the golden vectors' chain includes at this height. */
function transactionsAt(height: number, network: TestNetwork, parent: BlockEntry): Transaction[] {
  const [a, b, c, d] = network.signers
  const { networkId } = network
  if (height === 2)
    return [
      compose.transfer(networkId, a!, 0, b!.publicKey, 1234n, 5n),
      compose.transfer(networkId, a!, 1, c!.publicKey, 1n)
    ]
  if (height === 3) return [compose.register(networkId, signerAt(4), 'Ørsted')]
  if (height === 5) return [compose.heartbeat(networkId, c!, 0, parent.height, parent.hashBytes)]
  if (height === 6) return [compose.leave(networkId, d!, 0)]
  return []
}

function blockVector(entry: BlockEntry, parent: BlockEntry, network: TestNetwork): object {
  const { header } = entry
  const output = ECVRF.output(header.vrf)
  assert(output !== null && entry.state !== null, 'a newly built block must have a state and a VRF output')
  return {
    height: header.height,
    ranking: network.rules
      .familyOf(parent.state!)
      .ranking(parent.state!)
      .map(({ publicKey, ticket }) => ({ publicKey: toHex(publicKey), ticket: toHex(ticket) })),
    rankSeed: toHex(parent.state!.chain.previousSeed),
    vrf: toHex(header.vrf),
    vrfOutput: toHex(output),
    seed: toHex(header.seed),
    memory: toHex(entry.state.memory),
    timestamp: header.timestamp,
    proposer: toHex(header.proposer),
    rank: header.rank,
    fees: (entry.transactions ?? []).reduce((sum, { fee }) => sum + Number(fee), 0),
    transactionIds: (entry.transactions ?? []).map(transaction => toHex(transactionId(transaction))),
    balances: entry.state
      .agents()
      .map(({ publicKey, balance, missed }) => ({ publicKey: toHex(publicKey), balance: String(balance), missed })),
    txRoot: toHex(header.txRoot),
    stateRoot: toHex(header.stateRoot),
    hash: entry.hash,
    signature: toHex(entry.signature)
  }
}

function chainVector(mode: number): object {
  const network = tieredNetwork(mode)
  // The agent that registers at height 3 proposes a later block, so the test network needs its key.
  network.signers.push(signerAt(FOUNDERS))
  let parent = network.tree.final
  const blocks: object[] = []
  for (let height = 1; height <= VECTOR_HEIGHTS; height++) {
    // Every third block comes from the second-ranked proposer, to cover how the choice of proposer
    // affects the random beacon.
    const entry = appendBlock(network, parent, {
      rank: height % 3 === 0 ? 1 : 0,
      transactions: transactionsAt(height, network, parent)
    })
    blocks.push(blockVector(entry, parent, network))
    parent = entry
  }
  return {
    mode,
    name: midnight.modes[mode],
    genesis: toHex(encode(Genesis, network.genesis)),
    networkId: toHex(network.networkId),
    genesisStateRoot: toHex(network.tree.final.header.stateRoot),
    genesisSeed: toHex(network.tree.final.header.seed),
    blocks
  }
}

/**
 * Searches for a lottery seed whose random draw begins with `firstByte`. That draw selects the
 * leader.
 */
function seedWithDraw(firstByte: number): Uint8Array {
  for (let i = 0; ; i++) {
    const seed = taggedHash('seed', u32le(i))
    if (leaderDraw(seed)[0] === firstByte) return seed
  }
}

/**
 * Returns test cases for the proposer lottery: a single candidate, equal weights, one candidate per
 * deposit tier and a dominant candidate. The random draws range from low to high and include values
 * with the top bit set.
 */
function lotteryVectors(): object[] {
  const weights = [[1], [1, 1], [1, 1, 10, 100], [100, 1, 1], [1, 1, 1, 1, 1, 1, 1]]
  const seeds = [0x00, 0x3f, 0x7f, 0x80, 0xc0, 0xff].map(seedWithDraw)
  return weights.flatMap(list =>
    seeds.map(seed => {
      const candidates = list.map((weight, i) => ({ publicKey: signerAt(i).publicKey, weight }))
      return {
        seed: toHex(seed),
        draw: toHex(leaderDraw(seed)),
        candidates: candidates.map(({ publicKey, weight }) => ({ publicKey: toHex(publicKey), weight })),
        leader: toHex(drawLeader(seed, candidates) ?? new Uint8Array(0))
      }
    })
  )
}

function rewardVectors(): object {
  const split = splitPool(rewardList(tieredNetwork(0).tree.final.state!.agents()), defaultParameters, 1n << 62n)
  return {
    scale: DEFAULT_REWARD_SCALE,
    pools: [0, 1, 2, 3, 4, 7, 10, 49, 50, 51, 128, 129, 1000, 1 << 20].map(masternodes => ({
      masternodes,
      pool: String(rewardPool(masternodes, DEFAULT_REWARD_SCALE))
    })),
    oneOfEachTier: {
      pool: String(split.pool),
      treasury: String(split.treasury),
      shares: split.shares.map(({ to, amount }) => ({ to: toHex(to), amount: String(amount) }))
    }
  }
}

/**
 * Lists when the next block is due around a change of block interval, for each rules version (R10).
 */
function periodVectors(): object[] {
  const config = {
    ...playgroundConfig(midnight.defaultConfig(0)),
    blockIntervalMs: DAY_MS,
    parameters: encodeParameters({ daily: 1 })
  }
  const versions = [FIRST_VERSION.recovery, FIRST_VERSION.promptPace]
  const networks = versions.map(schemaVersion => createNetwork(1, { config, schemaVersion }))
  // The parent timestamps lie around the end of a UTC day: in the evening, one slot before 00:00, 1
  // ms after that, and at 00:00.
  const parents = [
    TEST_TIME,
    ...[-config.slotMs, 1 - config.slotMs, 0].map(ms => Math.ceil(TEST_TIME / DAY_MS) * DAY_MS + ms)
  ]
  return networks.flatMap(({ genesis, rules, tree }) =>
    parents.flatMap(timestamp =>
      [null, 2000].map(decidedIntervalMs => {
        const edit = tree.final.state!.edit()
        edit.view.blocks.chain.timestamp = timestamp
        if (decidedIntervalMs !== null)
          edit.scheduled = { epoch: 9, config: { ...playgroundConfig(), blockIntervalMs: decidedIntervalMs } }
        const state = edit.finish()
        return {
          version: genesis.schemaVersion,
          parent: timestamp,
          slotMs: config.slotMs,
          decidedIntervalMs,
          due: rules.familyOf(state).dueAt(state)
        }
      })
    )
  )
}

/**
 * Returns the vectors as JSON-ready data, with hashes and keys in hex and amounts as decimal
 * strings of milli-units.
 */
export function midnightVectors(): object {
  return {
    about:
      'Golden vectors of midnight in its four modes. Made by src/core/testing/midnightVectors.ts; src/core/families/midnight/vectors.test.ts compares.',
    agents: Array.from({ length: FOUNDERS + 1 }, (_, i) => signerAt(i)).map(({ publicKey }, i) => ({
      publicKey: toHex(publicKey),
      agentId: toHex(agentIdOf(publicKey)),
      deposit: String(TIERS[i]?.deposit ?? 0n)
    })),
    chains: midnight.modes.slice(0, MODE_BACKED).map((_, mode) => chainVector(mode)),
    lottery: lotteryVectors(),
    rewards: rewardVectors(),
    dailyPeriods: periodVectors()
  }
}
