/**
 * A small network for tests, golden vectors and fuzzers. Keys are derived from their number, so
 * every run on every machine produces the same bytes. Never use them on a live network, because the
 * secret keys are public.
 */
import { concat, toHex, u32le } from '../encoding/bytes.ts'
import { BlockTree, genesisHeader, rootEntry } from '../chain/blockTree.ts'
import type { BlockEntry } from '../chain/blockTree.ts'
import { buildBlock } from '../chain/execute.ts'
import type { ChainRules } from '../chain/execute.ts'
import { encode } from '../encoding/codec.ts'
import { createInsecureSigner } from '../crypto/insecureSigner.ts'
import type { Signer } from '../crypto/ed25519.ts'
import { taggedHash } from '../crypto/hash.ts'
import { ECVRF } from '../crypto/vrfScheme.ts'
import type { RoundClock } from '../families/family.ts'
import { createFamilyResolver } from '../families/registry.ts'
import { FIXED_TREASURY } from '../chain/fixedTreasury.ts'
import { createGenesis, genesisState } from '../chain/genesis.ts'
import { nameToBytes } from '../names.ts'
import { assert } from '../result.ts'
import { HeartbeatPayload, RegisterPayload, TransferPayload, VOTE_NOTARISE } from '../schema.ts'
import type { Certificate, Genesis, Transaction, Vote } from '../schema.ts'
import { blockHash, networkIdOf, proposalBytes, signTransaction, signVote } from '../crypto/signing.ts'
import { TX_HEARTBEAT, TX_LEAVE, TX_REGISTER, TX_TRANSFER } from '../transactions/dispatcher.ts'
import { RULES_VERSION } from '../state/version.ts'
import { StateIndex } from '../state/worldState.ts'
import { makeCertificate } from '../consensus/certificates.ts'

/** The genesis time of every test network, in Unix milliseconds. */
export const TEST_TIME = 1_700_000_000_000

/**
 * Returns the deterministic signer with this number. Numbers 0 to n − 1 are the founders of a test
 * network.
 */
export function signerAt(number: number): Signer {
  return createInsecureSigner(taggedHash('test-key', u32le(number)))
}

/**
 * A test network's rules, its founders' keys, and a block tree that initially holds only genesis.
 */
export interface TestNetwork {
  genesis: Genesis
  networkId: Uint8Array
  rules: ChainRules
  signers: Signer[]
  tree: BlockTree
}

/**
 * Creates a network with the current rules. It has no authority to restart it, so it decides its
 * validator sets further ahead than a server's room does.
 * @param parameters Overrides for the defaults, which are a 2 s block interval, 1.2 s slots, epochs
 *   of 4 blocks, a look-ahead of 3 epochs and a minimum committee of 4.
 */
export function createNetwork(founders: number, parameters: Partial<Genesis> = {}): TestNetwork {
  const signers = Array.from({ length: founders }, (_, i) => signerAt(i))
  const named = signers.map(({ publicKey }, i) => ({ publicKey, name: `Agent ${i}` }))
  const { schemaVersion = RULES_VERSION, leakAfter = 0, minCommittee = 4 } = parameters
  const genesis = {
    ...createGenesis({
      name: 'Test',
      time: TEST_TIME,
      salt: new Uint8Array(32).fill(7),
      founders: named,
      epochLength: 4,
      lookahead: 3,
      // These decide the default size of the committee.
      schemaVersion,
      leakAfter,
      minCommittee
    }),
    treasury: FIXED_TREASURY,
    ...parameters
  }
  const networkId = networkIdOf(genesis)
  const rules = { genesis, networkId, familyOf: createFamilyResolver(genesis), vrf: ECVRF }
  const state = genesisState(genesis, new StateIndex())
  return {
    genesis,
    networkId,
    rules,
    signers,
    tree: new BlockTree(rules, rootEntry(networkId, genesisHeader(genesis.time, state), state))
  }
}

/**
 * Builds a valid, signed and executed block on `parent`, without adding it to a tree.
 * @param rank The proposer's rank. Defaults to 0.
 * @param timestamp Defaults to the time at which the block is due.
 */
export function makeBlock(
  network: TestNetwork,
  parent: BlockEntry,
  { rank = 0, timestamp, transactions = [] }: { rank?: number; timestamp?: number; transactions?: Transaction[] } = {}
): BlockEntry {
  assert(parent.state !== null, 'the parent must have a state')
  const { state } = parent
  const family = network.rules.familyOf(state)
  const clock = clockOn(parent)
  const turns = network.signers
    .map(signer => ({ signer, turn: family.turnOf(state, signer.publicKey, clock) }))
    .filter(({ turn }) => turn !== null)
    .sort((a, b) => family.compare({ ...parent.header, ...a.turn! }, { ...parent.header, ...b.turn! }))
  // If the consensus family publishes a proposer ranking, pick the test signer with exactly this
  // `rank`. In other families each proposer must prove its own rank. `rank` is then an index into
  // the test signers, sorted from best rank to worst.
  const found = family.ranking(state).length > 0 ? turns.find(({ turn }) => turn!.rank === rank) : turns[rank]
  assert(found !== undefined, 'one of the test signers must have the requested rank')
  const { signer } = found
  const turn = found.turn!
  const at = timestamp ?? family.timestamp(state, turn, family.dueAt(state))
  const built = buildBlock(network.rules, state, parent.hashBytes, signer, turn, at, transactions)
  const hash = blockHash(network.networkId, built.header)
  return rootEntry(
    hash,
    built.header,
    built.state,
    signer.sign(proposalBytes(network.networkId, hash)),
    built.transactions
  )
}

/** Returns the round timing of a node that enters the round on time. */
export function clockOn(parent: Pick<BlockEntry, 'state'>): RoundClock {
  assert(parent.state !== null, 'the parent must have a state')
  const { blockIntervalMs, slotMs } = parent.state.config
  const dueAt = parent.state.timestamp + blockIntervalMs
  return { start: dueAt, dueAt, slotMs }
}

/** Adds a block to a tree without its state, as if a peer had sent it. */
export function addBlock(tree: BlockTree, block: BlockEntry, now = block.header.timestamp): BlockEntry {
  const added = tree.add(block.hashBytes, block.header, block.signature, block.transactions, now)
  assert(added.ok, 'the tree must accept the block')
  return added.value
}

export function voteFor(
  network: TestNetwork,
  signer: Signer,
  block: Pick<BlockEntry, 'height' | 'hashBytes'>,
  kind: number = VOTE_NOTARISE
): Vote {
  return signVote(network.networkId, { kind, height: block.height, hash: block.hashBytes }, signer)
}

export function certificateFor(
  network: TestNetwork,
  signers: readonly Signer[],
  block: Pick<BlockEntry, 'height' | 'hashBytes'>,
  kind: number = VOTE_NOTARISE
): Certificate {
  const votes = new Map(signers.map(signer => [toHex(signer.publicKey), voteFor(network, signer, block, kind)]))
  return makeCertificate(kind, block.height, block.hashBytes, votes)
}

/** Builders for signed transactions of the most common kinds. */
export const compose = {
  register: (networkId: Uint8Array, signer: Signer, name: string, nonce = 0): Transaction =>
    signTransaction(
      networkId,
      {
        kind: TX_REGISTER,
        sender: signer.publicKey,
        nonce,
        fee: 0n,
        payload: encode(RegisterPayload, { name: nameToBytes(name), personality: 0, traitsHash: new Uint8Array(32) })
      },
      signer
    ),
  transfer: (
    networkId: Uint8Array,
    signer: Signer,
    nonce: number,
    to: Uint8Array,
    amount: bigint,
    fee = 0n
  ): Transaction =>
    signTransaction(
      networkId,
      { kind: TX_TRANSFER, sender: signer.publicKey, nonce, fee, payload: encode(TransferPayload, { to, amount }) },
      signer
    ),
  heartbeat: (
    networkId: Uint8Array,
    signer: Signer,
    nonce: number,
    height: number,
    hash: Uint8Array,
    fee = 0n
  ): Transaction =>
    signTransaction(
      networkId,
      { kind: TX_HEARTBEAT, sender: signer.publicKey, nonce, fee, payload: encode(HeartbeatPayload, { height, hash }) },
      signer
    ),
  leave: (networkId: Uint8Array, signer: Signer, nonce: number): Transaction =>
    signTransaction(networkId, { kind: TX_LEAVE, sender: signer.publicKey, nonce, fee: 0n, payload: concat() }, signer)
}

/** Makes a block on `parent`, and adds it to the network's tree with its state. */
export function appendBlock(...[network, parent, options]: Parameters<typeof makeBlock>): BlockEntry {
  const made = makeBlock(network, parent, options)
  const entry = addBlock(network.tree, made)
  network.tree.adoptState(entry, made.state!)
  return entry
}
