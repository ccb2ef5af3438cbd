/** Runs the programs of an installed package in a home folder of their own. */
import { spawn } from 'node:child_process'
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { askToStop } from '../../server/cli/process/stopSignals.ts'
import type { ChildProcess, SpawnOptions } from 'node:child_process'

/** The longest wait for anything. It exists only to end a step that hangs. */
export const TIMEOUT_MS = 120_000
/** How often a condition is checked. */
const POLL_MS = 200
/** A user's name may contain a space and letters outside every single Windows code page. */
const HOME_NAME = 'Zoë Łaska 李'

/**
 * Polls until `read` returns a truthy value.
 * @param what completes "Timed out waiting for"
 */
export async function waitFor<T>(what: string, read: () => T | Promise<T>): Promise<Exclude<NonNullable<T>, false>> {
  for (const deadline = Date.now() + TIMEOUT_MS; Date.now() < deadline; await sleep(POLL_MS)) {
    const value = await read()
    if (value) return value as Exclude<NonNullable<T>, false>
  }
  throw new Error(`Timed out waiting for ${what}.`)
}

export class Program {
  readonly #child: ChildProcess
  readonly #log: string

  /**
   * Starts Node with an IPC channel, because on Windows no signal asks a process to stop.
   * @param log the file for the output. Pipes are unreliable under Wine.
   */
  constructor(args: string[], log: string, options: SpawnOptions) {
    const file = openSync(log, 'a')
    this.#log = log
    this.#child = spawn(process.execPath, args, { ...options, stdio: ['ignore', file, file, 'ipc'] })
    closeSync(file)
  }

  get output() {
    return readFileSync(this.#log, 'utf8')
  }

  get hasExited() {
    return this.#child.exitCode !== null || this.#child.signalCode !== null
  }

  /** @returns the first match in the output */
  printed(pattern: RegExp): Promise<string> {
    return waitFor(`the output ${pattern}`, () => {
      const match = pattern.exec(this.output)?.[0]
      if (match === undefined && this.hasExited) throw new Error(`The program exited before it printed ${pattern}.`)
      return match
    })
  }

  /** Waits for this exit code, and returns the output. */
  async exits(code: number): Promise<string> {
    await waitFor('the program to exit', () => this.hasExited)
    const actual = this.#child.exitCode ?? this.#child.signalCode
    if (actual !== code) throw new Error(`The program exited with ${actual} instead of ${code}.`)
    return this.output
  }

  async stop() {
    askToStop(this.#child)
    await this.exits(0)
  }

  async kill() {
    this.#child.kill('SIGKILL')
    await waitFor('the killed program to exit', () => this.hasExited)
  }
}

export class Installation {
  readonly #top = mkdtempSync(join(tmpdir(), 'quorumble-smoke-'))
  /** The working folder of the programs, under which they also find their default data folder. */
  readonly home = join(this.#top, HOME_NAME)
  readonly programs: Program[] = []
  /** The package's own folder in `node_modules`. */
  readonly folder: string

  constructor(folder: string) {
    this.folder = folder
    mkdirSync(this.home)
  }

  quorumble(...args: string[]) {
    return this.node(join('program', 'quorumble.mjs'), ...args)
  }

  /** @param script a path inside the package */
  node(script: string, ...args: string[]) {
    const inherited = Object.entries(process.env).filter(
      ([name]) => !/^(npm_.*|QUORUMBLE_.*|PORT|HOST|XDG_DATA_HOME)$/i.test(name)
    )
    const home = { HOME: this.home, USERPROFILE: this.home, LOCALAPPDATA: join(this.home, 'AppData', 'Local') }
    const program = new Program([join(this.folder, script), ...args], join(this.#top, `${this.programs.length}.log`), {
      cwd: this.home,
      env: { ...Object.fromEntries(inherited), ...home }
    })
    this.programs.push(program)
    return program
  }

  /** Ends the programs that still run, and deletes the home folder. */
  async remove() {
    await Promise.all(this.programs.map(program => program.kill()))
    // Windows may hold the files of a killed process for a moment.
    rmSync(this.#top, { recursive: true, force: true, maxRetries: 10 })
  }
}
