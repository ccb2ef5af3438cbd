/** No clock decides a score: a match is saved the same on a machine that gives it a twentieth of a core. */
import type { ChildProcess } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { HOSTILE_AGENT } from '../support/hostileAgent.ts'
import { matchInNode, watchedMatchInNode } from '../support/matchCommand.ts'

/** The process runs for this long, and is then paused for nineteen times as long. */
const RUNNING_MS = 60
/** The timeout for twenty times a few seconds. */
const SLOW_MATCH_MS = 300_000

async function slowDown(child: ChildProcess): Promise<void> {
  while (child.kill('SIGSTOP')) {
    await sleep(19 * RUNNING_MS)
    child.kill('SIGCONT')
    await sleep(RUNNING_MS)
  }
}

// Windows cannot pause a process.
it.skipIf(process.platform === 'win32')(
  'saves the same match of hostile and heavy scripts at full speed and slowed down',
  { timeout: scaledTimeout(SLOW_MATCH_MS) },
  async () => {
    const files = { 'hostile.js': HOSTILE_AGENT }
    const flags = ['--seeds', '1', '--seed-start', '1']
    const fast = await matchInNode(files, ...flags)
    for (const limit of ['too many steps', 'too much work', '8 MiB', 'stack overflow', 'turn 25'])
      expect(fast.saved).toContain(limit)
    const slow = await watchedMatchInNode(files, flags, child => void slowDown(child))
    expect(slow.saved).toBe(fast.saved)
  }
)
