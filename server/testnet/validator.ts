/** One validator of a testnet. It keeps its key and its store across crashes. */
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { createSigner } from '#core/crypto/ed25519'
import type { Signer } from '#core/crypto/ed25519'
import { toHex } from '#core/encoding/bytes'
import { peerIdOfPublicKey } from '#node/peerIds'
import { EMPTY_BATCH, StoreError } from '#node/ports'
import type { Identity, Network, NodeStore } from '#node/ports'
import { conflictingProposal } from '#classHost/runtime/networkFaultInjector'
import { NodeRuntime } from '#node/runtime/nodeRuntime'
import type { RuntimeOptions } from '#node/runtime/nodeRuntime'
import { watermarkFileName } from '#node/storage/watermarkFileName'
import { validatorIdentity } from '#node/testnet/testnetKeys'
import { nodeFastSign } from '#platform/crypto/nodeFast'
import { MemoryDatabase, MemoryStore } from '#platform/memoryStore'
import { openLevelStore } from '#platform/server/levelStore'
import { watermarksInFolder } from '#platform/server/watermarkFiles'
import { printLog } from '../node/nodeLog.ts'
import type { LogLevel } from '../serverOptions.ts'
import { consoleReporter, printReport } from '#platform/server/output'
import { nodeMethods } from '../peer/nodeHandle.ts'
import { NodeListeners } from '#library/nodeListeners'
import { storeDirectory, WATERMARKS_FOLDER } from '../data/dataDirectory.ts'
import { loadFastVrf } from '../node/fastVrf.ts'
import { openServerPlots } from '../threads/plotThread.ts'
import { version } from '../packageFiles.ts'
import type { AppCopies } from './appCopies.ts'
import type { ChainPlan } from './chainPlan.ts'
import { withTwinProposals } from './networkWrappers.ts'
import { TestnetError } from './testnetError.ts'
import type { TestnetNode } from './types.ts'

/**
 * The number of final blocks that a validator without a data folder retains. Every write copies
 * the index of an in-memory store, so an unpruned one slows the chain down.
 */
const TESTNET_MEMORY_BLOCKS = 2048
/** Size limit of one validator's in-memory store. A node prunes further when it is full. */
const MEMORY_BYTES = 128 * 1024 * 1024

/**
 * Yields to the event loop before each vote, as a disk does. A lone validator that cannot keep up
 * with the block interval would otherwise run in microtasks for ever, and starve the process.
 */
class YieldingStore extends MemoryStore {
  override async castVote(...vote: Parameters<NodeStore['castVote']>): ReturnType<NodeStore['castVote']> {
    await setImmediate()
    return super.castVote(...vote)
  }
}

/** What the validators of one testnet share. */
export interface ValidatorHost {
  plan: ChainPlan
  data: string | undefined
  log: LogLevel | undefined
  clock: RuntimeOptions['clock']
  /** One verifier serves all nodes, so that each signature is verified once. */
  verification: Pick<RuntimeOptions, 'verifier' | 'signatures'>
  openNetwork(validator: Validator): Promise<Network>
  /** Called when the node starts, and whenever its final block changes. */
  onFinal(validator: Validator, chain: NodeRuntime['chain']): void
}

export class Validator {
  readonly index: number
  readonly host: ValidatorHost
  readonly identity: Identity
  readonly publicKey: string
  readonly peerId: string
  /** Null while the node is crashed. */
  runtime: NodeRuntime | null = null
  isEquivocating = false
  readonly #signer: Signer
  #memory: MemoryDatabase | null = null
  readonly #listeners = new NodeListeners<NodeRuntime>(printReport)
  /** Serialises starts and crashes. It never rejects. */
  #changing: Promise<void> = Promise.resolve()

  constructor(index: number, host: ValidatorHost) {
    this.index = index
    this.host = host
    this.identity = validatorIdentity(host.plan.settings.seed, index)
    this.#signer = createSigner(this.identity.secretKey, nodeFastSign)
    this.publicKey = toHex(this.#signer.publicKey)
    this.peerId = peerIdOfPublicKey(this.#signer.publicKey)
  }

  /** Starts the node from its store. A running node is crashed first. */
  start(): Promise<void> {
    return this.#inTurn(async () => {
      await this.#close()
      await this.#open()
    })
  }

  crash(): Promise<void> {
    return this.#inTurn(() => this.#close())
  }

  /** Stops the node permanently. Its in-memory store is freed, even if the caller keeps the testnet. */
  stop(): Promise<void> {
    return this.#inTurn(() => {
      this.#listeners.follow(null)
      this.#memory = null
      return this.#close()
    })
  }

  /** @throws TestnetError if the node is crashed */
  requireRuntime(): NodeRuntime {
    if (this.runtime !== null) return this.runtime
    throw new TestnetError('crashed', `Node ${this.index} is not running. Start it with restart(${this.index}).`)
  }

  /** Returns the node's public interface, which follows it across restarts. */
  createHandle(apps: AppCopies): TestnetNode {
    const isRunning = (): boolean => this.runtime !== null
    return {
      index: this.index,
      name: this.identity.name,
      publicKey: this.publicKey,
      get running() {
        return isRunning()
      },
      ...nodeMethods(
        () => this.requireRuntime(),
        this.#listeners,
        apps.watcherFor({ name: `node ${this.index}`, isRunning })
      )
    }
  }

  #inTurn(change: () => Promise<void>): Promise<void> {
    const done = this.#changing.then(change)
    this.#changing = done.catch(() => undefined)
    return done
  }

  get #folder(): string | null {
    return this.host.data === undefined ? null : join(this.host.data, `node-${this.index}`)
  }

  async #open(): Promise<void> {
    const { host, identity } = this
    const folder = this.#folder
    const store = await this.#openStore()
    let node: NodeRuntime | null = null
    let reportedHeight = -1
    const reportFinal = (): void => {
      if (node === null || node.chain.tree.final.height === reportedHeight) return
      reportedHeight = node.chain.tree.final.height
      host.onFinal(this, node.chain)
      const pruneBelow = reportedHeight - TESTNET_MEMORY_BLOCKS
      // If this fails, the next block prunes instead.
      if (folder === null && pruneBelow > 0) store.commit({ ...EMPTY_BATCH, pruneBelow }).catch(() => undefined)
    }
    try {
      await store.identity(() => identity)
      node = await NodeRuntime.open({
        store,
        network: withTwinProposals(await host.openNetwork(this), bytes =>
          this.isEquivocating && node !== null
            ? conflictingProposal({ runtime: node, signer: async () => this.#signer }, bytes)
            : null
        ),
        identity,
        genesis: host.plan.genesis,
        role: 'archive',
        isRelay: this.index === 0,
        isUnattended: true,
        anchorAfterMs: null,
        clock: host.clock,
        ...host.verification,
        fastSign: nodeFastSign,
        fastVrf: await loadFastVrf(),
        version,
        onInput: reportFinal,
        ...(folder !== null && {
          openPlots: onlyIfExisting => openServerPlots(folder, this.#signer.publicKey, onlyIfExisting, consoleReporter)
        })
      })
      if (this.isEquivocating) node.agent.announceAll(true)
    } catch (error) {
      await store.close()
      throw error
    }
    this.runtime = node
    printLog(node.log, consoleReporter, host.log, `node-${this.index}`)
    this.#listeners.follow(node)
    reportFinal()
  }

  async #openStore(): Promise<NodeStore> {
    const folder = this.#folder
    if (folder === null) return new YieldingStore((this.#memory ??= new MemoryDatabase(MEMORY_BYTES)))
    try {
      return await openLevelStore(
        storeDirectory(folder),
        watermarksInFolder(join(folder, WATERMARKS_FOLDER), watermarkFileName)
      )
    } catch (error) {
      throw error instanceof StoreError ? new TestnetError('bad-data', error.message) : error
    }
  }

  async #close(): Promise<void> {
    const { runtime } = this
    this.runtime = null
    await runtime?.stop()
  }
}
