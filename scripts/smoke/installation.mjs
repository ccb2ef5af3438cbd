// @ts-check
/** Runs the programs of an installed package in a home folder of their own. */
import { spawn } from 'node:child_process'
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { askToStop } from '../../server/cli/process/stopSignals.mjs'

/** The longest wait for anything. It exists only to end a step that hangs. */
export const TIMEOUT_MS = 120_000
/** How often a condition is checked. */
const POLL_MS = 200
/** A user's name may contain a space and letters outside every single Windows code page. */
const HOME_NAME = 'Zoë Łaska 李'

/**
 * Polls until `read` returns a truthy value.
 * @template T
 * @param {string} what completes "Timed out waiting for"
 * @param {() => T | Promise<T>} read
 * @returns {Promise<Exclude<NonNullable<T>, false>>}
 */
export async function waitFor(what, read) {
  for (const deadline = Date.now() + TIMEOUT_MS; Date.now() < deadline; await sleep(POLL_MS)) {
    const value = await read()
    if (value) return /** @type {Exclude<NonNullable<T>, false>} */ (value)
  }
  throw new Error(`Timed out waiting for ${what}.`)
}

/** @returns {Promise<number>} a loopback port that was free a moment ago */
export function freePort() {
  return new Promise((resolve, reject) => {
    const server = createServer().on('error', reject)
    server.listen(0, '127.0.0.1', () => {
      const { port } = /** @type {import('node:net').AddressInfo} */ (server.address())
      server.close(() => resolve(port))
    })
  })
}

export class Program {
  #child
  #log

  /**
   * Starts Node with an IPC channel, because on Windows no signal asks a process to stop.
   * @param {string[]} args
   * @param {string} log the file for the output. Pipes are unreliable under Wine.
   * @param {import('node:child_process').SpawnOptions} options
   */
  constructor(args, log, options) {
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

  /**
   * @param {RegExp} pattern
   * @returns {Promise<string>} the first match in the output
   */
  printed(pattern) {
    return waitFor(`the output ${pattern}`, () => {
      const match = pattern.exec(this.output)?.[0]
      if (match === undefined && this.hasExited) throw new Error(`The program exited before it printed ${pattern}.`)
      return match
    })
  }

  /**
   * @param {number} code the expected exit code
   * @returns {Promise<string>} the output
   */
  async exits(code) {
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
  #top = mkdtempSync(join(tmpdir(), 'quorumble-smoke-'))
  /** The working folder of the programs, under which they also find their default data folder. */
  home = join(this.#top, HOME_NAME)
  /** @type {Program[]} */
  programs = []

  /** @param {string} folder the package's own folder in `node_modules` */
  constructor(folder) {
    this.folder = folder
    mkdirSync(this.home)
  }

  /** @param {string[]} args */
  quorumble(...args) {
    return this.node(join('program', 'quorumble.mjs'), ...args)
  }

  /** @param {string} script a path inside the package @param {string[]} args */
  node(script, ...args) {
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
