import { StoreError } from '#node/ports'
import type { StoreUsage } from '#node/ports'
import { BackendStore, NO_OWNER_RECORD } from '#node/storage/store/backendStore'
import type { StorageBackend, Step, Transaction } from '#node/storage/store/transaction'
import { storeContract } from '#platform/contract/storeContract'
import { deepCopy } from '#platform/deepCopy'
import { newWriterId } from '#platform/writerId'
import { SimDisk } from './simDisk.ts'

/**
 * Adapts the simulated disk to the storage backend interface. As in a real store, each write waits
 * until it is durable. Closing the backend cuts the power, which loses any unacknowledged write.
 */
class SimBackend implements StorageBackend {
  private readonly disk: SimDisk
  readonly newWriterId = newWriterId
  #closed = false

  constructor(disk: SimDisk) {
    this.disk = disk
    disk.open()
  }

  #run<T>(step: (tx: Transaction) => Step<T>): ReturnType<typeof this.disk.run<T>> {
    if (this.#closed) throw new StoreError('closed', 'The power is off.')
    return this.disk.run(step)
  }

  async read<T>(step: (tx: Transaction) => Step<T>): Promise<T> {
    return structuredClone(this.#run(step).result)
  }

  async write<T>(step: (tx: Transaction) => Step<T>): Promise<T> {
    const { result, changes } = this.#run(step)
    const { removals, additions } = changes
    const { number } = this.disk.write(deepCopy({ removals, additions }), 0, 1)
    this.disk.acknowledge(number)
    return result
  }

  async usage(): Promise<StoreUsage> {
    const blocks = await this.read(tx => tx.range('blocks'))
    return {
      kind: 'memory',
      usedBytes: 0,
      quotaBytes: null,
      persisted: false,
      blocks: blocks.length,
      lowestBlock: blocks[0]?.height ?? 0
    }
  }

  /** Wipes the disk, then writes back the metadata and votes that must outlive the chain. */
  async forgetChain(): Promise<void> {
    const meta = await this.read(tx => tx.meta('identity', 'genesis', 'watermark', 'promises', 'writer', 'journal'))
    const votes = await this.read(tx => tx.range('votes'))
    await this.erase()
    await this.write(function* (tx) {
      yield* tx.meta()
      tx.set(meta)
      for (const vote of votes) tx.put('votes', vote)
    })
  }

  async erase(): Promise<void> {
    this.disk.wipe(false)
    this.disk.open()
  }

  async close(): Promise<void> {
    this.disk.crash(0, 'lost')
    this.#closed = true
  }
}

const disks = new Map<string, SimDisk>()

storeContract('the simulated disk', {
  open: async (name, openWatermark) => {
    const disk = disks.get(name) ?? new SimDisk()
    disks.set(name, disk)
    return new BackendStore(new SimBackend(disk), { openWatermark, ownerRecord: NO_OWNER_RECORD })
  },
  // No explicit backup is needed. The simulated disk takes one every time it is opened, and the
  // shared contract tests open it once more before they restore it.
  backup: async name => async () => disks.get(name)!.wipe(true),
  handles: 'shared',
  kind: 'memory'
})
