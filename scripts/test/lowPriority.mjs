// @ts-check
/** Lets work that needs no real time use the CPU that the other tests leave idle. */

/** At this niceness, a process gets about a tenth of the share of an ordinary one. */
const NICENESS = 10
/**
 * How much longer such a process may take than at ordinary priority. The scheduler can give it less
 * than this share for a while, but the other tests mostly wait.
 */
export const LOW_PRIORITY_SLOWDOWN = 4

/**
 * Wraps a command for `runCommand`, which starts it in a session of its own. Linux may share the CPU
 * equally among sessions (autogroups, see sched(7)), so the session's priority is lowered too.
 * @param {string[]} command
 * @returns {string[]}
 */
export const withLowPriority = command =>
  process.platform === 'win32'
    ? command
    : [
        'sh',
        '-c',
        `echo ${NICENESS} 2>/dev/null >/proc/self/autogroup; exec nice -n ${NICENESS} "$@"`,
        'sh',
        ...command
      ]
