/** The last lines of every test command: how to replay its failures, and `N passed, N failed`. */
import { stripVTControlCharacters } from 'node:util'

export interface Summary {
  passed: number
  failed: number
  replays: string[]
}

const REPLAY_HEADING = 'To replay the failures:\n'

export function formatSummary({ passed, failed, replays }: Summary): string {
  const replayLines = replays.length === 0 ? '' : `${REPLAY_HEADING}${replays.join('\n')}\n`
  return `${replayLines}${passed} passed, ${failed} failed`
}

/**
 * Reads the summary in a command's output. A command that failed or printed none counts as at least one failure.
 * @param command replays the whole run, in case its output does not say what failed
 */
export function summaryOf({ ok, output }: { ok: boolean; output: string }, command: string): Summary {
  const text = stripVTControlCharacters(output)
  const counts = [...text.matchAll(/^(\d+) passed, (\d+) failed/gm)].at(-1)
  if (!counts) return { passed: 0, failed: 1, replays: [command] }
  const passed = Number(counts[1])
  const failed = Math.max(Number(counts[2]), ok ? 0 : 1)
  if (failed === 0) return { passed, failed, replays: [] }
  const [, replays = command] = text.slice(0, counts.index).split(REPLAY_HEADING)
  return { passed, failed, replays: [replays.trimEnd()] }
}

/** Prints the sum of a command's parts, and sets the exit code. A rejection counts as one failure. */
export async function printTotal(parts: Promise<Summary[]>): Promise<void> {
  const summaries = await parts.catch((error: unknown): Summary[] => {
    console.error(error instanceof Error ? error.message : error)
    return [{ passed: 0, failed: 1, replays: [] }]
  })
  const total: Summary = { passed: 0, failed: 0, replays: [] }
  for (const { passed, failed, replays } of summaries) {
    total.passed += passed
    total.failed += failed
    total.replays.push(...replays)
  }
  console.log(`\nFinished in ${process.uptime().toFixed(0)} s.\n${formatSummary(total)}`)
  process.exitCode = total.failed === 0 ? 0 : 1
}
