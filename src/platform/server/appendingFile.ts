/** Appends to an open file, such as a log. While the disk is full or a terminal is held, it keeps the text in memory. */
import { closeSync, writeSync } from 'node:fs'
import { isNoSpace } from './diskSpace.ts'

/** The pause before a refused write is repeated. */
const RETRY_INTERVAL_MS = 1000

export interface AppendListener {
  /** Called once when text begins to wait, or after any other error, which drops the text that was waiting. */
  onFailure(error: unknown): void
  /** Called when all that waited for space has been written. */
  onRecovery(): void
}

/** A write continues at the byte where the last one stopped, so a full disk leaves no torn line behind. */
export class AppendingFile {
  private readonly descriptor: number
  private readonly maxWaitingBytes: number
  private readonly listener: AppendListener
  readonly #waiting: Uint8Array[] = []
  #waitingBytes = 0
  /** Set while text is waiting. */
  #retryTimer: NodeJS.Timeout | null = null
  readonly #flush = (): void => this.flush()

  /** @param maxWaitingBytes the most that is held in memory */
  constructor(descriptor: number, maxWaitingBytes: number, listener: AppendListener) {
    this.descriptor = descriptor
    this.maxWaitingBytes = maxWaitingBytes
    this.listener = listener
  }

  /** @returns false if the bytes were dropped, because too many are waiting */
  append(bytes: Uint8Array): boolean {
    const isWaiting = this.#retryTimer !== null
    if (isWaiting && this.#waitingBytes + bytes.length > this.maxWaitingBytes) return false
    this.#waiting.push(bytes)
    this.#waitingBytes += bytes.length
    if (!isWaiting) this.flush()
    return true
  }

  /** Writes as much as the disk takes. It also runs on a timer and at exit, while text is waiting. */
  flush(): void {
    try {
      this.#writeWaiting()
    } catch (error) {
      const isTemporary = isNoSpace(error) || (error as NodeJS.ErrnoException).code === 'EAGAIN'
      return isTemporary ? this.#waitForSpace(error) : this.#giveUp(error)
    }
    if (this.#retryTimer === null) return
    this.#stopRetrying()
    this.listener.onRecovery()
  }

  /** Makes a last attempt to write what is waiting, and closes the file. */
  close(): void {
    this.flush()
    this.#stopRetrying()
    closeSync(this.descriptor)
  }

  #writeWaiting(): void {
    let finished = 0
    try {
      for (let bytes = this.#waiting[0]; bytes !== undefined; bytes = this.#waiting[finished]) {
        const written = writeSync(this.descriptor, bytes)
        this.#waitingBytes -= written
        if (written === bytes.length) finished++
        else this.#waiting[finished] = bytes.subarray(written)
      }
    } finally {
      this.#waiting.splice(0, finished)
    }
  }

  #waitForSpace(error: unknown): void {
    if (this.#retryTimer !== null) return
    this.#retryTimer = setInterval(this.#flush, RETRY_INTERVAL_MS).unref()
    process.on('exit', this.#flush)
    this.listener.onFailure(error)
  }

  #giveUp(error: unknown): void {
    this.#waiting.length = 0
    this.#waitingBytes = 0
    this.#stopRetrying()
    this.listener.onFailure(error)
  }

  #stopRetrying(): void {
    if (this.#retryTimer !== null) clearInterval(this.#retryTimer)
    this.#retryTimer = null
    process.off('exit', this.#flush)
  }
}
