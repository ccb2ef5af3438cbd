/**
 * Benchmarks the import of a full block along the path of a live node: decoding, stateless checks,
 * signature verification, insertion into the block tree, execution with checks of the transaction
 * and state roots, and storage. The baseline only verifies the block's signatures.
 */
import { mkdtempDisposable } from 'node:fs/promises'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { BlockTree, rootEntry } from '#core/chain/blockTree'
import type { BlockEntry } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import { createComputeThread } from '#core/crypto/computeThread'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier, createOffloadingVerifier } from '#core/crypto/verifier'
import type { AsyncFastVerifier, AsyncVerifier } from '#core/crypto/verifier'
import { Genesis } from '#core/schema'
import { blockHash } from '#core/crypto/signing'
import { inspectTransaction } from '#core/transactions/dispatcher'
import { WorldState } from '#core/state/worldState'
import { compose, createNetwork, makeBlock } from '#core/testing/network'
import type { TestNetwork } from '#core/testing/network'
import { encodeMessage } from '#core/encoding/wire'
import { storedBlock } from '#node/storage/storedBlock'
import { ANY_MEMBER, Ingress, isRejection } from '#node/network/ingress'
import { EMPTY_BATCH } from '#node/ports'
import type { NodeStore } from '#node/ports'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { openLevelStore } from '#platform/server/levelStore'
import { workerThreadStarter } from '#platform/server/workerThread'
import { timeInterleavedAsync } from './measure.ts'
import { formatDuration, formatRatio } from './report.ts'
import type { Report, Row } from './report.ts'

const TRANSFERS = 500
/** The number of validators. The transfers in a block are divided among them as senders. */
const MEMBERS = 20
/**
 * The number of blocks imported in each benchmark round. All of them have the same parent, so one
 * block can be verified while another executes.
 */
const BLOCKS = 4
const BUDGET_MS = 20_000

interface Sample {
  network: TestNetwork
  parent: BlockEntry
  /** The blocks as a peer would send them: one encoded `bodiesReply` message per block. */
  replies: Uint8Array[]
  checks: Parameters<AsyncFastVerifier['verify']>[0][]
}

/**
 * @param amount The amount of each transfer. A new amount yields transactions that no cache has
 *   seen.
 */
function createSample(amount: bigint): Sample {
  const network = createNetwork(MEMBERS)
  const { networkId, signers } = network
  const parent = network.tree.final
  const blocks = Array.from({ length: BLOCKS }, (_, blockIndex) => {
    const transactions = Array.from({ length: TRANSFERS }, (__, i) => {
      const to = signers[(i + 1 + blockIndex) % MEMBERS]!.publicKey
      return compose.transfer(networkId, signers[i % MEMBERS]!, Math.floor(i / MEMBERS), to, amount, 1n)
    })
    const block = makeBlock(network, parent, { transactions, rank: blockIndex })
    if (block.transactions?.length !== TRANSFERS) throw new Error('the sample block does not contain all transfers')
    return block
  })
  const checks = blocks.flatMap(({ transactions }) =>
    transactions!.flatMap(transaction => {
      const inspected = inspectTransaction(networkId, transaction)
      if (!inspected.ok) throw new Error(inspected.code)
      return inspected.value
    })
  )
  const replies = blocks.map(({ header, signature, transactions }) =>
    encodeMessage('bodiesReply', { blocks: [{ header, signature, transactions: transactions! }] })
  )
  return { network, parent, replies, checks }
}

/** Returns the block import function of a fresh node that knows only the parent block. */
function createImporter(
  { network, parent }: Sample,
  store: NodeStore,
  verifier: AsyncVerifier
): (bytes: Uint8Array) => Promise<void> {
  const { networkId, rules } = network
  const ingress = new Ingress({ networkId, finalHeight: () => 0, setAt: () => ANY_MEMBER, isAgent: () => true })
  // Use a fresh parent state, because a state caches its proposer ranking.
  const tree = new BlockTree(
    rules,
    rootEntry(parent.hashBytes, parent.header, new WorldState(parent.state!.view, parent.state!.index))
  )
  return async bytes => {
    const opened = ingress.openReply('bodiesRequest', bytes)
    if (isRejection(opened)) throw new Error(opened.code)
    const admitted = ingress.admit(opened, await verifier.verifyAll(opened.checks))
    if (isRejection(admitted) || admitted.kind !== 'bodiesReply') throw new Error('ingress rejected the sample block')
    const { header, signature, transactions } = admitted.value.blocks[0]!
    const added = tree.add(blockHash(networkId, header), header, signature, transactions, header.timestamp)
    if (!added.ok || tree.stateOf(added.value) === null) throw new Error('the sample block is invalid')
    await store.commit({ ...EMPTY_BATCH, blocks: [storedBlock(added.value)] })
  }
}

async function withStore<T>(use: (store: NodeStore) => Promise<T>, genesis: Uint8Array): Promise<T> {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'quorumble-bench-'))
  const store = await openLevelStore(directory.path, null)
  try {
    await store.init(genesis)
    return await use(store)
  } finally {
    await store.close()
  }
}

export async function block(): Promise<Report> {
  let current = createSample(1n)
  const fast = createNodeFastVerifier()
  const asyncFast: AsyncFastVerifier = { verify: async check => fast.verify(check) }
  const localVerifier = (cache: VerificationCache): AsyncVerifier => createAsyncVerifier({ cache, fast: asyncFast })
  let warmCache = new VerificationCache()
  // Each round needs new transactions, because the thread that verifies signatures also caches its
  // results.
  const resetSample = async (round: number): Promise<void> => {
    current = createSample(BigInt(10 + round))
    warmCache = new VerificationCache()
    await localVerifier(warmCache).verifyAll(current.checks)
  }
  const computeThread =
    availableParallelism() < 2
      ? null
      : createComputeThread(workerThreadStarter(new URL('../server/threads/computeService.ts', import.meta.url)), true)
  const measured = await withStore(
    async store => {
      const importSequentially = async (cache: VerificationCache): Promise<void> => {
        const importBlock = createImporter(current, store, localVerifier(cache))
        for (const bytes of current.replies) await importBlock(bytes)
      }
      const verifyOnly = (): void => {
        for (const check of current.checks)
          if (!fast.verify(check)) throw new Error('a transfer has an invalid signature')
      }
      const cold = (): Promise<void> => importSequentially(new VerificationCache())
      const warm = (): Promise<void> => importSequentially(warmCache)
      const pipelined = async (): Promise<void> => {
        const cache = new VerificationCache()
        const verifier =
          computeThread === null
            ? localVerifier(cache)
            : createOffloadingVerifier({ cache, here: localVerifier(cache), elsewhere: computeThread })
        const importBlock = createImporter(current, store, verifier)
        await Promise.all(current.replies.map(importBlock))
      }
      return timeInterleavedAsync([verifyOnly, cold, pipelined, warm], BUDGET_MS, resetSample)
    },
    encode(Genesis, current.network.genesis)
  )
  computeThread?.end()
  const [bareMs, coldMs, pipelinedMs, warmMs] = measured.map(ms => ms / BLOCKS) as [number, number, number, number]
  const row = (what: string, ms: number): Row => ({
    what,
    absolute: formatDuration(ms),
    ratio: formatRatio(bareMs / ms)
  })
  return {
    title: `Importing a block of ${TRANSFERS} transfers, from bytes to storage`,
    ratioOf: 'speed vs verification only',
    rows: [
      row(`verifying its ${TRANSFERS} signatures only`, bareMs),
      row('cold cache, one thread', coldMs),
      row('cold cache, signatures on a second thread', pipelinedMs),
      row('warm cache: all signatures known from the mempool', warmMs)
    ]
  }
}
