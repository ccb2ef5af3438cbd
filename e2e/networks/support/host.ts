/** A test host: a network namespace with its own addresses, programs and browser. */
import { execFile, execFileSync, spawn } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { chromium } from 'playwright-core'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { launchOptions } from '../../support/chromium.ts'
import { openPage } from '../../support/page.ts'
import type { TabVisibility } from '../../support/page.ts'
import { waitFor } from '../../support/wait.ts'

/** The name under which every browser finds the host at `PUBLIC_ADDRESS`. */
export const PUBLIC_NAME = 'class.example'
const PUBLIC_ADDRESS = '203.0.113.10'
/** The timeout for one HTTP request, in seconds. */
const REQUEST_TIMEOUT_S = 20
/** Linux can take up to a second to report that an adapter has a carrier. */
const CARRIER_DELAY_MS = 1100
/** The timeout for a new adapter's addresses. Duplicate address detection takes about two seconds. */
const ADDRESS_TIMEOUT_MS = 20_000

const hosts = new Set<Host>()
let serial = 0

export interface Program {
  /** Returns everything that the program has written to stdout and stderr. */
  output(): string
  signal(name: NodeJS.Signals): void
  exited: Promise<unknown>
}

export class Host {
  readonly namespace = `host${process.pid}-${++serial}`
  /** A folder that is removed with the host. */
  readonly folder = mkdtempSync(join(tmpdir(), 'quorumble-host-'))
  readonly pages: Page[] = []
  readonly #programs: Program[] = []
  #browser: Promise<Browser> | null = null

  constructor() {
    // The user namespace that the test command creates maps exactly one user.
    if (!/^\s*0\s+\d+\s+1\s*$/.test(readFileSync('/proc/self/uid_map', 'utf8')))
      throw new Error('Test hosts need a sandbox. Run this suite with "npm run test:networks".')
    execFileSync('ip', ['netns', 'add', this.namespace])
    hosts.add(this)
    this.ip('link set lo up')
  }

  /** Runs `ip` once for each command. */
  ip(...commands: string[]): void {
    execFileSync('ip', ['-n', this.namespace, '-batch', '-'], { input: commands.join('\n') })
  }

  /** Runs a command to its end and returns its output. Rejects if the command fails. */
  async run(...command: string[]): Promise<string> {
    return (await promisify(execFile)('ip', ['netns', 'exec', this.namespace, ...command])).stdout
  }

  /** Returns the body of a successful response. */
  get(url: string, ...curlFlags: string[]): Promise<string> {
    const flags = ['--silent', '--show-error', '--fail', '--globoff', '--noproxy', '*']
    return this.run('curl', ...flags, '--max-time', String(REQUEST_TIMEOUT_S), ...curlFlags, url)
  }

  /** Starts a program in its own process group, which is killed with the host. */
  start(...command: string[]): Program {
    const child = spawn('ip', ['netns', 'exec', this.namespace, ...command], { detached: true })
    let output = ''
    child.stdout.on('data', (chunk: Buffer) => (output += String(chunk)))
    child.stderr.on('data', (chunk: Buffer) => (output += String(chunk)))
    const program: Program = {
      output: () => output,
      signal: name => {
        if (child.exitCode === null && child.signalCode === null) process.kill(-child.pid!, name)
      },
      exited: new Promise(resolve => {
        child.once('exit', resolve)
      })
    }
    this.#programs.push(program)
    return program
  }

  /** Opens a URL in a fresh profile of this host's Chromium. */
  async open(url: string, visibility: TabVisibility = 'seen', options: BrowserContextOptions = {}): Promise<Page> {
    this.#browser ??= this.#launch()
    const context = await (await this.#browser).newContext({ reducedMotion: 'reduce', ...options })
    const page = await openPage(context, url, visibility)
    this.pages.push(page)
    return page
  }

  /**
   * A new adapter gets its IPv6 link-local address a few seconds after it comes up. Chromium treats
   * that as a network change and aborts every request in flight.
   */
  async #waitForStableAddresses(): Promise<void> {
    const read = (): Promise<string> => this.run('ip', '-brief', 'address')
    const isStable = async (): Promise<boolean> => {
      const before = await read()
      await sleep(CARRIER_DELAY_MS)
      return (await this.run('ip', 'address', 'show', 'tentative')) === '' && (await read()) === before
    }
    await waitFor(`the addresses of ${this.namespace} to stop changing`, isStable, Boolean, ADDRESS_TIMEOUT_MS)
  }

  async #launch(): Promise<Browser> {
    await this.#waitForStableAddresses()
    // The certificates of the test hosts are self-signed.
    const flags = [`--host-resolver-rules=MAP ${PUBLIC_NAME} ${PUBLIC_ADDRESS}`, '--ignore-certificate-errors']
    const options = await launchOptions(flags)
    const launcher = join(this.folder, 'chromium')
    writeFileSync(launcher, '#!/bin/sh\nexec ip netns exec "$TEST_HOST" "$TEST_BROWSER" "$@"\n', { mode: 0o755 })
    const env = { ...options.env, TEST_HOST: this.namespace, TEST_BROWSER: options.executablePath }
    return chromium.launch({ ...options, executablePath: launcher, env })
  }

  get output(): string {
    return this.#programs.map(program => program.output()).join('\n')
  }

  async remove(): Promise<void> {
    hosts.delete(this)
    await (await this.#browser)?.close()
    for (const program of this.#programs) program.signal('SIGKILL')
    await Promise.all(this.#programs.map(program => program.exited))
    execFileSync('ip', ['netns', 'delete', this.namespace])
    rmSync(this.folder, { recursive: true, force: true })
  }
}

export const allHosts = (): Host[] => [...hosts]

export async function removeAllHosts(): Promise<void> {
  await Promise.all(allHosts().map(host => host.remove()))
}
