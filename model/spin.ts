/** Runs spin in a separate folder per check under .cache/model. The folder is kept for replays. */
import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '#scripts/build/runCommand'
import type { Bug, Configuration } from './configurations.ts'
import { maskOf, parametersHeader, setupHeader } from './parameters.ts'
import type { Trace } from './recorder.ts'

/**
 * The memory limit of the model checker. It stops a search whose state space has grown too large.
 */
const MEMORY_LIMIT_MB = 1024
/**
 * The C compiler flags for the model checker. They select a search for assertion failures that
 * stores every state in full.
 */
const COMPILER_FLAGS = ['-w', '-DSAFETY', '-DNOREDUCE', '-DNOFAIR', '-DNOCOMP', `-DMEMLIM=${MEMORY_LIMIT_MB}`]
/**
 * The size limit for a command's captured output. It is large enough for spin to print every step
 * of the longest trace.
 */
const MAX_OUTPUT_BYTES = 16 * 1024 * 1024

export interface Verdict {
  result: 'safe' | 'fork' | 'accepted' | 'rejected' | 'error'
  detail: string
}

export const folderOf = (name: string): string => join('.cache', 'model', name)

/** @returns a function that runs a command in the new folder and returns its output */
function prepare(
  name: string,
  main: string,
  headers: Record<string, string>
): (command: string, ...args: string[]) => string {
  const cwd = join(root, folderOf(name))
  rmSync(cwd, { recursive: true, force: true })
  mkdirSync(cwd, { recursive: true })
  for (const file of ['protocol.pml', main]) copyFileSync(join(root, 'model', file), join(cwd, file))
  for (const [file, text] of Object.entries(headers)) writeFileSync(join(cwd, file), text)
  return (command, ...args) => {
    const { error, stdout, stderr } = spawnSync(command, args, { cwd, encoding: 'utf8', maxBuffer: MAX_OUTPUT_BYTES })
    return error === undefined ? stdout + stderr : `${error.message}\n`
  }
}

/** Visits every reachable state, or stops at the first fork. */
export function search(name: string, configuration: Configuration, bug?: Bug): Verdict {
  const { lastRecoveryRound, leavers = [], restarts = false, dataLosses = false, newSets } = configuration
  const switches = {
    LAST_RECOVERY_ROUND: lastRecoveryRound,
    LEAVERS: maskOf(leavers),
    RESTARTS: Number(restarts),
    DATA_LOSSES: Number(dataLosses),
    ...(bug && { [bug]: 1 })
  }
  const run = prepare(name, 'search.pml', {
    'parameters.h': parametersHeader(configuration, switches),
    'setup.h': setupHeader(configuration) + newSets.map(set => `allowCheckpoints(${maskOf(set)});\n`).join('')
  })
  const output = [
    run('spin', '-a', 'search.pml'),
    // Turn on compiler optimisation only for exhaustive searches. A search with an injected bug
    // finds a chain fork in less time than the optimisation would take.
    run('gcc', ...(bug === undefined ? ['-O1', '-DNOBOUNDCHECK'] : []), ...COMPILER_FLAGS, '-o', 'pan', 'pan.c'),
    // With -E, a state that has no next step is not an error. With -n, unreached steps are not
    // listed.
    run('./pan', '-E', '-n', '-w22')
  ].join('')
  const states = /(\d+) states, stored/.exec(output)?.[1]
  const fork = output.includes('assertion violated')
    ? /FORK: (.*)/.exec(run('spin', '-t', 'search.pml'))?.[1]
    : undefined
  if (fork !== undefined) return { result: 'fork', detail: fork }
  const isComplete =
    states !== undefined && output.includes('errors: 0') && !/not completed|too small|MEMLIM bound/.test(output)
  return isComplete
    ? { result: 'safe', detail: `${Number(states).toLocaleString('en')} states` }
    : { result: 'error', detail: output }
}

/**
 * Checks a trace against the model. A trace is deterministic, so spin's interpreter follows it
 * without a search.
 */
export function checkTrace(name: string, { network, events }: Trace): Verdict {
  const run = prepare(name, 'conformance.pml', {
    'parameters.h': parametersHeader(network),
    'setup.h': setupHeader(network),
    'events.h': events.map(event => `events ! ${event.join(', ')};\n`).join('')
  })
  const output = run('spin', '-B', 'conformance.pml')
  const rejected = /REJECTED: (.*)/.exec(output)?.[1]
  if (rejected !== undefined) return { result: 'rejected', detail: rejected }
  const isAccepted = output.includes('ACCEPTED') && !output.includes('Error')
  return isAccepted ? { result: 'accepted', detail: `${events.length} events` } : { result: 'error', detail: output }
}
