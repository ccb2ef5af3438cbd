/** Runs Windows' Node in a Wine prefix of its own, so that a contributor's `~/.wine` is never touched. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdirSync, openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { exitCodeFor } from '../../server/cli/process/stopSignals.ts'

/** How often new output is copied from the log to the terminal. */
const FOLLOW_INTERVAL_MS = 500

/** Spells an absolute path for Wine, which shows the whole file system as drive Z. */
export const onDriveZ = (path: string) => `Z:${path.replaceAll('/', '\\')}`

/**
 * Prints what is appended to a file.
 * @returns a function that prints the rest and stops
 */
function follow(file: string): () => void {
  let printedBytes = 0
  const printNew = () => {
    const bytes = readFileSync(file)
    process.stdout.write(bytes.subarray(printedBytes))
    printedBytes = bytes.length
  }
  const timer = setInterval(printNew, FOLLOW_INTERVAL_MS)
  return () => {
    clearInterval(timer)
    printNew()
  }
}

interface RunOptions {
  cwd: string
  timeoutMs: number
  env?: Record<string, string>
}

export class Wine {
  readonly nodeFolder: string
  readonly driveC: string
  readonly #program: string
  readonly #prefix: string
  readonly #env: NodeJS.ProcessEnv
  readonly #path: string[]

  /**
   * @param program Wine's executable
   * @param prefix the folder for Wine's drive C and registry
   * @param folders the folder of `node.exe`, and one with other programs for Windows' PATH
   */
  constructor(program: string, prefix: string, { node, tools }: { node: string; tools: string }) {
    this.#program = program
    this.#prefix = prefix
    this.#path = [node, tools]
    this.nodeFolder = node
    this.driveC = join(prefix, 'drive_c')
    // npm's variables hold paths of the host.
    const inherited = Object.entries(process.env).filter(([name]) => !/^(npm_.*|NODE|INIT_CWD)$/.test(name))
    this.#env = {
      ...Object.fromEntries(inherited),
      WINEPREFIX: prefix,
      WINEARCH: 'win64',
      WINEDEBUG: '-all',
      // Wine would offer to download .NET and a browser engine, and add entries to the desktop's menu.
      WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
      // Wine reads the host's file names in the encoding of the locale.
      LC_ALL: 'C.UTF-8'
    }
  }

  /**
   * Creates the prefix or brings it up to date.
   * @throws Error if Wine cannot start
   */
  boot() {
    mkdirSync(this.#prefix, { recursive: true })
    const { status } = this.#wineboot('--init')
    if (status !== 0) throw new Error(`Wine could not prepare ${this.#prefix}. Delete that folder and try again.`)
  }

  /**
   * Runs Node with the PATH that `npm run` would give it, and prints its output. Every process of the
   * prefix ends with it.
   */
  async runNode(args: string[], { cwd, timeoutMs, env = {} }: RunOptions): Promise<{ ok: boolean; output: string }> {
    // Windows' Node fails with EBADF when it writes to a Unix pipe, so the output goes through a file.
    const log = join(this.#prefix, 'output.log')
    const descriptor = openSync(log, 'w')
    const path = [join(cwd, 'node_modules', '.bin'), ...this.#path].map(onDriveZ).join(';')
    const child = spawn(this.#program, [join(this.nodeFolder, 'node.exe'), ...args], {
      cwd,
      env: { ...this.#env, WINEPATH: path, ...env },
      stdio: ['ignore', descriptor, descriptor]
    })
    closeSync(descriptor)

    const stopFollowing = follow(log)
    const timer = setTimeout(() => {
      console.error(`Stopped after ${timeoutMs / 60_000} minutes.`)
      this.#endProcesses()
    }, timeoutMs)
    const interrupt = (signal: NodeJS.Signals) => {
      this.#endProcesses()
      process.exit(exitCodeFor(signal))
    }
    process.once('SIGINT', interrupt).once('SIGTERM', interrupt)
    try {
      await once(child, 'exit')
    } finally {
      process.off('SIGINT', interrupt).off('SIGTERM', interrupt)
      clearTimeout(timer)
      stopFollowing()
      this.#endProcesses()
    }
    return { ok: child.exitCode === 0, output: readFileSync(log, 'utf8') }
  }

  /** Wine's processes leave their parent's process group, so only Wine can find them. */
  #endProcesses() {
    this.#wineboot('--end-session', '--force', '--kill', '--shutdown')
  }

  #wineboot(...args: string[]) {
    return spawnSync(this.#program, ['wineboot', ...args], { env: this.#env, stdio: 'ignore' })
  }
}
