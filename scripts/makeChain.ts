/**
 * Generates a server data directory that holds a long chain of real blocks, without waiting for
 * block intervals.
 *
 * Usage: `node --import tsx scripts/test/fixtures/makeChain.ts
 * '{"blocks":301,"agents":120,"validators":30,"changes":4,"replaced":8}'`
 *
 * Each block follows the protocol rules, is signed by its first-ranked proposer, and is finalised
 * by a quorum of its validator set. An archive node receives the blocks as gossip and commits them,
 * so the database is the same as if it had followed the chain live.
 *
 * The script prints a JSON object with the network id, the height and hash of the newest block, and
 * a data directory (`QUORUMBLE_DATA`) that the caller owns.
 */
import { createHash } from 'node:crypto'
import { cp, mkdir, mkdtemp, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { storeDirectory } from '../headless/dataDirectory'
import { toHex, u32le, utf8 } from '../src/core/bytes'
import { buildBlock } from '../src/core/chain/execute'
import type { ChainRules } from '../src/core/chain/execute'
import { encode } from '../src/core/codec'
import { makeCertificate } from '../src/core/consensus/certificates'
import { isLastOfEpoch, MEMBERSHIP_STAKE, STAKE_MATURITY_BLOCKS } from '../src/core/consensus/validatorSet'
import type { Signer } from '../src/core/crypto/ed25519'
import { createInsecureSigner } from '../src/core/crypto/insecureSigner'
import { taggedHash } from '../src/core/crypto/hash'
import { createGenesis, playgroundConfig } from '../src/core/genesis'
import { assert } from '../src/core/result'
import type { Result } from '../src/core/result'
import { DepositPayload, Genesis, VOTE_FINALISE } from '../src/core/schema'
import type { Transaction } from '../src/core/schema'
import { blockHash, proposalBytes, signTransaction, signVote } from '../src/core/signing'
import { TX_DEPOSIT } from '../src/core/state/transactions'
import { TIERS } from '../src/core/state/stake'
import { quorumWeight } from '../src/core/state/worldState'
import type { WorldState } from '../src/core/state/worldState'
import { clockOn, compose, TEST_TIME } from '../src/core/testing/network'
import type { MessageOf } from '../src/core/wire'
import type { GossipName, Input, Verified } from '../src/node/messages'
import { NodeCore } from '../src/node/nodeCore'
import { EMPTY_BATCH } from '../src/node/ports'
import type { CommitBatch, NodeStore } from '../src/node/ports'
import { nodeFastSign } from '../src/platform/crypto/nodeFast'
import { openLevelStore } from '../src/platform/headless/levelStore'

export interface ChainOptions {
  /**
   * The height of the newest block. It must not be a multiple of the epoch length, so that a state
   * header can prove it.
   */
  blocks: number
  /** The final number of registered agents, including the founders. */
  agents: number
  validators: number
  /** The number of validator set changes, which are spread evenly over the chain. */
  changes: number
  /** The number of validators replaced in each change. */
  replaced: number
  /**
   * If set, the room can continue live with this block interval. It is then an open room whose
   * first agent is the only validator, the authority, and the identity of the server that loads the
   * chain.
   */
  livingMs?: number
}

export interface GeneratedChain {
  networkId: string
  /** The height of the newest block. */
  height: number
  hash: string
  /** A server data directory (`QUORUMBLE_DATA`). The caller may modify it and must delete it. */
  dataDir: string
}

const root = fileURLToPath(new URL('..', import.meta.url))
const cache = join(root, '.cache/chains')
/**
 * The sources that determine the blocks or the storage format. A change to any of them invalidates
 * the cached chains.
 */
const SOURCES = [
  'src/core',
  'src/node/blocks/finality.ts',
  'src/node/light/headerBook.ts',
  'src/node/ports.ts',
  'src/node/disk/snapshots.ts',
  'src/node/store',
  'src/platform/headless/levelRows.ts',
  'scripts/makeChain.ts'
]

const REGISTRATIONS_PER_BLOCK = 100
/** The deposit that gives a validator a weight of one. */
const DEPOSIT = TIERS.find(({ name }) => name === 'bronze')!.deposit
/** Covers the deposit and fees, so that later validators do not have to earn them first. */
const GRANT = 2n * DEPOSIT
/**
 * How many blocks before a set change is decided the new validators deposit and the old ones leave.
 * Both then take effect at the end of the same epoch.
 */
const DEPOSIT_BEFORE = STAKE_MATURITY_BLOCKS
const LEAVE_BEFORE = 2
/** Blocks are written in batches, because single writes would dominate the running time. */
const BLOCKS_PER_WRITE = 200
/**
 * Heartbeats effectively never expire. Otherwise a thousand agents would fill the blocks with them.
 */
const HEARTBEAT_TTL = 1_000_000
/**
 * The key index of the archive node, which is not an agent. The key is not stored, so each server
 * that loads the chain creates its own.
 */
const SERVER_KEY_INDEX = 0xffff_ffff

const secretAt = (number: number): Uint8Array => taggedHash('long-chain-key', u32le(number))

/**
 * Returns a fresh copy of the chain with these options. The chain is generated once and cached in
 * `.cache/`.
 */
async function copyOfChain(options: ChainOptions): Promise<GeneratedChain> {
  const cachedDir = join(cache, await cacheKey(options))
  const summary = async (): Promise<Omit<GeneratedChain, 'dataDir'>> => JSON.parse(await readFile(join(cachedDir, 'chain.json'), 'utf8')) as Omit<GeneratedChain, 'dataDir'>
  const made = await summary().catch(async () => {
    await generateChain(options, cachedDir)
    return summary()
  })
  const dataDir = await mkdtemp(join(tmpdir(), 'quorumble-chain-'))
  await cp(join(cachedDir, 'data'), dataDir, { recursive: true })
  return { ...made, dataDir }
}

async function cacheKey(options: ChainOptions): Promise<string> {
  const hash = createHash('sha256').update(JSON.stringify(options))
  for (const source of SOURCES) {
    const path = join(root, source)
    const names = (await stat(path)).isDirectory() ? (await readdir(path, { recursive: true })).sort() : ['']
    for (const name of names) if (/(?<![.]test)[.]ts$/.test(join(path, name))) hash.update(name).update(await readFile(join(path, name)))
  }
  return hash.digest('hex').slice(0, 16)
}

/**
 * Generates the chain in a temporary folder and then renames it, so a cached folder is always
 * complete.
 */
async function generateChain(options: ChainOptions, cachedDir: string): Promise<void> {
  await mkdir(cache, { recursive: true })
  const folder = await mkdtemp(join(cache, 'making-'))
  try {
    const dataDir = join(folder, 'data')
    const store = await openLevelStore(storeDirectory(dataDir), null)
    const generator = new ChainGenerator(options)
    try {
      await store.init(encode(Genesis, generator.rules.genesis))
      if (options.livingMs !== undefined) await store.identity(() => ({ secretKey: secretAt(0), name: 'Lighthouse' }))
      await generator.run(store)
    } finally {
      await store.close()
    }
    await writeFile(join(folder, 'chain.json'), JSON.stringify(generator.summary))
    await rename(folder, cachedDir)
  } catch (error) {
    await rm(folder, { recursive: true, force: true })
    // Ignore the error if another process has generated the same chain in the meantime.
    if ((await stat(cachedDir).catch(() => null)) === null) throw error
  }
}

class ChainGenerator {
  readonly rules: ChainRules
  readonly #options: ChainOptions
  readonly #signers: Signer[]
  readonly #byKey: ReadonlyMap<string, Signer>
  readonly #core: NodeCore
  /**
   * The state after the block that was just built, so that the node does not execute the block
   * again.
   */
  readonly #built = new Map<string, Result<WorldState>>()
  /** The epoch-end heights at which a new validator set is decided. */
  readonly #setChangeHeights: readonly number[]
  #batch: CommitBatch = EMPTY_BATCH
  #registered: number
  #payerCursor = 0

  constructor(options: ChainOptions) {
    const { agents, validators, changes, replaced, blocks, livingMs } = options
    this.#options = options
    this.#signers = Array.from({ length: agents }, (_, i) => createInsecureSigner(secretAt(i), nodeFastSign))
    this.#byKey = new Map(this.#signers.map(signer => [toHex(signer.publicKey), signer]))
    assert(validators + changes * replaced <= agents, 'there are enough agents to replace the validators')
    const founders = this.#signers.slice(0, validators).map(({ publicKey }, i) => ({ publicKey, name: `Founder ${i}`, deposit: DEPOSIT }))
    this.#registered = validators
    const genesis = createGenesis({
      name: 'A long chain',
      time: TEST_TIME,
      salt: taggedHash('long-chain', utf8(JSON.stringify(options))),
      founders,
      ...(livingMs === undefined
        ? { membership: MEMBERSHIP_STAKE, registrationGrant: GRANT, heartbeatTtl: HEARTBEAT_TTL }
        : { authority: founders[0]!.publicKey, config: { ...playgroundConfig(), blockIntervalMs: livingMs } })
    })
    const { epochLength } = genesis
    assert(!isLastOfEpoch(blocks, epochLength), 'the newest block is not the last one of an epoch')
    this.#setChangeHeights = Array.from({ length: changes }, (_, i) => Math.ceil((blocks * (i + 1)) / (changes + 1) / epochLength) * epochLength)
    const executions = { get: (hash: string) => this.#built.get(hash), set: () => undefined, made: () => undefined }
    const signer = createInsecureSigner(secretAt(SERVER_KEY_INDEX), nodeFastSign)
    const opened = NodeCore.open({ genesis, signer, name: null, role: 'archive', rules: { executions } }, null, TEST_TIME)
    assert(opened.ok, 'the node opens without stored data')
    this.#core = opened.value
    // Sharing the node's rules object means that each ranking is computed only once.
    this.rules = this.#core.rules
  }

  get summary(): Omit<GeneratedChain, 'dataDir'> {
    const { height, hash } = this.#core.tree.final
    return { networkId: toHex(this.rules.networkId), height, hash }
  }

  async run(store: NodeStore): Promise<void> {
    let writing = Promise.resolve()
    const write = async (): Promise<void> => {
      await writing
      const batch = this.#batch
      this.#batch = EMPTY_BATCH
      writing = store.commit(batch)
    }
    for (let height = 1; height <= this.#options.blocks; height++) {
      this.#addBlock(height)
      if (height % BLOCKS_PER_WRITE === 0) await write()
    }
    await write()
    await writing
  }

  #addBlock(height: number): void {
    const { networkId } = this.rules
    const parent = this.#core.tree.final
    const state = parent.state!
    const family = this.rules.familyOf(state)
    const proposer = this.#signerOf(toHex(family.ranking(state)[0]!.publicKey))
    const turn = family.turnOf(state, proposer.publicKey, clockOn(parent))
    assert(turn !== null, 'the first-ranked proposer has a turn')
    const timestamp = family.timestamp(state, turn, state.timestamp + state.config.blockIntervalMs)
    const waiting = this.#transactions(height, state)
    const built = buildBlock(this.rules, state, parent.hashBytes, proposer, turn, timestamp, waiting)
    assert(built.transactions.length === waiting.length, 'the block includes all pending transactions')
    const hash = blockHash(networkId, built.header)
    this.#built.clear()
    this.#built.set(toHex(hash), { ok: true, value: built.state })
    const signature = proposer.sign(proposalBytes(networkId, hash))
    const announce = { header: built.header, signature, parentCertificate: [], body: [built.transactions] }
    this.#deliver({ kind: 'announce', value: announce }, timestamp)
    this.#deliver({ kind: 'certificate', value: this.#finalityCertificate(height, hash, state) }, timestamp)
    // Each tick writes one slice of a pending snapshot.
    this.#handle({ type: 'tick' }, timestamp)
    assert(this.#core.tree.final.height === height, 'the block is final')
  }

  #signerOf(key: string): Signer {
    const signer = this.#byKey.get(key)
    assert(signer !== undefined, 'every agent has a key here')
    return signer
  }

  /** Builds a finality certificate signed by the smallest possible quorum. */
  #finalityCertificate(height: number, hash: Uint8Array, { currentSet }: WorldState) {
    const members = [...currentSet.weights.keys()].slice(0, quorumWeight(currentSet.total))
    const votes = members.map(key => [key, signVote(this.rules.networkId, { kind: VOTE_FINALISE, height, hash }, this.#signerOf(key))] as const)
    return makeCertificate(VOTE_FINALISE, height, hash, new Map(votes))
  }

  /**
   * Returns the transactions for a block. The first blocks register all agents. Later blocks
   * contain transfers between two agents, or the deposits and departures for a validator set
   * change.
   */
  #transactions(height: number, state: WorldState): Transaction[] {
    const { networkId } = this.rules
    const { agents, validators, replaced } = this.#options
    if (this.#registered < agents) {
      const from = this.#registered
      this.#registered = Math.min(agents, from + REGISTRATIONS_PER_BLOCK)
      return this.#signers.slice(from, this.#registered).map((signer, i) => compose.register(networkId, signer, `Agent ${from + i}`))
    }
    const nonce = ({ publicKey }: Signer): number => state.agent(publicKey)!.nonce
    const change = this.#setChangeHeights.findIndex(decided => decided === height + DEPOSIT_BEFORE || decided === height + LEAVE_BEFORE)
    if (change >= 0) {
      const leaves = this.#setChangeHeights[change] === height + LEAVE_BEFORE
      const first = change * replaced + (leaves ? 0 : validators)
      return this.#signers.slice(first, first + replaced).map(signer => {
        if (leaves) return compose.leave(networkId, signer, nonce(signer))
        const body = { kind: TX_DEPOSIT, sender: signer.publicKey, nonce: nonce(signer), fee: 0n, payload: encode(DepositPayload, { amount: DEPOSIT }) }
        return signTransaction(networkId, body, signer)
      })
    }
    // The agents that never become validators take turns to send transfers.
    const payers = this.#signers.slice(validators + this.#options.changes * replaced)
    if (payers.length < 2) return []
    const [payer, other] = [payers[this.#payerCursor++ % payers.length]!, payers[this.#payerCursor++ % payers.length]!]
    return [
      compose.transfer(networkId, payer, nonce(payer), other.publicKey, 5n, 1n),
      compose.transfer(networkId, other, nonce(other), payer.publicKey, 4n, 1n)
    ]
  }

  /** Delivers a message as already verified, because this class created its signatures. */
  #deliver(message: MessageOf<GossipName>, now: number): void {
    this.#handle({ type: 'gossip', from: '', message: message as Verified<MessageOf<GossipName>> }, now)
  }

  #handle(input: Input, now: number): void {
    for (const effect of this.#core.handle(input, now)) if (effect.type === 'commit') this.#batch = mergeBatches(this.#batch, effect.batch)
  }
}

/** Merges two commit batches. Values in the second take precedence. */
function mergeBatches(first: CommitBatch, second: CommitBatch): CommitBatch {
  const chunks = new Map([...(first.snapshot?.chunks ?? []), ...(second.snapshot?.chunks ?? [])].map(chunk => [chunk.root, chunk]))
  const snapshot = second.snapshot ?? first.snapshot
  return {
    blocks: [...first.blocks, ...second.blocks],
    certificates: [...first.certificates, ...second.certificates],
    final: second.final ?? first.final,
    snapshot: snapshot === null ? null : { snapshot: snapshot.snapshot, chunks: [...chunks.values()] },
    stateHeaders: [...first.stateHeaders, ...second.stateHeaders],
    pruneBelow: Math.max(first.pruneBelow, second.pruneBelow),
    removeBlocks: [...first.removeBlocks, ...second.removeBlocks]
  }
}

const [optionsJson] = process.argv.slice(2)
if (optionsJson === undefined) {
  console.error(
    'Pass the chain options as JSON, for example: node --import tsx scripts/makeChain.ts \'{"blocks":301,"agents":120,"validators":30,"changes":4,"replaced":8}\''
  )
  process.exit(2)
}
console.log(JSON.stringify(await copyOfChain(JSON.parse(optionsJson) as ChainOptions)))
