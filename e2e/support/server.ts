/** Runs the real server for a spec, on a free port and with its own data folder. */
import { spawn, type ChildProcess } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { AS_TREE, signalTree } from '#scripts/build/processTree'
import { programFile } from '#scripts/build/testPrograms'
import { scaleBlockInterval, waitFor } from './wait.ts'
import { root } from '#scripts/build/runCommand'

/** The timeout for the server to start, which may include building the page. */
const START_TIMEOUT_MS = 120_000
/** The timeout for one /healthz request. A server that is slower than this is not ready yet. */
const HEALTH_TIMEOUT_MS = 2_000
/** How long the server gets after SIGTERM to close its sockets, flush its store and exit. */
const STOP_TIMEOUT_MS = 10_000
/** How much of the server's latest output is retained for failure reports. */
const MAX_OUTPUT_CHARS = 200_000

/** The block interval of a spec that waits for blocks, but whose subject is not their pace. */
export const FAST_INTERVAL_MS = 1000

export interface ServerOptions {
  /** The port of an earlier server to reuse. Defaults to a free port. */
  port?: number
  /**
   * The data folder of an earlier server to reuse. Defaults to a new folder, which `stop` removes.
   */
  dataDir?: string
  /**
   * The block interval of a new network, which is lengthened on a slow machine. If omitted, the
   * server's default applies.
   */
  intervalMs?: number
  env?: Record<string, string>
  /** Command-line flags, for options that have no environment variable. */
  args?: string[]
  /**
   * The program to run.
   * - `npm start` follows the same path as a user.
   * - `server`, the default, is the same without the install and build checks.
   * - `changingServer` can change the room's rules while it runs.
   * - `faultyServer` misbehaves towards peers that sync the state.
   */
  by?: 'npm start' | 'server' | 'changingServer' | 'faultyServer'
  /** The `quorumble` program of another installation, which then runs in its own folder instead of `by`. */
  program?: string
}

export interface RunningServer extends AsyncDisposable {
  /** `http://127.0.0.1:<port>`, without a trailing slash. */
  readonly url: string
  readonly port: number
  readonly dataDir: string
  readonly pid: number
  /**
   * The actual block interval, or null if none was requested. On a slow machine it is longer than
   * requested.
   */
  readonly intervalMs: number | null
  /** Returns the latest output from stdout and stderr. */
  output(): string
  /**
   * Switches the running room to the given consensus rules, written as `family:mode`. Works only
   * with `changingServer`.
   */
  changeRules(rules: string): void
  /**
   * Sends a signal (SIGKILL by default), which also takes down the relay, and keeps the data
   * folder. Resolves when the process has exited.
   */
  kill(signal?: NodeJS.Signals): Promise<void>
  /** Shuts the server down gracefully, and removes the data folder if `startServer` created it. */
  stop(): Promise<void>
}

/**
 * Listens briefly to check that a port is free, and returns it. Pass 0 for any free port. Rejects
 * if another process is using the port, because that process would respond in place of the new
 * server.
 */
export async function probePort(wanted: number): Promise<number> {
  const probe = createServer()
  await new Promise<void>((resolve, reject) => {
    probe.once('error', reject)
    probe.listen(wanted, '127.0.0.1', resolve)
  })
  const { port } = probe.address() as AddressInfo
  await new Promise(resolve => probe.close(resolve))
  return port
}

/**
 * Starts a server and resolves when /healthz returns 200. Rejects with the server's output if it
 * exits first or takes too long.
 */
export async function startServer(options: ServerOptions = {}): Promise<RunningServer> {
  const port = await probePort(options.port ?? 0)
  const dataDir = options.dataDir ?? (await mkdtemp(join(tmpdir(), 'quorumble-e2e-')))
  const url = `http://127.0.0.1:${port}`
  const { by = 'server', program, args = [] } = options
  const intervalMs = options.intervalMs === undefined ? null : scaleBlockInterval(options.intervalMs)
  // The testnet command reads no environment variable.
  const command =
    program === undefined
      ? [by === 'npm start' ? 'scripts/build/start.ts' : await programFile(by), ...args]
      : [program, ...args, '--port', String(port)]
  const child = spawn(process.execPath, command, {
    cwd: program === undefined ? root : dirname(program),
    env: {
      ...process.env,
      PORT: String(port),
      QUORUMBLE_DATA: dataDir,
      QUORUMBLE_BLOCK_INTERVAL: intervalMs === null ? '' : String(intervalMs),
      ...options.env
    },
    // The IPC channel closes if this process is killed, which lets the server notice.
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    // Use a separate process group, so that SIGKILL also reaches the child processes.
    ...AS_TREE
  })
  const output = collectOutput(child)
  const exit = new Promise<void>(resolve => child.once('exit', () => resolve()))
  const kill = async (signal: NodeJS.Signals = 'SIGKILL') => {
    signalTree(child, signal)
    await exit
    // The launcher has exited, but the server that it spawned is gone only once the port is free.
    await waitFor(
      `port ${port} to be free`,
      () => probePort(port),
      free => free === port,
      STOP_TIMEOUT_MS
    )
  }
  const killOnExit = () => signalTree(child, 'SIGKILL')
  process.once('exit', killOnExit)
  void exit.then(() => process.off('exit', killOnExit))

  const healthy = async () => (await fetch(`${url}/healthz`, { signal: AbortSignal.timeout(HEALTH_TIMEOUT_MS) })).status
  const up = waitFor(`a healthy server at ${url}`, healthy, status => status === 200, START_TIMEOUT_MS)
  const ended = exit.then(() =>
    Promise.reject(new Error(`The server exited with code ${child.exitCode ?? child.signalCode}.`))
  )
  try {
    await Promise.race([up, ended])
  } catch (error) {
    up.catch(() => undefined)
    await kill()
    if (!options.dataDir) await rm(dataDir, { recursive: true, force: true })
    throw new Error(`${error instanceof Error ? error.message : String(error)}\nServer output:\n${output()}`, {
      cause: error
    })
  }
  ended.catch(() => undefined)
  const stop = async () => {
    if (child.exitCode === null && child.signalCode === null) await terminateOrKill(child, exit)
    if (!options.dataDir) await rm(dataDir, { recursive: true, force: true })
  }
  const changeRules = (rules: string) => void child.send(rules)
  return {
    url,
    port,
    dataDir,
    pid: child.pid!,
    intervalMs,
    output,
    changeRules,
    kill,
    stop,
    [Symbol.asyncDispose]: stop
  }
}

function collectOutput(child: ChildProcess): () => string {
  let text = ''
  const add = (chunk: Buffer) => {
    text = (text + chunk.toString('utf8')).slice(-MAX_OUTPUT_CHARS)
  }
  child.stdout?.on('data', add)
  child.stderr?.on('data', add)
  return () => text
}

async function terminateOrKill(child: ChildProcess, exit: Promise<void>): Promise<void> {
  signalTree(child, 'SIGTERM')
  const timer = setTimeout(() => signalTree(child, 'SIGKILL'), STOP_TIMEOUT_MS)
  await exit
  clearTimeout(timer)
  signalTree(child, 'SIGKILL')
}
