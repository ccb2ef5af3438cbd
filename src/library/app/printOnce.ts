/** `apply` may run several times for one action. This lets each of its lines through to the console once. */

/** The call of `apply` that is under way, with the number of lines that its action has printed. */
let current: { action: { printed: number }; lines: number } | null = null

/** Returns a function that must surround each run of one action. */
export function printingOnce(): <Outcome>(run: () => Outcome) => Outcome {
  const action = { printed: 0 }
  return run => {
    current = { action, lines: 0 }
    try {
      return run()
    } finally {
      current = null
    }
  }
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
    print()
  } finally {
    current = run
  }
}
