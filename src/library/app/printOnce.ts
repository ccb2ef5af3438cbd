/** `apply` may run several times for one action. This tells which of its console's lines are new. */

interface Progress {
  /** The lines that the action's runs have printed. */
  printed: number
}

/** The call of `apply` that is under way. */
let current: { readonly progress: Progress; lines: number } | null = null

/** Returns a function that must surround each run of one action. A probe prints nothing. */
export function printingOnce(): <Outcome>(isProbe: boolean, run: () => Outcome) => Outcome {
  const progress: Progress = { printed: 0 }
  return (isProbe, run) => {
    current = { progress: isProbe ? { printed: Infinity } : progress, lines: 0 }
    try {
      return run()
    } finally {
      current = null
    }
  }
}

/** Counts a line. A later run of an action begins with the lines of an earlier one, which was cut short. */
export function isNewLine(): boolean {
  if (current === null) return true
  current.lines += 1
  if (current.lines <= current.progress.printed) return false
  current.progress.printed = current.lines
  return true
}
