/** Runs the command in its arguments at low priority, which every process that it starts inherits. */
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { constants, getPriority, setPriority } from 'node:os'

/** At this niceness, a process gets about a tenth of the share of an ordinary one. */
const NICENESS = 10

setPriority(Math.min(constants.priority.PRIORITY_LOW, getPriority() + NICENESS))
try {
  // `runCommand` starts a session for each command, and Linux may share the CPU equally among sessions
  // (see sched(7)).
  if (process.platform === 'linux') writeFileSync('/proc/self/autogroup', String(NICENESS))
} catch {
  // This kernel has no autogroups.
}
// The signal goes to the whole process group. Outliving the command gives it time to clean up.
process.on('SIGTERM', () => {})

const [file = '', ...args] = process.argv.slice(2)
const { status, error } = spawnSync(file, args, { stdio: 'inherit' })
if (error) console.error(error.message)
process.exitCode = status ?? 1
