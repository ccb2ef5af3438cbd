/**
 * Connects a store to its key's signing watermark, an external record of the key's highest signed
 * height (see watermarkStore.ts). It reconciles the database with the watermark at start-up and
 * raises the watermark for every vote record.
 */
import { StoreError } from '../../ports.ts'
import type { Identity, SigningWatermark, StoreFinding } from '../../ports.ts'
import type { KeyAccess } from './keyAccess.ts'
import { maxWatermark, OvertakenError } from './watermarkStore.ts'
import type { WatermarkStore, OpenWatermark } from './watermarkStore.ts'
import { reconcileWithWatermark } from './voteRecords.ts'
import type { StorageBackend, Step, Transaction } from './transaction.ts'

interface Opened {
  owned: boolean
  watermark: WatermarkStore | null
}

interface Owner {
  genesis: Uint8Array
  identity: Identity
  writer: number
}

export class WatermarkGuard {
  private readonly open: OpenWatermark | null
  private readonly backend: StorageBackend
  private readonly keyAccess: KeyAccess
  readonly findings: StoreFinding[] = []
  #opened: Promise<Opened> | null = null
  #replaced = false
  #handlingOvertake: Promise<void> | null = null

  /** @param open opens the watermark, or is null for a store that deliberately has none */
  constructor(open: OpenWatermark | null, backend: StorageBackend, keyAccess: KeyAccess) {
    this.open = open
    this.backend = backend
    this.keyAccess = keyAccess
  }

  #addFinding(finding: StoreFinding): void {
    if (!this.findings.some(known => known.code === finding.code)) this.findings.push(finding)
  }

  /**
   * Opens the watermark and reconciles the database with it, once per key. No vote may be checked
   * before this resolves. Returns null if there is no watermark.
   */
  async ready(): Promise<WatermarkStore | null> {
    const opening = (this.#opened ??= this.#open())
    try {
      const opened = await opening
      // The database has no key or genesis yet, so the result is not cached and the next call tries
      // again.
      if (!opened.owned && this.#opened === opening) this.#opened = null
      return opened.watermark
    } catch (error) {
      if (this.#opened === opening) this.#opened = null
      throw error
    }
  }

  async #open(): Promise<Opened> {
    if (this.open === null) return { owned: true, watermark: null }
    const owner = await this.backend.write(tx => this.#owner(tx))
    if (owner === null) return { owned: false, watermark: null }
    const watermark = await this.open(owner.genesis, owner.identity, owner.writer)
    if (watermark === null) {
      this.#addFinding({ code: 'no-mark' })
      return { owned: true, watermark: null }
    }
    try {
      await this.#reconcile(watermark)
    } catch (error) {
      // The next vote opens the file again, so a disk that stays full would use up the open files.
      await watermark.close().catch(() => undefined)
      throw error
    }
    return { owned: true, watermark }
  }

  async #reconcile(watermark: WatermarkStore): Promise<void> {
    // Read the watermark before the database. If another tab votes in between, the database then
    // appears newer than the watermark and is never mistaken for a stale one.
    const stored = await watermark.read()
    const { known, older } = await this.backend.write(tx => reconcileWithWatermark(tx, stored))
    if (older) this.#addFinding({ code: 'older-than-mark', closedUpTo: stored.height })
    // If another database wrote the watermark last, it is left unchanged until this database
    // records a vote.
    if (!stored.foreign) await watermark.raise(known)
  }

  /**
   * Returns the key and genesis to which the watermark belongs. Returns null while the database
   * lacks either, in which case the node cannot vote.
   */
  *#owner(tx: Transaction): Step<Owner | null> {
    const { genesis, identity, writer } = yield* tx.meta('genesis', 'identity', 'writer')
    if (genesis === undefined || identity === undefined) return null
    const owner = { genesis, identity: this.keyAccess.open(identity), writer: writer ?? this.backend.newWriterId() }
    if (writer === undefined) tx.set({ writer: owner.writer })
    return owner
  }

  /**
   * Call this before checking a vote.
   * @returns the current key's watermark to pass to `raise`, or null if there is none
   * @throws StoreError 'closed' if another key has replaced this one
   */
  async forVote(): Promise<WatermarkStore | null> {
    if (this.#replaced)
      throw new StoreError('closed', 'The key in this database has been replaced. Restart the node to use the new key.')
    await this.#handlingOvertake
    return this.ready()
  }

  /**
   * Raises the watermark, which must succeed before a vote may be signed (R6).
   * @param watermark the value that `forVote` returned before the vote was checked
   * @returns false if another database has signed with this key; the vote must not be signed, and
   *   the next vote reconciles the database
   * @throws StoreError if the watermark cannot be written; the vote must not be signed
   */
  async raise(watermark: WatermarkStore | null, known: SigningWatermark): Promise<boolean> {
    try {
      await watermark?.raise(known)
      return true
    } catch (error) {
      if (!(error instanceof OvertakenError)) throw error
      await (this.#handlingOvertake ??= this.#handleOvertaken(error.watermark.height))
      return false
    }
  }

  /**
   * Handles the discovery that another database has signed with this key. It releases the
   * watermark, so that the next vote reopens it and forbids voting up to its height. Votes that
   * were already checked still hold the old WatermarkStore, which rejects further raises.
   */
  async #handleOvertaken(closedUpTo: number): Promise<void> {
    try {
      this.#addFinding({ code: 'key-in-use', closedUpTo })
      await this.release()
    } finally {
      this.#handlingOvertake = null
    }
  }

  /**
   * Blocks all further votes through this handle, so that a node still running with the old key
   * cannot write vote records for the new one.
   */
  async onKeyReplaced(): Promise<void> {
    this.#replaced = true
    await this.release()
    await this.ready()
  }

  /**
   * Merges an imported watermark with the one that this browser or machine already has for the key.
   */
  async mergeWithStored(
    genesis: Uint8Array | null,
    identity: Identity,
    imported: SigningWatermark
  ): Promise<SigningWatermark> {
    const watermark = genesis === null ? null : ((await this.open?.(genesis, identity, 0)) ?? null)
    if (watermark === null) return imported
    try {
      return maxWatermark(await watermark.read(), imported)
    } finally {
      await watermark.close()
    }
  }

  /**
   * Closes the watermark. Call it when the key or the network changes, or when the store is closed.
   */
  async release(): Promise<void> {
    const opened = this.#opened
    this.#opened = null
    const { watermark } = (await opened?.catch(() => null)) ?? { watermark: null }
    await watermark?.close()
  }
}
