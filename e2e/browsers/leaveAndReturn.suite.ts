/**
 * Leaves the page while its node is using the database, and returns. If a worker ends with several
 * transactions in flight, WebKit blocks that database until the browser restarts (WebKit bug
 * 324094).
 */
import { describe, expect, it } from 'vitest'
import { waitFor } from '../support/wait.ts'
import { SECURE_HOST } from './support/proxy.ts'
import { useRoom } from './support/room.ts'

const RETURNS = 8
const RESUME_MS = 60_000
/** Short blocks keep the node writing, so that most departures interrupt a transaction. */
const INTERVAL_MS = 100

/** Runs in the page. Asks for an unknown block, which only the database could hold, eight times at once. */
function keepReading(): void {
  const readForever = async () => {
    for (;;) await window.quorumble!.block('ab'.repeat(32))
  }
  for (let reader = 0; reader < 8; reader++) void readForever()
}

describe('a WebKit tab whose database is busy', () => {
  const room = useRoom(['WebKit'], SECURE_HOST, { intervalMs: INTERVAL_MS })

  it('resumes as the same agent after each use of the Back button and each reload', async () => {
    const tab = room.tabs[0]!
    await tab.open(room.url)
    await tab.click(/^Take part$/)
    const { agentId } = await tab.status()
    for (let round = 1; round <= RETURNS; round++) {
      const { finalHeight } = await tab.status()
      await tab.run(keepReading)
      if (round % 4 === 0) await tab.reload()
      else {
        await tab.driver.goto(`${room.url}favicon.svg`)
        await tab.driver.back()
      }
      const later = await waitFor(
        `a new final block after return ${round}`,
        () => tab.run(() => window.quorumble!.status()).catch(() => null),
        now => now !== null && now.finalHeight > finalHeight,
        RESUME_MS
      )
      expect(later?.agentId).toBe(agentId)
    }
  })
})
