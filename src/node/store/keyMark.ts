/**
 * Connects a store to its key's signing watermark (see watermarkStore.ts). It reconciles the
 * database with the watermark at start-up and raises the watermark for every vote record.
 */
import { StoreError } from '../ports'
import type { Identity, PromiseMark, StoreFinding } from '../ports'
import type { KeySafe } from './keySafe'
import { higher, OvertakenError } from './promiseMark'
import type { MarkKeeper, OpenMark } from './promiseMark'
import { compareWithMark } from './promises'
import type { Medium, Step, Transaction } from './transaction'

interface Opened {
  owned: boolean
  mark: MarkKeeper | null
}

interface Owner {
  genesis: Uint8Array
  identity: Identity
  writer: number
}

export class KeyMark {
  #opened: Promise<Opened> | null = null
  #replaced = false
  #yielding: Promise<void> | null = null

  /** @param open opens the watermark, or is null for a store that deliberately has none */
  constructor(
    private readonly open: OpenMark | null,
    private readonly medium: Medium,
    private readonly safe: KeySafe,
    readonly findings: StoreFinding[]
  ) {}

  #found(finding: StoreFinding): void {
    if (!this.findings.some(known => known.code === finding.code)) this.findings.push(finding)
  }

  /**
   * Opens the watermark and reconciles the database with it, once per key. No vote may be checked
   * before this resolves. Returns null if there is no watermark.
   */
  async ready(): Promise<MarkKeeper | null> {
    const opening = (this.#opened ??= this.#open())
    try {
      const opened = await opening
      // The database has no key or genesis yet, so the result is not cached and the next call tries
      // again.
      if (!opened.owned && this.#opened === opening) this.#opened = null
      return opened.mark
    } catch (error) {
      if (this.#opened === opening) this.#opened = null
      throw error
    }
  }

  async #open(): Promise<Opened> {
    if (this.open === null) return { owned: true, mark: null }
    const owner = await this.medium.write(tx => this.#owner(tx))
    if (owner === null) return { owned: false, mark: null }
    const mark = await this.open(owner.genesis, owner.identity, owner.writer)
    if (mark === null) {
      this.#found({ code: 'no-mark' })
      return { owned: true, mark: null }
    }
    // Read the watermark before the database. If another tab votes in between, the database then
    // appears newer than the watermark and is never mistaken for a stale one.
    const said = await mark.read()
    const { known, older } = await this.medium.write(tx => compareWithMark(tx, said))
    if (older) this.#found({ code: 'older-than-mark', closedUpTo: said.height })
    // If another database wrote the watermark last, it is left unchanged until this database
    // records a vote.
    if (!said.foreign) await mark.raise(known)
    return { owned: true, mark }
  }

  /** Returns null while the database has no key or no genesis, in which case it cannot vote. */
  *#owner(tx: Transaction): Step<Owner | null> {
    const { genesis, identity, writer } = yield* tx.meta('genesis', 'identity', 'writer')
    if (genesis === undefined || identity === undefined) return null
    const owner = { genesis, identity: this.safe.open(identity), writer: writer ?? this.medium.freshWriter() }
    if (writer === undefined) tx.set({ writer: owner.writer })
    return owner
  }

  /**
   * Call this before checking a vote.
   * @returns the current key's watermark to pass to `raise`, or null if there is none
   * @throws StoreError 'closed' if another key has replaced this one
   */
  async forVote(): Promise<MarkKeeper | null> {
    if (this.#replaced) throw new StoreError('closed', 'The key in this database has been replaced. Restart the node to use the new key.')
    await this.#yielding
    return this.ready()
  }

  /**
   * Raises the watermark, which must succeed before a vote may be signed (R6).
   * @param watermark the value that `forVote` returned before the vote was checked
   * @returns false if another database has signed with this key; the vote must not be signed, and
   *   the next vote reconciles the database
   * @throws StoreError if the watermark cannot be written; the vote must not be signed
   */
  async raise(mark: MarkKeeper | null, known: PromiseMark): Promise<boolean> {
    try {
      await mark?.raise(known)
      return true
    } catch (error) {
      if (!(error instanceof OvertakenError)) throw error
      await (this.#yielding ??= this.#yield(error.mark.height))
      return false
    }
  }

  /**
   * Releases the watermark, so that the next vote reopens it and closes the heights that it covers.
   * Votes that were already checked still hold the old WatermarkStore, which rejects further
   * raises.
   */
  async #yield(closedUpTo: number): Promise<void> {
    try {
      this.#found({ code: 'key-in-use', closedUpTo })
      await this.release()
    } finally {
      this.#yielding = null
    }
  }

  /**
   * Blocks all further votes through this handle, so that a node still running with the old key
   * cannot write vote records for the new one.
   */
  async replaced(): Promise<void> {
    this.#replaced = true
    await this.release()
    await this.ready()
  }

  /**
   * Merges an imported watermark with the one that this browser or machine already has for the key.
   */
  async merged(genesis: Uint8Array | null, identity: Identity, told: PromiseMark): Promise<PromiseMark> {
    const mark = genesis === null ? null : ((await this.open?.(genesis, identity, 0)) ?? null)
    if (mark === null) return told
    try {
      return higher(await mark.read(), told)
    } finally {
      await mark.close()
    }
  }

  /**
   * Closes the watermark. Call it when the key or the network changes, or when the store is closed.
   */
  async release(): Promise<void> {
    const opened = this.#opened
    this.#opened = null
    const { mark } = (await opened?.catch(() => null)) ?? { mark: null }
    await mark?.close()
  }
}
