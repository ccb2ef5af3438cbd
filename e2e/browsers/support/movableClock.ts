/** A wall clock that several programs share, and that a test can set ahead. Unlike a page's script, it reaches workers. */
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

export class MovableClock {
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorumble-clock-'))
  readonly #file = join(this.#folder, 'offset')

  /** With these variables, a program follows this clock within a second. Its timers are not affected. */
  readonly env = {
    // The loader replaces $LIB with the system's folder of libraries.
    LD_PRELOAD: '/usr/$LIB/faketime/libfaketimeMT.so.1',
    FAKETIME_TIMESTAMP_FILE: this.#file,
    FAKETIME_CACHE_DURATION: '1',
    FAKETIME_DONT_FAKE_MONOTONIC: '1',
    NO_FAKE_STAT: '1'
  }

  constructor() {
    this.setDaysAhead(0)
  }

  setDaysAhead(days: number): void {
    writeFileSync(`${this.#file}.next`, `+${days}d`)
    renameSync(`${this.#file}.next`, this.#file)
  }

  remove(): void {
    rmSync(this.#folder, { recursive: true, force: true })
  }
}
