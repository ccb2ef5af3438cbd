/** Runs the repository's tools and reports their results. */
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { findPackageJSON } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { AS_TREE, signalTree } from './processTree.ts'

/** The repository root. */
export const root = fileURLToPath(new URL('../..', import.meta.url))

/** How long a command has to exit after SIGTERM before it receives SIGKILL. */
const GRACE_MS = 5_000

/**
 * Returns the command that runs a package's executable with the current Node binary, without a
 * shell or npx.
 * @param program the name of the executable, if it differs from the package name
 */
export function toolCommand(pkg: string, program = pkg): string[] {
  const manifest = manifestOf(pkg)
  if (!manifest) throw new Error(`The package "${pkg}" is not installed. Run "npm install".`)
  const { bin } = JSON.parse(readFileSync(manifest, 'utf8')) as { bin: string | Record<string, string> }
  const file = typeof bin === 'string' ? bin : bin[program]
  if (!file) throw new Error(`The package "${pkg}" has no program "${program}".`)
  return [process.execPath, join(dirname(manifest), file)]
}

function manifestOf(pkg: string): string | undefined {
  try {
    return findPackageJSON(pkg, import.meta.url)
  } catch {
    return undefined
  }
}

interface CommandOptions {
  timeoutMs: number
  env?: Record<string, string>
  /** Streams the output, which suits a command that runs alone. */
  live?: boolean
}

export interface CommandResult {
  ok: boolean
  seconds: number
  timedOut: boolean
  /** Stdout and stderr combined. */
  output: string
}

/** Runs a command in the repository root, and kills it and its descendants if it times out. */
export function runCommand(
  command: string[],
  { timeoutMs, env = {}, live = false }: CommandOptions
): Promise<CommandResult> {
  const [file = '', ...args] = command
  const started = performance.now()
  // Tools turn colours off when they write to a pipe, so force them on for a terminal.
  const colours = process.stdout.isTTY && !process.env.NO_COLOR ? { FORCE_COLOR: '1' } : {}
  return new Promise(resolve => {
    const child = spawn(file, args, {
      cwd: root,
      env: { ...process.env, ...colours, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
      ...AS_TREE
    })
    const printed: Buffer[] = []
    const onOutput = (chunk: Buffer) => {
      printed.push(chunk)
      if (live) process.stdout.write(chunk)
    }
    child.stdout.on('data', onOutput)
    child.stderr.on('data', onOutput)
    let timedOut = false
    let graceTimer: NodeJS.Timeout | undefined
    const timeoutTimer = setTimeout(() => {
      timedOut = true
      signalTree(child, 'SIGTERM')
      graceTimer = setTimeout(() => signalTree(child, 'SIGKILL'), GRACE_MS)
    }, timeoutMs)
    const interrupt = () => {
      signalTree(child, 'SIGTERM')
      process.exit(130)
    }
    process.once('SIGINT', interrupt)
    process.once('SIGTERM', interrupt)
    const settle = (ok: boolean) => {
      clearTimeout(timeoutTimer)
      clearTimeout(graceTimer)
      process.off('SIGINT', interrupt)
      process.off('SIGTERM', interrupt)
      resolve({
        ok,
        seconds: (performance.now() - started) / 1000,
        timedOut,
        output: Buffer.concat(printed).toString()
      })
    }
    child.once('error', error => {
      onOutput(Buffer.from(`${error.message}\n`))
      settle(false)
    })
    child.once('exit', code => {
      // Kill any leftover processes, so that they cannot disturb the next command.
      signalTree(child, 'SIGKILL')
      const end = () => settle(code === 0 && !timedOut)
      // A process that has left the group could keep the pipes open indefinitely.
      clearTimeout(graceTimer)
      graceTimer = setTimeout(end, GRACE_MS)
      child.once('close', end)
    })
  })
}
