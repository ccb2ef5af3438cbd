/** `apply` may run several times for one action. This lets each of its lines through to the console once. */
import { withLens } from './state/lens'

/** The call of `apply` that is under way, with the number of lines that its action has printed. */
let current: { action: { printed: number }; lines: number } | null = null

/** Returns a function that must surround each run of one action. A probe prints nothing. */
export function printingOnce(): <Outcome>(isProbe: boolean, run: () => Outcome) => Outcome {
  const action = { printed: 0 }
  return (isProbe, run) => {
    current = { action, lines: 0 }
    if (isProbe) muteThisRun()
    try {
      return run()
    } finally {
      current = null
    }
  }
}

export function muteThisRun(): void {
  if (current !== null) current.action = { printed: Infinity }
}

/** Skips a line that an earlier run has printed. Every run of an action begins with the same lines. */
export function printIfNew(print: () => void): void {
  const run = current
  if (run === null) return print()
  run.lines += 1
  if (run.lines <= run.action.printed) return
  run.action.printed = run.lines
  current = null
  try {
    // Printing the state must not count as the rules' reading it.
    withLens(null, print)
  } finally {
    current = run
  }
}
