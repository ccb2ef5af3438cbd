// @ts-check
/** How the server, and the scripts that launch it, learn and pass on that they should stop. */
import { constants } from 'node:os'

/**
 * SIGHUP arrives when the terminal or the Windows console is closed. SIGBREAK is Ctrl-Break on
 * Windows, and never arrives elsewhere.
 */
export const STOP_SIGNALS = /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGBREAK'])

/**
 * Asks a server that was spawned with an IPC channel to shut down, by closing the channel. A signal
 * would not do, because on Windows `kill` ends a process at once, whichever signal it names.
 * @param {Pick<import('node:child_process').ChildProcess, 'connected' | 'disconnect'>} server
 */
export function askToStop(server) {
  if (server.connected) server.disconnect()
}

/**
 * Returns the exit code by which shells report that a signal ended a process.
 * @param {NodeJS.Signals} signal
 */
export const exitCodeFor = signal => 128 + constants.signals[signal]
