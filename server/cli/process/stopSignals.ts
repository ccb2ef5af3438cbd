/**
 * How the server, and the scripts that launch it, learn and pass on that they should stop.
 *
 * `npm start` loads this file before any package is installed, so it may import only Node's modules.
 */
import { closeSync } from 'node:fs'
import { constants } from 'node:os'
import { isatty } from 'node:tty'
import type { ChildProcess } from 'node:child_process'

/**
 * SIGHUP arrives when the terminal or the Windows console is closed. SIGBREAK is Ctrl-Break on
 * Windows, and never arrives elsewhere.
 */
export const STOP_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGBREAK'] as const

/**
 * Lets this process exit normally after its terminal has been closed. Node restores the terminal's
 * settings at exit and crashes if that fails, but it skips descriptors that are closed.
 */
export function surviveClosedTerminal(): void {
  const terminals = [0, 1, 2].filter(descriptor => isatty(descriptor))
  process.once('exit', () => {
    for (const descriptor of terminals) if (!isatty(descriptor)) closeSync(descriptor)
  })
}

/**
 * Asks a server that was spawned with an IPC channel to shut down, by closing the channel. A signal
 * would not do, because on Windows `kill` ends a process at once, whichever signal it names.
 */
export function askToStop(server: Pick<ChildProcess, 'connected' | 'disconnect'>): void {
  if (server.connected) server.disconnect()
}

/** Returns the exit code by which shells report that a signal ended a process. */
export const exitCodeFor = (signal: NodeJS.Signals): number => 128 + constants.signals[signal]
